// night_tell: all at once, because one that hangs must not keep the others from hearing.
#include "harness/commands/night/night_tell.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/night/tell.h"
#include "harness/execution/notify/notify.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_words.h"

namespace ernstfall {
namespace {

using std::chrono::system_clock;

system_clock::time_point time_of(const std::string& utc) {
  const auto seconds = parse_utc(utc);
  return system_clock::time_point(
      std::chrono::milliseconds(seconds ? static_cast<std::int64_t>(*seconds * 1000) : 0));
}

std::vector<std::size_t> who_wants(const Cluster& cluster, NotifyConfig::Event event) {
  std::vector<std::size_t> whom;
  for (std::size_t i = 0; i < cluster.notify.size(); ++i)
    if (contains(cluster.notify[i].on, event)) whom.push_back(i);
  return whom;
}

Notice notice_of(const NightReport& night, NotifyConfig::Event event, Language language) {
  Notice notice;
  notice.event = event;
  notice.cluster = night.cluster;
  notice.from = time_of(night.started_utc);
  notice.until = time_of(night.ended_utc);
  notice.night = night.night_id;
  notice.title = night_title(night, language);
  notice.text = night_text(night, language);
  notice.exit_code = static_cast<int>(exit_code_for(night));
  for (const NightRun& run : night.runs)
    if (const auto longest_ms = run.run.longest_outage().upper_ms)
      notice.outage_ms = std::max(notice.outage_ms.value_or(0), *longest_ms);
  return notice;
}

Notice notice_of_now(const Cluster& cluster, NotifyConfig::Event event, ExitCode exit_code) {
  Notice notice;
  notice.event = event;
  notice.cluster = cluster.name;
  notice.from = notice.until = wall_now();
  notice.exit_code = static_cast<int>(exit_code);
  return notice;
}

// Returns the recipients that were not reached. A stop cancels retries, but not the first try.
std::vector<std::size_t> tell_all(const Cluster& cluster, const std::vector<std::size_t>& whom,
                                  const Notice& notice, bool only_once,
                                  const std::stop_token& stop) {
  const bool once = only_once || stop.stop_requested();
  const std::vector<Status> told = in_parallel(whom, [&](std::size_t who) {
    return tell(cluster.notify[who], notice, once ? NotifyPauses() : usual_pauses(),
                once ? std::stop_token() : stop);
  });
  const std::vector<std::string> names = notifier_names(cluster.notify);
  std::vector<std::size_t> missed;
  for (std::size_t i = 0; i < whom.size(); ++i) {
    if (told[i]) continue;
    missed.push_back(whom[i]);
    fmt::print(stderr, "!  could not notify {}: {}\n", names[whom[i]], to_string(told[i].error()));
  }
  return missed;
}

}  // namespace

void tell_begin(const Cluster& cluster, const NightReport& night, Language language,
                const std::stop_token& stop) {
  Notice notice = notice_of(night, NotifyConfig::Event::start, language);
  notice.title = notice.text = say(language, Text(Msg::notice_start, {night.cluster}));
  tell_all(cluster, who_wants(cluster, notice.event), notice, true, stop);
}

void tell_run(const Cluster& cluster, const NightReport& night, const std::string& scenario,
              Nanos likely, Language language, const std::stop_token& stop) {
  Notice notice = notice_of(night, NotifyConfig::Event::run, language);
  notice.title = notice.text =
      say(language, Text(Msg::notice_run_begins, {scenario, night.cluster}));
  notice.from = wall_now();
  notice.until = notice.from + std::chrono::duration_cast<system_clock::duration>(2 * likely);
  notice.hosts = hosts_of(cluster);
  tell_all(cluster, who_wants(cluster, notice.event), notice, true, stop);
}

void tell_end(const Cluster& cluster, NightReport& night, const NightReport* before,
              Language language, const std::stop_token& stop) {
  const std::vector<std::string> names = notifier_names(cluster.notify);
  std::vector<std::size_t> whom;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (is_told(cluster.notify[i], names[i], night, before)) whom.push_back(i);
  std::vector<std::size_t> missed;
  if (const auto event = event_of(night))
    missed = tell_all(cluster, whom, notice_of(night, *event, language), false, stop);
  for (std::size_t i = 0; i < names.size(); ++i) {
    const bool heard = contains(whom, i) && !contains(missed, i);
    night.told[names[i]] = known_after(names[i], night, before, heard);
    if (contains(missed, i)) night.not_told.push_back(names[i]);
  }
}

void tell_again(const Cluster& cluster, NightReport& before, Language language,
                const std::stop_token& stop) {
  const auto event = event_of(before);
  if (before.not_told.empty() || !event) return;
  const std::vector<std::string> names = notifier_names(cluster.notify);
  std::vector<std::size_t> whom;
  for (std::size_t i = 0; i < names.size(); ++i)
    if (contains(before.not_told, names[i])) whom.push_back(i);
  const std::vector<std::size_t> missed =
      tell_all(cluster, whom, notice_of(before, *event, language), true, stop);
  before.not_told.clear();
  for (const std::size_t i : whom)
    if (!contains(missed, i))
      before.told[names[i]] = bad_news(before);
    else
      before.not_told.push_back(names[i]);
}

bool tell_emergency(const Cluster& cluster, const std::filesystem::path& run_folder,
                    const Text& why, Language language) {
  Notice notice = notice_of_now(cluster, NotifyConfig::Event::dirty, ExitCode::dirty);
  const std::vector<std::size_t> whom = who_wants(cluster, notice.event);
  notice.night = run_folder.filename().string();
  const std::string heal = "ernstfall heal " + shell_quote_word(run_folder.string());
  Text title(Msg::notice_emergency, {cluster.name});
  Text text(Msg::notice_emergency_text, {notice.night, inner(why), heal});
  if (why.empty()) {
    notice.event = NotifyConfig::Event::good;
    notice.exit_code = static_cast<int>(ExitCode::pass);
    title = {Msg::notice_served_again, {cluster.name}};
    text = {Msg::notice_served_again_text, {notice.night}};
  }
  notice.title = say(language, title);
  notice.text = say(language, text) + "\n";
  return tell_all(cluster, whom, notice, false, {}).size() < whom.size();
}

TellOwner owner_of_run(const std::filesystem::path& run_folder) {
  const std::string file = read_journal(run_folder).value_or(JournalState()).cluster_file;
  // The file is read now, because it may be gone or half edited when it is needed.
  return [cluster = load_cluster(file)](const Text& why, const std::filesystem::path& folder) {
    if (!cluster) fmt::print(stderr, "!  could not notify: {}\n", to_string(cluster.error()));
    return cluster && tell_emergency(*cluster, folder, why, Language::english);
  };
}

void tell_failure(const Cluster& cluster, const Error& why, Language language) {
  Notice notice = notice_of_now(cluster, NotifyConfig::Event::bad, exit_code_for(why));
  notice.title = say(language, Text(Msg::notice_failure, {cluster.name}));
  notice.text = to_string(why) + "\n";
  tell_all(cluster, who_wants(cluster, notice.event), notice, false, {});
}

}  // namespace ernstfall
