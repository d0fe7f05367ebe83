// night_tell: all at once, because one that hangs must not keep the others from hearing.
#include "harness/commands/night/night_tell.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/night/tell.h"
#include "harness/commands/night/emergency_message.h"
#include "harness/commands/night/outbox.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_message.h"

namespace ernstfall {
namespace {

using std::chrono::system_clock;

system_clock::time_point time_of(const std::string& utc) {
  const auto seconds = parse_utc(utc);
  return system_clock::time_point(
      std::chrono::milliseconds(seconds ? static_cast<std::int64_t>(*seconds * 1000) : 0));
}

Notice notice_of(const NightReport& night, NotifyConfig::Event event, Language language) {
  Notice notice;
  notice.event = event;
  notice.cluster = night.cluster;
  notice.from = time_of(night.started_utc);
  notice.until = night.ended_utc.empty() ? wall_now() : time_of(night.ended_utc);
  notice.night = night.night_id;
  notice.title = night_title(night, language);
  notice.exit_code = static_cast<int>(night.failure.value_or(exit_code_for(night)));
  for (const NightRun& run : night.runs)
    if (const auto longest_ms = run.run.longest_outage().upper_ms)
      notice.outage_ms = std::max(notice.outage_ms.value_or(0), *longest_ms);
  return notice;
}

UndeliveredMessage undelivered_of(const NightReport& night, const std::string& recipient,
                                  Language language) {
  return {recipient, night.started_utc, say(language, night_gist(night))};
}

std::vector<Text> undelivered_lines(const Outbox& outbox, const std::string& recipient) {
  std::vector<Text> lines;
  for (const UndeliveredMessage& one : outbox.undelivered)
    if (one.recipient == recipient)
      lines.push_back({Msg::notice_undelivered, {UtcValue{one.utc}, one.title}});
  return lines;
}

bool is_served(const NightReport& night) {
  return night.users && night.users->are_served();
}

void note_end(Outbox& outbox, const NightReport& night, const Argv& reached, Language language) {
  std::erase_if(outbox.undelivered, [&reached](const UndeliveredMessage& one) {
    return contains(reached, one.recipient);
  });
  for (const std::string& name : reached) {
    if (night.are_users_harmed()) add_once(outbox.wait_for_all_clear, name);
    if (is_served(night)) std::erase(outbox.wait_for_all_clear, name);
  }
  if (event_of(night) != NotifyConfig::Event::good || !night.move.empty() ||
      contains(night.findings, &NightFinding::is_new, true))
    for (const std::string& name : night.not_told)
      outbox.keep(undelivered_of(night, name, language));
  outbox.note_decided(night.night_id);
}

}  // namespace

Messenger::Letters Messenger::to_all_who_want(NotifyConfig::Event event,
                                              const Notice& notice) const {
  Letters letters;
  for (std::size_t i = 0; i < names_.size(); ++i)
    if (contains(cluster_.notify[i].on, event)) letters.emplace_back(i, notice);
  return letters;
}

// A stop cancels retries, but not the first try.
Argv Messenger::send(const Letters& letters, bool only_once) const {
  const bool once = only_once || stop_.stop_requested();
  const std::vector<Status> told = in_parallel(letters, [&](const Letters::value_type& letter) {
    return tell(cluster_.notify[letter.first], letter.second,
                once ? NotifyPauses() : usual_pauses(), once ? std::stop_token() : stop_, world_);
  });
  Argv missed;
  for (std::size_t i = 0; i < letters.size(); ++i) {
    if (told[i]) continue;
    missed.push_back(names_[letters[i].first]);
    fmt::print(stderr, "!  could not notify {}: {}\n", missed.back(), to_string(told[i].error()));
  }
  return missed;
}

void Messenger::tell_begin(const NightReport& night) const {
  Notice notice = notice_of(night, NotifyConfig::Event::start, language_);
  notice.title = notice.text = say(language_, Text(Msg::notice_start, {night.cluster}));
  send(to_all_who_want(notice.event, notice), true);
}

void Messenger::tell_run(const NightReport& night, const std::string& scenario,
                         Nanos likely) const {
  Notice notice = notice_of(night, NotifyConfig::Event::run, language_);
  notice.title = notice.text =
      say(language_, Text(Msg::notice_run_begins, {scenario, night.cluster}));
  notice.from = wall_now();
  notice.until = notice.from + std::chrono::duration_cast<system_clock::duration>(2 * likely);
  notice.hosts = hosts_of(cluster_);
  send(to_all_who_want(notice.event, notice), true);
}

Messenger::Letters Messenger::letters_at_end(const NightReport& night,
                                             const NightReport* before) const {
  const Outbox waiting = read_outbox(cluster_.source);
  const auto event = event_of(night);
  Letters letters;
  for (std::size_t i = 0; event && i < names_.size(); ++i) {
    std::vector<Text> more = undelivered_lines(waiting, names_[i]);
    const bool is_all_clear = is_served(night) && contains(waiting.wait_for_all_clear, names_[i]);
    if (more.empty() && !is_all_clear && !is_told(cluster_.notify[i], names_[i], night, before))
      continue;
    if (is_week_over(cluster_.notify[i], names_[i], night)) more.emplace_back(Msg::notice_weekly);
    Notice notice = notice_of(night, *event, language_);
    notice.text = (shows_title(cluster_.notify[i]) ? "" : notice.title + "\n") +
                  night_text(night, language_, more);
    letters.emplace_back(i, std::move(notice));
  }
  return letters;
}

void Messenger::tell_end(NightReport& night, const NightReport* before) const {
  if (names_.empty()) return;
  night.cluster_file = std::filesystem::absolute(cluster_.source);
  const Letters letters = letters_at_end(night, before);
  night.not_told = send(letters, false);
  Argv reached;
  for (std::size_t i = 0; i < names_.size(); ++i) {
    const std::string& name = names_[i];
    if (contains(letters, &Letters::value_type::first, i) && !contains(night.not_told, name))
      reached.push_back(name);
    night.told[name] = known_after(name, night, before, contains(reached, name));
  }
  for (const std::string& name : reached) night.heard_utc[name] = night.started_utc;
  change_outbox(cluster_.source,
                [&](Outbox& outbox) { note_end(outbox, night, reached, language_); });
}

void Messenger::tell_later(NightReport night) const {
  if (names_.empty() || contains(read_outbox(cluster_.source).decided, night.night_id)) return;
  judge_killed_night(night, {});
  change_outbox(cluster_.source, [&](Outbox& outbox) {
    for (std::size_t i = 0; i < names_.size(); ++i)
      if (contains(cluster_.notify[i].on, NotifyConfig::Event::bad))
        outbox.keep(undelivered_of(night, names_[i], language_));
    outbox.note_decided(night.night_id);
  });
}

void Messenger::tell_failure(const Error& why, NightReport night) const {
  night.cluster = cluster_.name;
  night.ended_utc = format_utc(wall_now());
  if (night.started_utc.empty()) night.started_utc = night.ended_utc;
  if (!night.users) night.users.emplace();
  night.ended_by = why.code == Errc::busy ? NotRun::busy : NotRun::not_begun;
  night.why = to_string(why);
  night.failure = exit_code_for(why);
  night.folder.clear();  // its report is missing, or does not have this
  judge_night(night);
  tell_end(night, nullptr);
}

bool Messenger::tell_emergency(const std::filesystem::path& run_folder,
                               const OwnerNews& news) const {
  const bool is_over = news.kind == OwnerNews::Kind::served_again;
  const EmergencyMessage message = emergency_message(news, cluster_, run_folder);
  Notice notice;
  notice.event = is_over ? NotifyConfig::Event::good : NotifyConfig::Event::dirty;
  notice.exit_code = static_cast<int>(is_over ? ExitCode::pass : ExitCode::dirty);
  notice.cluster = cluster_.name;
  notice.from = notice.until = wall_now();
  notice.night = run_folder.filename().string();
  notice.title = say(language_, message.title);
  for (const Text& line : message.lines) notice.text += say(language_, line) + "\n";
  const Letters letters = to_all_who_want(NotifyConfig::Event::dirty, notice);
  const Argv missed = send(letters, false);
  // Nobody sends this news a second time, so the next message has to carry it.
  if (news.kind == OwnerNews::Kind::files_at_risk && !missed.empty())
    change_outbox(cluster_.source, [&](Outbox& outbox) {
      for (const std::string& name : missed)
        outbox.keep({name, format_utc(notice.from), say(language_, news.what)});
    });
  return missed.size() < letters.size();
}

TellOwner owner_of_run(const std::filesystem::path& run_folder) {
  const JournalState run = read_journal(run_folder).value_or(JournalState());
  // The file is read now, because it may be gone or half edited when it is needed.
  return [cluster = recipients_of(run.cluster_file), language = run.language](
             const OwnerNews& news, const std::filesystem::path& folder) {
    return Messenger(cluster, language).tell_emergency(folder, news);
  };
}

}  // namespace ernstfall
