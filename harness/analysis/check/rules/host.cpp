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

}  // namespace

const std::vector<LintRule> kHostRules{
    {.id = "host.reachable",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_reachable,
     .source = "ssh(1)",
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (host.is_silent()) return look.about({}).found(host.whole.error().what);
           look.knows(host.text("kernel"));
         }},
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
