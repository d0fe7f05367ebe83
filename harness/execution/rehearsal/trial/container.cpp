// container: writes what containerd would, and has it confined like a container of the rehearsal.
#include "harness/execution/rehearsal/trial/container.h"

#include "harness/execution/rehearsal/trial/trial.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr std::size_t kPasswdFields = 7;
constexpr std::size_t kGroupFields = 4;

Argv texts_in(const json& list) {
  return pluck(list, [](const json& item) {
    return item.is_string() ? item.get<std::string>() : dump_json(item);
  });
}

const json& security(const ContainerParts& parts, const char* name) {
  const json& own = json_at(parts.spec, {"securityContext", name});
  return own.is_null() ? json_at(parts.pod.object, {"spec", "securityContext", name}) : own;
}

// The fields of a user or group. One that the image does not list has only its number.
Argv account(const Image& image, std::size_t size, const std::string& name_or_id) {
  for (const std::string& line : image.accounts)
    if (Argv fields = split(line, ':');
        fields.size() == size && (fields[0] == name_or_id || fields[2] == name_or_id))
      return fields;
  return {"", "", name_or_id, "0"};
}

Result<json> user_of(const ContainerParts& parts) {
  // Only pod_of_container() sets "user", which may be a name.
  const std::string named = parts.spec.contains("user") ? text_of(parts.spec, "user")
                                                        : text_of(parts.image.defaults, "User");
  Argv wanted = split(named + ":", ':');
  if (const json& id = security(parts, "runAsUser"); id.is_number()) wanted = {dump_json(id), ""};
  if (const json& id = security(parts, "runAsGroup"); id.is_number()) wanted[1] = dump_json(id);
  const Argv user = account(parts.image, kPasswdFields, wanted[0].empty() ? "0" : wanted[0]);
  const auto uid = parse_number<std::uint32_t>(user[2]);
  const auto gid = parse_number<std::uint32_t>(
      wanted[1].empty() ? user[3] : account(parts.image, kGroupFields, wanted[1])[2]);
  if (!uid || !gid) return fail_with(Errc::corrupt, {Msg::try_no_object, {"User", named}});
  if (security(parts, "runAsNonRoot") == true &&
      parse_number<std::uint32_t>(wanted[0]).value_or(0) == 0)
    return fail_with(Errc::corrupt, Msg::try_is_root);
  json groups = json::array({*gid});
  for (const char* name : {"fsGroup", "supplementalGroups"})
    for (const json& id : security(parts, name)) groups.push_back(id);
  for (const std::string& line : parts.image.accounts)
    if (const Argv group = split(line, ':');
        group.size() == kGroupFields && !user[0].empty() && contains(split(group[3], ','), user[0]))
      groups.push_back(parse_number<std::uint32_t>(group[2]).value_or(*gid));
  return json{{"uid", *uid}, {"gid", *gid}, {"additionalGids", groups}};
}

Argv arguments_of(const ContainerParts& parts, const Settings& variables) {
  const json& command = json_at(parts.spec, {"command"});
  const json& args = json_at(parts.spec, {"args"});
  Argv words = command.empty() ? texts_in(json_at(parts.image.defaults, {"Entrypoint"})) : Argv();
  for (const json& list : {command, args})
    for (const std::string& word : texts_in(list)) words.push_back(with_variables(word, variables));
  if (command.empty() && args.empty())
    std::ranges::copy(texts_in(json_at(parts.image.defaults, {"Cmd"})), std::back_inserter(words));
  return words;
}

