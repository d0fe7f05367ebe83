// new_version: the next version of the service. It may hold secrets, so it is never recorded.
#pragma once

#include "harness/foundation/core/text.h"

namespace ernstfall {

struct NewVersion {
  std::string image;
  std::string manifest_file;
  std::string manifest_json;  // that file's objects, as a list
  std::string command;        // in place of a unit's own
  std::string target;         // the container or unit that is upgraded; empty: the obvious one
  Argv before_start;          // shell commands
  Argv after_start;

  bool names_version() const {
    return !image.empty() || !manifest_file.empty() || !manifest_json.empty() || !command.empty();
  }
};

}  // namespace ernstfall
