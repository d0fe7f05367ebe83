// cluster_state: the states of the nodes, read by state.sh, and their comparison.
#include "harness/run/cluster_state.h"

#include <algorithm>
#include <mutex>
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/core/parallel.h"
#include "harness/core/units.h"
#include "harness/run/state_script.h"

namespace ernstfall {

namespace {

using nlohmann::json;

// StandAlone never ends by itself; automation may still be fixing it.
constexpr Nanos kStandAloneMax = std::chrono::seconds(30);  // scaled
constexpr Nanos kAskAgainMin = std::chrono::milliseconds(500);
constexpr Nanos kAskAgainMax = std::chrono::seconds(3);
constexpr Nanos kWriteMax = std::chrono::seconds(5);  // scaled

NodeState parse_sections(const std::string& out, const std::optional<DrbdConfig>& drbd) {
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
  if (const auto dump = state.sections.find("events2"); dump != state.sections.end() && drbd) {
    if (auto parsed = parse_events2_dump(dump->second, drbd->resource)) {
      state.sections["drbd"] = parsed->summary() + "\n";
      state.drbd = std::move(*parsed);
    } else {
      state.sections["drbd"] = "not readable: " + parsed.error().what + "\n";
    }
    state.sections.erase(dump);
  }
  return state;
}

}  // namespace

ClusterState observe_cluster(const NodeSet& nodes, StateDepth depth, Deadline deadline,
                             const std::stop_token& stop) {
  ClusterState state;
  std::mutex mutex;
  const Cluster& cluster = nodes.cluster();
  const auto write_seconds =
      std::chrono::duration_cast<std::chrono::seconds>(cluster.scaled(kWriteMax)).count();
  in_parallel(cluster.nodes, [&](const Node& node) {
    const std::string& name = node.name;
    if (depth == StateDepth::replicas && !cluster.runs_drbd(name)) return;
    RemoteCommand command;
    command.argv = {"sh", "-s", std::string(depth_name(depth)),
                    cluster.runs_drbd(name) ? cluster.drbd->resource : "",
                    std::to_string(write_seconds)};
    command.stdin_text = embedded::state_sh;
    const auto result = nodes.remote(name)->exec(command, deadline, stop);
    const std::lock_guard lock(mutex);
    if (!result)
      state.unreachable[name] = result.error().what;
    else if (!result->ok())
      state.unreachable[name] = "its state cannot be read: " + result->summary();
    else
      state.nodes[name] = parse_sections(result->out, cluster.drbd);
  });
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
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(std::chrono::seconds(20)));
  const ClusterState state = observe_cluster(nodes, StateDepth::fingerprint, deadline, stop);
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
                                             Deadline deadline, const std::stop_token& stop,
                                             const Say& say) {
  constexpr int kLooksWithoutHope = 3;
  constexpr Nanos kBetweenLooks = std::chrono::seconds(3);
  const Nanos ask = nodes.cluster().scaled(std::chrono::seconds(15));
  bool said = false;
  for (int without_hope = 0;;) {
    const ClusterState now = observe_cluster(nodes, StateDepth::proof, Deadline::after(ask), stop);
    std::vector<StateDifference> differences = state_differences(before, now);
    if (differences.empty()) return differences;
    const bool may_pass = std::any_of(differences.begin(), differences.end(),
                                      [](const StateDifference& d) { return d.may_pass(); });
    without_hope = may_pass ? 0 : without_hope + 1;
    if (without_hope == kLooksWithoutHope) return differences;
    if (may_pass && !std::exchange(said, true)) {
      const std::size_t more = differences.size() - 1;
      say(fmt::format("not as before yet, looking again for up to {}: {}{}",
                      format_duration(deadline.remaining()), differences.front().text(),
                      more > 0 ? fmt::format(" (and {} more)", more) : ""));
    }
    if (deadline.expired() || !sleep_until(deadline.at_most(kBetweenLooks), stop))
      return differences;
  }
}

std::string stand_alone(const ClusterState& state, const Cluster& cluster) {
  if (!cluster.drbd) return {};
  std::string alone;
  for (const std::string& name : cluster.drbd->nodes) {
    const auto node = state.nodes.find(name);
    // An unseen node may be about to come back.
    if (node == state.nodes.end() || !node->second.drbd) return {};
    for (const auto& [peer, connection] : node->second.drbd->connections)
      if (connection.connection == "StandAlone") {
        alone += (alone.empty() ? "" : ", ") + name;
        break;
      }
  }
  return alone;
}

std::string wait_until_redundant(const NodeSet& nodes, Deadline deadline,
                                 const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const Nanos ask = cluster.scaled(std::chrono::seconds(15));
  std::optional<Deadline> alone_until;
  while (true) {
    const SteadyTime asked_at = std::chrono::steady_clock::now();
    const ClusterState state =
        observe_cluster(nodes, StateDepth::replicas, Deadline::after(ask), stop);
    const Nanos took = std::chrono::steady_clock::now() - asked_at;
    const std::string trouble = redundancy_trouble(state, cluster);
    if (trouble.empty()) return {};
    const std::string alone = stand_alone(state, cluster);
    if (alone.empty())
      alone_until.reset();
    else if (!alone_until)
      alone_until = Deadline::after(cluster.scaled(kStandAloneMax));
    else if (alone_until->expired())
      return fmt::format("{}; DRBD is StandAlone on {} and does not connect by itself", trouble,
                         alone);
    // A node that answers slowly is busy with what we wait for.
    const Nanos pause = std::clamp(2 * took, kAskAgainMin, kAskAgainMax);
    if (deadline.expired() || !sleep_until(deadline.at_most(pause), stop)) return trouble;
  }
}

}  // namespace ernstfall
