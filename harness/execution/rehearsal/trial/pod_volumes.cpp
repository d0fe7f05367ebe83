// pod_volumes: the Primary says what a path or claim stands for, and the standby sets it up.
#include "harness/execution/rehearsal/trial/pod_volumes.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/trial/container.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr std::array kSettingKinds{"configMap", "secret", "projected", "downwardAPI"};
constexpr std::array kStorageKinds{"hostPath", "persistentVolumeClaim", "emptyDir", "ephemeral"};

bool has_any_key(const json& volume, std::span<const char* const> keys) {
  return std::ranges::any_of(keys, [&volume](const char* key) { return volume.contains(key); });
}

// Each function returns the volume's name on the standby.
struct VolumeMaker {
  const Site& site;
  const Pod& pod;
  std::optional<std::int64_t> former_group;
  const std::string& mount = site.cluster.drbd->mount;

  Result<std::string> attach(const Argv& describe, const std::string& type,
                             const std::string& new_group = {}) const {
    ERNSTFALL_TRY(const Argv source, site.primary(embedded::trial_containers_sh, describe));
    std::string name = sha256_hex(describe.back());
    ERNSTFALL_CHECK(site.copy(embedded::trial_containers_sh,
                              {"attach_volume", mount, name, join(source, ""), type, new_group}));
    return name;
  }

  Result<std::string> fill(const std::string& name, const Argv& files) const {
    const auto group = fs_group_of(pod.object);
    ERNSTFALL_CHECK(
        site.copy(embedded::trial_containers_sh,
                  with_more({"fill_volume", name, group ? std::to_string(*group) : ""}, files)));
    return name;
  }

  Result<std::string> host_path(const json& holder) const {
    return attach({"describe_sources", mount, json_text_at(holder, {"hostPath", "path"})},
                  json_text_at(holder, {"hostPath", "type"}));
  }

  Result<std::string> claim(const std::string& name) const {
    ERNSTFALL_TRY(const json object, pod.find("PersistentVolumeClaim", name));
    if (object.is_null())
      return fail_with(Errc::corrupt, {Msg::try_no_object, {"PersistentVolumeClaim", name}});
    const std::string bound = json_text_at(object, {"spec", "volumeName"});
    if (bound.empty()) return fill("new-" + sha256_hex(name), {});
    ERNSTFALL_TRY(const json volume, pod.find("PersistentVolume", bound));
    if (json_at(volume, {"spec"}).contains("hostPath")) return host_path(volume["spec"]);
    // The kubelet gives a local or CSI volume to the pod's fsGroup, and has done so for the former one.
    const json& spec = json_at(volume, {"spec"});
    const auto group = fs_group_of(pod.object);
    const bool regroups =
        group && group != former_group && (spec.contains("local") || spec.contains("csi"));
    return attach({"describe_claim", mount, json_text_at(pod.object, {"metadata", "uid"}), bound},
                  "Directory", regroups ? std::to_string(*group) : "");
  }

  Result<std::string> make(const json& volume, const std::string& suffix) const {
    if (volume.contains("hostPath")) return host_path(volume);
    if (volume.contains("persistentVolumeClaim"))
      return claim(json_text_at(volume, {"persistentVolumeClaim", "claimName"}));
    if (!has_any_key(volume, kSettingKinds)) return fill("empty" + suffix, {});
    ERNSTFALL_TRY(const Argv files, files_of(pod, volume));
    return fill(kReadOnlyVolume + suffix, files);
  }
};

}  // namespace

std::optional<std::int64_t> fs_group_of(const json& pod) {
  return json_integer_at(pod, {"spec", "securityContext", "fsGroup"});
}

Argv volumes_left_empty(const json& pod) {
  Argv names;
  // A volume with nothing but a name is an empty folder anyway.
  for (const json& volume : json_at(pod, {"spec", "volumes"}))
    if (is_mounted_in(json_at(pod, {"spec"}), volume) && volume.size() > 1 &&
        !has_any_key(volume, kSettingKinds) && !has_any_key(volume, kStorageKinds))
      names.push_back(json_text_at(volume, {"name"}));
  return names;
}

Result<Settings> make_volumes(const Site& site, const Pod& pod, int round,
                              std::optional<std::int64_t> former_group) {
  const VolumeMaker maker{site, pod, former_group};
  Settings names;
  for (const json& volume : json_at(pod.object, {"spec", "volumes"})) {
    if (!is_mounted_in(json_at(pod.object, {"spec"}), volume)) continue;
    ERNSTFALL_TRY(const std::string name,
                  maker.make(volume, fmt::format("-{}-{}", round, names.size())));
    names[json_text_at(volume, {"name"})] = name;
  }
  return names;
}

}  // namespace ernstfall::trial
