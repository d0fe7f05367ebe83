// measured_cost: reads result.json of the newest runs.
#include "harness/analysis/table/measured_cost.h"

#include <algorithm>
#include <set>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/check.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

bool has_failed(const Json& result, const CheckType& type) {
  const std::vector<Json> checks = objects_of(result, "checks");
  return std::ranges::any_of(checks, [&type](const Json& check) {
    return text_of(check, "name") == type.name &&
           text_of(check, "verdict") == name_of(Verdict::fail);
  });
}

Text lost_blocks(const Json& result) {
  const auto blocks = result.find("blocks");
  if (blocks == result.end() || !blocks->is_object()) return {};
  const auto count = [&blocks](const char* key) {
    return CountValue{
        static_cast<std::uint64_t>(std::max(0.0, number_of(*blocks, key).value_or(0)))};
  };
  if (count("lost").count == 0) return {};
  return {Msg::lint_cost_lost, {count("lost"), count("acknowledged")}};
}

Text waited_for_eviction(const Json& result, const OutageValue& outage) {
  for (const Json& phase : objects_of(result, "phases"))
    if (const auto ms = number_of(phase, "lower_ms");
        ms && outage.observed && text_of(phase, "until") == step::kEvicted.name)
      return {Msg::lint_cost_eviction, {DurationValue{*ms}, outage}};
  return {};
}

// Users were cut off by a fault of this kind, for a time not dictated by power control.
Text cut_off_by(const Json& result, const OutageValue& outage, FaultTrait trait) {
  if (!outage.observed) return {};
  for (const Json& fault : objects_of(result, "faults")) {
    const FaultType* const type = find_fault(text_of(fault, "fault"));
    if (type != nullptr && type->traits.has(trait) && !type->traits.has(FaultTrait::power_cut))
      return {Msg::lint_cost_outage, {outage}};
  }
  return {};
}

Text cost_shown(LintCost cost, const Json& result, const OutageValue& outage) {
  switch (cost) {
    case LintCost::none:
      break;
    case LintCost::copies_diverge:
      if (has_failed(result, kSinglePrimary) || has_failed(result, kNoSplitBrain))
        return Msg::lint_cost_diverged;
      break;
    case LintCost::writes_are_lost:
      return lost_blocks(result);
    case LintCost::pods_move_late:
      return waited_for_eviction(result, outage);
    case LintCost::node_stays_dead:
      return cut_off_by(result, outage, FaultTrait::node_dies);
    case LintCost::node_stays_hung:
      return cut_off_by(result, outage, FaultTrait::node_hangs);
    case LintCost::disk_errors_pass:
      return cut_off_by(result, outage, FaultTrait::disk_fails);
  }
  return {};
}

}  // namespace

void add_measured_costs(LintReport& report, const std::vector<RunSummary>& past) {
  std::vector<LintOutcome*> open;
  for (LintOutcome& outcome : report.outcomes)
    if (outcome.state == LintOutcome::State::found && outcome.rule->cost != LintCost::none)
      open.push_back(&outcome);
  std::set<std::string> asked;  // scenarios
  for (auto run = past.rbegin(); run != past.rend() && !open.empty(); ++run) {
    if (!run->counts || run->folder.empty() || !asked.insert(run->scenario).second) continue;
    const auto result = read_json(std::filesystem::path(run->folder) / "result.json");
    if (!result) continue;
    std::erase_if(open, [&](LintOutcome* outcome) {
      Text what = cost_shown(outcome->rule->cost, *result, run->outage);
      if (what.empty()) return false;
      outcome->measured = {std::move(what), run->scenario, run->started_utc, run->folder};
      return true;
    });
  }
}

}  // namespace ernstfall
