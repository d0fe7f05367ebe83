// cluster_state: the states of the nodes, read by state.sh, and their comparison.
#include "harness/execution/run/state/cluster_state.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/execution/run/state/state_script.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {

namespace {

using nlohmann::json;

constexpr Nanos kAskReplicasMax = std::chrono::seconds(20);  // scaled
constexpr Nanos kWriteMax = std::chrono::seconds(5);         // scaled
// Scaled, and longer than state.sh waits for Kubernetes, or a silent API would look like a slow node.
constexpr Nanos kAskAllMax = std::chrono::seconds(30);

// Without counters and replication states: an online verify changes nothing that matters here.
std::string other_resource_line(const std::string& name, const DrbdNodeState& state) {
  const bool connected = std::ranges::all_of(
      state.connections, [](const auto& peer) { return peer.second.connection == "Connected"; });
  const bool has_data = state.up_to_date() || state.diskless_on_purpose();
  return fmt::format("{} {} {}\n", name, state.role,
                     !has_data   ? "not-UpToDate"
                     : connected ? kHealthyResource
                                 : "disconnected");
}

// `resource` is empty on a node that does not run the one of the cluster file.
void take_replicas(NodeState& state, const std::string& resource) {
  const auto dump = state.sections.extract("events2");
  std::string& others = state.sections["other-drbd"];
  if (dump.empty()) return;
  auto resources = parse_events2_resources(dump.mapped());
  if (!resources) {
    state.drbd_unreadable = resources.error().what;
    if (!resource.empty()) state.sections["drbd"] = "not readable: " + state.drbd_unreadable + "\n";
    return;
  }
  if (!resource.empty()) {
    state.drbd = std::move((*resources)[resource]);
    state.sections["drbd"] = state.drbd->summary() + "\n";
    resources->erase(resource);
  }
  state.other_resources = std::move(*resources);
  for (const auto& [name, other] : state.other_resources)
    others += other_resource_line(name, other);
}

// Guards and the price need these; they are neither compared nor stored.
void take_surroundings(NodeState& state) {
  if (const auto shown = state.sections.extract("all-drbd-options"))
    state.drbd_options = parse_drbd_options(shown.mapped()).value_or(DrbdOptions());
  const auto listed = state.sections.extract("addresses");
  if (listed.empty()) return;
  for (const std::string& line : split(listed.mapped(), '\n'))
    if (const std::vector<std::string> words = words_of(line); words.size() > 3 && words[1] != "lo")
      state.addresses.push_back(words[3].substr(0, words[3].find('/')));
}

NodeState parse_sections(const std::string& out, const std::string& resource) {
  NodeState state;
  state.sections = state_sections(out);
  state.kernel = trim(state.sections["kernel"]);
  state.drbd_version = trim(state.sections["drbd-version"]);
  state.sections.erase("kernel");
  state.sections.erase("drbd-version");
  // Belongs to the current run, so it is not residue of a fault.
  state.canaries = trim(state.sections["canaries"]);
  state.sections.erase("canaries");
  state.lock_owner = trim(state.sections["lock"]);
  state.sections.erase("lock");
  // Versions are not residue.
  for (const char* name : {"os", "drbd-utils", "k3s", "kubernetes-version", "virtualization"}) {
    const auto told = state.sections.find(name);
    if (told == state.sections.end()) continue;
    if (const std::string version(trim(told->second)); !version.empty())
      state.versions[name == std::string_view("kubernetes-version") ? "kubernetes" : name] =
          version;
    state.sections.erase(told);
  }
  take_replicas(state, resource);
  take_surroundings(state);
  return state;
}

ClusterState observe_nodes(const NodeSet& nodes, const std::vector<std::string>& names,
                           StateDepth depth, Deadline deadline, const std::stop_token& stop) {
  ClusterState state;
  Mutex mutex;
  const Cluster& cluster = nodes.cluster();
  const auto write_seconds =
      std::chrono::duration_cast<std::chrono::seconds>(cluster.scaled(kWriteMax)).count();
  in_parallel(names, [&](const std::string& name) {
    const std::string resource = cluster.runs_drbd(name) ? cluster.drbd->resource : "";
    RemoteCommand command;
    command.argv = {"sh", "-s", std::string(depth_name(depth)), resource,
                    std::to_string(write_seconds)};
    command.stdin_text = with_time_scale(embedded::state_state_sh, cluster.time_scale);
    const auto result = nodes.remote(name)->exec(command, deadline, stop);
    const std::lock_guard lock(mutex);
    // The fingerprint is taken before any fault, so none explains the delay.
    if (!result && result.error().code == Errc::timeout && depth == StateDepth::fingerprint)
      state.unreachable[name] = std::string("did not report its state in time") + kIfOnlySlow;
    else if (!result)
      state.unreachable[name] = result.error().what;
    else if (!result->ok())
      state.unreachable[name] = "its state cannot be read: " + result->summary();
    else
      state.nodes[name] = parse_sections(result->out, resource);
  });
  return state;
}

}  // namespace

