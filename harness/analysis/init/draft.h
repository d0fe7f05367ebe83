// draft: a cluster file from what was found on the nodes, with what was assumed as comments.
// Pure: no I/O.
#pragma once

#include <functional>

#include "harness/analysis/init/survey.h"
#include "harness/execution/path/path.h"
#include "harness/foundation/process/docker.h"

namespace ernstfall {

struct Draft {
  Cluster cluster;
  // Behind the key that they are about: "service.units" -> "assumed: it listens on port 80 of prod".
  std::map<std::string, std::string> notes;
  // The node at which users arrive; for a name that DNS does not know.
  std::string users_reach;
  bool url_is_assumed = false;
  std::vector<std::string> volume_places;  // where the resources are mounted, bind mounts included
  std::vector<std::string> other_units;    // that use them, and are not the service's
  std::vector<NodeContainer> containers;   // of the Primary, that move with the volume
  std::string primary_in_kubernetes;       // its name there, if pods use the volume
  UserPath path;
};

struct DraftChoice {
  std::string name = {};  // of the cluster
  std::string url = {};   // of the service; empty: as Kubernetes or a certificate says, or none
  std::string ca_file = {};
  std::string user = {};
  SecretRef password = {};
  Argv power = {};        // command that is called with a node and on, off or status; empty: none
  double time_scale = 1;  // at least
  std::vector<std::string> resources =
      {};                                // of the service; empty: followed from its pods or units
  std::vector<std::string> clouds = {};  // those of possible_urls() that answer as a cloud does
  Argv client = {};                      // instead of a URL
  // Where a host name leads; empty if DNS does not know it.
  std::function<std::string(const std::string&)> resolve = [](const std::string&) { return ""; };
};

// What users may call, as Kubernetes or else the certificates say.
std::vector<std::string> possible_urls(const std::vector<SurveyedNode>& surveyed);

// Errc::usage when two nodes give themselves the same name, or when it takes an option to tell which
// URL or resource is the service's.
Result<Draft> draft_cluster(const std::vector<SurveyedNode>& surveyed, const DraftChoice& choice);
// Drafts the resource, its nodes and their roles, and notes what it leaves out. The cluster's nodes
// must match `nodes` in order.
// `route` leads to the service's pods, if it has any.
Status draft_drbd(const std::vector<SurveyedNode>& nodes, const DraftChoice& choice,
                  const Route* route, Draft& draft);
// Finds the workloads and units on the volume, and notes what it cannot stop.
void draft_volume_users(const std::vector<SurveyedNode>& nodes, Draft& draft);
// What a person would do when the Primary is gone, and to go back, from what the nodes have. Nothing
// without a Primary and a standby.
std::optional<Runbook> draft_runbook(const std::vector<SurveyedNode>& nodes, Draft& draft);
// The same in the words of what manages the resource. Nothing if nothing does.
std::optional<Runbook> managed_runbook(const std::vector<SurveyedNode>& nodes, const Node& standby,
                                       Draft& draft);
// Whether a unit runs containers, sessions or cluster resources, of which the service is only one.
bool only_hosts(const std::string& unit);
// Adds a restart of the service to the runbook, or a note on why a run must not restart it.
void draft_repair(const std::vector<SurveyedNode>& nodes, Draft& draft);
// Fills `draft.containers`, and `service.containers` if they are the service.
void draft_containers(const std::vector<SurveyedNode>& nodes, Draft& draft);
std::vector<OperatorStep> start_containers(const Draft& draft, const SurveyedNode& node);
std::vector<OperatorStep> stop_containers(const Draft& draft, const SurveyedNode& node);
// Comes before the mount: a container that started at boot would keep the empty folder below it.
std::vector<OperatorStep> stop_early_containers(const Draft& draft, const SurveyedNode& node);
// Readable YAML for load_cluster().
std::string draft_text(const Draft& draft, const std::string& today);

// k3d.cpp. Errc::usage if there is no such cluster; Errc::unreachable if a node is stopped.
Result<std::vector<SshAccess>> k3d_nodes(const K3dClusters& clusters, const std::string& name);
// In place of draft_cluster().
Result<Draft> draft_k3d(std::vector<SurveyedNode> nodes, const K3dClusters& clusters,
                        const std::string& name, const DraftChoice& choice);

}  // namespace ernstfall
