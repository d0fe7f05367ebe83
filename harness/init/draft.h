// draft: a cluster file from what was found on the nodes, with what was assumed as comments.
// Pure: no I/O.
#pragma once

#include "harness/init/survey.h"

namespace ernstfall {

struct Draft {
  Cluster cluster;
  // Behind the key that they are about: "service.units" -> "assumed: it listens on port 80 of prod".
  std::map<std::string, std::string> notes;
  // The node at which users arrive; for a name that DNS does not know.
  std::string users_reach;
};

struct DraftChoice {
  std::string name = {};  // of the cluster
  std::string url = {};   // of the service; empty: as Kubernetes or a certificate says, or none
  std::string ca_file = {};
  std::string user = {};
  SecretRef password = {};
  Argv power = {};        // command that is called with a node and on, off or status; empty: none
  double time_scale = 1;  // at least
};

// Errc::usage when two nodes give themselves the same name.
Result<Draft> draft_cluster(const std::vector<SurveyedNode>& surveyed, const DraftChoice& choice);
// Drafts the resource, its nodes and their roles, and notes what it leaves out. The cluster's nodes
// must match `nodes` in order.
void draft_drbd(const std::vector<SurveyedNode>& nodes, Draft& draft);
// What a person would do when the Primary is gone, and to go back, from what the nodes have. Nothing
// without a Primary and a standby.
std::optional<Runbook> draft_runbook(const std::vector<SurveyedNode>& nodes, Draft& draft);
// Adds a restart of the service to the runbook, or a note on why a run must not restart it.
void draft_repair(const std::vector<SurveyedNode>& nodes, Draft& draft);
// Readable YAML for load_cluster().
std::string draft_text(const Draft& draft, const std::string& today);

}  // namespace ernstfall
