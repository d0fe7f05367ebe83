// trend: the page of a trend: the current state, lasting changes, which nights fell
// short, and each scenario's outages over time.
#include "harness/analysis/trend/trend.h"

#include <algorithm>
#include <functional>

#include "harness/analysis/trend/chart.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_words.h"
#include "reports/pages/overview_chart.h"
#include "reports/pages/rehearsal.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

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

Finding trend_finding(const TrendReport& trend) {
  const auto all = CountValue{trend.scenarios.size()};
  if (trend.scenarios.empty())
    return {Tone::unclear, Msg::unknown,
            trend.thresholds.empty() ? Msg::trend_nothing : Msg::trend_only_searches};
  const auto dirty = rows_that(
      trend, [](const TrendScenario& row) { return row.runs.back().verdict == RunVerdict::dirty; });
  if (!dirty.empty()) return {Tone::alarm, Msg::verdict_dirty, {Msg::trend_dirty, {dirty}}};
  const auto violated = rows_that(trend, std::mem_fn(&TrendScenario::breaks_expectation));
  if (!violated.empty())
    return {Tone::bad,
            Msg::verdict_violated,
            {Msg::trend_violated, {CountValue{violated.size()}, all, violated}}};
  if (const auto longer = rows_that(trend, std::mem_fn(&TrendScenario::is_slower)); !longer.empty())
    return {Tone::bad, Msg::trend_word_slower, {Msg::trend_slower, {longer}}};
  const auto unproven = rows_that(trend, [](const TrendScenario& row) { return !row.proof; });
  if (!unproven.empty())
    return {Tone::unclear,
            Msg::verdict_inconclusive,
            {Msg::trend_unproven, {CountValue{unproven.size()}, all, unproven}}};
  const auto accepted =
      rows_that(trend, [](const TrendScenario& row) { return is_accepted(row.proof->accepted); });
  if (!accepted.empty())
    return {Tone::good,
            Msg::ni_word_good,
            {Msg::accept_none_worse, {CountValue{accepted.size()}, all, accepted}}};
  return {Tone::good, Msg::ni_word_good, {Msg::trend_good, {all}}};
}

// "PASS"; what came after it, where that proves nothing.
Cell proof_cell(const TrendScenario& row) {
  const RunSummary& newest = row.runs.back();
  if (!row.proof) {
    Cell never(Msg::trend_never, Tone::unclear);
    never.notes = {{Msg::trend_newest_was, {inner(words_for(newest.verdict))}}};
    return never;
  }
  Cell cell = verdict_cell(*row.proof);
  if (newest.run_id != row.proof->run_id)
    cell.notes.push_back({Msg::trend_newest_was, {inner(words_for(newest.verdict))}});
  return cell;
}

// "3 days", and version changes since then.
Cell proof_age_cell(const TrendScenario& row) {
  if (!row.proof_age_days) return Text();
  const auto days = static_cast<std::uint64_t>(*row.proof_age_days);
  Cell cell(days == 0 ? Text(Msg::trend_today) : Text(Msg::trend_days, {CountValue{days}}));
  const std::size_t shown = std::min(row.after_proof.size(), kMostChangesInCell);
  for (std::size_t i = 0; i < shown; ++i)
    cell.notes.push_back({Msg::trend_since_then, {inner(change_text(row.after_proof[i]))}});
  if (row.after_proof.size() > shown)
    cell.notes.push_back({Msg::overview_and_more, {CountValue{row.after_proof.size() - shown}}});
  return cell;
}

// "longer since 2026-11-20", "steady", "7 of 12 runs that it takes to tell".
Cell trend_cell(const TrendScenario& row) {
  if (!row.slower_since_utc.empty())
    return {Text(Msg::trend_longer_since, {UtcValue{row.slower_since_utc}}), Tone::bad};
  if (!row.shifts.empty()) {
    const TrendShift& shift = row.shifts.front();
    return {Text(shift.longer ? Msg::trend_longer_since : Msg::trend_shorter_since,
                 {UtcValue{shift.since_utc}}),
            shift.longer ? Tone::bad : Tone::good};
  }
  if (!row.latency_shifts.empty()) {
    const TrendShift& shift = row.latency_shifts.front();
    return {Text(shift.longer ? Msg::trend_slower_answers_since : Msg::trend_faster_answers_since,
                 {UtcValue{shift.since_utc}}),
            shift.longer ? Tone::bad : Tone::good};
  }
  if (row.measured >= kChartBegins) return Text(Msg::trend_steady);
  return Text(Msg::trend_too_few, {CountValue{row.measured}, CountValue{kChartBegins}});
}

Text shift_text(const std::string& scenario, const TrendShift& shift) {
  if (shift.of == TrendOf::latency)
    return {shift.longer ? Msg::trend_slower_answers : Msg::trend_faster_answers,
            {scenario, UtcValue{shift.since_utc}, DurationValue{*shift.after.upper_ms},
             DurationValue{*shift.before.upper_ms}, UtcValue{shift.noticed_utc}}};
  return {shift.longer ? Msg::trend_longer : Msg::trend_shorter,
          {scenario, UtcValue{shift.since_utc}, shift.after, shift.before,
           UtcValue{shift.noticed_utc}}};
}

