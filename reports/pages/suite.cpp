// suite: the page for repeats or a threshold search.
#include <algorithm>
#include <cmath>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "reports/document.h"
#include "reports/pages/run_timeline.h"
#include "reports/pages/suite_words.h"
#include "reports/render.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace {

Text varied_text(const SuiteReport& report) {
  if (!report.threshold) return {};
  const ThresholdReport& threshold = *report.threshold;
  return {threshold.more_is_worse ? Msg::suite_varied_more : Msg::suite_varied_less,
          {threshold.vary, inner(threshold.fault),
           inner(threshold.log ? Msg::suite_log : Msg::suite_linear), threshold.resolution}};
}

Text trial_text(const SuiteRunResult& run) {
  if (run.interrupted) return Msg::search_run_cut_off;
  if (run.outcome == TrialOutcome::unclear) return Msg::search_run_not_counted;
  return run.outcome == TrialOutcome::held ? Msg::search_run_held : Msg::search_run_broke;
}

Text middle_and_spread(double lower_ms, double upper_ms) {
  return FigureValue{fmt::format("{} ± {}", format_duration_ms((lower_ms + upper_ms) / 2),
                                 format_duration_ms((upper_ms - lower_ms) / 2))};
}

Text outage_of(const SuiteRunResult& run) {
  const OutageValue outage = run.outage();
  if (!outage.lower_ms) return "-";
  if (outage.upper_ms == 0.0) return Msg::outage_none;
  if (!outage.upper_ms) return {Msg::pred_at_least, {DurationValue{*outage.lower_ms}}};
  return middle_and_spread(*outage.lower_ms, *outage.upper_ms);
}

Text error_rate_of(const SuiteRunResult& run) {
  const auto rate = run.answers().error_rate_percent();
  return rate ? FigureValue{fmt::format("{:.1f} %", *rate)} : Text("-");
}

Text p99_of(const SuiteRunResult& run) {
  const auto ms = run.answers().p99_ms;
  return ms ? Text(DurationValue{*ms}) : Text("-");
}

Text lost_of(const SuiteRunResult& run) {
  const auto lost = run.lost();
  return lost ? Text(CountValue{*lost}) : Text("-");
}

Text measure_bound(const SummedMeasure& measure, const std::optional<Bounds>& value) {
  if (!value) return "-";
  if (measure.kind == MeasureKind::loss) {
    if (value->ended_by_test) return {Msg::at_least, {short_number(value->lower)}};
    if (value->lower == value->upper) return short_number(value->lower);
    return {Msg::from_to, {short_number(value->lower), short_number(value->upper)}};
  }
  if (std::isinf(value->upper)) return Msg::recovered_never;
  if (measure.kind == MeasureKind::redundancy && value->upper <= 0) return Msg::never_lost;
  if (value->ended_by_test) return time_value(*value);
  return middle_and_spread(value->lower, value->upper);
}

std::vector<const SuiteRunResult*> runs_by_level(const SuiteReport& report) {
  std::vector<const SuiteRunResult*> runs;
  for (const SuiteRunResult& run : report.runs) runs.push_back(&run);
  if (!report.threshold) return runs;
  const auto rank = [&report](const SuiteRunResult* run) {
    const auto& levels = report.threshold->levels;
    return std::ranges::find(levels, run->level, &ThresholdLevel::text) - levels.begin();
  };
  std::ranges::stable_sort(runs,
                           [&rank](const auto* a, const auto* b) { return rank(a) < rank(b); });
  return runs;
}

Tone suite_tone(const SuiteReport& report) {
  switch (exit_code_for(report)) {
    case ExitCode::pass:
      return Tone::good;
    case ExitCode::violated:
      return Tone::bad;
    case ExitCode::dirty:
      return Tone::alarm;
    default:
      return Tone::unclear;
  }
}

Cards::Card noted_card(Text label, Text value, Text note, Tone tone = Tone::none) {
  return {std::move(label), std::move(value), {}, {}, std::move(note), tone};
}

Cards::Card level_card(const ThresholdReport& threshold, std::optional<std::size_t> level,
                       bool held) {
  const Text label(held ? Msg::suite_last_held : Msg::suite_first_failed);
  if (!level) return noted_card(label, Msg::unknown, Msg::suite_no_level, Tone::unclear);
  const ThresholdLevel& found = threshold.levels[*level];
  const Text note(held ? Msg::suite_card_held : Msg::suite_card_broke,
                  {plain_number(held ? found.count.held : found.count.broke),
                   plain_number(found.count.counted())});
  return noted_card(label, found.text, note, held ? Tone::good : Tone::bad);
}

Cards threshold_cards(const ThresholdReport& threshold) {
  const Text most(Msg::suite_card_most,
                  {plain_number(threshold.most_trials), threshold.resolution,
                   inner(threshold.log ? Msg::suite_log : Msg::suite_linear)});
  return {{level_card(threshold, threshold.result.held, true),
           level_card(threshold, threshold.result.failed, false),
           noted_card(Msg::suite_card_runs, plain_number(threshold.trials), most)}};
}

