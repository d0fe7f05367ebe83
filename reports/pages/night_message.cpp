// night_message: chooses the little that an owner must read, in the order of its urgency.
#include "reports/pages/night_message.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_words.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace night_message {
namespace {

// The report has the rest.
constexpr std::size_t kLinesMax = 7;
constexpr std::size_t kReasonsMax = 2;
constexpr std::size_t kLineBytesMax = 220;
constexpr std::size_t kLinesBytesMax = 700;

struct Concern {
  Text label;
  Text to_do;
  bool is_new = true;
  bool follows_from_harm = false;  // it goes without saying while users are harmed
};

std::string check_command(const NightReport& night) {
  if (night.cluster_file.empty()) return "ernstfall check";
  return shell_quote({"ernstfall", "check", "--cluster", night.cluster_file.string()});
}

Text run_check(const NightReport& night) {
  return {Msg::notice_do_check, {check_command(night)}};
}

Text cure_of_early_end(const NightReport& night) {
  if (night.ended_by == NotRun::window) return Msg::notice_do_window;
  if (night.ended_by == NotRun::locked_out) return Msg::notice_do_let_in;
  if (night.ended_by == NotRun::unreachable) return Msg::notice_do_look_yourself;
  if (night.ended_by == NotRun::not_begun) return Msg::notice_do_correct;
  if (night.ended_by == NotRun::busy) return Msg::notice_do_busy;
  return night.ended_by ? run_check(night) : Text(Msg::notice_do_read);
}

void add_runs(const NightReport& night, std::vector<Concern>& all) {
  for (const NightRun& one : night.runs) {
    const RunSummary& run = one.run;
    if (!one.last_survived_utc.empty())
      all.push_back({{Msg::notice_not_survived, {run.scenario}}, Msg::notice_do_read});
    if (!one.is_bad() || run.verdict != RunVerdict::violated) continue;
    const bool is_new = one.news != NightNews::same || !one.newly_failed.empty();
    const bool has_loss = run.lost_or_unreadable() > 0;
    all.push_back(
        {has_loss ? night_loss_text(run)
                  : Text(is_new ? Msg::notice_fails : Msg::notice_still_fails, {run.scenario}),
         one.can_be_accepted ? Msg::notice_do_read_or_accept : Msg::notice_do_read, is_new});
  }
  for (const std::string& name : slower_scenarios(night))
    all.push_back({{Msg::notice_slower, {name}}, Msg::notice_do_read});
}

void add_findings(const NightReport& night, bool errors, std::vector<Concern>& all) {
  for (const NightFinding& one : night.findings)
    if (one.is_error == errors && !one.is_stale && (errors || one.is_new))
      all.push_back({{errors ? Msg::notice_error : Msg::notice_warning, {one.rule}},
                     run_check(night),
                     one.is_new});
}

void add_risks(const NightReport& night, std::vector<Concern>& all) {
  for (const Risk& risk : where(night.risks, is_news))
    all.push_back({words_for(risk.weight),
                   {Msg::risk_to_do, {inner(risk.to_do)}},
                   contains(night.new_risks, risk.subject),
                   true});
}

// The most urgent first.
std::vector<Concern> concerns_of(const NightReport& night) {
  std::vector<Concern> all;
  for (const NightRun& one : night.runs)
    if (one.has_new_loss()) all.push_back({night_loss_text(one.run), Msg::notice_do_read});
  if (night.outcome == NightOutcome::dirty)
    all.push_back(
        {.label = Msg::notice_dirty, .to_do = run_check(night), .follows_from_harm = true});
  if (night.ended_by == NotRun::killed)
    all.push_back({Msg::notice_killed, run_check(night)});
  else if (night.has_filled_disk)
    all.push_back({Msg::notice_disk_full, Msg::notice_do_make_room});
  else if (has_tested_nothing(night))
    all.push_back({.label = Msg::notice_untested,
                   .to_do = cure_of_early_end(night),
                   .follows_from_harm = true});
  if (standby_failed(night)) all.push_back({Msg::notice_no_standby, Msg::notice_do_read});
  add_runs(night, all);
  add_findings(night, true, all);
  if (!night.move.empty()) all.push_back({{Msg::notice_moved, {night.primary}}, run_check(night)});
  if (night.ended_by)
    all.push_back({.label = Msg::notice_ended_early,
                   .to_do = cure_of_early_end(night),
                   .follows_from_harm = true});
  if (!night.shortages.empty()) all.push_back({Msg::lim_night_title, Msg::notice_do_read});
  add_risks(night, all);
  add_findings(night, false, all);
  for (const NightRun& one : night.runs)
    if (one.run.verdict == RunVerdict::inconclusive)
      all.push_back({{Msg::notice_inconclusive, {one.run.scenario}}, Msg::notice_do_read, false});
  std::ranges::stable_sort(all, std::greater(), &Concern::is_new);
  return all;
}

Text to_do(const NightReport& night) {
  // `heal` would only repeat what the run has tried for the users.
  if (night.are_users_harmed() && !night.first_aid.empty())
    return {Msg::notice_do_first_aid, {inner(night.first_aid), check_command(night)}};
  if (!night.run_to_heal.empty())
    return {Msg::notice_do_heal, {shell_quote({"ernstfall", "heal", night.run_to_heal})}};
  if (night.are_users_harmed()) return run_check(night);
  if (night.has_filled_disk) return Msg::notice_do_make_room;  // there is no report to read
  const std::vector<Concern> all = concerns_of(night);
  return all.empty() ? Text(Msg::notice_do_nothing) : all.front().to_do;
}

Text run_line(const RunSummary& run) {
  Text line(Msg::notice_run, {inner(words_for(run.verdict)), run.scenario, run.outage});
  if (run.lost_or_unreadable() + run.not_read > 0)
    line = clauses(line, {Msg::notice_run_lost, {inner(lost_count_text(run))}});
  return clauses(clauses(line, acceptance_text(run)), no_answer_text(run));
}

bool has_good_rehearsal(const NightReport& night) {
  return std::ranges::any_of(
      night.runs, [](const NightRun& one) { return one.run.rehearsal && !one.is_bad(); });
}

// A preflight has a heading, and then a line for each node, which mostly say the same.
std::vector<Text> first_reasons(const NightReport& night) {
  std::vector<Text> lines = recorded_lines(night.why);
  if (lines.size() > 1 && lines.front().english().ends_with(':')) lines.erase(lines.begin());
  lines.resize(std::min(lines.size(), kReasonsMax));
  return lines;
}

std::vector<Text> lines_of(const NightReport& night) {
  std::vector<Text> lines;
  const auto add = [&lines](const Text& line) {
    if (!line.empty()) add_once(lines, line);
  };
  add(night_users_evidence(night));
  // Bad news of long standing must not push tonight's out of a short message.
  const bool leads = night.outcome <= NightOutcome::idle && !night.are_users_harmed() &&
                     !night.risks.empty() && night.risks.front().is_serious();
  if (leads) add(night.risks.front().what);
  add(night_headline(night));
  add(night_ended_text(night));
  // The reason for a skipped test is no news to somebody whose users are cut off.
  const bool is_said = night.are_users_harmed() || (night.users && night.why == night.users->why);
  if (!is_said || night.outcome == NightOutcome::dirty || night.has_filled_disk)
    for (const Text& line : first_reasons(night)) add(line);
  if (!has_good_rehearsal(night)) add(night_rehearsal_text(night));
  for (const Text& news : night_news_texts(night, NewsFor::message)) add(news);
  for (const NightRun& one : night.runs)
    if (one.run.verdict != RunVerdict::pass && !one.run.rehearsal) add(run_line(one.run));
  for (const Text& line : night_error_texts(night, true)) add(line);
  if (!night.risks.empty() && is_news(night.risks.front()) && !night.are_users_harmed())
    add(night.risks.front().what);
  for (const Text& line : night_new_risks(night)) add(line);
  if (!night.ended_by && has_tested_nothing(night))
    for (const NightPassedOver& one : night.passed_over)
      add(labelled(one.scenario, with_note(words_for(one.reason), one.detail)));
  return lines;
}

}  // namespace
}  // namespace night_message

