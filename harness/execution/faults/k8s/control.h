// control: a Kubernetes fault targets a node in the cluster file and is applied by kubectl on a
// control node, with root's key there. Undo and dead-man run there too: they need only the API.
#pragma once

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"

namespace ernstfall::faults::k8s {

inline constexpr ParamSpec kControl{
    "control", Kind::text, "role:control", false,
    "the node on which kubectl runs: the first of these nodes or of this role"};

// For an undo that may have to send pods back to their node.
inline constexpr Nanos kSteeringTakes = std::chrono::minutes(3);

// plan_scripts() on the control node. The target's name and addresses are the first two arguments;
// the fault's own begin at $3. Errc::usage for a `control` that is not a node.
Result<FaultPlan> plan_on_control(const FaultRequest& fault, const NodeProgram& program,
                                  const Argv& args, std::string intended, std::string effect);

}  // namespace ernstfall::faults::k8s