Argv environment_of(const ContainerParts& parts, Settings variables) {
  for (const std::string_view entry : kVariables)
    variables.erase(std::string(entry.substr(0, entry.find('='))));
  Argv defaults(kVariables.begin(), kVariables.end());
  std::ranges::copy(texts_in(json_at(parts.image.defaults, {"Env"})), std::back_inserter(defaults));
  defaults.emplace_back("PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  defaults.push_back("HOSTNAME=" + json_text_at(parts.pod.object, {"metadata", "name"}));
  for (const std::string& entry : defaults)
    variables.emplace(entry.substr(0, entry.find('=')), entry.substr(entry.find('=') + 1));
  return pluck(variables, [](const auto& pair) { return pair.first + "=" + pair.second; });
}

// Only containerd's defaults and two harmless ones can be had: others, such as SYS_TIME, reach beyond the copy.
Result<json> capabilities_of(const ContainerParts& parts) {
  const Argv usual{"CHOWN",   "DAC_OVERRIDE", "FSETID",           "FOWNER",
                   "MKNOD",   "NET_RAW",      "SETGID",           "SETUID",
                   "SETFCAP", "SETPCAP",      "NET_BIND_SERVICE", "SYS_CHROOT",
                   "KILL",    "AUDIT_WRITE"};
  if (security(parts, "privileged") == true)
    return fail_with(Errc::unsupported, Msg::reh_privileged);
  const Argv dropped =
      pluck(texts_in(json_at(security(parts, "capabilities"), {"drop"})), lower_case);
  Argv names;
  for (const std::string& name : usual)
    if (!contains(dropped, "all") && !contains(dropped, lower_case(name)))
      names.push_back("CAP_" + name);
  for (const std::string& name : texts_in(json_at(security(parts, "capabilities"), {"add"}))) {
    if (!contains(usual, name) && name != "IPC_LOCK" && name != "SYS_PTRACE")
      return fail_with(Errc::unsupported, Msg::reh_privileged);
    add_once(names, "CAP_" + name);
  }
  return json{{"bounding", names}, {"effective", names}, {"permitted", names}};
}

Result<json> process_of(const ContainerParts& parts, const Settings& variables) {
  json process{{"args", arguments_of(parts, variables)},
               {"env", environment_of(parts, variables)},
               {"cwd", "/"},
               {"noNewPrivileges", security(parts, "allowPrivilegeEscalation") == false}};
  for (const std::string& folder : {json_text_at(parts.image.defaults, {"WorkingDir"}),
                                    json_text_at(parts.spec, {"workingDir"})})
    if (!folder.empty()) process["cwd"] = folder;
  ERNSTFALL_TRY(process["user"], user_of(parts));
  ERNSTFALL_TRY(process["capabilities"], capabilities_of(parts));
  return process;
}

bool is_from_runtime(const std::string& path) {
  return contains(
      Argv{"/proc", "/dev", "/dev/pts", "/dev/mqueue", "/dev/shm", "/dev/termination-log", "/sys",
           "/sys/fs/cgroup", "/etc/hosts", "/etc/hostname", "/etc/resolv.conf"},
      path);
}

// confine_container() knows a bind mount by its leading slash, so each source gets one.
Result<json> mounts_of(const ContainerParts& parts, const json& running,
                       const Settings& variables) {
  std::map<std::string, json> mounts;  // a folder comes before what lies in it
  const auto add = [&mounts](const std::string& path, json mount) {
    mount["destination"] = path;
    mounts[(std::filesystem::path(path) / "").lexically_normal()] = std::move(mount);
  };
  std::size_t next = 0;
  for (json mount : json_at(running, {"mounts"})) {
    if (json_text_at(mount, {"source"}).starts_with("mounts/"))
      mount["source"] = "/" + parts.running.sources.at(next++);
    if (const std::string path = json_text_at(mount, {"destination"}); is_from_runtime(path))
      add(path, mount);
  }
  if (security(parts, "readOnlyRootFilesystem") == true)
    for (const auto& volume : json_at(parts.image.defaults, {"Volumes"}).items())
      add(volume.key(), writable_image_volume());
  for (const json& mount : json_at(parts.spec, {"volumeMounts"})) {
    const std::string name = json_text_at(mount, {"name"});
    if (!parts.volumes.contains(name))
      return fail_with(Errc::corrupt, {Msg::try_no_object, {"Volume", name}});
    const std::string& volume = parts.volumes.at(name);
    const bool read_only =
        json_at(mount, {"readOnly"}) == true || volume.starts_with(kReadOnlyVolume);
    add(json_text_at(mount, {"mountPath"}),
        {{"type", "bind"},
         {"options", {"rbind", "rprivate", read_only ? "ro" : "rw"}},
         {"source", fmt::format("/volume {}/{}{}", volume, json_text_at(mount, {"subPath"}),
                                with_variables(json_text_at(mount, {"subPathExpr"}), variables))}});
  }
  return json(pluck(mounts, [](const auto& pair) { return pair.second; }));
}

}  // namespace

Result<ConfinedContainer> build_container(const ContainerParts& parts, const std::string& mark,
                                          std::size_t number) {
  json config = json::parse(parts.running.config);
  ERNSTFALL_TRY(const Settings variables, variables_of(parts.pod, parts.spec));
  ERNSTFALL_TRY(const json process, process_of(parts, variables));
  ERNSTFALL_TRY(config["mounts"], mounts_of(parts, config, variables));
  config["process"].update(process);
  config["root"]["readonly"] = security(parts, "readOnlyRootFilesystem") == true;
  config["annotations"]["io.kubernetes.cri.image-name"] = parts.image.name;
  config["linux"]["resources"] = json::object();
  if (const auto bytes = kubernetes_bytes(
          join(texts_in(json_at(parts.spec, {"resources", "limits", "memory"})), "")))
    // The second is memory and swap together: the kubelet allows no swap.
    for (const char* limit : {"limit", "swap"})
      config["linux"]["resources"]["memory"][limit] = static_cast<std::int64_t>(*bytes);
  ERNSTFALL_TRY(ConfinedContainer container, confine_container(dump_json(config), mark, number));
  for (std::string& source : container.sources) source.erase(0, 1);
  return container;
}

}  // namespace ernstfall::trial
