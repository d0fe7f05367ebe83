// host_recovery: whether a node comes back from a crash by itself, and leaves traces that tell why.
#include <map>

#include "harness/analysis/check/mount_facts.h"
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr double kClockSeconds = 1;

constexpr std::string_view kFeedWatchdog =
    "mkdir -p /etc/systemd/system.conf.d && printf '[Manager]\\nRuntimeWatchdogSec=60s\\n' > "
    "/etc/systemd/system.conf.d/watchdog.conf && systemctl daemon-reexec";

// These need the watchdog for themselves, drbd-reactor only while its node serves.
bool has_watchdog_user(const HostFacts& host) {
  return host.ha_units && (host.ha_units->contains("sbd.service") ||
                           host.ha_units->contains("drbd-reactor.service"));
}

void judge_hangs(const HostFacts& host, Look& look) {
  if (host.shares_its_kernel()) return;
  const Argv* states = look.need(host.watchdogs);
  if (states == nullptr) return;
  if (contains(*states, "slow")) return look.found(Msg::lint_watchdog_slow, "wdctl");
  if (contains(*states, "active")) return;
  const bool is_taken = has_watchdog_user(host);
  if (contains(*states, "alarm-active") || (!is_taken && contains(*states, "alarm-inactive")))
    return look.found(Msg::lint_watchdog_alarm,
                      "echo blacklist mei_wdt > /etc/modprobe.d/mei_wdt.conf  # and reboot");
  if (is_taken) return;
  if (contains(*states, "unread")) return look.unknown("the kernel does not show its watchdogs");
  if (!states->empty()) return look.found("/dev/watchdog", std::string(kFeedWatchdog));
  look.found(
      Msg::lint_watchdog_none,
      fmt::format("modprobe softdog && echo softdog > /etc/modules-load.d/softdog.conf && {}",
                  kFeedWatchdog));
}

void judge_power_controls(const LintFacts& facts, Look& look) {
  for (const auto& [node, answered] : facts.power_controls) {
    look.at(node);
    if (answered)
      look.judged();
    else if (answered.error().code == Errc::cancelled)
      look.unknown(answered.error().what);
    else
      look.about({}).found(answered.error().what);
  }
}

