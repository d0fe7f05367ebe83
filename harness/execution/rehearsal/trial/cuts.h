// cuts: whether the new version comes back after power cuts on the trial's copy.
#pragma once

#include "harness/execution/rehearsal/trial/versions.h"

namespace ernstfall::trial {

// The trial's last step, because a cut may ruin the copy. Errc::corrupt: it did not come back.
// `numbers` gets "cuts", and "old_fails" if the running version is known not to come back either.
Result<Text> cut_power(const Site& site, Versions& versions, nlohmann::json& numbers);

}  // namespace ernstfall::trial
