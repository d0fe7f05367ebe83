// gate: the one answer about an upgrade. Says which runs were made on what is installed today, which
// are still needed, and what the check, the trial, the rehearsal and those runs come to.
//
//   plan_gate -> the missing runs -> plan_gate -> judge_gate -> reports/render.h
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/table/run_table.h"
#include "harness/analysis/table/select.h"

namespace ernstfall {

// Run folders that count, the newest last, at most kMaxGateRuns of each.
struct GateScenario {
  std::string name;
  bool is_wanted = true;  // else nobody has asked for it, but its runs can still speak against
  std::vector<std::string> before = {};  // from before the latest change
  std::vector<std::string> now = {};     // made on what is installed today
  std::size_t violated_before = 0;
  std::size_t violated_now = 0;
  // Checks that have failed on what is installed today, even in a run that broke off.
  Argv broken_invariants = {};
  Argv newly_failed = {};  // others, which neither failed before nor are accepted
  // Its last runs spoke against an earlier change, and it has not run since.
  bool awaits_repeat = false;

  // With fewer earlier runs, a comparison could never end, for they cannot be made any more.
  bool has_base(std::size_t repeats) const;
};
constexpr std::size_t kMaxGateRuns = 20;

struct GatePlan {
  std::size_t repeats = 0;  // wanted per scenario
  std::vector<GateScenario> scenarios;
  std::vector<SettingChange> changes;
  std::string since_utc;               // of the run that `changes` go back to; empty: there is none
  bool since_lacks_inventory = false;  // so there may be more changes

  // The wanted scenario with the fewest runs, if it needs more.
  std::optional<std::string> next_missing() const;
};

GatePlan plan_gate(const std::vector<Scenario>& scenarios, const RunTable& table,
                   const Installed& today, std::size_t repeats, const std::string& primary = {});

struct GateRehearsal {
  enum class State {
    none,     // the cluster has no standby, or its file turns the rehearsal off
    due,      // but not made yet
    refused,  // `why`
    made,
    earlier,  // by another command, on what is installed today
  };
  State state = State::none;
  Verdict verdict = Verdict::unknown;
  Text why = {};
  std::string folder = {};
};
GateRehearsal rehearsal_for_gate(const RunSummary& run, GateRehearsal::State state);
// The newest one with a result; State::none if there is none on what is installed today.
GateRehearsal earlier_rehearsal(const std::vector<RunSummary>& past, const Installed& today);

struct GateReport {
  std::string cluster;
  LintReport check;
  std::optional<TrialResult> trial;  // none: no new version was named
  std::string trial_folder;          // empty: it was not made
  GateRehearsal rehearsal;
  GatePlan plan;
  Argv nodes_without_packages;
  Argv unread_parts;                           // of the inventory
  std::size_t faults_made = 0;                 // runs of this gate that count
  std::string cost;                            // of the runs that are still to make, in English
  std::optional<ComparisonReport> comparison;  // none: no scenario has runs on both sides

  Risks risks;  // that stand, whatever is upgraded

  Verdict outcome = Verdict::unknown;
  Text why;
  std::vector<Text> caveats;  // what has to stand in the headline

  bool may_be_tested() const { return check.may_be_tested() == LintOutcome::State::passed; }
  // Whether anything has spoken against the upgrade, or has stayed open, before the faults.
  bool is_held() const;
};
// The worst of all parts decides, and a go ahead needs a test. Keeps the commands of the rollout
// only if every test has passed, or if all that is missing is a way back.
void judge_gate(GateReport& gate);

}  // namespace ernstfall
