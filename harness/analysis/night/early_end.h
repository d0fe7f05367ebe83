// early_end: what a run that ended early means for the rest of its night.
#pragma once

#include "harness/execution/facts/users.h"

namespace ernstfall {

struct EarlyEnd {
  enum class Kind : std::uint8_t {
    none,  // it ran to its end, or stopped for a reason of its own scenario
    postponed,
    not_steady,    // the service was not well, so nothing was touched
    out_of_sight,  // this machine could no longer see the service
  };
  Kind kind = Kind::none;
  std::optional<UsersState> users = {};  // as the run saw them then
};

// A history records only the sentence `aborted`, so this is the one place that reads it.
EarlyEnd early_end_of(const Text& aborted);

}  // namespace ernstfall
