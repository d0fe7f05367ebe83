// network: one isolated network namespace per lab, with a bridge and a tap per machine. libvirt
// labs use the host's namespace, like libvirt's own networks and bridges.
#pragma once

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"
#include "lab/store.h"

namespace ernstfall {

// Checks that this user can create a lab network, without creating one. An error gives the fix.
Status check_network(const Topology& topology, const std::stop_token& stop);
// Starts the process that holds the namespace, and creates any missing bridges, taps and lines.
Status ensure_network(const Lab& lab, const std::stop_token& stop);
std::string tap_name(const Topology& topology, std::string_view node);
// `argv` as a command in the lab's network, with the mark by which `lab down` finds it.
Result<ProcessSpec> in_lab(const LabStore& store, const Argv& argv);
// Starts it there, and records it as the process `name`.
Status start_in_lab(const LabStore& store, const std::string& name, const Argv& argv,
                    const std::filesystem::path& log);

}  // namespace ernstfall
