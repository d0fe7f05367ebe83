// gate: is a cluster at least as good after an upgrade as it was before? Says which runs apply, and
// which are still needed. Before and after are told apart by the versions that runs record.
//
//   plan_gate -> the missing runs -> plan_gate -> judge_gate -> reports/render.h
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/night/choice.h"
#include "harness/analysis/table/select.h"

namespace ernstfall {

// A gate runs the scenarios that are named, or else those of a nightly run, but never a suite.
bool is_for_gate(const Scenario& scenario, const std::vector<std::string>& named,
                 const NightChoice& nightly = {});

// Run folders that count, the newest last, at most kMaxGateRuns of each.
struct GateScenario {
  std::string name;
  std::vector<std::string> before;  // with the last versions that differ from today's
  std::vector<std::string> now;     // with today's
};
constexpr std::size_t kMaxGateRuns = 20;

struct GatePlan {
  std::vector<SettingChange> changes;  // empty: nothing was upgraded since the oldest run
  std::vector<GateScenario> scenarios;

  bool upgraded() const { return !changes.empty(); }
  // The scenario with the fewest runs, if it needs more.
  std::optional<std::string> next_missing(std::size_t repeats) const;
};

// Pure. `past`: the runs of this cluster, the oldest first.
GatePlan plan_gate(const std::vector<Scenario>& scenarios, const std::vector<RunSummary>& past,
                   const Versions& today, const std::string& primary = {});

// It is shut if now is not the time, or if the cluster is worse than before.
inline constexpr std::array<Named<Verdict>, 3> kGateVerdicts{{
    {Verdict::pass, "open", Msg::gate_open},
    {Verdict::fail, "shut", Msg::gate_shut},
    {Verdict::unknown, "unknown", Msg::cmp_unknown},
}};

struct GateReport {
  std::string cluster;
  std::size_t repeats = 0;           // wanted per scenario
  LintReport check;                  // whether the cluster may be touched now
  std::optional<TrialResult> trial;  // none: no new version was named
  GatePlan plan;
  std::optional<ComparisonReport> comparison;  // none: nothing was upgraded, or nothing was run
  Verdict outcome = Verdict::unknown;

  bool may_be_touched() const { return check.verdict() == LintOutcome::State::passed; }
  bool is_held_by_trial() const { return trial && trial->verdict != Verdict::pass; }
};
// Judges by the check, then by the trial, then by the comparison or by having enough runs to compare
// with later.
void judge_gate(GateReport& gate);

}  // namespace ernstfall
