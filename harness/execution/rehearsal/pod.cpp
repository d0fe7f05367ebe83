// pod: builds the configuration anew from the parts that are known to stay inside a container.
#include "harness/execution/rehearsal/pod.h"

#include <set>

#include "embedded/rehearsal.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

using nlohmann::json;

json only_members(const json& object, std::initializer_list<const char*> names) {
  json kept = json::object();
  for (const char* name : names)
    if (object.contains(name)) kept[name] = object[name];
  return kept;
}

bool is_privileged(const json& config) {
  const json& granted = json_at(config, {"process", "capabilities", "bounding"});
  return !json_at(config, {"linux", "devices"}).empty() ||
         std::any_of(granted.begin(), granted.end(), [](const json& name) {
           return name == "CAP_SYS_ADMIN" || name == "CAP_NET_ADMIN" || name == "CAP_SYS_MODULE" ||
                  name == "CAP_SYS_RAWIO";
         });
}

// For a volume that the image declares and the pod does not mount, containerd fills a folder per container.
bool is_volume_of_image(const json& mount) {
  return matches_glob("*/io.containerd.*cri*/containers/*/volumes/*",
                      json_text_at(mount, {"source"}));
}

Argv secret_values(const json& environment) {
  Argv values;
  for (const json& entry : environment) {
    const std::string variable = json_text_at(entry, {});
    const std::string name = lower_case(variable.substr(0, variable.find('=')));
    for (const char* pattern : {"*pass*", "*secret*", "*token*", "*key*"})
      if (matches_glob(pattern, name)) values.push_back(variable.substr(variable.find('=') + 1));
  }
  return values;
}

// As containerd would describe it, with the engine's name before that of the image.
Result<Argv> engine_configs(const NodeCall& primary, const ServiceContainers& containers) {
  ERNSTFALL_TRY(const Argv said, primary(embedded::pod_sh, {"engine_config", containers.engine,
                                                            containers.names.front()}));
  json config = json::parse(said.size() == 2 ? said[1] : "", nullptr, false);
  if (!config.is_object())
    return fail(Errc::protocol, "{} does not describe the container", containers.engine);
  config["annotations"] = {{"io.kubernetes.cri.image-name", containers.engine + " " + said[0]}};
  return Argv{dump_json(config)};
}

Result<Argv> running_configs(const NodeCall& primary, const std::string& node,
                             const ServiceConfig& service) {
  if (service.containers) return engine_configs(primary, *service.containers);
  if (!service.pods) return Argv();
  return primary(embedded::pod_sh,
                 {"container_configs", node, service.pods->name_space, service.pods->selector});
}

}  // namespace

Result<json> inspected(const Result<Argv>& said) {
  ERNSTFALL_TRY(const json list, as_json(said));
  if (!list.is_array() || list.size() != 1)
    return fail(Errc::protocol, "`inspect` does not describe exactly one object");
  return list.front();
}

Text differing_image(const NodeCall& primary, const NodeCall& standby,
                     const std::vector<ConfinedContainer>& containers) {
  for (const ConfinedContainer& container : containers) {
    const Argv call{"image_identity", container.image};
    const Argv here = primary(embedded::pod_sh, call).value_or(Argv());
    const Argv there = standby(embedded::pod_sh, call).value_or(Argv());
    if (!here.empty() && !there.empty() && here != there)
      return {Msg::reh_other_image, {words_of(container.image).back()}};
  }
  return {};
}

json writable_image_volume() {
  return {{"type", "tmpfs"},
          {"source", "tmpfs"},
          {"options", json::array({"tmpcopyup", "mode=1777", "size=64m"})}};
}

std::size_t other_claims(const std::vector<ConfinedContainer>& containers) {
  std::set<std::string_view> claims;
  for (const ConfinedContainer& container : containers)
    for (const std::string& source : container.sources)
      if (source.starts_with("claim ")) claims.insert(source);
  return claims.size();
}

Result<ConfinedContainer> confine_container(const std::string& config, const std::string& mark,
                                            std::size_t number) {
  const json real = json::parse(config, nullptr, false);
  ConfinedContainer container;
  container.number = number;
  container.image = json_text_at(real, {"annotations", "io.kubernetes.cri.image-name"});
  if (container.image.empty()) return fail(Errc::protocol, "containerd names no image");
  if (container.image.find(' ') == std::string::npos)
    container.image = full_image_name(container.image);
  if (is_privileged(real)) return fail_with(Errc::unsupported, Msg::reh_privileged);
  container.secrets = secret_values(json_at(real, {"process", "env"}));

  json own = only_members(real, {"ociVersion"});
  own["root"] = only_members(json_at(real, {"root"}), {"readonly"});
  own["root"]["path"] = "rootfs";
  own["process"] =
      only_members(json_at(real, {"process"}),
                   {"user", "args", "env", "cwd", "rlimits", "capabilities", "noNewPrivileges"});
  if (json& env = own["process"]["env"]; env.is_array()) env.push_back(kWithoutIngress);
  json& kernel = own["linux"];
  kernel = only_members(json_at(real, {"linux"}), {"maskedPaths", "readonlyPaths", "seccomp"});
  kernel["resources"] = only_members(json_at(real, {"linux", "resources"}), {"memory"});
  kernel["cgroupsPath"] = fmt::format("/{}-{}", mark, number);
  kernel["namespaces"].push_back({{"type", "network"}, {"path", "/run/" + mark + "/net"}});
  for (const char* type : {"pid", "ipc", "uts", "mount"})
    kernel["namespaces"].push_back({{"type", type}});
  for (json mount : json_at(real, {"mounts"})) {
    if (json_text_at(mount, {"destination"}).ends_with("kubernetes.io/serviceaccount")) continue;
    // A database keeps much there, and none of it outlasts the pod.
    if (json_at(mount, {"destination"}) == "/dev/shm")
      mount.update({{"type", "tmpfs"},
                    {"source", "shm"},
                    {"options", Argv{"nosuid", "nodev", "mode=1777"}}});
    if (is_volume_of_image(mount)) {
      // A new container finds the image's own files there, and may write.
      if (json_at(real, {"root", "readonly"}) != true) continue;
      mount.update(writable_image_volume());
    }
    if (const std::string source = json_text_at(mount, {"source"}); source.starts_with('/')) {
      mount["source"] = fmt::format("mounts/{}", container.sources.size());
      container.sources.push_back(source);
    }
    own["mounts"].push_back(std::move(mount));
  }
  container.config = dump_json(own);
  return container;
}

Result<std::vector<ConfinedContainer>> read_pod(const NodeCall& primary, const std::string& node,
                                                const Cluster& cluster, const std::string& mark,
                                                std::size_t first_number) {
  ERNSTFALL_TRY(const Argv configs,
                running_configs(primary, node, cluster.service.value_or(ServiceConfig())));
  std::vector<ConfinedContainer> containers;
  for (const std::string& config : configs) {
    ERNSTFALL_TRY(ConfinedContainer container,
                  confine_container(config, mark, first_number + containers.size()));
    ERNSTFALL_TRY(container.sources,
                  primary(embedded::pod_sh,
                          with_more({"describe_sources", cluster.drbd->mount}, container.sources)));
    containers.push_back(std::move(container));
  }
  return containers;
}

}  // namespace ernstfall
