// ask_installed: what is installed on the nodes now, as the preflight of a run would record it.
#pragma once

#include "harness/analysis/table/installed.h"
#include "harness/execution/inject/executor.h"

namespace ernstfall {

Result<Installed> ask_installed(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
