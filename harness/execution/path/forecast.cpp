// forecast: from Kubernetes' timings, the obstacles, and what the runbook does.
#include "harness/execution/path/forecast.h"

#include <array>

#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// One of two members of etcd has no majority.
bool stops_the_api(const UserPath& path, const Cluster& cluster, const std::string& node) {
  Argv etcd;
  for (const auto& [name, member] : path.kubernetes)
    if (member.has_etcd) etcd.push_back(name);
  return cluster.serves_from_pods() &&
         (nodes_with_api_key(cluster) == Argv{node} || (etcd.size() <= 2 && contains(etcd, node)));
}

Text why_nowhere_else(const Hop& hop) {
  for (const Obstacle& obstacle : hop.obstacles)
    if (obstacle.stage != Obstacle::Stage::pull) return labelled(obstacle.node, obstacle.what);
  return {};
}

HopLoss usual_loss_of_pods(const UserPath& path, const Cluster& cluster, const Hop& hop,
                           const std::string& node) {
  using Until = HopLoss::Until;
  if (stops_the_api(path, cluster, node)) return {hop, Until::node_back};
  if (!hop.is_only_on(node)) return {hop, Until::not_ready, path.node_grace_ms};
  if (hop.spares.empty()) return {hop, Until::node_back, 0, why_nowhere_else(hop)};
  if (node == path.primary && ((hop.follows_volume && !hop.stays_ms) || replaces_pods(path, hop))) {
    const auto calls = std::ranges::count(path.failover, "kubectl", &StepCommand::program);
    return {hop, Until::failover, hop.start_ms + (path.kubectl_ms * static_cast<double>(calls))};
  }
  if (!hop.stays_ms) return {hop, Until::node_back, 0, Msg::loss_never_evicted};
  return {hop, Until::eviction, path.node_grace_ms + *hop.stays_ms + hop.start_ms};
}

// An obstacle is certain, unless the runbook or the pod's own controller may remove it.
HopLoss loss_of_pods(const UserPath& path, const Cluster& cluster, const Hop& hop,
                     const std::string& node) {
  HopLoss usual = usual_loss_of_pods(path, cluster, hop, node);
  std::vector<Text> parts = hop.unrecognised;
  if (hop.spares.empty() && hop.is_only_on(node))
    std::erase_if(parts, [](const Text& part) { return part.id != Msg::unknown_controller; });
  if (node == path.primary)
    for (const std::string& command : unknown_commands(path.failover))
      parts.push_back({Msg::unknown_command, {command}});
  if (usual.until != HopLoss::Until::node_back)
    parts.insert(parts.end(), path.unrecognised.begin(), path.unrecognised.end());
  if (parts.empty() || stops_the_api(path, cluster, node)) return usual;
  return {hop,
          HopLoss::Until::unknown,
          0,
          {Msg::name_only, {parts}},
          hop.spares.empty() ? usual.why : Text()};
}

}  // namespace

std::string_view HopLoss::until_name() const {
  constexpr std::array<std::string_view, 5> kNames{"not-ready", "failover", "eviction", "unknown",
                                                   "node-back"};
  return kNames.at(static_cast<std::size_t>(until));
}

Text HopLoss::how_long() const {
  const FigureValue time{
      format_roughly(std::chrono::milliseconds(static_cast<std::int64_t>(wait_ms)))};
  if (until == Until::not_ready) return {Msg::loss_some_requests, {time}};
  if (until == Until::unknown) return with_note(Msg::loss_unknown, why);
  if (until == Until::eviction) return {Msg::loss_eviction, {time}};
  if (until == Until::node_back)
    return with_note(hop.is_only_on(hop.nodes.front()) ? Msg::loss_node_back : Msg::loss_partly,
                     why);
  return wait_ms > 0 ? Text(Msg::loss_after_failover, {time}) : Text(Msg::loss_failover);
}

