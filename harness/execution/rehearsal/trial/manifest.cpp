// manifest: a workload is recognised by its selector, which an upgrade cannot change.
#include "harness/execution/rehearsal/trial/manifest.h"

#include "harness/foundation/core/files.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/config/json_value.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxManifestBytes = 4U << 20U;

const json& template_of(const json& object) {
  return json_at(object, {"kind"}) == "Pod" ? object : json_at(object, {"spec", "template"});
}

bool starts_pods(const json& object) {
  const json& containers = json_at(template_of(object), {"spec", "containers"});
  return containers.is_array() && !containers.empty() &&
         std::all_of(containers.begin(), containers.end(),
                     [](const json& one) { return !json_text_at(one, {"image"}).empty(); });
}

// 0: it is not this pod's.
std::size_t closeness(const json& object, const json& pod) {
  if (!starts_pods(object)) return 0;
  if (json_at(object, {"kind"}) == "Pod")
    return json_at(object, {"metadata", "name"}) == json_at(pod, {"metadata", "name"}) ? 1 : 0;
  const json& labels = json_at(object, {"spec", "selector", "matchLabels"});
  for (const auto& label : labels.items())
    if (json_at(pod, {"metadata", "labels", label.key().c_str()}) != label.value()) return 0;
  return labels.size();
}

}  // namespace

std::size_t workloads_in(const json& objects) {
  return static_cast<std::size_t>(std::count_if(objects.begin(), objects.end(), starts_pods));
}

Result<json> read_manifest(const std::filesystem::path& file) {
  const auto text = read_file(file, kMaxManifestBytes);
  if (!text) return fail(Errc::usage, "{}", to_string(text.error()));
  ERNSTFALL_TRY(const json documents, json_of_documents(*text, file.string()));
  json objects = json::array();
  for (const json& document : documents) {
    if (!document.contains("items")) objects.push_back(document);
    for (const json& item : json_at(document, {"items"})) objects.push_back(item);
  }
  if (workloads_in(objects) == 0)
    return fail_at(Errc::usage, file.string(),
                   "expected a Deployment, StatefulSet or Pod whose containers have images, as "
                   "`helm template` prints it");
  return objects;
}

Result<json> pod_in_manifest(const json& objects, const json& running) {
  const auto best =
      std::max_element(objects.begin(), objects.end(), [&running](const json& a, const json& b) {
        return closeness(a, running) < closeness(b, running);
      });
  if (best == objects.end() || closeness(*best, running) == 0)
    return fail_with(Errc::unsupported,
                     {Msg::try_no_workload, {json_text_at(running, {"metadata", "name"})}});
  json pod = running;
  pod["spec"] = template_of(*best)["spec"];
  pod["spec"]["nodeName"] = json_at(running, {"spec", "nodeName"});
  for (const char* part : {"labels", "annotations"})
    pod["metadata"][part] = json_at(template_of(*best), {"metadata", part});
  json& volumes = pod["spec"]["volumes"];
  if (!volumes.is_array()) volumes = json::array();
  for (const json& claim : json_at(*best, {"spec", "volumeClaimTemplates"})) {
    const std::string name = json_text_at(claim, {"metadata", "name"});
    volumes.push_back(
        {{"name", name},
         {"persistentVolumeClaim",
          {{"claimName", name + "-" + json_text_at(running, {"metadata", "name"})}}}});
  }
  return pod;
}

}  // namespace ernstfall::trial
