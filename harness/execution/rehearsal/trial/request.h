// request: the upgrade that a trial is to try. It may hold secrets, so it is never recorded.
#pragma once

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

struct TrialRequest {
  std::string image;
  std::string manifest_json;  // its objects, as a list
  std::string command;        // in place of a unit's own
  std::string target;         // the container or unit that is upgraded; empty: the obvious one
  Argv before_start;          // shell commands
  Argv after_start;
  std::string migrated_when;  // text in the log; empty: when the service leaves its volume alone
  Nanos migration_max = std::chrono::minutes(30);
  bool all_users = false;
  std::string admin = "admin";
  bool show_names = false;
};

}  // namespace ernstfall
