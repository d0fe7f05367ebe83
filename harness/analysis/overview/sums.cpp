// sums: only runs that count go into the numbers; the others still affect the outcome.
#include "harness/analysis/overview/sums.h"

#include <algorithm>
#include <map>
#include <set>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// Classes are upper bounds: the worse one holds, and unknown sets no bound.
ClusterClass worse_class(ClusterClass a, ClusterClass b) {
  if (a == ClusterClass::unknown || b == ClusterClass::unknown)
    return a == ClusterClass::unknown ? b : a;
  return class_rank(a) <= class_rank(b) ? a : b;
}

// `compared`: the runs whose settings are held against each other.
RunGroup group_of(const Rows& runs, const Rows& compared, bool with_scenario) {
  RunGroup group{runs.front()->cluster, runs, counted(runs).size(), ClusterClass::unknown, {}};
  // Damaged copies matter even in a run that does not count.
  for (const Row& run : runs)
    if (run->counts || run->cluster_class == ClusterClass::unsafe)
      group.at_most = worse_class(group.at_most, run->cluster_class);
  const std::vector<const Environment*> environments = environments_of(compared);
  for (EnvironmentDifference& difference : environment_differences(environments, environments)) {
    if (!with_scenario && difference.key.starts_with("scenario: ")) continue;
    if (group.differences.size() < kMaxOverviewDifferences)
      group.differences.push_back(std::move(difference));
    else
      ++group.differences_more;
  }
  return group;
}

// A run that ended before its fault began has no share in its scenario's outcome.
RunVerdict outcome_by(const RunRow& run) {
  if (run.counts || run.verdict > RunVerdict::inconclusive) return run.verdict;
  return run.may_hide ? RunVerdict::inconclusive : RunVerdict::pass;
}

void take_faults(OverviewScenario& entry, const RunRow& run) {
  for (const FaultResult& result : run.faults) {
    OverviewFault* same = find_by(entry.faults, &OverviewFault::fault, result.fault);
    if (same == nullptr) same = &entry.faults.emplace_back(OverviewFault{result.fault, {}});
    add_once(same->nodes, result.node);
  }
}

void take_figures(OverviewScenario& entry, const Rows& runs) {
  MeasuredValues longest;
  for (const Row& run : runs) {
    longest.add(bounds_of(run->longest_outage()));
    if (run->cluster_class != ClusterClass::unknown) ++entry.class_known;
    if (!run->knows_loss()) continue;
    ++entry.loss_known;
    if (run->loss_seen == LossSeen::on_copy) entry.has_loss_on_copy = true;
    entry.acknowledged += run->rpo.acknowledged;
    entry.lost += run->lost;
    entry.not_read_back += run->rpo.not_read_back();
  }
  entry.longest_outage = summary_of(longest);
  entry.measures = sum_up(runs);
}

void take_largest(OverviewScenario& entry, const Rows& runs) {
  const Rows known = where(runs, [](const Row& run) { return !run->largest_phase.empty(); });
  entry.largest_known = known.size();
  auto by_phase = group_by(known, [](const Row& run) { return run->largest_phase.id; });
  const Rows* most = nullptr;
  for (const Row& run : known)
    if (const Rows& same = by_phase[run->largest_phase.id];
        most == nullptr || same.size() > most->size())
      most = &same;
  if (most == nullptr) return;
  entry.largest = most->front()->largest_phase;
  entry.largest_in = most->size();
  // The newest knows the setting as it is now.
  for (const Row& run : *most)
    if (!run->largest_governed_by.empty()) entry.governed_by = run->largest_governed_by;
}

std::vector<OverviewCheck> checks_that_did_not_pass(const Rows& runs) {
  std::vector<OverviewCheck> checks;
  for (const Row& run : runs)
    for (const CheckResult& result : run->checks) {
      OverviewCheck* check = find_by(checks, &OverviewCheck::name, result.name);
      if (check == nullptr) check = &checks.emplace_back(OverviewCheck{result.name, 0, 0, 0, {}});
      ++(result.verdict == Verdict::pass   ? check->passed
         : result.verdict == Verdict::fail ? check->failed
                                           : check->unknown);
      if (result.verdict != Verdict::pass)
        check->findings.push_back({result.verdict, result.message, run, {}, result.evidence});
    }
  std::erase_if(checks, [](const OverviewCheck& check) { return check.findings.empty(); });
  for (OverviewCheck& check : checks) {
    std::ranges::reverse(check.findings);
    std::ranges::stable_sort(check.findings, std::greater(), &RunFinding::verdict);
    check.findings.resize(std::min(check.findings.size(), kMaxFindings));
  }
  std::ranges::stable_sort(checks, {}, [](const OverviewCheck& one) { return one.failed == 0; });
  return checks;
}

// "drbd@prod" 9.2.10, "drbd@mirror" 9.2.10 -> drbd 9.2.10 on prod, mirror.
std::vector<OverviewVersion> versions_named(const Rows& runs) {
  std::map<std::pair<std::string, std::string>, std::set<std::string>> nodes_of;
  for (const Row& run : runs)
    for (const auto& [key, value] : run->versions) {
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

OverviewScenario sum_up_scenario(const Rows& runs) {
  const Rows counting = counted(runs);
  OverviewScenario entry;
  static_cast<RunGroup&>(entry) = group_of(runs, counting, true);
  entry.scenario = runs.front()->scenario;
  if (!counting.empty()) entry.outcome = RunVerdict::pass;
  for (const Row& run : runs) {
    entry.counts.add(*run);
    entry.outcome = std::max(entry.outcome, outcome_by(*run));
    take_faults(entry, *run);
  }
  take_figures(entry, counting);
  take_largest(entry, counting);
  entry.checks = checks_that_did_not_pass(readable(runs));
  return entry;
}

OverviewCluster sum_up_cluster(const Rows& runs) {
  return {group_of(runs, readable(runs), false), versions_named(runs)};
}

const RunRow& OverviewScenario::newest() const {
  for (auto run = runs.rbegin(); run != runs.rend(); ++run)
    if ((*run)->problem.empty()) return **run;
  return *runs.back();
}

void OutcomeCounts::add(RunVerdict verdict) {
  ++(verdict == RunVerdict::dirty          ? dirty
     : verdict == RunVerdict::violated     ? violated
     : verdict == RunVerdict::inconclusive ? inconclusive
                                           : passed);
}

void OutcomeCounts::add(const RunSummary& run) {
  if (!run.problem.empty())
    ++unreadable;
  else  // a run whose history is cut has passed nothing
    add(run.counts ? run.verdict : std::max(run.verdict, RunVerdict::inconclusive));
}

}  // namespace ernstfall
