// request: the upgrade that a trial is to try. It may hold secrets, so it is never recorded.
#pragma once

#include "harness/foundation/core/clock.h"
#include "harness/input/cluster/new_version.h"

namespace ernstfall {

struct TrialRequest : NewVersion {
  std::string migrated_when;  // text in the log; empty: when the service leaves its volume alone
  Nanos migration_max = std::chrono::minutes(30);
  bool all_users = false;
  std::string admin = "admin";
  bool show_names = false;
};

}  // namespace ernstfall
