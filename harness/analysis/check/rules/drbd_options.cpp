// drbd_options: whether DRBD is told what keeps data safe.

#include "harness/analysis/check/rule.h"
#include "harness/analysis/check/rules/drbd_advice.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/drbd/members.h"
#include "harness/foundation/drbd/resync.h"

namespace ernstfall {

bool is_private_address(const std::string& address) {
  return starts_with_any(address,
                         {"10.", "127.", "192.168.", "169.254.", "fc", "fd", "fe80:", "::1"}) ||
         is_private_ipv4(address) || is_in_network(address, "100.64.0.0/10");
}

void BadOption::operator()(const DrbdFacts& drbd, Look& look) const {
  const DrbdOptions options = look.each(drbd.options);
  for (const std::string& key : keys)
    for (const std::string& value : options.values(key))
      if (contains(bad, value))
        look.found(fmt::format("{} {}", key, value.empty() ? "\"\"" : value),
                   set_drbd_option(drbd, fmt::format("{} {{ {} {}; }}", block, key, good)));
}

namespace {

bool fences(const DrbdOptions& options) {
  return options.has("fencing", "resource-only") || options.has("fencing", "resource-and-stonith");
}
std::string quorum_of(const DrbdOptions& options) {
  const std::vector<std::string> quorum = options.values("quorum");
  return quorum.empty() ? "off" : quorum.front();
}
bool has_quorum(const DrbdFacts& drbd, const DrbdOptions& options) {
  return is_drbd_quorum(quorum_of(options), drbd.members.size());
}
const BadOption kDroppedVoters{"net", {std::string(kRemoteRead)}, {"no"}, "yes"};

constexpr Nanos kLongResync = std::chrono::minutes(10);
// Without drbd.line_rate, a resync counts as short only if it is short over a home line too.
constexpr double kHomeLineBitsPerS = 20e6;

std::string_view cure_for(const CrashResync& resync, const DrbdOptions& options) {
  if (options.has("al-updates", "no")) return "disk { al-updates yes; }";
  // Checksums do not lift DRBD's own limit.
  if (resync.shortest(0) > kLongResync && options.has("c-plan-ahead", "0"))
    return "disk { c-plan-ahead 20; }";
  if (resync.shortest(0) > kLongResync || resync.by_checksums) return "disk { al-extents FEWER; }";
  return "net { csums-alg sha1; } disk { c-fill-target 1M; }";
}

constexpr std::uint64_t kShortResyncBytes = 257ULL << 22U;  // the activity log after that step

void judge_crash_resync(const ClusterFacts& facts, Look& look) {
  std::uint64_t largest_bytes = 0;
  for (const DrbdFacts& drbd : facts.drbd) {
    look.at(drbd.node);
    const auto state = look.need(drbd.running());
    const auto options = look.need(drbd.options);
    if (!state || !options) continue;
    // Of a standby too: it is the next Primary, and the cure belongs on both ends.
    const CrashResync resync = crash_resync(drbd.resource, *state, *options);
    const double stated = facts.cluster.drbd->line_bits_per_s;
    const double rate = stated > 0 ? stated : kHomeLineBitsPerS;
    const Nanos time = resync.shortest(rate);
    if (time <= kLongResync) continue;
    largest_bytes = std::max(largest_bytes, resync.bytes);
    look.about({}).found(
        {stated > 0 ? Msg::lint_long_resync_what : Msg::lint_long_resync_assumed,
         {FigureValue{format_bytes(resync.bytes)}, NumberValue{to_seconds(time.count()) / 60, 0},
          NumberValue{rate / 1e6, 0}}},
        set_drbd_option(drbd, cure_for(resync, *options)));
  }
  if (largest_bytes > 0 && largest_bytes <= kShortResyncBytes) look.remedy_is_in_place();
}

}  // namespace

const std::vector<LintRule> kDrbdOptionRules{
    {.id = "drbd.unfenced",
     .severity = LintSeverity::warning,
     .title = Msg::lint_split_brain,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto options = look.need(drbd.options);
           const auto version = look.need(drbd.version());
           if (!options || !version || fences(*options)) return;
           if (has_quorum(drbd, *options)) return kDroppedVoters(drbd, look);
           if (version->starts_with("8"))
             return look.found("fencing dont-care", fence_drbd_peer(drbd));
           const std::string what =
               fmt::format("quorum {}, fencing dont-care", quorum_of(*options));
           if (drbd.members.size() > 2)
             look.found(what, set_drbd_option(
                                  drbd, "options { quorum majority; on-no-quorum io-error; }"));
           else if (is_linstors(drbd))
             look.found(what, add_diskless_member(drbd));  // LINSTOR switches the quorum on then
           else
             look.found(what, fence_drbd_peer(drbd));
         }},
    {.id = "drbd.after-split-brain",
     .severity = LintSeverity::warning,
     .title = Msg::lint_after_sb,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/"
               "#s-automatic-split-brain-recovery-configuration",
     .cost = LintCost::copies_diverge,
     .judge =
         BadOption{"net",
                   {"after-sb-0pri", "after-sb-1pri", "after-sb-2pri"},
                   {"discard-younger-primary", "discard-older-primary", "discard-least-changes",
                    "discard-local", "discard-remote", "discard-secondary", "violently-as0p"},
                   "disconnect"}},
    {.id = "drbd.flushes",
     .severity = LintSeverity::warning,
     .title = Msg::lint_flushes,
     .source = "drbd.conf(5): disk-flushes, md-flushes",
     .cost = LintCost::writes_are_lost,
     .judge = BadOption{"disk", {"disk-flushes", "md-flushes"}, {"no"}, "yes"}},
    {.id = "drbd.protocol",
     .severity = LintSeverity::warning,
     .title = Msg::lint_protocol,
     .source = "drbd.conf(5): protocol",
     .cost = LintCost::writes_are_lost,
     .judge = BadOption{"net", {"protocol"}, {"A", "B"}, "C"}},
    {.id = "drbd.verify",
     .severity = LintSeverity::warning,
     .title = Msg::lint_verify,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-online-verify",
     .judge = BadOption{"net", {"verify-alg"}, {""}, "crc32c"}},
    {.id = "drbd.long-resync",
     .severity = LintSeverity::warning,
     .title = Msg::lint_long_resync,
     .source = "drbd.conf(5): al-extents, csums-alg",
     .remedy = "short-resync",
     .judge = judge_crash_resync},
    {.id = "drbd.dual-primary",
     .severity = LintSeverity::error,
     .title = Msg::lint_dual_primary,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-dual-primary-mode",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           if (look.knows(drbd.options) && !drbd.options->has("fencing", "resource-and-stonith"))
             BadOption{"net", {"allow-two-primaries"}, {"yes"}, "no"}(drbd, look);
         }},
    {.id = "drbd.ko-count",
     .severity = LintSeverity::warning,
     .title = Msg::lint_ko_count,
     .source = "drbd.conf(5): ko-count",
     .judge = BadOption{"net", {"ko-count"}, {"0"}, "7"}},
    {.id = "drbd.io-error",
     .severity = LintSeverity::warning,
     .title = Msg::lint_io_error,
     .source = "drbd.conf(5): on-io-error",
     .cost = LintCost::disk_errors_pass,
     .judge = BadOption{"disk", {"on-io-error"}, {"pass_on"}, "detach"}},
    {.id = "drbd.remote-read",
     .severity = LintSeverity::warning,
     .title = Msg::lint_remote_read,
     .source = "https://github.com/LINBIT/drbd: drbd_state.c, calc_quorum()",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           if (has_quorum(drbd, look.each(drbd.options))) kDroppedVoters(drbd, look);
         }},
    {.id = "drbd.quorum-of-two",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .title = Msg::lint_quorum_of_two,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-quorum-tiebreaker",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           if (has_quorum(drbd, look.each(drbd.options)) && drbd.members.size() == 2)
             look.found("quorum " + quorum_of(*drbd.options), add_diskless_member(drbd));
         }},
    {.id = "drbd.no-data-policy",
     .severity = LintSeverity::notice,
     .title = Msg::lint_no_data,
     .source = "drbd.conf-9.0(5): on-no-data-accessible, on-no-quorum",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto options = look.need(drbd.options);
           if (!options || !has_quorum(drbd, *options)) return;
           const auto no_data = options->values("on-no-data-accessible");
           const auto no_quorum = options->values("on-no-quorum");
           if (!no_data.empty() && !no_quorum.empty() && no_data != no_quorum)
             look.found(fmt::format("on-no-data-accessible {}, on-no-quorum {}", no_data.front(),
                                    no_quorum.front()),
                        set_drbd_option(drbd, fmt::format("options {{ on-no-data-accessible {}; }}",
                                                          no_quorum.front())));
         }},
    {.id = "drbd.plain-text",
     .severity = LintSeverity::warning,
     .title = Msg::lint_plain_text,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-tls",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const auto options = look.need(drbd.options);
           const auto config = look.need(drbd.config);
           if (!options || !config || options->has("tls", "yes")) return;
           for (const std::string& address : drbd_addresses(*config))
             if (!is_private_address(drbd_host_of(address)))
               look.found(address, replicate_in_vpn(drbd));
         }},
    {.id = "drbd.disk-name",
     .severity = LintSeverity::warning,
     .title = Msg::lint_disk_name,
     .source = "udev(7): /dev/disk/by-id",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions options = look.each(drbd.options);
           for (const char* key : {"disk", "backing-disk"})
             for (const std::string& disk : options.values(key))
               if (disk.starts_with("/dev/sd"))
                 look.found(disk, "ls -l /dev/disk/by-id | grep -w " + disk.substr(5));
         }},
    {.id = "drbd.boot-wait",
     .severity = LintSeverity::warning,
     .forbids = Forbids::restart_without_peer,
     .title = Msg::lint_boot_wait,
     .source = "drbd.conf(5): wfc-timeout",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           if (look.need(drbd.word("boot-service")) != "enabled" || !look.knows(drbd.config))
             return;
           const Argv wait = drbd.config->values("wfc-timeout");
           if (wait.empty() || wait.front() == "0")
             look.found("wfc-timeout 0", set_drbd_option(drbd, "startup { wfc-timeout 120; }"));
         }},
};

}  // namespace ernstfall
