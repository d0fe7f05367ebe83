// pod_runs: when and where the service's pods ran, according to the nodes' processes rather than
// the API. A node cut off from the control plane keeps running a pod that has been replaced
// elsewhere.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/verdict/run_facts.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

// A container that ends this soon has failed to start.
inline constexpr TimeNs kFailedStartMax = 5 * kNsPerSecond;

// One container of a pod, from its start to its end.
struct PodRun {
  std::string pod;  // "default/cloud-5d9c6b9f7-x2x8k"
  std::string uid;
  std::string node;
  std::string source;
  TimeNs begin = 0;          // first observed
  TimeNs end = 0;            // last observed
  TimeNs ended_by = 0;       // latest possible end; `end` if the node reported it
  std::int64_t node_ns = 0;  // the node's clock when it was first seen, since 1970
  TimeNs pod_begin = 0;      // the `begin` of its pod's first container
};

struct PodRuns {
  std::vector<PodRun> runs;  // sorted by start
  std::size_t nodes = 0;     // nodes that reported
};

PodRuns service_pod_runs(const History& history, const RunFacts& facts);

}  // namespace ernstfall
