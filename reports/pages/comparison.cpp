// comparison: a comparison's page, scenario by scenario.
#include "harness/analysis/compare/comparison.h"

#include <fmt/core.h>

#include <cmath>

#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Text signed_amount(const Measure& measure, double value) {
  if (std::isinf(value)) return value > 0 ? Msg::cmp_without_end : Msg::unknown;
  const std::string_view sign = value < 0 ? "-" : "+";
  const double size = std::abs(value);
  return FigureValue{measure.is_time() ? fmt::format("{}{}", sign, format_duration_ms(size))
                                       : fmt::format("{}{:.1f}", sign, size)};
}

// "ok", "better", "REGRESSION" ...
Text measure_word(const Measure& measure) {
  if (measure.outcome == Verdict::fail) return Msg::cmp_m_regression;
  if (measure.outcome == Verdict::unknown) return Msg::unknown;
  return measure.better ? Msg::cmp_m_better : Msg::outcome_ok;
}

// "1 min 44.3 s", "not recovered", "3"; "-" when there is none.
// With its bounds: "9.2 s ± 0.1 s", of writes "2 to 5".
Text value_text(const Measure& measure, const std::optional<Bounds>& value) {
  if (!value) return "-";
  if (std::isinf(value->upper)) return Msg::recovered_never;
  if (measure.kind == MeasureKind::redundancy && value->upper <= 0) return Msg::never_lost;
  if (value->ended_by_test)
    return measure.is_time() ? Text(time_value(*value))
                             : Text(Msg::at_least, {short_number(value->lower)});
  if (value->lower == value->upper)
    return measure.is_time() ? Text(DurationValue{value->upper}) : Text(short_number(value->upper));
  if (measure.is_time()) return OutageValue{value->lower, value->upper, true};
  return {Msg::from_to, {short_number(value->lower), short_number(value->upper)}};
}

// "1 s .. 2 s"
Text range_text(const Measure& measure, const SampleSummary& summary) {
  return {Msg::cmp_range,
          {inner(value_text(measure, summary.min)), inner(value_text(measure, summary.max))}};
}

// "+17.8 s (+17.1 %)"; empty: no such thing
Text shift_text(const Measure& measure) {
  if (!measure.shift || !measure.base.median) return {};
  const Text amount = signed_amount(measure, measure.shift->estimate);
  const double typical = measure.base.median->middle();
  if (!(typical > 0) || !std::isfinite(typical) || !std::isfinite(measure.shift->estimate))
    return amount;
  return with_note(amount,
                   FigureValue{fmt::format("{:+.1f} %", 100 * measure.shift->estimate / typical)});
}

// "+12.1 s to +24.0 s"
Text interval_text(const Measure& measure) {
  if (!measure.shift) return {};
  const Shift& shift = *measure.shift;
  if (std::isinf(shift.lower) && std::isinf(shift.upper)) return Msg::cmp_no_limits;
  return {Msg::from_to,
          {inner(signed_amount(measure, shift.lower)), inner(signed_amount(measure, shift.upper))}};
}

// "0.012", "< 0.0001"; empty: not tested
Text p_text(const Measure& measure) {
  if (!measure.p) return {};
  return FigureValue{*measure.p < 0.0001 ? "< 0.0001" : fmt::format("{:.2g}", *measure.p)};
}

// "14, 14", and how many runs have no such value
Text sizes_text(const Measure& measure) {
  const std::size_t missing = measure.base.missing + measure.candidate.missing;
  const Text sizes(Msg::cmp_sizes,
                   {plain_number(measure.base.n), plain_number(measure.candidate.n)});
  return missing == 0 ? sizes : clauses(sizes, {Msg::cmp_without, {plain_number(missing)}});
}

// "+0.98"
Text delta_text(const Measure& measure) {
  return measure.delta ? FigureValue{fmt::format("{:+.2f}", *measure.delta)} : Text();
}

// "held at 120ms, failed at 132ms", "held at 2s, the last one tried", "not searched"
Text threshold_side_text(const ThresholdSide& side) {
  if (side.suite_id.empty()) return Msg::threshold_not_searched;
  if (side.held.empty() && side.failed.empty()) return Msg::threshold_nothing;
  if (side.failed.empty()) return {Msg::threshold_held, {side.held}};
  if (side.held.empty()) return {Msg::threshold_failed, {side.failed}};
  return {Msg::threshold_held_failed, {side.held, side.failed}};
}

