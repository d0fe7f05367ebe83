// service_commands: stops, mounts and starts the service by the runbook or the cluster manager, and
// with plain commands where the cluster file has neither.
#include <algorithm>

#include "harness/analysis/outage/script.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/scenario/directions.h"

namespace ernstfall::outage {
namespace {

constexpr const char* kReactor = "drbd-reactor";

std::string reading_place(const Replica& replica) {
  return "/mnt/" + replica.resource;
}

class ServiceCommands {
 public:
  ServiceCommands(Script& script, const Member& member)
      : script_(script), cluster_(script.cluster), member_(member), node_(member.node) {}

  void add(const Action& action) {
    switch (action.act) {
      case Act::release:
        return release();
      case Act::serve:
        return serve();
      case Act::send_users:
        return send_users();
      case Act::open_for_reading:
        return open_for_reading();
      case Act::close_after_reading:
        return close_after_reading();
      case Act::remount:
        return remount("rw");
      case Act::repair_volume:
        return repair_volume();
      case Act::free_space:
        return show_usage(action.other);
      case Act::start_kubelet:
        return here({"systemctl", "start", replicas_.front()->kubelet_unit});
      case Act::start_parts:
        return tell_parts("start", member_.stopped_parts);
      case Act::show_pods:
        return on_pods("describe");
      case Act::show_log:
        return show_log(member_.dying.value_or(DyingPart()).name);
      case Act::move_aside:
        return move_aside(member_.dying.value_or(DyingPart()).damaged_files);
      case Act::restart_service:
        return restart();
      default:
        return;
    }
  }

 private:
  void here(Argv run) { script_.add(node_, std::move(run)); }
  bool is_followed_by(Act act) const { return contains(script_.actions, &Action::act, act); }

  // The node that the runbook takes for the other side.
  const Member& partner() const {
    const Member* found = &member_;
    for (const Member& other : script_.state.members)
      if (other.has_copy && &other != &member_ &&
          (found == &member_ || other.is_primary || other.node == script_.state.preferred))
        found = &other;
    return *found;
  }

  void on_pods(const char* verb) {
    for (const Workload& workload : workloads_of(cluster_))
      if (!workload.is_cron_job()) script_.on_pods({verb}, workload.pods, node_);
  }

  Argv all_parts() const {
    if (!cluster_.service) return {};
    return cluster_.serves_from_containers() ? cluster_.service->containers->names
                                             : cluster_.service->units;
  }
  void tell_parts(const char* verb, Argv parts) {
    if (parts.empty()) return;
    const std::string program =
        cluster_.serves_from_containers() ? cluster_.service->containers->engine : "systemctl";
    parts.insert(parts.begin(), {program, verb});
    here(std::move(parts));
  }
  void tell_reactor(const char* verb) {
    for (const Replica* replica : replicas_) {
      const std::string name = systemd_escaped(replica->resource);
      Argv command{"systemctl", verb, "drbd-services@" + name + ".target"};
      // Stopping a target does not wait for its units.
      if (verb == std::string_view("stop")) command.push_back("drbd-promote@" + name + ".service");
      here(std::move(command));
    }
  }

  // By the runbook, which knows what else holds the volume. It may demote the node as well.
  void stop_and_unmount(bool with_demotion) {
    Steps steps = leaving_steps(cluster_, node_, partner().node).value_or(Steps());
    const auto is_unmount = [this](const OperatorStep& step) {
      return std::ranges::any_of(
          replicas_, [&step](const Replica* one) { return unmounts(step, one->mount); });
    };
    const auto last = std::find_if(steps.rbegin(), steps.rend(), is_unmount);
    const bool is_usable = last != steps.rend();
    if (!with_demotion || !is_usable) steps.erase(last.base(), steps.end());
    if (!is_usable) tell_parts("stop", all_parts());
    for (Replica* replica : replicas_) {
      if (!replica->is_mounted)
        std::erase_if(steps,
                      [replica](const auto& step) { return unmounts(step, replica->mount); });
      else if (!is_usable)
        steps.insert(steps.begin(), {{}, node_, {"umount", replica->mount}});
      replica->is_mounted = false;
    }
    script_.add(steps);
  }

