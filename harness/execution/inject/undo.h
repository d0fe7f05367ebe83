// undo: carries out one journalled undo and proves it, for a run and for whoever heals it.
#pragma once

#include <functional>

#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

// How long a node is watched once an order to switch it off is overdue.
inline constexpr Nanos kLateOrderMax = std::chrono::minutes(30);

UndoEntry undo_of(int id, const FaultPlan& plan);

struct UndoListener {
  Say done = [](std::string_view) {};   // gets each step
  Say waits = [](std::string_view) {};  // gets what the undo waits for before its first step
  // Gets the reason once the power control has failed for a minute. The undo goes on.
  std::function<void(const Text& why)> overdue = [](const Text&) {};
  // The injector calls it for a node that has returned from a restart, and awaits no further order.
  std::function<void(const std::string& node, const std::string& boot_id)> is_back =
      [](const std::string&, const std::string&) {};
};

struct Undone {
  Text seen;
  bool never_went_down = false;        // a node that was expected to come back
  std::optional<OrdersAwaited> watch;  // it may yet lose its power
  std::string boot_id;                 // with which it is back; empty if the fault restarts no node
};

// Undoes a fault and proves it, then disarms the dead-man and proves that no mark is left. An order
// to cut the power gets its whole time first, and `undone_by` is postponed by that. A node is
// switched on again and again until it is back or `undone_by` has passed.
Result<Undone> carry_out_undo(Executor& executor, const UndoEntry& entry, Deadline undone_by,
                              const std::stop_token& stop, const UndoListener& listener = {});

// What has been sent to the node's power control since the last call, added to `earlier`.
PowerOrders take_orders(const NodeSet& nodes, const std::string& node, PowerOrders earlier = {});
// By the word of the node's power control.
Result<bool> has_power(const NodeSet& nodes, const std::string& node, const std::stop_token& stop);
// Until it is stopped, switches on each node that is off although one of these undos is open.
void keep_nodes_on(const NodeSet& nodes, std::vector<UndoEntry> undos, const std::stop_token& stop);

}  // namespace ernstfall
