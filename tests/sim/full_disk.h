// full_disk: lets writes of this process fail as on a full file system.
#pragma once

#include <filesystem>

namespace ernstfall::sim {

// Below `folder`, a file can grow only into blocks that it has already. Empty: there is room again.
void set_disk_full(const std::filesystem::path& folder);

}  // namespace ernstfall::sim
