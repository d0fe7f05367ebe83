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
const CheckResult* check_of(const AssessedRun& run) {
  const RunReport& report = run.run.report;
  const Expectations& expect = run.scenario.expect;
  if (const CheckResult* off = failed_check(report, kOnVolume)) return off;
  const CheckResult* worst = find_by(report.checks, &CheckResult::name, kUndisturbed.name);
  if (!expect.recovers) return worst;
  for (const CheckType* type : {&kRecovers, &kRto, &kOnVolume}) {
    const CheckResult* check = find_by(report.checks, &CheckResult::name, type->name);
    if (check != nullptr && (worst == nullptr || check->verdict > worst->verdict)) worst = check;
  }
  return worst;
}

Text title_of(const AssessedRun& run) {
  const auto kind = everyday_kind(run);
  return kind ? Text(everyday_entry(*kind).title) : Text(run.run.report.scenario);
}

void keep_longer(OutageValue& longest, const OutageValue& other) {
  if (likely_ms(other) > likely_ms(longest)) longest = other;
}

void add_run(EverydayResult& result, const AssessedRun& run) {
  result.runs.push_back(ref_of(run));
  result.lost += run.run.report.rpo.unusable();
  for (const Impact& step : run.run.report.impacts) {
    ++result.steps;
    keep_longer(result.downloads, step.downloads);
    keep_longer(result.uploads, step.uploads);
    for (const std::string& node : step.reset) ++result.resets[node];
    if (result.harm.empty()) result.harm = step.harm();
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

std::optional<EverydayKind> everyday_kind(const AssessedRun& run) {
  using namespace everyday;
  const std::vector<FaultStep>& steps = run.scenario.faults;
  if (steps.empty() || steps.size() > 2) return std::nullopt;
  const FaultStep& step = steps.front();
  const Expectations& expect = run.scenario.expect;
  const bool cuts = step.sweep && does(step, {FaultTrait::node_isolated});
  if (cuts && expect.recovers && hits(step, run.cluster, is_primary))
    return EverydayKind::primary_cuts;
  if (!expect.undisturbed) return std::nullopt;
  if (cuts && expect.recovers && hits(step, run.cluster, is_third))
    return EverydayKind::third_member_cuts;
  if (steps.size() == 2) {
    const bool is_away = does(step, {FaultTrait::node_dies}) && hits(step, run.cluster, is_standby);
    if (is_away && does(steps.back(), {FaultTrait::node_restarts}))
      return EverydayKind::standby_away;
    return std::nullopt;
  }
  if (cuts && hits(step, run.cluster, is_standby)) return EverydayKind::line_drops;
  if (step.for_each == ForEach::node && does(step, {FaultTrait::node_restarts}))
    return EverydayKind::reboots;
  if (step.for_each == ForEach::daemon && does(step, {FaultTrait::unit_restarted}))
    return EverydayKind::daemon_restarts;
  if (does(step, {FaultTrait::large_upload})) return EverydayKind::large_upload;
  return std::nullopt;
}

bool shows_everyday_event(const AssessedRun& run) {
  const CheckResult* check = everyday::check_of(run);
  if (check == nullptr || check->verdict == Verdict::unknown) return false;
  const RunReport& report = run.run.report;
  return check->verdict == Verdict::fail ||
         (report.aborted.empty() && !report.history_truncated && !was_blind_in_fault(report));
}

bool has_disturbed(const AssessedRun& run) {
  const CheckResult* check = everyday::check_of(run);
  return check != nullptr && check->verdict == Verdict::fail &&
         (run.scenario.faults.size() == 1 || check->name == kOnVolume.name);
}

std::vector<EverydayResult> everyday_results(const std::vector<const AssessedRun*>& readable,
                                             const Cluster& cluster) {
  std::vector<EverydayResult> results;
  for (const EverydayKind kind : everyday_events_of(cluster)) {
    EverydayResult& result = results.emplace_back(EverydayResult{kind});
    for (const AssessedRun* run : readable)
      if (everyday_kind(*run) == kind && shows_everyday_event(*run))
        everyday::add_run(result, *run);
  }
  return results;
}

RuleResult judge_everyday(const std::vector<const AssessedRun*>& readable, const Cluster& cluster) {
  using namespace everyday;
  RuleResult result{AssessRule::everyday, RuleState::met, {}};
  const auto add = [&result](RuleState state, const Text& text, std::optional<RunRef> run) {
    result.state = merge(result.state, state);
    result.statements.push_back({state, std::nullopt, text, std::move(run)});
  };
  const auto add_check = [&add](RuleState state, const AssessedRun& run) {
    add(state, labelled(title_of(run), check_of(run)->message), ref_of(run));
  };
  for (const AssessedRun* run : readable)
    if (has_disturbed(*run)) add_check(RuleState::not_met, *run);
  for (const EverydayKind kind : everyday_events_of(cluster)) {
    const Text title = everyday_entry(kind).title;
    if (!everyday_entry(kind).is_judged) continue;
    bool is_shown = false;
    bool ended_badly = false;
    for (const AssessedRun* run : readable) {
      if (everyday_kind(*run) != kind) continue;
      const auto out = left_out(run->run);
      ended_badly = ended_badly || (out && out->may_hide);
      if (!shows_everyday_event(*run)) continue;
      is_shown = true;
      if (!has_disturbed(*run)) add_check(RuleState::met, *run);
    }
    if (is_shown) continue;
    add(RuleState::untested,
        {ended_badly ? Msg::evidence_left_out : Msg::evidence_no_run, {std::vector{title}}}, {});
  }
  return result;
}

}  // namespace ernstfall
