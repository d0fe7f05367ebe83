// rehearsal_steps: what the steps of a rehearsal or an upgrade trial are called, in progress and result alike.
#pragma once

#include "harness/foundation/lang/text.h"

namespace ernstfall {

// `name` is the one that histories record.
Text rehearsal_step_title(std::string_view name);

}  // namespace ernstfall
