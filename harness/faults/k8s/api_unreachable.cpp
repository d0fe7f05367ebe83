// k8s.api-unreachable: a node goes on running its pods, and cannot reach the API server.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::k8s::api_unreachable {

constexpr int kMostPort = 65535;

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue port, param_of(kFault, step, "port"));
  if (port.number < 1 || port.number > kMostPort)
    return fail(Errc::usage, "k8s.api-unreachable: port is {}; expected 1 to {}", port.text,
                kMostPort);
  ERNSTFALL_TRY(net::Scope scope, net::scope_of(kFault, target, step));
  if (scope.peers == "any")
    return fail(Errc::usage, "k8s.api-unreachable: from: name the nodes that have the API server");
  scope.ports = fmt::format("{:.0f}", port.number);
  scope.words += ", ports " + scope.ports;
  net::Filter filter;
  ERNSTFALL_TRY(filter.reject, net::rejects(kFault, step));
  filter.answers = true;
  return net::plan_filter(target, scope, filter);
}

constexpr std::array kParams{
    ParamSpec{"from", ParamValue::Kind::text, "role:control", false,
              "where the API server is: nodes and role:ROLE, separated by commas"},
    ParamSpec{"port", ParamValue::Kind::integer, "6443", false, "the API server's port"},
    net::kMode};

const FaultType kFault{
    .name = "k8s.api-unreachable",
    .summary = "cut a node off from the API server",
    .params = kParams,
    .precondition =
        "the same as net.port-block, on a node that is not a control node; the API server's port "
        "takes connections from it",
    .confirmed_by = "the rules have matched packets, and the port takes no connection any more",
    .undone_by = net::kFilterUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::k8s::api_unreachable
