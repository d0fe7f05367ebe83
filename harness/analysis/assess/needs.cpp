// needs: the faults that a class rests on, from the cluster file, and the runs for each.
#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/assess/assessment.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using Names = std::vector<std::string>;

bool in_the_way(const Cluster& cluster, const Node& node) {
  return cluster.runs_drbd(node.name) || node.has_role("ingress") || node.has_role("control") ||
         node.has_role("service");
}

constexpr FaultTraits kNodeLost{FaultTrait::node_dies, FaultTrait::node_isolated,
                                FaultTrait::node_hangs};

const NeedEntry& need_entry(NeedKind kind) {
  return assessment_needs()[static_cast<std::size_t>(kind)];
}

// A guard kept the second of two faults away, so the first was cut short and tests nothing.
bool is_half_a_pair(const RunRow& run) {
  const std::vector<FaultStep>& steps = run.made_with->scenario.faults;
  return run.aborted.id == Msg::rec_not_applied &&
         std::ranges::any_of(
             steps, [&steps](const FaultStep& step) { return step.fault != steps.front().fault; });
}

// Every fault of the run is this one, on this node: then it is a single fault, however often.
bool is_single(const RunRow& run) {
  const auto& faults = run.faults;
  return !run.soak && !run.made_with->scenario.is_series() && !faults.empty() &&
         !is_half_a_pair(run) && std::ranges::all_of(faults, [&](const FaultResult& fault) {
           return fault.fault == faults.front().fault && fault.node == faults.front().node;
         });
}

// The run that targeted the pod knows where it was.
bool is_on(const RunRow& run, const FaultResult& fault, const std::string& node) {
  if (node != kServiceNode) return fault.node == node;
  return !run.made_with->scenario.faults.empty() &&
         run.made_with->scenario.faults.front().on == kServiceNode;
}

std::string text_param(const FaultStep& step, const std::string& name) {
  const auto it = step.params.find(name);
  return it == step.params.end() ? std::string() : it->second.text;
}

// Where the cluster file does not name the service's units, each is believed to be one; and pods
// have none.
bool hits_service(const RunRow& run) {
  const auto& service = run.made_with->cluster.service;
  if (!service || service->units.empty() || run.made_with->scenario.faults.empty()) return true;
  std::string unit = text_param(run.made_with->scenario.faults.front(), "unit");
  if (unit.empty()) return true;
  if (!unit.ends_with(".service")) unit += ".service";  // as the faults take it
  return contains(service->units, unit);
}

// A single port, or DRBD's own connection, is the link of two replicas, and not that of users.
bool cuts_link(const RunRow& run, const FaultResult& fault, const std::string& a,
               const std::string& b, bool both_hold_data) {
  if (!is_on(run, fault, a) && !is_on(run, fault, b)) return false;
  const std::string& other = is_on(run, fault, a) ? b : a;
  if (fault.traits.has(FaultTrait::replication_alone) && !both_hold_data) return false;
  // DRBD told to disconnect leaves all of its peers.
  if (fault.traits.has(FaultTrait::peer_told)) return true;
  return std::ranges::any_of(run.made_with->scenario.faults, [&](const FaultStep& step) {
    return step.fault == fault.fault && text_param(step, "from") == other;
  });
}

// `first` and `second` held at the same time.
bool overlap(const FaultResult& first, const FaultResult& second) {
  if (!first.effect_at || !second.effect_at) return false;
  return (!first.undone_at || *second.effect_at < *first.undone_at) &&
         (!second.undone_at || *first.effect_at < *second.undone_at);
}

