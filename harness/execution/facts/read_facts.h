// read_facts: asks a cluster for its facts: all nodes at once, and without changing anything.
// Whatever is missing at a deadline is unknown.
#pragma once

#include "harness/execution/facts/cluster_facts.h"
#include "harness/execution/facts/inventory.h"
#include "harness/execution/inject/executor.h"

namespace ernstfall {

// Runs a script that answers as sections.sh says.
NodeFacts ask_node(const NodeSet& nodes, const std::string& node, std::string_view script,
                   const Argv& args, Deadline deadline, const std::stop_token& stop);

struct WantedFacts {
  UpgradeTarget target = {};
  bool hurries = false;         // a person waits: if a node is dead, slow answers stay unknown
  bool power_controls = false;  // whether each of them answers
  bool verified_steps = false;  // whether the steps of `plan` are still in place
};
// Machines, DRBD, Kubernetes, the entry point and the service. Each has a script of its own, so that
// a slow one does not block the others.
ClusterFacts read_facts(const NodeSet& nodes, const WantedFacts& wanted,
                        const std::stop_token& stop);
// Only the machines and DRBD, which decide about a node's next boot.
ClusterFacts read_boot_facts(const NodeSet& nodes, const std::stop_token& stop);
// How much of each resource is used (resources.sh), and which firewall each node has (hardening.sh).
ClusterFacts read_resources(const NodeSet& nodes, const std::stop_token& stop);
ClusterFacts read_hardening(const NodeSet& nodes, const std::stop_token& stop);
// The newest files that a member of DRBD has written since it lost its peer.
Result<Argv> read_changed_files(const NodeSet& nodes, const DrbdFacts& member,
                                const std::stop_token& stop);

// read_survey.cpp: of nodes that no cluster file describes yet. Errors have a line for each node.
Result<ClusterFacts> read_survey(const std::vector<SshAccess>& nodes, double time_scale,
                                 const std::stop_token& stop);

// read_service.cpp: asks from this machine, as users do.
ServiceFacts read_service(const ServiceConfig& service, Nanos timeout, const World& world,
                          const std::stop_token& stop);

// read_opencloud.cpp: adds the login provider and the stuck uploads, if the service is OpenCloud.
void read_opencloud(ServiceFacts& facts, HttpEngine& http, Deadline deadline,
                    const std::stop_token& stop);

// read_path.cpp: the user's path alone.
Result<UserPath> read_path(const NodeSet& nodes, const std::string& primary,
                           const std::stop_token& stop);
// Of the first node that can ask the API, also where the service runs in no pod.
NodeFacts read_api_lists(const NodeSet& nodes, const std::stop_token& stop);
// `state` is a run's fingerprint. Kubernetes is asked unless `path` has its lists.
Inventory read_inventory(const NodeSet& nodes, const ClusterFacts& state, const UserPath& path,
                         const std::stop_token& stop);
// Adds what the API does not know: where the service's name leads, and which folders the nodes lack.
void complete_path(UserPath& path, const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
