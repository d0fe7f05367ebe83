// world: everything outside this process that a run, a heal or a night touches, except for files.
// Tests hand in a simulated one; time and threads are in harness/foundation/core/simulator.h.
#pragma once

#include <filesystem>
#include <memory>

#include "harness/execution/inject/keeper.h"
#include "harness/execution/inject/power.h"
#include "harness/foundation/http/engine.h"
#include "harness/foundation/remote/remote.h"
#include "probes/reach_engine.h"

namespace ernstfall {

// The class itself is the real world.
class World {
 public:
  virtual ~World() = default;

  virtual Result<std::unique_ptr<Remote>> remote(const Node& node, double time_scale) const;
  virtual Result<std::unique_ptr<Power>> power(const Node& node, double time_scale) const;
  virtual Result<std::unique_ptr<HttpEngine>> http(const RunClock& clock) const;
  virtual Result<std::unique_ptr<ReachEngine>> reach(const RunClock& clock) const;
  virtual Result<std::unique_ptr<Keeper>> keeper(const std::filesystem::path& program,
                                                 const std::filesystem::path& run_folder,
                                                 Nanos timeout, double time_scale) const;
  // The address at which this machine would look for a host.
  virtual Result<std::string> address_of(const std::string& host) const;
  // The output of a program on this machine that only reads.
  virtual Result<std::string> ask_locally(const Argv& argv, const std::stop_token& stop) const;
};

const World& real_world();

}  // namespace ernstfall