bool is_pair_of(const RunRow& run, const FaultNeed& need) {
  const auto& faults = run.faults;
  if (run.soak) return false;
  for (const FaultResult& first : faults)
    for (const FaultResult& second : faults) {
      if (&first == &second || !overlap(first, second) || second.node != need.node) continue;
      if (need.kind == NeedKind::quorum_pair) {
        if (first.node == need.peer && first.traits.has_any(kNodeLost) &&
            second.traits.has_any(kNodeLost))
          return true;
        continue;
      }
      // The replica stopped receiving writes before the data node went down.
      const bool of_pair = first.node == need.node || first.node == need.peer;
      const bool behind = (first.traits.has(FaultTrait::node_isolated) && of_pair) ||
                          (first.traits.has(FaultTrait::link_cut) &&
                           cuts_link(run, first, need.node, need.peer, true));
      if (behind && second.traits.has(FaultTrait::node_dies) &&
          *first.effect_at < *second.effect_at)
        return true;
    }
  return false;
}

// The guard `last-quorum` lets no run take a majority of DRBD's members away. Cutting off the
// Primary leaves it just as alone.
bool leaves_primary_alone(const RunRow& run) {
  if (!is_single(run)) return false;
  const FaultResult& fault = run.faults.front();
  const Node* node = run.made_with->cluster.find_node(fault.node);
  return fault.traits.has(FaultTrait::node_isolated) && node != nullptr &&
         node->has_role("drbd-primary");
}

// No disk of its own, no replica that could be behind.
std::vector<FaultNeed> needs_of_moving_pod(const Cluster& cluster) {
  std::vector<FaultNeed> needs;
  for (const NeedKind kind : {NeedKind::data_power, NeedKind::data_isolated, NeedKind::data_hang,
                              NeedKind::restart, NeedKind::process_dies})
    needs.push_back({kind, kServiceNode, {}});
  for (const Node& node : cluster.nodes) {
    if (holds_data(cluster, node) || !in_the_way(cluster, node)) continue;
    needs.push_back({NeedKind::node_lost, node.name, {}});
    needs.push_back({NeedKind::link, node.name, kServiceNode});
  }
  return needs;
}

}  // namespace

bool is_moving_pod(const Cluster& cluster) {
  return !cluster.drbd && cluster.serves_from_pods();
}

bool holds_data(const Cluster& cluster, const Node& node) {
  return node.has_copy() || (is_moving_pod(cluster) && node.has_role("service"));
}

const std::vector<NeedEntry>& assessment_needs() {
  static const std::vector<NeedEntry> kNeeds{
      {NeedKind::node_lost, "node-lost", Msg::need_node_lost, Msg::need_node_lost_about, kNodeLost},
      {NeedKind::data_power,
       "data-power",
       Msg::need_data_power,
       Msg::need_data_power_about,
       {FaultTrait::node_dies}},
      {NeedKind::data_isolated,
       "data-isolated",
       Msg::need_data_isolated,
       Msg::need_data_isolated_about,
       {FaultTrait::node_isolated}},
      {NeedKind::data_hang,
       "data-hang",
       Msg::need_data_hang,
       Msg::need_data_hang_about,
       {FaultTrait::node_hangs}},
      {NeedKind::restart,
       "restart",
       Msg::need_restart,
       Msg::need_restart_about,
       {FaultTrait::node_restarts}},
      {NeedKind::link, "link", Msg::need_link, Msg::need_link_about, {FaultTrait::link_cut}},
      {NeedKind::disk, "disk", Msg::need_disk, Msg::need_disk_about, {FaultTrait::disk_fails}},
      {NeedKind::process_dies,
       "process-dies",
       Msg::need_process_dies,
       Msg::need_process_dies_about,
       {FaultTrait::process_dies}},
      {NeedKind::process_hangs,
       "process-hangs",
       Msg::need_process_hangs,
       Msg::need_process_hangs_about,
       {FaultTrait::process_hangs}},
      {NeedKind::stale_failover,
       "stale-takeover",
       Msg::need_stale_failover,
       Msg::need_stale_failover_about,
       {FaultTrait::node_dies}},
      {NeedKind::quorum_pair, "quorum-pair", Msg::need_quorum_pair, Msg::need_quorum_pair_about,
       kNodeLost}};
  return kNeeds;
}

