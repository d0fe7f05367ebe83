// everyday: sorts runs by what their scenario does, and reads their checks.
#include "harness/analysis/assess/everyday.h"

#include <algorithm>
#include <array>

#include "harness/analysis/assess/rules.h"
#include "harness/analysis/verdict/catalog.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace everyday {
namespace {

constexpr std::array<EverydayEntry, 7> kEvents{{
    {EverydayKind::line_drops, "line-drops", Msg::day_line_drops,
     "a `sweep` that cuts off a node with role drbd-secondary", true, true},
    {EverydayKind::reboots, "reboots", Msg::day_reboots, "a restart `for_each: node`", true, false},
    {EverydayKind::daemon_restarts, "daemon-restarts", Msg::day_daemon_restarts,
     "`unit.restart` `for_each: daemon`", true, false},
    {EverydayKind::large_upload, "large-upload", Msg::day_large_upload, "`service.large-upload`",
     true, false},
    {EverydayKind::primary_cuts, "primary-cuts", Msg::day_primary_cuts,
     "`expect.recovers`, and a `sweep` that cuts off the node with role drbd-primary", true, true},
    {EverydayKind::third_member_cuts, "third-member-cuts", Msg::day_third_member_cuts,
     "`expect.recovers`, and a `sweep` that cuts off a node without data", true, true},
    {EverydayKind::standby_away, "standby-away", Msg::day_standby_away,
     "a node with role drbd-secondary is switched off, then another restarts; shown, not judged",
     false, true},
}};

bool does(const FaultStep& step, const FaultTraits& traits) {
  const FaultType* type = find_fault(step.fault);
  return type != nullptr && type->traits.has_any(traits);
}

bool is_standby(const Node& node) {
  return node.has_role("drbd-secondary");
}
bool is_primary(const Node& node) {
  return node.has_role("drbd-primary");
}
bool is_third(const Node& node) {
  return !node.has_copy();
}

bool hits(const FaultStep& step, const Cluster& cluster, bool (*is_meant)(const Node&)) {
  const auto selector = parse_selector(step.on, cluster);
  return selector && std::ranges::all_of(selector->candidates, [&](const std::string& name) {
           const Node* node = cluster.find_node(name);
           return node != nullptr && is_meant(*node);
         });
}

// The worst of the checks that the rule reads.
const CheckResult* check_of(const RunRow& run) {
  if (const CheckResult* volume = run.check(kOnVolume);
      volume != nullptr && volume->verdict == Verdict::fail)
    return volume;
  const CheckResult* worst = run.check(kUndisturbed);
  if (!run.made_with->scenario.expect.recovers) return worst;
  for (const CheckType* type : {&kRecovers, &kRto, &kOnVolume}) {
    const CheckResult* check = run.check(*type);
    if (check != nullptr && (worst == nullptr || check->verdict > worst->verdict)) worst = check;
  }
  return worst;
}

// It ran to its end, and the resets are known; whatever its other checks say.
bool shows_event(const RunRow& run) {
  const CheckResult* check = check_of(run);
  if (check == nullptr || check->verdict == Verdict::unknown) return false;
  return check->verdict == Verdict::fail ||
         (run.aborted.empty() && !run.is_cut && run.blind.empty());
}

Text title_of(const RunRow& run) {
  const auto kind = everyday_kind(run);
  return kind ? Text(everyday_entry(*kind).title) : Text(run.scenario);
}

void keep_longer(OutageValue& longest, const OutageValue& other) {
  if (likely_ms(other) > likely_ms(longest)) longest = other;
}

void add_run(EverydayResult& result, const RunRow& run) {
  result.lost += run.rpo.unusable();
  for (const StepCost& step : run.impacts) {
    ++result.steps;
    keep_longer(result.downloads, step.downloads);
    keep_longer(result.uploads, step.uploads);
    for (const std::string& node : step.reset) ++result.resets[node];
    if (result.harm.empty()) result.harm = step.harm;
  }
  if (result.harm.empty() && has_disturbed(run)) result.harm = check_of(run)->message;
}

}  // namespace
}  // namespace everyday

std::span<const EverydayEntry> everyday_events() {
  return everyday::kEvents;
}

