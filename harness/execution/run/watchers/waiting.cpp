// waiting: from the pods as the API last reported them.
#include "harness/execution/run/watchers/waiting.h"

#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr Nanos kTellWaitingEvery = std::chrono::seconds(30);

}  // namespace

std::string what_users_wait_for(const UserPath& path, const std::vector<PodState>& pods) {
  Argv all;
  for (const Hop& hop : path.hops) {
    const PodState* newest = nullptr;
    bool is_ready = !hop.has_pods();
    for (const PodState& pod : pods) {
      if (!pod.belongs_to(hop)) continue;
      is_ready = is_ready || pod.is_ready;
      if (pod.is_waiting() && (newest == nullptr || pod.since > newest->since)) newest = &pod;
    }
    if (is_ready) continue;
    std::string& text = all.emplace_back(hop.title().english());
    if (newest == nullptr) continue;
    text +=
        newest->node.empty() ? ", which has no node" : ", which is not Ready on " + newest->node;
    if (!newest->reason.empty()) text += " (" + newest->reason + ")";
  }
  return join(all, "; ");
}

std::string waiting_line(const LiveBoard& board, const UserPath& path, TimeNs now) {
  const auto since = board.service_troubled_since();
  if (!since) return {};
  const Nanos lasted(now - *since);
  const bool all_fail = board.service_down_since().has_value();
  if (!all_fail && lasted < kTellWaitingEvery) return {};
  const std::string pods = what_users_wait_for(path, board.pods());
  return fmt::format("{} for {}; {}",
                     all_fail ? "users have been cut off" : "some kinds of request have failed",
                     format_duration(lasted),
                     board.tally().misses_kubernetes ? "the Kubernetes API does not answer"
                     : pods.empty() ? "Kubernetes still calls every pod on their path Ready"
                                    : "waiting for " + pods);
}

void tell_what_users_wait_for(const LiveBoard& board, const UserPath& path, const Say& say,
                              const std::stop_token& stop) {
  while (sleep_until(Deadline::after(kTellWaitingEvery), stop))
    if (const std::string line = waiting_line(board, path, board.clock().now()); !line.empty())
      say(line);
}

}  // namespace ernstfall
