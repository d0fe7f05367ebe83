// pod_settings: follows the references in a pod's specification, as the kubelet does.
#include "harness/execution/rehearsal/trial/pod_settings.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/http/url.h"
#include "harness/foundation/lang/stored.h"
#include "harness/foundation/remote/ssh_key_file.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

struct Source {
  const char* kind;
  const char* in_volume;
  const char* whole;
  const char* one_key;
};
constexpr std::array<Source, 2> kSources{
    {{"ConfigMap", "configMap", "configMapRef", "configMapKeyRef"},
     {"Secret", "secret", "secretRef", "secretKeyRef"}}};

// Only `keys`, if there are any.
Result<Settings> referred_data(const Pod& pod, const std::string& kind, const json& reference,
                               const Argv& keys = {}) {
  if (reference.is_null()) return Settings();
  const std::string name =
      json_text_at(reference, {"name"}) + json_text_at(reference, {"secretName"});
  ERNSTFALL_TRY(const json object, pod.find(kind, name));
  Settings data = data_of(object);
  if (!keys.empty())
    std::erase_if(data, [&keys](const auto& pair) { return !contains(keys, pair.first); });
  if (json_at(reference, {"optional"}) == true) return data;
  if (object.is_null()) return fail_with(Errc::corrupt, {Msg::try_no_object, {kind, name}});
  for (const std::string& key : keys)
    if (!data.contains(key)) return fail_with(Errc::corrupt, {Msg::try_no_key, {kind, name, key}});
  return data;
}

// "status.podIP", or "metadata.labels['app']".
std::string field_of(const Pod& pod, const json& holder) {
  const std::string path = json_text_at(holder, {"fieldRef", "fieldPath"});
  Argv steps = split(path.substr(0, path.find('[')), '.');
  if (const Argv quoted = split(path, '\''); quoted.size() == 3) steps.push_back(quoted[1]);
  const json* value = &pod.object;
  for (const std::string& step : steps) value = &json_at(*value, {step.c_str()});
  return json_text_at(*value, {});
}

// YAML's 0440 is no number in JSON, and arrives as text.
std::string octal_mode(const json& mode, const std::string& otherwise) {
  if (mode.is_number_integer()) return fmt::format("{:o}", mode.get<int>());
  std::string text = json_text_at(mode, {});
  std::erase(text, 'o');
  return text.empty() ? otherwise : text;
}

Status add_file(Argv& files, const json& item, const std::string& mode,
                const std::string& content) {
  const std::string path = json_text_at(item, {"path"});
  if (path.empty() || contains(split(path, '/'), ".."))
    return fail_with(Errc::corrupt, {Msg::try_bad_path, {path}});
  files.insert(files.end(), {path, octal_mode(json_at(item, {"mode"}), mode), base64(content)});
  return {};
}

Status add_files(Argv& files, const Pod& pod, const json& holder, const std::string& usual_mode) {
  for (const Source& source : kSources) {
    const json& reference = json_at(holder, {source.in_volume});
    const std::string mode = octal_mode(json_at(reference, {"defaultMode"}), usual_mode);
    const json& items = json_at(reference, {"items"});
    const Argv keys = pluck(items, [](const json& item) { return json_text_at(item, {"key"}); });
    ERNSTFALL_TRY(const Settings data, referred_data(pod, source.kind, reference, keys));
    for (const auto& [key, content] : data)
      for (const json& item : items.empty() ? json::array({{{"key", key}, {"path", key}}}) : items)
        if (json_at(item, {"key"}) == key) ERNSTFALL_CHECK(add_file(files, item, mode, content));
  }
  for (const json& item : json_at(holder, {"downwardAPI", "items"}))
    ERNSTFALL_CHECK(add_file(files, item, usual_mode, field_of(pod, item)));
  return {};
}

Status add_variable(Settings& variables, const Pod& pod, const json& entry) {
  const std::string name = json_text_at(entry, {"name"});
  const json& from = json_at(entry, {"valueFrom"});
  if (const json& value = json_at(entry, {"value"}); !value.is_null() && !value.is_string())
    return fail_with(Errc::corrupt, {Msg::try_not_text, {name}});
  if (from.is_null()) variables[name] = with_variables(json_text_at(entry, {"value"}), variables);
  if (from.contains("fieldRef")) variables[name] = field_of(pod, from);
  for (const Source& source : kSources) {
    const json& reference = json_at(from, {source.one_key});
    ERNSTFALL_TRY(const Settings data,
                  referred_data(pod, source.kind, reference, {json_text_at(reference, {"key"})}));
    if (!data.empty()) variables[name] = data.begin()->second;
  }
  return {};
}

}  // namespace

Settings data_of(const json& object) {
  const bool is_secret = json_at(object, {"kind"}) == "Secret";
  Settings data;
  for (const auto& item : json_at(object, {is_secret ? "data" : "binaryData"}).items())
    data[item.key()] = decode_base64(json_text_at(item.value(), {}));
  for (const auto& item : json_at(object, {is_secret ? "stringData" : "data"}).items())
    data[item.key()] = json_text_at(item.value(), {});
  return data;
}

std::string with_plain_dollars(const std::string& text) {
  return replace_all(text, "$", "$$");
}

std::string with_variables(std::string_view text, const Settings& variables) {
  std::string done;
  while (!text.empty()) {
    const std::size_t end = text.starts_with("$(") ? text.find(')') : std::string_view::npos;
    if (end == std::string_view::npos) {
      done += text.front();
      text.remove_prefix(text.starts_with("$$") ? 2 : 1);
      continue;
    }
    const auto known = variables.find(std::string(text.substr(2, end - 2)));
    done += known == variables.end() ? text.substr(0, end + 1) : known->second;
    text.remove_prefix(end + 1);
  }
  return done;
}

Result<Settings> variables_of(const Pod& pod, const json& container) {
  Settings variables;
  for (const json& from : json_at(container, {"envFrom"}))
    for (const Source& source : kSources) {
      ERNSTFALL_TRY(const Settings data,
                    referred_data(pod, source.kind, json_at(from, {source.whole})));
      for (const auto& [key, value] : data) variables[json_text_at(from, {"prefix"}) + key] = value;
    }
  for (const json& entry : json_at(container, {"env"}))
    ERNSTFALL_CHECK(add_variable(variables, pod, entry));
  return variables;
}

Result<Argv> files_of(const Pod& pod, const json& volume) {
  Argv files;
  const std::string mode = octal_mode(json_at(volume, {"projected", "defaultMode"}), "644");
  ERNSTFALL_CHECK(add_files(files, pod, volume, mode));
  for (const json& part : json_at(volume, {"projected", "sources"}))
    ERNSTFALL_CHECK(add_files(files, pod, part, mode));
  return files;
}

}  // namespace ernstfall::trial
