// fault: one disturbance of one target.
//
// Adding one: a function that plans it, and an entry in its family's table in
// FAMILY/*_faults.cpp. From that follow `ernstfall list faults`, the scenario schema, completion, the
// reference page and the contract test that runs over every entry
// (tests/unit/execution/faults/contract_test.cpp).
#pragma once

#include <functional>
#include <span>
#include <string_view>
#include <vector>

#include "harness/execution/faults/plan.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// The addresses that the nodes in Docker have now; none for one that does not answer.
using DockerAddresses = std::map<std::string, Argv>;

// What a fault may know about its target when it plans: read in preflight.
struct FaultTarget {
  const Node& node;
  std::string boot_id;               // /proc/sys/kernel/random/boot_id
  const Cluster* cluster = nullptr;  // the others; nullptr only in tests of faults that need none
  std::string token = "00000000";    // our mark for this fault on this node
  ControlPath control = {};          // exempt from every fault; without a source there is none
  DockerAddresses docker_addresses = {};  // empty while a scenario is only checked
  Nanos longest_hold = {};                // if the run may hold the fault for longer than written
};

struct FaultType;

// What a fault plans from: its target, and its parameters, checked and with defaults filled in.
struct FaultRequest : FaultTarget {
  const FaultType& type;
  const FaultStep& step;
  Params params;  // lacks only an optional number without a default

  const ParamValue& param(std::string_view name) const { return params.at(std::string(name)); }
};

using Planner = std::function<Result<FaultPlan>(const FaultRequest&)>;

// Eight random hex digits.
std::string make_token();

// What is unavailable during a fault; used by the guards.
enum class Takes {
  nothing,  // no data
  copy,     // the node's copy of the replicated data: gone, stale, or cut off from the others
  node,     // the whole node
};

// How a fault that leaves its node running can still cost the node its unflushed writes.
enum class Strain {
  none,
  disk_errors,
  stalls_node,    // a watchdog may reset it
  loses_packets,  // a cluster manager may take the link for dead
};

struct FaultType {
  std::string_view name;     // area.verb
  std::string_view summary;  // one line
  // For the few most requested faults: a plain description for `ernstfall scenario new`.
  std::string_view in_plain_words = {};
  std::vector<ParamSpec> params = {};
  std::string_view precondition = {};  // in words, for the reference page
  std::string_view confirmed_by;
  std::string_view undone_by = {};
  // Pure. Errc::refused when the target does not allow it.
  Planner plan;
  Strain strain = Strain::none;
  bool works_in_docker = false;  // with the programs of K3s' image, and without reaching the host
  bool needs_power_control = false;  // unless the node can be crashed in its place
  // Refused in a container: its clock, memory, processors and disks belong to the host.
  bool needs_own_kernel = false;
  Takes takes = Takes::nothing;
  bool only_by_name = false;  // never matched by a soak pattern
  bool destructive = false;  // may destroy data: disposable clusters only, or by typed confirmation
  NodeFate node_fate = NodeFate::stays;
  FaultTraits traits = {};
};

std::span<const FaultType* const> all_faults();
const FaultType* find_fault(std::string_view name);
// The names of faults with any of these traits.
std::vector<std::string> faults_with(const FaultTraits& any);
bool rehearses(const FaultStep& step);
// It rehearses a failover, and injects nothing else.
bool is_rehearsal(const Scenario& scenario);
// A rehearsal with this tag tries an upgrade on its copy, in place of a failover.
inline constexpr const char* kUpgradeTrialTag = "upgrade-trial";
bool is_upgrade_trial(const Scenario& scenario);

// find_fault + the guards that hold for every fault (protected node, destruction) + plan.
Result<FaultPlan> plan_fault(const FaultTarget& target, const FaultStep& step);

// Whether every fault of the scenario could be planned on its targets, without reaching a node:
// power control, parameters, guards, pairs. Targets must be resolvable. All problems at once, each
// with its location.
Status check_fault_plans(const Scenario& scenario, const Cluster& cluster);

// The same for pairs of concurrent faults, as far as it is certain.
Status check_fault_pairs(const Scenario& scenario, const Cluster& cluster);

// A parameter's value, or its default when the step does not give it.
Result<ParamValue> param_of(const FaultType& type, const FaultStep& step, std::string_view name);

}  // namespace ernstfall
