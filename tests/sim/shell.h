// shell: what a simulated node does with the commands and scripts that the harness sends.
#pragma once

#include "harness/foundation/remote/remote.h"
#include "tests/sim/model.h"

namespace ernstfall::sim {

// "apply filter" for a step of one of our scripts, else the command line.
std::string order_name(const RemoteCommand& command);
// A command that the simulation does not know fails the test.
ExecResult execute(Model& model, Machine& machine, const RemoteCommand& command);

}  // namespace ernstfall::sim
