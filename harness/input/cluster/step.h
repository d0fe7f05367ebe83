// step: what the words of a runbook's step do, and to what. Nothing else parses them. Pure.
#pragma once

#include <cstdint>
#include <map>

#include "harness/input/cluster/runbook.h"

namespace ernstfall {

enum class StepAction : std::uint8_t {
  other,
  promote,
  demote,
  disconnect,
  mount,
  unmount,
  start,
  stop,
  suspend,
  resume,
  scale_down,  // to no replica
  scale_up,
  cordon,
  uncordon
};
// The action that takes this one back; `other` if there is none.
StepAction inverse_of(StepAction action);

struct StepCommand {
  std::string program = {};  // without its folder, and without wrappers such as sudo
  bool is_known = false;     // false: it may do anything
  bool is_nested = false;    // among the arguments of a program that is not known, such as ssh
  StepAction action = StepAction::other;
  // Resources, units, a device and its mount point, or objects as kubernetes_target() names them.
  Argv targets = {};

  // The rest is only read for kubectl and flux.
  std::string verb = {};
  std::string kind = {};  // in the singular: "node", "pod"
  Argv names = {};
  Argv changes = {};                                // labels or taints: "home=yes", "home-"
  std::map<std::string, std::string> options = {};  // by long name; a switch is "true"

  std::string option(const std::string& name) const;
  std::string title() const;  // "kubectl apply"
};

// Its secret arguments are in step_secrets.h.
struct ParsedStep {
  std::vector<StepCommand> commands;  // a line for a shell gives one for each of its parts
  // These two also hold for an argument that is not understood, because guards depend on them.
  bool is_forced = false;
  bool calls_kubectl = false;

  bool does(StepAction action) const;
  Argv units() const;  // that it starts or stops
  // The one thing that the step does, so that it can be left out; nullptr if it does several.
  const StepCommand* only() const;
  bool only_does(StepAction action, const std::string& target) const;
};

ParsedStep parse_step(const Argv& words);
// "application/argocd/home", as in Workload::managed_by. A node has an empty namespace.
std::string kubernetes_target(const std::string& kind, const std::string& name_space,
                              const std::string& name);

// Those that the steps run themselves, while the cluster file's Primary has that role.
std::vector<StepCommand> parse_commands(const std::vector<OperatorStep>& steps);
// The titles of those that are not known.
Argv unknown_commands(const std::vector<StepCommand>& commands);

}  // namespace ernstfall
