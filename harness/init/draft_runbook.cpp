// draft_runbook: promote, mount, start, send users there; and all of it back.
#include <algorithm>

#include "harness/cluster/pods_runbook.h"
#include "harness/core/lists.h"
#include "harness/init/draft.h"
#include "harness/init/draft_containers.h"
#include "harness/kubernetes/objects.h"
#include "harness/path/runbook_effects.h"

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
    const Listener* listener = one.listener({443, 80, 8443, 8080});
    if (listener == nullptr || one.name == primary.name || one.name == standby.name) continue;
    for (const auto& [file, address] : one.backends) {
      const std::vector<std::string> own = primary.addresses();
      if (!contains(own, address)) continue;
      if (!has(one.backends, file, standby.addresses()))
        found.push_back({one.name, file, listener->unit, address, standby.address});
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
        for (const auto& [device, path] : node.volumes)
          if (path == volume.mount) volume.device = device;
        if (node.name != standby.name || !node.mounts.contains(unit)) continue;
        volume.unit = unit;
        volume.started_by_mount = node.mounts.at(unit);
      }
    }
  }

  Runbook make() {
    Runbook runbook;
    steps_ = &runbook.steps;
    serve_on(standby_);
    PodSteering steering = steering_for(draft_.path, standby_.name);
    steering.primary = draft_.primary_in_kubernetes;
    const bool steers = !steering.primary.empty() && !cluster_.workloads.empty();
    if (steers) add(move_pods_to_standby(cluster_, control(), steering));
    point_to(standby_, false);
    steps_ = &runbook.restore;
    if (steers) add(open_primary(control(), steering));
    leave(standby_);
    add("forget failed starts", primary_.name, {"systemctl", "reset-failed"}, 20, 3);
    serve_on(primary_);
    add(steers ? start_workloads_on_primary(cluster_, control(), steering)
               : start_workloads(cluster_, control()));
    point_to(primary_, true);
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
  std::string control() const { return nodes_with_api_key(cluster_).front(); }
  void other_units(const std::string& verb, const Node& node) {
    for (const std::string& unit : draft_.other_units)
      add(fmt::format("{} {} on {}", verb, unit, node.name), node.name, {"systemctl", verb, unit},
          120, 3);
  }
  bool has_units() const { return cluster_.service && !cluster_.service->units.empty(); }
  const SurveyedNode& surveyed(const Node& node) const {
    return *find_by(nodes_, &SurveyedNode::name, node.name);
  }

  void serve_on(const Node& node) {
    add(stop_early_containers(draft_, surveyed(node)));
    for (const Volume& volume : volumes_) {
      // DRBD refuses while it does not know yet that the peer is gone: hence several attempts.
      add("promote " + node.name + of(volume), node.name, {"drbdadm", "primary", volume.resource},
          20, 15);
      const std::string name = "mount on " + node.name + of(volume);
      if (!volume.unit.empty())
        add(name, node.name, {"systemctl", "start", volume.unit}, 30, 3);
      else if (!volume.device.empty())
        add(name, node.name, {"mount", volume.device, volume.mount}, 30, 3);
    }
    other_units("start", node);
    add(start_containers(draft_, surveyed(node)));
    if (has_units())
      add("start the service on " + node.name, node.name, {"systemctl", "start", "{service}"}, 60,
          5);
  }

  void leave(const Node& node) {
    add(stop_workloads(cluster_, control()));
    if (has_units())
      add("stop the service on " + node.name, node.name, {"systemctl", "stop", "{service}"}, 30, 3);
    add(stop_containers(draft_, surveyed(node)));
    other_units("stop", node);
    // Backwards, as one volume may be mounted within another.
    for (auto volume = volumes_.rbegin(); volume != volumes_.rend(); ++volume) {
      const std::string name = "unmount on " + node.name + of(*volume);
      if (!volume->unit.empty())
        add(name, node.name, {"systemctl", "stop", volume->unit}, 30, 3);
      else if (!volume->device.empty())
        add(name, node.name, {"umount", volume->mount}, 30, 3);
      // They stay active without the mount, and would promote nothing the next time.
      for (const std::string& unit : volume->started_by_mount)
        add("stop " + unit, node.name, {"systemctl", "stop", unit}, 30, 3);
      add("demote " + node.name + of(*volume), node.name,
          {"drbdadm", "secondary", volume->resource}, 20, 10);
    }
  }

  std::string of(const Volume& volume) const {
    return volumes_.size() > 1 ? " (" + volume.resource + ")" : "";
  }

  void point_to(const Node& node, bool back) {
    for (const Backend& backend : backends_) {
      std::string from = back ? backend.standby : backend.primary;
      for (std::size_t dot = 0; (dot = from.find('.', dot)) != std::string::npos; dot += 3)
        from.replace(dot, 1, "[.]");
      add("send users to " + node.name, backend.node,
          {"sed", "-i", fmt::format("s/{}/{}/g", from, back ? backend.primary : backend.standby),
           backend.file},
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

// Empty if nothing speaks against it. Deleting a pod is how Kubernetes wants it restarted.
std::string why_no_restart(const std::vector<SurveyedNode>& nodes, const ServiceConfig& service) {
  if (service.pods) return {};
  for (const SurveyedNode& node : nodes)
    if (!node.managers.empty())
      return node.managers.front() + " may take a restart for a failure; add its own command";
  return {};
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
  if (const std::string why = why_no_restart(nodes, *cluster.service); !why.empty()) {
    draft.notes["runbook.repair"] = "none: " + why;
    return;
  }
  if (!cluster.runbook) cluster.runbook.emplace();
  cluster.runbook->repair = std::move(steps);
  draft.notes["runbook.repair"] =
      "proposed: a run restarts the service if users are not served after its undo";
}

std::optional<Runbook> draft_runbook(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  const Cluster& cluster = draft.cluster;
  const auto with_role = [&cluster](const char* role) {
    return std::ranges::find_if(cluster.nodes,
                                [role](const Node& node) { return node.has_role(role); });
  };
  const auto primary = with_role("drbd-primary");
  const auto standby = with_role("drbd-secondary");
  if (!cluster.drbd || primary == cluster.nodes.end() || standby == cluster.nodes.end())
    return std::nullopt;
  if (auto managed = managed_runbook(nodes, *primary, *standby, draft)) return managed;
  RunbookDraft runbook(draft, nodes, *primary, *standby);
  std::vector<std::string> unseen;
  if (!runbook.finds_mount()) unseen.emplace_back("where the volume is mounted");
  if (!runbook.finds_way_in() && !cluster.serves_from_pods() &&
      with_role("ingress") != cluster.nodes.end())
    unseen.push_back("how users are sent to " + standby->name);
  if (cluster.workloads.empty() && draft.other_units.empty() && draft.containers.empty() &&
      restart_service(cluster).empty())
    unseen.emplace_back("how to start and stop the service that uses the volume");
  if (!unseen.empty()) draft.notes["runbook"] = "not seen, so add it: " + join(unseen, ", and ");
  return runbook.make();
}

}  // namespace ernstfall
