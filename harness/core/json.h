// json: reads JSON that may have any shape, and writes JSON that may hold any bytes. Never throws.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>

namespace ernstfall {

using JsonPath = std::initializer_list<const char*>;
// A member that is missing, or has another type, reads as null, "" or nullopt.
const nlohmann::json& json_at(const nlohmann::json& value, JsonPath path);
std::string json_text_at(const nlohmann::json& value, JsonPath path);
std::optional<std::int64_t> json_integer_at(const nlohmann::json& value, JsonPath path);

// One line, unless `indent` is given. Invalid UTF-8, which any node may print, is replaced.
template <typename Json = nlohmann::json>
std::string dump_json(const Json& value, int indent = -1) {
  return value.dump(indent, ' ', false, Json::error_handler_t::replace);
}

}  // namespace ernstfall
