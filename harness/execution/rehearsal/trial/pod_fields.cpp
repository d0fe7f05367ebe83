// pod_fields: a field that is in no list here counts as not tried, so a new one of Kubernetes cannot pass unseen.
#include "harness/execution/rehearsal/trial/pod_fields.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

// In these paths a list has no index, and a container's fields stand without "containers.".
constexpr const char* kHonouredFields =
    "containers initContainers volumes terminationGracePeriodSeconds name image imagePullPolicy "
    "command args workingDir env.name env.value env.valueFrom.configMapKeyRef "
    "env.valueFrom.secretKeyRef env.valueFrom.fieldRef envFrom restartPolicy user "
    "resources.limits.memory volumeMounts.name volumeMounts.mountPath volumeMounts.readOnly "
    "volumeMounts.subPath volumeMounts.subPathExpr securityContext.runAsUser "
    "securityContext.runAsGroup securityContext.runAsNonRoot securityContext.fsGroup "
    "securityContext.supplementalGroups securityContext.capabilities securityContext.privileged "
    "securityContext.readOnlyRootFilesystem securityContext.allowPrivilegeEscalation "
    "*Probe.exec *Probe.tcpSocket.port *Probe.httpGet.path *Probe.httpGet.port "
    "*Probe.httpGet.scheme *Probe.httpGet.httpHeaders *Probe.initialDelaySeconds "
    "*Probe.periodSeconds *Probe.timeoutSeconds *Probe.failureThreshold";
constexpr const char* kHarmlessFields =
    "nodeName ports.name ports.containerPort ports.protocol terminationMessagePath "
    "terminationMessagePolicy stdin stdinOnce tty resizePolicy preemptionPolicy priority "
    "ephemeralContainers *Probe.successThreshold *Probe.terminationGracePeriodSeconds "
    "securityContext.fsGroupChangePolicy";
// These can slow or stop a new version even if the old one lives with them.
constexpr const char* kNeverProvenFields =
    "lifecycle *Probe.grpc *Probe.*.host resources.limits.cpu resources.limits.ephemeral-storage "
    "env.valueFrom.resourceFieldRef activeDeadlineSeconds";

bool is_listed(const char* list, const std::string& path) {
  return std::ranges::any_of(
      words_of(list), [&path](const std::string& pattern) { return matches_glob(pattern, path); });
}

bool has_listed_parts(const std::string& path) {
  return path.ends_with("Probe") || path.ends_with("Probe.httpGet") ||
         path.ends_with("Probe.tcpSocket") ||
         contains(Argv{"env", "env.valueFrom", "resources", "resources.limits", "volumeMounts",
                       "securityContext", "ports"},
                  path);
}

using FieldValues = std::map<std::string, std::vector<json>>;

void collect_other_fields(const json& value, const std::string& path, FieldValues& found) {
  if (value.empty() || is_listed(kHonouredFields, path) || is_listed(kHarmlessFields, path)) return;
  if (value.is_array()) {
    for (const json& item : value) collect_other_fields(item, path, found);
  } else if (value.is_object() && (path.empty() || has_listed_parts(path))) {
    for (const auto& member : value.items())
      collect_other_fields(member.value(), path.empty() ? member.key() : path + "." + member.key(),
                           found);
  } else {
    found[path].push_back(value);
  }
}

FieldValues other_fields(const json& pod) {
  FieldValues found;
  collect_other_fields(json_at(pod, {"spec"}), "", found);
  for (const json* container : all_containers(pod)) collect_other_fields(*container, "", found);
  return found;
}

}  // namespace

Argv untried_fields(const json& pod, const json& running) {
  FieldValues proven = other_fields(running);
  Argv paths;
  for (const auto& [path, values] : other_fields(pod)) {
    const std::vector<json>& before = proven[path];
    const bool is_unchanged =
        std::ranges::all_of(values, [&before](const json& one) { return contains(before, one); });
    if (!is_unchanged || is_listed(kNeverProvenFields, path)) paths.push_back(path);
  }
  return paths;
}

}  // namespace ernstfall::trial
