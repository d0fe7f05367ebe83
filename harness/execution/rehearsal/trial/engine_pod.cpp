// engine_pod: translates the fields of `inspect` into those of a pod.
#include "harness/execution/rehearsal/trial/engine_pod.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/pod.h"
#include "harness/execution/rehearsal/trial/pod_settings.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

// Podman 4 prints the entrypoint as one text, so it is taken from the whole command line.
void take_command(const json& container, const json& defaults, json& spec) {
  const json& config = json_at(container, {"Config"});
  const Argv arguments = texts_of(config, "Cmd");
  Argv entrypoint = texts_of(config, "Entrypoint");
  if (const std::string text = text_of(config, "Entrypoint"); !text.empty()) {
    entrypoint = texts_of(container, "Args");
    entrypoint.insert(entrypoint.begin(), text_of(container, "Path"));
    while (entrypoint.size() > 1 && join(entrypoint, " ") != text) entrypoint.pop_back();
  }
  const bool is_own = entrypoint != texts_of(defaults, "Entrypoint");
  if (is_own) {
    entrypoint.insert(entrypoint.end(), arguments.begin(), arguments.end());
    spec["command"] = pluck(entrypoint, with_plain_dollars);
  } else if (arguments != texts_of(defaults, "Cmd")) {
    spec["args"] = pluck(arguments, with_plain_dollars);
  }
}

json security_of(const json& host) {
  const auto capabilities = [&host](const char* key) {
    return pluck(texts_of(host, key), [](const std::string& name) {
      return name.starts_with("CAP_") ? name.substr(4) : name;
    });
  };
  return {{"privileged", flag_of(host, "Privileged")},
          {"readOnlyRootFilesystem", flag_of(host, "ReadonlyRootfs")},
          {"capabilities", {{"add", capabilities("CapAdd")}, {"drop", capabilities("CapDrop")}}}};
}

json take_volumes(const json& container, json& spec) {
  json volumes = json::array();
  const auto add = [&](const std::string& path, const std::string& source, bool read_only) {
    const std::string name = std::to_string(volumes.size());
    volumes.push_back({{"name", name}});
    if (source.starts_with('/')) volumes.back()["hostPath"] = {{"path", source}};
    spec["volumeMounts"].push_back({{"name", name}, {"mountPath", path}, {"readOnly", read_only}});
  };
  for (const json& mount : objects_of(container, "Mounts"))
    add(text_of(mount, "Destination"), text_of(mount, "Source"), !flag_of(mount, "RW"));
  for (const auto& tmpfs : json_at(container, {"HostConfig", "Tmpfs"}).items())
    add(tmpfs.key(), "", false);
  return volumes;
}

}  // namespace

json pod_of_container(const json& container, const json& image) {
  constexpr int kEngineStopSeconds = 10;
  const json& config = json_at(container, {"Config"});
  const json& defaults = json_at(image, {"Config"});
  json spec{{"name", split(text_of(container, "Name"), '/').back()},
            {"image", text_of(config, "Image")},
            {"securityContext", security_of(json_at(container, {"HostConfig"}))}};
  take_command(container, defaults, spec);
  for (const std::string& entry : texts_of(config, "Env"))
    if (const std::size_t at = entry.find('=');
        at != std::string::npos && !contains(texts_of(defaults, "Env"), entry))
      spec["env"].push_back(
          {{"name", entry.substr(0, at)}, {"value", with_plain_dollars(entry.substr(at + 1))}});
  for (const auto& [own, in_pod] : {std::pair{"WorkingDir", "workingDir"}, {"User", "user"}})
    if (text_of(config, own) != text_of(defaults, own)) spec[in_pod] = text_of(config, own);
  if (const auto bytes = json_integer_at(container, {"HostConfig", "Memory"}).value_or(0);
      bytes > 0)
    spec["resources"]["limits"]["memory"] = std::to_string(bytes);
  const json volumes = take_volumes(container, spec);
  return {{"metadata", {{"name", text_of(config, "Hostname")}}},
          {"spec",
           {{"containers", json::array({spec})},
            {"volumes", volumes},
            {"terminationGracePeriodSeconds",
             json_integer_at(config, {"StopTimeout"}).value_or(kEngineStopSeconds)}}}};
}

Result<json> read_container_as_pod(const NodeCall& primary, const ServiceContainers& containers) {
  const auto inspect = [&](const char* kind, const std::string& name) {
    return inspected(
        primary(embedded::trial_containers_sh, {"inspect", containers.engine, kind, name}));
  };
  ERNSTFALL_TRY(const json container, inspect("container", containers.names.front()));
  ERNSTFALL_TRY(const json image, inspect("image", text_of(container, "Image")));
  return pod_of_container(container, image);
}

Result<Image> fetch_engine_image(const NodeCall& copy, const std::string& engine,
                                 const std::string& name) {
  ERNSTFALL_TRY(const json image, inspected(copy(embedded::trial_containers_sh,
                                                 {"fetch_engine_image", engine, name})));
  const std::string local = engine + " " + name;
  ERNSTFALL_TRY(Argv accounts, copy(embedded::trial_containers_sh, {"image_accounts", local}));
  const Argv digests = texts_of(image, "RepoDigests");
  return Image{local, digests.empty() ? text_of(image, "Id") : digests.front(),
               json_at(image, {"Config"}), std::move(accounts)};
}

}  // namespace ernstfall::trial
