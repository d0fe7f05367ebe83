// host_boot: what would keep a node or its service from coming back after a restart.
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

void judge_next_boot(const HostFacts& host, Look& look) {
  const Argv* flaws = look.need(host.boot_flaws);
  if (flaws == nullptr) return;
  for (const std::string& flaw : *flaws) {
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

void judge_passphrases(const HostFacts& host, Look& look) {
  if (const Argv* disks = look.need(host.locked_disks))
    for (const std::string& disk : *disks) look.found(disk, "editor /etc/crypttab");
}

void judge_disabled_units(const HostFacts& host, Look& look) {
  if (const Argv* units = look.need(host.disabled_units))
    for (const std::string& unit : *units)
      look.found(unit, shell_quote({"systemctl", "enable", unit}));
}

void judge_manual_start(const HostFacts& host, Look& look) {
  if (const Argv* units = look.need(host.disabled_service))
    for (const std::string& unit : *units) look.found(unit);
}

constexpr std::array<LintRule, 4> kHostBootRules{{
    {.id = "host.next-boot",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .forbids = Forbids::restart,
     .title = Msg::lint_next_boot,
     .why = Msg::lint_next_boot_why,
     .source = "update-initramfs(8), dpkg(1): Package states",
     .judge = judge_next_boot},
    {.id = "host.passphrase",
     .severity = LintSeverity::warning,
     .forbids = Forbids::restart,
     .title = Msg::lint_passphrase,
     .why = Msg::lint_passphrase_why,
     .source = "crypttab(5)",
     .judge = judge_passphrases},
    {.id = "host.not-enabled",
     .severity = LintSeverity::warning,
     .forbids = Forbids::restart,
     .title = Msg::lint_not_enabled,
     .why = Msg::lint_not_enabled_why,
     .source = "systemctl(1): is-enabled",
     .judge = judge_disabled_units},
    {.id = "host.manual-start",
     .severity = LintSeverity::notice,
     .forbids = Forbids::unattended_restart,
     .title = Msg::lint_manual_start,
     .why = Msg::lint_manual_start_why,
     .source = "systemctl(1): is-enabled",
     .judge = judge_manual_start},
}};

}  // namespace

std::span<const LintRule> host_boot_rules() {
  return kHostBootRules;
}

}  // namespace ernstfall