const LintRule kHostRecoveryRules[] = {
    {.id = "host.clock",
     .severity = LintSeverity::warning,
     .title = Msg::lint_clock,
     .why = Msg::lint_clock_why,
     .source = "https://docs.k3s.io/installation/requirements",
     .judge =
         [](const LintFacts& facts, Look& look) {
           // Only what is certain: by the bounds within which each clock is known.
           const HostFacts* ahead = nullptr;
           const HostFacts* behind = nullptr;
           for (const HostFacts& host : facts.hosts) {
             look.at(host.node);
             const NodeClockFacts* clock = look.need(host.clock);
             if (clock == nullptr) continue;
             if (ahead == nullptr || clock->lower_s > ahead->clock->lower_s) ahead = &host;
             if (behind == nullptr || clock->upper_s < behind->clock->upper_s) behind = &host;
           }
           if (ahead == nullptr) return;
           const double apart = ahead->clock->lower_s - behind->clock->upper_s;
           if (apart > kClockSeconds)
             look.about({}).found_on(
                 ahead->node, {Msg::lint_clock_what, {behind->node, DurationValue{apart * 1e3}}},
                 "timedatectl status");
         }},
    {.id = "host.time-sync",
     .severity = LintSeverity::warning,
     .title = Msg::lint_time_sync,
     .why = Msg::lint_time_sync_why,
     .source = "timedatectl(1): NTPSynchronized",
     .judge =
         [](const HostFacts& host, Look& look) {
           if (host.shares_its_kernel()) return;
           const bool* synchronized = look.need(host.time_synchronized);
           if (synchronized != nullptr && !*synchronized)
             look.found("NTPSynchronized=no", "timedatectl set-ntp true");
         }},
    {.id = "host.panic",
     .severity = LintSeverity::warning,
     .title = Msg::lint_panic,
     .why = Msg::lint_panic_why,
     .source = "https://docs.kernel.org/admin-guide/sysctl/kernel.html#panic",
     .cost = LintCost::node_stays_dead,
     .judge =
         [](const HostFacts& host, Look& look) {
           if (host.shares_its_kernel()) return;
           const std::string* panic = look.need(host.panic);
           if (panic != nullptr && *panic == "0")
             look.found("kernel.panic = 0",
                        "echo kernel.panic=10 > /etc/sysctl.d/60-panic.conf && sysctl --system");
         }},
    {.id = "host.watchdog",
     .severity = LintSeverity::notice,
     .title = Msg::lint_watchdog,
     .why = Msg::lint_watchdog_why,
     .source = "systemd-system.conf(5): RuntimeWatchdogSec=",
     .cost = LintCost::node_stays_hung,
     .judge = judge_hangs},
    {.id = "host.power-control",
     .severity = LintSeverity::warning,
     .title = Msg::lint_power_control,
     .why = Msg::lint_power_control_why,
     .source = "docs/reference/cluster-file.md",
     .judge = judge_power_controls},
    {.id = "host.journal",
     .severity = LintSeverity::notice,
     .title = Msg::lint_journal,
     .why = Msg::lint_journal_why,
     .source = "journald.conf(5): Storage=",
     .judge =
         [](const HostFacts& host, Look& look) {
           const bool* kept = look.need(host.journal_kept);
           if (kept != nullptr && !*kept)
             look.found("/run/log/journal", "mkdir -p /var/log/journal && journalctl --flush");
         }},
    {.id = "host.reboots-together",
     .severity = LintSeverity::warning,
     .title = Msg::lint_reboots,
     .why = Msg::lint_reboots_why,
     .source = "/etc/apt/apt.conf.d/50unattended-upgrades: Automatic-Reboot-Time",
     .judge =
         [](const LintFacts& facts, Look& look) {
           std::map<std::string, std::vector<std::string>> by_time;
           for (const HostFacts& host : facts.hosts) {
             look.at(host.node);
             const std::string* time = look.need(host.automatic_reboot);
             if (time != nullptr && !time->empty()) by_time[*time].push_back(host.node);
           }
           for (const auto& [time, nodes] : by_time)
             for (const std::string& node : nodes)
               if (nodes.size() > 1)
                 look.found_on(node, "Automatic-Reboot-Time " + time,
                               "editor /etc/apt/apt.conf.d/50unattended-upgrades");
         }},
    {.id = "host.fstab-drbd",
     .severity = LintSeverity::warning,
     .forbids = Forbids::restart,
     .title = Msg::lint_fstab,
     .why = Msg::lint_fstab_why,
     .source = "systemd.mount(5): nofail, noauto",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const std::set<std::string> places = facts.replicated_places();
           for (const HostFacts& host : facts.hosts) {
             look.at(host.node);
             const auto* fstab = look.need(host.fstab);
             if (fstab == nullptr || look.need(host.on_drbd) == nullptr) continue;
             for (const std::string& line : *fstab) {
               const auto mount = parse_mount(line);
               if (!mount || mount->has("noauto") || mount->has("nofail")) continue;
               const bool binds = mount->has("bind") || mount->has("rbind");
               const auto is_bound_to = [&](const std::string& place) {
                 return binds && is_at_or_below(mount->device, place);
               };
               for (const HostFacts& any : facts.hosts)
                 if (binds && places.empty()) (void)look.need(any.mounts);
               // If this node cannot tell, rely on the node that has it mounted.
               if (host.lies_on_drbd(*mount).value_or(places.contains(mount->place)) ||
                   std::ranges::any_of(places, is_bound_to))
                 look.found(line, "editor /etc/fstab");
             }
           }
         }},
    {.id = "host.write-barriers",
     .severity = LintSeverity::error,
     .title = Msg::lint_barriers,
     .why = Msg::lint_barriers_why,
     .source = "ext4(5): nobarrier",
     .cost = LintCost::writes_are_lost,
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* mounts = look.need(host.mounts);
           if (mounts == nullptr) return;
           for (const MountFacts& mount : *mounts)
             if (mount.has("nobarrier") || mount.has("barrier=0"))
               look.found(mount.place + ": nobarrier",
                          "mount -o remount,barrier=1 " + shell_quote_word(mount.place));
         }},
};

}  // namespace

std::span<const LintRule> host_recovery_rules() {
  return kHostRecoveryRules;
}

}  // namespace ernstfall
