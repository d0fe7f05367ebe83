// version: "9.2.10" as numbers that can be compared, and the versions that lose data.
#pragma once

#include <array>
#include <optional>
#include <string>

namespace ernstfall {

using VersionNumbers = std::array<int, 3>;                               // major, minor, patch
std::optional<VersionNumbers> version_numbers(const std::string& text);  // nothing: it is none

// By LINBIT's change logs. The module is fixed in 9.2.21 and 9.3.5, and drbd-utils in 9.36.
bool drbd_loses_writes(const VersionNumbers& drbd);
bool drbd_utils_skip_an_extent(const VersionNumbers& utils);
// Those of the two that have such a defect: "DRBD 9.3.3 and drbd-utils 9.34.0"; empty: neither.
std::string defective_drbd_versions(const std::string& drbd, const std::string& utils);

}  // namespace ernstfall
