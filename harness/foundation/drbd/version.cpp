// version: reads the numbers of a version, and knows which have defects.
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

bool drbd_loses_writes(const VersionNumbers& drbd) {
  const VersionNumbers fixed =
      drbd < VersionNumbers{9, 3, 0} ? VersionNumbers{9, 2, 21} : VersionNumbers{9, 3, 5};
  return drbd >= VersionNumbers{9, 0, 0} && drbd < fixed;
}

bool drbd_utils_skip_an_extent(const VersionNumbers& utils) {
  return utils >= VersionNumbers{9, 33, 0} && utils < VersionNumbers{9, 36, 0};
}

std::string defective_drbd_versions(const std::string& drbd, const std::string& utils) {
  std::vector<std::string> names;
  if (const auto numbers = version_numbers(drbd); numbers && drbd_loses_writes(*numbers))
    names.push_back("DRBD " + drbd);
  if (const auto numbers = version_numbers(utils); numbers && drbd_utils_skip_an_extent(*numbers))
    names.push_back("drbd-utils " + utils);
  return join(names, " and ");
}

}  // namespace ernstfall
