// host_recovery: whether a node comes back from a crash by itself, and leaves traces that tell why.
#include <map>

#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr double kClockSeconds = 1;

constexpr std::string_view kFeedWatchdog =
    "mkdir -p /etc/systemd/system.conf.d && printf '[Manager]\\nRuntimeWatchdogSec=60s\\n' > "
    "/etc/systemd/system.conf.d/watchdog.conf && systemctl daemon-reexec";
// Kernel packages may blacklist watchdogs, which modules-load.d obeys and modprobe does not.
// The file there is still needed, because systemd skips that unit if all such folders are empty.
constexpr std::string_view kLoadSoftdog =
    "modprobe softdog && echo softdog > /etc/modules-load.d/softdog.conf && "
    "mkdir -p /etc/systemd/system/systemd-modules-load.service.d && "
    "printf '[Service]\\nExecStartPre=-/sbin/modprobe softdog\\n' > "
    "/etc/systemd/system/systemd-modules-load.service.d/softdog.conf";

// A container, or a kernel that is a process, has no clock and no panic of its own.
bool shares_its_kernel(const NodeFacts& host, Look& look) {
  constexpr std::array<std::string_view, 10> kShared{
      "uml",    "lxc",    "lxc-libvirt", "systemd-nspawn", "docker",
      "podman", "openvz", "wsl",         "proot",          "container-other"};
  const auto kind = look.unless_unknown<std::string>(host.word("virtualization"));
  return kind && contains(kShared, *kind);
}

void judge_hangs(const NodeFacts& host, Look& look) {
  if (shares_its_kernel(host, look)) return;
  const auto states = look.need(host.lines("watchdogs"));
  if (!states) return;
  if (contains(*states, "slow")) return look.found(Msg::lint_watchdog_slow, "wdctl");
  if (contains(*states, "active")) return;
  // These need the watchdog for themselves, drbd-reactor only while its node serves.
  const auto units = look.unless_unknown(pairs_of(host, "ha-units"));
  if (!units) return;
  const bool is_taken = contains(*units, &Pairs::value_type::first, "sbd.service") ||
                        contains(*units, &Pairs::value_type::first, "drbd-reactor.service");
  if (contains(*states, "alarm-active") || (!is_taken && contains(*states, "alarm-inactive")))
    return look.found(Msg::lint_watchdog_alarm,
                      "echo blacklist mei_wdt > /etc/modprobe.d/mei_wdt.conf  # and reboot");
  if (is_taken) return;
  if (contains(*states, "unread")) return look.unknown("the kernel does not show its watchdogs");
  if (!states->empty()) return look.found("/dev/watchdog", std::string(kFeedWatchdog));
  look.found(Msg::lint_watchdog_none, fmt::format("{} && {}", kLoadSoftdog, kFeedWatchdog));
}

void judge_power_controls(const ClusterFacts& facts, Look& look) {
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

// Only what is certain: a clock is known within the time that its node took to answer.
void judge_clocks(const ClusterFacts& facts, Look& look) {
  std::multimap<double, std::string, std::greater<>> at_least_ahead_s;
  std::multimap<double, std::string> at_most_ahead_s;
  for (const NodeFacts& host : facts.nodes)
    if (const auto clock_s = look.at(host.node).need(clock_s_of(host))) {
      at_least_ahead_s.emplace(*clock_s - host.answered_s, host.node);
      at_most_ahead_s.emplace(*clock_s - host.asked_s, host.node);
    }
  if (at_most_ahead_s.empty()) return;
  const auto& [fastest_s, ahead] = *at_least_ahead_s.begin();
  const auto& [slowest_s, behind] = *at_most_ahead_s.begin();
  if (const double apart_s = fastest_s - slowest_s; apart_s > kClockSeconds)
    look.about({}).found_on(ahead, {Msg::lint_clock_what, {behind, DurationValue{apart_s * 1e3}}},
                            "timedatectl status");
}

// From 'Unattended-Upgrade::Automatic-Reboot "true";': "02:00" or "now"; empty: never.
std::string automatic_reboot_time(const Argv& lines) {
  std::map<std::string, std::string> values{{"Automatic-Reboot-Time ", "now"}};
  for (const std::string& line : lines)
    if (const Argv parts = split(line, '"'); parts.size() > 1)
      values[parts[0].substr(parts[0].rfind(':') + 1)] = parts[1];
  const bool reboots = contains(Argv{"true", "1", "yes"}, values["Automatic-Reboot "]);
  return reboots ? values["Automatic-Reboot-Time "] : "";
}

void judge_fstab(const NodeFacts& host, Look& look) {
  const auto fstab = look.need(host.lines("fstab"));
  if (!fstab || !look.knows(host.text("on-drbd"))) return;
  for (const std::string& line : *fstab) {
    const auto mount = parse_mount(line);
    if (!mount || mount->has("noauto") || mount->has("nofail")) continue;
    const bool binds = mount->has("bind") || mount->has("rbind");
    const std::optional<bool> is_replicated = lies_on_drbd(host, *mount);
    // If this node cannot tell, rely on the node that has it mounted.
    const auto places =
        binds || !is_replicated.has_value() ? look.replicated_places() : std::set<std::string>();
    const auto is_bound_to = [&](const std::string& place) {
      return binds && is_at_or_below(mount->device, place);
    };
    for (const NodeFacts& any : look.facts.nodes)
      if (binds && places.empty()) look.knows(any.text("mounts"));
    if (is_replicated.value_or(places.contains(mount->place)) ||
        std::ranges::any_of(places, is_bound_to))
      look.found(line, "editor /etc/fstab");
  }
}

void judge_next_boot(const NodeFacts& host, Look& look) {
  for (const std::string& flaw : look.each(host.lines("boot-flaws"))) {
    const Argv words = words_of(flaw);
    if (words.size() == 3 && words[0] == "package")
      look.about(words[1]).found(labelled(words[1], words[2]), "df -h /boot; dpkg --configure -a");
    else if (words.size() == 2)
      look.found({words[0] == "missing" ? Msg::lint_boot_file : Msg::lint_initramfs, {words[1]}},
                 "df -h /boot; ls -l /boot");
    else
      look.unknown(flaw);
  }
}

}  // namespace

