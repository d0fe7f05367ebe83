// draft_runbook: promote, mount, start, send users there; and all of it back.
#include <algorithm>

#include "harness/analysis/init/draft.h"
#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// A file that names one node of the pair and not the other has to be changed for users to reach that.
struct Backend {
  std::string node;
  std::string file;
  std::string unit;  // that reads it
  std::string primary;
  std::string standby;
};

bool has(const Pairs& pairs, const std::string& file, const std::vector<std::string>& addresses) {
  return std::ranges::any_of(pairs, [&](const auto& pair) {
    return pair.first == file && contains(addresses, pair.second);
  });
}

std::vector<Backend> backends_to_change(const std::vector<SurveyedNode>& nodes, const Node& primary,
                                        const Node& standby) {
  std::vector<Backend> found;
  for (const SurveyedNode& one : nodes) {
    const auto listener = one.listener({443, 80, 8443, 8080});
    if (!listener || one.node == primary.name || one.node == standby.name) continue;
    for (const auto& [file, address] : one.pairs_seen("backends")) {
      const std::vector<std::string> own = primary.addresses();
      if (!contains(own, address)) continue;
      if (!has(one.pairs_seen("backends"), file, standby.addresses()))
        found.push_back({one.node, file, listener->unit, address, standby.address});
    }
  }
  return found;
}

struct Volume {
  std::string resource;
  std::string mount;
  std::string unit = {};  // that mounts it; empty: none on the standby
  std::string device = {};
  std::vector<std::string> started_by_mount = {};
};

class RunbookDraft {
 public:
  RunbookDraft(const Draft& draft, const std::vector<SurveyedNode>& nodes, const Node& primary,
               const Node& standby)
      : draft_(draft),
        nodes_(nodes),
        cluster_(draft.cluster),
        primary_(primary),
        standby_(standby),
        backends_(backends_to_change(nodes, primary, standby)) {
    for (const Cluster& view : cluster_.each_resource()) {
      Volume& volume = volumes_.emplace_back(Volume{view.drbd->resource, view.drbd->mount});
      const std::string unit = mount_unit(volume.mount);
      for (const SurveyedNode& node : nodes) {
        for (const auto& [device, path] : node.pairs_seen("volumes"))
          if (path == volume.mount) volume.device = device;
        const auto started = node.words_after("mounts", unit);
        if (node.node != standby.name || !started) continue;
        volume.unit = unit;
        volume.started_by_mount = *started;
      }
    }
  }

  Runbook make() {
    Runbook runbook;
    steps_ = &runbook.steps;
    serve_on(standby_);
    PodSteering steering = steering_for(draft_.path, standby_.name);
    steering.primary = role(primary_);
    steering.standby = role(standby_);
    const bool steers = !draft_.primary_in_kubernetes.empty() && !cluster_.workloads.empty();
    if (steers) add(move_pods_to_standby(cluster_, control(), steering));
    point_to(standby_);
    steps_ = &runbook.restore;
    if (steers) add(open_primary(control(), steering));
    leave(standby_);
    add("forget failed starts", role(primary_), {"systemctl", "reset-failed"}, 20, 3);
    serve_on(primary_);
    add(steers ? start_workloads_on_primary(cluster_, control(), steering)
               : start_workloads(cluster_, control()));
    point_to(primary_);
    return runbook;
  }
  bool finds_way_in() const { return !backends_.empty(); }
  bool finds_mount() const {
    return !volumes_.front().unit.empty() || !volumes_.front().device.empty();
  }

