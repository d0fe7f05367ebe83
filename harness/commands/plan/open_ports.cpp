// open_ports: one connection to each port of ports.sh, at each of the node's addresses.
#include "harness/commands/plan/open_ports.h"

#include "embedded/commands.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/threads.h"
#include "probes/reach_engine.h"

namespace ernstfall {
namespace {

constexpr Nanos kListPortsMax = std::chrono::seconds(60);
// TCP has sent its first packet three times by then, so one lost packet closes no port.
constexpr Nanos kPortAnswersMax = std::chrono::seconds(4);

Result<OpenPorts> those_that_answer(const OpenPorts& ports, const World& world,
                                    const std::stop_token& stop) {
  Mutex mutex;
  std::map<OpenPorts::value_type, ReachResponse> answers;
  const RunClock clock;
  ERNSTFALL_TRY(const auto engine, world.reach(clock));
  for (const auto& port : ports) {
    const auto done = [&, port](const ReachResponse& response) {
      const std::scoped_lock lock(mutex);
      answers[port] = response;
    };
    if (!engine->submit({ReachRequest::Kind::tcp, port.second, port.first, kPortAnswersMax}, done))
      return fail(Errc::refused, "there are too many ports to try");
  }
  while (sleep_until(Deadline::after(std::chrono::milliseconds(50)), stop)) {
    const std::scoped_lock lock(mutex);
    if (answers.size() < ports.size()) continue;
    OpenPorts open;
    for (const auto& [port, response] : answers)
      if (response.answered) open.insert(port);
    return open;
  }
  return fail(Errc::cancelled, "stopped");
}

}  // namespace

Result<OpenPorts> open_ports(const NodeSet& nodes, const Node& node, std::uint16_t service_port,
                             const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(kListPortsMax));
  ERNSTFALL_TRY(
      const Argv lines,
      ask_node(nodes, node.name, embedded::plan_ports_sh, {}, deadline, stop).lines("ports"));
  OpenPorts candidates;
  for (const std::string& name : node.addresses()) {
    ERNSTFALL_TRY(const std::string address, resolve_to_literal(name));
    candidates.emplace(service_port, address);
    for (const std::string& line : lines)
      if (const auto port = parse_number<std::uint16_t>(line)) candidates.emplace(*port, address);
  }
  return those_that_answer(candidates, nodes.world(), stop);
}

}  // namespace ernstfall
