// stored: reads fields that may be missing or of another type.
#include "reports/analysis/run/stored.h"

#include "harness/core/files.h"
#include "harness/core/json.h"
#include "harness/core/text.h"

namespace ernstfall {

Result<nlohmann::json> read_json(const std::filesystem::path& path) {
  ERNSTFALL_TRY(const std::string text, read_file(path));
  nlohmann::json json = nlohmann::json::parse(text, nullptr, false);
  if (!json.is_object()) return fail_at(Errc::corrupt, path.string(), "not a JSON object");
  return json;
}

std::string text_of(const nlohmann::json& json, const char* key) {
  return json_text_at(json, {key});
}

std::optional<double> number_of(const nlohmann::json& json, const char* key) {
  const nlohmann::json& value = json_at(json, {key});
  return value.is_number() ? std::optional(value.get<double>()) : std::nullopt;
}

bool flag_of(const nlohmann::json& json, const char* key) {
  return json_at(json, {key}) == true;
}

std::vector<nlohmann::json> objects_of(const nlohmann::json& json, const char* key) {
  std::vector<nlohmann::json> found;
  if (const auto list = json.find(key); list != json.end() && list->is_array())
    for (const nlohmann::json& item : *list)
      if (item.is_object()) found.push_back(item);
  return found;
}

std::vector<std::string> texts_of(const nlohmann::json& json, const char* key) {
  std::vector<std::string> found;
  if (const auto list = json.find(key); list != json.end() && list->is_array())
    for (const nlohmann::json& item : *list)
      if (item.is_string()) found.push_back(item.get<std::string>());
  return found;
}

}  // namespace ernstfall
