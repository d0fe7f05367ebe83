// synthetic_assessment: one run of every fault that a class rests on, on the homelab, as they come
// out there; and what to change for clusters that are better or worse.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "harness/analysis/assess/assessment.h"
#include "harness/execution/faults/fault.h"
#include "tests/mocks/made_up_run.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::mocks {

inline Cluster homelab_cluster() {
  Cluster cluster = two_node_cluster();
  cluster.nodes[0].power.kind = PowerConfig::Kind::lab;
  cluster.nodes[2].roles = {"ingress", "control"};
  cluster.nodes[2].power.kind = PowerConfig::Kind::lab;
  return cluster;
}

inline void set_fault(FaultResult& result, const std::string& fault) {
  result.fault = fault;
  result.traits = find_fault(fault)->traits;
}

inline FaultResult held_fault(const std::string& fault, std::string node, double from_s,
                              double until_s) {
  FaultResult result;
  set_fault(result, fault);
  result.node = std::move(node);
  result.effect_at = seconds_ns(from_s);
  result.confirmed_at = seconds_ns(from_s + 1);
  result.undone_at = seconds_ns(until_s);
  result.outcome = FaultOutcome::held;
  return result;
}

inline FaultStep step_of(const FaultResult& fault, const std::string& from) {
  FaultStep step;
  step.fault = fault.fault;
  step.on = fault.node;
  step.hold = std::chrono::seconds(30);
  if (!from.empty()) step.params["from"] = {ParamValue::Kind::text, from, 0};
  return step;
}

inline std::string scenario_name(const FaultNeed& need) {
  std::string name = need.id();
  std::replace(name.begin(), name.end(), ':', '-');
  return name;
}

inline std::string typical_fault(NeedKind kind) {
  switch (kind) {
    case NeedKind::data_isolated:
      return "net.isolate";
    case NeedKind::data_hang:
      return "node.freeze";
    case NeedKind::restart:
      return "node.reboot";
    case NeedKind::link:
      return "net.partition";
    case NeedKind::disk:
      return "drbd.detach";
    case NeedKind::process_dies:
      return "unit.kill";
    case NeedKind::process_hangs:
      return "unit.pause";
    default:
      return "node.power-off";
  }
}

// A run in which users noticed nothing.
inline MadeUpRun quiet_run(const FaultNeed& need, const Cluster& cluster) {
  MadeUpRun run;
  run.cluster = cluster;
  RunReport& report = run.report;
  report.cluster = cluster.name;
  report.scenario = scenario_name(need);
  report.run_id = "20261123T0312-" + report.scenario;
  report.started_utc = "2026-11-23T03:12:05.123Z";
  run.folder = "runs/" + report.run_id;
  run.scenario.name = report.scenario;
  if (need.kind == NeedKind::stale_failover)
    report.faults = {held_fault("net.partition", need.peer, 10, 90),
                     held_fault("node.power-off", need.node, 30, 80)};
  else if (need.kind == NeedKind::quorum_pair)
    report.faults = {held_fault("net.isolate", need.peer, 10, 60),
                     held_fault("net.isolate", need.node, 11, 60)};
  else
    report.faults = {held_fault(typical_fault(need.kind), need.node, 10, 40)};
  const bool on_peer = report.faults.front().node == need.peer;
  run.scenario.faults.push_back(step_of(report.faults.front(), on_peer ? need.node : need.peer));
  report.verdict = RunVerdict::pass;
  report.rto.probe = "webdav.write";
  report.rto.lower_ms = 0;
  report.rto.upper_ms = 0;
  report.rto_allowed_ms = 60'000;
  report.rpo.acknowledged = 500;
  report.rpo.cuts.earlier.whole = kCutsForNoLoss;
  for (const char* name : {"single-primary", "no-split-brain", "converged", "rpo"})
    report.checks.push_back({name, Verdict::pass, "", {}});
  report.rto.redundancy_ms = Bounds{33'500, 34'000};
  report.versions = {{"drbd@prod", "8.4.11"}, {"drbd@mirror", "8.4.11"}};
  add_versions(run.environment, report.versions);
  return run;
}

inline void outage(MadeUpRun& run, RecoveredBy by, double lower_ms, double upper_ms) {
  RtoResult& rto = run.report.rto;
  rto.outage_observed = true;
  rto.recovered_by = by;
  rto.lower_ms = lower_ms;
  rto.upper_ms = upper_ms;
}

inline void canary(MadeUpRun& run, Verdict blocks = Verdict::pass, Verdict order = Verdict::pass) {
  run.report.checks.push_back({"block-loss", blocks, "3 of 18220 blocks are missing", {}});
  run.report.checks.push_back({"write-order", order, "block 17 is missing, 18 is there", {}});
}

inline std::vector<MadeUpRun> quiet_runs(const Cluster& cluster) {
  std::vector<MadeUpRun> runs;
  const auto needs = needs_of(cluster);
  for (const FaultNeed& need : *needs) runs.push_back(quiet_run(need, cluster));
  return runs;
}

