// block_loss: no block that the replicated volume acknowledged is missing, torn or altered. No loss
// is tolerated: DRBD promised it.
#include "harness/analysis/verdict/canary.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace block_loss {
namespace {

Msg found_message(const std::string& found_as) {
  if (found_as == "empty") return Msg::bl_empty;
  if (found_as == "torn") return Msg::bl_torn;
  if (found_as == "gone") return Msg::bl_gone;
  return Msg::bl_wrong;
}

Text block_text(const LostCanaryBlock& lost, std::optional<TimeNs> effect) {
  Text text(Msg::bl_block,
            {std::to_string(lost.seq), inner({found_message(lost.found_as), {lost.node}})});
  if (effect && lost.acknowledged_at <= *effect) {
    text.id = Msg::bl_block_before;
    text.values.emplace_back(duration_value(Nanos(*effect - lost.acknowledged_at)));
  } else if (effect) {
    text.id = Msg::bl_block_after;
    text.values.emplace_back(duration_value(Nanos(lost.acknowledged_at - *effect)));
  }
  if (lost.found_as != "wrong" || lost.saw.empty()) return text;
  return {Msg::with_note, {inner(std::move(text)), lost.saw}};
}

std::vector<Evidence> evidence_of(const CanaryMeasurement& canary, std::optional<TimeNs> effect) {
  std::vector<Evidence> evidence;
  const std::size_t half = CheckResult::kMaxEvidence / 2;
  for (std::size_t i = 0; i < canary.lost.size(); ++i)
    if (i < half || i + half >= canary.lost.size())
      evidence.push_back(
          {canary.lost[i].acknowledged_at, "canary.block", block_text(canary.lost[i], effect)});
  return evidence;
}

// Empty if there is only one canary. Their sources are in the order of the scenario's loads.
std::string volumes_with_losses(const CheckContext& context, const CanaryMeasurement& canary) {
  std::vector<std::string> paths;
  for (const LoadSpec& load : context.scenario.loads)
    if (const auto path = load.params.find("path"); load.on_volume && path != load.params.end())
      paths.push_back(path->second.text);
  std::vector<std::string> hit;
  std::size_t next = 0;
  for (const Source& source : context.history.sources) {
    if (!is_canary(context.history, source.id) || next == paths.size()) continue;
    if (contains(canary.lost, &LostCanaryBlock::source, source.id)) hit.push_back(paths[next]);
    ++next;
  }
  return paths.size() > 1 ? join(hit, ", ") : "";
}

CheckResult judge(const CheckContext& context) {
  const CanaryMeasurement canary = measure_canary(context.history, context.facts);
  if (!canary.lost.empty()) {
    Text lost(Msg::bl_lost, {CountValue{canary.lost.size()}, CountValue{canary.acknowledged},
                             std::to_string(canary.lost.front().seq)});
    if (const std::string volumes = volumes_with_losses(context, canary); !volumes.empty())
      lost = labelled(volumes, lost);
    if (canary.torn > 0) lost = {Msg::bl_lost_torn, {inner(lost), CountValue{canary.torn}}};
    return fail_because(lost, evidence_of(canary, context.facts.effect_at()));
  }
  if (const Text why = canary_unknown(canary, context.facts); !why.empty())
    return unknown_because(why);
  CheckResult result = pass_because(
      {Msg::bl_none_lost, {CountValue{canary.acknowledged}, join(canary.nodes, ", ")}});
  if (canary.cached) result.message = {Msg::bl_cached, {inner(result.message)}};
  if (canary.last_before_effect && canary.last_before_ms)
    result.evidence.push_back({*canary.last_before_effect,
                               "canary.block",
                               {Msg::bl_last_before, {DurationValue{*canary.last_before_ms}}}});
  return result;
}

}  // namespace
}  // namespace block_loss

const CheckType kBlockLoss{
    .name = "block-loss",
    .summary = "no block that the replicated volume acknowledged is missing or wrong",
    .applies = has_canary,
    .judge = block_loss::judge,
    .invariant = Invariant::data,
};

}  // namespace ernstfall
