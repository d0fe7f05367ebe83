// drbd_options: whether DRBD is told what keeps data safe.

#include "harness/analysis/check/drbd_advice.h"
#include "harness/analysis/check/rule.h"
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

namespace {

// Each value that is in `bad`, as "KEY VALUE".
void refuse_values(const DrbdFacts& drbd, Look& look, std::string_view key,
                   std::initializer_list<std::string_view> bad, std::string_view option) {
  const DrbdOptions* options = look.need(drbd.options);
  if (options == nullptr) return;
  for (const std::string& value : options->values(key))
    if (contains(bad, value))
      look.found(fmt::format("{} {}", key, value.empty() ? "\"\"" : value),
                 set_drbd_option(drbd, option));
}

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
void refuse_dropped_voters(const DrbdFacts& drbd, Look& look) {
  refuse_values(drbd, look, kRemoteRead, {"no"}, "net { allow-remote-read yes; }");
}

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

void judge_crash_resync(const LintFacts& facts, Look& look) {
  std::uint64_t largest_bytes = 0;
  for (const DrbdFacts& drbd : facts.drbd) {
    look.at(drbd.node);
    const DrbdNodeState* state = look.need(drbd.state);
    const DrbdOptions* options = look.need(drbd.options);
    if (state == nullptr || options == nullptr) continue;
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

const LintRule kDrbdOptionRules[] = {
    {.id = "drbd.unfenced",
     .severity = LintSeverity::warning,
     .title = Msg::lint_split_brain,
     .why = Msg::lint_split_brain_why,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           const std::string* version = look.need(drbd.version);
           if (options == nullptr || version == nullptr || fences(*options)) return;
           if (has_quorum(drbd, *options)) return refuse_dropped_voters(drbd, look);
           if (version->starts_with("8"))
             return look.found("fencing dont-care", fence_drbd_peer(drbd));
           const std::string what =
               fmt::format("quorum {}, fencing dont-care", quorum_of(*options));
           if (drbd.members.size() > 2)
             look.found(what, set_drbd_option(
                                  drbd, "options { quorum majority; on-no-quorum io-error; }"));
           else if (drbd.is_managed_by("linstor"))
             look.found(what, add_diskless_member(drbd));  // LINSTOR switches the quorum on then
           else
             look.found(what, fence_drbd_peer(drbd));
         }},
    {.id = "drbd.after-split-brain",
     .severity = LintSeverity::warning,
     .title = Msg::lint_after_sb,
     .why = Msg::lint_after_sb_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/"
               "#s-automatic-split-brain-recovery-configuration",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const char* key : {"after-sb-0pri", "after-sb-1pri", "after-sb-2pri"})
             refuse_values(
                 drbd, look, key,
                 {"discard-younger-primary", "discard-older-primary", "discard-least-changes",
                  "discard-local", "discard-remote", "discard-secondary", "violently-as0p"},
                 fmt::format("net {{ {} disconnect; }}", key));
         }},
    {.id = "drbd.flushes",
     .severity = LintSeverity::warning,
     .title = Msg::lint_flushes,
     .why = Msg::lint_flushes_why,
     .source = "drbd.conf(5): disk-flushes, md-flushes",
     .cost = LintCost::writes_are_lost,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const char* key : {"disk-flushes", "md-flushes"})
             refuse_values(drbd, look, key, {"no"}, fmt::format("disk {{ {} yes; }}", key));
         }},
    {.id = "drbd.protocol",
     .severity = LintSeverity::warning,
     .title = Msg::lint_protocol,
     .why = Msg::lint_protocol_why,
     .source = "drbd.conf(5): protocol",
     .cost = LintCost::writes_are_lost,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           refuse_values(drbd, look, "protocol", {"A", "B"}, "net { protocol C; }");
         }},
    {.id = "drbd.verify",
     .severity = LintSeverity::warning,
     .title = Msg::lint_verify,
     .why = Msg::lint_verify_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-online-verify",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           refuse_values(drbd, look, "verify-alg", {""}, "net { verify-alg crc32c; }");
         }},
    {.id = "drbd.long-resync",
     .severity = LintSeverity::warning,
     .title = Msg::lint_long_resync,
     .why = Msg::lint_long_resync_why,
     .source = "drbd.conf(5): al-extents, csums-alg",
     .remedy = "short-resync",
     .judge = judge_crash_resync},
    {.id = "drbd.dual-primary",
     .severity = LintSeverity::error,
     .title = Msg::lint_dual_primary,
     .why = Msg::lint_dual_primary_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-dual-primary-mode",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           if (options != nullptr && !options->has("fencing", "resource-and-stonith"))
             refuse_values(drbd, look, "allow-two-primaries", {"yes"},
                           "net { allow-two-primaries no; }");
         }},
    {.id = "drbd.ko-count",
     .severity = LintSeverity::warning,
     .title = Msg::lint_ko_count,
     .why = Msg::lint_ko_count_why,
     .source = "drbd.conf(5): ko-count",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           refuse_values(drbd, look, "ko-count", {"0"}, "net { ko-count 7; }");
         }},
    {.id = "drbd.io-error",
     .severity = LintSeverity::warning,
     .title = Msg::lint_io_error,
     .why = Msg::lint_io_error_why,
     .source = "drbd.conf(5): on-io-error",
     .cost = LintCost::disk_errors_pass,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           refuse_values(drbd, look, "on-io-error", {"pass_on"}, "disk { on-io-error detach; }");
         }},
    {.id = "drbd.remote-read",
     .severity = LintSeverity::warning,
     .title = Msg::lint_remote_read,
     .why = Msg::lint_remote_read_why,
     .source = "https://github.com/LINBIT/drbd: drbd_state.c, calc_quorum()",
     .cost = LintCost::copies_diverge,
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           if (options != nullptr && has_quorum(drbd, *options)) refuse_dropped_voters(drbd, look);
         }},
    {.id = "drbd.quorum-of-two",
     .severity = LintSeverity::warning,
     .title = Msg::lint_quorum_of_two,
     .why = Msg::lint_quorum_of_two_why,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-quorum-tiebreaker",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           if (options != nullptr && has_quorum(drbd, *options) && drbd.members.size() == 2)
             look.found("quorum " + quorum_of(*options), add_diskless_member(drbd));
         }},
    {.id = "drbd.no-data-policy",
     .severity = LintSeverity::notice,
     .title = Msg::lint_no_data,
     .why = Msg::lint_no_data_why,
     .source = "drbd.conf-9.0(5): on-no-data-accessible, on-no-quorum",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           if (options == nullptr || !has_quorum(drbd, *options)) return;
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
     .why = Msg::lint_plain_text_why,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-tls",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           const DrbdOptions* config = look.need(drbd.config);
           if (options == nullptr || config == nullptr || options->has("tls", "yes")) return;
           for (const std::string& address : drbd_addresses(*config))
             if (!is_private_address(drbd_host_of(address)))
               look.found(address, replicate_in_vpn(drbd));
         }},
    {.id = "drbd.disk-name",
     .severity = LintSeverity::warning,
     .title = Msg::lint_disk_name,
     .why = Msg::lint_disk_name_why,
     .source = "udev(7): /dev/disk/by-id",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdOptions* options = look.need(drbd.options);
           if (options == nullptr) return;
           for (const char* key : {"disk", "backing-disk"})
             for (const std::string& disk : options->values(key))
               if (disk.starts_with("/dev/sd"))
                 look.found(disk, "ls -l /dev/disk/by-id | grep -w " + disk.substr(5));
         }},
    {.id = "drbd.boot-wait",
     .severity = LintSeverity::warning,
     .forbids = Forbids::restart_without_peer,
     .title = Msg::lint_boot_wait,
     .why = Msg::lint_boot_wait_why,
     .source = "drbd.conf(5): wfc-timeout",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const std::string* service = look.need(drbd.boot_service);
           if (service == nullptr || *service != "enabled") return;
           const DrbdOptions* config = look.need(drbd.config);
           if (config == nullptr) return;
           const std::vector<std::string> wait = config->values("wfc-timeout");
           if (wait.empty() || wait.front() == "0")
             look.found("wfc-timeout 0", set_drbd_option(drbd, "startup { wfc-timeout 120; }"));
         }},
};

}  // namespace

std::span<const LintRule> drbd_option_rules() {
  return kDrbdOptionRules;
}

}  // namespace ernstfall