// The model has the names that JSON has; a name that is not known stays as it is.
Text search_end_text(const std::string& ended) {
  for (const Msg id :
       {Msg::threshold_end_open, Msg::threshold_end_found, Msg::threshold_end_never,
        Msg::threshold_end_always, Msg::threshold_end_noisy, Msg::threshold_end_incomplete})
    if (Text(id) == ended) return id;
  return ended;
}

// "between 4.2 % later and 12.0 % earlier"; empty: without limits on both ends
Text threshold_shift_text(const ThresholdShift& shift) {
  const auto one = [](double percent) {
    return inner({percent < 0 ? Msg::threshold_later : Msg::threshold_earlier,
                  {FigureValue{fmt::format("{:.1f} %", std::abs(percent))}}});
  };
  if (shift.lower_percent && shift.upper_percent)
    return {Msg::threshold_between, {one(*shift.lower_percent), one(*shift.upper_percent)}};
  if (shift.lower_percent) return {Msg::threshold_at_least, {one(*shift.lower_percent)}};
  if (shift.upper_percent) return {Msg::overview_up_to, {one(*shift.upper_percent)}};
  return {};
}

// The decision rules, one sentence each.
std::vector<Text> rules_text(const ComparisonReport& report) {
  const CompareSettings& settings = report.settings;
  return {{Msg::cmp_rule_regression,
           {short_number(100 * settings.false_alarms), inner(tolerance_text(settings.tolerance))}},
          {Msg::cmp_rule_none,
           {inner(tolerance_text(settings.ruled_out())),
            short_number(100 * (1 - (1 - kShiftConfidence) / 2))}},
          Msg::cmp_rule_intervals};
}

Table differences(const ScenarioComparison& comparison) {
  Table table{Msg::cmp_differs, {{{}}, {Msg::cmp_base}, {Msg::cmp_candidate}}};
  for (const EnvironmentDifference& difference : comparison.environment) {
    Cell key(difference.key);
    if (difference.other_test) key.mark = Msg::cmp_another_test;
    table.rows.push_back({key, difference.base, difference.candidate});
  }
  return table;
}

Items left_out_runs(const ScenarioComparison& comparison) {
  Items items{Msg::overview_left_out, {}};
  const auto side = [&items](Msg name, const std::vector<RunFinding>& runs) {
    for (const RunFinding& out : runs)
      items.items.emplace_back(
          Text{Msg::cmp_left_out, {inner(Text(name)), out.run->run_id, inner(out.text)}});
  };
  side(Msg::cmp_base, comparison.base_left_out);
  side(Msg::cmp_candidate, comparison.candidate_left_out);
  return items;
}

double shown_length(const SampleSummary& summary) {
  if (!summary.median) return 0;
  const double middle = summary.median->middle();
  return std::isfinite(middle) ? middle : summary.median->lower;
}

Bars bars_of(const Measure& measure) {
  const auto bar = [&measure](Msg who, const SampleSummary& summary) -> Bars::Bar {
    return {who,
            shown_length(summary),
            value_text(measure, summary.median),
            {Msg::cmp_n_range, {plain_number(summary.n), inner(range_text(measure, summary))}}};
  };
  return {measure.words(),
          {bar(Msg::cmp_base, measure.base), bar(Msg::cmp_candidate, measure.candidate)}};
}

Table numbers(const ScenarioComparison& comparison) {
  Table table{
      Msg::suite_numbers,
      {{{}, false, Column::verdict}, {}, {Msg::cmp_base, true}, {Msg::cmp_candidate, true}}};
  for (const Text& title :
       std::vector<Text>{Msg::cmp_shift, "95 %", "", "p", Msg::cmp_col_delta, "n"})
    table.columns.push_back({title, !title.empty(), Column::detail});
  for (const Measure& measure : comparison.measures) {
    const bool times = measure.kind != MeasureKind::invariant;  // else the note has the numbers
    const auto median = [&](const SampleSummary& side) {
      return times ? value_text(measure, side.median) : Text();
    };
    table.rows.push_back({{measure_word(measure), tone_of(measure.outcome)},
                          measure.words(),
                          median(measure.base),
                          median(measure.candidate),
                          shift_text(measure),
                          interval_text(measure),
                          measure.note,
                          p_text(measure),
                          delta_text(measure),
                          times ? sizes_text(measure) : Text()});
  }
  return table;
}

