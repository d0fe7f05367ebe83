// read_path: asks a cluster for the user's path. Only reads.
#pragma once

#include "harness/execution/inject/executor.h"
#include "harness/execution/path/path.h"

namespace ernstfall {

Result<UserPath> read_path(const NodeSet& nodes, const std::string& primary,
                           const std::stop_token& stop);
// Of the first node that can ask the API, also where the service runs in no pod.
Answers read_api_lists(const NodeSet& nodes, const std::stop_token& stop);
// Adds what the API does not know: where the service's name leads, and which folders the nodes lack.
void complete_path(UserPath& path, const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
