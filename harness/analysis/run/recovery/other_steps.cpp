// other_steps: what happens in some recoveries only, and explains how long they took: a person who
// acts, power that comes back, a node that starts.
#include <algorithm>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

std::vector<Milestone> operator_begins(const StepSearch& search) {
  for (const OperatorFacts& fact : search.run.facts.operator_steps)
    if (!fact.restore)
      return {{&step::kOperatorBegins,
               fact.begin,
               fact.begin,
               fact.begin,
               {Msg::proof_first_step, {fact.step}}}};
  return {};
}

std::vector<Milestone> operator_done(const StepSearch& search) {
  const OperatorFacts* last = nullptr;
  const bool fails_back = search.run.rto.followed == OutageOrigin::failback;
  for (const OperatorFacts& fact : search.run.facts.operator_steps)
    if (fact.restore == fails_back && (!fails_back || fact.begin < search.answered_at()))
      last = &fact;
  if (last == nullptr || !last->end) return {};
  const Msg proof = last->failed ? Msg::proof_last_step_failed : Msg::proof_last_step;
  return {{&step::kOperatorDone, *last->end, *last->end, *last->end, {proof, {last->step}}}};
}

std::vector<Milestone> repair_begins(const StepSearch& search) {
  const RtoMeasurement& rto = search.run.rto;
  if (rto.recovered_by != RecoveredBy::repair || !rto.ended_by_test_at) return {};
  const TimeNs at = *rto.ended_by_test_at;
  return {{&step::kRepairBegins, at, at, at, Msg::proof_repair}};
}

std::vector<Milestone> users_protected(const StepSearch& search) {
  std::vector<Milestone> found;
  // The cut for which they were held back may have come only later.
  if (!search.run.facts.is_confirmed_so_far()) return found;
  for (const Event& event : search.run.history.events)
    if (event.kind == kinds::kProtected)
      found.push_back({&step::kProtected, event.at, event.at, event.at, Msg::proof_protected});
  return found;
}

std::vector<Milestone> power_back(const StepSearch& search) {
  std::vector<Milestone> found;
  for (const FaultFacts& fault : search.run.facts.faults)
    if (const auto at = fault.undo_begin_at; at && fault.node_fate == NodeFate::off) {
      const bool is_crash = fault.traits.has(FaultTrait::timed_crash);
      const Text proof(is_crash ? Msg::proof_crash_ends : Msg::proof_power_on, {fault.node});
      found.push_back({&step::kPowerBack, *at, *at, *at, proof});
    }
  return found;
}

std::vector<Milestone> node_reachable(const StepSearch& search) {
  std::vector<Milestone> found;
  const std::vector<FaultFacts>& faults = search.run.facts.faults;
  for (const FaultFacts& fault : faults) {
    // A ping that is lost on a slow link does not make its node one that had to start.
    if (!fault.traits.has_any(kFailureTraits) && main_fault(faults).traits.has_any(kFailureTraits))
      continue;
    if (auto back = reachable_again(search.run.history, fault.node,
                                    fault.effect_at.value_or(search.effect)))
      found.push_back(std::move(*back));
  }
  return found;
}

Text hold_of(const RecoveryInput& run) {
  if (run.scenario.faults.empty()) return {};
  Nanos hold = run.scenario.faults.front().hold;
  // Waiting for a failover or a runbook lengthens it.
  if (!run.facts.faults.empty()) {
    const FaultFacts& fault = main_fault(run.facts.faults);
    if (const FaultStep* step = find_by(run.scenario.faults, &FaultStep::fault, fault.fault))
      hold = step->hold;
    if (fault.confirmed_at && fault.undo_begin_at)
      hold = std::max<Nanos>(hold, std::chrono::floor<std::chrono::seconds>(
                                       Nanos(*fault.undo_begin_at - *fault.confirmed_at)));
  }
  return {Msg::gov_hold, {duration_value(hold)}};
}

// A node that was only cut off answers as soon as the fault ends, unless it was reset.
bool a_node_started(const RecoveryInput& run) {
  return std::ranges::any_of(run.facts.faults, [&run](const FaultFacts& fault) {
    return loses_memory(fault.node_fate) || reset_during(fault, run.whole.journal);
  });
}

}  // namespace

std::optional<TimeNs> reset_during(const FaultFacts& fault, const std::vector<JournalLine>& lines) {
  if (!fault.confirmed_at || !fault.undo_begin_at || loses_memory(fault.node_fate))
    return std::nullopt;
  for (const TimeNs boot : boots_of(fault.node, lines))
    if (boot > *fault.confirmed_at && boot < *fault.undo_begin_at) return boot;
  return std::nullopt;
}

std::optional<Milestone> reachable_again(const History& history, const std::string& node,
                                         TimeNs since) {
  std::optional<Milestone> back;
  TimeNs last_bad = since;
  bool away = false;
  for (const Sample& sample : history.samples) {
    if (sample.source >= history.sources.size()) continue;
    const Source& source = history.sources[sample.source];
    if (source.kind != kNodeReach.name || source.node != node || sample.scheduled < since) continue;
    if (sample.outcome == Outcome::missed) continue;
    if (!is_available(sample.outcome)) {
      away = true;
      last_bad = std::max(last_bad, sample.started);
    } else if (away && !back) {
      back = Milestone{&step::kNodeReachable,
                       sample.ended,
                       std::min(last_bad, sample.ended),
                       sample.ended,
                       {Msg::proof_answers_again, {source.name}},
                       node};
    }
  }
  return back;
}

const StepType step::kOperatorBegins{
    .name = "operator begins",
    .words = Msg::step_operator_begins,
    .waited_for = Msg::wait_reaction,
    .happened = operator_begins,
    .governed_by = [](const RecoveryInput& run) -> Text {
      if (!run.scenario.attended) return {};
      return {Msg::gov_reaction, {duration_value(run.scenario.attended->reaction)}};
    },
};

const StepType step::kOperatorDone{
    .name = "operator done",
    .words = Msg::step_operator_done,
    .waited_for = Msg::wait_steps,
    .happened = operator_done,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_runbook; },
};

const StepType step::kRepairBegins{
    .name = "repair begins",
    .words = Msg::step_repair_begins,
    .happened = repair_begins,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_repair_after; },
};

const StepType step::kProtected{
    .name = "users protected",
    .words = Msg::step_protected,
    .waited_for = Msg::wait_protection,
    .happened = users_protected,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_protection; },
};

const StepType step::kPowerBack{
    .name = "power back",
    .words = Msg::step_power_back,
    .waited_for = Msg::wait_power,
    .happened = power_back,
    .governed_by = [](const RecoveryInput& run) -> Text { return hold_of(run); },
};

const StepType step::kNodeReachable{
    .name = "node reachable",
    .words = Msg::step_reachable,
    .waited_for = Msg::wait_node,
    .happened = node_reachable,
    .governed_by = [](const RecoveryInput& run) -> Text {
      return a_node_started(run) ? Text(Msg::gov_node_start) : hold_of(run);
    },
};

}  // namespace ernstfall
