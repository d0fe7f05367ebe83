// memory_file: the tables of memory.sqlite, in every format that a release has written.
#pragma once

#include <filesystem>

#include "harness/analysis/run/environment.h"
#include "harness/analysis/table/sqlite.h"

namespace ernstfall {

inline constexpr const char* kMemoryFile = "memory.sqlite";

// Creates or migrates it. Errc::corrupt: damaged. Errc::unsupported: a later version wrote it.
// With `as_copy`, that and every later change only happens in RAM.
Result<SqliteFile> open_memory_file(const std::filesystem::path& path, bool as_copy = false);

// Returns the id of the values, which is the same for equal ones.
Result<std::string> store_settings(SqliteFile& file, const Environment& values);
Environment stored_settings(SqliteFile& file, const std::string& id);

}  // namespace ernstfall
