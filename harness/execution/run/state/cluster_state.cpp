// cluster_state: the states of the nodes, read by state.sh, and their comparison.
#include "harness/execution/run/state/cluster_state.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/facts/inventory.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {

namespace {

using nlohmann::json;

constexpr Nanos kAskReplicasMax = std::chrono::seconds(20);  // scaled
constexpr Nanos kWriteMax = std::chrono::seconds(5);         // scaled
// Scaled, and longer than state.sh waits for Kubernetes, or a silent API would look like a slow node.
constexpr Nanos kAskAllMax = std::chrono::seconds(30);
constexpr std::size_t kStateMaxBytes = 8U << 20U;  // a node can have ten thousand packages

// The sections that tell a version, each with its name in reports.
constexpr std::array<std::pair<const char*, const char*>, 7> kVersionSections{
    {{"kernel", "kernel"},
     {"drbd-version", "drbd"},
     {"os", "os"},
     {"drbd-utils", "drbd-utils"},
     {"k3s", "k3s"},
     {"kubernetes-version", "kubernetes"},
     {"virtualization", "virtualization"}}};

// What is installed, what belongs to the current run, and what only the guards and the price need.
bool is_never_residue(const std::string& section) {
  return contains(
             kVersionSections, [](const auto& one) { return one.first; }, section) ||
         contains(Argv{"canaries", "lock", "events2", "all-drbd-options", "addresses"}, section) ||
         is_inventory_section(section);
}

ClusterFacts observe_nodes(const NodeSet& nodes, const std::set<std::string>& names,
                           StateDepth depth, Deadline deadline, const std::stop_token& stop) {
  constexpr std::array kDepths{"replicas", "writes", "health", "fingerprint", "proof"};
  const Cluster& cluster = nodes.cluster();
  const auto write_seconds =
      std::chrono::duration_cast<std::chrono::seconds>(cluster.scaled(kWriteMax)).count();
  const auto resource_on = [&cluster](const std::string& name) {
    return cluster.runs_drbd(name) ? cluster.drbd->resource : "";
  };
  const ServiceConfig service = cluster.service.value_or(ServiceConfig());
  const Argv containers = service.containers ? service.containers->names : Argv();
  const Argv sorted(names.begin(), names.end());
  const auto printed = in_parallel(sorted, [&](const std::string& name) -> Result<std::string> {
    RemoteCommand command;
    command.argv = {"sh",
                    "-s",
                    kDepths.at(static_cast<std::size_t>(depth)),
                    resource_on(name),
                    std::to_string(write_seconds),
                    join(service.units, " "),
                    join(containers, " ")};
    command.stdin_text = with_time_scale(embedded::state_state_sh, cluster.time_scale);
    command.max_output_bytes = kStateMaxBytes;
    const auto result = nodes.remote(name)->exec(command, deadline, stop);
    // The fingerprint is taken before any fault, so none explains the delay.
    if (!result && result.error().code == Errc::timeout && depth == StateDepth::fingerprint)
      return fail(Errc::timeout, "did not report its state in time{}", kIfOnlySlow);
    ERNSTFALL_CHECK(result);
    if (!result->ok()) return fail(Errc::io, "its state cannot be read: {}", result->summary());
    return result->out;
  });
  ClusterFacts state{cluster};
  for (std::size_t i = 0; i < sorted.size(); ++i)
    add_node_state(state, sorted[i], resource_on(sorted[i]), printed[i]);
  if (depth == StateDepth::fingerprint)
    std::ranges::for_each(state.nodes, demand_whole_fingerprint);
  return state;
}

}  // namespace

ClusterFacts observe_cluster(const NodeSet& nodes, StateDepth depth, Deadline deadline,
                             const std::stop_token& stop) {
  std::set<std::string> names;
  for (const Node& node : nodes.cluster().nodes)
    if (depth != StateDepth::replicas || nodes.cluster().runs_drbd(node.name))
      names.insert(node.name);
  return observe_nodes(nodes, names, depth, deadline, stop);
}

ClusterFacts observe_cluster(const NodeSet& nodes, StateDepth depth, const std::stop_token& stop) {
  return observe_cluster(nodes, depth, Deadline::after(nodes.cluster().scaled(kAskAllMax)), stop);
}

ClusterFacts observe_replicas(const NodeSet& nodes, const std::set<std::string>& names,
                              const std::stop_token& stop) {
  return observe_nodes(nodes, names, StateDepth::replicas,
                       Deadline::after(nodes.cluster().scaled(kAskReplicasMax)), stop);
}

