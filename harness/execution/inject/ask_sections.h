// ask_sections: asks a node with a script that only reads.
#pragma once

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/answers.h"

namespace ernstfall {

// Runs a program that answers as sections.sh says.
Answers ask_sections(const NodeSet& nodes, const std::string& node, std::string_view program,
                     const Argv& args, Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