constexpr std::size_t kMostBars = 120;
constexpr std::size_t kMostNights = 40;
constexpr std::size_t kMostShifts = 3;  // of a scenario

Section standing(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::trend_col_now, false, Column::verdict},
                   {Msg::fact_scenario},
                   {Msg::ni_col_since},
                   {Msg::run_cut_off},
                   {Msg::ni_col_allowed},
                   {Msg::run_latency},
                   {Msg::run_lost},
                   {Msg::trend_col_trend},
                   {Msg::trend_col_age}};
  table.caption = Msg::trend_scenarios_caption;
  table.is_main = true;
  for (const TrendScenario& row : trend.scenarios) {
    const RunSummary& shown = row.proof ? *row.proof : row.runs.back();
    Cell lost(lost_count_text(shown));
    if (shown.lost_or_unreadable() > 0) lost.tone = Tone::bad;
    table.rows.push_back({proof_cell(row), row.scenario, time_text(row.since_utc),
                          outage_cell(shown), allowed_text(shown.outage_allowed_ms),
                          latency_text(shown), std::move(lost), trend_cell(row),
                          proof_age_cell(row)});
  }
  return {Msg::overview_matrix, {std::move(table)}};
}

Text time_if_known(const std::optional<double>& ms) {
  return ms ? Text(DurationValue{*ms}) : Text(Msg::unknown);
}

// The console has room for the last few rows only.
Section newest_rows(Msg title, Table table, const View& view) {
  constexpr std::size_t kMostBriefRows = 5;
  table.rows.resize(std::min(table.rows.size(), view.brief() ? kMostBriefRows : kMostNights));
  return {title, {std::move(table)}};
}

Text cut_loss_text(const PastRehearsal& found) {
  if (!found.cut_lost) return Msg::unknown;
  return with_note(CountValue{static_cast<std::uint64_t>(*found.cut_lost)},
                   found.cut_window_ms > 0
                       ? Text(Msg::loss_window, {DurationValue{*found.cut_window_ms}})
                       : Text());
}

Table rehearsals_table(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::overview_col_started}, {Msg::col_outcome},     {Msg::trend_col_mounted},
                   {Msg::trend_col_service_up}, {Msg::trend_col_pause}, {Msg::trend_col_predicted},
                   {Msg::reh_compared}};
  const bool has_cuts = std::ranges::any_of(
      trend.rehearsals, [](const RunSummary& run) { return run.rehearsal->cut_lost.has_value(); });
  if (has_cuts) table.columns.push_back({Msg::cut_card});
  for (const RunSummary& run : trend.rehearsals) {
    const PastRehearsal& found = *run.rehearsal;
    Cell outcome = verdict_cell(run);
    if (found.could_take_over != true) outcome.notes.emplace_back(found.summary);
    table.rows.push_back(
        {UtcValue{run.started_utc}, std::move(outcome), time_if_known(found.mounted_ms),
         time_if_known(found.service_up_ms), time_if_known(found.pause_ms),
         time_if_known(found.predicted_outage_ms),
         coverage_text(found.compared_share, found.round_ms, found.differing_bytes)});
    if (has_cuts) table.rows.back().emplace_back(cut_loss_text(found));
  }
  return table;
}

Table failovers_table(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::overview_col_started}, {Msg::fact_scenario},
                   {Msg::run_cut_off},          {Msg::trend_col_without_wait},
                   {Msg::trend_col_predicted},  {Msg::trend_col_predicted_on}};
  for (const auto& [run, predicted_ms, predicted_utc] : trend.failovers)
    table.rows.push_back({UtcValue{run.started_utc}, run.scenario, run.outage,
                          time_if_known(run.takeover_ms), time_if_known(predicted_ms),
                          time_text(predicted_utc)});
  return table;
}

Table months_table(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::trend_col_month},
                   {Msg::trend_col_rehearsals},
                   {Msg::trend_col_other_runs},
                   {Msg::run_cut_off}};
  for (const TrendMonth& month : trend.months) {
    Cell outage(Text(DurationValue{month.outage_ms}));
    if (month.unmeasured > 0)
      outage.notes.push_back({Msg::trend_unmeasured, {CountValue{month.unmeasured}}});
    table.rows.push_back({month.month, CountValue{month.rehearsals}, CountValue{month.other_runs},
                          std::move(outage)});
  }
  return table;
}

Text or_not_set(const std::string& value) {
  return value.empty() ? Text(Msg::trend_not_set) : Text(value);
}