std::set<std::string> drbd_nodes(const Cluster& cluster, const json& state) {
  std::set<std::string> names;
  for (const Node& node : cluster.nodes)
    if (cluster.runs_drbd(node.name) ||
        !json_text_at(state, {node.name.c_str(), "other-drbd"}).empty())
      names.insert(node.name);
  return names;
}

std::string ask_primary(const NodeSet& nodes, const std::stop_token& stop) {
  return observe_replicas(nodes, drbd_nodes(nodes.cluster(), {}), stop).primary();
}

ClusterFacts seen_for(const Cluster& view, ClusterFacts state) {
  if (!view.drbd || !view.drbd->is_further) return state;
  for (DrbdFacts& member : state.drbd) {
    member.state = DrbdNodeState();
    for (const DrbdFacts& other : state.other_drbd)
      if (other.node == member.node && other.resource == view.drbd->resource)
        member.state = other.state;
  }
  return state;
}

std::string why_unseen(const ClusterFacts& state, const std::string& name) {
  const NodeFacts* node = state.find(name);
  return node == nullptr ? "not observed" : node->whole ? "" : node->whole.error().what;
}

std::string redundancy_trouble(const ClusterFacts& state, const Cluster& cluster) {
  if (!cluster.drbd) return {};
  for (const std::string& name : cluster.drbd->nodes) {
    if (const std::string why = why_unseen(state, name); !why.empty()) return name + ": " + why;
    const DrbdNodeState* replica = state.replica(name);
    if (replica == nullptr) return name + ": DRBD's state cannot be read";
    if (!replica->fully_redundant()) return name + ": " + replica->summary();
  }
  for (const Cluster& view : cluster.further_resources())
    if (const std::string trouble = redundancy_trouble(seen_for(view, state), view);
        !trouble.empty())
      return view.drbd->resource + " on " + trouble;
  return {};
}

std::map<std::string, std::string> versions_of(const ClusterFacts& state) {
  std::map<std::string, std::string> versions;
  for (const NodeFacts& node : state.nodes)
    for (const auto& [section, what] : kVersionSections)
      if (const auto version = node.word(section); version && !version->empty())
        versions[fmt::format("{}@{}", what, node.node)] = *version;
  return versions;
}

Result<ClusterFacts> ask_fingerprint(const NodeSet& nodes, const std::stop_token& stop) {
  ClusterFacts state = observe_cluster(nodes, StateDepth::fingerprint, stop);
  for (const NodeFacts& node : state.nodes)
    if (!node.whole) return fail(Errc::unreachable, "{}: {}", node.node, node.whole.error().what);
  return state;
}

Result<std::map<std::string, std::string>> ask_versions(const NodeSet& nodes,
                                                        const std::stop_token& stop) {
  return ask_fingerprint(nodes, stop).map(versions_of);
}

json state_to_json(const ClusterFacts& state) {
  json nodes = json::object();
  for (const NodeFacts& node : state.nodes)
    for (const auto& [section, text] : node.sections)
      if (text && !is_never_residue(section)) nodes[node.node][section] = *text;
  return nodes;
}

std::vector<StateDifference> wait_until_same(const NodeSet& nodes, const json& before,
                                             const Footprint& footprint, Deadline deadline,
                                             const std::stop_token& stop, const Say& say) {
  constexpr int kLooksWithoutHope = 3;
  constexpr Nanos kBetweenLooks = std::chrono::seconds(3);
  bool said = false;
  for (int without_hope = 0;;) {
    const ClusterFacts now = observe_cluster(nodes, StateDepth::proof, stop);
    std::vector<StateDifference> all = state_differences(before, now, &footprint);
    std::vector<StateDifference> ours = all;
    std::erase_if(ours, [](const StateDifference& one) { return !one.ours; });
    if (ours.empty()) return all;
    const bool may_pass = std::ranges::any_of(ours, &StateDifference::may_pass);
    without_hope = may_pass ? 0 : without_hope + 1;
    if (without_hope == kLooksWithoutHope || deadline.expired()) return all;
    if (may_pass && !std::exchange(said, true)) {
      const std::size_t more = ours.size() - 1;
      say(fmt::format("not as before yet, looking again for up to {}: {}{}",
                      format_duration(deadline.remaining()), ours.front().text(),
                      more > 0 ? fmt::format(" (and {} more)", more) : ""));
    }
    if (!sleep_until(deadline.at_most(kBetweenLooks), stop)) return all;
  }
}

}  // namespace ernstfall
