// new_pod: a workload is recognised by its selector, which an upgrade cannot change.
#include "harness/input/kubernetes/new_pod.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

const Json& pod_template_in(const Json& object) {
  return json_at(object, {"kind"}) == "Pod" ? object : json_at(object, {"spec", "template"});
}

bool starts_pods(const Json& object) {
  const Json& containers = json_at(pod_template_in(object), {"spec", "containers"});
  return containers.is_array() && !containers.empty() &&
         std::all_of(containers.begin(), containers.end(),
                     [](const Json& one) { return !json_text_at(one, {"image"}).empty(); });
}

// 0: it is not this pod's.
std::size_t closeness_to_pod(const Json& object, const Json& pod) {
  if (!starts_pods(object)) return 0;
  if (json_at(object, {"kind"}) == "Pod")
    return json_at(object, {"metadata", "name"}) == json_at(pod, {"metadata", "name"}) ? 1 : 0;
  const Json& labels = json_at(object, {"spec", "selector", "matchLabels"});
  for (const auto& label : labels.items())
    if (json_at(pod, {"metadata", "labels", label.key().c_str()}) != label.value()) return 0;
  return labels.size();
}

}  // namespace

std::size_t workloads_in(const Json& objects) {
  return static_cast<std::size_t>(std::count_if(objects.begin(), objects.end(), starts_pods));
}

const Json& workload_in(const Json& objects, const Json& running) {
  static const Json kNone;
  const auto best =
      std::max_element(objects.begin(), objects.end(), [&running](const Json& a, const Json& b) {
        return closeness_to_pod(a, running) < closeness_to_pod(b, running);
      });
  return best == objects.end() || closeness_to_pod(*best, running) == 0 ? kNone : *best;
}

Result<Json> pod_in_manifest(const Json& objects, const Json& running) {
  const Json& best = workload_in(objects, running);
  if (best.is_null())
    return fail_with(Errc::unsupported,
                     {Msg::try_no_workload, {json_text_at(running, {"metadata", "name"})}});
  Json pod = running;
  pod["spec"] = pod_template_in(best)["spec"];
  pod["spec"]["nodeName"] = json_at(running, {"spec", "nodeName"});
  for (const char* part : {"labels", "annotations"})
    pod["metadata"][part] = json_at(pod_template_in(best), {"metadata", part});
  Json& volumes = pod["spec"]["volumes"];
  if (!volumes.is_array()) volumes = Json::array();
  for (const Json& claim : json_at(best, {"spec", "volumeClaimTemplates"})) {
    const std::string name = json_text_at(claim, {"metadata", "name"});
    volumes.push_back(
        {{"name", name},
         {"persistentVolumeClaim",
          {{"claimName", name + "-" + json_text_at(running, {"metadata", "name"})}}}});
  }
  return pod;
}

Result<std::size_t> upgraded_container(const Json& pod, const NewVersion& version) {
  const Json& containers = json_at(pod, {"spec", "containers"});
  if (version.target.empty() && (version.image.empty() || containers.size() == 1)) return 0;
  Argv names;
  for (const Json& container : containers) {
    if (version.target.empty()
            ? repository_of(text_of(container, "image")) == repository_of(version.image)
            : text_of(container, "name") == version.target)
      return names.size();
    names.push_back(text_of(container, "name"));
  }
  return fail_with(Errc::unsupported, {Msg::try_which_container, {join(names, ", ")}});
}

void replace_image(Json& pod, std::size_t container, const std::string& image) {
  const std::string before = text_of(pod["spec"]["containers"][container], "image");
  for (const char* list : {"initContainers", "containers"})
    for (Json& one : pod["spec"][list])
      if (text_of(one, "image") == before) one["image"] = image;
}

std::string pull_policy_of(const Json& container) {
  if (std::string policy = text_of(container, "imagePullPolicy"); !policy.empty()) return policy;
  const bool is_latest = full_image_name(text_of(container, "image")).ends_with(":latest");
  return is_latest ? "Always" : "IfNotPresent";
}

std::string repository_of(const std::string& image) {
  const std::string name = full_image_name(image);
  return name.substr(0, name.find_first_of(":@", name.rfind('/')));
}

}  // namespace ernstfall
