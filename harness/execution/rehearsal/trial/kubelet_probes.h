// kubelet_probes: has the standby run a container's probes, and says what the kubelet would make of their answers. Pure.
#pragma once

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall::trial {

// Lines of shell for look_at_probes() in supervision.sh. `number` is the container's, as for confine_container().
std::string probe_commands(const nlohmann::json& container, std::size_t number);

// The call of await_sidecar() in versions.sh; empty if it has no startup probe that can be run.
Argv await_startup_call(const nlohmann::json& container, std::size_t number);

struct ProbedStart {
  Argv said;        // by supervision.sh, among other lines
  Nanos serving{};  // stands in for a probe that could not be run, such as one over gRPC
};

// Errc::corrupt if the kubelet could kill the container, or would never send users to it.
Status judge_probes(const nlohmann::json& container, std::size_t number, const ProbedStart& start);
// How long its probes let it take to start; empty: as long as it likes.
Text start_allowance(const nlohmann::json& container);

}  // namespace ernstfall::trial
