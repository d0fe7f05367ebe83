// pod_states: a pod that could not be created counts as a waiting one, until its owner has another.
#include "harness/execution/path/pod_states.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

void take_warning(PodState& pod, const Json& fields, TimeNs at) {
  if (fields.contains("owner")) {
    pod.owner = text_of(fields, "owner");
    pod.name = text_of(fields, "namespace") + "/";
    if (pod.since == 0) pod.since = at;
  } else if (!pod.name.empty() && !pod.is_pending) {
    return;
  }
  pod.reason = text_of(fields, "reason");
  pod.message = text_of(fields, "message");
  pod.reason_is_warning = true;
}

void take_status(PodState& pod, const Json& fields, TimeNs at) {
  if (pod.name.empty() || pod.node != text_of(fields, "node")) pod.since = at;
  const std::string phase = text_of(fields, "phase");
  pod.name = text_of(fields, "pod");
  pod.owner = text_of(fields, "owner");
  pod.node = text_of(fields, "node");
  pod.is_service = flag_of(fields, "service");
  pod.is_pending = phase == "Pending";
  pod.has_ended = flag_of(fields, "leaving") || phase == "Failed" || phase == "Succeeded";
  pod.is_ready = flag_of(fields, "ready") && !pod.has_ended;
  if (pod.reason_is_warning && pod.is_pending && !fields.contains("reason")) return;
  pod.reason = text_of(fields, "reason");
  pod.message = text_of(fields, "message");
  pod.reason_is_warning = false;
}

}  // namespace

bool PodState::belongs_to(const Hop& hop) const {
  if (!hop.has_pods()) return false;
  if (hop.kind == HopKind::pod && is_service) return true;
  const std::string prefix = hop.workload.pods.name_space + "/";
  // Runs of release 1.1.0 did not record the owner.
  if (owner.empty())
    return hop.kind != HopKind::pod &&
           name.starts_with(prefix + split(hop.workload.name, '/').back());
  return owner == hop.workload.name && name.starts_with(prefix);
}

bool PodState::is_stuck() const {
  return is_waiting() &&
         (lacks_image() || reason == "Unschedulable" || reason == "CreateContainerConfigError");
}

Text PodState::reason_text() const {
  return message.empty() ? Text(reason) : labelled(reason, message);
}

std::string PodStates::take(const Event& event) {
  if (event.kind != kinds::kKubernetesPod && event.kind != kinds::kKubernetesWarning) return {};
  const Json fields = Json::parse(event.text, nullptr, false);
  std::string uid = text_of(fields, "uid");
  if (event.kind == kinds::kKubernetesWarning) {
    take_warning(pods_[uid], fields, event.at);
    return uid;
  }
  if (!pods_.contains(uid))
    std::erase_if(pods_, [&fields](const auto& one) {
      return one.second.name.ends_with('/') && one.second.owner == text_of(fields, "owner") &&
             text_of(fields, "pod").starts_with(one.second.name);
    });
  take_status(pods_[uid], fields, event.at);
  if (flag_of(fields, "gone")) pods_.erase(uid);
  return uid;
}

}  // namespace ernstfall
