// proof: what step.sh asks before and after a step: whether a user is served through every entry,
// and which ports answer from this machine.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct ProofRequest {
  ClusterOption cluster;
  std::string moment;                    // "before", "after", or "back" after a rollback
  std::string file;                      // what "before" has found
  std::vector<std::string> entries;      // addresses that may serve; those that do must go on
  std::vector<std::string> new_entries;  // those that the step brings
  std::vector<std::string> opens;        // "NODE:PORT", announced by the step
  std::uint16_t service_port = 0;
  Nanos within = std::chrono::minutes(3);
};

// Its last line is the reason, unless it passes. Call while the process still has one thread.
Result<ExitCode> prove_step(const ProofRequest& request);

}  // namespace ernstfall