const std::vector<LintRule> kHostRecoveryRules{
    {.id = "host.clock",
     .severity = LintSeverity::warning,
     .title = Msg::lint_clock,
     .source = "https://docs.k3s.io/installation/requirements",
     .judge = judge_clocks},
    {.id = "host.time-sync",
     .severity = LintSeverity::warning,
     .title = Msg::lint_time_sync,
     .source = "timedatectl(1): NTPSynchronized",
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (!shares_its_kernel(host, look) &&
               look.need(host.word("time-sync")).value_or("yes") != "yes")
             look.found("NTPSynchronized=no", "timedatectl set-ntp true");
         }},
    {.id = "host.panic",
     .severity = LintSeverity::warning,
     .title = Msg::lint_panic,
     .source = "https://docs.kernel.org/admin-guide/sysctl/kernel.html#panic",
     .cost = LintCost::node_stays_dead,
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (!shares_its_kernel(host, look) && look.need(host.word("panic")) == "0")
             look.found("kernel.panic = 0",
                        "echo kernel.panic=10 > /etc/sysctl.d/60-panic.conf && sysctl --system");
         }},
    {.id = "host.watchdog",
     .severity = LintSeverity::notice,
     .title = Msg::lint_watchdog,
     .source = "systemd-system.conf(5): RuntimeWatchdogSec=",
     .cost = LintCost::node_stays_hung,
     .judge = judge_hangs},
    {.id = "host.power-control",
     .severity = LintSeverity::warning,
     .title = Msg::lint_power_control,
     .source = "docs/reference/cluster-file.md",
     .judge = judge_power_controls},
    {.id = "host.journal",
     .severity = LintSeverity::notice,
     .title = Msg::lint_journal,
     .source = "journald.conf(5): Storage=",
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (look.need(host.word("journal")).value_or("kept") != "kept")
             look.found("/run/log/journal", "mkdir -p /var/log/journal && journalctl --flush");
         }},
    {.id = "host.reboots-together",
     .severity = LintSeverity::warning,
     .title = Msg::lint_reboots,
     .source = "/etc/apt/apt.conf.d/50unattended-upgrades: Automatic-Reboot-Time",
     .judge =
         [](const ClusterFacts& facts, Look& look) {
           std::map<std::string, Argv> by_time;
           for (const NodeFacts& host : facts.nodes)
             by_time[automatic_reboot_time(look.at(host.node).each(host.lines("automatic-reboot")))]
                 .push_back(host.node);
           for (const auto& [time, nodes] : by_time)
             for (const std::string& node : nodes)
               if (!time.empty() && nodes.size() > 1)
                 look.found_on(node, "Automatic-Reboot-Time " + time,
                               "editor /etc/apt/apt.conf.d/50unattended-upgrades");
         }},
    {.id = "host.fstab-drbd",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .forbids = Forbids::restart,
     .title = Msg::lint_fstab,
     .source = "systemd.mount(5): nofail, noauto",
     .judge = judge_fstab},
    {.id = "host.write-barriers",
     .severity = LintSeverity::error,
     .title = Msg::lint_barriers,
     .source = "ext4(5): nobarrier",
     .cost = LintCost::writes_are_lost,
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const Mount& mount : look.each(mounts_of(host)))
             if (mount.has("nobarrier") || mount.has("barrier=0"))
               look.found(mount.place + ": nobarrier",
                          "mount -o remount,barrier=1 " + shell_quote_word(mount.place));
         }},
    {.id = "host.next-boot",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_next_boot,
     .source = "update-initramfs(8), dpkg(1): Package states",
     .judge = judge_next_boot},
    {.id = "host.passphrase",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .forbids = Forbids::restart,
     .title = Msg::lint_passphrase,
     .source = "crypttab(5)",
     .judge = EachLine{"locked-disks", "editor /etc/crypttab"}},
    {.id = "host.not-enabled",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .forbids = Forbids::restart,
     .title = Msg::lint_not_enabled,
     .source = "systemctl(1): is-enabled",
     .judge = EachLine{"disabled-units", "systemctl enable {}"}},
    {.id = "host.manual-start",
     .severity = LintSeverity::notice,
     .hinders = {.reboot = true, .has_way_around = true},
     .forbids = Forbids::unattended_restart,
     .title = Msg::lint_manual_start,
     .source = "systemctl(1): is-enabled",
     .judge = EachLine{"disabled-service"}},
};

}  // namespace ernstfall
