// undo: carries out one journalled undo and proves it, for a run and for whoever heals it.
#pragma once

#include <functional>

#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

// How long a node is watched after an order to switch it off that has not been carried out.
inline constexpr Nanos kLateOrderMax = std::chrono::minutes(30);

UndoEntry undo_of(int id, const FaultPlan& plan);

struct UndoListener {
  Say done = [](std::string_view) {};  // gets each step
  // Gets the reason once the power control has failed for a minute. The undo goes on.
  std::function<void(const Text& why)> overdue = [](const Text&) {};
};

// Undoes a fault and proves it, then disarms the dead-man and proves that no mark is left. Returns
// what was seen, or the error that ended it. A node is switched on again and again until it is back
// or `undone_by` has passed.
Result<Text> carry_out_undo(Executor& executor, const UndoEntry& entry, Deadline undone_by,
                            const std::stop_token& stop, const UndoListener& listener = {});

// The journal's record for an undo that was proven as `seen`. It asks for a watch if the node may
// yet lose its power.
nlohmann::json clean_record(const NodeSet& nodes, const UndoEntry& entry, const Text& seen);
// For a watched undo: whether the order has arrived by now.
bool has_gone_off(const NodeSet& nodes, const UndoEntry& entry, const std::stop_token& stop);
// Until it is stopped, switches on each node that is off although one of these undos is open or watched.
void keep_nodes_on(const NodeSet& nodes, std::vector<UndoEntry> undos, const std::stop_token& stop);

}  // namespace ernstfall
