// status_trend: the lower part of the status page: lasting changes, each scenario's outages over
// time, and the nights that fell short.
#include <algorithm>

#include "harness/analysis/trend/chart.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_words.h"
#include "reports/pages/outage_chart.h"
#include "reports/pages/rehearsal.h"
#include "reports/pages/run_words.h"
#include "reports/pages/status_sections.h"

namespace ernstfall {
namespace {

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
          {scenario, UtcValue{shift.since_utc}, shift.after.whole(), shift.before.whole(),
           UtcValue{shift.noticed_utc}}};
}

constexpr std::size_t kMostBars = 120;
constexpr std::size_t kMostNights = 40;
constexpr std::size_t kMostShifts = 3;  // of a scenario

Section standing(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::fact_scenario}, {Msg::trend_col_now, false, Column::verdict},
                   {Msg::ni_col_since},  {Msg::status_col_whole},
                   {Msg::run_latency},   {Msg::trend_col_trend}};
  table.caption = Msg::trend_scenarios_caption;
  table.is_main = true;
  for (const TrendScenario& row : trend.scenarios) {
    const RunSummary& shown = row.proof ? *row.proof : row.runs.back();
    table.rows.push_back({row.scenario, proof_cell(row), time_text(row.since_utc),
                          shown.outage.whole(), latency_text(shown), trend_cell(row)});
  }
  return {Msg::status_over_time, {std::move(table)}};
}

Text time_if_known(const std::optional<double>& ms) {
  return ms ? Text(DurationValue{*ms}) : Text(Msg::unknown);
}

// The console has room for the last few rows only.
Section newest_rows(Msg title, Table table, const View& view) {
  constexpr std::size_t kMostBriefRows = 5;
  constexpr std::size_t kMostRows = 12;
  table.rows.resize(std::min(table.rows.size(), view.brief() ? kMostBriefRows : kMostRows));
  table.is_main = true;
  return {title, {std::move(table)}};
}

Text cut_loss_text(const PastRehearsal& found) {
  if (!found.cut_lost) return Msg::unknown;
  return with_note(CountValue{static_cast<std::uint64_t>(*found.cut_lost)},
                   found.cut_window_ms > 0
                       ? Text(Msg::loss_window, {DurationValue{*found.cut_window_ms}})
                       : Text());
}

Table rehearsals_table(const TrendReport& trend, const View& view) {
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
    // Only the English of the reason outlives the run's folder.
    if (found.could_take_over != true && view.language == Language::english)
      outcome.notes.emplace_back(found.summary);
    if (!run.folder.empty() && !view.brief())
      outcome.links = {link_to_run(run.folder, Msg::status_report, view)};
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

// The newest first.
Table run_table(const TrendScenario& row, const View& view) {
  Table table{Msg::overview_runs,
              {{Msg::fact_run},
               {Msg::overview_col_started},
               {Msg::col_outcome},
               {Msg::run_cut_off},
               {Msg::run_latency},
               {Msg::run_lost}}};
  table.folded = true;
  for (auto run = row.runs.rbegin(); run != row.runs.rend() && table.rows.size() < kMostBars; ++run)
    table.rows.push_back({run->folder.empty() ? Cell(run->run_id)
                                              : Cell(link_to_run(run->folder, run->run_id, view)),
                          UtcValue{run->started_utc}, verdict_cell(*run), outage_cell(*run),
                          latency_text(*run), lost_count_text(*run)});
  return table;
}

// Stacked so that the days line up; the first one explains how to read them.
Section charts(const TrendReport& trend, const View& view) {
  Section section{Msg::overview_chart};
  for (const TrendScenario& row : trend.scenarios) {
    const auto bars = std::span(row.runs).last(std::min(row.runs.size(), kMostBars));
    if (bars.size() < 2 || bars.back().rehearsal) continue;
    std::vector<std::string> changed;
    for (const TrendShift& shift : row.shifts) changed.push_back(shift.since_utc);
    Picture picture = outage_chart(bars, view.language, changed);
    picture.title = row.scenario;
    picture.caption = section.parts.empty()
                          ? sentences(Msg::overview_chart_legend, Msg::trend_chart_lines)
                          : Text();
    section.parts.emplace_back(std::move(picture));
    section.parts.emplace_back(run_table(row, view));
  }
  return section;
}

}  // namespace

std::vector<Section> trend_sections(const TrendReport& trend, const View& view) {
  return {standing(trend),
          shifts(trend),
          charts(trend, view),
          newest_rows(Msg::trend_rehearsals, rehearsals_table(trend, view), view),
          newest_rows(Msg::trend_failovers, failovers_table(trend), view),
          newest_rows(Msg::trend_months, months_table(trend), view),
          nights_that_fell_short(trend)};
}

}  // namespace ernstfall
