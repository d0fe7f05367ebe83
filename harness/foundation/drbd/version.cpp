// version: reads the numbers of a version.
#include "harness/foundation/drbd/version.h"

#include <algorithm>
#include <cstdlib>

#include "harness/foundation/core/text.h"

namespace ernstfall {

std::optional<VersionNumbers> version_numbers(const std::string& text) {
  VersionNumbers numbers{};
  const std::vector<std::string> parts = split(text.substr(text.starts_with('v') ? 1 : 0), '.');
  if (parts.size() < 2) return std::nullopt;
  for (std::size_t i = 0; i < std::min<std::size_t>(parts.size(), numbers.size()); ++i) {
    char* end = nullptr;
    const long number = std::strtol(parts[i].c_str(), &end, 10);
    if (end == parts[i].c_str()) return std::nullopt;
    numbers[i] = static_cast<int>(number);
  }
  return numbers;
}

}  // namespace ernstfall
