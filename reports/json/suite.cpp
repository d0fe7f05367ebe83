// suite: suite.json and threshold.json, see docs/reference/json.md.
#include "reports/json/parts.h"
#include "reports/pages/suite_words.h"

namespace ernstfall {
namespace {

OrderedJson run_json(const SuiteRunResult& run) {
  OrderedJson json{{"number", run.number}, {"run", run.run_id}};
  if (!run.level.empty()) json["level"] = run.level;
  json["outcome"] = name_of(run.outcome);
  json["counts"] = run.counts();
  json["interrupted"] = run.interrupted;
  json["why"] = run.why;
  json["verdict"] = run.verdict ? OrderedJson(name_of(*run.verdict)) : OrderedJson();
  json["outage_ms"] = {{"lower", or_null(run.outage_lower_ms)},
                       {"upper", or_null(run.outage_upper_ms)}};
  json["lost"] = run.lost ? OrderedJson(*run.lost) : OrderedJson();
  json["during_fault"] = {{"good", run.answers.good},
                          {"bad", run.answers.bad},
                          {"error_rate_percent", or_null(run.answers.error_rate_percent())},
                          {"p99_ms", or_null(run.answers.p99_ms)}};
  return json;
}

OrderedJson suite_measure_json(const SuiteMeasure& measure) {
  OrderedJson json = measure.values;
  json.update({{"name", measure.name()},
               {"unit", measure.kind == MeasureKind::loss ? "writes" : "ms"},
               {"median_interval_90", or_null(measure.median_interval)}});
  return json;
}

OrderedJson level_json(const ThresholdLevel& level) {
  return {{"level", level.text},
          {"value", level.value},
          {"held", level.count.held},
          {"broke", level.count.broke},
          {"unclear", level.count.unclear}};
}

OrderedJson threshold_json(const ThresholdReport& threshold) {
  const SearchResult& result = threshold.result;
  const auto level_or_null = [&threshold](std::optional<std::size_t> level) {
    return level ? OrderedJson{{"level", threshold.levels[*level].text},
                               {"value", threshold.levels[*level].value}}
                 : OrderedJson();
  };
  OrderedJson tried = OrderedJson::array();
  for (const ThresholdLevel& level : threshold.levels)
    if (level.count.counted() + level.count.unclear > 0) tried.push_back(level_json(level));
  OrderedJson mixed = OrderedJson::array();
  for (const std::size_t level : result.mixed) mixed.push_back(threshold.levels[level].text);
  OrderedJson inversions = OrderedJson::array();
  for (const SearchResult::Inversion& inversion : result.inversions)
    inversions.push_back({{"broke", threshold.levels[inversion.broke].text},
                          {"held", threshold.levels[inversion.held].text}});
  return {{"vary", threshold.vary},
          {"fault", threshold.fault},
          {"kind", threshold.kind},
          {"scale", threshold.log ? "log" : "linear"},
          {"worse", threshold.more_is_worse ? "more" : "less"},
          {"resolution", threshold.resolution},
          {"from", threshold.levels.front().text},
          {"to", threshold.levels.back().text},
          {"broken_when", threshold.broken_when},
          {"repeat", threshold.repeat},
          {"end", name_of(result.end)},
          {"last_held", level_or_null(result.held)},
          {"first_failed", level_or_null(result.failed)},
          {"confirmed", result.confirmed},
          {"monotonic", result.mixed.empty() && result.inversions.empty()},
          {"mixed", mixed},
          {"inversions", inversions},
          {"checked_worse", result.checked_above},
          {"checked_milder", result.checked_below},
          {"trials", threshold.trials},
          {"most_trials", threshold.most_trials},
          {"levels", tried}};
}

}  // namespace

std::string render_json(const SuiteReport& report, const View& /*view*/) {
  OrderedJson json{{"schema_version", report.schema_version},
                   {"suite", report.suite_id},
                   {"kind", name_of(report.kind)},
                   {"scenario", report.scenario},
                   {"title", report.title},
                   {"cluster", report.cluster},
                   {"load", report.load},
                   {"seed", report.seed},
                   {"started", report.started_utc},
                   {"program_version", report.program_version},
                   {"result", suite_word(report)},
                   {"headline", suite_headline(report)},
                   {"dirty", report.dirty},
                   {"end", report.end},
                   {"held", report.held},
                   {"broke", report.broke},
                   {"not_counted", report.not_counted}};
  if (report.threshold) {
    json["threshold"] = threshold_json(*report.threshold);
  } else {
    json["repeat"] = {{"at_least", report.repeat.at_least}, {"at_most", report.repeat.at_most}};
    json["measures"] = json_list(report.measures, suite_measure_json);
  }
  json["runs"] = json_list(report.runs, run_json);
  json["remarks"] = suite_remarks(report);
  return dump_json(json, 2);
}

}  // namespace ernstfall