Cards repeat_cards(const SuiteReport& report) {
  const auto outage = std::ranges::find(report.measures, MeasureKind::outage, &SummedMeasure::kind);
  const bool known = outage != report.measures.end() && outage->values.n > 0;
  const auto bound = [&](const std::optional<Bounds> SampleSummary::*which) {
    return known ? measure_bound(*outage, outage->values.*which) : Text(Msg::unknown);
  };
  const Text held(Msg::assess_of,
                  {plain_number(report.held), plain_number(report.held + report.broke)});
  const Text more(Msg::suite_card_more, {plain_number(report.not_counted)});
  const Text best(Msg::suite_card_best, {inner(bound(&SampleSummary::min))});
  const Tone tone = report.broke > 0 ? Tone::bad : report.held > 0 ? Tone::good : Tone::unclear;
  return {{noted_card(Msg::suite_card_runs_held, held, more, tone),
           noted_card(Msg::suite_card_median, bound(&SampleSummary::median),
                      known ? "n " + std::to_string(outage->values.n) : ""),
           noted_card(Msg::suite_card_worst, bound(&SampleSummary::max), known ? best : Text())}};
}

Section headline(const SuiteReport& report, const View& view) {
  const std::vector<Text> remarks = suite_remarks(report);
  return {{},
          {report.threshold ? threshold_cards(*report.threshold) : repeat_cards(report),
           Paragraph{suite_headline(report), Weight::lead},
           Paragraph{scenario_words(report.title, report.cause, view), Weight::small},
           Items{{}, {remarks.begin(), remarks.end()}}}};
}

Section measures(const SuiteReport& report) {
  Table table;
  table.columns = {{{}},
                   {"n", true},
                   {Msg::suite_col_without, true},
                   {Msg::suite_col_min, true},
                   {Msg::overview_col_median, true},
                   {Msg::col_max, true}};
  for (const SummedMeasure& measure : report.measures) {
    const SampleSummary& values = measure.values;
    const Text missing = values.missing > 0 ? Text(std::to_string(values.missing)) : Text();
    table.rows.push_back({measure.words(), std::to_string(values.n), missing,
                          measure_bound(measure, values.min), measure_bound(measure, values.median),
                          measure_bound(measure, values.max)});
  }
  return {Msg::suite_numbers, {std::move(table)}};
}

Text why_or_second_copy(const SuiteRunResult& run) {
  return run.why.empty() && run.row ? run.row->second_copy : run.why;
}

Section runs(const SuiteReport& report) {
  Table table;
  table.columns = {{{}, false, Column::verdict},
                   {report.threshold ? Text(report.threshold->vary) : Text("n"), true},
                   {Msg::run_cut_off, true},
                   {Msg::col_bad, true},
                   {"p99", true},
                   {Msg::found_lost, true},
                   {Msg::suite_col_why, false, Column::detail},
                   {Msg::fact_run, false, Column::page_only}};
  for (const SuiteRunResult* run : runs_by_level(report)) {
    const Tone tone = !run->counts()                       ? Tone::unclear
                      : run->outcome == TrialOutcome::held ? Tone::good
                                                           : Tone::bad;
    // The run's folder is next to this page.
    const Cell page =
        run->run_id.empty() ? Cell("-") : Cell(Link{run->run_id + "/report.html", run->run_id});
    table.rows.push_back({{trial_text(*run), tone},
                          report.threshold ? run->level : std::to_string(run->number),
                          outage_of(*run),
                          error_rate_of(*run),
                          p99_of(*run),
                          lost_of(*run),
                          why_or_second_copy(*run),
                          page});
  }
  return {Msg::overview_runs,
          {std::move(table), Paragraph{Msg::suite_runs_caption, Weight::small}}};
}

// The input of threshold.js: levels as numbers, and each run's result.
std::string curve_json(const SuiteReport& report, Language language) {
  const ThresholdReport& threshold = *report.threshold;
  const auto value_of = [&threshold](std::optional<std::size_t> level) {
    return level ? OrderedJson(threshold.levels[*level].value) : OrderedJson();
  };
  OrderedJson runs = OrderedJson::array();
  for (const SuiteRunResult& run : report.runs) {
    const auto level = std::ranges::find(threshold.levels, run.level, &ThresholdLevel::text);
    if (level == threshold.levels.end()) continue;
    runs.push_back({{"x", level->value},
                    {"outcome", run.counts() ? name_of(run.outcome) : "unclear"},
                    {"rate", json_of(run.answers().error_rate_percent())},
                    {"p99", json_of(run.answers().p99_ms)}});
  }
  OrderedJson json{{"vary", threshold.vary},
                   {"kind", threshold.kind},
                   {"log", threshold.log},
                   {"reversed", !threshold.more_is_worse},
                   {"first", threshold.levels.front().value},
                   {"last", threshold.levels.back().value},
                   {"held", value_of(threshold.result.held)},
                   {"failed", value_of(threshold.result.failed)},
                   {"runs", runs}};
  if (language != Language::english) json["words"] = script_words(language);
  return script_json(dump_json(json));
}

}  // namespace

Document page_of(const SuiteReport& report, const View& view) {
  Document page;
  page.title = scenario_title(report.title);
  page.about = {{{},
                 {Msg::run_seed,
                  {report.cluster, UtcValue{report.started_utc}, std::to_string(report.seed)}}}};
  page.finding = {suite_tone(report), suite_word(report), varied_text(report)};
  page.sections.push_back(headline(report, view));
  if (report.threshold)
    page.sections.push_back({Msg::suite_curve,
                             {Drawing{Drawing::Kind::curve, curve_json(report, view.language),
                                      Msg::suite_curve_caption}}});
  page.sections.push_back(measures(report));
  page.sections.push_back(runs(report));
  page.footer = report.threshold ? Msg::page_footer : Msg::page_footer_plain;
  return page;
}

}  // namespace ernstfall
