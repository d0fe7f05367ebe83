// sim_replicas: what a simulated node says about its DRBD resources.
#pragma once

#include <fmt/core.h>

#include <string>
#include <vector>

#include "harness/execution/run/preflight.h"

namespace ernstfall::sim {

struct SimReplica {
  std::string resource = "r0";
  std::string role = "Secondary";
  std::string disk = "UpToDate";
  std::string peer_disk = "UpToDate";  // DUnknown: disconnected
  int out_of_sync_kib = 0;
};

// For SimNode::state_text.
inline std::string replicas_text(const std::vector<SimReplica>& replicas) {
  std::string text = "== events2\n";
  for (const SimReplica& one : replicas) {
    const bool alone = one.peer_disk == "DUnknown";
    const char* peer_role = one.role == "Primary" ? "Secondary" : "Primary";
    const char* replication = alone ? "Off" : "Established";
    if (!alone && one.disk == "Inconsistent") replication = "SyncTarget";
    if (one.peer_disk == "Inconsistent") replication = "SyncSource";
    text += fmt::format(
        "exists resource name:{0} role:{1}\n"
        "exists connection name:{0} conn-name:peer connection:{2} role:{3}\n"
        "exists device name:{0} volume:0 disk:{4}\n"
        "exists peer-device name:{0} conn-name:peer volume:0 replication:{5} peer-disk:{6} "
        "out-of-sync:{7}\n",
        one.resource, one.role, alone ? "Connecting" : "Connected", alone ? "Unknown" : peer_role,
        one.disk, replication, one.peer_disk, one.out_of_sync_kib);
  }
  return text + "exists -\n";
}

// As much of a planned step as guards look at.
inline PlannedStep step_on(const std::string& fault, const std::string& node, Params params = {}) {
  PlannedStep planned{{fault, node, std::move(params)}, {}};
  planned.plans.emplace_back().node = node;
  return planned;
}

inline std::string refusal_of(const Status& status) {
  return status ? "allowed" : status.error().what;
}

}  // namespace ernstfall::sim
