// emergency: tells the owner that users are cut off, once for each run, and when that is over. The
// journal remembers it, so that a run and those who heal it do not repeat each other.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal.h"

namespace ernstfall {

// `why` is empty when users are served again. False: nobody was reached.
using TellOwner = std::function<bool(const Text& why, const std::filesystem::path& run_folder)>;

// Asks for what worked before the run. False if nothing did.
bool users_are_cut_off(const NodeSet& nodes, const JournalState& run, const std::stop_token& stop);

// The message also names the faults that are not undone.
void raise_emergency(Journal& journal, const TellOwner& tell, const Text& why);
// Does nothing unless one was raised.
void call_off_emergency(Journal& journal, const TellOwner& tell);

}  // namespace ernstfall
