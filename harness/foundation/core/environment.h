// environment: the variables that this program was started with.
#pragma once

#include <cstdlib>
#include <string>

namespace ernstfall {

// A variable that is not set reads as an empty one.
inline std::string environment_value(const std::string& name) {
  const char* value = std::getenv(name.c_str());
  return value != nullptr ? value : "";
}

}  // namespace ernstfall
