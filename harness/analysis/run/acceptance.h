// acceptance: compares a run with its scenario's accepted outcome (`accept` in the cluster file).
// It decides whether the run is news, and never changes its verdict.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/core/json_fwd.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

struct Acceptance {
  enum class State {
    holds,  // the run passes under the accepted limits
    worse,  // it does not, or that is unknown: `worse` lists the checks
    ended   // the run was made on its last day or later
  };
  State state = State::worse;
  AcceptedOutcome by;
  std::vector<std::string> worse;
};
inline bool is_accepted(const std::optional<Acceptance>& acceptance) {
  return acceptance && acceptance->state == Acceptance::State::holds;
}
constexpr auto enum_names(Acceptance::State) {
  return std::array{"holds", "worse", "ended"};
}
void json_fields(JsonFields& fields, Acceptance& acceptance);  // without the scenario

}  // namespace ernstfall
