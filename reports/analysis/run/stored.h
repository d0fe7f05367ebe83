// stored: reads stored documents. Fields may be missing or of another type, since another version
// may have written them.
#pragma once

#include <filesystem>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/core/result.h"

namespace ernstfall {

// Errc::corrupt if not an object; else errors of read_file().
Result<nlohmann::json> read_json(const std::filesystem::path& path);

// A member that is missing, or has another type, reads as empty, nullopt or false.
std::string text_of(const nlohmann::json& json, const char* key);
std::optional<double> number_of(const nlohmann::json& json, const char* key);
bool flag_of(const nlohmann::json& json, const char* key);
// The objects, or strings, in a list; other elements are skipped.
std::vector<nlohmann::json> objects_of(const nlohmann::json& json, const char* key);
std::vector<std::string> texts_of(const nlohmann::json& json, const char* key);

}  // namespace ernstfall
