// undisturbed: resets come from boot ids; stops from DRBD's roles, the pods and systemd's journal.
#include "harness/analysis/verdict/undisturbed.h"

#include <algorithm>

#include "harness/analysis/verdict/pod_runs.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace undisturbed_check {
namespace {

constexpr std::string_view kUnitStopped =
    "9d1aaa27d60140bd96365438aad20286";  // systemd's message id

bool is_within(const Disturbance& step, TimeNs at) {
  return at > step.from && at < step.until;
}

void take_roles(Disturbance& step, const DrbdTimeline& drbd) {
  TimeNs newest = -1;
  for (const DrbdNodeTimeline& node : drbd.nodes)
    for (const RoleSegment& segment : node.segments)
      if (segment.primary() && segment.begin <= step.from &&
          std::min(segment.end, step.from) > newest) {
        newest = std::min(segment.end, step.from);
        step.server = node.node;
      }
  for (const DrbdNodeTimeline& node : drbd.nodes)
    for (const RoleSegment& segment : node.segments) {
      if (!is_within(step, segment.begin) || segment.role.empty()) continue;
      if (node.node == step.server && segment.role == "Secondary") step.server_stopped = true;
      if (node.node != step.server && segment.primary()) step.taken_over_by = node.node;
    }
}

void take_pods(Disturbance& step, const std::vector<PodRun>& pods) {
  for (const PodRun& pod : pods) {
    if (pod.begin > step.from || pod.end < step.from) continue;
    if (step.server.empty()) step.server = pod.node;
    if (pod.node == step.server && is_within(step, pod.ended_by)) step.server_stopped = true;
  }
}

void take_units(Disturbance& step, const Cluster& cluster,
                const std::vector<JournalLine>& journal) {
  for (const JournalLine& line : journal)
    if (line.node == step.server && line.id == kUnitStopped && is_within(step, line.arrived) &&
        cluster.service && contains(cluster.service->units, line.unit) && line.unit != step.unit)
      step.server_stopped = true;
}

// A change between two readings belongs to the last step before the second.
void take_resets(std::vector<Disturbance>& steps, const RunFacts& facts) {
  for (std::size_t i = 1; i < facts.boots.size(); ++i) {
    const BootsFact& before = facts.boots[i - 1];
    const BootsFact& after = facts.boots[i];
    Disturbance* last = nullptr;
    for (Disturbance& step : steps) {
      if (step.from > after.at) break;
      last = &step;
      if (step.from > before.at)
        step.resets_known = before.ids.contains(step.server) && after.ids.contains(step.server);
    }
    for (const auto& [node, id] : after.ids) {
      const auto restarts_it = [&, &name = node](const FaultFacts& fault) {
        return fault.node == name && loses_memory(fault.node_fate) && fault.effect_at > before.at &&
               fault.effect_at < after.at;
      };
      if (last != nullptr && before.ids.contains(node) && before.ids.at(node) != id &&
          std::ranges::none_of(facts.faults, restarts_it))
        add_once(last->reset, node);
    }
  }
}

CheckResult judge(const CheckContext& context) {
  const std::vector<Disturbance> steps = disturbances(context);
  if (steps.empty()) return unknown_because(Msg::rto_nothing);
  CheckResult result = pass_because({Msg::undisturbed_held, {CountValue{steps.size()}}});
  for (const Disturbance& step : steps) {
    const Verdict verdict = step.verdict();
    if (verdict == Verdict::pass) continue;
    const Text what = verdict == Verdict::fail ? step.harm() : Text(Msg::undisturbed_unknown);
    result.worsen(verdict, labelled(step.title(), what));
    result.evidence.push_back({step.from, step.title(), what});
  }
  return result;
}

}  // namespace
}  // namespace undisturbed_check

bool Disturbance::server_was_reset() const {
  return contains(reset, server);
}

Verdict Disturbance::verdict() const {
  if (may_give_way) return Verdict::pass;
  const bool may_stop =
      node == server && (traits.has(FaultTrait::node_restarts) || !taken_over_by.empty());
  if (server_was_reset() || (server_stopped && !may_stop)) return Verdict::fail;
  return resets_known ? Verdict::pass : Verdict::unknown;
}

Text Disturbance::title() const {
  const Text what(Msg::proof_fault, {unit.empty() ? fault : fault + " " + unit, node});
  return length_ms ? Text(Msg::undisturbed_for, {inner(what), DurationValue{*length_ms}}) : what;
}

Text Disturbance::harm() const {
  if (verdict() != Verdict::fail) return {};
  return {server_was_reset() ? Msg::undisturbed_reset : Msg::undisturbed_stopped, {server}};
}

std::vector<Disturbance> disturbances(const CheckContext& run) {
  using namespace undisturbed_check;
  const RunFacts& facts = run.facts;
  std::vector<Disturbance> steps;
  std::optional<int> last_step;
  for (const FaultFacts& fault : facts.faults) {
    if (!fault.effect_at || (fault.step && fault.step == last_step)) continue;
    last_step = fault.step;
    Disturbance& step = steps.emplace_back();
    step.fault = fault.fault;
    step.node = fault.node;
    step.traits = fault.traits;
    step.from = *fault.effect_at;
    if (const auto told = facts.series.steps.find(fault.step.value_or(-1));
        told != facts.series.steps.end()) {
      step.unit = told->second.unit;
      step.length_ms = told->second.length_ms;
    }
  }
  std::ranges::stable_sort(steps, {}, &Disturbance::from);
  const std::vector<PodRun> pods = service_pod_runs(run.history, facts).runs;
  const TimeNs end =
      facts.first_restore_at().value_or(facts.judged_until().value_or(facts.watched_until));
  for (std::size_t i = 0; i < steps.size(); ++i) {
    steps[i].until = i + 1 < steps.size() ? steps[i + 1].from : end;
    for (const OperatorFacts& back : facts.operator_steps)
      if (back.restore && is_within(steps[i], back.begin)) steps[i].until = back.begin;
    take_roles(steps[i], run.drbd);
    take_pods(steps[i], pods);
    take_units(steps[i], run.cluster, run.journal);
  }
  take_resets(steps, facts);
  return steps;
}

const CheckType kUndisturbed{
    .name = "undisturbed",
    .summary = "the node that serves was neither reset nor stopped, with expect.undisturbed",
    .applies = [](const Cluster&, const Scenario& scenario) { return scenario.expect.undisturbed; },
    .judge = undisturbed_check::judge,
    .needs_fault = false,
};

}  // namespace ernstfall