  void release() {
    // While writes are suspended, nothing that uses the volume can end. A pod cannot either, while
    // its node does not hear the API.
    const bool keeps_pods =
        cluster_.serves_from_pods() && member_.kubelet != Kubelet::fine && member_.is_mounted();
    if (member_.is_primary && (member_.is_suspended || keeps_pods))
      for (const Replica* replica : replicas_)
        here({"drbdadm", "secondary", "--force", replica->resource});
    if (!keeps_pods) stop_using_volume();
    for (Replica* replica : replicas_) {
      const bool is_done =
          keeps_pods || std::ranges::any_of(script_.commands.steps, [&](const auto& step) {
            return step.on == node_ && demotes(step, replica->resource);
          });
      if (!is_done) here({"drbdadm", "secondary", replica->resource});
      if (replica->state) replica->state->role = "Secondary";
    }
  }

  void stop_using_volume() {
    if (member_.manager == kReactor) return tell_reactor("stop");
    if (cluster_.serves_from_pods() && member_.service != Service::stopped) {
      if (is_followed_by(Act::serve)) script_.kubectl({"cordon", script_.in_kubernetes(node_)});
      on_pods("delete");
    }
    stop_and_unmount(true);
  }

  // A failover fences the other node off in Kubernetes, which a healthy one does not deserve.
  Result<Steps> runbook_to_here() const {
    const Member& other = partner();
    Argv away = script_.gone();
    const bool is_healthy = !contains(away, other.node) && other.kubelet == Kubelet::fine &&
                            other.is_reached_by_entry != false;
    const auto arriving =
        arriving_steps(cluster_, other.node, node_).and_then([&](const Steps& steps) {
          return steps_without(steps, cluster_, away);
        });
    away.insert(away.begin(), other.node);
    const auto failover = failover_steps(cluster_, away, node_);
    return (is_healthy && arriving) || !failover ? arriving : failover;
  }

  bool sends_users(const OperatorStep& step) const {
    const Member* const member = script_.state.find(step.on);
    return (member == nullptr || !member->has_copy) && !calls_kubectl(step);
  }

  void serve() {
    if (!member_.manager.empty()) return ask_manager();
    Result<Steps> steps = runbook_to_here();
    if (!steps) return serve_without_runbook(steps.error());
    for (const Replica* replica : replicas_)
      std::erase_if(*steps, [&](const OperatorStep& step) {
        const bool is_primary = replica->state && replica->state->role == "Primary";
        return (is_primary && promotes(step, replica->resource)) ||
               (replica->is_mounted && mounts(step, replica->mount)) ||
               (script_.state.users_sent_to == node_ && sends_users(step));
      });
    script_.add(*steps);
  }

  void serve_without_runbook(const Error& why) {
    for (const Replica* replica : replicas_) {
      if (!replica->state || replica->state->role != "Primary")
        here({"drbdadm", "primary", replica->resource});
      if (!replica->is_mounted && !replica->mount.empty() && !replica->device.empty())
        here({"mount", replica->device, replica->mount});
    }
    tell_parts("start", all_parts());
    on_pods("delete");
    script_.note({Msg::now_without_runbook, {why.what}});
  }

  void ask_manager() {
    if (member_.manager == kReactor) {
      tell_reactor("start");
    } else {
      here({"crm_resource", "--cleanup"});
      here({"crm_mon", "-1rf"});
    }
    if (script_.state.users_sent_to != node_) add_steps_that_send_users();
    script_.note({Msg::now_managed, {member_.manager}});
  }

