// rehearser: gives a run the ability to rehearse a failover, or try an upgrade, on a copy.
#pragma once

#include <optional>

#include "harness/execution/rehearsal/trial/request.h"
#include "harness/execution/run/rehearser.h"

namespace ernstfall {

struct RehearsalOptions {
  bool compare_all = false;                // compare every block in use, however long that takes
  std::optional<TrialRequest> trial = {};  // for a scenario that is_upgrade_trial()
};

std::shared_ptr<const Rehearser> make_rehearser(
    const RehearsalOptions& options);  // in rehearsal.cpp

}  // namespace ernstfall
