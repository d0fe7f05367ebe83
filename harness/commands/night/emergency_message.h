// emergency_message: the words in which a run, or whoever heals it, tells the owner at once.
#pragma once

#include "harness/execution/run/recovery/emergency.h"

namespace ernstfall {

struct EmergencyMessage {
  Text title;
  std::vector<Text> lines;
};
EmergencyMessage emergency_message(const OwnerNews& news, const Cluster& cluster,
                                   const std::filesystem::path& run_folder);

}  // namespace ernstfall
