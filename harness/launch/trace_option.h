// trace_option: `--trace FILE`, for the command line, which may not use harness/remote itself.
#pragma once

#include "harness/remote/trace.h"

namespace ernstfall {

inline Status start_trace(const std::string& file) {
  return trace_commands(file);
}

}  // namespace ernstfall
