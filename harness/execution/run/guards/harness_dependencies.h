// harness_dependencies: which nodes the harness itself depends on, and the guard that keeps faults off them.
//
// The keeper dies with the harness's machine, and a node that is off stays off if the way to its
// power control led through it.
#pragma once

#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "harness/execution/run/state/cluster_state.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct PlannedStep;

// What this machine knows about itself and its ways. Tests hand in another one.
struct OwnMachine {
  std::string boot_id;
  bool is_pod = false;
  // The addresses of a host, and of the gateway, tunnel end and name server needed to reach it.
  std::function<std::vector<std::string>(const std::string& host)> hops_to;
  std::function<std::vector<std::string>(const SshAccess& access)> jump_commands;  // "ssh load"
  std::function<bool(const std::string& mount)> keeps_runs_on;
};
// own_machine.cpp. It asks the kernel and the resolver, and contacts no host.
OwnMachine own_machine(const World& world, const std::filesystem::path& runs_root,
                       const std::stop_token& stop);

inline constexpr const char* kNeededByFile = "according to guards.harness_needs";
struct Standpoint {
  OwnMachine machine;
  std::set<std::string> own_nodes;            // the harness runs there
  std::map<std::string, std::string> needed;  // node -> what for
};
Standpoint find_standpoint(const NodeSet& nodes, const Scenario& scenario,
                           const ClusterFacts& state, OwnMachine machine,
                           const std::stop_token& stop);

// Errc::refused, as the guard `own-machine` or `way-to-undo`.
Status check_standpoint(const PlannedStep& planned, const Standpoint& standpoint);

}  // namespace ernstfall
