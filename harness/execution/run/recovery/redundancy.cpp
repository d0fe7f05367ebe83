// redundancy: looks at the replicas until they are whole, or nothing moves any more.
#include "harness/execution/run/recovery/redundancy.h"

#include <algorithm>

#include "harness/execution/run/state/footprint.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// StandAlone never ends by itself; automation may still be fixing it.
constexpr Nanos kStandAloneMax = std::chrono::seconds(30);  // scaled
constexpr Nanos kAskAgainMin = std::chrono::milliseconds(500);
constexpr Nanos kAskAgainMax = std::chrono::seconds(3);
constexpr Nanos kTellProgressEvery = std::chrono::seconds(30);

// Empty unless all DRBD nodes were observed: an unseen one may be about to come back.
std::string stand_alone(const ClusterFacts& state, const Cluster& cluster) {
  std::vector<std::string> alone;
  for (const std::string& name : drbd_nodes(cluster, {}))
    if (state.replica(name) == nullptr) return {};
  for (const Node& node : cluster.nodes)
    if (cluster.runs_drbd(node.name) && state.replica(node.name)->stands_alone())
      alone.push_back(node.name);
  for (const Cluster& view : cluster.further_resources()) {
    if (!alone.empty()) break;
    if (auto its = stand_alone(seen_for(view, state), view); !its.empty())
      alone.push_back(std::move(its));
  }
  return join(alone, ", ");
}

struct RunningResyncs {
  std::vector<std::string> resources;
  std::uint64_t left_bytes = 0;
};

// Both ends count what is left, so each resource has the largest count of any node.
RunningResyncs running_resyncs(const ClusterFacts& state, const Cluster& cluster,
                               const std::set<std::string>& others) {
  std::map<std::string, std::int64_t> left_kib;
  const auto take = [&left_kib](const std::string& resource, const DrbdNodeState& seen) {
    if (!seen.resyncing()) return;
    std::int64_t kib = 0;
    for (const auto& [peer, connection] : seen.connections)
      for (const auto& [number, volume] : connection.volumes)
        kib += volume.out_of_sync_kib.value_or(0);
    left_kib[resource] = std::max(left_kib[resource], kib);
  };
  for (const DrbdFacts& one : state.drbd) take(one.resource, *one.state);
  for (const DrbdFacts& one : state.other_drbd)
    if (others.contains(one.resource) ||
        (cluster.drbd && contains(cluster.drbd->also, &FurtherResource::resource, one.resource)))
      take(one.resource, *one.state);
  RunningResyncs running;
  for (const auto& [resource, kib] : left_kib) {
    running.resources.push_back(resource);
    running.left_bytes += static_cast<std::uint64_t>(kib) * 1024;
  }
  return running;
}

class RedundancyWatch {
 public:
  RedundancyWatch(const Cluster& cluster, const RedundancyWait& wait)
      : cluster_(cluster), wait_(wait) {}

  // False: the wait is over.
  bool take(const ClusterFacts& state) {
    const RunningResyncs running = running_resyncs(state, cluster_, wait_.other_resources);
    result_.pending = false;
    if (!running.resources.empty()) return follow(running);
    result_.trouble = redundancy_trouble(state, cluster_);
    if (result_.trouble.empty() && result_.resync.elapsed().count() > 0)
      result_.resync.take(steady_now(), 0);
    if (result_.trouble.empty() || gave_up_connecting(state) || deadline().expired()) return false;
    return !stuck_after_.expired() || wait_.while_stuck();
  }
  Deadline deadline() const { return stalled_.at_most(latest_.remaining()); }
  bool is_long() const { return result_.resync.elapsed() >= cluster_.scaled(kLongTransfer); }
  const Redundancy& result() const { return result_; }

 private:
  bool follow(const RunningResyncs& running) {
    alone_until_.reset();
    ResyncProgress& resync = result_.resync;
    if (resync.take(steady_now(), running.left_bytes)) stalled_ = Deadline::after(wait_.patience);
    const std::string names = join(running.resources, ", ");
    result_.pending = !stalled_.expired();
    result_.trouble = result_.pending ? Text(Msg::end_resync, {names, inner(resync.text())})
                                      : Text(Msg::end_resync_stalled,
                                             {names, duration_value(wait_.patience),
                                              FigureValue{format_bytes(running.left_bytes)}});
    if (deadline().expired()) return false;
    if (!is_long()) return true;
    if (next_word_.expired()) {
      wait_.say(result_.trouble.english());
      next_word_ = Deadline::after(kTellProgressEvery);
    }
    return wait_.during_long_resync();
  }

