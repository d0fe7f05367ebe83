// json_value: YAML's mappings, lists and values as JSON's.
#include "harness/config/json_value.h"

#include "harness/core/json.h"

namespace ernstfall {
namespace {

using PlainJson = nlohmann::json;

// An alias can name a mapping that it is in itself, so what is read has an end of its own.
constexpr int kMaxJsonValues = 1000;

class JsonOfYaml {
 public:
  JsonOfYaml(std::string what, yaml::Problems& problems)
      : what_(std::move(what)), problems_(problems) {}

  PlainJson convert(const YAML::Node& yaml) {
    if (++values_ > kMaxJsonValues) return {};
    if (yaml.IsMap()) return object(yaml);
    if (yaml.IsSequence()) {
      PlainJson list = PlainJson::array();
      for (const YAML::Node& element : yaml) {
        if (values_ > kMaxJsonValues) break;
        list.push_back(convert(element));
      }
      return list;
    }
    if (!yaml.IsScalar()) return {};
    const std::string& text = yaml.Scalar();
    if (yaml.Tag() == "!") return text;  // in quotes
    // true, false, null and numbers; any other plain word is text.
    PlainJson value = PlainJson::parse(text, nullptr, false);
    return value.is_discarded() || value.is_structured() ? PlainJson(text) : value;
  }
  bool too_large() const { return values_ > kMaxJsonValues; }

 private:
  PlainJson object(const YAML::Node& yaml) {
    PlainJson all = PlainJson::object();
    for (const auto& pair : yaml) {
      if (values_ > kMaxJsonValues) break;
      const auto key = yaml::scalar(pair.first, "a key of " + what_, problems_);
      if (!key) continue;
      if (all.contains(*key))
        problems_.add(pair.first, fmt::format("\"{}\" is given twice in {}", *key, what_));
      all[*key] = convert(pair.second);
    }
    return all;
  }

  const std::string what_;
  yaml::Problems& problems_;
  int values_ = 0;
};

}  // namespace

std::optional<std::string> json_of_yaml(const YAML::Node& yaml, const std::string& what,
                                        yaml::Problems& problems) {
  JsonOfYaml reader(what, problems);
  const PlainJson value = reader.convert(yaml);
  if (!reader.too_large()) return dump_json(value);
  problems.add(yaml, fmt::format("{}: more than {} values", what, kMaxJsonValues));
  return std::nullopt;
}

}  // namespace ernstfall
