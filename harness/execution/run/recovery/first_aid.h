// first_aid: what the outage advice of `check` says now. A recovery takes its decisions from there,
// and knows that higher layer only through this.
#pragma once

#include <functional>
#include <stop_token>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct AbsentNode {
  std::string name;
  bool is_off = false;  // by its power control; otherwise it is silent
};

struct FirstAid {
  std::vector<AbsentNode> absent = {};
  Text findings = {};
  Text to_do = {};        // what a person should do first
  bool may_pass = false;  // a node or a link that returns by itself would change the advice

  // They lose nothing, and need nobody to make sure of anything. Empty: there are no such steps.
  std::vector<OperatorStep> safe_steps = {};
  bool starts_service = false;   // otherwise further advice follows them
  std::string serves_from = {};  // the node to which they bring the volume, if they do
};

using Adviser = std::function<FirstAid(const NodeSet& nodes, const std::stop_token& stop)>;

// For a run or a recovery that has no adviser.
inline FirstAid no_first_aid(const NodeSet& /*nodes*/, const std::stop_token& /*stop*/) {
  return {};
}

}  // namespace ernstfall
