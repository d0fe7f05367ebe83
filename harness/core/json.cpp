// json: looks members up by their path.
#include "harness/core/json.h"

namespace ernstfall {

using nlohmann::json;

const json& json_at(const json& value, JsonPath path) {
  static const json kNothing;
  const json* here = &value;
  for (const char* key : path) {
    if (!here->is_object()) return kNothing;
    const auto found = here->find(key);
    if (found == here->end()) return kNothing;
    here = &*found;
  }
  return *here;
}

std::string json_text_at(const json& value, JsonPath path) {
  const json& found = json_at(value, path);
  return found.is_string() ? found.get<std::string>() : std::string();
}

std::optional<std::int64_t> json_integer_at(const json& value, JsonPath path) {
  const json& found = json_at(value, path);
  return found.is_number() ? std::optional(found.get<std::int64_t>()) : std::nullopt;
}

}  // namespace ernstfall
