// read_rows: the rows of run folders. Each is computed once by this program, and then kept in the
// memory.sqlite of its folder of runs until one of its files changes.
#pragma once

#include <filesystem>
#include <vector>

#include "harness/analysis/table/row.h"

namespace ernstfall {

// One row for each folder, even for one that cannot be read. Rows are only kept where a
// memory.sqlite exists.
Rows rows_of_folders(const std::vector<std::filesystem::path>& folders, const Catalogue& catalogue);
// Gives a folder of runs that file, if it can be written.
void keep_rows_in(const std::filesystem::path& runs);
// Errc::usage: a run is named twice, or there are more than `most`.
Status check_folders(const std::vector<std::filesystem::path>& folders, std::size_t most);

// Each path is a run folder or a folder of runs and repeats. Errc::usage: it is neither, or as above.
constexpr std::size_t kMaxRunsPerSide = 500;
Result<Rows> read_rows(const std::vector<std::filesystem::path>& paths, const Catalogue& catalogue);

}  // namespace ernstfall
