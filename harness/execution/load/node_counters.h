// node_counters: how busy a node was between two moments, by its kernel's counters.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "harness/foundation/remote/remote.h"

namespace ernstfall {

std::string read_counters(Remote& remote, Deadline deadline,
                          const std::stop_token& stop);  // empty: no answer
// One of the "nodes" of kinds::kCapacityStep, without its name; null: it is not known.
nlohmann::json use_between(const std::string& before, const std::string& after);

}  // namespace ernstfall
