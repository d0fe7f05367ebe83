// trace_option: `--trace FILE`, for the command line, which may not use harness/foundation/remote itself.
#pragma once

#include "harness/foundation/remote/trace.h"

namespace ernstfall {

inline Status start_trace(const std::string& file) {
  return trace_commands(file);
}

}  // namespace ernstfall
