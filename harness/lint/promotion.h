// promotion: whether a standby may be promoted now. "Safe" needs proof that the old Primary is off,
// and that it wrote nothing without the standby. Pure.
#pragma once

#include "harness/lint/situation.h"

namespace ernstfall {

// Adds the verdict and its reasons for one resource. `members` are that resource's.
void judge_promotion(const LintFacts& facts, const std::vector<DrbdFacts>& members,
                     const std::string& old_primary, Situation& situation);

// Empty if they are not connected.
std::string role_seen_by(const DrbdFacts& member, const std::string& peer);
std::string utc_of_log(std::int64_t seconds);

}  // namespace ernstfall
