// upgrade_trial: only a defect of the new version stops an upgrade. One before it leaves the answer open.
#include "harness/analysis/verdict/upgrade_trial.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {
namespace trial_check {
namespace {

struct StepKind {
  const char* name;
  std::optional<Msg> defect = {};
  bool is_downtime = false;
};
constexpr std::array<StepKind, 11> kSteps{{
    {"copy"},
    {"mount"},
    {"fetch"},
    {"old"},
    {"stock"},
    {"stop", {}, true},
    {"prepare", Msg::try_bad_prepare, true},
    {"new", Msg::try_bad_new, true},
    {"migration", Msg::try_bad_migration},
    {"contents", Msg::try_bad_contents},
    {"upload", Msg::try_bad_upload},
}};

// False at the first step that did not pass.
bool take_steps(TrialResult& result, const nlohmann::json& steps, const RunFacts& facts) {
  std::vector<StepKind> kinds(kSteps.begin(), kSteps.end());
  if (json_at(steps, {"generation", "verdict"}) == "fail") kinds = {{"generation"}};
  if (steps.contains("ahead")) kinds = {{"ahead", Msg::try_bad_new}};
  for (const StepKind& kind : kinds) {
    auto& step = result.steps.emplace_back(rehearsal_step(kind.name, json_at(steps, {kind.name})));
    if (step.verdict == Verdict::pass) continue;
    if (!steps.contains(kind.name) && facts.aborted) step.what = *facts.aborted;
    result.summary = {Msg::try_open, {inner(step.title), inner(step.what)}};
    if (step.verdict == Verdict::fail && kind.defect) {
      result.verdict = Verdict::fail;
      result.summary = {*kind.defect, {inner(step.what)}};
    }
    return false;
  }
  return true;
}

void go_ahead(TrialResult& result, const nlohmann::json& steps) {
  const auto took_ms = [&steps](const char* name) {
    return to_ms(json_integer_at(steps, {name, "took_ns"}).value_or(0));
  };
  double downtime_ms = 0;
  for (const StepKind& kind : kSteps)
    if (kind.is_downtime) downtime_ms += took_ms(kind.name);
  result.verdict = Verdict::pass;
  result.downtime_ms = downtime_ms;
  result.migration_ms = took_ms("migration");
  result.rollback =
      result.steps.emplace_back(rehearsal_step("rollback", json_at(steps, {"rollback"}))).verdict;
  // A trial of release 2.0.0 has no such step, and neither has one that was stopped before it.
  const RehearsalResult::Step cuts = rehearsal_step("cuts", json_at(steps, {"cuts"}));
  if (steps.contains("cuts")) result.power_cuts = result.steps.emplace_back(cuts).verdict;
  // The upgrade is not to blame for what the running version does too.
  if (cuts.verdict == Verdict::fail && json_at(steps, {"cuts", "old_fails"}) != true) {
    result.verdict = Verdict::fail;
    result.summary = {Msg::try_bad_cuts, {inner(cuts.what)}};
    result.downtime_ms.reset();
    return;
  }
  result.summary = passed_trial_text(result, {Msg::try_downtime, {DurationValue{downtime_ms}}});
  if (!result.all_users) result.notes.emplace_back(Msg::try_only_test_user);
  result.notes.emplace_back(Msg::try_limits);
}

CheckResult judge(const CheckContext& context) {
  if (!is_upgrade_trial(context.scenario)) return unknown_because(Msg::try_not_run);
  const TrialResult trial =
      judge_trial(context.history, context.facts, context.scenario.faults.front());
  return {{}, trial.verdict, trial.summary, {}};
}

}  // namespace
}  // namespace trial_check

TrialResult judge_trial(const History& history, const RunFacts& facts, const FaultStep& step) {
  TrialResult result;
  result.node = step.on;
  // A trial that ends at its first look has no fault.
  FaultFacts unmade;
  unmade.node = step.on;
  const nlohmann::json steps =
      rehearsal_steps(history, facts.faults.empty() ? unmade : facts.faults.front());
  result.not_tried = texts_of(json_at(steps, {"fetch"}), "not_tried");
  if (const auto fetch = rehearsal_step("fetch", json_at(steps, {"fetch"}));
      fetch.verdict == Verdict::pass)
    if (const Argv words = words_of(fetch.what.english());
        !words.empty() && matches_glob("*sha256:*", words.front()))
      result.image = words.front();
  result.all_users = json_at(steps, {"stock", "all_users"}) == true;
  read_into(json_at(steps, {"contents", "counts"}), result.counts);
  if (trial_check::take_steps(result, steps, facts)) trial_check::go_ahead(result, steps);
  if (result.verdict == Verdict::pass && facts.product == kOpenCloudProduct)
    result.notes.emplace_back(Msg::try_search_index);
  const Text& last = result.steps.back().what;
  if (result.verdict == Verdict::fail && last.has(Msg::try_lost) && !last.has(Msg::with_note))
    result.notes.emplace_back(Msg::try_names_hint);
  const auto setting = [&step](const char* name) {
    return param_of(*find_fault(step.fault), step, name).value_or(ParamValue()).text;
  };
  const bool was_stopped = facts.aborted && !steps.contains(result.steps.back().name);
  const bool has_limits = !contains(Argv{"ahead", "fetch", "cuts"}, result.steps.back().name);
  if (result.steps.back().verdict == Verdict::unknown && !was_stopped && has_limits)
    result.notes.push_back(
        {Msg::try_settings, {setting("room"), result.node, setting("start_max")}});
  return result;
}

Text passed_trial_text(const TrialResult& trial, const Text& downtime) {
  constexpr double kNoticeableMigrationMs = 3000;
  std::vector<Text> all{trial.all_users ? Msg::try_works : Msg::try_works_for_one, downtime};
  if (const double migration_ms = trial.migration_ms.value_or(0);
      migration_ms >= kNoticeableMigrationMs)
    all.push_back({Msg::try_leave_running, {DurationValue{migration_ms}}});
  all.emplace_back(trial.rollback == Verdict::pass   ? Msg::try_way_back
                   : trial.rollback == Verdict::fail ? Msg::try_no_way_back
                                                     : Msg::try_way_back_open);
  if (trial.power_cuts == Verdict::fail) all.emplace_back(Msg::try_both_fail_cuts);
  if (!trial.not_tried.empty()) all.push_back({Msg::try_not_tried, {join(trial.not_tried, ", ")}});
  return sentences(all);
}

std::vector<Text> trial_caveats(const TrialResult& trial) {
  std::vector<Text> caveats;
  if (trial.verdict != Verdict::pass) return caveats;
  if (trial.rollback != Verdict::pass) caveats.emplace_back(Msg::gate_needs_backup);
  if (trial.power_cuts == Verdict::fail) caveats.emplace_back(Msg::gate_fails_cuts);
  if (trial.power_cuts == Verdict::unknown) caveats.emplace_back(Msg::gate_no_cuts);
  if (!trial.all_users) caveats.emplace_back(Msg::gate_one_user);
  return caveats;
}

const CheckType kUpgradeTrial{
    .name = "new-version",
    .summary = "a new version starts on a copy of the data, and keeps every file",
    .applies = [](const Cluster&, const Scenario& scenario) { return is_upgrade_trial(scenario); },
    .judge = trial_check::judge,
};

}  // namespace ernstfall
