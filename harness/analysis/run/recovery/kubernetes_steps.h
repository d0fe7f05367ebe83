// kubernetes_steps: recovery steps proven by the Kubernetes API and the nodes' processes. The K3s
// journals say less, and their wording changes with each version.
#pragma once

#include "harness/analysis/run/recovery/steps.h"

namespace ernstfall {

// How long the API may take to report a stored change, and a node to poll again.
constexpr TimeNs kToldWithin = kNsPerSecond;
// A step the API reported at that time.
Milestone told(const StepType& type, TimeNs at, Text proof, const std::string& node);

// The fault took down the API server, so it notices nothing.
bool lost_its_api(const StepSearch& search);
std::optional<Milestone> node_not_ready(const StepSearch& search);
// Termination of a service pod, or of a pod on a lost node.
std::optional<Milestone> pod_told_to_end(const StepSearch& search);
// Users were still cut off well after every pod on their path was Ready.
bool outlasted_its_pods(const StepSearch& search);
// The health page's first answer after the service was started, if users were still cut off well
// after it.
std::optional<Milestone> page_answers_early(const StepSearch& search);
// The last node that was missing is Ready again.
FoundStep nodes_ready_again(const StepSearch& search);
// The last pod of the service that had begun to run by `until`.
std::optional<Milestone> pod_runs(const StepSearch& search, TimeNs after,
                                  std::optional<TimeNs> until);

}  // namespace ernstfall