NodeLoss forecast_loss(const UserPath& path, const Cluster& cluster, const std::string& node) {
  NodeLoss loss{node, {}, contains(path.standbys, node), stops_the_api(path, cluster, node)};
  for (const Hop& hop : path.hops) {
    // A webhook matters only when the service needs a new pod.
    if (!contains(hop.nodes, node) || (hop.kind == HopKind::admission && node != path.primary))
      continue;
    // Whatever would ask that pod is lost with the node too.
    if (hop.is_node_local && !hop.is_only_on(node)) continue;
    if (hop.has_pods())
      loss.hops.push_back(loss_of_pods(path, cluster, hop, node));
    else if (hop.is_only_on(node))
      loss.hops.push_back(
          {hop, hop.spares.empty() ? HopLoss::Until::node_back : HopLoss::Until::failover});
  }
  if (path.only_on.contains(node)) loss.only_here = path.only_on.at(node);
  std::ranges::stable_sort(loss.hops, std::greater(),
                           [](const HopLoss& one) { return std::pair(one.until, one.wait_ms); });
  return loss;
}

std::vector<Text> unplaced_parts(const UserPath& path) {
  std::vector<Text> parts = path.unrecognised;
  for (const Hop& hop : path.hops)
    for (const Text& part : hop.unrecognised)
      if (part.id == Msg::unknown_storage) add_once(parts, part);
  return parts;
}

std::vector<PathFinding> lone_pods(const UserPath& path, const Cluster& cluster) {
  std::vector<PathFinding> found;
  const Hop* entry = path.find(HopKind::entry);
  for (const Hop& hop : path.hops) {
    if (!hop.has_pods() || hop.kind == HopKind::pod || hop.nodes.empty() ||
        path.kubernetes.size() < 2)
      continue;
    const std::string& node = hop.nodes.front();
    const bool is_needed_anyway =
        entry != nullptr ? entry->is_only_on(node) : stops_the_api(path, cluster, node);
    if (!hop.is_only_on(node) ||
        (node != path.primary && (is_needed_anyway || hop.kind == HopKind::admission)))
      continue;
    HopLoss loss = loss_of_pods(path, cluster, hop, node);
    if (loss.until == HopLoss::Until::failover || loss.until == HopLoss::Until::unknown) {
      if (hop.on_volume) continue;
      loss.wait_ms = 0;  // a measured time would make it a new finding every night
    }
    found.push_back(
        {&hop, with_note({Msg::path_lone_what, {inner(hop.title()), node, inner(loss.how_long())}},
                         hop.is_certain ? Text() : Msg::hop_if_needed)});
  }
  return found;
}

std::vector<PathFinding> blocked_pods(const UserPath& path) {
  std::vector<PathFinding> found;
  for (const Hop& hop : path.hops) {
    if (!hop.on_volume &&
        (!hop.spares.empty() || (hop.kind != HopKind::pod && !hop.is_only_on(path.primary))))
      continue;
    for (const Obstacle& obstacle : hop.obstacles)
      if (path.standbys.empty() || contains(path.standbys, obstacle.node))
        found.push_back(
            {&hop,
             {Msg::path_blocked_what, {inner(hop.title()), obstacle.node, inner(obstacle.what)}}});
  }
  return found;
}

PodFailover forecast_failover(const UserPath& path, const Cluster& cluster) {
  PodFailover failover;
  for (const HopLoss& loss : forecast_loss(path, cluster, path.primary).hops) {
    if (!loss.hop.has_pods() || !loss.hop.is_certain) continue;
    if (failover.slowest.empty()) failover.slowest = loss.hop.title();
    if (loss.until == HopLoss::Until::node_back && failover.blocked.empty())
      failover.blocked = {Msg::loss_of_hop, {inner(loss.hop.title()), inner(loss.how_long())}};
    if (loss.until == HopLoss::Until::unknown) failover.unknown = loss.why;
    if (!loss.obstacle.empty()) failover.perhaps_blocked = clauses(loss.obstacle, loss.why);
    double& longest =
        loss.until == HopLoss::Until::failover ? failover.start_ms : failover.eviction_ms;
    longest = std::max(longest, loss.wait_ms);
    if (loss.hop.on_volume) failover.start_ms = std::max(failover.start_ms, loss.hop.start_ms);
  }
  return failover;
}

void json_fields(JsonFields& fields, PodFailover& failover) {
  fields("start_ms", failover.start_ms);
  fields("eviction_ms", failover.eviction_ms);
  message_field(fields, "slowest", failover.slowest);
  message_field(fields, "blocked", failover.blocked);
  message_field(fields, "unknown", failover.unknown);
}

}  // namespace ernstfall
