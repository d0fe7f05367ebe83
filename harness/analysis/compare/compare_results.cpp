// compare_results: walks two JSON documents side by side.
#include "harness/analysis/compare/compare_results.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxDifferences = 200;
// Fields that results of earlier versions do not have. They differ only if they correct something.
constexpr std::array kAddedSince{"latency",         "aborted_message", "reaction_ms",
                                 "beside",          "survived",        "outages",
                                 "fault_outage_ms", "all_outages_ms"};
constexpr std::size_t kMaxValueBytes = 80;

std::string shown(const Json& value) {
  return elide(dump_json(value), kMaxValueBytes);
}

// A corrected figure must not drown among sentences that are only put differently.
struct Differences {
  std::vector<std::string> figures;
  std::vector<std::string> sentences;
};

bool is_sentence(const Json& value) {
  return value.is_string() && value.get_ref<const std::string&>().find(' ') != std::string::npos;
}

// The checks by name, so that one more does not shift the others.
void name_the_checks(Json& result) {
  if (!result.contains("checks") || !result["checks"].is_array()) return;
  Json named = Json::object();
  for (const Json& check : result["checks"])
    if (check.is_object() && check.contains("name") && check["name"].is_string())
      named[check["name"].get<std::string>()] = check;
  result["checks"] = std::move(named);
}

void walk(const std::string& path, const Json& stored, const Json& now, Differences& differences) {
  if (stored == now) return;
  if (stored.is_object() && now.is_object()) {
    for (const auto& [key, value] : stored.items())
      walk(path.empty() ? key : path + "." + key, value, now.value(key, Json()), differences);
    for (const auto& [key, value] : now.items())
      if (!stored.contains(key) && !contains(kAddedSince, key) && value != false && value != 0 &&
          !value.empty())
        walk(path.empty() ? key : path + "." + key, Json(), value, differences);
    return;
  }
  if (stored.is_array() && now.is_array()) {
    for (std::size_t i = 0; i < std::max(stored.size(), now.size()); ++i)
      walk(fmt::format("{}[{}]", path, i), i < stored.size() ? stored[i] : Json(),
           i < now.size() ? now[i] : Json(), differences);
    return;
  }
  (is_sentence(stored) || is_sentence(now) ? differences.sentences : differences.figures)
      .push_back(fmt::format("{}: stored {}, now {}", path, shown(stored), shown(now)));
}

}  // namespace

std::vector<std::string> compare_results(std::string_view stored, std::string_view now) {
  Json before = Json::parse(stored, nullptr, false);
  Json after = Json::parse(now, nullptr, false);
  if (!before.is_object() || !after.is_object()) return {"the stored result is not a JSON object"};
  for (Json* document : {&before, &after}) {
    document->erase("sibling");
    document->erase("next_steps");
    name_the_checks(*document);
  }
  Differences differences;
  walk("", before, after, differences);
  std::vector<std::string> lines = std::move(differences.figures);
  lines.insert(lines.end(), differences.sentences.begin(), differences.sentences.end());
  if (lines.size() > kMaxDifferences) {
    const std::size_t left_out = lines.size() - kMaxDifferences;
    lines.resize(kMaxDifferences);
    lines.push_back(fmt::format("and {} more", left_out));
  }
  return lines;
}

}  // namespace ernstfall
