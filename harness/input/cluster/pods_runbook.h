// pods_runbook: operator steps for a service in a Kubernetes pod on the replicated volume.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// The scheduler knows nothing of DRBD, so a runbook cordons the nodes without the volume. Nodes are
// named as Kubernetes knows them.
struct PodSteering {
  std::string primary;
  std::string standby;
  std::vector<std::string> other_nodes = {};  // that the scheduler may choose, too
  std::vector<Workload> helpers = {};         // that users need, and that may be on the Primary
  bool standby_is_cordoned = false;           // in normal operation
  bool follows_volume = false;                // a label steers the pods already
};
// For a failover, once the volume is mounted on the standby.
std::vector<OperatorStep> move_pods_to_standby(const Cluster& cluster, const std::string& control,
                                               const PodSteering& steering);
// For a failback: its first steps, and its last ones.
std::vector<OperatorStep> open_primary(const std::string& control, const PodSteering& steering);
std::vector<OperatorStep> start_workloads_on_primary(const Cluster& cluster,
                                                     const std::string& control,
                                                     const PodSteering& steering);
// What those last ones put around start_workloads().
std::vector<OperatorStep> close_other_nodes(const std::string& control,
                                            const PodSteering& steering);
std::vector<OperatorStep> reopen_other_nodes(const Cluster& cluster, const std::string& control,
                                             const PodSteering& steering);

// Restarts the workloads while `nodes` are cordoned, so that no new pod goes there.
std::vector<OperatorStep> restart_pods_away_from(const Cluster& cluster, const Argv& nodes);

// A cluster file that lists none has one without a name, which is found by the labels of the pods.
std::vector<Workload> workloads_of(const Cluster& cluster);
// Steps that stop the cluster's workloads and wait for their pods, which hold the volume until they
// exit; and steps that start them again. `control` is a node with API credentials.
std::vector<OperatorStep> stop_workloads(const Cluster& cluster, const std::string& control);
std::vector<OperatorStep> start_workloads(const Cluster& cluster, const std::string& control);
// Whether those steps know how to suspend this Workload::managed_by.
bool can_be_suspended(const std::string& manager);

// Moves the volume back: unmounts on the standby, promotes the Primary.
std::vector<OperatorStep> give_volume_back();
// For a cluster whose volume is a systemd mount unit.
// Without `steering`, the pod has to follow its volume by itself.
Runbook pods_runbook(const Cluster& cluster, const std::optional<PodSteering>& steering = {});
bool has_runbook(const Cluster& cluster);  // with steps of its own
// Its own, or else the usual one for the way in which its service runs.
Runbook runbook_of(const Cluster& cluster);
// Repair steps that restart the service where it runs; none if the file does not say how it runs.
std::vector<OperatorStep> restart_service(const Cluster& cluster);

}  // namespace ernstfall
