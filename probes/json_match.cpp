// json_match: members are compared one by one, from the top.
#include "probes/json_match.h"

#include <fmt/core.h>

#include <vector>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxValueBytes = 60;  // of a value that is quoted in a message

std::string quoted(const Json& value) {
  return elide(dump_json(value), kMaxValueBytes);
}

// `path`: of what is compared, "a.b"; empty at the top. Goes as deep as `expected` does.
std::string first_difference(const Json& answer, const Json& expected, const std::string& path) {
  if (!expected.is_object() || !answer.is_object())
    return answer == expected
               ? std::string()
               : fmt::format("{} is {}, not {}", path, quoted(answer), quoted(expected));
  for (const auto& [key, value] : expected.items()) {
    const std::string name = path.empty() ? key : path + "." + key;
    const auto member = answer.find(key);
    if (member == answer.end()) return fmt::format("the answer has no \"{}\"", name);
    if (std::string found = first_difference(*member, value, name); !found.empty()) return found;
  }
  return {};
}

}  // namespace

std::string missing_in_json(std::string_view answer, std::string_view expected) {
  const Json wanted = Json::parse(expected, nullptr, false);
  if (wanted.is_object() && wanted.empty()) return {};
  const Json given = Json::parse(answer, nullptr, false);
  if (!given.is_object()) return "the answer is not a JSON object";
  return first_difference(given, wanted, "");
}

bool json_has_text(std::string_view answer, std::string_view text) {
  const Json wanted = Json::parse(fmt::format("{{{}}}", text), nullptr, false);
  if (!wanted.is_object() || wanted.empty()) return false;
  const Json given = Json::parse(answer, nullptr, false);
  // A list instead of a recursion: how deep the answer goes is up to the other side.
  std::vector<const Json*> open{&given};
  while (!open.empty()) {
    const Json& value = *open.back();
    open.pop_back();
    if (value.is_object() && first_difference(value, wanted, "").empty()) return true;
    if (value.is_structured())
      for (const Json& element : value) open.push_back(&element);
  }
  return false;
}

}  // namespace ernstfall
