// pod_owners: who starts each pod, and who in turn would undo a change to that owner.
#pragma once

#include "harness/cluster/cluster.h"
#include "harness/kubernetes/api_lists.h"

namespace ernstfall {

struct OwnedPod {
  nlohmann::json pod;  // null for a CronJob, whose pods may not exist now
  PodStorage storage;
  Workload owner;               // "pod/NAME" if it has none
  bool can_be_stopped = false;  // by scaling or suspending the owner
};

// Every pod that has not ended, and every CronJob that is not suspended.
std::vector<OwnedPod> read_pod_owners(const ApiLists& api);

}  // namespace ernstfall
