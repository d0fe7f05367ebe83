// k3d_service: uses the server's own kubectl, so this machine needs none.
#include "lab/k3d/k3d_service.h"

#include "harness/foundation/core/files.h"
#include "harness/input/cluster/pods_runbook.h"
#include "lab/topology_shipped.h"

namespace ernstfall {
namespace {

constexpr Nanos kK3dReadyMax = std::chrono::minutes(10);  // nodes download images
constexpr Nanos kK3dApplyMax = std::chrono::minutes(1);

// The file is the command's input.
Status repeat_until_good(Remote& server, const Argv& argv, const std::string& file, Nanos at_most,
                         const std::stop_token& stop) {
  ERNSTFALL_TRY(const std::string text, read_file(file));
  const Deadline deadline = Deadline::after(at_most);
  while (true) {
    ERNSTFALL_TRY(const ExecResult result,
                  server.exec({argv, text}, Deadline::after(at_most), stop));
    if (result.ok()) return {};
    if (deadline.expired() || !sleep_until(Deadline::after(std::chrono::seconds(2)), stop))
      return fail_at(Errc::unreachable, file, "{}", elide(trim(result.err), 2000));
  }
}

}  // namespace

std::string k3d_name_of(const std::string& lab) {
  return "ernstfall-" + lab;
}

std::vector<Node> k3d_lab_nodes(const std::string& lab) {
  const auto node = [&lab](const char* name, const char* in_k3d, Argv roles) {
    Node made = docker_node(name, fmt::format("k3d-{}-{}", k3d_name_of(lab), in_k3d));
    made.roles = std::move(roles);
    return made;
  };
  return {node("load", "server-0", {"control", "ingress"}), node("prod", "agent-0", {"service"}),
          node("mirror", "agent-1", {"service"})};
}

Cluster k3d_cluster(const std::string& lab, int web_port) {
  Cluster cluster;
  cluster.name = lab;
  cluster.disposable = true;
  cluster.nights = NightsConfig{.faults = NightsConfig::Faults::nightly};
  cluster.nodes = k3d_lab_nodes(lab);
  ServiceConfig& service = cluster.service.emplace();
  service.url = fmt::format("http://cloud.lab.test:{}/", web_port);
  service.resolve_address = "127.0.0.1";
  service.files_path = "/files";
  service.volume = kK3dVolume;
  service.pods = PodSelection{"ernstfall", "app=cloud"};
  cluster.runbook.emplace().repair = restart_service(cluster);
  return cluster;
}

Status start_k3d_service(const Cluster& cluster, const Argv& manifests, bool has_started,
                         const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto server,
                make_remote(cluster.nodes.front().name, cluster.nodes.front().ssh));
  const std::filesystem::path shipped = shipped_topologies() / "k3d";
  const auto wait_for = [&](const char* what) {
    return repeat_until_good(*server, {"sh", "-s", what}, shipped / "is-ready", kK3dReadyMax, stop);
  };
  const auto apply = [&](const std::string& file) {
    return repeat_until_good(*server,
                             {"kubectl", "apply", "--server-side", "--force-conflicts", "-f", "-"},
                             file, kK3dApplyMax, stop);
  };
  ERNSTFALL_CHECK(wait_for("nodes"));
  ERNSTFALL_CHECK(apply(shipped / "cloud.yaml"));
  // The user's manifests may need Traefik's resource definitions.
  ERNSTFALL_CHECK(wait_for("service"));
  if (has_started)
    ERNSTFALL_CHECK(
        repeat_until_good(*server, {"sh", "-s"}, shipped / "place-add-ons", kK3dApplyMax, stop));
  for (const std::string& file : manifests) ERNSTFALL_CHECK(apply(file));
  ERNSTFALL_CHECK(wait_for("workloads"));
  return wait_for("service");
}

}  // namespace ernstfall
