// recipients: whom a cluster file names under `notify`, even if the rest of it cannot be used.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// The keys `cluster` and `notify` of a cluster file, as a document of their own.
std::string recipients_part(std::string_view text);

struct Recipients {
  Cluster cluster;        // only its name and `notify`
  bool is_whole = false;  // there are some, and they have no mistake
};
// Mistakes are passed over, because the message that names them has to reach somebody.
Recipients parse_recipients(const std::string& part, const std::filesystem::path& path);

}  // namespace ernstfall
