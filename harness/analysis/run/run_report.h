// run_report: a run's result, as plain structs. Assembled from a run folder by assemble(), written
// as pages by reports/pages and for machines by reports/json, which compute nothing.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/compare/statistics.h"
#include "harness/analysis/run/impact.h"
#include "harness/analysis/run/outage_result.h"
#include "harness/analysis/run/path/result.h"
#include "harness/analysis/table/summary.h"
#include "harness/analysis/verdict/canary.h"
#include "harness/analysis/verdict/capacity.h"
#include "harness/analysis/verdict/household.h"
#include "harness/analysis/verdict/latency.h"
#include "harness/analysis/verdict/rehearsal.h"
#include "harness/analysis/verdict/upgrade_trial.h"
#include "harness/execution/inject/journal.h"

namespace ernstfall {

// The fault's own outage, or the proof that it caused none, and what else the recovery took.
struct RtoResult : OutageResult {
  // From the fault's effect; upper 0: it was never lost.
  std::optional<Bounds> redundancy_ms;
  std::optional<OutageValue> failback;  // the runbook's; none: it was not taken
};

inline OutageValue time_value(const Bounds& ms) {
  return {ms.lower, ms.upper, true, ms.ended_by_test};
}

enum class FaultOutcome {
  held,
  skipped,
  not_seen,  // to take effect, or for its whole time
  dirty,
  cut_short,  // the run ended before its undo was proven
};
NameTable<FaultOutcome> enum_names(FaultOutcome);

struct FaultResult : FaultFacts {
  FaultOutcome outcome = FaultOutcome::not_seen;
  // When the node began to boot, if the fault left it running and had not been undone by then.
  std::optional<TimeNs> reset_at;
};

// A line of the timeline.
struct Lane {
  enum class Kind { drbd, fault, node, operator_steps, run };
  Kind kind = Kind::run;
  std::string node = {};  // of drbd and node

  std::string name() const;  // "drbd prod", "fault": the same in every language
  auto operator<=>(const Lane&) const = default;
};
NameTable<Lane::Kind> enum_names(Lane::Kind);
Text lane_text(const Lane& lane);
enum class Severity { info, good, warn, bad };
constexpr auto enum_names(Severity) {
  return std::array{"info", "good", "warn", "bad"};
}
struct TimelineMark {
  TimeNs at = 0;
  Lane lane;
  Text text;
  Severity severity = Severity::info;
};

struct Milestone {
  const StepType* step = nullptr;
  TimeNs at = 0;     // the time of the proof, which reports use
  TimeNs lower = 0;  // it happened between these
  TimeNs upper = 0;
  Text proof = {};
  std::string node = {};  // where; empty: not about one node
  Text governed_by = {};  // overrides the step's own, where that depends on the proof
};

// A step of every recovery: its milestone, or why there is none.
struct FoundStep {
  std::optional<Milestone> milestone;
  Text gap = {};
  const StepType* step = nullptr;                    // this and the next are set by the timeline
  std::vector<const StepType*> unordered_with = {};  // others that it may have come before or after
};

struct RecoverySteps {
  std::vector<FoundStep> boundaries;  // from "effect" to "redundancy restored"
  // Within the outage or, without one, the time until redundancy; null: there is none.
  const StepType* largest = nullptr;  // the step ending the largest phase
  Text largest_governed_by;           // see PhaseSpan
  // Others that may be the largest, within the bounds.
  std::vector<const StepType*> or_largest;

