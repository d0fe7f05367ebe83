// kubernetes_steps: when a node became NotReady, and when pods were told to end and ran again. The
// API and the processes prove these; the journals of K3s say less, in words that change with each version.
#include <algorithm>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/pod_runs.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// The first change after the effect that `wanted` accepts. A newly opened watch may report old
// state.
template <typename Wanted>
std::optional<std::pair<TimeNs, Json>> first_change(const StepSearch& search, std::string_view kind,
                                                    const Wanted& wanted) {
  for (const Event& event : search.run.history.events) {
    if (event.kind != kind || event.at < search.effect) continue;
    if (Json change = event.fields(); wanted(change)) return std::pair{event.at, std::move(change)};
  }
  return std::nullopt;
}

}  // namespace

Milestone told(const StepType& type, TimeNs at, Text proof, const std::string& node) {
  return {&type, at, at - kToldWithin, at, std::move(proof), node};
}

bool lost_its_api(const StepSearch& search) {
  const History& history = search.run.history;
  const auto& faults = search.run.facts.faults;
  return std::ranges::any_of(history.sources, [&](const Source& source) {
    return source.kind == "k8s.api" && std::ranges::any_of(faults, [&](const FaultFacts& fault) {
             return fault.node == source.node && loses_memory(fault.node_fate);
           });
  });
}

std::optional<Milestone> node_not_ready(const StepSearch& search) {
  const auto found = first_change(search, kinds::kKubernetesNode, [](const Json& node) {
    return !node.value("again", false) &&
           (node.value("ready", "True") != "True" || node.value("gone", false));
  });
  if (!found) return std::nullopt;
  const std::string node = found->second.value("node", "");
  return told(step::kKubernetes, found->first, {Msg::proof_not_ready, {node}}, node);
}

FoundStep nodes_ready_again(const StepSearch& search) {
  const NodesReady ready = nodes_ready(search.run.history, search.effect);
  if (ready.kept) return {std::nullopt, Msg::gap_redundancy_kept};
  if (!ready.missing.empty()) return {std::nullopt, Msg::gap_not_seen_before_end};
  if (!ready.back) return {std::nullopt, Msg::gap_api_silent};
  const auto& [node, lower, at] = *ready.back;
  return {Milestone{&step::kRedundant, at, lower, at, {Msg::proof_ready_again, {node}}, node}, {}};
}

std::optional<Milestone> pod_told_to_end(const StepSearch& search) {
  // Then it is the fault itself, not a recovery step.
  for (const FaultFacts& fault : search.run.facts.faults)
    if (fault.traits.has(FaultTrait::pods_deleted)) return std::nullopt;
  const auto found = first_change(search, kinds::kKubernetesPod, [](const Json& pod) {
    return pod.value("leaving", false) && pod.value("service", false);
  });
  if (!found) return std::nullopt;
  // After its kubelet has thrown a pod out, nobody waits for an eviction. One that obeyed SIGTERM
  // counts as Succeeded.
  const auto failed = first_change(search, kinds::kKubernetesPod, [](const Json& pod) {
    const std::string phase = pod.value("phase", "");
    return pod.value("service", false) && (phase == "Failed" || phase == "Succeeded");
  });
  if (failed && failed->first < found->first) return std::nullopt;
  // An evicted pod stays in the API until its kubelet has ended it, and is no longer Running then.
  const auto gone = first_change(search, kinds::kKubernetesPod, [&found](const Json& pod) {
    return pod.value("gone", false) && pod.value("uid", "") == found->second.value("uid", "");
  });
  const bool forced = gone && gone->first - found->first < kToldWithin &&
                      gone->second.value("phase", "") == "Running";
  return told(
      step::kEvicted, found->first,
      {forced ? Msg::proof_pod_forced : Msg::proof_pod_leaves, {found->second.value("pod", "")}},
      found->second.value("node", ""));
}

std::optional<Milestone> pod_runs(const StepSearch& search, TimeNs after,
                                  std::optional<TimeNs> until) {
  std::optional<Milestone> last;
  for (const PodRun& run : service_pod_runs(search.run.history, search.run.facts).runs) {
    if (run.begin < after || (until && run.begin - kToldWithin > *until)) continue;
    // A container in a node's first report may have been running for a long time.
    const auto placed =
        search.run.whole.times.place(run.node, run.node_ns, run.begin - kToldWithin, run.begin);
    last = told(step::kStarted, run.begin, {Msg::proof_pod_runs, {run.pod, run.node}}, run.node);
    if (placed) last->upper = last->at = placed->upper;
    if (until) last->upper = last->at = std::min(last->upper, *until);
    last->lower = std::min(last->lower, last->at);
  }
  return last;
}

}  // namespace ernstfall
