// signals: SIGINT, SIGTERM, SIGHUP or a closed pipe stops and heals; a later SIGINT gives up
// waiting. SIGUSR1 undoes the active faults and continues.
#pragma once

#include <cstdint>
#include <stop_token>
#include <string>

#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

// Starts the one thread that waits for signals. Call before any other thread exists, and after the
// lab's namespace was entered: the signal mask and the namespace are inherited.
std::stop_token stop_on_signals();
// How often SIGUSR1 came; for RunOptions::undo_requests.
std::uint64_t undo_now_requests();
// What to print on giving up ("ernstfall heal runs/..."), after which only the keeper
// heals.
void set_heal_hint(const std::string& hint);
// 128 plus the number of the signal that ended the command, unless the cluster is dirty; else `code`.
ExitCode exit_code_after_signals(ExitCode code);

}  // namespace ernstfall
