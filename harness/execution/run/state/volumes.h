// volumes: whether the cluster's volumes are writable. Only a write can tell: a failed file system
// is still mounted "rw".
#pragma once

#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/run/state/residue.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

// Called before a run, so it is not blamed for an already dead volume. Errc::unreachable names each
// unwritable volume and the remedy.
Status check_volumes(const NodeSet& nodes, const std::stop_token& stop);

// Volumes that passed check_volumes() but reject writes now.
std::vector<StateDifference> dead_volumes(const NodeSet& nodes, const std::stop_token& stop);

// Polled while a service stays down.
class VolumeWatch {
 public:
  explicit VolumeWatch(const NodeSet& nodes);
  VolumeWatch(const VolumeWatch&) = delete;
  VolumeWatch& operator=(const VolumeWatch&) = delete;
  ~VolumeWatch() { stop_.request_stop(); }
  // Volumes that have rejected writes for half a minute (scaled), and will until remounted; else
  // empty. Checks only occasionally, and never waits for a node.
  std::string given_up();

 private:
  const NodeSet& nodes_;
  std::stop_source stop_;
  std::optional<Task<std::vector<StateDifference>>> look_;
  Deadline next_look_;
  std::optional<Deadline> patience_;  // while every check finds one
};

}  // namespace ernstfall
