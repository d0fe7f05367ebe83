// pods_runbook: operator steps for a service in a Kubernetes pod that follows its volume.
#pragma once

#include "harness/cluster/cluster.h"

namespace ernstfall {

// Stops or starts pods by scaling their controllers. `control` is a node with API credentials.
// Scaling to zero waits for the pods to exit, because they hold the volume until then.
std::vector<OperatorStep> scale_pods(const PodSelection& pods, const std::string& control,
                                     int replicas);

// Moves the volume back: unmounts on the standby, promotes the Primary.
std::vector<OperatorStep> give_volume_back();
// For a cluster whose volume is a systemd mount unit.
Runbook pods_runbook(const PodSelection& pods);
bool has_runbook(const Cluster& cluster);  // with steps of its own
// Its own, or else the usual one for the way in which its service runs.
Runbook runbook_of(const Cluster& cluster);
// Repair steps that restart the service where it runs; none if the file does not say how it runs.
std::vector<OperatorStep> restart_service(const ServiceConfig& service);

}  // namespace ernstfall
