// household: uploads each kind of file in turn, and times it until it is on both disks.
#pragma once

#include "harness/execution/load/user_files.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Goes round until `until`, and always finishes a round. The first `load.videos` rounds have a video,
// however long they take. `free_bytes` are those before the fault. Records the fields of
// kinds::kHouseholdUpload.
void upload_like_household(UserFiles& files, const HouseholdLoad& load, std::uint64_t free_bytes,
                           Deadline until, const RecordFields& record, const std::stop_token& stop);

}  // namespace ernstfall
