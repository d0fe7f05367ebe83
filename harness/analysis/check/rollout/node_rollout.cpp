// node_rollout: the order in which nodes get new packages or a new Kubernetes, and what each costs.
#include "harness/analysis/check/rollout/rollout.h"
#include "harness/analysis/outage/runbook_parts.h"
#include "harness/execution/facts/host_sections.h"
#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

class Reboots {
 public:
  Reboots(const ClusterFacts& facts, UserPath path, const Argv& found)
      : facts_(facts), path_(std::move(path)), found_(found) {}

  Rollout plan() {
    Argv nodes = pluck(facts_.nodes, &NodeFacts::node);
    std::ranges::stable_sort(nodes, {}, [this](const std::string& node) { return rank_of(node); });
    rollout_.summary = Msg::roll_reboots;
    if (!path_.unrecognised.empty())
      rollout_.summary =
          sentences(rollout_.summary, {Msg::roll_unrecognised, {path_.unrecognised}});
    for (const std::string& node : nodes) {
      rollout_.stages.push_back({{Msg::roll_reboot, {node}}, {}, cost_of(node)});
      if (node == path_.primary && !manager()) continue;
      if (node == path_.primary && manager()->empty())
        reboot_primary();
      else
        reboot(node);
    }
    rollout_.way_back = {{Msg::roll_back, {}, Msg::roll_back_packages}};
    return rollout_;
  }

 private:
  // What users need on this node, either there alone or on others too.
  std::vector<Text> needs_on(const std::string& node, bool only_there) const {
    std::vector<Text> titles;
    for (const Hop& hop : path_.hops)
      if (contains(hop.nodes, node) && hop.is_only_on(node) == only_there &&
          hop.kind != HopKind::admission && (only_there || !hop.is_node_local))
        titles.push_back(with_note(hop.title(), hop.is_certain ? Text() : Msg::hop_if_needed));
    return titles;
  }

  // A standby shows what the new packages do to DRBD, while nobody depends on it.
  int rank_of(const std::string& node) const {
    if (node == path_.primary) return 3;
    if (!needs_on(node, true).empty()) return 2;
    return contains(path_.standbys, node) ? 0 : 1;
  }

  Fact<std::string> manager() const {
    const DrbdFacts* drbd = find_by(facts_.drbd, &DrbdFacts::node, path_.primary);
    return drbd != nullptr ? drbd->manager() : Fact<std::string>();
  }

  Text cost_of(const std::string& node) const {
    if (node == path_.primary && !manager())
      return {Msg::roll_unknown, {"managers: " + manager().error().what}};
    if (node == path_.primary)
      return manager()->empty() ? Text(Msg::roll_cost_primary)
                                : Text(Msg::roll_cost_moves, {*manager()});
    if (const auto alone = needs_on(node, true); !alone.empty())
      return {Msg::roll_cost_outage, {alone}};
    const auto shared = needs_on(node, false);
    const Text users =
        shared.empty() ? Text(Msg::roll_cost_none) : Text(Msg::roll_cost_some, {shared});
    return facts_.cluster.runs_drbd(node)
               ? sentences(users, contains(path_.standbys, node) ? Msg::roll_cost_standby
                                                                 : Msg::roll_cost_member)
               : users;
  }

  void reboot(const std::string& node) {
    add_open_step(rollout_.stages.back(), node, {"systemctl", "reboot"});
  }

  void reboot_primary() {
    const Cluster& cluster = facts_.cluster;
    const std::string& node = path_.primary;
    const std::string standby = path_.standbys.empty() ? node : path_.standbys.front();
    const K8sFacts* api = cluster.serves_from_pods() ? facts_.k8s_that_answers() : nullptr;
    const PodSteering steering = steering_for(path_, standby);
    const bool is_manual = contains(found_, "host.manual-start");
    // Such pods must not start again before their volume is mounted.
    const bool stops_pods = api != nullptr && (is_manual || contains(found_, "k8s.empty-folder"));
    const bool steers = api != nullptr && contains(found_, "path.stray-pod");
    if (stops_pods)
      add_open_steps(rollout_.stages.back(), stop_workloads(cluster, api->node));
    else if (steers)
      add_open_steps(rollout_.stages.back(), close_other_nodes(api->node, steering));
    reboot(node);
    if (!is_manual && !stops_pods && !steers) return;

    Procedure& back = rollout_.stages.emplace_back(Procedure{{Msg::roll_when_back, {node}}});
    if (is_manual) start_by_runbook(back, standby);
    for (const std::string& mount : volume_mounts(cluster))
      if (!mount.empty() && api != nullptr)
        add_open_steps(back, {{.name = "wait for the volume",
                               .on = node,
                               .run = {"mountpoint", "-q", mount},
                               .attempts = 60}});
    if (api == nullptr) return;
    add_open_steps(back, {open_primary(api->node, steering).front()});
    if (steers && !stops_pods)
      add_open_steps(back, reopen_other_nodes(cluster, api->node, steering));
    else
      add_open_steps(back, steers ? start_workloads_on_primary(cluster, api->node, steering)
                                  : start_workloads(cluster, api->node));
  }

