// twin_lab: reads a cluster's nodes and writes the topology of its twin.
#include "harness/commands/setup/twin_lab.h"

#include <fmt/core.h>

#include <algorithm>
#include <cmath>

#include "embedded/commands.h"
#include "harness/analysis/run/recovery/settings.h"
#include "harness/analysis/twin/twin.h"
#include "harness/commands/launch/cluster_option.h"
#include "harness/commands/launch/signals.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/run/timing/recovery_settings.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/process/process.h"
#include "harness/foundation/remote/trace.h"
#include "harness/input/kubernetes/objects.h"
#include "lab/lab.h"
#include "lab/programs.h"
#include "lab/store.h"

namespace ernstfall {
namespace {

// None: there is no Kubernetes to copy, or this machine cannot get its programs.
std::optional<LabK3s> kubernetes_timeouts(const NodeSet& nodes, const ClusterFacts& facts,
                                          const std::map<std::string, std::string>& versions,
                                          const std::stop_token& stop) {
  if (!nodes.cluster().serves_from_pods() || !can_get_kubernetes()) return std::nullopt;
  std::set<std::string> control;
  for (const Node& node : nodes.cluster().nodes)
    if (node.has_role("control")) control.insert(node.name);
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(std::chrono::seconds(20)));
  const auto settings = read_settings(nodes, {}, control, deadline, stop);
  const auto from_ms = [](double ms) { return std::chrono::milliseconds(std::llround(ms)); };
  LabK3s timeouts;
  timeouts.node_grace = from_ms(node_grace(settings, versions).value);
  timeouts.pod_toleration = from_ms(pod_toleration(settings).value);
  if (const K8sFacts* api = facts.k8s_that_answers())
    for (const Json& pod : api->items("pods"))
      if (const auto stays_s = stays_for(pod); stays_s && serves_users(facts.cluster, pod))
        timeouts.pod_toleration = from_ms(*stays_s * 1000);
  return timeouts;
}

bool is_made_like(const std::string& lab, const std::filesystem::path& topology) {
  const auto store = LabStore::open(lab);
  if (!store) return true;  // there is none yet
  const auto known = read_file(store->file("topology.yaml"));
  const auto wanted = read_file(topology);
  return known && wanted && *known == *wanted;
}

}  // namespace

// The least of "rtt min/avg/max/mdev = 20.1/20.4/21.0/0.3 ms".
std::optional<double> round_trip_to_standby_ms(const NodeSet& nodes, const Variables& variables,
                                               const std::stop_token& stop) {
  if (!variables.contains("primary") || !variables.contains("standby")) return std::nullopt;
  const std::string said =
      exec_ok(*nodes.remote(variables.at("primary")),
              {"ping", "-q", "-c", "5", "-i", "0.2", "-w", "3", variables.at("standby_address")},
              Deadline::after(std::chrono::minutes(1)), stop)
          .value_or("");
  const std::size_t at = said.rfind("= ");
  if (at == std::string::npos) return std::nullopt;
  return parse_number<double>(split(said.substr(at + 2), '/').front());
}

std::optional<std::uint64_t> volume_bytes(const NodeSet& nodes, const Variables& variables,
                                          const std::stop_token& stop) {
  if (!variables.contains("primary") || !variables.contains("resource")) return std::nullopt;
  const std::string ask = script_on_one_line(embedded::setup_volume_bytes_sh);
  return parse_number<std::uint64_t>(trim(exec_ok(*nodes.remote(variables.at("primary")),
                                                  {"sh", "-c", ask, variables.at("resource")},
                                                  Deadline::after(std::chrono::minutes(1)), stop)
                                              .value_or("")));
}

