// mount: the parameter that the faults of a mounted file system share.
#pragma once

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"

namespace ernstfall::faults::disk {

inline constexpr ParamSpec kMount{"mount", Kind::text, "", true,
                                  "absolute path of the mount point"};

// An absolute path without odd components, or Errc::usage.
Result<std::string> mount_of(const FaultRequest& fault);

}  // namespace ernstfall::faults::disk