 private:
  void add(std::string name, const std::string& node, Argv run, int timeout_s, int attempts) {
    steps_->push_back(
        {std::move(name), node, std::move(run), std::chrono::seconds(timeout_s), attempts, {}});
  }
  void add(const std::vector<OperatorStep>& steps) {
    steps_->insert(steps_->end(), steps.begin(), steps.end());
  }
  std::string role(const Node& node) const {
    return &node == &primary_ ? "{primary}" : "{standby}";
  }
  std::string control() const {
    const std::string first = nodes_with_api_key(cluster_).front();
    return cluster_.find_node(first)->has_role("control") ? "{control}" : first;
  }
  // Where the nodes need different commands, such as for Compose, a step keeps its node's name.
  void add_for_containers(decltype(start_containers)& steps_on, const Node& node) {
    const bool is_alike = pluck(steps_on(draft_, surveyed(primary_)), &OperatorStep::run) ==
                          pluck(steps_on(draft_, surveyed(standby_)), &OperatorStep::run);
    for (OperatorStep& step : steps_on(draft_, surveyed(node))) {
      if (is_alike) step.on = role(node);
      step.name = replace_all(step.name, " on " + node.name, " on " + step.on);
      steps_->push_back(step);
    }
  }
  void other_units(const std::string& verb, const Node& node) {
    for (const std::string& unit : draft_.other_units)
      add(fmt::format("{} {} on {}", verb, unit, role(node)), role(node), {"systemctl", verb, unit},
          120, 3);
  }
  bool has_units() const { return cluster_.service && !cluster_.service->units.empty(); }
  const SurveyedNode& surveyed(const Node& node) const {
    return *find_by(nodes_, &SurveyedNode::node, node.name);
  }

  void serve_on(const Node& node) {
    add_for_containers(stop_early_containers, node);
    for (const Volume& volume : volumes_) {
      // DRBD refuses while it does not know yet that the peer is gone: hence several attempts.
      add("promote " + role(node) + of(volume), role(node), {"drbdadm", "primary", volume.resource},
          20, 15);
      const std::string name = "mount on " + role(node) + of(volume);
      if (!volume.unit.empty())
        add(name, role(node), {"systemctl", "start", volume.unit}, 30, 3);
      else if (!volume.device.empty())
        add(name, role(node), {"mount", volume.device, volume.mount}, 30, 3);
    }
    other_units("start", node);
    add_for_containers(start_containers, node);
    if (has_units())
      add("start the service on " + role(node), role(node), {"systemctl", "start", "{service}"}, 60,
          5);
  }

  void leave(const Node& node) {
    add(stop_workloads(cluster_, control()));
    if (has_units())
      add("stop the service on " + role(node), role(node), {"systemctl", "stop", "{service}"}, 30,
          3);
    add_for_containers(stop_containers, node);
    other_units("stop", node);
    // Backwards, as one volume may be mounted within another.
    for (auto volume = volumes_.rbegin(); volume != volumes_.rend(); ++volume) {
      const std::string name = "unmount on " + role(node) + of(*volume);
      if (!volume->unit.empty())
        add(name, role(node), {"systemctl", "stop", volume->unit}, 30, 3);
      else if (!volume->device.empty())
        add(name, role(node), {"umount", volume->mount}, 30, 3);
      // They stay active without the mount, and would promote nothing the next time.
      for (const std::string& unit : volume->started_by_mount)
        add("stop " + unit, role(node), {"systemctl", "stop", unit}, 30, 3);
      add("demote " + role(node) + of(*volume), role(node),
          {"drbdadm", "secondary", volume->resource}, 20, 10);
    }
  }

  std::string of(const Volume& volume) const {
    return volumes_.size() > 1 ? " (" + volume.resource + ")" : "";
  }

  // The script first marks either address with the role, and then puts that node's address there.
  void point_to(const Node& node) {
    for (const Backend& backend : backends_) {
      std::string script =
          fmt::format("s/\\b({})\\b/@{}@/g",
                      replace_all(backend.primary + "|" + backend.standby, ".", "[.]"), role(node));
      for (const Node& one : cluster_.nodes)
        if (one.has_copy())
          script += fmt::format("; s/@{}@/{}/g", one.name,
                                &one == &primary_ ? backend.primary : one.address);
      add("send users to " + role(node), backend.node, {"sed", "-i", "-E", script, backend.file},
          20, 3);
      if (!backend.unit.empty())
        add("restart " + backend.unit, backend.node, {"systemctl", "restart", backend.unit}, 20, 3);
    }
  }