const EverydayEntry& everyday_entry(EverydayKind kind) {
  return everyday::kEvents.at(static_cast<std::size_t>(kind));
}

std::vector<EverydayKind> everyday_events_of(const Cluster& cluster) {
  std::vector<EverydayKind> kinds;
  for (const EverydayEntry& entry : everyday_events())
    if (!entry.needs_standby || !is_moving_pod(cluster)) kinds.push_back(entry.kind);
  if (std::ranges::none_of(cluster.nodes, everyday::is_third))
    std::erase(kinds, EverydayKind::third_member_cuts);
  return kinds;
}

std::optional<EverydayKind> everyday_kind(const RunRow& run) {
  using namespace everyday;
  const std::vector<FaultStep>& steps = run.made_with->scenario.faults;
  if (steps.empty() || steps.size() > 2) return std::nullopt;
  const FaultStep& step = steps.front();
  const Expectations& expect = run.made_with->scenario.expect;
  const bool cuts = step.sweep && does(step, {FaultTrait::node_isolated});
  if (cuts && expect.recovers && hits(step, run.made_with->cluster, is_primary))
    return EverydayKind::primary_cuts;
  if (!expect.undisturbed) return std::nullopt;
  if (cuts && expect.recovers && hits(step, run.made_with->cluster, is_third))
    return EverydayKind::third_member_cuts;
  if (steps.size() == 2) {
    const bool is_away =
        does(step, {FaultTrait::node_dies}) && hits(step, run.made_with->cluster, is_standby);
    if (is_away && does(steps.back(), {FaultTrait::node_restarts}))
      return EverydayKind::standby_away;
    return std::nullopt;
  }
  if (cuts && hits(step, run.made_with->cluster, is_standby)) return EverydayKind::line_drops;
  if (step.for_each == ForEach::node && does(step, {FaultTrait::node_restarts}))
    return EverydayKind::reboots;
  if (step.for_each == ForEach::daemon && does(step, {FaultTrait::unit_restarted}))
    return EverydayKind::daemon_restarts;
  if (does(step, {FaultTrait::large_upload})) return EverydayKind::large_upload;
  return std::nullopt;
}

bool has_disturbed(const RunRow& run) {
  const CheckResult* check = everyday::check_of(run);
  return check != nullptr && check->verdict == Verdict::fail &&
         (run.made_with->scenario.faults.size() == 1 || check->name == kOnVolume.name);
}

std::vector<EverydayResult> everyday_results(const Rows& readable, const Cluster& cluster) {
  std::vector<EverydayResult> results;
  for (const EverydayKind kind : everyday_events_of(cluster)) {
    EverydayResult& result = results.emplace_back(EverydayResult{kind});
    result.runs = where(readable, [kind](const Row& run) {
      return everyday_kind(*run) == kind && everyday::shows_event(*run);
    });
    for (const Row& run : result.runs) everyday::add_run(result, *run);
  }
  return results;
}

RuleResult judge_everyday(const std::vector<EverydayResult>& results, const Rows& readable) {
  RuleResult rule{AssessRule::everyday, Verdict::pass, {}};
  const auto add_check = [&rule](Verdict verdict, const Row& run) {
    rule.add({verdict, labelled(everyday::title_of(*run), everyday::check_of(*run)->message), run});
  };
  for (const Row& run : readable)
    if (has_disturbed(*run)) add_check(Verdict::fail, run);
  for (const EverydayResult& result : results) {
    const EverydayEntry& entry = everyday_entry(result.kind);
    if (!entry.is_judged) continue;
    for (const Row& run : result.runs)
      if (!has_disturbed(*run)) add_check(Verdict::pass, run);
    if (!result.runs.empty()) continue;
    const bool ended_badly = std::ranges::any_of(readable, [&entry](const Row& run) {
      return run->may_hide && everyday_kind(*run) == entry.kind;
    });
    rule.add({Verdict::unknown,
              {ended_badly ? Msg::evidence_left_out : Msg::evidence_no_run,
               {std::vector<Text>{entry.title}}}});
  }
  return rule;
}

}  // namespace ernstfall
