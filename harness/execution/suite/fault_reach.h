// fault_reach: what a step can do to its node and the DRBD resources there. For guards and the price.
#pragma once

#include <optional>
#include <string>

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct FaultReach {
  bool takes_node = false;      // nothing on it runs meanwhile
  bool crashes = false;         // it ends with its DRBD resources still up
  bool takes_copies = false;    // they are gone, stale or out of reach
  bool detaches = false;        // DRBD loses its disk
  bool disturbs_links = false;  // replication may break off
  bool cuts_paths = false;      // so may other traffic of the node, or through it
  // None: every resource on the node. Empty: that of the cluster file.
  std::optional<std::string> resource;

  bool hits(const std::string& name, const std::string& own) const {
    return !resource || name == (resource->empty() ? own : *resource);
  }
};
FaultReach reach_of(const FaultStep& step);

}  // namespace ernstfall
