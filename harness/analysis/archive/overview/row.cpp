// row: the numbers of one scenario's runs. Only runs that count go into the numbers; the others
// still affect the outcome.
#include "harness/analysis/archive/overview/row.h"

#include <algorithm>
#include <map>
#include <set>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// Classes are upper bounds: the worse one holds, and unknown sets no bound.
ClusterClass worse_class(ClusterClass a, ClusterClass b) {
  if (a == ClusterClass::unknown || b == ClusterClass::unknown)
    return a == ClusterClass::unknown ? b : a;
  return class_rank(a) <= class_rank(b) ? a : b;
}

// A run's share in its scenario's outcome; none if it ended before its fault began.
std::optional<RunVerdict> outcome_by(const StoredRun& run) {
  if (!run.problem.empty()) return RunVerdict::inconclusive;
  const RunVerdict verdict = run.report.verdict;
  if (verdict == RunVerdict::dirty || verdict == RunVerdict::violated) return verdict;
  const auto out = left_out(run);
  if (!out) return verdict;
  return out->may_hide ? std::optional(RunVerdict::inconclusive) : std::nullopt;
}

void take_words(OverviewScenario& row, const RunReport& report) {
  row.title = report.title;
  row.cause = report.cause;
  row.effect = report.effect;
  row.attended = report.attended;
}

void take_faults_of(OverviewScenario& row, const RunReport& report) {
  for (const FaultResult& result : report.faults) {
    auto same = std::ranges::find(row.faults, result.fault, &OverviewFault::fault);
    if (same == row.faults.end()) same = row.faults.insert(same, {result.fault, {}});
    add_once(same->nodes, result.node);
  }
}

void take_loss(OverviewScenario& row, const RunSummary& run) {
  if (run.acknowledged == 0 || run.loss_seen == LossSeen::nowhere) return;
  ++row.loss_known;
  if (run.loss_seen == LossSeen::on_copy) row.has_loss_on_copy = true;
  row.acknowledged += run.acknowledged;
  row.lost += run.lost;
  row.not_read_back += run.not_read_back;
}

void take_largest(OverviewScenario& row, const std::vector<const RunReport*>& counted) {
  std::vector<const StepType*> steps;
  for (const RunReport* report : counted)
    if (report->recovery.largest != nullptr) steps.push_back(report->recovery.largest);
  row.largest_known = steps.size();
  if (steps.empty()) return;
  const auto times = [&steps](const StepType* step) { return std::ranges::count(steps, step); };
  const StepType* const largest = *std::ranges::max_element(steps, {}, times);
  row.largest = largest->words;
  row.largest_in = static_cast<std::size_t>(times(largest));
  // The newest knows the setting as it is now.
  for (const RunReport* report : counted)
    if (report->recovery.largest == largest)
      if (!report->recovery.largest_governed_by.empty())
        row.governed_by = report->recovery.largest_governed_by;
}

// "fault -> noticed by DRBD", with the arrow of the page.
Text overview_phase_text(const MeasureId& measure) {
  Text text = measure.words();
  if (text.id == Msg::suite_phase) text.id = Msg::overview_phase;
  return text;
}

void take_measures(OverviewScenario& row, const std::vector<const RunReport*>& counted) {
  std::vector<Bounds> longest;
  for (const RunReport* report : counted)
    if (const auto bounds = bounds_of(report->longest_outage().outage()))
      longest.push_back(*bounds);
  row.longest_outage = summary_of_values(longest, counted.size() - longest.size());
  for (SuiteMeasure& measure : suite_measures(counted)) {
    if (measure.kind == MeasureKind::outage)
      row.outage = measure.values;
    else if (measure.kind == MeasureKind::redundancy)
      row.redundancy = measure.values;
    else if (measure.kind == MeasureKind::latency)
      row.latency = measure.values;
    else if (measure.kind == MeasureKind::phase)
      row.phases.push_back({overview_phase_text(measure), measure.values});
  }
}

void take_finding(OverviewCheck& check, std::size_t run, const CheckResult& result) {
  OverviewFinding finding{run, result.verdict, result.message, result.evidence};
  if (finding.evidence.size() > kMaxOverviewEvidence) finding.evidence.resize(kMaxOverviewEvidence);
  check.findings.push_back(std::move(finding));
}

