// drbd_modules: the DRBD 9 kernel modules. Debian's kernels lack them, so the user supplies them.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/say.h"
#include "lab/topology.h"

namespace ernstfall {

// Looks in the topology's `modules` folder, else in $ERNSTFALL_DRBD9. Errc::usage says what is
// missing and where to get it. An image with its own kernel includes its modules.
Status find_drbd_modules(Topology& topology);

// Returns a folder with `kernel` plus the topology's modules. Errc::unsupported if they were built
// for another kernel.
Result<std::string> kernel_with_drbd(const std::string& kernel, const Topology& topology,
                                     const Say& say, const std::stop_token& stop);

// Describes the kernels that this lab would use here, and what a module needs to match them.
Result<std::string> describe_kernels(const Topology& topology, const Say& say,
                                     const std::stop_token& stop);

}  // namespace ernstfall
