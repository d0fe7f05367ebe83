// pod_steps: where a pod follows its volume: the node that has it gets a label, and the scheduler puts the pod there.
#include <map>
#include <set>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// Calls `seen` for each change of that kind until users were served again.
template <typename Seen>
void for_each_change(const StepSearch& search, std::string_view kind, const Seen& seen) {
  const auto until = search.answered_at();
  for (const Event& event : search.run.history.events) {
    if (event.kind != kind) continue;
    if (until && event.at - kToldWithin > *until) return;
    seen(event.at, event.fields());
  }
}

// The last one before users were served again.
std::vector<Milestone> node_labelled(const StepSearch& search) {
  std::vector<Milestone> found;
  std::map<std::string, Json> known;  // node -> labels
  for_each_change(search, kinds::kKubernetesNode, [&](TimeNs at, const Json& change) {
    if (!change.contains("labels")) return;  // an older run
    const std::string node = change.value("node", "");
    const auto before = known.find(node);
    if (at >= search.effect && before != known.end())
      for (const auto& [label, value] : change["labels"].items())
        if (value.is_string() && before->second.value(label, Json()) != value)
          found = {told(step::kLabelled, at,
                        {Msg::proof_labelled, {node, label + "=" + value.get<std::string>()}},
                        node)};
    known[node] = change["labels"];
  });
  return found;
}

// The last one before users were served again.
std::vector<Milestone> pod_scheduled(const StepSearch& search) {
  std::vector<Milestone> found;
  std::set<std::string> placed;  // pods that have a node
  for_each_change(search, kinds::kKubernetesPod, [&](TimeNs at, const Json& pod) {
    const std::string node = pod.value("node", "");
    if (node.empty() || !pod.value("service", false)) return;
    if (placed.insert(pod.value("uid", "")).second && at >= search.effect)
      found = {
          told(step::kScheduled, at, {Msg::proof_scheduled, {pod.value("pod", ""), node}}, node)};
  });
  return found;
}

}  // namespace

const StepType step::kLabelled{
    .name = "labelled",
    .words = Msg::step_labelled,
    .waited_for = Msg::wait_label,
    .happened = node_labelled,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_label; },
};

const StepType step::kScheduled{
    .name = "scheduled",
    .words = Msg::step_scheduled,
    .waited_for = Msg::wait_scheduler,
    .happened = pod_scheduled,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_scheduler; },
};

}  // namespace ernstfall
