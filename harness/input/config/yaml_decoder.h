// yaml_decoder: the problems of a YAML file, each with line and column and all of them at once, and
// the document and single values in it. What its keys mean is in keys.h.
#pragma once

#include <yaml-cpp/yaml.h>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::yaml {

// Collects problems; the first kMaxProblems are kept.
class Problems {
 public:
  static constexpr std::size_t kMaxProblems = 20;
  explicit Problems(std::string path) : path_(std::move(path)) {}

  void add(const YAML::Mark& mark, const std::string& message);
  void add(const YAML::Node& node, const std::string& message) { add(node.Mark(), message); }
  // "file:line:col"
  std::string place(const YAML::Mark& mark) const;
  std::string place(const YAML::Node& node) const { return place(node.Mark()); }
  const std::string& path() const { return path_; }
  bool any() const { return !lines_.empty(); }
  // Errc::usage; one line per problem, each starting with its place.
  Error error() const;

 private:
  std::string path_;
  struct Line {
    YAML::Mark mark;
    std::string message;
  };
  std::vector<Line> lines_;
  std::size_t dropped_ = 0;
};

// "; did you mean "x"?" or, when nothing is near, "; expected one of a, b, c".
std::string suggestion(std::string_view name, const std::vector<std::string>& candidates);

std::string with_line_feeds(std::string_view text);  // for lone carriage returns

// The only document of the text, which must be a mapping.
Result<YAML::Node> parse_document(std::string_view text, const std::string& path);

// What a file is by the keys that only one kind has: "cluster", "scenario" or "topology"; else "".
std::string kind_of(const YAML::Node& document);

// Bounds that keep arithmetic on times from overflowing, also when scaled.
inline constexpr Nanos kMaxDuration = std::chrono::hours(1000);
inline constexpr std::string_view kMaxDurationText = "1000h";

// A plain or quoted scalar's text; reports anything else.
std::optional<std::string> scalar(const YAML::Node& node, const std::string& what,
                                  Problems& problems);

}  // namespace ernstfall::yaml
