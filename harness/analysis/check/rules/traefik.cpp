// traefik: the old API group, and matchers in the old syntax.
#include "harness/analysis/check/rules/traefik.h"

#include <cctype>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/kubernetes/api_lists.h"

namespace ernstfall {
namespace {

struct TraefikMatcher {
  std::string name;
  std::vector<std::string> values = {};

  bool is_outdated() const {
    const std::string kind = lower_case(name);
    if (kind == "hostheader" || kind.starts_with("headers")) return true;
    if (values.empty() || kind.starts_with("header")) return false;
    const std::string& first = values.front();
    if (kind.starts_with("query")) return first.find('=') != std::string::npos;
    // "{id}" was a placeholder, whereas "{2}" belongs to a regular expression.
    const std::size_t brace = first.find('{');
    return values.size() > 1 || (brace != std::string::npos &&
                                 std::isdigit(static_cast<unsigned char>(first[brace + 1])) == 0);
  }
};

std::vector<TraefikMatcher> matchers_in(const std::string& rule) {
  std::vector<TraefikMatcher> matchers;
  std::string word;
  for (std::size_t at = 0; at < rule.size(); ++at) {
    const char next = rule[at];
    if (std::isalpha(static_cast<unsigned char>(next)) != 0) {
      word += next;
    } else if (next == '(') {
      matchers.push_back({std::exchange(word, {})});
    } else if ((next == '`' || next == '"') && !matchers.empty()) {
      const std::size_t end = std::min(rule.find(next, at + 1), rule.size());
      matchers.back().values.push_back(rule.substr(at + 1, end - at - 1));
      at = end;
    }
  }
  return matchers;
}

// Without the matchers' values, because a header's may be a secret.
std::vector<std::string> outdated_parts(const nlohmann::json& object) {
  std::vector<std::string> parts;
  if (const std::string group = json_text_at(object, {"apiVersion"});
      group.starts_with("traefik.containo.us/"))
    parts.push_back(group);
  for (const nlohmann::json& route : json_at(object, {"spec", "routes"}))
    for (const TraefikMatcher& matcher : matchers_in(json_text_at(route, {"match"})))
      if (matcher.is_outdated()) add_once(parts, matcher.name + "(...)");
  return parts;
}

}  // namespace

Result<std::vector<std::string>> outdated_for_traefik_3(const std::vector<std::string>& lists) {
  std::vector<std::string> found;
  for (const std::string& text : lists) {
    const auto list = nlohmann::json::parse(text, nullptr, false);
    if (!json_at(list, {"items"}).is_array())
      return fail(Errc::protocol, "the API's list of Traefik's objects cannot be read");
    for (const nlohmann::json& object : list.at("items")) {
      const std::string name = qualified_name(object);
      const std::vector<std::string> parts = outdated_parts(object);
      // Traefik's chart replaces its own route.
      if (!parts.empty() && name != "kube-system/traefik-dashboard")
        found.push_back(
            fmt::format("{} {}: {}", json_text_at(object, {"kind"}), name, join(parts, ", ")));
    }
  }
  return found;
}

}  // namespace ernstfall
