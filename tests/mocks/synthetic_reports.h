// synthetic_reports: reports of repeated runs of one scenario that never happened, with a stated
// spread, for tests and the benchmark of comparisons.
#pragma once

#include <random>
#include <string>
#include <vector>

#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/execution/faults/fault.h"
#include "tests/mocks/made_up_run.h"

namespace ernstfall::mocks {

// One recovery: the phases' medians in ms; each run draws one common factor (lognormal, `sigma`)
// for its whole recovery and one more per phase (lognormal, `phase_sigma`).
struct Recovery {
  double noticed_ms = 6'400;     // fault -> noticed by DRBD
  double promoted_ms = 9'000;    // -> promoted
  double answers_ms = 21'000;    // -> service answers
  double redundant_ms = 30'000;  // -> redundancy restored
  double sigma = 0.12;
  double phase_sigma = 0.08;
  double probe_period_ms = 100;
};

inline MadeUpRun recovery_run(const Recovery& recovery, std::mt19937_64& random, int number) {
  std::lognormal_distribution<double> whole(0, recovery.sigma);
  std::lognormal_distribution<double> part(0, recovery.phase_sigma);
  std::uniform_real_distribution<double> within(0, recovery.probe_period_ms);
  const double factor = whole(random);
  MadeUpRun run;
  run.folder = "runs/" + std::to_string(number);
  RunReport& report = run.report;
  report.run_id = "run-" + std::to_string(number);
  report.scenario = "kill-prod";
  report.title = "prod loses power";
  report.verdict = RunVerdict::pass;
  FaultResult& fault = report.faults.emplace_back();
  fault.fault = "node.power-off";
  fault.traits = find_fault(fault.fault)->traits;
  fault.node = "prod";
  fault.effect_at = 0;
  fault.outcome = FaultOutcome::held;
  ProbeSummary& probe = report.probes.emplace_back();
  probe.name = "webdav.write";
  probe.period_ms = recovery.probe_period_ms;
  TimeNs at = 0;
  TimeNs unsure_ns = 0;  // by how much the last step may have been earlier
  const auto phase = [&](const StepType& step, double median_ms, const std::string& proof,
                         double period_ms = 0) {
    const auto length = static_cast<TimeNs>(median_ms * factor * part(random) * 1e6);
    const auto period_ns = static_cast<TimeNs>(period_ms * 1e6);
    report.phases.push_back({&step, at, at + length, proof, std::max<TimeNs>(0, length - period_ns),
                             length + unsure_ns});
    unsure_ns = period_ns;
    at += length;
  };
  phase(step::kDrbd, recovery.noticed_ms, "drbd.state@mirror: connection Connecting");
  phase(step::kPromoted, recovery.promoted_ms, "drbd.state@mirror: role Primary");
  phase(step::kAnswers, recovery.answers_ms, "webdav.write: first lasting answer",
        recovery.probe_period_ms);
  // Two questions that the true outage lies between.
  report.rto.lower_ms = to_ms(at) - within(random);
  report.rto.upper_ms = *report.rto.lower_ms + 2 * recovery.probe_period_ms;
  report.rto.outage_observed = true;
  report.rto.probe = "webdav.write";
  phase(step::kRedundant, recovery.redundant_ms, "every replica UpToDate");
  report.rto.redundancy_ms = Bounds{to_ms(at) - 500, to_ms(at)};
  report.rpo.acknowledged = 500;
  report.checks.push_back({"single-primary", Verdict::pass, "", {}});
  report.versions = {{"ernstfall", "0.1.0"}, {"drbd@prod", "9.2.10"}};
  add_versions(run.environment, report.versions);
  run.environment["scenario: faults.0.hold"] = "60s";
  return run;
}

inline std::vector<MadeUpRun> recovery_runs(const Recovery& recovery, std::mt19937_64& random,
                                            int count) {
  std::vector<MadeUpRun> runs;
  for (int i = 0; i < count; ++i) runs.push_back(recovery_run(recovery, random, i));
  return runs;
}

inline Recovery slower(Recovery recovery, double factor) {
  recovery.noticed_ms *= factor;
  recovery.promoted_ms *= factor;
  recovery.answers_ms *= factor;
  recovery.redundant_ms *= factor;
  return recovery;
}

}  // namespace ernstfall::mocks
