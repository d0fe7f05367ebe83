// overview: overview.json, schema version 1; docs/reference/json.md describes every
// field. Sentences are English, whatever language other reports have.
#include "harness/analysis/archive/overview/overview.h"

#include "reports/json/parts.h"
#include "reports/pages/overview_words.h"

namespace ernstfall {
namespace {

OrderedJson changes_json(const std::vector<EnvironmentDifference>& differences) {
  OrderedJson list = OrderedJson::array();
  for (const EnvironmentDifference& difference : differences)
    list.push_back(
        {{"key", difference.key}, {"before", difference.base}, {"now", difference.candidate}});
  return list;
}

OrderedJson run_of_overview(const RunSummary& run, const std::filesystem::path& where) {
  const bool written = run.acknowledged > 0;
  OrderedJson json = run;
  json.update({{"folder", relative_link(run.folder, where)},
               {"why_not", only_if(!run.counts, run.why_not)},
               {"acknowledged", only_if(written, run.acknowledged)},
               {"lost", only_if(written, run.lost)},
               {"not_read_back", only_if(written, run.not_read_back)},
               {"redundancy_restored_ms", or_null(upper_of(run.redundancy_ms))},
               {"redundancy_lower_ms", or_null(lower_of(run.redundancy_ms))},
               {"class", name_of(run.cluster_class)}});
  return json;
}

OrderedJson check_of_overview(const OverviewCheck& check, const OverviewScenario& row) {
  OrderedJson findings = OrderedJson::array();
  for (const OverviewFinding& finding : check.findings) {
    OrderedJson evidence = OrderedJson::array();
    for (const Evidence& item : finding.evidence)
      evidence.push_back(
          {{"at_s", to_seconds(item.at)}, {"source", item.source}, {"text", item.text}});
    findings.push_back({{"run_id", row.runs[finding.run].run_id},
                        {"verdict", name_of(finding.verdict)},
                        {"message", finding.message},
                        {"evidence", std::move(evidence)}});
  }
  return {{"name", check.name},
          {"failed", check.failed},
          {"unknown", check.unknown},
          {"passed", check.passed},
          {"findings", std::move(findings)}};
}

OrderedJson faults_of_overview(const OverviewScenario& row) {
  OrderedJson faults = OrderedJson::array();
  for (const OverviewFault& fault : row.faults)
    faults.push_back({{"fault", fault.fault}, {"nodes", fault.nodes}});
  return faults;
}

OrderedJson row_json(const OverviewScenario& row, const std::filesystem::path& where) {
  OrderedJson runs = OrderedJson::array();
  for (const RunSummary& run : row.runs) runs.push_back(run_of_overview(run, where));
  OrderedJson phases = OrderedJson::array();
  for (const OverviewMeasure& phase : row.phases) {
    OrderedJson json = phase.values;
    json["name"] = phase.name;
    phases.push_back(std::move(json));
  }
  OrderedJson checks = OrderedJson::array();
  for (const OverviewCheck& check : row.checks) checks.push_back(check_of_overview(check, row));
  const bool written = row.loss_known > 0;
  return {{"scenario", row.scenario},
          {"cluster", or_null(row.cluster)},
          {"version", only_if(row.version_known, row.version)},
          {"versions", row.versions},
          {"version_changes", changes_json(row.version_differences)},
          {"title", or_null(row.title)},
          {"cause", or_null(row.cause)},
          {"effect", or_null(row.effect)},
          {"attended", row.attended},
          {"faults", faults_of_overview(row)},
          {"outcome", name_of(row.outcome)},
          {"verdicts",
           {{"pass", row.counts.passed},
            {"violated", row.counts.violated},
            {"inconclusive", row.counts.inconclusive},
            {"dirty", row.counts.dirty},
            {"unreadable", row.counts.unreadable}}},
          {"counted", row.counted},
          {"outage_ms", row.longest_outage},
          {"fault_outage_ms", row.outage},
          {"latency_during_ms", row.latency},
          {"redundancy_restored_ms", row.redundancy},
          {"writes",
           {{"runs", row.loss_known},
            {"acknowledged", only_if(written, row.acknowledged)},
            {"lost", only_if(written, row.lost)},
            {"not_read_back", only_if(written, row.not_read_back)}}},
          {"largest_phase",
           {{"name", or_null(row.largest)},
            {"governed_by", or_null(row.governed_by)},
            {"in_runs", row.largest_in},
            {"known_in", row.largest_known}}},
          {"class_at_most", name_of(row.at_most)},
          {"class_known_in", row.class_known},
          {"phases", std::move(phases)},
          {"checks", std::move(checks)},
          {"differences", differences_json(row.differences)},
          {"differences_more", row.differences_more},
          {"runs", std::move(runs)}};
}

OrderedJson cluster_of_overview(const OverviewCluster& cluster) {
  OrderedJson versions = OrderedJson::array();
  for (const OverviewVersion& version : cluster.versions)
    versions.push_back(
        {{"program", version.program}, {"version", version.value}, {"nodes", version.nodes}});
  return {{"name", or_null(cluster.name)},
          {"runs", cluster.runs},
          {"counted", cluster.counted},
          {"class_at_most", name_of(cluster.at_most)},
          {"versions", std::move(versions)},
          {"differences", differences_json(cluster.differences)},
          {"differences_more", cluster.differences_more}};
}

}  // namespace

std::string render_json(const Overview& overview, const View& view) {
  const std::filesystem::path& where = view.folder;
  OrderedJson rows = OrderedJson::array();
  for (const OverviewScenario& row : overview.scenarios) rows.push_back(row_json(row, where));
  OrderedJson out = OrderedJson::array();
  for (const OverviewLeftOut& run : overview.left_out)
    out.push_back({{"run_id", run.run_id}, {"scenario", or_null(run.scenario)}, {"why", run.why}});
  OrderedJson suites = OrderedJson::array();
  for (const OverviewSuite& suite : overview.suites)
    suites.push_back(
        {{"folder", relative_link(suite.folder, where)},
         {"page",
          suite.page.empty() ? OrderedJson() : OrderedJson(relative_link(suite.page, where))}});
  const OrderedJson root{{"schema_version", overview.schema_version},
                         {"outcome", name_of(overview.outcome)},
                         {"from", or_null(overview.from_utc)},
                         {"to", or_null(overview.to_utc)},
                         {"runs", overview.runs},
                         {"counted", overview.counted},
                         {"mixed", mixed_runs(overview)},
                         {"clusters", json_list(overview.clusters, cluster_of_overview)},
                         {"scenarios", std::move(rows)},
                         {"left_out", std::move(out)},
                         {"suites", std::move(suites)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
