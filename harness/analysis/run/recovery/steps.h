// steps: the steps of a recovery, each with the event that proves it and bounds on its time.
//
// To add one, define a StepType in this folder, then declare and list it below. The timeline, the
// phase table, `compare` and the advice use its properties, never its name.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/nodes_ready.h"

namespace ernstfall {

struct RecoveryInput {
  const CheckContext& whole;
  const RtoMeasurement& rto;  // the outage whose steps are sought
  // The recorded settings, so that a phase can show the value that governs it.
  const Environment& settings;
  const PathCause* path = nullptr;
  const History& history = whole.history;
  const Cluster& cluster = whole.cluster;
  const Scenario& scenario = whole.scenario;
  const RunFacts& facts = whole.facts;
  const DrbdTimeline& drbd = whole.drbd;
};

struct StepSearch {
  const RecoveryInput& run;
  // The search starts here: at the fault's earliest possible effect, or the outage's.
  TimeNs effect = 0;
  // The steps found so far, in the order of step::kAll.
  std::vector<Milestone> before = {};

  const Milestone* found(const StepType& step) const;
  // When users were served again; none: they were never cut off, or never served again.
  std::optional<TimeNs> answered_at() const {
    return run.rto.outage ? run.rto.outage->ended_by : std::nullopt;
  }
};

struct StepType {
  std::string_view name;  // in result.json: never changes
  Msg words;              // "noticed by DRBD"
  // What users waited for until then, {0} being the node: "Of the outage 30 s were ...". None:
  // "waiting until" and its words.
  std::optional<Msg> waited_for = {};
  // A step of every recovery: its moment, or why it is not known.
  FoundStep (*find)(const StepSearch&) = nullptr;
  // Or something that happens in some recoveries, and explains how long they took.
  std::vector<Milestone> (*happened)(const StepSearch&) = nullptr;
  // The setting that determines how long it takes to reach this step, if one is known.
  Text (*governed_by)(const RecoveryInput&) = nullptr;
};

namespace step {
extern const StepType kBaseline;  // the phase before the fault, not a recovery step
extern const StepType kEffect, kFirstFailure, kDrbd, kKubernetes, kEvicted, kPromoted, kMounted,
    kStarted, kAnswers, kStable, kRedundant, kOperatorBegins, kOperatorDone, kPowerBack,
    kNodeReachable, kLabelled, kScheduled, kHopBack, kPathWhole, kResponds, kRepairBegins,
    kProtected;

// In the expected order.
inline constexpr std::array kAll{
    &kEffect,       &kFirstFailure, &kDrbd,          &kKubernetes, &kEvicted,   &kPromoted,
    &kMounted,      &kStarted,      &kAnswers,       &kStable,     &kRedundant, &kOperatorBegins,
    &kOperatorDone, &kPowerBack,    &kNodeReachable, &kLabelled,   &kScheduled, &kHopBack,
    &kPathWhole,    &kResponds,     &kRepairBegins,  &kProtected};
}  // namespace step

// The service stayed up, and answered again once the fault was undone.
bool waited_for_undo(const RecoveryInput& run);
// When the fault took effect, if it did.
std::optional<Milestone> effect_of(const RunFacts& facts);
// When the fault's node booted although the fault did not make it do so.
std::optional<TimeNs> reset_during(const FaultFacts& fault, const std::vector<JournalLine>& lines);
// When a node that fell silent after `since` answered again.
std::optional<Milestone> reachable_again(const History& history, const std::string& node,
                                         TimeNs since);

// Every copy is current again. Unlike step::kRedundant, it does not wait for Kubernetes' nodes.
FoundStep replicas_whole_again(const StepSearch& search);
// The step `mounted` is the last mount before users were back, which may be that of a failback.
std::optional<TimeNs> first_mount_after(const RecoveryInput& input, TimeNs after);

// A step the API reported at that time.
Milestone told(const StepType& type, TimeNs at, Text proof, const std::string& node);

// The fault took down the API server, so it notices nothing.
bool lost_its_api(const StepSearch& search);
std::optional<Milestone> node_not_ready(const StepSearch& search);
// Termination of a service pod, or of a pod on a lost node.
std::optional<Milestone> pod_told_to_end(const StepSearch& search);
// Users were still cut off well after every pod on their path was Ready.
bool outlasted_its_pods(const StepSearch& search);
// The health page's first answer after the service was started, if users were still cut off well
// after it.
std::optional<Milestone> page_answers_early(const StepSearch& search);
// The last node that was missing is Ready again.
FoundStep nodes_ready_again(const StepSearch& search);
// The last pod of the service that had begun to run by `until`.
std::optional<Milestone> pod_runs(const StepSearch& search, TimeNs after,
                                  std::optional<TimeNs> until);

}  // namespace ernstfall
