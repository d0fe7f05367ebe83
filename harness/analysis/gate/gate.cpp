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
  const Text nothing_run = gate.trial_folder.empty() ? Msg::gate_nothing_run : Text();
  if (gate.check.may_be_tested() == LintOutcome::State::found)
    return {Verdict::fail, sentences(Msg::gate_not_now, nothing_run)};
  if (gate.check.may_be_tested() == LintOutcome::State::unknown)
    return {Verdict::unknown, sentences(Msg::gate_not_asked, nothing_run)};
  return {};
}

GatePart part_of_rollout(const LintReport& check) {
  if (check.verdict() == check.may_be_tested()) return {};
  if (check.verdict() == LintOutcome::State::unknown)
    return {Verdict::unknown, Msg::gate_rollout_unknown};
  return {Verdict::fail, check.rollout.empty() ? Msg::gate_rollout_bad : Msg::roll_only_so};
}

// Whoever has a backup can go on, so the commands of the rollout stay; a script must not.
GatePart part_of_rollback(const GateReport& gate) {
  const bool has_failed =
      gate.trial && gate.trial->verdict == Verdict::pass && gate.trial->rollback == Verdict::fail;
  return has_failed ? GatePart{Verdict::fail, Msg::gate_no_way_back} : GatePart();
}

GatePart part_of_trial(const GateReport& gate) {
  if (!gate.trial) return {};
  if (gate.trial->verdict != Verdict::pass || gate.check.rollout.empty())
    return {gate.trial->verdict, gate.trial->summary};
  return {Verdict::pass, passed_trial_text(*gate.trial, gate.check.rollout.summary)};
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

GatePart part_of_failures(const GateScenario& one) {
  if (!one.broken_invariants.empty())
    return {Verdict::fail, {Msg::gate_unsafe, {one.name, join(one.broken_invariants, ", ")}}};
  if (!one.newly_failed.empty())
    return {Verdict::unknown,
            {one.before.empty() ? Msg::gate_fails_alone : Msg::gate_fails_newly,
             {one.name, join(one.newly_failed, ", ")}}};
  if (one.awaits_repeat) return {Verdict::unknown, {Msg::gate_awaits_repeat, {one.name}}};
  return {};
}

// Neither a check nor runs from before any change are a test of an upgrade.
GatePart part_of_evidence(const GateReport& gate) {
  const GatePlan& plan = gate.plan;
  const bool has_comparison = std::ranges::any_of(
      plan.scenarios, [&plan](const GateScenario& one) { return is_compared(one, plan); });
  if (gate.trial || !gate.may_be_tested() || gate.rehearsal.state == RehearsalState::due) return {};
  if (gate.rehearsal.state != RehearsalState::made && gate.faults_made == 0 &&
      (plan.changes.empty() || !has_comparison))
    return {Verdict::unknown, Msg::gate_untested};
  if (plan.changes.empty())
    return {Verdict::pass, gate.check.rollout.empty() ? Text() : Msg::gate_one_node};
  return {Verdict::pass,
          {Msg::gate_changed, {CountValue{plan.changes.size()}, UtcValue{plan.since_utc}}}};
}

// In the order in which a gate makes them.
std::vector<GatePart> tests_before_faults(const GateReport& gate) {
  return {part_of_check(gate), part_of_trial(gate), part_of_rehearsal(gate.rehearsal)};
}

// A failure under a fault is the worst news, so it leads.
std::vector<GatePart> all_tests(const GateReport& gate) {
  std::vector<GatePart> parts = pluck(gate.plan.scenarios, part_of_failures);
  std::ranges::copy(tests_before_faults(gate), std::back_inserter(parts));
  parts.push_back(part_of_faults(gate));
  parts.push_back(part_of_evidence(gate));
  return parts;
}

Verdict worst_of_parts(const std::vector<GatePart>& parts) {
  Verdict worst = Verdict::pass;
  for (const GatePart& part : parts) worst = merge(worst, part.verdict);
  return worst;
}

// The reason of a test may end with a clause or a quoted log, and further sentences follow it.
Text with_full_stop(Text why) {
  if (!why.empty() && !why.english().ends_with('.')) why += Text(std::string("."));
  return why;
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
  if (gate.outcome != Verdict::pass && gate.check.rollout.empty()) return caveats;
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
  const auto is_unsafe = [](const GateScenario& one) { return !one.broken_invariants.empty(); };
  return worst_of_parts(tests_before_faults(*this)) != Verdict::pass ||
         std::ranges::any_of(plan.scenarios, is_unsafe) ||
         (check.verdict() != LintOutcome::State::passed && check.rollout.empty());
}

void judge_gate(GateReport& gate) {
  const Verdict tested = worst_of_parts(all_tests(gate));
  if (tested != Verdict::pass) gate.check.rollout = {};
  std::vector<GatePart> tests = all_tests(gate);
  std::erase_if(tests, [tested](const GatePart& part) { return part.verdict != tested; });
  const GatePart rollout = part_of_rollout(gate.check);
  const GatePart rollback = part_of_rollback(gate);
  gate.outcome = worst_of_parts({{tested}, rollout, rollback});
  Text why;
  for (const GatePart& part : tests) why = sentences(why, with_full_stop(part.why));
  gate.why = tested == Verdict::fail ? sentences(why, rollout.why)
                                     : sentences({rollback.why, rollout.why, why});
  gate.caveats = caveats_of(gate);
}

}  // namespace ernstfall
