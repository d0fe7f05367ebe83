// way_phase: test pods are journalled, armed and undone like a fault.
#include "embedded/rehearsal.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/rehearsal/rehearsal.h"
#include "harness/execution/rehearsal/way/way.h"
#include "harness/execution/run/phases.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

constexpr Nanos kRemoveTestPodsMax = std::chrono::minutes(1);  // scaled

// The Primary's API would be away just when the test pods have to go.
const Node& control_node_beside(const Cluster& cluster, const std::string& primary) {
  Argv nodes = nodes_with_api_key(cluster);
  if (nodes.size() > 1 && cluster.find_node(primary)->has_role("control"))
    std::erase(nodes, primary);
  return *cluster.find_node(nodes.front());
}

}  // namespace

void Rehearsal::try_way() {
  const Cluster& cluster = run_.cluster;
  const Node& control = control_node_beside(cluster, primary_);
  const std::string token = make_token();
  const way::Site site{cluster,
                       run_.plan.path,
                       primary_,
                       standby_,
                       "ernstfall-" + token,
                       [&](std::string_view script, const Argv& call) {
                         auto said = call_node(run_.nodes, {control.name, token, secrets_}, script,
                                               call, deadline_, stop_);
                         // An admission policy may quote a variable.
                         if (said && call.front() == "create")
                           for (std::string& line : *said)
                             for (const std::string& secret : secrets_)
                               line = mask_secret(line, secret);
                         return said;
                       },
                       std::bind_front(&Rehearsal::on, this),
                       std::bind_front(&Rehearsal::record, this),
                       stop_};
  if (!cluster.serves_from_pods()) return way::try_way_to_node(site);
  way::read_way(site);
  if (!cluster.guards.test_pod)
    return record("pod", fail_with(Errc::unsupported, Msg::way_turned_off), {{"wanted", false}});
  if (!site.path.lists || !run_.injector || stop_.stop_requested()) return;

  FaultPlan plan =
      plan_scripts({control, "", &cluster, token}, {embedded::way_test_pod_sh, true}, {}, "", "");
  plan.fault = step_.fault;
  plan.node = control.name;
  plan.is_in_history = false;
  const int id = run_.next_aside_id++;
  if (const Text problem = run_.injector->prepare(id, plan, stop_).problem; problem.empty())
    way::try_way_to_pods(site);
  else
    record("pod", fail_with(Errc::refused, problem));
  if (undo_aside(run_, id, plan, run_.within(kRemoveTestPodsMax)))
    run_.progress.note("confirmed: no test pod is left");
}

}  // namespace ernstfall
