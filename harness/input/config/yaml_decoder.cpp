// yaml_decoder: problems in the order of the file, and single values.
#include "harness/input/config/yaml_decoder.h"

#include <algorithm>
#include <utility>

namespace ernstfall::yaml {

void Problems::add(const YAML::Mark& mark, const std::string& message) {
  if (lines_.size() >= kMaxProblems) {
    ++dropped_;
    return;
  }
  lines_.push_back({mark, message});
}

std::string Problems::place(const YAML::Mark& mark) const {
  return mark.is_null() ? path_ : fmt::format("{}:{}:{}", path_, mark.line + 1, mark.column + 1);
}

Error Problems::error() const {
  // From top to bottom, as one reads the file.
  std::vector<Line> lines = lines_;
  std::ranges::stable_sort(lines, [](const Line& a, const Line& b) {
    return std::pair(a.mark.line, a.mark.column) < std::pair(b.mark.line, b.mark.column);
  });
  std::string text;
  for (const Line& line : lines)
    text += (text.empty() ? "" : "\n") + place(line.mark) + ": " + line.message;
  if (dropped_ > 0) text += fmt::format("\nand {} more", dropped_);
  return Error{Errc::usage, text, {}};
}

std::string suggestion(std::string_view name, const std::vector<std::string>& candidates) {
  if (const auto near = nearest_name(name, candidates))
    return fmt::format("; did you mean \"{}\"?", *near);
  return candidates.empty() ? "" : "; expected one of " + join(candidates, ", ");
}

std::optional<std::string> scalar(const YAML::Node& node, const std::string& what,
                                  Problems& problems) {
  if (node.IsScalar()) return node.Scalar();
  problems.add(node, fmt::format("{}: expected one value, found {}", what,
                                 node.IsSequence() ? "a list"
                                 : node.IsMap()    ? "a mapping"
                                                   : "nothing"));
  return std::nullopt;
}

}  // namespace ernstfall::yaml
