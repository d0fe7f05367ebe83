// topology_drbd: the keys of a topology's `drbd` that only DRBD 9 has.
#pragma once

#include "harness/input/config/keys.h"
#include "lab/topology.h"

namespace ernstfall {

// Of nodes, for editors.
inline constexpr const char* kHostNames = "^[a-z0-9][a-z0-9-]{0,31}$";

// The size of the activity log: DRBD's default, and its minimum, which labs use unless told otherwise.
inline constexpr unsigned kDrbdDefaultExtents = 1237;
inline constexpr unsigned kLabExtents = 67;
inline constexpr std::uint64_t kMaxDisk = 1ULL << 40U;

// After those of the pair. `with_files`: a folder that the file names has to be there.
void drbd_nine_keys(yaml::Keys& keys, Topology& lab, bool with_files);

}  // namespace ernstfall