  const Milestone* seen(const StepType& step) const;  // nullptr: it was not
};

// A time predicted from the cluster's settings, and the measured one. See predict.h.
struct Prediction {
  struct Input {
    Text name;   // "ping-int"
    Text value;  // "10 s"
    Text from;   // "prod: drbdsetup show", "default (drbd.conf-9.0(5))"
  };
  enum class Verdict { as_predicted, sooner, later, not_measured, not_predicted };
  Text name;  // "DRBD notices"
  std::optional<double> lower_ms;
  std::optional<double> upper_ms;  // none: without limit
  std::optional<double> measured_lower_ms;
  std::optional<double> measured_upper_ms;
  Text formula;
  std::string source;  // of the formula
  std::vector<Input> inputs;
  Verdict verdict = Verdict::not_predicted;
  Text finding;  // a deviation beyond all bounds, in words; empty: none
  Text why;      // there is no prediction, or no measurement
};
NameTable<Prediction::Verdict> enum_names(Prediction::Verdict);

// One probe's requests and answers over the whole run.
struct ProbeSummary {
  std::string name;
  std::string node;  // empty: the service as users reach it
  double period_ms = 0;
  std::uint64_t good = 0;
  std::uint64_t bad = 0;
  std::uint64_t held_back = 0;  // slots skipped because the service was unresponsive
  std::uint64_t missed = 0;
  double p50_ms = 0;  // of good answers, from the scheduled time
  double p99_ms = 0;
  double max_ms = 0;
};

// One line of the "what stands between this cluster and the next class" list.
struct ClassReason {
  Text rule;
  Verdict verdict = Verdict::unknown;
  Text evidence;
};

// How a node's power can be switched: what a cluster manager could fence it with.
struct NodePower {
  std::string node;
  std::string kind;  // as in the cluster file; "none": it cannot
};

// Trouble with the data volume: a node without quorum may not write, and a file system whose
// writes failed may not recover from it.
struct StorageTrouble {
  std::vector<std::string> without_quorum;  // nodes that were Primary and lost it
  std::vector<RefusingVolume> refusing;     // still, after the run
};

// How long after the fault's effect the first alarm came.
struct AlarmResult {
  std::optional<Bounds> after_ms;  // none: none came in `watched_ms`, or it is not known
  double watched_ms = 0;           // from the effect
  std::string problem;             // why it is not known; empty: it is
};

// Another way to what some of a report's next steps achieve.
struct Alternative {
  std::size_t first = 0;  // the steps that it replaces, counted from 1
  std::size_t last = 0;
  std::vector<Text> steps = {};
};

struct RunReport {
  int schema_version = 1;
  std::string run_id;
  std::string cluster;
  std::string scenario;
  std::string title;
  std::string cause;
  std::string effect;
  bool attended = false;
  std::string started_utc;
  double duration_s = 0;
  double watched_s = 0;  // until the probes were stopped; cleaning up follows
  std::uint64_t seed = 0;
  std::map<std::string, std::string> versions;
  bool in_docker = false;  // so durability was not tested
  Text gentle_cut;  // why a real power cut may lose more than this run's; empty: no reason known
  std::optional<TwinOf> twin;    // for a lab that copies a real cluster
  std::vector<NodePower> power;  // every node, in the order of the cluster file
  std::string evidence_level;    // "E0" | "E5"

  RunVerdict verdict = RunVerdict::inconclusive;
  ClusterClass cluster_class = ClusterClass::unknown;
  std::vector<ClassReason> class_reasons;
  Text why;                      // one or two plain sentences
  std::vector<Text> next_steps;  // what would close the gap
  std::size_t outage_step = 0;   // the first against the outage, if steps against a loss precede it
  Alternative alternative;
  bool steps_seek_verdict = false;  // they lead to a conclusive run, not to a better cluster

  // None: the cluster file accepts nothing for this scenario, or the run passed.
  std::optional<Acceptance> accepted;

