// sourced_script: a node's script with the files that it sources, as cmake/embed.cmake joins them.
#pragma once

#include <filesystem>
#include <set>
#include <string>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::testing_support {

inline std::string with_sourced(const std::filesystem::path& file,
                                std::set<std::filesystem::path>& known) {
  if (!known.insert(file.lexically_normal()).second) return {};
  std::string text;
  for (const std::string& line : split(read_file(file).value(), '\n'))
    text += line.starts_with(". .") ? with_sourced(file.parent_path() / line.substr(2), known)
                                    : line + "\n";
  return text;
}

inline std::string with_sourced(const std::filesystem::path& file) {
  std::set<std::filesystem::path> known;
  return with_sourced(file, known);
}

}  // namespace ernstfall::testing_support
