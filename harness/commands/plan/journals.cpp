// journals: reads the lines of journals.sh.
#include "harness/commands/plan/journals.h"

#include <algorithm>

#include "embedded/commands.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall {
namespace journals {
namespace {

constexpr Nanos kAskMax = std::chrono::seconds(60);  // scaled
constexpr double kDaySeconds = 86'400;
// DRBD needs some time to connect again, and a standby that was reset has to boot.
constexpr double kShortDropSeconds = 180;

struct Line {
  std::string what;
  double at_s = 0;
  std::string of;  // a boot's id, or DRBD's peer
};
using Lines = std::vector<Line>;

struct Span {
  double from_s = 0;
  double to_s = 0;
  bool has(double at_s) const { return at_s >= from_s && at_s <= to_s; }
};

Lines lines_of(const std::string& said) {
  Lines lines;
  if (!trim(said).ends_with("\nend")) return lines;
  for (const std::string& line : split(said, '\n'))
    if (const std::vector<std::string> words = words_of(line); words.size() > 1)
      if (const auto at_s = parse_number<double>(words[1]))
        lines.push_back({words[0], *at_s, words.size() > 2 ? words[2] : ""});
  return lines;
}

std::optional<Span> reach_of(const Lines& lines) {
  const Line* first = find_by(lines, &Line::what, "first");
  const Line* now = find_by(lines, &Line::what, "now");
  if (first == nullptr || now == nullptr || now->at_s <= first->at_s) return std::nullopt;
  return Span{first->at_s, now->at_s};
}

bool is_within(const std::vector<Span>& spans, double at_s) {
  return std::ranges::any_of(spans, [at_s](const Span& span) { return span.has(at_s); });
}

// DRBD 8.4 does not name its peer, and DRBD 9 names it by its host name. Afterwards the lines name
// nodes of the cluster file. None: the standby may hide behind a name that fits no node.
std::optional<Lines> with_peers_as_nodes(Lines lines, const Cluster& cluster,
                                         const std::string& primary, const std::string& standby) {
  const std::vector<std::string> nodes = pluck(cluster.nodes, &Node::name);
  const std::vector<std::string> members = cluster.drbd ? cluster.drbd->nodes : nodes;
  bool has_stranger = false;
  for (Line& line : lines) {
    if (line.what != "lost" && line.what != "back") continue;
    const std::string node = line.of == "-" ? standby : own_name(nodes, line.of);
    line.of = node.empty() ? drbd_peer(members, primary, line.of) : node;
    has_stranger = has_stranger || !contains(nodes, line.of);
  }
  if (has_stranger && !contains(lines, &Line::of, standby)) return std::nullopt;
  return lines;
}

std::vector<Span> times_apart(const Lines& lines, const std::string& peer, double now_s) {
  std::vector<Span> spans;
  bool is_apart = false;
  for (const Line& line : lines) {
    if (line.of != peer) continue;
    if (line.what == "lost" && !std::exchange(is_apart, true)) spans.push_back({line.at_s, now_s});
    if (line.what == "back" && std::exchange(is_apart, false)) spans.back().to_s = line.at_s;
  }
  return spans;
}

class Counting {
 public:
  explicit Counting(const std::vector<RunSummary>& runs) {
    for (const RunSummary& run : runs)
      if (const auto from_s = parse_utc(run.started_utc))
        own_.push_back({*from_s, *from_s + run.duration_s + kShortDropSeconds});
  }

  void add_line(const Lines& of_primary, const std::string& standby) {
    const auto reach = reach_of(of_primary);
    if (!reach) return;
    std::map<YearEvent, int> found{{YearEvent::line_drops, 0}, {YearEvent::line_outages, 0}};
    apart_[standby] = times_apart(of_primary, standby, reach->to_s);
    for (const Span& span : apart_[standby])
      if (!is_within(own_, span.from_s))
        ++found[span.to_s - span.from_s <= kShortDropSeconds ? YearEvent::line_drops
                                                             : YearEvent::line_outages];
    add(found, standby, *reach);
  }

  void add_boots(const Lines& lines, const std::string& node) {
    const auto reach = reach_of(lines);
    if (!reach) return;
    std::map<YearEvent, int> found{{YearEvent::reboots, 0}, {YearEvent::crashes, 0}};
    const Line* last = nullptr;
    for (const Line& line : lines) {
      if (line.what != "up" && line.what != "down") continue;
      const Line* before = std::exchange(last, &line);
      if (before == nullptr || before->of == line.of || is_within(own_, line.at_s)) continue;
      if (before->what == "down") ++found[YearEvent::reboots];
      // A standby's crash is one of the times that the Primary lost it, and counted there.
      else if (!is_within(apart_[node], line.at_s))
        ++found[YearEvent::crashes];
    }
    add(found, node, *reach);
  }

  std::vector<JournalCount> counts;

 private:
  void add(const std::map<YearEvent, int>& found, const std::string& node, const Span& reach) {
    for (const auto& [event, count] : found)
      counts.push_back({event, node, count, (reach.to_s - reach.from_s) / kDaySeconds});
  }

  std::vector<Span> own_;
  std::map<std::string, std::vector<Span>> apart_;
};

}  // namespace
}  // namespace journals

std::vector<JournalCount> count_in_journals(const Cluster& cluster,
                                            const std::map<std::string, std::string>& said,
                                            const std::vector<RunSummary>& runs) {
  using namespace journals;
  const auto lines = [&said](const Node& node) {
    return said.contains(node.name) ? lines_of(said.at(node.name)) : Lines();
  };
  Counting counting(runs);
  for (const Node& primary : cluster.nodes)
    for (const Node& standby : cluster.nodes)
      if (primary.has_role("drbd-primary") && standby.has_role("drbd-secondary"))
        if (const auto named =
                with_peers_as_nodes(lines(primary), cluster, primary.name, standby.name))
          counting.add_line(*named, standby.name);
  for (const Node& node : cluster.nodes) counting.add_boots(lines(node), node.name);
  return counting.counts;
}

std::vector<JournalCount> ask_journals(const NodeSet& nodes, const std::vector<RunSummary>& runs,
                                       const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const Deadline deadline = Deadline::after(cluster.scaled(journals::kAskMax));
  const auto answers = in_parallel(cluster.nodes, [&](const Node& node) {
    const bool watches_line = cluster.drbd && node.has_role("drbd-primary");
    const auto said = exec_script(*nodes.remote(node.name), embedded::plan_journals_sh,
                                  {watches_line ? cluster.drbd->resource : ""}, deadline, stop);
    return std::pair(node.name, said ? said->out : std::string());
  });
  return count_in_journals(cluster, {answers.begin(), answers.end()}, runs);
}

}  // namespace ernstfall