void add_threshold(const ScenarioComparison& comparison, std::vector<Part>& parts) {
  const ThresholdShift& shift = *comparison.threshold;
  Table table{{Msg::x_of_y, {shift.vary, inner(shift.fault)}},
              {{{}},
               {Msg::threshold_col_levels},
               {Msg::threshold_col_search},
               {Msg::threshold_col_trials, true},
               {{}}}};
  const auto side = [&table](Msg who, const ThresholdSide& one) {
    table.rows.push_back({who, threshold_side_text(one), search_end_text(one.ended),
                          plain_number(one.trials),
                          one.confirmed ? Msg::threshold_confirmed : Msg::threshold_not_confirmed});
  };
  side(Msg::cmp_base, shift.base);
  side(Msg::cmp_candidate, shift.candidate);
  parts.emplace_back(std::move(table));
  if (const Text earlier = threshold_shift_text(shift); !earlier.empty())
    parts.emplace_back(Paragraph{{Msg::threshold_breaks, {inner(earlier)}}});
  parts.emplace_back(Paragraph{shift.note, Weight::small});
}

Section scenario_section(const ScenarioComparison& comparison, const View& view) {
  Section section;
  section.title =
      comparison.title.empty()
          ? Text(comparison.scenario)
          : Text(Msg::labelled, {comparison.scenario, inner(scenario_title(comparison.title))});
  section.finding = {
      tone_of(comparison.outcome),
      named(kComparisonVerdicts, comparison.outcome).words,
      {Msg::cmp_runs,
       {plain_number(comparison.base_runs), plain_number(comparison.candidate_runs)}}};
  std::vector<Part>& parts = section.parts;
  if (comparison.repeats)
    parts.emplace_back(Paragraph{{Msg::cmp_would_be, {plain_number(*comparison.repeats)}}});
  else if (comparison.repeats_least)
    parts.emplace_back(Paragraph{{Msg::cmp_least, {plain_number(*comparison.repeats_least)}}});
  // Other changes come first: they may be the reason for everything below.
  parts.emplace_back(differences(comparison));
  if (comparison.environment.empty())
    parts.emplace_back(Paragraph{Msg::cmp_nothing, Weight::small});
  if (comparison.environment_more > 0)
    parts.emplace_back(
        Paragraph{{Msg::cmp_and_more, {plain_number(comparison.environment_more)}}, Weight::small});
  parts.emplace_back(left_out_runs(comparison));
  parts.emplace_back(
      Items{Msg::heading_why, {comparison.reasons.begin(), comparison.reasons.end()}});
  for (const Measure& measure : comparison.measures)
    if (!view.brief() &&
        (measure.kind == MeasureKind::outage || measure.kind == MeasureKind::redundancy))
      parts.emplace_back(bars_of(measure));
  if (comparison.threshold)
    add_threshold(comparison, parts);
  else
    parts.emplace_back(numbers(comparison));
  return section;
}

}  // namespace

Document page_of(const ComparisonReport& report, const View& view) {
  Document page;
  page.title = Msg::cmp_title;
  page.about = {{Msg::cmp_base, report.base}, {Msg::cmp_candidate, report.candidate}};
  page.finding = {tone_of(report.outcome),
                  named(kComparisonVerdicts, report.outcome).words,
                  {Msg::cmp_tolerance, {inner(tolerance_text(report.settings.tolerance))}}};
  for (const ScenarioComparison& comparison : report.scenarios)
    page.sections.push_back(scenario_section(comparison, view));
  const std::vector<Text> rules = rules_text(report);
  page.sections.push_back({Msg::cmp_decided, {Items{{}, {rules.begin(), rules.end()}}}});
  page.footer = Msg::page_footer_plain;
  return page;
}

}  // namespace ernstfall
