// reboot_lock: keeps runs and kured's node restarts from overlapping.
//
// kured (https://kured.dev) restarts Kubernetes nodes after updates, one at a time: a node that
// restarts holds an annotation on kured's DaemonSet. A run takes it as a node does. It is renewed
// while the run lives, and expires when the harness is gone.
#pragma once

#include <nlohmann/json.hpp>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

// kured's DaemonSet, as far as its lock is concerned.
struct Kured {
  std::string name_space;
  std::string name;
  std::string version;  // object version: avoids overwriting concurrent changes
  std::string annotation = "weave.works/kured-node-lock";
  std::size_t places = 1;                  // maximum concurrent node restarts
  std::vector<nlohmann::json> holds = {};  // unexpired only
};
// In a list of DaemonSets; `now_utc`: by the cluster's clock.
std::optional<Kured> find_kured(const nlohmann::json& daemon_sets, const std::string& now_utc);
// The merge patch that sets the lock to `holds`.
std::string kured_patch(const Kured& kured, const std::vector<nlohmann::json>& holds);

class RebootLock {
 public:
  RebootLock(NodeSet& nodes, std::string owner) : nodes_(nodes), owner_(std::move(owner)) {}

  // A no-op without kured, or if a holder other than a node already blocks all restarts.
  // Errc::refused: a node is being restarted.
  Status acquire(const std::stop_token& stop);
  Status release(const std::stop_token& stop);

 private:
  struct Seen {
    Kured kured;
    std::string now_utc;
  };
  // Runs on the first node with an API key; nullopt: none has one.
  Result<std::optional<std::string>> ask(const Argv& what, const std::stop_token& stop);
  Result<std::optional<Seen>> look(const std::stop_token& stop);
  Status write(const Kured& kured, const std::vector<nlohmann::json>& holds,
               const std::stop_token& stop);
  // Whether we now hold it.
  Result<bool> take(const std::stop_token& stop);

  NodeSet& nodes_;
  const std::string owner_;
  Thread heartbeat_;
};

}  // namespace ernstfall