void add_shift(const std::string& scenario, const TrendShift& shift, std::vector<Part>& parts) {
  parts.emplace_back(Paragraph{shift_text(scenario, shift), Weight::lead});
  if (shift.changes.empty()) {
    parts.emplace_back(Paragraph{Msg::trend_beside_none});
    return;
  }
  Table table{
      Msg::trend_beside,
      {{Msg::ni_col_since}, {Msg::overview_setting}, {Msg::col_before}, {Msg::trend_col_now_is}}};
  for (const DatedChange& one : shift.changes)
    table.rows.push_back({UtcValue{one.started_utc}, one.change.what, or_not_set(one.change.before),
                          or_not_set(one.change.now)});
  parts.emplace_back(std::move(table));
}

Section shifts(const TrendReport& trend) {
  Section section{Msg::trend_shifts};
  for (const TrendScenario& row : trend.scenarios)
    for (const auto* of : {&row.shifts, &row.latency_shifts})
      for (std::size_t i = 0; i < std::min(of->size(), kMostShifts); ++i)
        add_shift(row.scenario, (*of)[i], section.parts);
  return section;
}

Section nights_that_fell_short(const TrendReport& trend) {
  Section section{Msg::trend_nights};
  std::size_t whole = 0;
  Table table;
  table.columns = {{Msg::trend_col_night}, {Msg::col_outcome}, {Msg::suite_col_why}};
  table.caption = Msg::trend_nights_caption;
  for (const NightReport& night : trend.nights) {
    if (!fell_short(night)) {
      ++whole;
      continue;
    }
    if (table.rows.size() == kMostNights) continue;
    Cell why(night.ended_utc.empty() ? Text(Msg::ni_not_ended) : night_ended_text(night));
    if (why.text.empty()) why.text = Msg::ni_nothing;
    why.notes = recorded_lines(night.why);
    table.rows.push_back({UtcValue{night.started_utc},
                          Cell(words_for(night.outcome), tone_of(night.outcome)), std::move(why)});
  }
  if (!trend.nights.empty())
    section.parts.emplace_back(Paragraph{
        {Msg::trend_nights_counted, {CountValue{whole}, CountValue{trend.nights.size()}}}});
  for (const TrendGap& gap : trend.gaps)
    section.parts.emplace_back(
        Paragraph{{Msg::trend_gap, {UtcValue{gap.after_utc}, CountValue{gap.nights}}}});
  section.parts.emplace_back(std::move(table));
  return section;
}

Section limits(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::fact_scenario},
                   {Msg::trend_col_varied},
                   {Msg::trend_col_held},
                   {Msg::trend_col_failed},
                   {Msg::overview_col_started}};
  table.caption = Msg::trend_thresholds_caption;
  for (const PastThreshold& one : trend.thresholds)
    table.rows.push_back(
        {with_note(one.scenario, one.is_finished() ? Text() : Msg::search_not_finished), one.vary,
         one.held, one.failed, UtcValue{one.started_utc}});
  return {Msg::trend_thresholds, {std::move(table)}};
}

// The newest first.
Table run_table(const TrendScenario& row) {
  Table table{Msg::overview_runs,
              {{Msg::fact_run},
               {Msg::overview_col_started},
               {Msg::col_outcome},
               {Msg::run_cut_off},
               {Msg::run_latency},
               {Msg::run_lost}}};
  table.folded = true;
  for (auto run = row.runs.rbegin(); run != row.runs.rend() && table.rows.size() < kMostBars; ++run)
    table.rows.push_back({run->folder.empty()
                              ? Cell(run->run_id)
                              : Cell(Link{run->run_id + "/report.html", run->run_id}),
                          UtcValue{run->started_utc}, verdict_cell(*run), outage_cell(*run),
                          latency_text(*run), lost_count_text(*run)});
  return table;
}

// Stacked so that the days line up; the first one explains how to read them.
Section charts(const TrendReport& trend, Language language) {
  Section section{Msg::overview_chart};
  for (const TrendScenario& row : trend.scenarios) {
    const auto bars = std::span(row.runs).last(std::min(row.runs.size(), kMostBars));
    if (bars.size() < 2) continue;
    std::vector<std::string> changed;
    for (const TrendShift& shift : row.shifts) changed.push_back(shift.since_utc);
    Picture picture = outage_chart(bars, language, changed);
    picture.title = row.scenario;
    picture.caption = section.parts.empty()
                          ? sentences(Msg::overview_chart_legend, Msg::trend_chart_lines)
                          : Text();
    section.parts.emplace_back(std::move(picture));
    section.parts.emplace_back(run_table(row));
  }
  return section;
}

}  // namespace

Document page_of(const TrendReport& trend, const View& view) {
  Document page;
  page.title = {Msg::trend_title, {trend.cluster}};
  page.about = {{{}, UtcValue{trend.now_utc}}};
  page.finding = trend_finding(trend);
  page.sections = {standing(trend),
                   shifts(trend),
                   charts(trend, view.language),
                   newest_rows(Msg::trend_rehearsals, rehearsals_table(trend), view),
                   newest_rows(Msg::trend_failovers, failovers_table(trend), view),
                   newest_rows(Msg::trend_months, months_table(trend), view),
                   nights_that_fell_short(trend),
                   limits(trend)};
  page.footer = Msg::trend_footer;
  page.wide = true;
  return page;
}

}  // namespace ernstfall
