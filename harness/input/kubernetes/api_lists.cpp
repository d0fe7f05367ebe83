// api_lists: each list is parsed when it is first needed.
#include "harness/input/kubernetes/api_lists.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// A node exporter mounts all of the host so, and loses a volume when the host unmounts it.
bool only_watches_host(const nlohmann::json& pod_spec, const nlohmann::json& volume) {
  if (json_text_at(volume, {"hostPath", "path"}) != "/") return false;
  for (const nlohmann::json& container : json_at(pod_spec, {"containers"}))
    for (const nlohmann::json& mount : json_at(container, {"volumeMounts"}))
      if (json_at(mount, {"name"}) == json_at(volume, {"name"}))
        return starts_with_any(json_text_at(mount, {"mountPropagation"}),
                               {"HostToContainer", "Bidirectional"});
  return false;
}

}  // namespace

Status ApiLists::check_list(const std::string& section) const {
  ERNSTFALL_CHECK(text(section));
  if (items(section).is_array()) return {};
  return fail(Errc::protocol, "the API's list of {} cannot be read", section);
}

const nlohmann::json& ApiLists::items(const std::string& section) const {
  if (!parsed_.contains(section)) {
    const Fact<std::string> list = text(section);
    parsed_[section] = list ? nlohmann::json::parse(*list, nullptr, false) : nlohmann::json();
  }
  return json_at(parsed_.at(section), {"items"});
}

const nlohmann::json& ApiLists::item(const std::string& section, const std::string& name_space,
                                     const std::string& name) const {
  static const nlohmann::json kNone;
  for (const nlohmann::json& one : items(section))
    if (object_name(one) == name && object_namespace(one) == name_space) return one;
  return kNone;
}

const nlohmann::json& ApiLists::bound_volume(const nlohmann::json& volume,
                                             const std::string& name_space) const {
  const std::string claim = json_text_at(volume, {"persistentVolumeClaim", "claimName"});
  return item("persistent-volumes", "",
              json_text_at(item("claims", name_space, claim), {"spec", "volumeName"}));
}

void ApiLists::add_storage(const nlohmann::json& pod_spec, const std::string& name_space,
                           PodStorage& storage) const {
  for (const nlohmann::json& volume : json_at(pod_spec, {"volumes"})) {
    if (only_watches_host(pod_spec, volume)) continue;
    const nlohmann::json& bound = bound_volume(volume, name_space);
    const nlohmann::json* source = bound.is_null() ? &volume : &json_at(bound, {"spec"});
    for (const char* kind : {"hostPath", "local"}) {
      const std::string path = json_text_at(*source, {kind, "path"});
      if (path.empty()) continue;
      add_once(storage.folders, path);
      if (bound.is_null() && !is_mounted_in(pod_spec, volume)) continue;
      const std::string type = json_text_at(*source, {kind, "type"});
      if (source->contains("local") || (!type.empty() && !type.ends_with("OrCreate")))
        add_once(storage.required, path);
    }
    if (const std::string handle = json_text_at(*source, {"csi", "volumeHandle"}); !handle.empty())
      add_once(storage.csi_volumes, handle);
  }
}

std::string object_name(const nlohmann::json& object) {
  return json_text_at(object, {"metadata", "name"});
}

std::string object_namespace(const nlohmann::json& object) {
  return json_text_at(object, {"metadata", "namespace"});
}

std::string qualified_name(const nlohmann::json& object) {
  return object_namespace(object) + "/" + object_name(object);
}

std::string label_selector(const nlohmann::json& labels) {
  std::vector<std::string> pairs;
  for (const auto& [key, value] : labels.items())
    if (const std::string text = json_text_at(value, {}); !text.empty())
      pairs.push_back(key + "=" + text);
  return join(pairs, ",");
}

}  // namespace ernstfall
