// overview: overview.json, schema version 1; docs/reference/overview-json.md describes every
// field. Sentences are English, whatever language other reports have.
#include "reports/analysis/overview/overview.h"

#include "harness/lang/messages.h"
#include "reports/document.h"
#include "reports/json/parts.h"
#include "reports/pages/overview_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

ReportJson words(const Text& text) {
  return say(Language::english, text);
}
ReportJson words(const std::optional<Text>& text) {
  return text ? words(*text) : ReportJson();
}
ReportJson words(const std::vector<Text>& texts) {
  ReportJson list = ReportJson::array();
  for (const Text& text : texts) list.push_back(words(text));
  return list;
}
ReportJson known_text(const std::string& text) {
  return text.empty() ? ReportJson() : ReportJson(text);
}

ReportJson differences_json(const std::vector<EnvironmentDifference>& differences) {
  ReportJson list = ReportJson::array();
  for (const EnvironmentDifference& difference : differences)
    list.push_back({{"key", difference.key}, {"values", difference.base}});
  return list;
}

ReportJson changes_json(const std::vector<EnvironmentDifference>& differences) {
  ReportJson list = ReportJson::array();
  for (const EnvironmentDifference& difference : differences)
    list.push_back(
        {{"key", difference.key}, {"before", difference.base}, {"now", difference.candidate}});
  return list;
}

ReportJson run_of_overview(const RunSummary& run, const std::filesystem::path& where) {
  const bool written = run.acknowledged > 0;
  ReportJson json{
      {"run_id", run.run_id},
      {"folder", relative_link(run.folder, where)},
      {"started", known_text(run.started_utc)},
      {"verdict", run.readable ? ReportJson(run_verdict_name(run.verdict)) : ReportJson()},
      {"counts", run.counts},
      {"why_not", run.counts ? ReportJson() : words(run.why_not)},
      {"outage_ms",
       {{"lower", number_or_null(run.outage.lower_ms)},
        {"upper", number_or_null(run.outage.upper_ms)},
        {"observed", run.outage.observed}}},
      {"outage_allowed_ms", number_or_null(run.outage_allowed_ms)},
      {"latency_before_ms", number_or_null(run.latency_before_ms)},
      {"latency_during_ms", number_or_null(run.latency_during_ms)},
      {"acknowledged", written ? ReportJson(run.acknowledged) : ReportJson()},
      {"lost", written ? ReportJson(run.lost) : ReportJson()},
      {"not_read_back", written ? ReportJson(run.not_read_back) : ReportJson()},
      {"redundancy_restored_ms", number_or_null(upper_of(run.redundancy_ms))},
      {"redundancy_lower_ms", number_or_null(lower_of(run.redundancy_ms))},
      {"class", cluster_class_name(run.cluster_class)}};
  if (run.accepted) json["accepted"] = acceptance_json(run.accepted);
  return json;
}

ReportJson check_of_overview(const OverviewCheck& check, const OverviewScenario& row) {
  ReportJson findings = ReportJson::array();
  for (const OverviewFinding& finding : check.findings) {
    ReportJson evidence = ReportJson::array();
    for (const Evidence& item : finding.evidence)
      evidence.push_back({{"at_s", to_seconds(item.at)},
                          {"source", words(item.source)},
                          {"text", words(item.text)}});
    findings.push_back({{"run_id", row.runs[finding.run].run_id},
                        {"verdict", verdict_name(finding.verdict)},
                        {"message", words(finding.message)},
                        {"evidence", std::move(evidence)}});
  }
  return {{"name", check.name},
          {"failed", check.failed},
          {"unknown", check.unknown},
          {"passed", check.passed},
          {"findings", std::move(findings)}};
}

ReportJson faults_of_overview(const OverviewScenario& row) {
  ReportJson faults = ReportJson::array();
  for (const OverviewFault& fault : row.faults)
    faults.push_back({{"fault", fault.fault}, {"nodes", fault.nodes}});
  return faults;
}

