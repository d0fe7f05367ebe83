// trace: every command that reaches a node, with its duration, in a file. What a command reads on
// stdin is left out: scripts are long, and secrets travel there.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "harness/foundation/remote/remote.h"

namespace ernstfall {

// From now on, for every Remote that make_remote() makes. Errc::io.
Status trace_commands(const std::filesystem::path& file);
// For a child process that asks the same nodes; empty: there is no trace.
const std::filesystem::path& traced_to();

// `remote`, traced if tracing is on.
std::unique_ptr<Remote> with_trace(const std::string& node_name, std::unique_ptr<Remote> remote);

}  // namespace ernstfall
