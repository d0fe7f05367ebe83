// volumes: queries all nodes at once, and compares with all volumes being writable.
#include "harness/execution/run/state/volumes.h"

#include <nlohmann/json.hpp>

#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskVolumesMax = std::chrono::seconds(30);  // scaled
constexpr Nanos kBetweenLooks = std::chrono::seconds(2);
// Automation may be fixing it: a unit that checks and mounts.
constexpr Nanos kDeadMax = std::chrono::seconds(30);      // scaled
constexpr Nanos kLookForDead = std::chrono::seconds(10);  // scaled

std::vector<StateDifference> refusals(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  nlohmann::json healthy = nlohmann::json::object();
  for (const Node& node : cluster.nodes) healthy[node.name] = nlohmann::json::object();
  const Deadline deadline = Deadline::after(cluster.scaled(kAskVolumesMax));
  return state_differences(healthy, observe_cluster(nodes, StateDepth::writes, deadline, stop));
}

}  // namespace

Status check_volumes(const NodeSet& nodes, const std::stop_token& stop) {
  // A busy disk is late once, and not three times.
  constexpr int kLooks = 3;
  std::vector<StateDifference> found;
  for (int look = 0; look < kLooks; ++look) {
    found = refusals(nodes, stop);
    if (found.empty()) return {};
    if (!sleep_until(Deadline::after(kBetweenLooks), stop)) break;
  }
  std::string trouble;
  for (const StateDifference& one : found)
    trouble += fmt::format("\n  {}: {}{}", one.node,
                           one.section.empty() ? "" : "no write is taken by ", one.is);
  return fail(Errc::unreachable,
              "the cluster is not fit for a test now:{}\nA file system that met errors has to be "
              "unmounted, checked (fsck) and mounted again.",
              trouble);
}

std::vector<StateDifference> dead_volumes(const NodeSet& nodes, const std::stop_token& stop) {
  std::vector<StateDifference> found = refusals(nodes, stop);
  std::erase_if(found, [](const StateDifference& one) { return one.section.empty(); });
  return found;
}

VolumeWatch::VolumeWatch(const NodeSet& nodes)
    : nodes_(nodes), next_look_(Deadline::after(nodes.cluster().scaled(kLookForDead))) {}

std::string VolumeWatch::given_up() {
  if (!look_ && next_look_.expired())
    look_.emplace([this] { return dead_volumes(nodes_, stop_.get_token()); });
  if (!look_ || !look_->is_ready()) return {};
  const std::vector<StateDifference> dead = look_->get();
  look_.reset();
  next_look_ = Deadline::after(nodes_.cluster().scaled(kLookForDead));
  if (dead.empty()) {
    patience_.reset();
    return {};
  }
  if (!patience_) patience_ = Deadline::after(nodes_.cluster().scaled(kDeadMax));
  if (!patience_->expired()) return {};
  return dead.front().node + ": " + dead.front().is;
}

}  // namespace ernstfall
