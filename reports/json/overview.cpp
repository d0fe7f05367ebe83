// overview: overview.json, schema version 1; docs/reference/json.md describes every
// field. Sentences are English, whatever language other reports have.
#include "harness/analysis/overview/overview.h"

#include "harness/analysis/status/status.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

Text cluster_name_text(const std::string& name) {
  return name.empty() ? Text(Msg::overview_cluster_unknown) : Text(name);
}

Text some_differences(const OverviewCluster& cluster) {
  constexpr std::size_t kMostShown = 3;
  const std::size_t count = std::min(cluster.differences.size(), kMostShown);
  Text shown;
  for (const EnvironmentDifference& difference : std::span(cluster.differences).first(count))
    shown = clauses(shown, labelled(difference.key, difference.base));
  const CountValue more{cluster.differences.size() + cluster.differences_more - count};
  return more.count > 0 ? clauses(shown, {Msg::overview_and_more, {more}}) : shown;
}

// Why rows are hard to compare; empty if all runs had the same environment.
std::vector<Text> mixed_runs(const Overview& overview) {
  std::vector<Text> lines;
  const auto names = pluck(pluck(overview.clusters, &OverviewCluster::cluster), cluster_name_text);
  if (names.size() > 1)
    lines.push_back({Msg::overview_mixed_clusters, {CountValue{names.size()}, names}});
  for (const OverviewCluster& cluster : overview.clusters)
    if (!cluster.differences.empty())
      lines.push_back({Msg::overview_mixed_settings,
                       {inner(cluster_name_text(cluster.cluster)),
                        CountValue{cluster.differences.size() + cluster.differences_more},
                        inner(some_differences(cluster))}});
  for (const OverviewScenario& row : overview.scenarios)
    if (row.versions > 1 && row.version == 1)
      lines.push_back({Msg::overview_mixed_versions, {row.scenario, CountValue{row.versions}}});
  return lines;
}

// Links are relative to the folder of the document.
class OverviewFields {
 public:
  explicit OverviewFields(const std::filesystem::path& where) : where_(where) {}

  void operator()(JsonFields& fields, const Overview& overview) const {
    fields("schema_version", 1);
    fields("outcome", overview.outcome);
    fields.or_null("from", overview.from_utc);
    fields.or_null("to", overview.to_utc);
    fields("runs", overview.runs);
    fields("counted", overview.counted);
    fields("mixed", mixed_runs(overview));
    fields("clusters", overview.clusters, *this);
    fields("scenarios", overview.scenarios, *this);
    fields("left_out", overview.left_out, [](JsonFields& one, const RunFinding& out) {
      one("run_id", out.run->run_id);
      one.or_null("scenario", out.run->scenario);
      one("why", out.text);
    });
    fields("suites", overview.suites, [this](JsonFields& one, const OverviewSuite& suite) {
      one("folder", relative_link(suite.folder, where_));
      one.only_if(!suite.page.empty(), "page", relative_link(suite.page, where_));
    });
  }

  void operator()(JsonFields& fields, const OverviewCluster& cluster) const {
    fields.or_null("name", cluster.cluster);
    fields("runs", cluster.runs.size());
    fields("counted", cluster.counted);
    fields("class_at_most", cluster.at_most);
    fields("versions", cluster.versions, [](JsonFields& one, const OverviewVersion& version) {
      one("program", version.program);
      one("version", version.value);
      one("nodes", version.nodes);
    });
    fields("differences", cluster.differences, difference_fields);
    fields("differences_more", cluster.differences_more);
  }

