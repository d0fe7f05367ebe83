// last_copy: the guard `last-good-copy`, for every DRBD resource on the nodes.
#include <algorithm>

#include "harness/execution/run/guards/guards.h"
#include "harness/execution/suite/fault_reach.h"

namespace ernstfall {
namespace {

using CopiesByNode = std::map<std::string, const DrbdNodeState*>;  // of one resource, by node

bool sees_good_peer(const DrbdNodeState& replica) {
  return std::ranges::any_of(replica.connections, [](const auto& peer) {
    const auto& volumes = peer.second.volumes;
    return peer.second.connection == "Connected" && !volumes.empty() &&
           std::ranges::all_of(volumes,
                               [](const auto& one) { return one.second.peer_disk == "UpToDate"; });
  });
}

// DRBD 8.4 calls a disconnected standby UpToDate however much its Primary has written since.
bool writes_alone(const DrbdNodeState& replica) {
  return replica.role == "Primary" && !sees_good_peer(replica);
}

class CopyGuard {
 public:
  CopyGuard(const PlannedStep& planned, const ClusterFacts& state, const Cluster& cluster)
      : step_(planned.step), state_(state), cluster_(cluster) {
    for (const FaultPlan& plan : planned.plans) targets_.insert(plan.node);
    for (const DrbdFacts* one : state.resources())
      resources_[one->resource][one->node] = &*one->state;
  }

  Status check() {
    const bool has_own = std::ranges::any_of(
        targets_, [this](const std::string& node) { return cluster_.runs_drbd(node); });
    if (reach_.takes_copies && has_own && !own_copy_remains()) return last_copy_of(own_);
    for (const auto& [resource, replicas] : resources_) {
      if (!reach_.hits(resource, own_) || !runs_on_a_target(replicas)) continue;
      if (reach_.takes_copies && resource != own_ && !copy_remains(replicas))
        return last_copy_of(resource);
      ERNSTFALL_CHECK(check_primary_has_data(resource, replicas));
    }
    for (const auto& [name, why] : state_.unreachable())
      if (reach_.takes_copies && targets_.contains(name))
        return refuse(fmt::format("{} did not say which resources it holds ({})", name, why));
    for (const NodeFacts& node : state_.nodes)
      if (reach_.takes_copies && targets_.contains(node.node) && is_unknown(node.text("events2")))
        return refuse(
            fmt::format("DRBD is in use on {} but cannot be read, so it may hold the only "
                        "good copy of a resource ({})",
                        node.node, node.text("events2").error().what));
    return {};
  }

 private:
  tl::unexpected<Error> refuse(const std::string& why) const {
    return fail(Errc::refused, "last-good-copy: {} on {}, and {}", step_.fault,
                join(std::vector(targets_.begin(), targets_.end()), ", "), why);
  }
  tl::unexpected<Error> last_copy_of(const std::string& resource) const {
    return refuse(fmt::format("no other node's copy of resource {} is UpToDate now", resource));
  }

  bool runs_on_a_target(const CopiesByNode& replicas) const {
    return std::ranges::any_of(replicas,
                               [this](const auto& one) { return targets_.contains(one.first); });
  }

  // "The Primary dies while its replica is behind" is a test that a class rests on, so a timed step
  // may follow a cut. DRBD 9 with a third member then calls that replica Outdated, and a watchdog
  // resets its node; only a cluster whose data may be risked goes on then.
  bool own_copy_remains() {
    const bool may_risk_data = cluster_.may_be_destroyed() && step_.at &&
                               find_fault(step_.fault)->traits.has(FaultTrait::power_cut);
    const auto is_good = [may_risk_data](const auto& volume) {
      const std::string& disk = volume.second.disk;
      return disk == "UpToDate" || (may_risk_data && disk == "Outdated");
    };
    const auto is_down_or_silent = [this](const Node& node) {
      const auto seen = resources_[own_].find(node.name);
      return node.has_role("drbd-secondary") && !targets_.contains(node.name) &&
             (seen == resources_[own_].end() || seen->second->volumes.empty());
    };
    bool remains = may_risk_data && std::ranges::any_of(cluster_.nodes, is_down_or_silent);
    for (const auto& [node, replica] : resources_[own_]) {
      if (!targets_.contains(node))
        remains = remains ||
                  (!replica->volumes.empty() && std::ranges::all_of(replica->volumes, is_good));
      else if (!step_.at && writes_alone(*replica))
        return false;
    }
    return remains;
  }

  // The other copy may be on a machine that the cluster file does not list.
  bool copy_remains(const CopiesByNode& replicas) const {
    std::vector<const DrbdNodeState*> taken;
    bool good_one_stays = false;
    bool primary_stays = false;
    for (const auto& [node, replica] : replicas) {
      if (!replica->up_to_date()) continue;
      if (targets_.contains(node)) {
        taken.push_back(replica);
        continue;
      }
      good_one_stays = true;
      primary_stays = primary_stays || replica->role == "Primary";
    }
    if (taken.size() > 1 && !good_one_stays) return false;
    return std::ranges::all_of(taken, [primary_stays](const DrbdNodeState* replica) {
      return sees_good_peer(*replica) || (primary_stays && replica->role != "Primary");
    });
  }

  // Such a Primary reads from its peer, so its users lose the data with the link.
  Status check_primary_has_data(const std::string& resource, const CopiesByNode& replicas) const {
    if (!reach_.disturbs_links || (step_.at && cluster_.disposable)) return {};
    for (const auto& [node, replica] : replicas)
      if (replica->role == "Primary" && !replica->up_to_date() && !replica->diskless_on_purpose())
        return refuse(fmt::format(
            "{} serves resource {} from its peer's copy: its own is not UpToDate", node, resource));
    return {};
  }

  const FaultStep& step_;
  const ClusterFacts& state_;
  const Cluster& cluster_;
  const FaultReach reach_ = reach_of(step_);
  const std::string own_ = cluster_.drbd ? cluster_.drbd->resource : "";
  std::set<std::string> targets_;
  std::map<std::string, CopiesByNode> resources_;
};

}  // namespace

bool endangers_copies(const PlannedStep& step) {
  const FaultReach reach = reach_of(step.step);
  return reach.takes_copies || reach.disturbs_links;
}

Status check_last_copy(const PlannedStep& step, const ClusterFacts& state, const Cluster& cluster) {
  return CopyGuard(step, state, cluster).check();
}

}  // namespace ernstfall