ClusterState observe_cluster(const NodeSet& nodes, StateDepth depth, Deadline deadline,
                             const std::stop_token& stop) {
  std::vector<std::string> names;
  for (const Node& node : nodes.cluster().nodes)
    if (depth != StateDepth::replicas || nodes.cluster().runs_drbd(node.name))
      names.push_back(node.name);
  return observe_nodes(nodes, names, depth, deadline, stop);
}

ClusterState observe_cluster(const NodeSet& nodes, StateDepth depth, const std::stop_token& stop) {
  return observe_cluster(nodes, depth, Deadline::after(nodes.cluster().scaled(kAskAllMax)), stop);
}

ClusterState observe_replicas(const NodeSet& nodes, const std::set<std::string>& names,
                              const std::stop_token& stop) {
  return observe_nodes(nodes, {names.begin(), names.end()}, StateDepth::replicas,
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

std::string primary_in(const ClusterState& state) {
  std::vector<std::string> primaries;
  for (const auto& [name, node] : state.nodes)
    if (node.drbd && node.drbd->role == "Primary") primaries.push_back(name);
  return primaries.size() == 1 ? primaries.front() : std::string();
}

ClusterState seen_for(const Cluster& view, ClusterState state) {
  if (!view.drbd || !view.drbd->is_further) return state;
  for (auto& [name, node] : state.nodes)
    if (node.drbd) node.drbd = node.other_resources[view.drbd->resource];
  return state;
}

std::string redundancy_trouble(const ClusterState& state, const Cluster& cluster) {
  if (!cluster.drbd) return {};
  for (const std::string& name : cluster.drbd->nodes) {
    const auto node = state.nodes.find(name);
    if (node == state.nodes.end()) {
      const auto why = state.unreachable.find(name);
      return name + ": " + (why == state.unreachable.end() ? "not observed" : why->second);
    }
    if (!node->second.drbd) return name + ": DRBD's state cannot be read";
    if (!node->second.drbd->fully_redundant()) return name + ": " + node->second.drbd->summary();
  }
  for (const Cluster& view : cluster.further_resources())
    if (const std::string trouble = redundancy_trouble(seen_for(view, state), view);
        !trouble.empty())
      return view.drbd->resource + " on " + trouble;
  return {};
}

std::map<std::string, std::string> versions_of(const ClusterState& state) {
  std::map<std::string, std::string> versions;
  for (const auto& [name, node] : state.nodes) {
    versions["kernel@" + name] = node.kernel;
    if (!node.drbd_version.empty()) versions["drbd@" + name] = node.drbd_version;
    for (const auto& [what, version] : node.versions) versions[what + "@" + name] = version;
  }
  return versions;
}

Result<std::map<std::string, std::string>> ask_versions(const NodeSet& nodes,
                                                        const std::stop_token& stop) {
  const ClusterState state = observe_cluster(nodes, StateDepth::fingerprint, stop);
  if (!state.unreachable.empty())
    return fail(Errc::unreachable, "{}: {}", state.unreachable.begin()->first,
                state.unreachable.begin()->second);
  return versions_of(state);
}

json state_to_json(const ClusterState& state) {
  json nodes = json::object();
  for (const auto& [name, node] : state.nodes) nodes[name] = node.sections;
  return nodes;
}

std::vector<StateDifference> wait_until_same(const NodeSet& nodes, const json& before,
                                             const Footprint& footprint, Deadline deadline,
                                             const std::stop_token& stop, const Say& say) {
  constexpr int kLooksWithoutHope = 3;
  constexpr Nanos kBetweenLooks = std::chrono::seconds(3);
  bool said = false;
  for (int without_hope = 0;;) {
    const ClusterState now = observe_cluster(nodes, StateDepth::proof, stop);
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
