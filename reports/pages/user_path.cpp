// user_path: a row for each hop and a column for each node, and the same in words.
#include "reports/pages/user_path.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace {

// In pixels. Without room for the hops' names beside their marks, they stand above them.
struct PathLayout {
  const char* css_class;
  std::size_t labels;
  std::size_t column;
  std::size_t row;
  std::size_t label_rise;
  std::size_t name_letters;
};
constexpr PathLayout kWidePath{"wide", 290, 160, 26, 0, 14};
constexpr PathLayout kNarrowPath{"narrow", 0, 90, 44, 19, 9};

class PathPicture {
 public:
  PathPicture(const UserPath& path, Argv nodes, const Argv& single_points, Language language,
              const PathLayout& layout)
      : hops_(path.hops),
        nodes_(std::move(nodes)),
        single_points_(single_points),
        language_(language),
        layout_(layout) {
    for (const Hop& hop : hops_)
      for (const std::string& node : hop.nodes) add_once(nodes_, node);
  }

  std::string svg() {
    const std::size_t height = y_of(hops_.size()) - layout_.label_rise - (layout_.row / 4) +
                               (single_points_.empty() ? 0 : 12 * single_point_lines().size());
    for (const std::string& node : nodes_) draw_node(node, height);
    for (std::size_t row = 0; row < hops_.size(); ++row) draw_hop(row);
    return fmt::format(
        R"(<svg class="{0}" role="img" aria-label="{1}" width="{2}" viewBox="0 0 {2} {3}">{4}{5}</svg>)",
        layout_.css_class, escape_html(say(language_, Msg::path_title)),
        layout_.labels + (layout_.column * std::max<std::size_t>(nodes_.size(), 3)), height, back_,
        marks_);
  }

 private:
  std::size_t y_of(std::size_t row) const { return 44 + layout_.label_rise + (layout_.row * row); }
  std::size_t x_of(const std::string& node) const {
    const auto column = static_cast<std::size_t>(std::ranges::find(nodes_, node) - nodes_.begin());
    return layout_.labels + (layout_.column / 2) + (layout_.column * column);
  }

  // A narrow column breaks it before its last word.
  Argv single_point_lines() const {
    const std::string words = say(language_, Msg::glance_single_point);
    const std::size_t space = words.rfind(' ');
    if (layout_.labels > 0) return {words};
    return {words.substr(0, space), words.substr(space + 1)};
  }

  void draw_node(const std::string& node, std::size_t height) {
    const bool is_single = contains(single_points_, node);
    back_ += fmt::format(
        R"(<rect{} x="{}" y="0" width="{}" height="{}" rx="8"/><text class="node" x="{}" y="22">{}</text>)",
        is_single ? R"( class="single")" : "", x_of(node) - (layout_.column / 2) + 4,
        layout_.column - 8, height, x_of(node), escape_html(elide(node, layout_.name_letters)));
    const Argv lines = is_single ? single_point_lines() : Argv();
    for (std::size_t i = 0; i < lines.size(); ++i)
      marks_ += fmt::format(R"(<text class="single" x="{}" y="{}">{}</text>)", x_of(node),
                            height + 3 - (12 * (lines.size() - i)), escape_html(lines[i]));
  }

  void draw_hop(std::size_t row) {
    const Hop& hop = hops_[row];
    const std::size_t y = y_of(row);
    marks_ += fmt::format(R"(<text x="{}" y="{}">{}</text>)", hop.is_need() ? 16 : 0,
                          y + 5 - layout_.label_rise,
                          escape_html(elide(say(language_, hop.title()), 40)));
    for (const std::string& node : nodes_) {
      if (contains(hop.nodes, node) || contains(hop.spares, node))
        marks_ += fmt::format(R"(<circle class="{}" cx="{}" cy="{}" r="7"/>)",
                              contains(hop.nodes, node) ? "here" : "spare", x_of(node), y);
      else if (contains(hop.obstacles, &Obstacle::node, node))
        marks_ += fmt::format(R"(<path class="blocked" d="M{},{} l12,12 m0,-12 l-12,12"/>)",
                              x_of(node) - 6, y - 6);
    }
    if (hop.nodes.empty()) return;
    for (const std::string& from : hops_[previous_].nodes)
      for (const std::string& to : hop.nodes)
        if (previous_ != row)
          back_ += fmt::format(R"(<path class="{0}" d="M{1},{2} C{1},{3} {4},{3} {4},{5}"/>)",
                               hop.is_need() ? "need" : "way", x_of(from), y_of(previous_),
                               y - (layout_.row / 2), x_of(to), y);
    if (!hop.is_need()) previous_ = row;
  }

  const std::vector<Hop>& hops_;
  Argv nodes_;
  const Argv& single_points_;
  Language language_;
  const PathLayout& layout_;
  std::size_t previous_ = 0;  // the last row that a request has passed
  std::string back_;
  std::string marks_;
};

// Hops that are away equally long share a line.
std::vector<Text> loss_lines(const NodeLoss& loss, const UserPath& path) {
  std::vector<Text> lines;
  std::vector<Text> titles;
  for (std::size_t i = 0; i < loss.hops.size(); ++i) {
    const HopLoss& one = loss.hops[i];
    titles.push_back(with_note(one.hop.title(), one.hop.is_certain ? Text() : Msg::hop_if_needed));
    if (i + 1 == loss.hops.size() || loss.hops[i + 1].how_long() != one.how_long())
      lines.push_back(labelled({Msg::name_only, {std::exchange(titles, {})}}, one.how_long()));
  }
  if (loss.is_only_control) lines.emplace_back(Msg::loss_control);
  if (loss.has_second_copy) lines.emplace_back(Msg::loss_second_copy);
  const std::vector<Text> unknown = unplaced_parts(path);
  if (!unknown.empty() && !contains(loss.hops, &HopLoss::until, HopLoss::Until::unknown))
    lines.push_back({Msg::loss_more_unknown, {unknown}});
  if (lines.empty()) lines.emplace_back(Msg::loss_nothing);
  return lines;
}

}  // namespace

Picture path_picture(const UserPath& path, const Argv& nodes, const Argv& single_points,
                     Language language) {
  const auto drawn = [&](const PathLayout& layout) {
    return PathPicture(path, nodes, single_points, language, layout).svg();
  };
  return {{},
          fmt::format(R"(<div class="path">{}{}</div>)", drawn(kWidePath), drawn(kNarrowPath)),
          Msg::path_legend};
}

Table loss_table(const LintReport& report) {
  Table table{Msg::loss_title, {{Msg::loss_node}, {Msg::loss_takes}}};
  table.is_grid = true;
  for (const NodeLoss& loss : report.losses) {
    std::string node = loss.node;
    for (const Text& line : loss_lines(loss, report.path))
      table.rows.push_back({std::exchange(node, {}), line});
  }
  return table;
}

Section path_section(const LintReport& report, const View& view) {
  if (report.losses.empty()) return {};
  Section section{Msg::path_title,
                  {path_picture(report.path, report.nodes, {}, view.language), loss_table(report)}};
  Items others{Msg::loss_only_here, {}};
  for (const NodeLoss& loss : report.losses)
    if (!loss.only_here.empty())
      others.items.emplace_back(labelled(loss.node, join(loss.only_here, ", ")));
  if (!others.items.empty()) section.parts.emplace_back(std::move(others));
  if (!report.path.unread.empty())
    section.parts.emplace_back(
        Paragraph{{Msg::path_unread, {join(report.path.unread, ", ")}}, Weight::small});
  return section;
}

}  // namespace ernstfall
