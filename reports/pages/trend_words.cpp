// trend_words: what is most urgent becomes the headline.
#include "reports/pages/trend_words.h"

#include <algorithm>
#include <functional>

#include "harness/lang/messages.h"
#include "reports/analysis/trend/chart.h"
#include "reports/pages/acceptance_words.h"
#include "reports/pages/night_words.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMostChangesInCell = 3;

template <typename Has>
std::vector<Text> rows_that(const TrendReport& trend, Has has) {
  std::vector<Text> names;
  for (const TrendScenario& row : trend.scenarios)
    if (has(row)) names.emplace_back(row.scenario);
  return names;
}

Text since_text(const std::string& utc) {
  return {Msg::name_only, {UtcValue{utc}}};
}

}  // namespace

Finding trend_finding(const TrendReport& trend) {
  const auto all = CountValue{trend.scenarios.size()};
  if (trend.scenarios.empty()) return {Tone::unclear, Msg::unknown, Msg::tr_nothing};
  const auto dirty = rows_that(
      trend, [](const TrendScenario& row) { return row.runs.back().verdict == RunVerdict::dirty; });
  if (!dirty.empty()) return {Tone::alarm, Msg::verdict_dirty, {Msg::tr_dirty, {dirty}}};
  const auto violated = rows_that(trend, std::mem_fn(&TrendScenario::breaks_expectation));
  if (!violated.empty())
    return {Tone::bad,
            Msg::verdict_violated,
            {Msg::tr_violated, {CountValue{violated.size()}, all, violated}}};
  if (const auto longer = rows_that(trend, std::mem_fn(&TrendScenario::is_slower)); !longer.empty())
    return {Tone::bad, Msg::tr_word_slower, {Msg::tr_slower, {longer}}};
  const auto unproven = rows_that(trend, [](const TrendScenario& row) { return !row.proof; });
  if (!unproven.empty())
    return {Tone::unclear,
            Msg::verdict_inconclusive,
            {Msg::tr_unproven, {CountValue{unproven.size()}, all, unproven}}};
  const auto accepted =
      rows_that(trend, [](const TrendScenario& row) { return is_accepted(row.proof->accepted); });
  if (!accepted.empty())
    return {Tone::good,
            Msg::ni_word_good,
            {Msg::ac_none_worse, {CountValue{accepted.size()}, all, accepted}}};
  return {Tone::good, Msg::ni_word_good, {Msg::tr_good, {all}}};
}

Cell proof_cell(const TrendScenario& row) {
  const RunSummary& newest = row.runs.back();
  if (!row.proof) {
    Cell never(Msg::tr_never, Tone::unclear);
    never.notes = {{Msg::tr_newest_was, {inner(verdict_text(newest.verdict))}}};
    return never;
  }
  Cell cell =
      verdict_cell(row.proof->verdict, row.proof->accepted, row.proof->outage, row.proof->lost);
  if (newest.run_id != row.proof->run_id)
    cell.notes.push_back({Msg::tr_newest_was, {inner(verdict_text(newest.verdict))}});
  return cell;
}

Cell proof_age_cell(const TrendScenario& row) {
  if (!row.proof_age_days) return Text();
  const auto days = static_cast<std::uint64_t>(*row.proof_age_days);
  Cell cell(days == 0   ? Text(Msg::tr_today)
            : days == 1 ? Text(Msg::tr_one_day)
                        : Text(Msg::tr_days, {CountValue{days}}));
  const std::size_t shown = std::min(row.after_proof.size(), kMostChangesInCell);
  for (std::size_t i = 0; i < shown; ++i)
    cell.notes.push_back({Msg::tr_since_then, {inner(change_text(row.after_proof[i]))}});
  if (row.after_proof.size() > shown)
    cell.notes.push_back({Msg::ov_and_more, {CountValue{row.after_proof.size() - shown}}});
  return cell;
}

Cell trend_cell(const TrendScenario& row) {
  if (!row.slower_since_utc.empty())
    return {Text(Msg::tr_longer_since, {inner(since_text(row.slower_since_utc))}), Tone::bad};
  if (!row.shifts.empty()) {
    const TrendShift& shift = row.shifts.front();
    return {Text(shift.longer ? Msg::tr_longer_since : Msg::tr_shorter_since,
                 {inner(since_text(shift.since_utc))}),
            shift.longer ? Tone::bad : Tone::good};
  }
  if (!row.latency_shifts.empty()) {
    const TrendShift& shift = row.latency_shifts.front();
    return {Text(shift.longer ? Msg::tr_slower_answers_since : Msg::tr_faster_answers_since,
                 {inner(since_text(shift.since_utc))}),
            shift.longer ? Tone::bad : Tone::good};
  }
  if (row.measured >= kChartBegins) return Text(Msg::tr_steady);
  return Text(Msg::tr_too_few, {CountValue{row.measured}, CountValue{kChartBegins}});
}

Text shift_text(const std::string& scenario, const TrendShift& shift) {
  if (shift.of == TrendOf::latency)
    return {shift.longer ? Msg::tr_slower_answers : Msg::tr_faster_answers,
            {scenario, UtcValue{shift.since_utc}, DurationValue{*shift.after.upper_ms},
             DurationValue{*shift.before.upper_ms}, UtcValue{shift.noticed_utc}}};
  return {shift.longer ? Msg::tr_longer : Msg::tr_shorter,
          {scenario, UtcValue{shift.since_utc}, shift.after, shift.before,
           UtcValue{shift.noticed_utc}}};
}

}  // namespace ernstfall
