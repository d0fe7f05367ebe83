// k3s: starts Kubernetes on a lab's nodes and checks its health. The nodes' files are in
// lab/topologies/k3s.
#include "lab/guest.h"

namespace ernstfall {
namespace {

// A step of `plan` gives the volume to a cluster manager, and nobody else may promote then.
std::string unless_handed_over(std::string_view command) {
  return fmt::format("[ \"$(systemctl is-enabled srv-cloud.mount)\" = disabled ] || {}\n", command);
}

}  // namespace

Status Guests::make_k3s(Deadline deadline) {
  std::vector<Script> all;
  const auto start = [&all](const std::string& node, const std::string& unit) {
    all.push_back({node, unit, fmt::format("enable {0}\nsystemctl start {0}\n", unit)});
  };
  const bool is_stock = topology_.has_stock_k3s();
  if (!is_stock) start(topology_.ingress, "haproxy.service");
  for (const std::string& node : topology_.drbd_members()) {
    const bool managed = !topology_.service_manager.empty();
    if (node == topology_.drbd_primary)
      all.push_back({node, "volume",
                     managed ? "systemctl stop srv-cloud.mount cloud-primary.service\n"
                             : "enable cloud-primary.service srv-cloud.mount\n"});
    if (managed) start(node, topology_.service_manager);
  }
  for (const LabNode& node : topology_.nodes) {
    if (!is_stock && topology_.in_pair(node.name)) start(node.name, "volume-label.service");
    if (topology_.runs_k3s(node.name))
      start(node.name, node.name == topology_.k3s->server ? "k3s.service" : "k3s-agent.service");
  }
  ERNSTFALL_CHECK(scripts(all, deadline));
  return install_stock_pods(deadline);
}

// The server applies its manifests at every start, so the pod is back after a reset.
Status Guests::stop_pod(Deadline deadline) {
  ERNSTFALL_CHECK(script(topology_.k3s->server, "service",
                         "kubectl scale deployment cloud --replicas=0\n"
                         "kubectl delete pod --selector app=cloud --ignore-not-found\n",
                         deadline));
  return script(topology_.drbd_primary, "volume",
                unless_handed_over("systemctl stop srv-cloud.mount cloud-primary.service"),
                deadline);
}

Status Guests::start_pod(Deadline deadline) {
  ERNSTFALL_CHECK(script(topology_.drbd_primary, "volume",
                         unless_handed_over("systemctl start srv-cloud.mount"), deadline));
  if (topology_.has_stock_k3s()) return start_stock_pod(deadline);
  // K3s creates the Deployment some time after its first start.
  return script(topology_.k3s->server, "service",
                "until kubectl scale deployment cloud --replicas=1; do sleep 2; done\n", deadline);
}

// Healthy means that every node is Ready and every Deployment is complete. Leases must be fresh,
// because a dead kubelet stays Ready for a while. No unit may still be starting, or a run would
// blame its changes on the fault.
Status Guests::check_k3s(Deadline deadline) {
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes)
    if (topology_.runs_k3s(node.name))
      all.push_back(
          {node.name, "health of Kubernetes",
           "starting=$(systemctl list-units --type=service,mount --state=activating --plain "
           "--no-legend | cut -d ' ' -f 1)\n"
           "[ -z \"$starting\" ] || { echo \"still starting:\" $starting >&2; exit 1; }\n"});
  all.push_back({topology_.k3s->server, "health of Kubernetes",
                 fmt::format("/usr/local/sbin/k3s-health {}\n", all.size())});
  return scripts(all, deadline);
}

}  // namespace ernstfall
