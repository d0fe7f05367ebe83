// notify_command: `ernstfall notify --test`: whether everybody in the cluster file can be told.

#include "harness/cli/options.h"
#include "harness/lang/messages.h"
#include "harness/notify/notify.h"

namespace ernstfall::cli {
namespace {

struct NotifyArguments {
  ClusterOption cluster;
  Language language = Language::english;
  bool test = false;
};

Result<ExitCode> test_notifiers(const NotifyArguments& arguments) {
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
    if (!told) code = exit_code_for(told.error());
  }
  return code;
}

}  // namespace

void add_notify(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<NotifyArguments>(
      app, context, "notify", test_notifiers, "test the cluster file's notifications");
  add_cluster_options(*command, options->cluster);
  command->add_flag("--test", options->test, "send a test message to every recipient");
  add_language_option(*command, options->language);
}

}  // namespace ernstfall::cli
