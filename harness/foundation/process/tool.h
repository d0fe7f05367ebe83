// tool: asks another program of this machine (virsh, ipmitool) something and reads its words.
#pragma once

#include <initializer_list>
#include <span>
#include <string_view>
#include <utility>

#include "harness/foundation/process/process.h"

namespace ernstfall {

// A program of this machine by its name, or a file by its path, and the Debian package that brings it.
struct Tool {
  std::string_view name;
  std::string_view package;
};
// Errc::unsupported names everything that is not there, and the one command that installs it.
Status need_tools(std::span<const Tool> tools);

// In English whatever the user's language is, with `secrets` in the environment. Errc::io names the
// command that installs the program when it is not there; Errc::timeout, Errc::cancelled.
Result<ProcessResult> run_tool(const Argv& argv,
                               const std::vector<std::pair<std::string, std::string>>& secrets,
                               std::string_view package, Deadline deadline,
                               const std::stop_token& stop);

// A failed run as an error: the code of the first of `known` whose text the program printed to
// stderr, else Errc::protocol.
struct KnownFailure {
  std::string_view text;
  Errc code;
  std::string_view meaning;
};
tl::unexpected<Error> tool_failure(const ProcessResult& result,
                                   std::initializer_list<KnownFailure> known);

}  // namespace ernstfall
