// wait_times: how long a run has to wait on this cluster for its figures to be the cluster's own. Pure.
#pragma once

#include <algorithm>
#include <optional>
#include <string>

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// The longest that the Primary and the faults' targets keep a write in memory, with a margin.
Nanos page_cache_time(const PreflightResult& plan);
Nanos page_cache_time(const std::string& settings);  // of one node: its sysctls and mounts

struct FailoverWait {
  // From the fault on, if something is known to take over. Zero: nothing is.
  Nanos overdue_after{};
  // From the promotion of a standby on, by whatever or whoever.
  Nanos after_promotion{};
  std::optional<Nanos> at_most;  // the owner's limit for the whole outage
  std::string by;                // "Pacemaker"; empty: nothing is known to take over

  Nanos limited(Nanos wanted) const { return std::min(wanted, at_most.value_or(wanted)); }
};
// The longest that the owner lets users be cut off on purpose. `outage_left`: of a night's budget.
std::optional<Nanos> outage_budget(const Cluster& cluster, std::optional<Nanos> outage_left);
FailoverWait failover_wait(const PreflightResult& plan, const Cluster& cluster,
                           std::optional<Nanos> outage_left);

// How long an outage has to be watched until it has surely passed `rto_max`, or surely ended within
// it. Zero: the cluster is not expected to recover during the fault.
Nanos time_to_decide_survival(const Scenario& scenario, const Survival& survival);

// How long a service that fails is left alone before it is repaired; scaled already.
struct RepairWaits {
  Nanos after_undo{};  // if users have not been served since
  Nanos later{};
};
// The cluster file's `repair_after` or, without it, the time until the verdict is certain.
RepairWaits repair_waits(const Scenario& scenario, const Cluster& cluster);

struct KubernetesWaits {
  Nanos not_ready{};  // until it gives a silent node up
  Nanos eviction{};   // from then until it evicts its pods
};
KubernetesWaits kubernetes_waits(const std::map<std::string, std::string>& settings);

}  // namespace ernstfall
