// take_up: imports run folders into the memory database.
#pragma once

#include <filesystem>

#include "reports/memory/sqlite.h"

namespace ernstfall {

// Creates missing tables. Errc::unsupported: a later version has written the file.
Status make_tables(SqliteFile& file);
// Imports new or changed results from `folder`; deletes nothing. Each is keyed by its path relative
// to `runs`, which may be the same folder. Empty `cluster`: all clusters.
Status take_up(SqliteFile& file, const std::filesystem::path& runs,
               const std::filesystem::path& folder, const std::string& cluster = {});

}  // namespace ernstfall
