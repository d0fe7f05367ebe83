// json_value: YAML's mappings, lists and values as JSON's.
#include "harness/input/config/json_value.h"

#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

// An alias can name a mapping that it is in itself, so what is read has an end of its own.
constexpr int kMaxJsonValues = 1000;
constexpr int kMaxValuesOfDocuments = 500'000;

class JsonOfYaml {
 public:
  JsonOfYaml(std::string what, yaml::Problems& problems, int max_values = kMaxJsonValues)
      : what_(std::move(what)), problems_(problems), max_values_(max_values) {}

  Json convert(const YAML::Node& yaml, int depth = 0) {
    if (depth > kMaxJsonValues) values_ = max_values_;
    if (++values_ > max_values_) return {};
    if (yaml.IsMap()) return object(yaml, depth);
    if (yaml.IsSequence()) {
      Json list = Json::array();
      for (const YAML::Node& element : yaml) {
        if (values_ > max_values_) break;
        list.push_back(convert(element, depth + 1));
      }
      return list;
    }
    if (!yaml.IsScalar()) return {};
    const std::string& text = yaml.Scalar();
    if (yaml.Tag() == "!") return text;  // in quotes
    // true, false, null and numbers; any other plain word is text.
    Json value = Json::parse(text, nullptr, false);
    return value.is_discarded() || value.is_structured() ? Json(text) : value;
  }
  bool too_large() const { return values_ > max_values_; }

 private:
  Json object(const YAML::Node& yaml, int depth) {
    Json all = Json::object();
    for (const auto& pair : yaml) {
      if (values_ > max_values_) break;
      const auto key = yaml::scalar(pair.first, "a key of " + what_, problems_);
      if (!key) continue;
      if (all.contains(*key))
        problems_.add(pair.first, fmt::format("\"{}\" is given twice in {}", *key, what_));
      all[*key] = convert(pair.second, depth + 1);
    }
    return all;
  }

  const std::string what_;
  yaml::Problems& problems_;
  const int max_values_;
  int values_ = 0;
};

// YAML's `<<: *other`, which yaml-cpp leaves as a key.
void apply_merges(Json& value) {
  if (!value.is_structured()) return;
  for (Json& part : value) apply_merges(part);
  if (!value.contains("<<")) return;
  const Json others = value["<<"].is_array() ? value["<<"] : Json::array({value["<<"]});
  value.erase("<<");
  for (const Json& other : others)
    if (other.is_object()) value.insert(other.begin(), other.end());
}

}  // namespace

std::optional<std::string> json_of_yaml(const YAML::Node& yaml, const std::string& what,
                                        yaml::Problems& problems) {
  JsonOfYaml reader(what, problems);
  const Json value = reader.convert(yaml);
  if (!reader.too_large()) return dump_json(value);
  problems.add(yaml, fmt::format("{}: more than {} values", what, kMaxJsonValues));
  return std::nullopt;
}

Result<Json> json_of_documents(std::string_view text, const std::string& path) {
  yaml::Problems problems(path);
  yaml::Problems tolerated(path);  // Helm charts often give a key twice
  JsonOfYaml reader(path, tolerated, kMaxValuesOfDocuments);
  Json documents = Json::array();
  // yaml-cpp reads UTF-16 by itself, and its line ends must stay as they are.
  const bool is_wide = text.find('\0') != std::string_view::npos;
  try {
    for (const YAML::Node& document :
         YAML::LoadAll(is_wide ? std::string(text) : yaml::with_line_feeds(text)))
      documents.push_back(reader.convert(document));
  } catch (const YAML::Exception& error) {
    problems.add(error.mark, "not valid YAML: " + error.msg);
  }
  if (reader.too_large())
    problems.add(YAML::Mark(), fmt::format("more than {} values", kMaxValuesOfDocuments));
  if (problems.any()) return tl::unexpected(problems.error());
  apply_merges(documents);
  return documents;
}

}  // namespace ernstfall
