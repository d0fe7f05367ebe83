// situation: what a person needs first in an outage, and on the day after: the advice, with the
// commands that carry it out on this cluster. Pure.
#pragma once

#include "harness/analysis/outage/advice.h"
#include "harness/analysis/outage/commands.h"
#include "harness/execution/facts/host_sections.h"
#include "harness/execution/facts/users.h"
#include "harness/input/kubernetes/as_found.h"

namespace ernstfall {

struct Procedure {
  Text title;
  std::vector<OperatorStep> steps = {};  // without a node: on the machine that runs Ernstfall
  Text note = {};                        // before the steps, or instead of them
  outage::Option option = {};            // that it carries out, if any
};

struct Situation {
  UsersState users;
  outage::State state;
  outage::Advice advice;
  std::string primary;  // empty unless exactly one node says that it is
  std::string primary_since_utc;
  std::string moved_from;   // the file's Primary, if another node is
  std::vector<Text> nodes;  // a line for each copy, and for each silent node
  FoundObjects suspensions;
  std::vector<Procedure> procedures;
  std::optional<RunLock> lock;   // so the outage may be that run's fault at work
  bool waits_for_run = false;    // see leave_to_run()
  bool may_show_secrets = true;  // on the console; false where that is a run's log

  bool is_outage() const { return advice.which != outage::Case::healthy; }
  Text move() const;   // "The service has been on mirror since ..."
  Text to_do() const;  // the advice's options, in their order
};

// For whoever is not the run that holds the lock. Commands would race that run's undo, so an outage
// then has none, and no promotion is safe.
void leave_to_run(Situation& situation);

// A procedure for each option of the advice. On a healthy cluster that has moved, the failback.
std::vector<Procedure> procedures_of(const Situation& situation, const Cluster& cluster,
                                     const std::vector<outage::Replica>& replicas);

// Without the steps that would resume what is suspended now. Replicas and cordons are not looked at,
// because in an outage they may be left from commands that were only half typed.
Procedure leaving_suspended(Procedure procedure, const FoundObjects& found, const Cluster& cluster,
                            Direction direction);

// Each says why, if the runbook cannot do it. `gone` begins with the Primary.
Procedure failover_procedure(const Cluster& cluster, const Argv& gone, const std::string& standby);
Procedure failback_procedure(const Cluster& cluster, const std::string& from);

}  // namespace ernstfall
