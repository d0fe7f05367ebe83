// pods_runbook: stops and starts the pods that hold the volume, and whatever would undo that.
#include "harness/input/cluster/pods_runbook.h"

#include <iterator>

#include "embedded/cluster.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

namespace {

using std::chrono::seconds;

Argv set_suspend(const std::string& object, const std::string& name_space, bool suspended) {
  return {"kubectl",  "patch",
          object,     "--namespace",
          name_space, "--type=merge",
          "--patch",  fmt::format(R"({{"spec":{{"suspend":{}}}}})", suspended)};
}

// Empty for a manager that is not known.
Argv suspend_manager(const std::string& manager, bool suspended) {
  const std::vector<std::string> parts = split(manager, '/');
  if (parts.size() != 3) return {};
  const std::string& kind = parts[0];
  if (kind == "application")
    return {"kubectl",
            "annotate",
            "applications.argoproj.io/" + parts[2],
            "--namespace",
            parts[1],
            "--overwrite",
            std::string(kArgoSuspends) + (suspended ? "=true" : "-")};
  if (kind != "kustomization" && kind != "helmrelease") return {};
  Argv patch = set_suspend(fmt::format("{}s.{}.toolkit.fluxcd.io/{}", kind,
                                       kind == "helmrelease" ? "helm" : "kustomize", parts[2]),
                           parts[1], suspended);
  // A parent Kustomization reverts the fields of every other manager.
  patch.emplace_back("--field-manager=flux-client-side-apply");
  return patch;
}

void add_manager_steps(std::vector<OperatorStep>& steps, const Cluster& cluster,
                       const std::string& control, bool suspended) {
  for (const Workload& workload : cluster.workloads)
    if (const Argv run = suspend_manager(workload.managed_by, suspended);
        !run.empty() && !contains(steps, &OperatorStep::run, run))
      steps.push_back({(suspended ? "suspend " : "resume ") + workload.managed_by, control, run,
                       seconds(30), 3});
}

OperatorStep scale_step(const Workload& workload, const std::string& control, bool runs) {
  const bool by_labels = workload.name.empty();
  Argv run{"kubectl", "scale", by_labels ? "deployment,statefulset" : workload.name, "--namespace",
           workload.pods.name_space};
  if (by_labels) run.insert(run.end(), {"--selector", workload.pods.selector});
  run.push_back(fmt::format("--replicas={}", runs ? workload.replicas : 0));
  if (workload.is_cron_job()) run = set_suspend(workload.name, workload.pods.name_space, !runs);
  return {(runs ? "start " : "end ") + (by_labels ? "the pod" : workload.name), control, run,
          seconds(30), 3};
}

// Pods that were evicted, or rejected after a restart, stay listed however far one scales down.
OperatorStep wait_step(const Workload& workload, const std::string& control) {
  Argv run{"kubectl",
           "wait",
           "--for=delete",
           "pod",
           "--field-selector=status.phase!=Failed,status.phase!=Succeeded",
           "--namespace",
           workload.pods.name_space,
           "--selector",
           workload.pods.selector,
           "--timeout=60s"};
  if (!workload.is_cron_job())
    return {workload.name.empty() ? "wait for its end" : "wait for the end of " + workload.name,
            control, run, seconds(70), 3};
  run = {"sh", "-c", script_on_one_line(embedded::no_active_job_sh), workload.name,
         workload.pods.name_space};
  return {"wait for the last job of " + workload.name, control, run, seconds(30), 180};
}

}  // namespace

std::vector<Workload> workloads_of(const Cluster& cluster) {
  if (!cluster.workloads.empty() || !cluster.serves_from_pods()) return cluster.workloads;
  return {{"", *cluster.service->pods}};
}

bool can_be_suspended(const std::string& manager) {
  return !suspend_manager(manager, true).empty();
}

