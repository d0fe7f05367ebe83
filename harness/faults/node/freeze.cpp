// node.freeze: every service and user process of a node stands still, while its kernel answers
// pings, keeps connections open and replicates. SSH, D-Bus, systemd's own and the network's
// services go on.
#include <algorithm>
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::node::freeze {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue except, param_of(kFault, step, "except"));
  std::string units = except.text;
  std::replace(units.begin(), units.end(), ',', ' ');
  const bool named = std::all_of(units.begin(), units.end(), [](unsigned char c) {
    return std::isalnum(c) != 0 ||
           std::string_view("@:_.-\\ ").find(static_cast<char>(c)) != std::string_view::npos;
  });
  if (!named)
    return fail(Errc::usage, "node.freeze: except is \"{}\"; expected units, separated by commas",
                except.text);
  return plan_scripts(target, {embedded::node_freeze_sh}, {units},
                      "freeze every service of " + target.node.name,
                      "services and users of " + target.node.name + " stand still");
}

constexpr std::array kParams{ParamSpec{"except", ParamValue::Kind::text, "", false,
                                       "units to leave running, separated by commas: k3s.service"}};

const FaultType kFault{
    .name = "node.freeze",
    .summary = "freeze all of a node's processes except SSH, systemd, D-Bus and networking",
    .params = kParams,
    .precondition = "cgroup v2 on the node",
    .confirmed_by = "the kernel reports every group as frozen, and none uses CPU for a second",
    .undone_by = "the same groups are thawed; proven by the kernel's state",
    .plan = plan,
    .takes = Takes::node,
    .node_fate = NodeFate::away,
    .traits = {FaultTrait::node_hangs},
};

}  // namespace ernstfall::faults::node::freeze
