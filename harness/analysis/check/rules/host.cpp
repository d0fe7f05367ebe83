// host: whether a node is in order now.
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr std::uint64_t kFullPercent = 90;
constexpr std::uint64_t kRoomyKib = 20ULL << 20U;  // nobody fills this overnight
constexpr double kThinPoolPercent = 85;

// "md0 : active raid1 sdb1[1] sda1[0]", and below it "[2/1] [U_]".
void judge_raids(const NodeFacts& host, Look& look) {
  std::string name;
  for (const std::string& line : split(look.each(host.text("raid")), '\n')) {
    if (const std::size_t colon = line.find(" : "); colon != std::string::npos && line[0] != ' ')
      name = line.substr(0, colon);
    const std::size_t state = line.rfind("] [");
    if (state != std::string::npos && line.find('_', state) != std::string::npos)
      look.about(name).found(name + " " + line.substr(state + 2), "cat /proc/mdstat");
  }
}

void judge_reachable(const NodeFacts& host, Look& look) {
  const ClusterFacts& facts = look.facts;
  // If no node answers, this machine is the likelier cause.
  const bool is_unseen = facts.second_look.no_node_answers && facts.switched_off.empty() &&
                         !facts.users().are_harmed();
  if (host.is_silent() && !is_unseen && !facts.is_locked_out_of(host.node))
    return look.about({}).found(host.whole.error().what);
  look.knows(host.text("kernel"));
}

void judge_unlisted(const ClusterFacts& facts, Look& look) {
  std::map<std::string, std::string> seen_by;
  for (const DrbdFacts* drbd : facts.resources())
    if (look.at(drbd->node).knows(drbd->state))
      for (const std::string& name : drbd->unlisted_peers())
        seen_by.emplace("DRBD: " + name, drbd->node);
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api != nullptr && (api->has("ready") || api->has("nodes"))) {
    const Status listed = api->check_list("nodes");
    look.at(api->node).judged();
    if (!listed) look.unknown(listed.error().what);
    for (const Json& node : api->items("nodes"))
      if (facts.cluster.find_node(look.name_of(node)) == nullptr)
        seen_by.emplace("Kubernetes: " + object_name(node), api->node);
  }
  for (const auto& [name, node] : seen_by) look.found_on(node, name);
}

}  // namespace

const std::vector<LintRule> kHostRules{
    {.id = "host.reachable",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_reachable,
     .source = "ssh(1)",
     .judge = judge_reachable},
    {.id = "host.unlisted",
     .severity = LintSeverity::warning,
     .title = Msg::lint_unlisted,
     .source = "docs/reference/cluster-file.md",
     .judge = judge_unlisted},
    {.id = "host.run-in-progress",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ours,
     .source = "docs/explanation/safety.md",
     .judge = EachLine{.section = "ours", .has_figures = true}},
    {.id = "host.disk-space",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_space,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const auto& [place, free_kib, used] : look.each(free_space_of(host, "space")))
             if (used >= kFullPercent && free_kib < kRoomyKib)
               look.about(place).found(
                   {Msg::lint_space_what,
                    {place, plain_number(used), FigureValue{format_bytes(free_kib * 1024)}}},
                   "du -xhd1 " + shell_quote_word(place) + " | sort -h | tail");
         }},
    {.id = "host.inodes",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_inodes,
     .source = "df(1): --inodes",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const auto& [place, free, used] : look.each(free_space_of(host, "inodes")))
             if (used >= kFullPercent)
               look.about(place).found(
                   {Msg::lint_inodes_what, {place, plain_number(used)}},
                   "du -xd1 --inodes " + shell_quote_word(place) + " | sort -n | tail");
         }},
    {.id = "host.file-system-errors",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ext4,
     .source = "https://docs.kernel.org/admin-guide/ext4.html: errors_count",
     .judge = EachLine{"ext4-errors", "journalctl -k -g 'EXT4-fs error'", true}},
    {.id = "host.failed-units",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_failed_units,
     .source = "systemctl(1): list-units --failed",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const std::string& unit : look.each(unit_names(host, "failed-units")))
             look.found(unit, "systemctl status " + shell_quote_word(unit));
         }},
    {.id = "host.raid-degraded",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_raid,
     .source = "md(4): /proc/mdstat",
     .judge = judge_raids},
    {.id = "host.disk-dying",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_dying,
     .source = "smartctl(8): --health",
     .judge = EachLine{"dying-disks", "smartctl -a /dev/{}"}},
    {.id = "host.memory-errors",
     .severity = LintSeverity::error,
     .title = Msg::lint_memory,
     .source = "https://docs.kernel.org/admin-guide/ras.html: ue_count",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const std::string& count : look.each(host.lines("memory-errors")))
             if (!count.ends_with(" 0")) look.about(count.substr(0, count.rfind(' '))).found(count);
         }},
    {.id = "host.thin-pool",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_thin_pool,
     .source = "lvmthin(7): Data space exhaustion",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const auto& [name, used] : look.each(thin_pools_of(host)))
             if (used >= kThinPoolPercent)
               look.about(name).found({Msg::lint_thin_pool_what, {name, NumberValue{used, 0}}},
                                      "lvs -a");
         }},
    {.id = "host.reboot-required",
     .severity = LintSeverity::notice,
     .title = Msg::lint_reboot,
     .source = "https://www.debian.org/doc/debian-policy/"
               "ch-opersys.html#signaling-that-a-reboot-is-required",
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (look.need(host.word("reboot-required")) == "yes")
             look.found("/run/reboot-required", "cat /run/reboot-required.pkgs");
         }},
};

}  // namespace ernstfall
