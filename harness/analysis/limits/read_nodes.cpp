// read_nodes: the sections of resources.sh, as rows.
#include "harness/analysis/limits/read_nodes.h"

#include "embedded/limits.h"
#include "harness/analysis/check/gather.h"
#include "harness/execution/inject/ask_sections.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr Nanos kReadNodeMax = std::chrono::seconds(30);  // scaled

// Empty where the kubelet mounts one.
Argv volume_mounts(const Cluster& cluster) {
  Argv mounts;
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd) mounts.push_back(view.drbd->mount);
  return mounts;
}

// A line of numbers, and maybe a name after them.
struct Counts {
  std::vector<double> numbers;
  std::string name;
};

class NodeRows {
 public:
  NodeRows(const Cluster& cluster, const Node& node, const Answers& answers, LimitsReport& report)
      : cluster_(cluster), node_(node), answers_(answers), report_(report) {}

  void add_all() {
    const auto kubelet = answers_.text("kubelet");
    knows_kubelet_ = kubelet || kubelet.error().code == Errc::unsupported;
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
        std::max(report_.page_cache, page_cache_time(answers_.text("writeback").value_or("")));
    const auto pools = host_facts(node_.name, answers_, {}).thin_pools;
    note_unread("thin-pools", pools);
    for (const ThinPoolFacts& pool : pools.value_or(std::vector<ThinPoolFacts>()))
      set(add(Resource::thin_pool, pool.name, pool.used_percent, 100), 100, LimitOrigin::size,
          Msg::lim_pool_stops);
    if (cluster_.drbd && node_.has_copy() && !serves) add_standby(cluster_.drbd->line_bits_per_s);
  }

 private:
  template <typename Value>
  void note_unread(const std::string& section, const Result<Value>& said) {
    if (!said && said.error().code != Errc::unsupported)
      report_.unread.push_back(labelled(node_.name, labelled(section, said.error().what)));
  }

  Argv lines(const std::string& section) {
    const auto said = answers_.lines(section);
    note_unread(section, said);
    return said.value_or(Argv());
  }

  std::vector<Counts> counts(const std::string& section, std::size_t wanted) {
    std::vector<Counts> all;
    Argv said = lines(section);
    if (said.empty() && section != "capped" && answers_.text(section)) said.emplace_back();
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
  const Answers& answers_;
  LimitsReport& report_;
  bool knows_kubelet_ = true;
};

}  // namespace

LimitsReport limits_from(const Cluster& cluster, std::vector<Answers> answers) {
  LimitsReport report;
  report.cluster = cluster.name;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    answers[i].must_have({"system-mounts", "system-0", "memory", "processor"});
    if (answers[i].whole())
      NodeRows(cluster, cluster.nodes[i], answers[i], report).add_all();
    else
      report.unread.push_back(labelled(cluster.nodes[i].name, answers[i].whole().error().what));
  }
  for (const std::string& mount : volume_mounts(cluster))
    if (mount.empty())
      add_once(report.unread, Text(Msg::lim_mounted_by_kubelet));
    else if (!contains(report.limits, &Limit::place, mount))
      report.unread.push_back({Msg::lim_not_mounted, {mount}});
  return report;
}

LimitsReport read_limits(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const Deadline deadline = Deadline::after(cluster.scaled(kReadNodeMax));
  std::vector<Answers> answers(cluster.nodes.size(), Answers(std::string_view()));
  in_parallel(cluster.nodes, [&](const Node& node) {
    Argv args{"", cluster.service ? join(cluster.service->units, " ") : ""};
    if (cluster.drbd && node.has_copy()) args.front() = cluster.drbd->disk;
    if (cluster.runs_drbd(node.name))
      std::ranges::copy(volume_mounts(cluster), std::back_inserter(args));
    answers[static_cast<std::size_t>(&node - cluster.nodes.data())] =
        ask_sections(nodes, node.name, embedded::resources_sh, args, deadline, stop);
  });
  LimitsReport report = limits_from(cluster, std::move(answers));
  report.read_utc = format_utc(wall_now());
  return report;
}

}  // namespace ernstfall
