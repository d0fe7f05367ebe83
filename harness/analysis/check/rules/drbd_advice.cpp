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

bool is_linstors(const DrbdFacts& drbd) {
  const Fact<std::string> file = drbd.config_file();
  return file && file->find("/linstor.d/") != std::string::npos;
}

std::string set_drbd_option(const DrbdFacts& drbd, std::string_view option) {
  if (is_linstors(drbd)) return tell_linstor(drbd, option);
  const Fact<std::string> file = drbd.config_file();
  if (!file) return {};
  return fmt::format("editor {} && drbdadm adjust {}  # {}", shell_quote_word(*file),
                     shell_quote_word(drbd.resource), option);
}

std::string fence_drbd_peer(const DrbdFacts& drbd) {
  const Fact<std::string> manager = drbd.manager();
  if (!manager || !drbd.version()) return {};
  std::string handlers = "fence-peer \"...\";";
  if (*manager == "pacemaker")
    handlers = drbd.is_version_8() ? "fence-peer /usr/lib/drbd/crm-fence-peer.sh; "
                                     "after-resync-target /usr/lib/drbd/crm-unfence-peer.sh;"
                                   : "fence-peer /usr/lib/drbd/crm-fence-peer.9.sh; "
                                     "unfence-peer /usr/lib/drbd/crm-unfence-peer.9.sh;";
  return set_drbd_option(drbd, fmt::format("{} {{ fencing resource-only; }} handlers {{ {} }}",
                                           drbd.is_version_8() ? "disk" : "net", handlers));
}

std::string add_diskless_member(const DrbdFacts& drbd) {
  if (is_linstors(drbd))
    return fmt::format("linstor resource create THIRD {} --drbd-diskless",
                       shell_quote_word(drbd.resource));
  return set_drbd_option(drbd, "on THIRD { node-id 2; disk none; }");
}

std::string replicate_in_vpn(const DrbdFacts& drbd) {
  if (is_linstors(drbd))
    return fmt::format(
        "linstor node interface create {0} vpn ADDRESS-IN-A-VPN && linstor node "
        "set-property {0} PrefNic vpn  # every node",
        shell_quote_word(drbd.node));
  return set_drbd_option(drbd, "address ADDRESS-IN-A-VPN:7789; on every node");
}

std::string promote_drbd(const DrbdFacts& drbd) {
  const Fact<std::string> manager = drbd.manager();
  if (!manager) return {};
  if (*manager == "pacemaker") return "crm_mon -1rf";
  if (*manager == "drbd-reactor") return "drbd-reactorctl status";
  return "drbdadm primary " + shell_quote_word(drbd.resource);
}

}  // namespace ernstfall
