// suite: suite.json and threshold.json, see docs/reference/json.md.
#include "harness/foundation/core/lists.h"
#include "reports/json/parts.h"
#include "reports/pages/suite_words.h"

namespace ernstfall {
namespace {

void suite_run_fields(JsonFields& fields, const SuiteRunResult& run) {
  fields("number", run.number);
  fields("run", run.run_id);
  fields.if_set("level", run.level);
  fields("outcome", name_of(run.outcome));
  fields("counts", run.counts());
  fields("interrupted", run.interrupted);
  fields("why", run.why);
  fields("verdict", run.row ? std::optional(run.row->verdict) : std::nullopt);
  fields("outage_ms", run.outage(), [](JsonFields& bounds, const OutageValue& outage) {
    bounds("lower", outage.lower_ms);
    bounds("upper", outage.upper_ms);
  });
  fields("lost", run.lost());
  fields("during_fault", run.answers(), [](JsonFields& during, const AnswersDuringFault& answers) {
    during("good", answers.good);
    during("bad", answers.bad);
    during("error_rate_percent", answers.error_rate_percent());
    during("p99_ms", answers.p99_ms);
  });
}

void summed_measure_fields(JsonFields& fields, const SummedMeasure& measure) {
  fields.include(measure.values);
  fields("name", measure.name());
  fields("unit", measure.kind == MeasureKind::loss ? "writes" : "ms");
  fields("median_interval_90", measure.median_interval);
}

void level_fields(JsonFields& fields, const ThresholdLevel& level) {
  fields("level", level.text);
  fields("value", level.value);
}

void tried_level_fields(JsonFields& fields, const ThresholdLevel& level) {
  level_fields(fields, level);
  fields("held", level.count.held);
  fields("broke", level.count.broke);
  fields("unclear", level.count.unclear);
}

void threshold_fields(JsonFields& fields, const ThresholdReport& threshold) {
  const SearchResult& result = threshold.result;
  const std::vector<ThresholdLevel>& levels = threshold.levels;
  fields("vary", threshold.vary);
  fields("fault", threshold.fault);
  fields("kind", threshold.kind);
  fields("scale", threshold.log ? "log" : "linear");
  fields("worse", threshold.more_is_worse ? "more" : "less");
  fields("resolution", threshold.resolution);
  fields("from", levels.front().text);
  fields("to", levels.back().text);
  fields("broken_when", threshold.broken_when);
  fields("repeat", threshold.repeat);
  fields("end", name_of(result.end));
  fields("last_held", result.held ? &levels[*result.held] : nullptr, level_fields);
  fields("first_failed", result.failed ? &levels[*result.failed] : nullptr, level_fields);
  fields("confirmed", result.confirmed);
  fields("monotonic", result.mixed.empty() && result.inversions.empty());
  fields("mixed", pluck(result.mixed, [&levels](std::size_t at) { return levels[at].text; }));
  fields("inversions", result.inversions,
         [&levels](JsonFields& one, const SearchResult::Inversion& inversion) {
           one("broke", levels[inversion.broke].text);
           one("held", levels[inversion.held].text);
         });
  fields("checked_worse", result.checked_above);
  fields("checked_milder", result.checked_below);
  fields("trials", threshold.trials);
  fields("most_trials", threshold.most_trials);
  const auto was_tried = [](const ThresholdLevel& level) {
    return level.count.counted() + level.count.unclear > 0;
  };
  fields("levels", where(levels, was_tried), tried_level_fields);
}

void suite_fields(JsonFields& fields, const SuiteReport& report) {
  fields("schema_version", 1);
  fields("suite", report.suite_id);
  fields("kind", name_of(report.kind));
  fields("scenario", report.scenario);
  fields("title", report.title);
  fields("cluster", report.cluster);
  fields("load", report.load);
  fields("seed", report.seed);
  fields("started", report.started_utc);
  fields("program_version", report.program_version);
  fields("result", suite_word(report));
  fields("headline", suite_headline(report));
  fields("dirty", report.dirty);
  fields("end", report.end);
  fields("held", report.held);
  fields("broke", report.broke);
  fields("not_counted", report.not_counted);
  if (report.threshold) {
    fields("threshold", report.threshold, threshold_fields);
  } else {
    fields.object("repeat", [&report](JsonFields& repeat) {
      repeat("at_least", report.repeat.at_least);
      repeat("at_most", report.repeat.at_most);
    });
    fields("measures", report.measures, summed_measure_fields);
  }
  fields("runs", report.runs, suite_run_fields);
  fields("remarks", suite_remarks(report));
}

}  // namespace

std::string render_json(const SuiteReport& report, const View& /*view*/) {
  return dump_json(json_of(report, suite_fields), 2);
}

}  // namespace ernstfall
