// node_script: faults whose work is done by a program on their node, such as net/shape.sh. node.sh
// says which functions such a program has, and its environment.
#pragma once

#include <string>
#include <string_view>

#include "embedded/faults.h"
#include "harness/execution/faults/fault.h"

namespace ernstfall {

struct NodeProgram {
  std::string_view text;         // embedded::net_shape_sh
  bool survives_reboot = false;  // if the fault does, so must its undo and the undo's data
  Nanos apply_max = ScriptAction().timeout;
  Nanos undo_max = ScriptAction().timeout;
};

// Each function of the program as a step of the plan, with the same arguments. `effect` is the
// confirmed state in words, after "that".
FaultPlan plan_scripts(const FaultTarget& target, const NodeProgram& program, Argv args,
                       std::string intended, std::string effect);

// The simplest fault: a program whose one argument is what `subject` says. In the words, {0} is that
// and {1} the node.
Planner script_on(Result<std::string> (*subject)(const FaultRequest&), std::string_view program,
                  const char* intended, const char* effect);

// Checks it is not a container.
ScriptSees own_kernel(const FaultTarget& target);

// A script that defines the program's functions and runs `calls`; it includes only the steps it
// calls. Its text is fixed: only the arguments vary, and the first is the token.
// `step` names it in traces; by default that is the first function called.
std::string node_script(const NodeProgram& program, const std::string& calls,
                        const std::string& step = {});

}  // namespace ernstfall