  void operator()(JsonFields& fields, const OverviewScenario& entry) const {
    fields("scenario", entry.scenario);
    fields.or_null("cluster", entry.cluster);
    fields.only_if(entry.version_known, "version", entry.version);
    fields("versions", entry.versions);
    fields("version_changes", entry.version_differences,
           [](JsonFields& one, const EnvironmentDifference& difference) {
             one("key", difference.key);
             one("before", difference.base);
             one("now", difference.candidate);
           });
    fields.or_null("title", entry.newest().title);
    fields.or_null("cause", entry.newest().cause);
    fields.or_null("effect", entry.newest().effect);
    fields("attended", entry.newest().attended);
    fields("faults", entry.faults, [](JsonFields& one, const OverviewFault& fault) {
      one("fault", fault.fault);
      one("nodes", fault.nodes);
    });
    fields("outcome", entry.outcome);
    fields("verdicts", entry.counts, *this);
    fields("counted", entry.counted);
    figures(fields, entry);
    fields("checks", entry.checks, *this);
    fields("differences", entry.differences, difference_fields);
    fields("differences_more", entry.differences_more);
    fields("runs", entry.runs, *this);
  }

  void operator()(JsonFields& fields, const OutcomeCounts& counts) const {
    fields("pass", counts.passed);
    fields("violated", counts.violated);
    fields("inconclusive", counts.inconclusive);
    fields("dirty", counts.dirty);
    fields("unreadable", counts.unreadable);
  }

  void operator()(JsonFields& fields, const OverviewCheck& check) const {
    fields("name", check.name);
    fields("failed", check.failed);
    fields("unknown", check.unknown);
    fields("passed", check.passed);
    fields("findings", check.findings, [this](JsonFields& one, const RunFinding& finding) {
      one("run_id", finding.run->run_id);
      one("verdict", finding.verdict);
      one("message", finding.text);
      one("evidence", finding.evidence, *this);
    });
  }

  void operator()(JsonFields& fields, const Evidence& item) const {
    fields("at_s", to_seconds(item.at));
    fields("source", item.source);
    fields("text", item.text);
  }

  void operator()(JsonFields& fields, const RunRow& run) const {
    RunSummary summary = run;
    summary.rehearsal.reset();  // its figures belong to the trend
    fields.include(summary);
    const bool written = run.rpo.acknowledged > 0;
    fields("folder", relative_link(run.folder, where_));
    fields.or_null("why_not", run.why_not);
    fields.only_if(written, "acknowledged", run.rpo.acknowledged);
    fields.only_if(written, "lost", run.lost);
    fields.only_if(written, "not_read_back", run.rpo.not_read_back());
    fields("redundancy_restored_ms", upper_of(run.redundancy_ms));
    fields("redundancy_lower_ms", lower_of(run.redundancy_ms));
    fields("class", run.cluster_class);
  }

 private:
  static void figures(JsonFields& fields, const OverviewScenario& entry) {
    fields("outage_ms", entry.longest_outage);
    fields("fault_outage_ms", values_of(entry.measures, MeasureKind::outage));
    fields("latency_during_ms", values_of(entry.measures, MeasureKind::latency));
    fields("redundancy_restored_ms", values_of(entry.measures, MeasureKind::redundancy));
    fields.object("writes", [&entry](JsonFields& writes) {
      writes("runs", entry.loss_known);
      writes.only_if(entry.loss_known > 0, "acknowledged", entry.acknowledged);
      writes.only_if(entry.loss_known > 0, "lost", entry.lost);
      writes.only_if(entry.loss_known > 0, "not_read_back", entry.not_read_back);
    });
    fields.object("largest_phase", [&entry](JsonFields& largest) {
      largest.or_null("name", entry.largest);
      largest.or_null("governed_by", entry.governed_by);
      largest("in_runs", entry.largest_in);
      largest("known_in", entry.largest_known);
    });
    fields("class_at_most", entry.at_most);
    fields("class_known_in", entry.class_known);
    const auto is_phase = [](const MeasureId& one) { return one.kind == MeasureKind::phase; };
    fields("phases", where(entry.measures, is_phase),
           [](JsonFields& one, const SummedMeasure& phase) {
             one.include(phase.values);
             one("name", Text(Msg::overview_phase, phase.words().values));
           });
  }

  const std::filesystem::path& where_;
};

}  // namespace

std::string render_json(const Overview& overview, const View& view) {
  return dump_json(json_of(overview, OverviewFields(view.folder)), 2);
}

std::string render_json(const RunsReport& report, const View& view) {
  return render_json(report.overview, view);
}

}  // namespace ernstfall