  bool gave_up_connecting(const ClusterFacts& state) {
    const std::string alone = stand_alone(state, cluster_);
    if (alone.empty())
      alone_until_.reset();
    else if (!alone_until_)
      alone_until_ = Deadline::after(cluster_.scaled(kStandAloneMax));
    if (!alone_until_ || !alone_until_->expired()) return false;
    result_.trouble = clauses(result_.trouble, {Msg::end_stands_alone, {alone}});
    return true;
  }

  const Cluster& cluster_;
  const RedundancyWait& wait_;
  Redundancy result_;
  Deadline stalled_ = Deadline::after(wait_.patience);
  Deadline latest_ = Deadline::after(std::max(wait_.patience, wait_.resync_max.value_or(Nanos())));
  Deadline stuck_after_ = Deadline::after(cluster_.scaled(kLongTransfer));
  Deadline next_word_ = Deadline::after({});
  std::optional<Deadline> alone_until_;
};

}  // namespace

bool ResyncProgress::take(SteadyTime at, std::uint64_t left_bytes) {
  if (!began_) began_ = at;
  last_ = at;
  left_bytes_ = left_bytes;
  // The nodes exchange their bitmaps first, so the count may still grow.
  if (left_bytes > total_bytes_) total_bytes_ = least_bytes_ = left_bytes;
  if (left_bytes >= least_bytes_) return false;
  least_bytes_ = left_bytes;
  return true;
}

std::optional<Nanos> ResyncProgress::time_left() const {
  constexpr double kMostTimesElapsed = 1e4;
  if (done_bytes() == 0) return std::nullopt;
  const double times = static_cast<double>(left_bytes_) / static_cast<double>(done_bytes());
  if (times > kMostTimesElapsed) return std::nullopt;
  return std::chrono::duration_cast<Nanos>(elapsed() * times);
}

Text ResyncProgress::text() const {
  const NumberValue percent =
      plain_number(total_bytes_ == 0 ? 0 : 100 * done_bytes() / total_bytes_);
  const FigureValue total{format_bytes(total_bytes_)};
  if (const auto left = time_left())
    return {Msg::end_resync_left, {percent, total, FigureValue{format_roughly(*left)}}};
  return {Msg::end_resync_share, {percent, total}};
}

void RedundancyWait::add_other_resources(const nlohmann::json& before) {
  std::set<std::string> unwell;
  for (const auto& [node, sections] : before.items())
    for (const std::string& line : split(json_text_at(sections, {"other-drbd"}), '\n')) {
      if (line.empty()) continue;
      other_nodes.insert(node);
      (line.ends_with(kHealthyResource) ? other_resources : unwell).insert(words_of(line).front());
    }
  for (const std::string& resource : unwell) other_resources.erase(resource);
}

Redundancy wait_until_redundant(const NodeSet& nodes, const RedundancyWait& wait,
                                const std::stop_token& stop) {
  std::set<std::string> names = drbd_nodes(nodes.cluster(), {});
  names.insert(wait.other_nodes.begin(), wait.other_nodes.end());
  RedundancyWatch watch(nodes.cluster(), wait);
  for (bool first = true;; first = false) {
    const SteadyTime asked_at = steady_now();
    const ClusterFacts state = observe_replicas(nodes, names, stop);
    // A node that answers slowly is busy with what we wait for.
    const Nanos took = steady_now() - asked_at;
    // An interrupted look knows less than the one before.
    if ((stop.stop_requested() && !first) || !watch.take(state)) break;
    const Nanos pause = std::clamp((watch.is_long() ? 10 : 2) * took, kAskAgainMin, kAskAgainMax);
    if (!sleep_until(watch.deadline().at_most(pause), stop)) break;
  }
  return watch.result();
}

}  // namespace ernstfall
