// prediction: an eviction runs beside the promotion, and the start of a pod follows both.
#include "harness/analysis/run/path/course.h"
#include "harness/analysis/run/recovery/predict.h"
#include "harness/analysis/run/recovery/settings.h"
#include "harness/analysis/run/stages.h"
#include "harness/execution/path/forecast.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/drbd/managers.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// As in the scenario kill-prod-attended.
constexpr double kQuickestReactionMs = 15'000;

bool fails_over_by_itself(const AssembleInput& input, const std::string& standby) {
  return input.cluster.takeover_after > Nanos() ||
         std::ranges::any_of(kDrbdManagers, [&](const DrbdManager& manager) {
           return input.settings.contains(fmt::format("node: {} unit {}", standby, manager.unit));
         });
}

}  // namespace

void predict_failover(RehearsalResult& rehearsal, const AssembleInput& input) {
  rehearsal.predicted_by = Msg::reh_predicted_by;
  if (rehearsal.verdict != Verdict::pass || !rehearsal.mounted_ms || !rehearsal.service_up_ms)
    return;
  const auto pods = json_as<PodFailover>(json_at(recorded_path(input.history), {"failover"}));
  if (!pods.blocked.empty()) {
    rehearsal.predicted_by = {Msg::reh_blocked, {inner(pods.blocked)}};
    return;
  }
  if (!pods.unknown.empty()) {
    rehearsal.predicted_by = pods.unknown;
    return;
  }
  // An eviction's timeouts run out while a person is still on the way.
  const bool by_person = !pods.slowest.empty() && !fails_over_by_itself(input, rehearsal.node);
  const double overlap_ms = by_person ? kQuickestReactionMs : 0;
  // The person's promotion makes DRBD ping its peers at once, so it does not wait for ping-int.
  const double noticed_ms = by_person
                                ? drbd_setting(input.settings, input.cluster, "ping-timeout").value
                                : silent_peer_noticed_ms(input.settings, input.cluster);
  const double steps_ms = noticed_ms + *rehearsal.mounted_ms + pods.start_ms;
  rehearsal.predicted_outage_ms =
      std::max(steps_ms, pods.eviction_ms - overlap_ms) + *rehearsal.service_up_ms;
  if (!pods.slowest.empty())
    rehearsal.predicted_by =
        clauses({pods.eviction_ms - overlap_ms > steps_ms ? Msg::reh_by_eviction : Msg::reh_by_pods,
                 {inner(pods.slowest)}},
                by_person ? Msg::reh_add_person : Msg::reh_add_manager);
}

}  // namespace ernstfall