  void start_by_runbook(Procedure& back, const std::string& standby) const {
    for (const OperatorStep& step :
         outage::arriving_steps(facts_.cluster, standby, path_.primary).value_or(outage::Steps()))
      if (step.on == path_.primary && !calls_kubectl(step)) back.steps.push_back(step);
    back.note = back.steps.empty() ? Msg::roll_start_yourself : Msg::roll_start_by_runbook;
  }

  const ClusterFacts& facts_;
  const UserPath path_;
  const Argv& found_;
  Rollout rollout_;
};

// "k3s.service" or "k3s-agent.service"; empty for any other Kubernetes.
std::string k3s_unit_on(const ClusterFacts& facts, const std::string& node, Unknowns& unknown) {
  if (const NodeFacts* host = facts.find(node))
    for (const std::string& unit :
         unknown.take("running-units", unit_names(*host, "running-units")))
      if (unit == "k3s.service" || unit == "k3s-agent.service") return unit;
  return {};
}

// K3s' installer writes the unit anew from its own arguments, so only the program is replaced.
Rollout kubernetes_rollout(const ClusterFacts& facts, const K8sFacts& api) {
  const std::string program = "/usr/local/bin/k3s";
  const TargetVersion& to = facts.target.kubernetes.value();
  const std::string primary = facts.primary();
  std::vector<Json> nodes = where(
      std::vector<Json>(api.items("nodes").begin(), api.items("nodes").end()),
      [&to](const Json& node) { return version_numbers(kubelet_version(node)) < to.numbers; });
  std::ranges::stable_sort(nodes, {}, [&](const Json& node) {
    return std::pair(!is_control_node(node), own_node_name(facts.cluster, node) == primary);
  });
  Rollout rollout{Msg::roll_kubernetes};
  Procedure back{Msg::roll_back, {}, Msg::roll_back_kubernetes};
  for (const Json& object : nodes) {
    const std::string node = own_node_name(facts.cluster, object);
    Unknowns unknown;
    const std::string unit = k3s_unit_on(facts, node, unknown);
    Procedure& stage = rollout.stages.emplace_back(Procedure{{Msg::roll_upgrade_node, {node}}});
    stage.note = sentences(
        is_control_node(object) ? Msg::roll_cost_server : Msg::roll_cost_agent,
        unit.empty() ? Text(Msg::roll_not_k3s) : Text(Msg::roll_put_k3s, {to.text, program}));
    if (!unknown.reasons.empty()) stage.note = {Msg::roll_unknown, {unknown.reasons.front()}};
    if (unit.empty()) continue;
    add_open_step(stage, node, {program + ".new", "--version"});
    add_open_step(stage, node, {"mv", "--backup", "--suffix=.old", program + ".new", program});
    add_open_step(stage, node, {"systemctl", "restart", unit});
    if (is_control_node(object) || !back.steps.empty()) continue;
    add_open_step(back, node, {"mv", program + ".old", program});
    add_open_step(back, node, {"systemctl", "restart", unit});
  }
  rollout.way_back = {back};
  return rollout;
}

}  // namespace

Rollout node_rollout(const ClusterFacts& facts, const Argv& found) {
  const K8sFacts* api = facts.k8s_that_answers();
  if (facts.target.kubernetes) return api != nullptr ? kubernetes_rollout(facts, *api) : Rollout();
  const Result<UserPath> path = facts.path();
  return path && facts.target.is_unnamed() ? Reboots(facts, *path, found).plan() : Rollout();
}

}  // namespace ernstfall