std::vector<OperatorStep> stop_workloads(const Cluster& cluster, const std::string& control) {
  std::vector<OperatorStep> steps;
  add_manager_steps(steps, cluster, control, true);
  std::vector<Workload> workloads = workloads_of(cluster);
  // A job finishes while users are still served, and the service ends before its database does.
  std::stable_partition(workloads.begin(), workloads.end(), std::mem_fn(&Workload::is_cron_job));
  for (const Workload& workload : workloads)
    steps.insert(steps.end(), {scale_step(workload, control, false), wait_step(workload, control)});
  return steps;
}

std::vector<OperatorStep> start_workloads(const Cluster& cluster, const std::string& control) {
  std::vector<OperatorStep> steps;
  for (const Workload& workload : workloads_of(cluster))
    steps.insert(steps.begin(), scale_step(workload, control, true));
  add_manager_steps(steps, cluster, control, false);
  return steps;
}

std::vector<OperatorStep> give_volume_back() {
  const std::string standby = "{standby}";
  const std::string primary = "{primary}";
  return {{"unmount", standby, {"systemctl", "stop", "{mount-unit}"}, seconds(30), 3},
          // The mount had started this unit, to which the promotion belongs.
          {"stop the promotion unit",
           standby,
           {"systemctl", "stop", "cloud-primary.service"},
           seconds(30),
           3},
          {"demote " + standby, standby, {"drbdadm", "secondary", "{resource}"}, seconds(20), 10},
          {"forget failed starts", primary, {"systemctl", "reset-failed"}, seconds(20), 3},
          {"promote " + primary, primary, {"drbdadm", "primary", "{resource}"}, seconds(20), 15}};
}

Runbook pods_runbook(const Cluster& cluster, const std::optional<PodSteering>& steering) {
  const std::string standby = "{standby}";
  const std::string primary = "{primary}";
  const std::string control = "{control}";
  Runbook runbook;
  runbook.steps = {
      // DRBD refuses while it does not know yet that the peer is gone: hence several attempts.
      {"promote " + standby, standby, {"drbdadm", "primary", "{resource}"}, seconds(20), 15},
      {"mount", standby, {"systemctl", "start", "{mount-unit}"}, seconds(30), 3}};
  if (steering) {
    std::ranges::move(move_pods_to_standby(cluster, control, *steering),
                      std::back_inserter(runbook.steps));
    runbook.restore = open_primary(control, *steering);
  }
  const auto add = [&runbook](const std::vector<OperatorStep>& steps) {
    std::copy(steps.begin(), steps.end(), std::back_inserter(runbook.restore));
  };
  add(stop_workloads(cluster, control));
  add(give_volume_back());
  add({{"mount on " + primary, primary, {"systemctl", "start", "{mount-unit}"}, seconds(60), 5}});
  add(steering ? start_workloads_on_primary(cluster, control, *steering)
               : start_workloads(cluster, control));
  return runbook;
}

std::vector<OperatorStep> restart_service(const Cluster& cluster) {
  // Deleting the pod would start its successor at once, and both would write to the volume.
  if (cluster.serves_from_pods()) return restart_pods_away_from(cluster, {});
  if (!cluster.service) return {};
  Argv restart{"systemctl", "restart", "{service}"};
  if (const auto& containers = cluster.service->containers) {
    restart = containers->names;
    restart.insert(restart.begin(), {containers->engine, "restart"});
  } else if (cluster.service->units.empty()) {
    return {};
  }
  return {{"restart the service", "{service-node}", restart, seconds(120), 1}};
}

bool has_runbook(const Cluster& cluster) {
  return cluster.runbook && !cluster.runbook->steps.empty();
}

Runbook runbook_of(const Cluster& cluster) {
  if (has_runbook(cluster)) return *cluster.runbook;
  const bool only_pods = cluster.serves_from_pods() && cluster.service->units.empty();
  return only_pods ? pods_runbook(cluster) : usual_runbook();
}

}  // namespace ernstfall