  std::vector<FaultResult> faults;
  std::vector<StartSkew> start_skews;  // per step with two or more nodes
  bool soak = false;
  SeriesFacts series;
  std::vector<Impact> impacts;  // one for each step that took effect; none in a soak
  RtoResult rto;
  std::vector<OutageResult> outages;  // all of them, in order of time
  std::size_t longest_number = 0;     // see longest_outage()
  // These two and `phases` are about the fault's own outage or, without one, the longest.
  std::optional<PastIngress> past_ingress;
  PathResult path;
  std::optional<double> rto_allowed_ms;
  std::optional<double> back_after_allowed_ms;
  std::optional<Survival> survival;
  bool has_replica = true;
  // One per service probe. Runs are compared by the first.
  std::vector<ProbeLatency> latencies;
  std::optional<double> latency_allowed_ms;  // of p99
  std::uint64_t lost_allowed = 0;
  std::optional<double> redundancy_allowed_ms;
  RpoResult rpo;
  std::optional<CanaryMeasurement> blocks;  // none: no block canary was running
  std::optional<AlarmResult> alarm;         // none: alarms were not watched, or there was no fault
  std::vector<RehearsalResult> rehearsals;
  std::optional<PowerCuts> power_cuts;  // on copies
  std::optional<TrialResult> trial;     // in their place
  std::vector<KindResult> household;
  std::vector<CapacityResult> capacity;
  std::vector<CheckResult> checks;
  std::vector<PhaseSpan> phases;
  RecoverySteps recovery;
  std::vector<Prediction> predictions;
  std::vector<NodeClockSummary> clocks;  // per node with queries or readings
  std::vector<ProbeSummary> probes;
  std::optional<RateFacts> rates;  // none: no service requests, or an older run
  std::vector<TimelineMark> marks;
  std::optional<RunSummary> sibling;
  std::vector<Text> not_measured;  // stated, so that silence is not read as pass
  bool history_truncated = false;
  std::vector<BlindStretch> blind;
  std::string product;  // as the service names itself: "OpenCloud"; empty: it does not
  StorageTrouble storage;
  Aftermath aftermath;
  std::vector<Text> pending;  // not empty if all that is owed only waits for a resync
  std::optional<AcceptedResidue> accepted_residue;
  Text journal_problem;        // undo still pending on a node; empty if none
  Text spoiled;                // see why_spoiled()
  bool has_lost_node = false;  // to a real failure, or to an overdue order
  Text aborted;                // why the run ended early; empty when it did not

  // The longest outage that the scenario's limit is about; `rto` if there is no other.
  const OutageResult& longest_outage() const;
  // The one that shows best how much help the cluster needed; `rto` if no other needed more.
  const OutageResult& worst_ended_outage() const;
  // Whether users were served again while each fault lasted; none: that is not known.
  std::optional<bool> survived() const;
  // All outages added up.
  OutageValue all_outages() const;
  // The same without the fault's own and those that are not judged.
  OutageValue later_outages() const;

  bool is_series() const { return series.planned > 0; }
  // There is no one moment from which a recovery could be counted.
  bool has_many_faults() const { return soak || is_series(); }
  bool is_rehearsal() const {
    return trial || (!faults.empty() && rehearsals.size() == faults.size());
  }
};

struct AssembleInput {
  const History& history;
  const Cluster& cluster;
  const Scenario& scenario;
  std::uint64_t seed = 0;
  bool journal_dirty = false;  // the journal holds an undo that was never proven
  Text journal_problem;
  std::optional<RunSummary> sibling;
  std::map<std::string, std::string> settings = {};  // see environment.h; empty: not recorded
};

// Pure: the same input gives the same report, byte for byte once rendered.
RunReport assemble(const AssembleInput& input);
// Check `converged` passed.
bool is_whole_at_end(const RunReport& report);
// Check `observer` did not.
bool was_blind_in_fault(const RunReport& report);
// nullptr if the run does not have that check.
const CheckResult* check_of(const RunReport& report, const CheckType& type);
// nullptr unless that check has failed.
const CheckResult* failed_check(const RunReport& report, const CheckType& type);
// The worst result among an invariant's checks; nullptr: the run has none of them.
const CheckResult* worst_check(const RunReport& report, Invariant invariant);

}  // namespace ernstfall
