// power: a thread per node that mostly sleeps.
#include "harness/execution/run/watchers/power.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

constexpr Nanos kPowerPeriod = std::chrono::seconds(2);
constexpr Nanos kAskPowerMax = std::chrono::seconds(10);  // scaled

bool is_silent(const LiveBoard& board, const std::string& node) {
  for (const SourceView& view : board.views())
    if (view.source.kind == kNodeReach.name && view.source.node == node && view.bad_since)
      return true;
  return false;
}

}  // namespace

Status watch_power(Threads& threads, const NodeSet& nodes, LiveBoard& board, SourceId source) {
  const Cluster& cluster = nodes.cluster();
  for (const Node& node : cluster.nodes) {
    if (!cluster.runs_drbd(node.name) || node.power.kind == PowerConfig::Kind::none) continue;
    // Not shared with the injector.
    ERNSTFALL_TRY(auto own, nodes.world().power(node, cluster.time_scale));
    threads.start([&, source, power = std::move(own)](const std::stop_token& stop) {
      while (sleep_until(Deadline::after(kPowerPeriod), stop)) {
        if (!is_silent(board, node.name)) continue;
        const TimeNs asked = board.clock().now();
        // A control that does not answer proves nothing, and is not recorded.
        if (const auto on = power->is_on(Deadline::after(cluster.scaled(kAskPowerMax)), stop))
          (void)board.record(source, kinds::kPowerSeen,
                             {{"node", node.name}, {"on", *on}, {"asked_ns", asked}});
      }
    });
  }
  return {};
}

}  // namespace ernstfall
