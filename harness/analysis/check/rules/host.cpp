// host: whether a node is in order now.
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr int kFullPercent = 90;
constexpr std::uint64_t kRoomyKib = 20ULL << 20U;  // nobody fills this overnight
constexpr double kThinPoolPercent = 85;

void list_found(const Result<std::vector<std::string>>& fact, Look& look,
                const std::string& command) {
  if (const auto* lines = look.need(fact))
    for (const std::string& line : *lines)
      look.about(line.substr(0, line.find_first_of(" :"))).found(line, command);
}

const LintRule kHostRules[] = {
    {.id = "host.reachable",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_reachable,
     .why = Msg::lint_reachable_why,
     .source = "ssh(1)",
     .judge =
         [](const HostFacts& host, Look& look) {
           if (!host.answered)
             look.about({}).found(host.answered.error().what);
           else
             look.need(host.kernel);
         }},
    {.id = "host.run-in-progress",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ours,
     .why = Msg::lint_ours_why,
     .source = "docs/explanation/safety.md",
     .judge = [](const HostFacts& host, Look& look) { list_found(host.ours, look, ""); }},
    {.id = "host.disk-space",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_space,
     .why = Msg::lint_space_why,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* space = look.need(host.space);
           if (space == nullptr) return;
           for (const SpaceFacts& place : *space)
             if (place.used_percent >= kFullPercent && place.free < kRoomyKib)
               look.about(place.place)
                   .found(
                       {Msg::lint_space_what,
                        {place.place, plain_number(static_cast<std::uint64_t>(place.used_percent)),
                         FigureValue{format_bytes(place.free * 1024)}}},
                       "du -xhd1 " + shell_quote_word(place.place) + " | sort -h | tail");
         }},
    {.id = "host.inodes",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_inodes,
     .why = Msg::lint_inodes_why,
     .source = "df(1): --inodes",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* inodes = look.need(host.inodes);
           if (inodes == nullptr) return;
           for (const SpaceFacts& place : *inodes)
             if (place.used_percent >= kFullPercent)
               look.about(place.place)
                   .found(
                       {Msg::lint_inodes_what,
                        {place.place,
                         plain_number(static_cast<std::uint64_t>(place.used_percent))}},
                       "du -xd1 --inodes " + shell_quote_word(place.place) + " | sort -n | tail");
         }},
    {.id = "host.file-system-errors",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ext4,
     .why = Msg::lint_ext4_why,
     .source = "https://docs.kernel.org/admin-guide/ext4.html: errors_count",
     .judge =
         [](const HostFacts& host, Look& look) {
           list_found(host.ext4_errors, look, "journalctl -k -g 'EXT4-fs error'");
         }},
    {.id = "host.failed-units",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_failed_units,
     .why = Msg::lint_failed_units_why,
     .source = "systemctl(1): list-units --failed",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* units = look.need(host.failed_units);
           if (units == nullptr) return;
           for (const std::string& unit : *units)
             look.found(unit, "systemctl status " + shell_quote_word(unit));
         }},
    {.id = "host.raid-degraded",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_raid,
     .why = Msg::lint_raid_why,
     .source = "md(4): /proc/mdstat",
     .judge = [](const HostFacts& host,
                 Look& look) { list_found(host.degraded_raids, look, "cat /proc/mdstat"); }},
    {.id = "host.disk-dying",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_dying,
     .why = Msg::lint_dying_why,
     .source = "smartctl(8): --health",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* disks = look.need(host.dying_disks);
           if (disks == nullptr) return;
           for (const std::string& disk : *disks) look.found(disk, "smartctl -a /dev/" + disk);
         }},
    {.id = "host.memory-errors",
     .severity = LintSeverity::error,
     .title = Msg::lint_memory,
     .why = Msg::lint_memory_why,
     .source = "https://docs.kernel.org/admin-guide/ras.html: ue_count",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* counts = look.need(host.memory_errors);
           if (counts == nullptr) return;
           for (const std::string& count : *counts)
             if (!count.ends_with(" 0")) look.about(count.substr(0, count.rfind(' '))).found(count);
         }},
    {.id = "host.thin-pool",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_thin_pool,
     .why = Msg::lint_thin_pool_why,
     .source = "lvmthin(7): Data space exhaustion",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* pools = look.need(host.thin_pools);
           if (pools == nullptr) return;
           for (const ThinPoolFacts& pool : *pools)
             if (pool.used_percent >= kThinPoolPercent)
               look.about(pool.name).found(
                   {Msg::lint_thin_pool_what, {pool.name, NumberValue{pool.used_percent, 0}}},
                   "lvs -a");
         }},
    {.id = "host.reboot-required",
     .severity = LintSeverity::notice,
     .title = Msg::lint_reboot,
     .why = Msg::lint_reboot_why,
     .source = "https://www.debian.org/doc/debian-policy/"
               "ch-opersys.html#signaling-that-a-reboot-is-required",
     .judge =
         [](const HostFacts& host, Look& look) {
           const bool* required = look.need(host.reboot_required);
           if (required != nullptr && *required)
             look.found("/run/reboot-required", "cat /run/reboot-required.pkgs");
         }},
};

}  // namespace

std::span<const LintRule> host_rules() {
  return kHostRules;
}

}  // namespace ernstfall
