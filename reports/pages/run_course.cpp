// run_course: what happened in a run, and when: outages, phases, predictions, clocks and events.
#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_timeline.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

// "6.3 s", or with its margin when it is wide: "6.3 s ± 0.2 s"
Text took_text(const PhaseSpan& phase) {
  const TimeNs took = phase.end - phase.begin;
  const std::string text = format_duration(Nanos(took));
  // A margin below the last digit is not shown.
  const TimeNs shown = took >= kNsPerSecond ? kNsPerSecond / 10 : kNsPerSecond / 100;
  if (phase.upper_ns - phase.lower_ns <= shown) return FigureValue{text};
  const TimeNs margin = std::max(phase.upper_ns - took, took - phase.lower_ns);
  return FigureValue{fmt::format("{} ± {}", text, format_duration(Nanos(margin)))};
}

Table phase_table(Text title, const std::vector<PhaseSpan>& phases) {
  Table table{std::move(title),
              {{Msg::col_at, true},
               {Msg::col_until},
               {Msg::col_took},
               {Msg::col_governed, false, Column::page_only},
               {Msg::col_proven, false, Column::detail}}};
  table.is_grid = true;
  for (const PhaseSpan& phase : phases)
    table.rows.push_back({seconds_text(phase.end),
                          sentences(phase.until->words, phase.unordered ? "~" : ""),
                          Text("+") += took_text(phase), phase.governed_by, phase.proof});
  return table;
}

// One for each outage whose phases are not among the run's.
std::vector<Table> further_phase_tables(const RunReport& report) {
  const std::size_t main = report.rto.number > 0 ? report.rto.number : report.longest_number;
  std::vector<Table> tables;
  for (const OutageResult& outage : report.outages) {
    // A single phase would only repeat the outage's length.
    if ((outage.number == main && !report.phases.empty()) || outage.phases.size() < 2) continue;
    tables.push_back(
        phase_table({Msg::heading_time_of, {plain_number(outage.number)}}, outage.phases));
    tables.back().folded = report.has_many_faults();
  }
  return tables;
}

Text list_of(const std::vector<const StepType*>& steps) {
  std::vector<Text> list;
  for (const StepType* step : steps) list.emplace_back(step->words);
  return {Msg::name_only, {std::move(list)}};
}

// "largest: until noticed by DRBD; governed by DRBD: ping-int 10 s (default), ..."
Text largest_text(const RunReport& report) {
  const RecoverySteps& recovery = report.recovery;
  if (recovery.largest == nullptr) return {};
  Text text(Msg::largest_phase, {inner(recovery.largest->words)});
  if (!recovery.or_largest.empty())
    text = {Msg::largest_or, {inner(text), inner(list_of(recovery.or_largest))}};
  if (!recovery.largest_governed_by.empty())
    text = {Msg::largest_governed, {inner(text), inner(recovery.largest_governed_by)}};
  return text;
}

Text not_observed(const RunReport& report) {
  Text gaps;
  for (const FoundStep& found : report.recovery.boundaries)
    if (!found.milestone) gaps = clauses(gaps, with_note(found.step->words, found.gap));
  return gaps.empty() ? gaps : Text(Msg::not_observed_list, {inner(gaps)});
}

// "500 ms to 10.5 s; measured 6.2 s to 6.4 s: as predicted"
Text predicted_text(const Prediction& prediction) {
  const auto range = [](std::optional<double> lower, std::optional<double> upper) -> TextValue {
    const DurationValue from{lower.value_or(0)};
    if (!upper) return inner({Msg::pred_at_least, {from}});
    return inner({Msg::from_to, {from, DurationValue{*upper}}});
  };
  if (!prediction.lower_ms) return {Msg::pred_none, {inner(prediction.why)}};
  const TextValue expected = range(prediction.lower_ms, prediction.upper_ms);
  if (!prediction.measured_upper_ms)
    return {Msg::pred_unmeasured, {expected, inner(prediction.why)}};
  return {Msg::pred_measured,
          {expected, range(prediction.measured_lower_ms, prediction.measured_upper_ms),
           inner(words_for(prediction.verdict))}};
}

// "ping-int = 10 s (default (drbd.conf(5)))"
Text inputs_text(const Prediction& prediction) {
  Text text;
  for (const Prediction::Input& input : prediction.inputs)
    text = clauses(text, {Msg::pred_input,
                          {inner(input.name),
                           inner(input.value.empty() ? Text(Msg::pred_not_recorded) : input.value),
                           inner(input.from)}});
  return text;
}

Table prediction_table(const RunReport& report, const View& view) {
  Table table{Msg::heading_settings,
              {{Msg::col_step},
               {Msg::col_predicted},
               {Msg::col_formula, false, Column::page_only},
               {Msg::col_settings, false, Column::page_only}}};
  table.is_grid = true;
  for (const Prediction& prediction : report.predictions) {
    if (view.brief() && !prediction.lower_ms) continue;
    table.rows.push_back(
        {prediction.name, predicted_text(prediction), prediction.formula, inputs_text(prediction)});
  }
  return table;
}

Table clock_table(const RunReport& report) {
  Table table{
      Msg::heading_clocks,
      {{Msg::col_node}, {Msg::col_against}, {Msg::col_asked, true}, {Msg::col_silent, true}}};
  table.folded = true;
  for (const NodeClockSummary& clock : report.clocks)
    table.rows.push_back(
        {clock.node, clock_text(clock), CountValue{clock.round_trips}, CountValue{clock.silent}});
  return table;
}

Table event_table(const RunReport& report) {
  Table table{{Msg::all_events, {plain_number(report.marks.size())}},
              {{Msg::col_at, true}, {Msg::col_where}, {Msg::col_what}}};
  table.folded = true;
  for (const TimelineMark& mark : report.marks) {
    const Tone tone = mark.severity == Severity::bad    ? Tone::bad
                      : mark.severity == Severity::warn ? Tone::unclear
                                                        : Tone::none;
    table.rows.push_back({seconds_text(mark.at, 3), lane_text(mark.lane), {mark.text, tone}});
  }
  return table;
}

}  // namespace

Section run_course(const RunReport& report, const View& view) {
  if (view.one_screen) return {};
  std::vector<Part> parts;
  if (view.format == Format::html && view.history != nullptr)
    parts.emplace_back(
        Drawing{Drawing::Kind::timeline, timeline_json(report, *view.history, view.language)});
  if (!view.brief()) parts.emplace_back(outage_table(report));
  parts.emplace_back(phase_table(Msg::heading_time, report.phases));
  if (std::ranges::any_of(report.phases, &PhaseSpan::unordered))
    parts.emplace_back(Paragraph{sentences("~", Msg::run_swapped), Weight::small});
  if (!report.is_rehearsal()) parts.emplace_back(Paragraph{largest_text(report), Weight::small});
  if (!report.phases.empty() && !view.brief())
    parts.emplace_back(Paragraph{not_observed(report), Weight::small});
  for (Table& table : further_phase_tables(report)) parts.emplace_back(std::move(table));
  parts.emplace_back(prediction_table(report, view));
  for (const Prediction& prediction : report.predictions)
    parts.emplace_back(Paragraph{prediction.finding, Weight::alarm});
  parts.emplace_back(clock_table(report));
  parts.emplace_back(event_table(report));
  return {Msg::heading_happened, std::move(parts)};
}

}  // namespace ernstfall
