// order_watch: looks after a node while an overdue order to cut its power may still arrive.
//
// Users cannot be held back for that long. Instead the nodes with their data flush all the time, and
// a node that goes off is switched on at once. The run watches while it lives, and then its keeper.
#pragma once

#include <set>

#include "harness/execution/run/recovery/emergency.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

class OrderWatch {
 public:
  struct Listener {
    Say say;
    TellOwner tell;
    // Whether another run may have switched a node off on purpose.
    std::function<bool()> is_anothers_turn = [] { return false; };
    std::function<void(const LateCut&)> on_cut = [](const LateCut&) {};
    std::function<void()> after_return = [] {};  // of the node; users may still need help
  };
  // `nodes` has to be its own, because a power control serves one thread at a time.
  OrderWatch(std::unique_ptr<NodeSet> nodes, Journal& journal, Listener listener)
      : nodes_(std::move(nodes)), journal_(journal), listener_(std::move(listener)) {}

  // Looks once at each node that the journal has a watch for, and returns when all have power.
  void look(const std::stop_token& stop);
  // Does that every few seconds from now on.
  void keep_looking();
  // Each watch has run out, and its node has been seen to have power since.
  bool is_over();
  // For a watch that has run out, or that the owner gives up.
  void end(const UndoEntry& entry);

 private:
  enum class Seen : std::uint8_t { on, off, restarted, nothing };
  Seen look_at(const UndoEntry& entry, const std::stop_token& stop) const;
  void look_after(const UndoEntry& entry, const std::stop_token& stop);
  void bring_back(UndoEntry entry, const std::stop_token& stop);
  void keep_flushed(const UndoEntry& entry, const std::stop_token& stop);

  const std::unique_ptr<NodeSet> nodes_;
  Journal& journal_;
  const Listener listener_;
  Mutex turn_;
  std::map<int, std::time_t> seen_on_s_;  // by undo
  std::set<int> is_flushed_;
  std::set<int> was_anothers_;
  Thread thread_;
};

}  // namespace ernstfall