ReportJson row_json(const OverviewScenario& row, const std::filesystem::path& where) {
  ReportJson runs = ReportJson::array();
  for (const RunSummary& run : row.runs) runs.push_back(run_of_overview(run, where));
  ReportJson phases = ReportJson::array();
  for (const OverviewMeasure& phase : row.phases) {
    ReportJson json = summary_json(phase.values);
    json["name"] = words(phase.name);
    phases.push_back(std::move(json));
  }
  ReportJson checks = ReportJson::array();
  for (const OverviewCheck& check : row.checks) checks.push_back(check_of_overview(check, row));
  const bool written = row.loss_known > 0;
  return {{"scenario", row.scenario},
          {"cluster", known_text(row.cluster)},
          {"version", row.version_known ? ReportJson(row.version) : ReportJson()},
          {"versions", row.versions},
          {"version_changes", changes_json(row.version_differences)},
          {"title", known_text(row.title)},
          {"cause", known_text(row.cause)},
          {"effect", known_text(row.effect)},
          {"attended", row.attended},
          {"faults", faults_of_overview(row)},
          {"outcome", run_verdict_name(row.outcome)},
          {"verdicts",
           {{"pass", row.counts.passed},
            {"violated", row.counts.violated},
            {"inconclusive", row.counts.inconclusive},
            {"dirty", row.counts.dirty},
            {"unreadable", row.counts.unreadable}}},
          {"counted", row.counted},
          {"outage_ms", summary_json(row.outage)},
          {"latency_during_ms", summary_json(row.latency)},
          {"redundancy_restored_ms", summary_json(row.redundancy)},
          {"writes",
           {{"runs", row.loss_known},
            {"acknowledged", written ? ReportJson(row.acknowledged) : ReportJson()},
            {"lost", written ? ReportJson(row.lost) : ReportJson()},
            {"not_read_back", written ? ReportJson(row.not_read_back) : ReportJson()}}},
          {"largest_phase",
           {{"name", words(row.largest)},
            {"governed_by", words(row.governed_by)},
            {"in_runs", row.largest_in},
            {"known_in", row.largest_known}}},
          {"class_at_most", cluster_class_name(row.at_most)},
          {"class_known_in", row.class_known},
          {"phases", std::move(phases)},
          {"checks", std::move(checks)},
          {"differences", differences_json(row.differences)},
          {"differences_more", row.differences_more},
          {"runs", std::move(runs)}};
}

ReportJson cluster_of_overview(const OverviewCluster& cluster) {
  ReportJson versions = ReportJson::array();
  for (const OverviewVersion& version : cluster.versions)
    versions.push_back(
        {{"program", version.program}, {"version", version.value}, {"nodes", version.nodes}});
  return {{"name", known_text(cluster.name)},
          {"runs", cluster.runs},
          {"counted", cluster.counted},
          {"class_at_most", cluster_class_name(cluster.at_most)},
          {"versions", std::move(versions)},
          {"differences", differences_json(cluster.differences)},
          {"differences_more", cluster.differences_more}};
}

}  // namespace

std::string render_overview_json(const Overview& overview, const std::filesystem::path& where) {
  ReportJson clusters = ReportJson::array();
  for (const OverviewCluster& cluster : overview.clusters)
    clusters.push_back(cluster_of_overview(cluster));
  ReportJson rows = ReportJson::array();
  for (const OverviewScenario& row : overview.scenarios) rows.push_back(row_json(row, where));
  ReportJson out = ReportJson::array();
  for (const OverviewLeftOut& run : overview.left_out)
    out.push_back(
        {{"run_id", run.run_id}, {"scenario", known_text(run.scenario)}, {"why", words(run.why)}});
  ReportJson suites = ReportJson::array();
  for (const OverviewSuite& suite : overview.suites)
    suites.push_back({{"folder", relative_link(suite.folder, where)},
                      {"page", suite.page.empty() ? ReportJson()
                                                  : ReportJson(relative_link(suite.page, where))}});
  const ReportJson root{{"schema_version", overview.schema_version},
                        {"outcome", run_verdict_name(overview.outcome)},
                        {"from", known_text(overview.from_utc)},
                        {"to", known_text(overview.to_utc)},
                        {"runs", overview.runs},
                        {"counted", overview.counted},
                        {"mixed", words(mixed_runs(overview))},
                        {"clusters", std::move(clusters)},
                        {"scenarios", std::move(rows)},
                        {"left_out", std::move(out)},
                        {"suites", std::move(suites)}};
  return root.dump(2, ' ', false, ReportJson::error_handler_t::replace);
}

}  // namespace ernstfall
