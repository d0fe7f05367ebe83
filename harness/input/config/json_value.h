// json_value: a value that is a JSON object: {installed: true} in a file,
// {"installed":true} from there on.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>

#include "harness/input/config/yaml_decoder.h"

namespace ernstfall {

// The JSON text of a YAML mapping; text in quotes stays text. Reports what has no place in JSON.
std::optional<std::string> json_of_yaml(const YAML::Node& yaml, const std::string& what,
                                        yaml::Problems& problems);

// Every document of a file that was written for another program.
Result<nlohmann::json> json_of_documents(std::string_view text, const std::string& path);

}  // namespace ernstfall