std::string FaultNeed::id() const {
  return fmt::format("{}:{}{}{}", need_entry(kind).id, node, peer.empty() ? "" : ":", peer);
}

Text FaultNeed::title() const {
  const auto name = [](const std::string& of) -> TextValue {
    if (of != kServiceNode) return of;
    return inner(Text{Msg::need_pods_node, {}});
  };
  if (kind == NeedKind::process_dies && node == kServiceNode) return {Msg::need_pod_dies, {}};
  return {need_entry(kind).title, {name(node), name(peer)}};
}

Result<std::vector<FaultNeed>> needs_of(const Cluster& cluster) {
  if (is_moving_pod(cluster)) return needs_of_moving_pod(cluster);
  Names data;
  Names ingress;
  std::string holder;
  std::string service;
  for (const Node& node : cluster.nodes) {
    if (holds_data(cluster, node)) data.push_back(node.name);
    if (node.has_role("ingress") && !holds_data(cluster, node)) ingress.push_back(node.name);
    if (node.has_role("drbd-primary") && holder.empty()) holder = node.name;
    if (node.has_role("service") && service.empty()) service = node.name;
  }
  if (holder.empty() || data.size() < 2)
    return fail(Errc::usage,
                "cluster {}: the class rests on which node holds the data and which the replica; "
                "expected a node with role drbd-primary and one with drbd-secondary",
                cluster.name);
  if (service.empty()) service = holder;
  std::vector<FaultNeed> needs{{NeedKind::data_power, holder, {}}};
  for (const std::string& name : data) needs.push_back({NeedKind::data_isolated, name, {}});
  needs.push_back({NeedKind::data_hang, holder, {}});
  for (const std::string& name : data) needs.push_back({NeedKind::restart, name, {}});
  for (const Node& node : cluster.nodes)
    if (!holds_data(cluster, node) && in_the_way(cluster, node))
      needs.push_back({NeedKind::node_lost, node.name, {}});
  for (std::size_t i = 0; i < data.size(); ++i)
    for (std::size_t j = i + 1; j < data.size(); ++j)
      needs.push_back({NeedKind::link, data[i], data[j]});
  for (const std::string& front : ingress)
    for (const std::string& name : data) needs.push_back({NeedKind::link, front, name});
  for (const std::string& name : data) needs.push_back({NeedKind::disk, name, {}});
  needs.push_back({NeedKind::process_dies, service, {}});
  needs.push_back({NeedKind::process_hangs, service, {}});
  for (const std::string& name : data)
    if (name != holder) needs.push_back({NeedKind::stale_failover, holder, name});
  if (!cluster.drbd) return needs;
  for (const std::string& member : cluster.drbd->nodes)
    if (!contains(data, member))
      for (const std::string& name : data)
        if (name != holder) needs.push_back({NeedKind::quorum_pair, name, member});
  return needs;
}

bool is_run_of(const RunRow& run, const FaultNeed& need) {
  if (need.kind == NeedKind::quorum_pair && leaves_primary_alone(run)) return true;
  if (need.is_pair()) return is_pair_of(run, need);
  if (!is_single(run)) return false;
  const FaultResult& fault = run.faults.front();
  if (!fault.traits.has_any(need_entry(need.kind).faults)) return false;
  const bool of_process =
      need.kind == NeedKind::process_dies || need.kind == NeedKind::process_hangs;
  if (of_process && !hits_service(run)) return false;
  if (need.kind != NeedKind::link) return is_on(run, fault, need.node);
  const auto has_data = [&](const std::string& name) {
    const Node* node = run.made_with->cluster.find_node(name);
    return node != nullptr && holds_data(run.made_with->cluster, *node);
  };
  return cuts_link(run, fault, need.node, need.peer, has_data(need.node) && has_data(need.peer));
}

}  // namespace ernstfall