Text night_to_do(const NightReport& night) {
  return night_message::to_do(night);
}

Text night_gist(const NightReport& night) {
  const std::vector<night_message::Concern> all = night_message::concerns_of(night);
  Text news = all.empty() ? Text() : all.front().label;
  if (night.are_users_harmed() && !all.empty() && all.front().follows_from_harm) news = {};
  if (all.empty() && !night.are_users_harmed())
    news = !night.risks.empty() || (night.users && !night.users->are_served())
               ? Msg::notice_tests_passed
               : Msg::notice_all_well;
  return clauses(night_users_text(night), news);
}

std::string night_title(const NightReport& night, Language language) {
  return say(language, labelled(night.cluster, night_gist(night)));
}

std::string night_text(const NightReport& night, Language language, const std::vector<Text>& more) {
  using night_message::kLineBytesMax;
  std::string text;
  std::size_t shown = 0;
  const std::vector<Text> lines = night_message::lines_of(night);
  for (; shown < std::min(lines.size(), night_message::kLinesMax) &&
         text.size() < night_message::kLinesBytesMax;
       ++shown)
    text += elide(on_one_line(say(language, lines[shown])), kLineBytesMax) + "\n";
  if (shown < lines.size())
    text += say(language, {Msg::notice_more_lines, {CountValue{lines.size() - shown}}}) + "\n";
  for (const Text& line : more) text += say(language, line) + "\n";
  text += say(language, night_to_do(night)) + "\n";
  if (!night.folder.empty() && !night.has_filled_disk)
    text += say(language, {Msg::notice_report, {(night.folder / "night.html").string()}}) + "\n";
  return text;
}

}  // namespace ernstfall
