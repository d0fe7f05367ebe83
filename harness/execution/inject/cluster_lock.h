// cluster_lock: keeps two harnesses from disturbing one cluster, whatever machines they run on.
//
// Every node holds `/run/ernstfall-lock`: an owner, and an expiry by the node's own uptime. It is
// renewed while its owner lives, and expires when the owner is gone. A node that restarts forgets
// it; the others do not.
#pragma once

#include <map>
#include <optional>
#include <span>
#include <stop_token>
#include <string>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

class ClusterLock {
 public:
  // "RUN-ID on HOST (pid N)": shown to refused callers.
  ClusterLock(NodeSet& nodes, std::string owner) : nodes_(nodes), owner_(std::move(owner)) {}
  ~ClusterLock() = default;  // does not release: it expires
  ClusterLock(const ClusterLock&) = delete;
  ClusterLock& operator=(const ClusterLock&) = delete;

  // Locks every node, starting with the first that answers; rolls back if another refuses
  // (Errc::refused with the owner's name). Unresponsive nodes are skipped: a lock must not keep
  // heal from a half-dead cluster. Errc::unreachable or cancelled if none answered, so nothing is
  // locked.
  Status acquire(const std::stop_token& stop);
  // Verifies the lock is still held; call before any action. A recent renewal on a node proves it;
  // a lock that could not be renewed may have expired and changed owner.
  Status prove(const std::stop_token& stop);
  // Returns where it stays until expiry, and why; empty: nowhere.
  std::string release();
  // Empty while it is held.
  std::string lost() const;

 private:
  Status ask(const std::string& node, const std::string& what, const std::stop_token& stop);
  std::map<std::string, Status> ask_all(const std::string& what, std::span<const Node> nodes,
                                        const std::stop_token& stop);
  // Handles the replies to the query sent at `asked_at`.
  void take_answers(const std::map<std::string, Status>& answers, SteadyTime asked_at);
  void put_off(const std::stop_token& stop);

  NodeSet& nodes_;
  const std::string owner_;
  mutable Mutex mutex_;
  std::string lost_;
  std::optional<SteadyTime> granted_at_;  // latest, by any node
  Thread heartbeat_;
};

// This machine and process, for an owner's name.
std::string lock_owner(const std::string& run_id);

}  // namespace ernstfall
