// observer: the times in which Ernstfall itself could not see the service.
//
// Nodes that no fault has touched are witnesses, through `node.reach`. If two of them fall silent
// together, or no node at all answers, the fault is more likely on our side. A rate limit or a ban
// hits Ernstfall alone as well.
#pragma once

#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// Fills `history.blind`, and turns the service's failed samples of those times into missed ones.
void discount_blind_samples(History& history);
bool was_blind(const History& history, TimeNs from, TimeNs until);
Text blind_text(const std::vector<BlindStretch>& stretches);  // not empty

}  // namespace ernstfall
