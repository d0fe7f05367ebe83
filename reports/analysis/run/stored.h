// stored: what a stored document says. Its fields may be missing or of another type: it may
// come from another version.
#pragma once

#include <filesystem>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/core/result.h"

namespace ernstfall {

// An object. Errc::corrupt: it is none; errors of read_file().
Result<nlohmann::json> read_json(const std::filesystem::path& path);
// One object per line. Damaged lines are skipped, and a missing file has none.
Result<std::vector<nlohmann::json>> read_json_lines(const std::filesystem::path& path);

// A member that is missing, or has another type, reads as empty, nullopt or false.
std::string text_of(const nlohmann::json& json, const char* key);
std::optional<double> number_of(const nlohmann::json& json, const char* key);
bool flag_of(const nlohmann::json& json, const char* key);
// The objects, or the texts, in a list; what else is in it is left out.
std::vector<nlohmann::json> objects_of(const nlohmann::json& json, const char* key);
std::vector<std::string> texts_of(const nlohmann::json& json, const char* key);

}  // namespace ernstfall
