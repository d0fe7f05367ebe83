// script: the commands of one option while they are being put together.
#pragma once

#include "harness/analysis/outage/commands.h"
#include "harness/analysis/outage/runbook_parts.h"

namespace ernstfall::outage {

struct Script {
  const State& state;
  const Cluster& cluster;
  const std::vector<Action>& actions;
  std::vector<Replica> replicas;  // as the commands so far leave them
  Commands commands = {};

  void add(const std::string& node, Argv run);  // of words that are no secrets
  void add(const Steps& steps);
  void note(const Text& more) { commands.note = sentences(commands.note, more); }
  // On a control node that is left.
  void add_on_control(Steps steps);
  void kubectl(Argv words);
  // `words` are a verb of kubectl and its options.
  void on_pods(Argv words, const PodSelection& pods, const std::string& node);

  std::vector<Replica*> on(const std::string& node);
  std::string in_kubernetes(const std::string& node) const;
  Argv gone() const;  // the nodes that are away, or are switched off by these commands
};

// drbd_commands.cpp and service_commands.cpp: each leaves the other's actions alone.
void add_drbd_commands(Script& script, const Action& action);
void add_service_commands(Script& script, const Action& action);

}  // namespace ernstfall::outage
