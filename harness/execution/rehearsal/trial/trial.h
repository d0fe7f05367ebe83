// trial: tries an upgrade on a rehearsal's copy. harness/analysis/verdict/upgrade_trial.h judges the recorded steps.
#pragma once

#include "harness/execution/rehearsal/pod.h"
#include "harness/execution/rehearsal/trial/request.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/history/cut_tally.h"

namespace ernstfall::trial {

// With these OpenCloud lists a space in one request, and logs its migration. Other services ignore them.
inline constexpr std::array kVariables{"OCDAV_ALLOW_PROPFIND_DEPTH_INFINITY=true",
                                       "SHARING_LOG_LEVEL=info"};

// What the rehearsal lends to a trial.
struct Site {
  const Cluster& cluster;
  const TrialRequest& request;
  NodeCall copy;
  NodeCall primary;
  NodeCall control;  // a node that may ask Kubernetes
  std::string mark;
  ServedFiles served;
  std::vector<ConfinedContainer> running;  // on the Primary; none: the service is made of units
  // Starts what was prepared, until the test user reads a file: start_service() in service.sh.
  std::function<Result<Argv>()> start;
  std::function<void(const std::string&)> keep_secret;
  std::function<void(std::string_view step, const Result<Text>&, nlohmann::json numbers)> record;
  std::function<void(const std::string&)> announce = {};  // a step can take hours
  std::string file_system = {};
  std::string mount_options = {};  // those of the Primary that decide what a power cut leaves
  std::uint64_t cuts = 0;          // of the power, on the new version
  CutTally cuts_of_old = {};       // on copies, in earlier runs
  Text why_no_cuts = {};

  // For a migration or a command, as the scripts take it.
  std::string seconds_max() const {
    return std::to_string(cluster.scaled(request.migration_max) / std::chrono::seconds(1));
  }
};

void try_upgrade(const Site& site);
// What can fail without a copy, such as a mistyped image. It only reads, and `site.copy` is the
// standby itself. Errc::corrupt: the new version would not start.
Status look_ahead(const Site& site);

}  // namespace ernstfall::trial
