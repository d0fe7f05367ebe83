// json: reads JSON that may have any shape, and writes JSON that may hold any bytes. Never throws.
#pragma once

#include <cstdint>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/json_fwd.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

using JsonPath = std::initializer_list<const char*>;
// A member that is missing, or has another type, reads as null, "" or nullopt.
const Json& json_at(const Json& value, JsonPath path);
std::string json_text_at(const Json& value, JsonPath path);
std::optional<std::int64_t> json_integer_at(const Json& value, JsonPath path);

// Errc::corrupt if not an object; else errors of read_file().
Result<Json> read_json(const std::filesystem::path& path);

// A member that is missing, or has another type, reads as empty, nullopt or false.
std::string text_of(const Json& json, const char* key);
std::optional<double> number_of(const Json& json, const char* key);
bool flag_of(const Json& json, const char* key);
// The objects, or strings, in a list; other elements are skipped.
std::vector<Json> objects_of(const Json& json, const char* key);
std::vector<std::string> texts_of(const Json& json, const char* key);

// One line, unless `indent` is given. Invalid UTF-8, which any node may print, is replaced.
template <typename Value = Json>
std::string dump_json(const Value& value, int indent = -1) {
  return value.dump(indent, ' ', false, Value::error_handler_t::replace);
}

}  // namespace ernstfall
