// read_nodes: the sections of resources.sh, as rows.
#include "harness/analysis/limits/read_nodes.h"

#include "harness/execution/facts/host_sections.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

// A line of numbers, and maybe a name after them.
struct Counts {
  std::vector<double> numbers;
  std::string name;
};

class NodeRows {
 public:
  NodeRows(const Cluster& cluster, const Node& node, const NodeFacts& facts, LimitsReport& report)
      : cluster_(cluster), node_(node), facts_(facts), report_(report) {}

  void add_all() {
    const auto kubelet = facts_.text("kubelet");
    knows_kubelet_ = !is_unknown(kubelet);
    note_unread("kubelet", kubelet);
    add_file_systems(Resource::root_disk, "system-", lines("system-mounts"));
    const bool serves = add_file_systems(Resource::data_volume, "volume-", volume_mounts(cluster_));
    for (const auto& [numbers, name] : counts("memory", 3)) {
      Limit& memory = add(Resource::memory, {}, numbers[1], numbers[0]);
      set(memory, 0, LimitOrigin::size, Msg::lim_out_of_memory);
      take_kubelet(memory, numbers[2]);
    }
    for (const auto& [numbers, name] : counts("processor", 2))
      add(Resource::processor, {}, numbers[1], numbers[0]);
    add_capped();
    report_.page_cache =
        std::max(report_.page_cache, page_cache_time(join(lines("writeback"), "\n")));
    for (const ThinPool& pool : take("thin-pools", thin_pools_of(facts_)))
      set(add(Resource::thin_pool, pool.name, pool.used_percent, 100), 100, LimitOrigin::size,
          Msg::lim_pool_stops);
    if (cluster_.drbd && node_.has_copy() && !serves) add_standby(cluster_.drbd->line_bits_per_s);
  }

 private:
  template <typename Value>
  void note_unread(const std::string& section, const Result<Value>& said) {
    if (is_unknown(said))
      report_.unread.push_back(labelled(node_.name, labelled(section, said.error().what)));
  }

  template <typename Value>
  Value take(const std::string& section, const Result<Value>& said) {
    note_unread(section, said);
    return said ? *said : Value();
  }
  Argv lines(const std::string& section) { return take(section, facts_.lines(section)); }

  std::vector<Counts> counts(const std::string& section, std::size_t wanted) {
    std::vector<Counts> all;
    Argv said = lines(section);
    if (said.empty() && section != "capped" && facts_.text(section)) said.emplace_back();
    for (const std::string& line : said) {
      Counts one;
      for (const std::string& word : words_of(line)) {
        if (const auto number = parse_number<double>(word); number && one.numbers.size() < wanted)
          one.numbers.push_back(*number);
        else
          one.name = word;
      }
      if (one.numbers.size() == wanted)
        all.push_back(std::move(one));
      else
        note_unread(section, Status(fail(Errc::protocol, "expected {} numbers: {}", wanted,
                                         elide(line, 80))));
    }
    return all;
  }

  Limit& add(Resource resource, const std::string& place, std::optional<double> today,
             double total) {
    return report_.limits.emplace_back(Limit{node_.name, resource, place, today, total});
  }

  static void set(Limit& row, std::optional<double> limit, LimitOrigin origin, const Text& effect) {
    row.limit = limit;
    row.origin = origin;
    row.effect = effect;
  }

  void take_kubelet(Limit& row, double evicts) const {
    row.kubelet_acts_at = evicts;
    if (!knows_kubelet_ && row.resource != Resource::data_volume)
      set(row, std::nullopt, LimitOrigin::unknown, {});
    else if (evicts > 0)
      set(row, evicts, LimitOrigin::kubelet, Msg::lim_evicts);
  }

  // Returns whether any of them is mounted.
  bool add_file_systems(Resource resource, const std::string& prefix, const Argv& mounts) {
    const std::size_t before = report_.limits.size();
    for (std::size_t i = 0; i < mounts.size(); ++i)
      for (const auto& [numbers, name] : counts(prefix + std::to_string(i), 7)) {
        Limit& space = add(resource, mounts[i], numbers[1], numbers[0]);
        set(space, 0, LimitOrigin::size,
            resource == Resource::data_volume ? Msg::lim_uploads_fail : Msg::lim_writes_fail);
        take_kubelet(space, numbers[2]);
        space.kubelet_acts_at = std::max(numbers[2], numbers[3]);
        if (knows_kubelet_ && numbers[3] > numbers[2])
          space.notes.push_back(
              {Msg::lim_collects,
               {FigureValue{format_bytes(static_cast<std::uint64_t>(numbers[3]))}}});
        if (numbers[4] == 0) continue;  // btrfs does not count inodes
        Limit& inodes = add(Resource::inodes, mounts[i], numbers[5], numbers[4]);
        set(inodes, 0, LimitOrigin::size, Msg::lim_no_new_files);
        take_kubelet(inodes, numbers[6]);
      }
    return report_.limits.size() > before;
  }

  // Replicas share a name, and the fullest stands for all.
  void add_capped() {
    std::vector<Counts> all = counts("capped", 2);
    std::ranges::sort(all, {}, [](const Counts& one) { return one.numbers[0] - one.numbers[1]; });
    for (const Counts& one : all)
      if (find_by(all, &Counts::name, one.name) == &one)
        set(add(Resource::service_memory, one.name, one.numbers[0] - one.numbers[1],
                one.numbers[0]),
            0, LimitOrigin::cgroup, Msg::lim_is_killed);
  }

  void add_standby(double line_bits_per_s) {
    Limit& line = add(Resource::line, {}, std::nullopt, 0);
    if (line_bits_per_s > 0) line.today = line_bits_per_s;
    line.notes.emplace_back(line.today ? Msg::lim_rate_as_stated : Msg::lim_state_rate);
    for (const auto& [numbers, name] : counts("disk", 2))
      add(Resource::standby_disk, name,
          numbers[0] > 0 ? std::optional(numbers[1] / numbers[0]) : std::nullopt, 0);
  }

  const Cluster& cluster_;
  const Node& node_;
  const NodeFacts& facts_;
  LimitsReport& report_;
  bool knows_kubelet_ = true;
};

}  // namespace

LimitsReport limits_from(const ClusterFacts& facts) {
  const Cluster& cluster = facts.cluster;
  LimitsReport report;
  report.cluster = cluster.name;
  report.read_utc = facts.read_utc;
  for (NodeFacts node : facts.nodes) {
    node.must_have({"system-mounts", "system-0", "memory", "processor"});
    if (node.whole)
      NodeRows(cluster, *cluster.find_node(node.node), node, report).add_all();
    else
      report.unread.push_back(labelled(node.node, node.whole.error().what));
  }
  for (const std::string& mount : volume_mounts(cluster))
    if (mount.empty())
      add_once(report.unread, Text(Msg::lim_mounted_by_kubelet));
    else if (!contains(report.limits, &Limit::place, mount))
      report.unread.push_back({Msg::lim_not_mounted, {mount}});
  return report;
}

}  // namespace ernstfall
