// plan_report: the steps from a cluster as it is to `ha`, and what each brought on a twin.
#pragma once

#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/remedy/steps.h"

namespace ernstfall {

// What one run shows.
struct FaultFigures {
  Row run;
  bool counts = false;
  bool is_harmful =
      false;             // it broke an invariant or the rule `everyday`, or left the cluster broken
  bool is_pair = false;  // of faults, under which only the data has to survive
  OutageValue outage;    // the fault's own
  OutageValue later_outages;  // the sum of those that followed, as during a resync
  std::uint64_t lost = 0;
  std::optional<double> loss_window_ms;  // 0: nothing was lost
  std::optional<OutageValue> one_copy;   // the time without a second copy
  std::optional<double> upload_ms;       // median, before the fault
};
FaultFigures figures_of(const Row& run);

enum class Change { unknown, same, better, worse };
constexpr auto enum_names(Change /*change*/) {
  return std::array{"unknown", "same", "better", "worse"};
}
struct ScatteredOutage {
  OutageValue value;
  double scatter_ms = 0;  // see timer_scatter_ms()
};
// A difference within the scatter counts only if the timers have changed in the same direction.
Change outage_change(const ScatteredOutage& before, const ScatteredOutage& after);

struct FaultChange {
  std::optional<FaultFigures> before;  // none: the scenario did not fit the cluster then
  FaultFigures after;
  Change outage = Change::unknown;
  Change later_outages = Change::unknown;
  Change loss = Change::unknown;
  Change one_copy = Change::unknown;
  std::optional<double> within_scatter_ms = {};  // the outages differ, but by less than this
};

enum class StepState {
  unproven,  // not measured yet
  in_place,  // on the real cluster
  left_out,  // by the owner, or with a remedy that it needs
  does_not_fit,
  failed,   // on the twin
  unclear,  // its runs do not tell
  nothing,
  helps,  // and may have a price
  worse,
  harms,
};
constexpr auto enum_names(StepState /*state*/) {
  return std::array{"unproven", "in-place", "left-out", "does-not-fit", "failed",
                    "unclear",  "nothing",  "helps",    "worse",        "harms"};
}

// What a script's `can_apply` said on a real node.
struct StepRefusal {
  enum class Kind { until_mended, does_not_fit, unknown };  // unknown: the node did not answer
  Kind kind = Kind::until_mended;
  std::string node;
  std::string reason;
};
constexpr auto enum_names(StepRefusal::Kind /*kind*/) {
  return std::array{"until-mended", "does-not-fit", "unknown"};
}

struct PlanStep {
  Step step;
  StepState state = StepState::unproven;
  std::string detail = {};      // left_out: the remedy that it lacks; failed: the error
  std::string folder = {};      // of its files, below the plan's
  bool is_outdated = false;     // the real cluster has an earlier version of it
  bool needs_rollback = false;  // that version cannot be renewed in place
  bool is_recorded = false;     // a node says that a step.sh has made it
  std::vector<StepRefusal> refusals = {};
  std::vector<std::string> twin_needs = {};  // environment variables that name no program yet
  // What users noticed while the twin took it; without bounds if the service could not be asked.
  std::optional<OutageValue> downtime = {};
  std::vector<FaultChange> faults = {};
  std::optional<double> upload_before_ms = {};
  std::optional<double> upload_ms = {};
  Change upload = Change::unknown;
  // From the newest run of each scenario up to here.
  std::optional<Assessment> assessment = {};

  bool is_recommended() const;  // the owner gets its files
  bool awaits_twin() const { return state == StepState::unproven && twin_needs.empty(); }
};
// Compares each run in `after` with its scenario's in `before`, or else with that of its sibling.
void judge_plan_step(PlanStep& planned, const Rows& before, const Rows& after);

struct PlanReport {
  std::string cluster;
  std::string not_asked;      // why it is not known which steps are in place; empty: it is
  std::string entry_assumed;  // why the ingress controller is not known; empty: it is
  Variables variables;
  double target_ms = 0;
  std::optional<double> round_trip_ms;        // between the real Primary and its standby
  std::optional<std::uint64_t> volume_bytes;  // of the real Primary's disk
  std::vector<JournalCount> journals;         // of the real nodes
  std::vector<Text> path_findings;            // on the real cluster, which the twin may not share
  std::optional<TwinOf> twin;
  std::map<std::string, std::string> twin_versions;
  std::optional<Assessment> start;
  std::vector<PlanStep> steps;
  std::optional<Assessment> end;  // a whole one, of the twin with every step
  bool is_whole = true;           // false: only some remedies were asked for

  const Assessment* newest() const;  // nullptr: nothing is measured
  std::vector<std::string> needed_by(const PlanStep& planned) const;
};
// The single fault that cut users off for longest; nullptr: none was measured.
const NeedResult* worst_single_fault(const Assessment& assessment);
// The cluster as it is, and after each step that is recommended and measured.
struct Stage {
  const PlanStep* planned = nullptr;  // nullptr: as it is
  const Assessment* assessment = nullptr;
};
std::vector<Stage> stages_of(const PlanReport& report);
// Safe data and fewer lost uploads come before minutes. None until the plan is whole.
std::optional<Stage> best_stage(const PlanReport& report);

ExitCode exit_code_for(const PlanReport& report);

}  // namespace ernstfall
