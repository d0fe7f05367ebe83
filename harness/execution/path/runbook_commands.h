// runbook_commands: a runbook's steps as commands, with their verbs, arguments and options. Pure.
#pragma once

#include <map>

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct RunbookCommand {
  std::string program = {};  // without its folder, and without wrappers such as sudo
  bool is_known = false;     // false: it may do anything

  // The rest is only read for kubectl.
  std::string verb = {};
  std::string kind = {};  // in the singular: "node", "pod"
  Argv names = {};
  Argv changes = {};                                // labels or taints: "home=yes", "home-"
  std::map<std::string, std::string> options = {};  // by long name; a switch is "true"

  std::string option(const std::string& name) const;
  std::string title() const;  // "kubectl apply"
};

// A line for a shell gives one command for each of its parts.
std::vector<RunbookCommand> parse_commands(const std::vector<OperatorStep>& steps);
// The titles of those that are not known.
Argv unknown_commands(const std::vector<RunbookCommand>& commands);

}  // namespace ernstfall
