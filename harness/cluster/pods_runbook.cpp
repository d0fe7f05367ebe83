// pods_runbook: promote and mount; the pod follows. To go back it has to end first.
#include "harness/cluster/pods_runbook.h"

#include <iterator>

namespace ernstfall {

using std::chrono::seconds;

std::vector<OperatorStep> scale_pods(const PodSelection& pods, const std::string& control,
                                     int replicas) {
  const Argv which{"--namespace", pods.name_space, "--selector", pods.selector};
  const auto kubectl = [&which](Argv words, const std::string& last) {
    words.insert(words.begin(), "kubectl");
    words.insert(words.end(), which.begin(), which.end());
    words.push_back(last);
    return words;
  };
  std::vector<OperatorStep> steps{
      {replicas == 0 ? "end the pod" : "start the pod", control,
       kubectl({"scale", "deployment,statefulset"}, fmt::format("--replicas={}", replicas)),
       seconds(30), 3}};
  // Pods that were evicted, or rejected after a restart, stay listed however far one scales down.
  if (replicas == 0)
    steps.push_back({"wait for its end", control,
                     kubectl({"wait", "--for=delete", "pod",
                              "--field-selector=status.phase!=Failed,status.phase!=Succeeded"},
                             "--timeout=60s"),
                     seconds(70), 3});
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

Runbook pods_runbook(const PodSelection& pods) {
  const std::string standby = "{standby}";
  const std::string primary = "{primary}";
  const std::string control = "{control}";
  Runbook runbook;
  runbook.steps = {
      // DRBD refuses while it does not know yet that the peer is gone: hence several attempts.
      {"promote " + standby, standby, {"drbdadm", "primary", "{resource}"}, seconds(20), 15},
      {"mount", standby, {"systemctl", "start", "{mount-unit}"}, seconds(30), 3}};
  runbook.restore = scale_pods(pods, control, 0);
  const auto add = [&runbook](const std::vector<OperatorStep>& steps) {
    std::copy(steps.begin(), steps.end(), std::back_inserter(runbook.restore));
  };
  add(give_volume_back());
  add({{"mount on " + primary, primary, {"systemctl", "start", "{mount-unit}"}, seconds(60), 5}});
  add(scale_pods(pods, control, 1));
  return runbook;
}

std::vector<OperatorStep> restart_service(const ServiceConfig& service) {
  // Deleting the pod would start its successor at once, and both would write to the volume.
  if (service.pods) {
    const PodSelection pods{"{namespace}", "{pods}"};
    std::vector<OperatorStep> steps = scale_pods(pods, "{control}", 0);
    steps.push_back(scale_pods(pods, "{control}", 1).front());
    return steps;
  }
  if (service.units.empty()) return {};
  return {{"restart the service",
           "{service-node}",
           {"systemctl", "restart", "{service}"},
           seconds(120),
           1}};
}

bool has_runbook(const Cluster& cluster) {
  return cluster.runbook && !cluster.runbook->steps.empty();
}

Runbook runbook_of(const Cluster& cluster) {
  if (has_runbook(cluster)) return *cluster.runbook;
  const bool only_pods = cluster.serves_from_pods() && cluster.service->units.empty();
  return only_pods ? pods_runbook(*cluster.service->pods) : usual_runbook();
}

}  // namespace ernstfall