Status print_twin(const std::filesystem::path& cluster_file) {
  ERNSTFALL_TRY(Cluster cluster, open_cluster({cluster_file.string(), {}}));
  ERNSTFALL_CHECK(check_cluster(cluster));
  for (Node& node : cluster.nodes) node.power = {};  // power controls are not needed
  const std::stop_token stop = stop_on_signals();
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster));
  const ClusterFacts facts = read_facts(*nodes, {}, stop);
  ERNSTFALL_TRY(const auto versions, ask_versions(*nodes, stop));
  const Result<UserPath> path = facts.path();
  if (!path && path.error().code != Errc::unsupported) return tl::unexpected(path.error());
  ERNSTFALL_TRY(Topology lab, twin_of(cluster, facts.drbd, versions, programs_in_environment(),
                                      kubernetes_timeouts(*nodes, facts, versions, stop),
                                      path.value_or(UserPath())));
  const ClusterFacts hardening = read_hardening(*nodes, stop);
  for (std::size_t i = 0; i < cluster.nodes.size(); ++i) copy_hardening(hardening.nodes[i], i, lab);
  fmt::print("{}", topology_text(lab));
  return {};
}

Result<ProcessResult> run_own(Argv arguments, Nanos at_most, Traced traced) {
  if (traced == Traced::yes && !traced_to().empty())
    arguments.insert(arguments.begin(), {"--trace", traced_to().string()});
  arguments.insert(arguments.begin(), own_image().string());
  ProcessSpec spec;
  spec.argv = std::move(arguments);
  return run_process(spec, Deadline::after(at_most), {});
}

Result<nlohmann::json> ask_dry_run(Argv arguments) {
  arguments.insert(arguments.end(), {"--dry-run", "--json"});
  ERNSTFALL_TRY(const ProcessResult said,
                run_own(arguments, std::chrono::minutes(10), Traced::yes));
  auto answer = nlohmann::json::parse(said.out, nullptr, false);
  if (answer.is_object()) return answer;
  return fail(said.exit_code == static_cast<int>(ExitCode::usage) ? Errc::usage : Errc::unreachable,
              "{}", trim(said.err));
}

Result<Cluster> start_twin(const std::string& lab, const std::filesystem::path& topology,
                           const Cluster& like) {
  if (!is_made_like(lab, topology)) {
    fmt::print(stderr, "the cluster of lab {} has changed since it was copied: a new copy\n", lab);
    ERNSTFALL_CHECK(lab_down(lab, true));
  }
  ERNSTFALL_TRY(const ProcessResult said,
                run_own({"lab", "up", "--lab", lab, "--topology", topology.string()},
                        std::chrono::minutes(30), Traced::no));
  fmt::print(stderr, "{}", said.err);
  if (!said.ok()) return fail(Errc::unreachable, "lab {} did not come up", lab);
  ERNSTFALL_TRY(Cluster twin, open_cluster({{}, lab}));
  // A lab's own scale only knows how fast it booted, not what the copied cluster's work needs.
  twin.time_scale = std::max(twin.time_scale, like.time_scale);
  return twin;
}

Result<std::filesystem::path> write_twin(const std::filesystem::path& cluster_file) {
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(cluster_file));
  ERNSTFALL_TRY(const std::filesystem::path cache, cache_folder());
  const std::filesystem::path folder = cache / "twins";
  ERNSTFALL_CHECK(make_directories(folder));
  std::filesystem::path file = folder / (cluster.name + ".yaml");
  ERNSTFALL_TRY(const ProcessResult said,
                run_own({"lab", "topology", "--like", cluster_file.string()},
                        std::chrono::minutes(5), Traced::yes));
  std::error_code ec;
  if (said.ok()) {
    ERNSTFALL_CHECK(write_file_atomic(file, said.out));
  } else if (std::filesystem::exists(file, ec)) {
    fmt::print(stderr, "!  {} cannot be asked now; the copy is as it was asked last: {}\n",
               cluster.name, trim(said.err));
  } else {
    return fail(Errc::unreachable, "{}", trim(said.err));
  }
  return file;
}

Result<Cluster> open_twin(const std::filesystem::path& cluster_file) {
  ERNSTFALL_TRY(Cluster like, load_cluster(cluster_file));
  ERNSTFALL_TRY(const std::filesystem::path topology, write_twin(cluster_file));
  ERNSTFALL_TRY(Cluster twin, start_twin(twin_name(like), topology, like));
  twin.guards.windows = std::move(like.guards.windows);
  twin.household = like.household;
  twin.notify = std::move(like.notify);
  twin.accepted = std::move(like.accepted);
  twin.accepted_risks = std::move(like.accepted_risks);
  return twin;
}

}  // namespace ernstfall
