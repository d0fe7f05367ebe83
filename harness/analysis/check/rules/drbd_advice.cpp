// drbd_advice: files, LINSTOR, Pacemaker, drbd-reactor.
#include "harness/analysis/check/rules/drbd_advice.h"

namespace ernstfall {
namespace {

// Each option as `drbd-options` takes it; those of `handlers` have a prefix there.
std::string tell_linstor(const DrbdFacts& drbd, std::string_view option) {
  std::string command = "linstor resource-definition drbd-options";
  if (const auto options = parse_drbd_options(option))
    for (const DrbdOption& one : options->all)
      command += fmt::format(" --{}{} {}", one.block() == "handlers" ? "handler-" : "", one.key,
                             shell_quote_word(one.value));
  return command + " " + shell_quote_word(drbd.resource);
}

}  // namespace

std::string set_drbd_option(const DrbdFacts& drbd, std::string_view option) {
  if (drbd.is_managed_by("linstor")) return tell_linstor(drbd, option);
  return fmt::format(
      "editor {} && drbdadm adjust {}  # {}",
      shell_quote_word(drbd.config_file().empty() ? "/etc/drbd.d" : drbd.config_file()),
      shell_quote_word(drbd.resource), option);
}

std::string fence_drbd_peer(const DrbdFacts& drbd) {
  std::string handlers = "fence-peer \"...\";";
  if (drbd.is_managed_by("pacemaker"))
    handlers = drbd.is_version_8() ? "fence-peer /usr/lib/drbd/crm-fence-peer.sh; "
                                     "after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;"
                                   : "fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; "
                                     "unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;";
  return set_drbd_option(drbd, fmt::format("{} {{ fencing resource-only; }} handlers {{ {} }}",
                                           drbd.is_version_8() ? "disk" : "net", handlers));
}

std::string add_diskless_member(const DrbdFacts& drbd) {
  if (drbd.is_managed_by("linstor"))
    return fmt::format("linstor resource create THIRD {} --drbd-diskless",
                       shell_quote_word(drbd.resource));
  return set_drbd_option(drbd, "on THIRD { node-id 2; disk none; }");
}

std::string replicate_in_vpn(const DrbdFacts& drbd) {
  if (drbd.is_managed_by("linstor"))
    return fmt::format(
        "linstor node interface create {0} vpn ADDRESS-IN-A-VPN && linstor node "
        "set-property {0} PrefNic vpn  # every node",
        shell_quote_word(drbd.node));
  return set_drbd_option(drbd, "address ADDRESS-IN-A-VPN:7789; on every node");
}

std::string promote_drbd(const DrbdFacts& drbd) {
  if (drbd.is_managed_by("pacemaker")) return "crm_mon -1rf";
  if (drbd.is_managed_by("drbd-reactor")) return "drbd-reactorctl status";
  return "drbdadm primary " + shell_quote_word(drbd.resource);
}

}  // namespace ernstfall
