// control: a fault of Kubernetes is aimed at a node of the cluster file, and carried out by kubectl
// on a control node, with the key that lies there for root. Undo and dead-man run there as well:
// they need the API, and nobody else.
#pragma once

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::k8s {

inline constexpr ParamSpec kControl{
    "control", Kind::text, "role:control", false,
    "the node on which kubectl runs: the first of these nodes or of this role"};

// plan_scripts() on the control node. Name and addresses of the node aimed at are the first two
// arguments; the fault's own begin at $3. Errc::usage for a `control` that is no node.
Result<FaultPlan> plan_on_control(const FaultRequest& fault, const NodeProgram& program, Argv args,
                                  std::string intended, std::string effect);

}  // namespace ernstfall::faults::k8s
