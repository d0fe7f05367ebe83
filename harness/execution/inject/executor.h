// executor: the only code that carries out a fault's actions and looks for its effects.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/execution/faults/plan.h"
#include "harness/execution/inject/world.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Remotes and power controls of a cluster's nodes, made once and shared by everything in a run.
class NodeSet {
 public:
  static Result<std::unique_ptr<NodeSet>> open(const Cluster& cluster,
                                               const World& world = real_world(),
                                               Sudo sudo = Sudo::if_allowed);
  // For tests: fakes instead of the real things.
  NodeSet(const Cluster& cluster, std::map<std::string, std::unique_ptr<Remote>> remotes,
          std::map<std::string, std::unique_ptr<Power>> powers, const World& world = real_world());

  const Cluster& cluster() const { return cluster_; }
  const World& world() const { return world_; }
  Remote* remote(std::string_view node) const;  // nullptr: no such node
  Power* power(std::string_view node) const;    // nullptr: none
  // An Executor begins nothing once `allowed` is false, because another process has taken over.
  void only_while(std::function<bool()> allowed) { allowed_ = std::move(allowed); }
  bool may_act() const { return allowed_(); }

 private:
  const Cluster& cluster_;
  const World& world_;
  std::map<std::string, std::unique_ptr<Remote>> remotes_;
  std::map<std::string, std::unique_ptr<Power>> powers_;
  std::function<bool()> allowed_ = [] { return true; };
};

class Executor {
 public:
  explicit Executor(const NodeSet& nodes) : nodes_(nodes) {}

  // A script's first line of stdout; empty for other actions.
  Result<std::string> perform(const Action& action, const std::stop_token& stop,
                              const LookAgain& look_again = {});
  // Runs a fault's apply script. With `at_ns`, the effect begins at that time on the node's wall
  // clock: the script starts early and waits, so its start-up time adds no skew.
  struct Begun {
    std::string said;
    std::optional<std::int64_t> begun_ns;  // by the node's wall clock; none: not reported
  };
  Result<Begun> begin(const ScriptAction& action, std::optional<std::int64_t> at_ns,
                      const std::stop_token& stop);
  // Waits until it is seen; returns how it was seen, in words. Errc::timeout with what was seen
  // instead.
  // A node that is seen to be back leaves its boot id in `boot_id_seen`.
  Result<Text> observe(const Observation& observation, Deadline deadline,
                       const std::stop_token& stop, std::string* boot_id_seen = nullptr);
  // The same check once, without waiting for success.
  Result<Text> look(const Observation& observation, Deadline deadline, const std::stop_token& stop,
                    std::string* boot_id_seen = nullptr);
  Result<std::string> boot_id(const std::string& node, Deadline deadline,
                              const std::stop_token& stop);
  Nanos scaled(Nanos limit) const { return nodes_.cluster().scaled(limit); }
  const NodeSet& nodes() const { return nodes_; }

 private:
  struct Heard {
    Result<std::string> boot_id;
    SignOfLife sign = SignOfLife::unknown;  // looked for only when the answer is late
    bool may_be_slow() const;               // of a node that gave no boot id
  };
  Status still_wanted(const Action& action, const std::stop_token& stop) const;
  Heard listen_to(const std::string& node, Deadline deadline, const std::stop_token& stop);
  Result<Text> see_down(const NodeWentDown& down, Deadline deadline, const std::stop_token& stop);
  // Whether only a power cycle can bring it back.
  bool is_dead(const std::string& node, const std::stop_token& stop);
  Result<std::string> system_state(const std::string& node, Deadline deadline,
                                   const std::stop_token& stop);
  Status run_remote(const RemoteAction& action, const std::stop_token& stop);
  Status run_power(const SwitchPower& action, const std::stop_token& stop,
                   const LookAgain& look_again = {});
  Status run_revive(const ReviveAction& action, const std::stop_token& stop);
  Result<std::string> run_script(const std::string& node, const std::string& token,
                                 const std::string& script, const Argv& args, Deadline deadline,
                                 const std::stop_token& stop);
  // All of its stdout.
  Result<std::string> output_of(const std::string& node, const std::string& script,
                                const Argv& args, Deadline deadline, const std::stop_token& stop);

  const NodeSet& nodes_;
};

}  // namespace ernstfall
