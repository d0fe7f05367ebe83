// upload_watch: tries an upload now and then throughout a run, because the probes and the ledger take
// an acknowledgement for a success.
#pragma once

#include "harness/execution/run/traffic/live_board.h"
#include "harness/input/cluster/cluster.h"
#include "probes/service_turns.h"

namespace ernstfall {

// How often it asks for its turn at a slow service.
inline constexpr Nanos kUploadWatchLook = std::chrono::milliseconds(250);

// Records samples of the source kUploadTrials until the thread is stopped.
Result<Thread> watch_uploads(LiveBoard& board, HttpEngine& http, const Cluster& cluster,
                             const std::string& run_id, ServiceTurn turn);

}  // namespace ernstfall
