// first_aid: lends the outage advice of `check` to a run, and to whoever heals one.
#pragma once

#include "harness/execution/run/recovery/first_aid.h"

namespace ernstfall {

// An Adviser. It only reads.
FirstAid ask_for_first_aid(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
