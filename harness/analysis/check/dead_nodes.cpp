// dead_nodes: a login first, and for a node that is late, its SSH port and its power control.
#include "harness/analysis/check/dead_nodes.h"

#include "harness/foundation/core/parallel.h"

namespace ernstfall {
namespace {

// Not scaled, because a kernel answers a knock however busy its node is.
constexpr Nanos kFirstAnswerMax = std::chrono::seconds(4);
constexpr Nanos kKnockMax = std::chrono::seconds(3);
constexpr Nanos kPowerStatusMax = std::chrono::seconds(6);
constexpr Nanos kPowerStatusAtLeisureMax = std::chrono::seconds(30);  // scaled

std::optional<DeadNode> look_for_life(const NodeSet& nodes, const std::string& node,
                                      const std::stop_token& stop) {
  const auto said = Executor(nodes).boot_id(node, Deadline::after(kFirstAnswerMax), stop);
  if (said || (said.error().code != Errc::timeout && said.error().code != Errc::unreachable))
    return std::nullopt;
  Task power_is_off([&] {
    Power* power = nodes.power(node);
    return power != nullptr && !power->is_on(Deadline::after(kPowerStatusMax), stop).value_or(true);
  });
  const SignOfLife sign = nodes.remote(node)->knock(Deadline::after(kKnockMax), stop);
  const bool is_off = power_is_off.get();
  if (sign == SignOfLife::greeting || (sign != SignOfLife::none && !is_off)) return std::nullopt;
  return DeadNode{said.error(), is_off};
}

}  // namespace

DeadNodes find_dead_nodes(const NodeSet& nodes, const std::stop_token& stop) {
  const std::vector<Node>& all = nodes.cluster().nodes;
  const auto found =
      in_parallel(all, [&](const Node& node) { return look_for_life(nodes, node.name, stop); });
  DeadNodes dead;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (const auto& one = found[i]) dead.emplace(all[i].name, *one);
  return dead;
}

std::map<std::string, Status> try_power_controls(const NodeSet& nodes, bool hurries,
                                                 const std::stop_token& stop) {
  const Deadline deadline =
      Deadline::after(hurries ? kPowerStatusMax : nodes.cluster().scaled(kPowerStatusAtLeisureMax));
  std::map<std::string, Status> answers;
  for (const Node& node : nodes.cluster().nodes)
    if (nodes.power(node.name) != nullptr && !node.is_in_docker()) answers[node.name] = {};
  in_parallel(answers, [&](auto& answer) {
    const Result<bool> is_on = nodes.power(answer.first)->is_on(deadline, stop);
    if (is_on) return;
    Error why = is_on.error();
    if (hurries && why.code == Errc::timeout) why.code = Errc::cancelled;
    answer.second = tl::unexpected(std::move(why));
  });
  return answers;
}

}  // namespace ernstfall
