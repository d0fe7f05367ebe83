// heal_request: finishes the undo of a run, for a user or as the run's keeper.
#pragma once

#include <optional>
#include <string>

#include "harness/commands/launch/cluster_option.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct HealRequest {
  std::string run = "runs/latest";
  std::string runs = "runs";
  ClusterOption cluster;  // if given, it is healed without a journal
  std::optional<std::string> accept;
  bool json = false;
};
Result<ExitCode> heal_and_report(const HealRequest& request);

struct KeeperRequest {
  std::string run;
  std::string timeout;
};
// Heals the run if its heartbeat stops for `timeout`.
Status run_keeper(const KeeperRequest& request);

}  // namespace ernstfall