  void add_steps_that_send_users() {
    for (const OperatorStep& step : runbook_to_here().value_or(Steps()))
      if (sends_users(step)) script_.add({step});
  }
  void send_users() {
    add_steps_that_send_users();
    if (script_.commands.steps.empty() && cluster_.has_web_service())
      script_.add({}, {"curl", "-v", cluster_.service->url});
  }

  // The scheduler knows nothing of DRBD, and may put the new pod where the volume is not.
  void restart_pods() {
    Argv others;
    for (const std::string& node : script_.state.pod_may_stray_to)
      if (node != node_) others.push_back(script_.in_kubernetes(node));
    script_.add_on_control(restart_pods_away_from(cluster_, others));
  }

  void restart() {
    if (cluster_.serves_from_pods()) return restart_pods();
    if (!member_.manager.empty() && member_.manager != kReactor) return ask_manager();
    tell_parts("restart", all_parts());
  }

  void show_log(const std::string& part) {
    if (cluster_.serves_from_pods()) {
      const Argv names = split(part, '/');
      script_.kubectl({"logs", "--previous", "--tail=100", "--namespace",
                       cluster_.service->pods->name_space, names.front(), "--container",
                       names.back()});
    } else if (cluster_.serves_from_containers()) {
      here({cluster_.service->containers->engine, "logs", "--tail=100", part});
    } else {
      here({"journalctl", "--no-pager", "--lines=100", "--unit", part});
    }
  }

  // A file that an earlier outage has moved aside is kept too.
  void move_aside(const Argv& files) {
    for (const std::string& file : files)
      here({"mv", "--backup=numbered", file, file + ".damaged"});
  }

  void remount(const std::string& mode) {
    for (const Replica* replica : replicas_)
      if (replica->is_mounted) here({"mount", "-o", "remount," + mode, replica->mount});
  }

  // Mounting replays the journal. `fsck -p` repairs only what is safe, and then exits with 1.
  void repair_volume() {
    if (member_.manager == kReactor) tell_reactor("stop");
    if (!member_.manager.empty()) return ask_manager();
    if (cluster_.serves_from_pods()) script_.add_on_control(stop_workloads(cluster_, {}));
    stop_and_unmount(false);
    for (const Replica* replica : replicas_)
      if (!replica->device.empty())
        here({"sh", "-c", "fsck -p \"$0\" || [ $? = 1 ]", replica->device});
    serve();
    if (cluster_.serves_from_pods() && !contains(script_.commands.steps, &OperatorStep::run,
                                                 start_workloads(cluster_, {}).back().run))
      script_.add_on_control(start_workloads(cluster_, {}));
  }

  void show_usage(const std::string& folder) {
    for (const Replica* replica : replicas_) {
      const std::string place = folder.empty() ? replica->mount : folder;
      here({"df", "--output=pcent,ipcent,target", place});
      here({"sh", "-c", "du -xh --max-depth=2 \"$0\" | sort -h | tail", place});
      if (!folder.empty()) return;
    }
  }

  void open_for_reading() {
    if (member_.is_mounted() && cluster_.serves_from_pods()) on_pods("delete");
    if (member_.is_mounted()) tell_parts("stop", all_parts());
    if (member_.volume >= Volume::full) remount("ro");
    for (const Replica* replica : replicas_)
      if (!replica->is_mounted && !replica->device.empty())
        here({"mount", "-o", "ro,X-mount.mkdir", replica->device, reading_place(*replica)});
  }

  void close_after_reading() {
    for (const Replica* replica : replicas_)
      here({"sh", "-c", "! mountpoint -q \"$0\" || umount \"$0\"", reading_place(*replica)});
  }

  Script& script_;
  const Cluster& cluster_;
  const Member& member_;
  const std::string& node_;
  const std::vector<Replica*> replicas_ = script_.on(node_);
};

}  // namespace

void add_service_commands(Script& script, const Action& action) {
  if (const Member* const member = script.state.find(action.node))
    ServiceCommands(script, *member).add(action);
}

}  // namespace ernstfall::outage
