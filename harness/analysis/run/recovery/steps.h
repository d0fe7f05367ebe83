// steps: the steps of a recovery, each with the event that proves it and bounds on its time.
//
// To add one, define a StepType in this folder, then declare and list it below. The timeline, the
// phase table, `compare` and the advice use its properties, never its name.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/run/path/result.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/node_time.h"
#include "harness/analysis/verdict/rto.h"
#include "harness/analysis/verdict/run_facts.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct StepType;

struct Milestone {
  const StepType* step = nullptr;
  TimeNs at = 0;     // the time of the proof, which reports use
  TimeNs lower = 0;  // it happened between these
  TimeNs upper = 0;
  Text proof = {};
  std::string node = {};  // where; empty: not about one node
  Text governed_by = {};  // overrides the step's own, where that depends on the proof
};

// A milestone, or why there is none.
struct FoundStep {
  std::optional<Milestone> milestone;
  Text gap;
};

struct RecoveryInput {
  const History& history;
  const Cluster& cluster;
  const Scenario& scenario;
  const RunFacts& facts;
  const DrbdTimeline& drbd;
  const RtoMeasurement& rto;  // the outage whose steps are sought
  const NodeTimes& times;
  const std::vector<JournalLine>& journal;
  // The recorded settings, so that a phase can show the value that governs it.
  const std::map<std::string, std::string>& settings;
  const PathCause* path = nullptr;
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

}  // namespace ernstfall
