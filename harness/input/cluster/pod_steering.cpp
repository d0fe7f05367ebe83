// pod_steering: the steps of a runbook that bring pods to the node with their volume.
#include <iterator>

#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

class KubectlSteps {
 public:
  explicit KubectlSteps(std::string control) : control_(std::move(control)) {}

  void add(std::string name, Argv words, int attempts = 3) {
    words.insert(words.begin(), "kubectl");
    steps_.push_back(
        {std::move(name), control_, std::move(words), std::chrono::seconds(40), attempts});
  }
  void add_all(const std::vector<OperatorStep>& more) {
    steps_.insert(steps_.end(), more.begin(), more.end());
  }
  void set_cordon(Argv nodes, bool cordoned) {
    if (nodes.empty()) return;
    const std::string name = (cordoned ? "keep pods off " : "allow pods on ") + join(nodes, ", ");
    nodes.insert(nodes.begin(), cordoned ? "cordon" : "uncordon");
    add(name, nodes);
  }
  void on_pods(const std::string& name, const char* verb, const Workload& workload, Argv options,
               int attempts = 3) {
    if (workload.is_cron_job()) return;
    options.insert(options.begin(), {verb, "pod", "--namespace", workload.pods.name_space,
                                     "--selector", workload.pods.selector});
    add(name + (workload.name.empty() ? "" : " of " + workload.name), options, attempts);
  }
  // Without force the pod would stay until its silent node has ended it.
  void replace_pod(const Workload& workload, const std::string& lost_node) {
    on_pods("replace the pod", "delete", workload,
            {"--field-selector=spec.nodeName=" + lost_node, "--force", "--wait=false"});
  }
  // An attempt fails while the controller has not created the pod yet.
  void uncordon_when_scheduled(const Cluster& cluster, const Argv& nodes) {
    if (nodes.empty()) return;
    for (const Workload& workload : workloads_of(cluster))
      on_pods("wait for a node for the pod", "wait", workload,
              {"--field-selector=status.phase!=Failed,status.phase!=Succeeded",
               "--for=condition=PodScheduled", "--timeout=10s"},
              10);
    set_cordon(nodes, false);
  }
  OperatorStep& last() { return steps_.back(); }
  const std::vector<OperatorStep>& all() const { return steps_; }

 private:
  std::string control_;
  std::vector<OperatorStep> steps_;
};

}  // namespace

std::vector<OperatorStep> move_pods_to_standby(const Cluster& cluster, const std::string& control,
                                               const PodSteering& steering) {
  KubectlSteps steps(control);
  steps.set_cordon({steering.primary}, true);
  // An earlier failover has left the former Primary cordoned.
  steps.set_cordon({steering.standby}, false);
  steps.last().only_after_move = !steering.standby_is_cordoned;
  for (const Workload& helper : steering.helpers) steps.replace_pod(helper, steering.primary);
  steps.set_cordon(steering.other_nodes, true);
  for (const Workload& workload : workloads_of(cluster)) {
    // After an eviction, a new pod may already be stuck without the volume.
    if (!steering.follows_volume)
      steps.on_pods(
          "end any early pod", "delete", workload,
          {"--field-selector=spec.nodeName!=" + steering.primary, "--now", "--wait=false"});
    steps.replace_pod(workload, steering.primary);
  }
  steps.uncordon_when_scheduled(cluster, steering.other_nodes);
  return steps.all();
}

std::vector<OperatorStep> open_primary(const std::string& control, const PodSteering& steering) {
  KubectlSteps steps(control);
  steps.add("wait until " + steering.primary + " is Ready",
            {"wait", "--for=condition=Ready", "node/" + steering.primary, "--timeout=30s"}, 10);
  steps.set_cordon({steering.primary}, false);
  return steps.all();
}

std::vector<OperatorStep> close_other_nodes(const std::string& control,
                                            const PodSteering& steering) {
  Argv nodes = steering.other_nodes;
  if (!steering.follows_volume || steering.standby_is_cordoned) nodes.push_back(steering.standby);
  KubectlSteps steps(control);
  steps.set_cordon(nodes, true);
  return steps.all();
}

std::vector<OperatorStep> reopen_other_nodes(const Cluster& cluster, const std::string& control,
                                             const PodSteering& steering) {
  Argv nodes = steering.other_nodes;
  if (!steering.follows_volume && !steering.standby_is_cordoned) nodes.push_back(steering.standby);
  KubectlSteps steps(control);
  steps.uncordon_when_scheduled(cluster, nodes);
  return steps.all();
}

std::vector<OperatorStep> start_workloads_on_primary(const Cluster& cluster,
                                                     const std::string& control,
                                                     const PodSteering& steering) {
  std::vector<OperatorStep> steps = close_other_nodes(control, steering);
  std::ranges::move(start_workloads(cluster, control), std::back_inserter(steps));
  std::ranges::move(reopen_other_nodes(cluster, control, steering), std::back_inserter(steps));
  return steps;
}

std::vector<OperatorStep> restart_pods_away_from(const Cluster& cluster, const Argv& nodes) {
  const std::string control = "{control}";
  KubectlSteps steps(control);
  steps.add_all(stop_workloads(cluster, control));
  steps.set_cordon(nodes, true);
  steps.add_all(start_workloads(cluster, control));
  steps.uncordon_when_scheduled(cluster, nodes);
  return steps.all();
}

}  // namespace ernstfall
