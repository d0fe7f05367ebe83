// targets: resolves a step's `on` to the current nodes.
#pragma once

#include <random>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/faults/fault.h"
#include "harness/execution/inject/executor.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// One of the candidates, or a majority, sorted. Not std::shuffle, whose results differ between libraries.
std::vector<std::string> draw_targets(const Selector& selector, std::mt19937_64& random);

// drbd-primary and service-node are queried from the nodes; one and majority follow from the seed
// alone, so that a run can be repeated. Errc::unreachable when no node, or more than one, claims
// the role.
Result<std::vector<std::string>> choose_targets(const NodeSet& nodes, const FaultStep& step,
                                                std::uint64_t seed, const std::stop_token& stop);

// Asks the containers themselves, because Kubernetes keeps old addresses after a restart.
DockerAddresses docker_addresses(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
