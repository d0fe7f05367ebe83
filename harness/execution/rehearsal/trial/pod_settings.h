// pod_settings: the variables and files that a pod takes from ConfigMaps, Secrets and its own fields. Pure.
#pragma once

#include <functional>
#include <map>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::trial {

using Settings = std::map<std::string, std::string>;

struct Pod {
  nlohmann::json object;
  // Null if there is none.
  std::function<Result<nlohmann::json>(const std::string& kind, const std::string& name)> find;
};

Settings data_of(const nlohmann::json& object);  // of a ConfigMap or Secret, decoded
std::string with_variables(std::string_view text, const Settings& variables);  // "$(NAME)"
// Escapes a text, so that with_variables() returns it as it was typed.
std::string with_plain_dollars(const std::string& text);

// In both, Errc::corrupt means that Kubernetes would not start the pod either.
Result<Settings> variables_of(const Pod& pod, const nlohmann::json& container);
// Path, octal mode and base64 of each file.
Result<Argv> files_of(const Pod& pod, const nlohmann::json& volume);

}  // namespace ernstfall::trial