// As measured: nobody promotes mirror, load is the only way in, a process that dies starts again.
inline std::vector<MadeUpRun> homelab_runs() {
  const Cluster cluster = homelab_cluster();
  std::vector<MadeUpRun> runs;
  const auto needs = needs_of(cluster);
  for (const FaultNeed& need : *needs) {
    MadeUpRun run = quiet_run(need, cluster);
    const bool of_prod = need.node == "prod";
    const bool power = need.kind == NeedKind::data_power || need.kind == NeedKind::stale_failover;
    if (power)
      outage(run, RecoveredBy::undo, 103'900, 104'100);
    else if (of_prod && (need.kind == NeedKind::data_isolated || need.kind == NeedKind::data_hang))
      outage(run, RecoveredBy::undo, 31'100, 31'300);
    else if (need.kind == NeedKind::restart && of_prod)
      outage(run, RecoveredBy::itself, 41'000, 41'200);
    else if (need.kind == NeedKind::node_lost)
      outage(run, RecoveredBy::undo, 30'400, 30'600);
    else if (need.kind == NeedKind::link && need.node == "load" && need.peer == "prod")
      outage(run, RecoveredBy::undo, 30'200, 30'400);
    else if (need.kind == NeedKind::process_dies)
      outage(run, RecoveredBy::itself, 2'100, 2'300);
    else if (need.kind == NeedKind::process_hangs)
      outage(run, RecoveredBy::undo, 20'100, 20'300);
    runs.push_back(std::move(run));
  }
  return runs;
}

// Like it, but with the runbook rehearsed.
inline MadeUpRun attended_run() {
  const Cluster cluster = homelab_cluster();
  MadeUpRun run = quiet_run({NeedKind::data_power, "prod", {}}, cluster);
  run.report.scenario = "kill-prod-attended";
  run.report.run_id += "-attended";
  run.folder += "-attended";
  run.report.attended = true;
  outage(run, RecoveredBy::operator_steps, 26'100, 26'300);
  return run;
}

// An everyday event that harms nobody; `like` is another run on the same cluster.
inline MadeUpRun everyday_run(const MadeUpRun& like, const std::string& fault,
                              const std::string& node) {
  MadeUpRun run = quiet_run({NeedKind::data_isolated, "mirror", {}}, like.cluster);
  RunReport& report = run.report;
  run.environment = like.environment;
  report.versions = like.report.versions;
  report.scenario = fault + "-" + node;
  report.run_id = "20261123T0312-" + report.scenario;
  run.folder = "runs/" + report.run_id;
  report.series.planned = 2;
  report.faults = {held_fault(fault, node, 10, 20), held_fault(fault, node, 60, 70)};
  report.checks.push_back({"undisturbed", Verdict::pass, "as it was seen", {}});
  run.scenario.expect.undisturbed = true;
  FaultStep& step = run.scenario.faults.front();
  step.fault = fault;
  step.on = node;
  if (fault == "net.drop")
    step.sweep = NanosRange{std::chrono::seconds(2), std::chrono::seconds(30)};
  if (fault == "node.reboot") step.for_each = ForEach::node;
  if (fault == "unit.restart") step.for_each = ForEach::daemon;
  run.scenario.expect.recovers = step.sweep && node != "mirror";
  if (run.scenario.expect.recovers)
    report.checks.push_back({"recovers", Verdict::pass, "as it was seen", {}});
  return run;
}

// DRBD 9 with three members, a promoter, two ingresses, and a block canary.
inline std::vector<MadeUpRun> recovering_runs() {
  Cluster cluster = homelab_cluster();
  cluster.drbd->nodes.push_back("load");
  std::vector<MadeUpRun> runs = quiet_runs(cluster);
  for (MadeUpRun& run : runs) {
    run.report.versions = {{"drbd@prod", "9.2.10"}, {"drbd@mirror", "9.2.10"}};
    for (const char* node : {"prod", "mirror"})
      run.environment["node: " + std::string(node) +
                      " drbd-options resource \"r0\" options quorum"] = "majority";
    canary(run);
    if (run.report.faults.front().node == "prod") outage(run, RecoveredBy::itself, 9'100, 9'300);
  }
  for (const char* fault : {"node.reboot", "unit.restart", "service.large-upload"})
    runs.push_back(everyday_run(runs.front(), fault, "mirror"));
  for (const char* node : {"mirror", "prod", "load"})
    runs.push_back(everyday_run(runs.front(), "net.drop", node));
  return runs;
}

inline MadeUpRun& run_of(std::vector<MadeUpRun>& runs, const std::string& scenario) {
  for (MadeUpRun& run : runs)
    if (run.report.scenario == scenario) return run;
  throw std::runtime_error("no run " + scenario);
}

}  // namespace ernstfall::mocks
