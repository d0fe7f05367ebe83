// host_boot: what runs today only because a person once started it.
#include "harness/analysis/check/rule.h"

namespace ernstfall {
namespace {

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

constexpr std::array<LintRule, 3> kHostBootRules{{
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
