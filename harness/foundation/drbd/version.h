// version: "9.2.10" as numbers that can be compared.
#pragma once

#include <array>
#include <optional>
#include <string>

namespace ernstfall {

using VersionNumbers = std::array<int, 3>;                               // major, minor, patch
std::optional<VersionNumbers> version_numbers(const std::string& text);  // nothing: it is none

}  // namespace ernstfall
