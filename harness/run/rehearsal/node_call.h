// node_call: calls a function of one of the rehearsal's scripts on a node.
#pragma once

#include <functional>

#include "harness/core/result.h"
#include "harness/core/text.h"

namespace ernstfall {

// Returns the lines that it printed. Errc::corrupt: it found a defect, which would fail a real
// takeover too. Any other error leaves that open. The arguments may hold secrets.
using NodeCall = std::function<Result<Argv>(std::string_view script, const Argv& call)>;

}  // namespace ernstfall