  const Draft& draft_;
  const std::vector<SurveyedNode>& nodes_;
  const Cluster& cluster_;
  const Node& primary_;
  const Node& standby_;
  const std::vector<Backend> backends_;
  std::vector<Volume> volumes_;
  std::vector<OperatorStep>* steps_ = nullptr;
};

void name_nodes_in_kubernetes(Draft& draft) {
  if (!draft.cluster.serves_from_pods() && draft.cluster.workloads.empty()) return;
  for (Node& node : draft.cluster.nodes) {
    const bool runs_pod = node.has_role("drbd-primary") && !draft.primary_in_kubernetes.empty();
    const std::string name = runs_pod ? draft.primary_in_kubernetes : draft.path.in_api(node.name);
    if (node.has_copy() && name != node.name) node.kubernetes_name = name;
  }
}

void note_other_holders(const SurveyedNode& primary, Draft& draft) {
  Argv holders;
  for (const std::string& line : primary.lines_seen("other-holders"))
    for (const std::string& place : draft.volume_places)
      if (line.starts_with(place + " ")) add_once(holders, line.substr(place.size() + 1));
  if (!holders.empty())
    draft.notes["runbook.restore"] = fmt::format(
        "INCOMPLETE: on {}, the volume is also held by {}. Add steps that stop and start that",
        primary.node, on_one_line(join(holders, ", ")));
}

}  // namespace

void draft_repair(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  Cluster& cluster = draft.cluster;
  if (!cluster.service) return;
  std::vector<OperatorStep> steps = restart_service(cluster);
  if (steps.empty()) return;
  // systemd removes its container when that ends, so the engine cannot restart it.
  Argv units = pluck(draft.containers, &NodeContainer::unit);
  std::erase(units, "");
  if (cluster.serves_from_containers() && !units.empty()) {
    units.insert(units.begin(), {"systemctl", "restart"});
    steps.front().run = units;
  }
  // Deleting a pod is how Kubernetes wants it restarted.
  for (const SurveyedNode& node : nodes)
    if (const Fact<Argv> managers = node.lines("managers").or_none();
        managers != Argv() && !cluster.service->pods) {
      draft.notes["runbook.repair"] =
          fmt::format("none: {} may take a restart for a failure; add its own command",
                      managers ? managers->front() : "whatever manages " + node.node);
      return;
    }
  if (!cluster.runbook) cluster.runbook.emplace();
  cluster.runbook->repair = std::move(steps);
  draft.notes["runbook.repair"] =
      "proposed: a run restarts the service if users are not served after the fault";
}

std::optional<Runbook> draft_runbook(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  const Cluster& cluster = draft.cluster;
  const Node* primary = cluster.find_node(node_with_role(cluster, "drbd-primary"));
  const Node* standby = cluster.find_node(node_with_role(cluster, "drbd-secondary"));
  if (!cluster.drbd || primary == nullptr || standby == nullptr) return std::nullopt;
  name_nodes_in_kubernetes(draft);
  note_other_holders(*find_by(nodes, &SurveyedNode::node, primary->name), draft);
  if (auto managed = managed_runbook(nodes, *standby, draft)) return managed;
  RunbookDraft runbook(draft, nodes, *primary, *standby);
  std::vector<std::string> unseen;
  if (!runbook.finds_mount()) unseen.emplace_back("where the volume is mounted");
  if (!runbook.finds_way_in() && !cluster.serves_from_pods() &&
      !nodes_with_role(cluster, "ingress").empty())
    unseen.push_back("how users are sent to " + standby->name);
  if (cluster.workloads.empty() && draft.other_units.empty() && draft.containers.empty() &&
      restart_service(cluster).empty())
    unseen.emplace_back("how to start and stop the service that uses the volume");
  if (is_unknown(find_by(nodes, &SurveyedNode::node, standby->name)->lines("managers")))
    unseen.emplace_back("whether Pacemaker or drbd-reactor promotes, which these steps would race");
  if (!unseen.empty()) draft.notes["runbook"] = "not seen, so add it: " + join(unseen, ", and ");
  return runbook.make();
}

}  // namespace ernstfall
