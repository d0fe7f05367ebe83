// waiting: while users are cut off, says which pods they are waiting for.
#pragma once

#include "harness/execution/run/traffic/live_board.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

// Each hop without a Ready pod, with the reason; empty if there is none.
std::string what_users_wait_for(const UserPath& path, const std::vector<PodState>& pods);
// For how long requests have failed, and what they wait for; empty if there is nothing to tell.
std::string waiting_line(const LiveBoard& board, const UserPath& path, TimeNs now);
void tell_what_users_wait_for(const LiveBoard& board, const UserPath& path, const Say& say,
                              const std::stop_token& stop);

}  // namespace ernstfall
