// pods_runbook: operator steps for a service in a Kubernetes pod that follows its volume.
#pragma once

#include "harness/cluster/cluster.h"

namespace ernstfall {

// Steps that stop the cluster's workloads and wait for their pods, which hold the volume until they
// exit; and steps that start them again. `control` is a node with API credentials.
std::vector<OperatorStep> stop_workloads(const Cluster& cluster, const std::string& control);
std::vector<OperatorStep> start_workloads(const Cluster& cluster, const std::string& control);
// Whether those steps know how to suspend this Workload::managed_by.
bool can_be_suspended(const std::string& manager);

// Moves the volume back: unmounts on the standby, promotes the Primary.
std::vector<OperatorStep> give_volume_back();
// For a cluster whose volume is a systemd mount unit.
Runbook pods_runbook(const Cluster& cluster);
bool has_runbook(const Cluster& cluster);  // with steps of its own
// Its own, or else the usual one for the way in which its service runs.
Runbook runbook_of(const Cluster& cluster);
// Repair steps that restart the service where it runs; none if the file does not say how it runs.
std::vector<OperatorStep> restart_service(const Cluster& cluster);

}  // namespace ernstfall
