// test_notifiers: one try for each recipient.
#include "harness/commands/night/test_notifiers.h"

#include "harness/commands/night/night_watch.h"
#include "harness/execution/notify/notify.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

Result<ExitCode> test_notifiers(const NotifyRequest& arguments) {
  if (!arguments.after_night.empty()) return tell_of_dead_night(arguments);
  if (!arguments.test)
    return fail(Errc::usage, "expected --test; `night` sends the real notifications");
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(arguments.cluster));
  if (cluster.notify.empty())
    return fail_at(Errc::usage, cluster.source.string(),
                   "no recipients: the file has no \"notify\"");
  Notice notice;
  notice.cluster = cluster.name;
  notice.night = "test";
  notice.hosts = hosts_of(cluster);
  notice.title =
      say(arguments.language, {Msg::labelled, {cluster.name, inner(Msg::notice_test_word)}});
  notice.text = say(arguments.language, {Msg::notice_test, {cluster.name}});
  const std::vector<std::string> names = notifier_names(cluster.notify);
  ExitCode code = ExitCode::pass;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const Status told = tell(cluster.notify[i], notice, {}, {});
    fmt::print("{:<16} {}\n", names[i], told ? "sent" : "NOT sent: " + to_string(told.error()));
    if (!told) code = told.error().code == Errc::usage ? ExitCode::usage : ExitCode::unreachable;
  }
  return code;
}

}  // namespace ernstfall
