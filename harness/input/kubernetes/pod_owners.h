// pod_owners: who starts each pod, and who in turn would undo a change to that owner.
#pragma once

#include "harness/input/cluster/cluster.h"
#include "harness/input/kubernetes/api_lists.h"

namespace ernstfall {

struct OwnedPod {
  nlohmann::json pod;  // null for a CronJob, whose pods may not exist now
  PodStorage storage;
  Workload owner;               // "pod/NAME" if it has none
  bool can_be_stopped = false;  // by scaling or suspending the owner
};

// Every pod that has not ended, and every CronJob that is not suspended.
std::vector<OwnedPod> read_pod_owners(const ApiLists& api);
// What its Deployment or StatefulSet makes new pods from; null for another owner.
const nlohmann::json& template_of(const ApiLists& api, const Workload& owner);
// The cluster file's name for the node that Kubernetes has under this name or host name.
std::string node_called(const Cluster& cluster, const ApiLists& api, const std::string& called,
                        const nlohmann::json& addresses = {});
std::string node_of_pod(const Cluster& cluster, const ApiLists& api, const nlohmann::json& pod);
bool is_same_workload(const Workload& a, const Workload& b);
bool is_behind_service(const nlohmann::json& pod, const nlohmann::json& service);
// The pod's own port for one of a Service; 0 if it has none, or that is not TCP.
std::int64_t target_port(const nlohmann::json& pod, const nlohmann::json& service_port);
// Those that its Services lead to, or else those that it declares.
std::vector<std::int64_t> served_ports(const ApiLists& api, const nlohmann::json& pod);

}  // namespace ernstfall
