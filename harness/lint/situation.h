// situation: what a person needs first in an outage, and on the day after: whether users are
// served, which copy is current, whether a promotion is safe, and the commands. Pure.
#pragma once

#include "harness/lang/text.h"
#include "harness/lint/facts.h"

namespace ernstfall {

struct Procedure {
  Text title;
  std::vector<OperatorStep> steps = {};
  Text note = {};  // before the steps, or instead of them
};

struct Situation {
  // From the best to the worst. `only_if`: a person has to make sure of something first.
  enum class Promotion : std::uint8_t { not_needed, safe, only_if, unsafe, split_brain };

  bool is_outage = false;  // a node is silent, a copy is cut off, or there is not one Primary
  std::optional<bool> users_served;
  std::string primary;  // empty unless exactly one node says that it is
  std::string primary_since_utc;
  std::string moved_from;  // the file's Primary, if another node is
  std::string candidate;   // for a promotion
  Promotion promotion = Promotion::not_needed;
  std::vector<Text> reasons;
  std::vector<Text> nodes;  // a line for each copy, and for each silent node
  std::vector<Procedure> procedures;

  std::string_view promotion_name() const;
  Text move() const;  // "The service has been on mirror since ..."
};

Situation situation_of(const LintFacts& facts);

// Each says why, if the runbook cannot do it. `gone` begins with the Primary.
Procedure failover_procedure(const Cluster& cluster, const Argv& gone, const std::string& standby);
Procedure failback_procedure(const Cluster& cluster, const std::string& from);

}  // namespace ernstfall
