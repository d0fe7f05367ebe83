// suite_words: sentences and numbers of a suite.
#include "reports/pages/suite_words.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

const std::string& level_at(const ThresholdReport& threshold, std::size_t level) {
  return threshold.levels.at(level).text;
}

Text threshold_headline(const ThresholdReport& threshold) {
  const SearchResult& result = threshold.result;
  const std::string held = result.held ? level_at(threshold, *result.held) : std::string();
  const std::string failed = result.failed ? level_at(threshold, *result.failed) : std::string();
  const std::string& vary = threshold.vary;
  switch (result.end) {
    case SearchEnd::never_broke:
      return {Msg::suite_never_broke, {vary, held}};
    case SearchEnd::always_broke:
      return {Msg::suite_always_broke, {vary, failed}};
    case SearchEnd::found:
    case SearchEnd::noisy:
    case SearchEnd::incomplete:
    case SearchEnd::open:
      break;
  }
  return clauses(
      held.empty()
          ? Text(Msg::suite_no_level_holds, {vary})
          : labelled(vary,
                     {threshold.more_is_worse ? Msg::works_up_to : Msg::works_down_to, {held}}),
      failed.empty()
          ? Text(Msg::suite_no_level_breaks)
          : Text(threshold.more_is_worse ? Msg::suite_fails_above : Msg::suite_fails_below,
                 {failed}));
}

Text level_count(const ThresholdLevel& level) {
  return {Msg::suite_level_count,
          {level.text, plain_number(level.count.held), plain_number(level.count.broke)}};
}

void add_noise(const ThresholdReport& threshold, std::vector<Text>& remarks) {
  const SearchResult& result = threshold.result;
  // One by one: levels contain commas, so a comma-separated list would be unclear.
  Text mixed;
  for (const std::size_t level : result.mixed) {
    if (!mixed.empty()) mixed += ", ";
    mixed += level_count(threshold.levels[level]);
  }
  if (!mixed.empty()) remarks.push_back({Msg::suite_noisy, {inner(mixed)}});
  for (const SearchResult::Inversion& inversion : result.inversions)
    remarks.push_back({Msg::suite_inversion,
                       {inner(level_count(threshold.levels[inversion.broke])),
                        inner(level_count(threshold.levels[inversion.held]))}});
  if (!mixed.empty() || !result.inversions.empty()) return;
  if (result.checked_above + result.checked_below == 0)
    remarks.push_back(Msg::suite_unchecked);
  else
    remarks.push_back({Msg::suite_monotonic,
                       {plain_number(result.checked_below), plain_number(result.checked_above)}});
}

void add_confidence(const ThresholdReport& threshold, std::vector<Text>& remarks) {
  const SearchResult& result = threshold.result;
  const auto times = [&threshold](std::size_t level) {
    return plain_number(threshold.levels[level].count.counted());
  };
  Text text = result.confirmed ? Msg::suite_confirmed : Msg::suite_not_confirmed;
  if (result.held)
    text = {Msg::suite_held_times,
            {inner(text), plain_number(threshold.levels[*result.held].count.held),
             times(*result.held), level_at(threshold, *result.held)}};
  if (result.failed)
    text = {Msg::suite_broke_times,
            {inner(text), plain_number(threshold.levels[*result.failed].count.broke),
             times(*result.failed), level_at(threshold, *result.failed)}};
  // A requirement that was met must not read as the reason for "not confirmed".
  if (result.confirmed || !result.repeated)
    text = {Msg::suite_asked_for,
            {inner(text), plain_number(static_cast<std::uint64_t>(threshold.repeat))}};
  else
    text += ".";
  remarks.push_back(text);
}

void add_untried(const SuiteReport& report, std::vector<Text>& remarks) {
  std::vector<std::string> said;
  for (const SuiteRunResult& run : report.runs) {
    if (run.interrupted || run.outcome != TrialOutcome::unclear || run.level.empty()) continue;
    if (contains(said, run.level)) continue;
    said.push_back(run.level);
    remarks.push_back({Msg::suite_proved_nothing, {run.level, inner(run.why)}});
  }
}

}  // namespace

Text suite_word(const SuiteReport& report) {
  if (report.dirty) return Msg::verdict_dirty;
  if (!report.threshold) {
    if (report.held + report.broke == 0) return Msg::verdict_inconclusive;
    if (report.broke == 0)
      return report.held >= static_cast<std::size_t>(report.repeat.at_least)
                 ? Msg::verdict_pass
                 : Msg::verdict_inconclusive;
    return report.held == 0 ? Msg::verdict_violated : Msg::search_mixed;
  }
  switch (report.threshold->result.end) {
    case SearchEnd::found:
      return Msg::search_found;
    case SearchEnd::never_broke:
      return Msg::search_never_broke;
    case SearchEnd::always_broke:
      return Msg::search_always_broke;
    case SearchEnd::noisy:
      return report.threshold->result.mixed.empty() ? Msg::search_not_monotonic : Msg::search_noisy;
    case SearchEnd::open:
      return Msg::search_not_finished;
    case SearchEnd::incomplete:
      break;
  }
  return Msg::search_incomplete;
}

Text suite_headline(const SuiteReport& report) {
  if (report.threshold) return threshold_headline(*report.threshold);
  return {Msg::suite_held_of,
          {plain_number(report.held), plain_number(report.held + report.broke)}};
}

std::vector<Text> suite_remarks(const SuiteReport& report) {
  std::vector<Text> remarks;
  if (report.threshold) {
    const ThresholdReport& threshold = *report.threshold;
    if (threshold.trials > 0) {
      add_confidence(threshold, remarks);
      add_noise(threshold, remarks);
    }
    add_untried(report, remarks);
    remarks.push_back({Msg::suite_cost,
                       {plain_number(threshold.trials), plain_number(threshold.most_trials),
                        inner(report.load)}});
    remarks.push_back({Msg::suite_broken_when, {inner(threshold.broken_when)}});
  } else {
    if (report.not_counted > 0)
      remarks.push_back({Msg::suite_not_counted, {plain_number(report.not_counted)}});
    if (report.held > 0 && report.broke > 0) remarks.push_back(Msg::suite_both);
  }
  if (!report.end.empty() && report.end.id != Msg::rec_suite_complete)
    remarks.push_back({Msg::suite_ended, {inner(report.end)}});
  if (report.end.empty()) remarks.push_back(Msg::suite_goes_on);
  return remarks;
}

}  // namespace ernstfall
