// world: the real one.
#include "harness/execution/inject/world.h"

#include "harness/foundation/process/tool.h"
#include "probes/client_engine.h"

namespace ernstfall {

Result<std::unique_ptr<Remote>> World::remote(const Node& node, double time_scale) const {
  return make_remote(node.name, node.ssh, time_scale);
}

Result<std::unique_ptr<Power>> World::power(const Node& node, double time_scale) const {
  return make_power(node, time_scale);
}

Result<std::unique_ptr<HttpEngine>> World::http(const RunClock& clock) const {
  ERNSTFALL_TRY(auto engine, HttpEngine::start(clock));
  return with_clients(std::move(engine), clock);
}

Result<std::unique_ptr<ReachEngine>> World::reach(const RunClock& clock) const {
  return ReachEngine::start(clock);
}

Result<std::unique_ptr<Keeper>> World::keeper(const std::filesystem::path& program,
                                              const std::filesystem::path& run_folder,
                                              Nanos timeout, double time_scale) const {
  return arm_keeper(program, run_folder, timeout, time_scale);
}

Result<std::string> World::address_of(const std::string& host) const {
  return resolve_to_literal(host);
}

Result<std::string> World::ask_locally(const Argv& argv, const std::stop_token& stop) const {
  ERNSTFALL_TRY(auto result,
                run_tool(argv, {}, "", Deadline::after(std::chrono::seconds(10)), stop));
  return std::move(result.out);
}

const World& real_world() {
  static const World kReal;
  return kReal;
}

}  // namespace ernstfall
