// upgrade_trial: from the options that name a new version to the rehearsal that tries it.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct UpgradeOptions : TrialRequest {
  std::string room;  // empty, like the next two: as in the rehearsal's scenario
  std::string start_max;
  std::string cuts;

  bool is_given() const {
    return names_version() || all_users || !before_start.empty() || !after_start.empty();
  }
};

struct PlannedTrial {
  Scenario scenario;
  RunRequest request;
};
// Asks no node. Errc::usage if the options do not fit the cluster.
Result<PlannedTrial> plan_trial(const Cluster& cluster, const UpgradeOptions& upgrade,
                                const RunRequest& request);

}  // namespace ernstfall
