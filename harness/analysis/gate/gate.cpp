// gate: each part gives its verdict with a sentence, and the worst of them decides.
#include "harness/analysis/gate/gate.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using RehearsalState = GateRehearsal::State;

struct GatePart {
  Verdict verdict = Verdict::pass;
  Text why = {};
};

GatePart part_of_check(const GateReport& gate) {
  const bool has_run = !gate.trial_folder.empty();
  if (gate.check.verdict() == LintOutcome::State::found)
    return {Verdict::fail, sentences(Msg::gate_not_now, has_run ? Text() : Msg::gate_nothing_run)};
  if (gate.check.verdict() == LintOutcome::State::unknown)
    return {Verdict::unknown,
            sentences(Msg::gate_not_asked, has_run ? Text() : Msg::gate_nothing_run)};
  return {};
}

GatePart part_of_trial(const GateReport& gate) {
  return gate.trial ? GatePart{gate.trial->verdict, gate.trial->summary} : GatePart{};
}

GatePart part_of_rehearsal(const GateRehearsal& rehearsal) {
  if (rehearsal.state == RehearsalState::due)
    return {Verdict::unknown, Msg::gate_not_rehearsed_yet};
  if (rehearsal.state != RehearsalState::made && rehearsal.state != RehearsalState::earlier)
    return {};
  if (rehearsal.verdict != Verdict::pass)
    return {
        rehearsal.verdict,
        {rehearsal.verdict == Verdict::fail ? Msg::gate_rehearsal_failed : Msg::gate_rehearsal_open,
         {inner(rehearsal.why)}}};
  return {Verdict::pass, rehearsal.state == RehearsalState::made ? Msg::gate_rehearsed : Text()};
}

bool is_compared(const GateScenario& scenario, const GatePlan& plan) {
  return scenario.is_wanted && scenario.has_base(plan.repeats);
}

// A regression counts wherever it shows. Only the wanted scenarios have to rule one out.
GatePart part_of_faults(const GateReport& gate) {
  if (gate.comparison && gate.comparison->outcome == Verdict::fail)
    return {Verdict::fail, Msg::gate_worse};
  if (gate.plan.next_missing()) return {Verdict::unknown, Msg::gate_too_few};
  GatePart part;
  for (const GateScenario& scenario : gate.plan.scenarios) {
    if (!is_compared(scenario, gate.plan)) continue;
    const ScenarioComparison* compared =
        gate.comparison
            ? find_by(gate.comparison->scenarios, &ScenarioComparison::scenario, scenario.name)
            : nullptr;
    if (compared == nullptr || compared->outcome != Verdict::pass)
      return {Verdict::unknown, Msg::gate_not_enough};
    part.why = Msg::gate_as_good;
  }
  return part;
}

// Neither a check nor runs from before any change are a test of an upgrade.
GatePart part_of_evidence(const GateReport& gate) {
  const GatePlan& plan = gate.plan;
  const bool has_comparison = std::ranges::any_of(
      plan.scenarios, [&plan](const GateScenario& one) { return is_compared(one, plan); });
  if (gate.trial) return {};
  if (gate.rehearsal.state != RehearsalState::made && gate.faults_made == 0 &&
      (plan.changes.empty() || !has_comparison))
    return {Verdict::unknown, Msg::gate_untested};
  if (plan.changes.empty()) return {Verdict::pass, Msg::gate_one_node};
  return {Verdict::pass,
          {Msg::gate_changed, {CountValue{plan.changes.size()}, UtcValue{plan.since_utc}}}};
}

// In the order in which a gate finds them out.
std::vector<GatePart> parts_before_faults(const GateReport& gate) {
  return {part_of_check(gate), part_of_trial(gate), part_of_rehearsal(gate.rehearsal)};
}

std::vector<Text> caveats_of(const GateReport& gate) {
  const GatePlan& plan = gate.plan;
  std::vector<Text> caveats = gate.trial ? trial_caveats(*gate.trial) : std::vector<Text>();
  const auto names = [&plan](const auto& holds) {
    return join(pluck(where(plan.scenarios, holds), &GateScenario::name), ", ");
  };
  if (const std::string now = names([](const GateScenario& one) { return one.violated_now > 0; });
      !now.empty())
    caveats.push_back({Msg::gate_violated, {now}});
  if (const std::string before = names(
          [](const GateScenario& one) { return one.violated_before > 0 && one.violated_now == 0; });
      !before.empty())
    caveats.push_back({Msg::gate_violated_before, {before}});
  if (gate.outcome != Verdict::pass) return caveats;
  if (gate.rehearsal.state == RehearsalState::refused)
    caveats.emplace_back(Msg::gate_not_rehearsed);
  if (!gate.trial && plan.changes.empty()) caveats.emplace_back(Msg::gate_no_upgrade_tested);
  if (const std::string alone = names(
          [&plan](const GateScenario& one) { return one.is_wanted && !is_compared(one, plan); });
      !alone.empty() && !plan.changes.empty())
    caveats.push_back({Msg::gate_not_compared, {alone}});
  return caveats;
}

}  // namespace

bool GateReport::is_held() const {
  return std::ranges::any_of(parts_before_faults(*this),
                             [](const GatePart& part) { return part.verdict != Verdict::pass; });
}

void judge_gate(GateReport& gate) {
  std::vector<GatePart> parts = parts_before_faults(gate);
  parts.push_back(part_of_faults(gate));
  parts.push_back(part_of_evidence(gate));
  gate.outcome = Verdict::pass;
  for (const GatePart& part : parts) gate.outcome = merge(gate.outcome, part.verdict);
  std::erase_if(parts, [&gate](const GatePart& part) { return part.verdict != gate.outcome; });
  // What is left open is the reason why the later parts have not run.
  if (gate.outcome == Verdict::unknown) parts.resize(1);
  gate.why = {};
  for (const GatePart& part : parts) gate.why = sentences(gate.why, part.why);
  gate.caveats = caveats_of(gate);
}

}  // namespace ernstfall
