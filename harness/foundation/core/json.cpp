// json: looks members up by their path.
#include "harness/foundation/core/json.h"

#include "harness/foundation/core/files.h"

namespace ernstfall {

const Json& json_at(const Json& value, JsonPath path) {
  static const Json kNothing;
  const Json* here = &value;
  for (const char* key : path) {
    if (!here->is_object()) return kNothing;
    const auto found = here->find(key);
    if (found == here->end()) return kNothing;
    here = &*found;
  }
  return *here;
}

std::string json_text_at(const Json& value, JsonPath path) {
  const Json& found = json_at(value, path);
  return found.is_string() ? found.get<std::string>() : std::string();
}

std::optional<std::int64_t> json_integer_at(const Json& value, JsonPath path) {
  const Json& found = json_at(value, path);
  return found.is_number() ? std::optional(found.get<std::int64_t>()) : std::nullopt;
}

Result<Json> read_json(const std::filesystem::path& path) {
  ERNSTFALL_TRY(const std::string text, read_file(path));
  Json json = Json::parse(text, nullptr, false);
  if (!json.is_object()) return fail_at(Errc::corrupt, path.string(), "not a JSON object");
  return json;
}

std::string text_of(const Json& json, const char* key) {
  return json_text_at(json, {key});
}

std::optional<double> number_of(const Json& json, const char* key) {
  const Json& value = json_at(json, {key});
  return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

bool flag_of(const Json& json, const char* key) {
  return json_at(json, {key}) == true;
}

std::vector<Json> objects_of(const Json& json, const char* key) {
  std::vector<Json> found;
  if (const auto list = json.find(key); list != json.end() && list->is_array())
    for (const Json& item : *list)
      if (item.is_object()) found.push_back(item);
  return found;
}

std::vector<std::string> texts_of(const Json& json, const char* key) {
  std::vector<std::string> found;
  if (const auto list = json.find(key); list != json.end() && list->is_array())
    for (const Json& item : *list)
      if (item.is_string()) found.push_back(item.get<std::string>());
  return found;
}

}  // namespace ernstfall