void take_checks(OverviewScenario& row, const std::vector<const StoredRun*>& runs) {
  for (std::size_t i = 0; i < runs.size(); ++i) {
    if (!runs[i]->problem.empty()) continue;
    for (const CheckResult& result : runs[i]->report.checks) {
      auto check = std::ranges::find(row.checks, result.name, &OverviewCheck::name);
      if (check == row.checks.end()) check = row.checks.insert(check, {result.name, 0, 0, 0, {}});
      ++(result.verdict == Verdict::pass   ? check->passed
         : result.verdict == Verdict::fail ? check->failed
                                           : check->unknown);
      if (result.verdict != Verdict::pass) take_finding(*check, i, result);
    }
  }
  std::erase_if(row.checks, [](const OverviewCheck& check) { return check.findings.empty(); });
  for (OverviewCheck& check : row.checks) {
    std::ranges::stable_sort(
        check.findings, [](const OverviewFinding& a, const OverviewFinding& b) {
          return std::make_pair(a.verdict, a.run) > std::make_pair(b.verdict, b.run);
        });
    if (check.findings.size() > kMaxFindings) check.findings.resize(kMaxFindings);
  }
  std::ranges::stable_sort(row.checks, [](const OverviewCheck& a, const OverviewCheck& b) {
    return (a.failed > 0) > (b.failed > 0);
  });
}

// Between runs of one cluster. With `scenario` also what is not the test itself, like limits.
std::vector<EnvironmentDifference> around(const std::vector<const StoredRun*>& runs, bool scenario,
                                          std::size_t& more) {
  std::vector<const Environment*> environments;
  for (const StoredRun* run : runs)
    if (run->problem.empty()) environments.push_back(&run->environment);
  std::vector<EnvironmentDifference> kept;
  for (EnvironmentDifference& difference : environment_differences(environments, environments)) {
    if (!scenario && difference.key.starts_with("scenario: ")) continue;
    if (kept.size() < kMaxOverviewDifferences)
      kept.push_back(std::move(difference));
    else
      ++more;
  }
  return kept;
}

// "drbd@prod" 9.2.10, "drbd@mirror" 9.2.10 -> drbd 9.2.10 on prod, mirror.
std::vector<OverviewVersion> versions_named(const std::vector<const StoredRun*>& runs) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> nodes_of;
  for (const StoredRun* run : runs)
    for (const auto& [key, value] : run->report.versions) {
      const std::size_t at = key.find('@');
      auto& nodes = nodes_of[{key.substr(0, at), value}];
      if (at != std::string::npos) nodes.insert(key.substr(at + 1));
    }
  std::vector<OverviewVersion> versions;
  for (const auto& [program, nodes] : nodes_of)
    versions.push_back({program.first, program.second, {nodes.begin(), nodes.end()}});
  return versions;
}

}  // namespace

OverviewScenario overview_row(const std::vector<const StoredRun*>& runs) {
  OverviewScenario row;
  row.scenario = runs.front()->report.scenario;
  row.cluster = runs.front()->report.cluster;
  std::vector<const RunReport*> counted;
  std::vector<const StoredRun*> counting;
  std::optional<RunVerdict> outcome;
  for (const StoredRun* run : runs) {
    row.runs.push_back(summary_of(*run));
    row.counts.add(row.runs.back());
    if (const auto by = outcome_by(*run)) outcome = std::max(outcome.value_or(*by), *by);
    if (!run->problem.empty()) continue;
    take_words(row, run->report);
    take_faults_of(row, run->report);
    // Damaged copies matter even in a run that does not count.
    if (run->report.cluster_class == ClusterClass::unsafe) row.at_most = ClusterClass::unsafe;
    if (!row.runs.back().counts) continue;
    counting.push_back(run);
    counted.push_back(&run->report);
    take_loss(row, row.runs.back());
    if (run->report.cluster_class != ClusterClass::unknown) ++row.class_known;
    row.at_most = worse_class(row.at_most, run->report.cluster_class);
  }
  row.counted = counted.size();
  row.outcome = outcome.value_or(RunVerdict::inconclusive);
  if (row.counted == 0) row.outcome = std::max(row.outcome, RunVerdict::inconclusive);
  take_largest(row, counted);
  take_measures(row, counted);
  take_checks(row, runs);
  row.differences = around(counting, true, row.differences_more);
  return row;
}

OverviewCluster overview_cluster(const std::string& name,
                                 const std::vector<const StoredRun*>& runs) {
  OverviewCluster cluster;
  cluster.name = name;
  cluster.runs = runs.size();
  for (const StoredRun* run : runs) {
    const bool counts = !left_out(*run);
    if (counts) ++cluster.counted;
    if (counts || run->report.cluster_class == ClusterClass::unsafe)
      cluster.at_most = worse_class(cluster.at_most, run->report.cluster_class);
  }
  cluster.versions = versions_named(runs);
  cluster.differences = around(runs, false, cluster.differences_more);
  return cluster;
}

void OutcomeCounts::add(RunVerdict verdict) {
  ++(verdict == RunVerdict::dirty          ? dirty
     : verdict == RunVerdict::violated     ? violated
     : verdict == RunVerdict::inconclusive ? inconclusive
                                           : passed);
}

void OutcomeCounts::add(const RunSummary& run) {
  if (!run.readable)
    ++unreadable;
  else  // a run whose history is cut has passed nothing
    add(run.counts ? run.verdict : std::max(run.verdict, RunVerdict::inconclusive));
}

}  // namespace ernstfall
