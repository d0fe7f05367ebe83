// user_oracle: what a run may cost somebody who knows nothing of it. It reads only the model's truth
// and what reached the owner.
#pragma once

#include "tests/sim/simulation.h"

namespace ernstfall::sim {

// Whether Ernstfall was always able to ask and to act, so that it can be held to its times.
bool had_free_hand(const Simulation& simulation);

// A node has failed while the run had not touched the cluster, or had seen it recover already.
bool has_failed_unseen(const Simulation& simulation);

// Call it when the supervisor has ended, and before anybody types a command.
void judge_user(Simulation& simulation, bool had_free_hand);

}  // namespace ernstfall::sim
