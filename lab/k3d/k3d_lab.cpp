// k3d_lab: creates, stops and deletes the cluster with k3d itself.
#include "lab/k3d/k3d_lab.h"

#include <arpa/inet.h>
#include <sys/socket.h>

#include <array>

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/docker.h"
#include "harness/foundation/process/tool.h"
#include "lab/k3d/k3d_service.h"

namespace ernstfall {
namespace {

constexpr Nanos kK3dMax = std::chrono::minutes(15);  // it may download images
constexpr Nanos kAskDockerMax = std::chrono::minutes(1);

// Docker would choose another port at each start of the container.
Result<int> free_loopback_port() {
  const Fd socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  sockaddr_in address{AF_INET, 0, {htonl(INADDR_LOOPBACK)}, {}};
  socklen_t size = sizeof address;
  auto* generic = reinterpret_cast<sockaddr*>(&address);
  if (!socket.valid() || ::bind(socket.get(), generic, size) != 0 ||
      ::getsockname(socket.get(), generic, &size) != 0)
    return tl::unexpected(errno_error("127.0.0.1", "cannot find a free port"));
  return ntohs(address.sin_port);
}

}  // namespace

std::optional<K3dLab> K3dLab::open(const std::string& lab) {
  const auto store = LabStore::open(lab);
  if (!store || !store->topology().value_or(Topology()).k3d) return std::nullopt;
  return K3dLab(*store);
}

Status K3dLab::check_this_machine(const std::string& lab, const std::stop_token& stop) {
  constexpr std::size_t kLongestName = 32;
  if (k3d_name_of(lab).size() > kLongestName)
    return fail(Errc::usage, "the name {} is too long for k3d; expected at most {} characters", lab,
                kLongestName - k3d_name_of("").size());
  Argv missing;
  if (const Status docker = need_tools(std::array{Tool{"docker", "docker.io"}}); !docker)
    missing.push_back(docker.error().what);
  if (find_program_file("k3d").empty())
    missing.emplace_back("this machine has no k3d; install version 5 or later from https://k3d.io");
  if (!missing.empty()) return fail(Errc::unsupported, "{}", join(missing, "\n"));
  ERNSTFALL_CHECK(k3d_clusters(stop));
  return {};
}

// Several users of one Docker may have labs of the same name.
std::string K3dLab::owner() const {
  return sha256_hex(store_.folder().string()).substr(0, 12);
}

std::string K3dLab::volume_name() const {
  return k3d_name_of(store_.name()) + "-" + owner();
}

Result<bool> K3dLab::exists(const std::stop_token& stop) const {
  ERNSTFALL_TRY(const K3dClusters all, k3d_clusters(stop));
  const auto found = all.find(k3d_name_of(store_.name()));
  if (found == all.end()) return false;
  // An interrupted k3d may have made only its helper.
  if (contains(found->second, &K3dContainer::owner, owner()) ||
      std::ranges::none_of(found->second, &K3dContainer::is_node))
    return true;
  return fail(Errc::refused, "the k3d cluster {} is not this lab's; choose another name with --lab",
              found->first);
}

// k3d rewrites the kubeconfig even when it deletes a cluster, so it gets one of its own.
Status K3dLab::run_k3d(const std::string& verb, const Argv& options,
                       const std::stop_token& stop) const {
  ProcessSpec k3d{
      .argv = {"k3d", "cluster", verb, k3d_name_of(store_.name())},
      .extra_env = {{"KUBECONFIG", store_.file("kubeconfig")}, {"LOG_COLORS", "false"}}};
  k3d.argv.insert(k3d.argv.end(), options.begin(), options.end());
  ERNSTFALL_TRY(const ProcessResult result, run_process(k3d, Deadline::after(kK3dMax), stop));
  if (result.ok()) return {};
  return fail(Errc::unreachable, "k3d cluster {} failed:\n{}", verb, elide(trim(result.err), 2000));
}

Status K3dLab::create(const LabK3d& k3d, const std::stop_token& stop) const {
  ERNSTFALL_TRY(const int api_port, free_loopback_port());
  ERNSTFALL_TRY(const int web_port, k3d.port != 0 ? k3d.port : free_loopback_port());
  ERNSTFALL_CHECK(run_docker({"volume", "create", "--opt=type=tmpfs", "--opt=device=tmpfs",
                              fmt::format("--opt=o=size={}", k3d.volume_bytes), volume_name()},
                             Deadline::after(kAskDockerMax), stop));
  Argv options{"--servers=1",
               "--agents=2",
               "--timeout=10m",
               fmt::format("--api-port=127.0.0.1:{}", api_port),
               fmt::format("--port=127.0.0.1:{}:80@server:0:direct", web_port),
               fmt::format("--volume={}:{}@server:*;agent:*", volume_name(), kK3dVolume),
               fmt::format("--runtime-label={}={}@server:*;agent:*", kLabLabel, owner()),
               "--k3s-node-label=ernstfall/node=load@server:0",
               "--k3s-node-label=ernstfall/node=prod@agent:0",
               "--k3s-node-label=ernstfall/node=mirror@agent:1"};
  if (!k3d.image.empty()) options.push_back("--image=" + k3d.image);
  options.insert(options.end(), k3d.arguments.begin(), k3d.arguments.end());
  ERNSTFALL_CHECK(run_k3d("create", options, stop));
  return write_file_atomic(store_.file("cluster.yaml"),
                           dump_cluster(k3d_cluster(store_.name(), web_port)));
}

Status K3dLab::up(const LabK3d& k3d, const LabUpOptions& options,
                  const std::stop_token& stop) const {
  const RunClock clock;
  ERNSTFALL_TRY(const bool is_there, exists(stop));
  ERNSTFALL_TRY(const LabStatus before, status());
  const bool is_new = !is_there || options.fresh || !lab_cluster_file(store_.name());
  const bool was_up = !is_new && std::ranges::all_of(before.nodes, &LabNodeStatus::powered);
  if (is_new) {
    ERNSTFALL_CHECK(down(true));
    options.say("k3d: creating the cluster " + k3d_name_of(store_.name()));
    ERNSTFALL_CHECK(create(k3d, stop));
  } else if (!was_up) {
    options.say("k3d: starting the cluster");
    ERNSTFALL_CHECK(run_k3d("start", {"--timeout=10m"}, stop));
  }
  LabState state;
  state.boot_seconds = to_seconds(clock.now());
  ERNSTFALL_CHECK(store_.save(state));
  ERNSTFALL_TRY(const Cluster cluster, load_cluster(store_.file("cluster.yaml")));
  options.say("Traefik and the service: starting");
  ERNSTFALL_CHECK(start_k3d_service(cluster, k3d.manifests, !was_up, stop));
  state.done.insert("service");
  options.say(fmt::format("{} is up; for kubectl: export KUBECONFIG={}", store_.name(),
                          shell_quote_word(store_.file("kubeconfig").string())));
  return store_.save(state);
}

Status K3dLab::down(bool purge) const {
  const Result<bool> is_there = exists({});
  if (!is_there && is_there.error().code != Errc::refused) return tl::unexpected(is_there.error());
  if (is_there.value_or(false)) ERNSTFALL_CHECK(run_k3d(purge ? "delete" : "stop", {}, {}));
  if (!purge) return {};
  std::error_code ec;
  std::filesystem::remove(store_.file("cluster.yaml"), ec);
  ERNSTFALL_CHECK(
      run_docker({"volume", "rm", "--force", volume_name()}, Deadline::after(kAskDockerMax), {}));
  return {};
}

Result<LabStatus> K3dLab::status() const {
  ERNSTFALL_TRY(K3dClusters all, k3d_clusters({}));
  ERNSTFALL_TRY(const LabState state, store_.state());
  LabStatus status{store_.name(),
                   true,
                   state.done.contains("service"),
                   "containers of k3d",
                   state.boot_seconds,
                   false,
                   store_.folder(),
                   {}};
  for (const Node& node : k3d_lab_nodes(store_.name())) {
    const K3dContainer* found =
        find_by(all[k3d_name_of(store_.name())], &K3dContainer::name, node.address);
    status.nodes.push_back({node.name, node.address, "k3d", found != nullptr && found->is_running});
    status.up = status.up && status.nodes.back().powered;
  }
  return status;
}

Result<std::string> K3dLab::container_of(const std::string& node) const {
  ERNSTFALL_CHECK(exists({}));
  for (const Node& one : k3d_lab_nodes(store_.name()))
    if (one.name == node) return one.address;
  return fail(Errc::usage, "lab {} has no node \"{}\"; expected load, prod or mirror",
              store_.name(), node);
}

Result<bool> K3dLab::is_on(const std::string& node) const {
  ERNSTFALL_TRY(const std::string container, container_of(node));
  return is_container_running(container, Deadline::after(kAskDockerMax), {});
}

Status K3dLab::power(const std::string& node, LabPower what, Deadline deadline,
                     const std::stop_token& stop) const {
  ERNSTFALL_TRY(const std::string container, container_of(node));
  ERNSTFALL_TRY(const bool on, is_container_running(container, deadline, stop));
  if (on && what != LabPower::on)
    ERNSTFALL_CHECK(switch_container(container, false, deadline, stop));
  return what == LabPower::off ? Status() : switch_container(container, true, deadline, stop);
}

Result<std::string> K3dLab::console(const std::string& node, const std::stop_token& stop) const {
  ERNSTFALL_TRY(const std::string container, container_of(node));
  return container_log(container, Deadline::after(kAskDockerMax), stop);
}

}  // namespace ernstfall
