// own_machine: this machine's boot id, routes, tunnels and SSH configuration.
#include <sys/stat.h>

#include <cstdlib>

#include "harness/execution/run/guards/harness_dependencies.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/remote/ssh_settings.h"

namespace ernstfall {
namespace {

using WordRows = std::vector<std::vector<std::string>>;

WordRows word_rows(const std::string& text) {
  return pluck(filled_lines(text), [](const std::string& line) { return words_of(line); });
}

using AskLocally = std::function<WordRows(const Argv&)>;

// With several name servers, or several WireGuard peers, no single one is known to be needed.
void add_only_name_server(std::vector<std::string>& hops) {
  WordRows rows = word_rows(read_file("/etc/resolv.conf").value_or(""));
  std::erase_if(rows, [](const auto& row) { return row.size() < 2 || row[0] != "nameserver"; });
  if (rows.size() == 1) hops.push_back(rows[0][1]);
}

void add_route(const std::string& address, std::vector<std::string>& hops,
               const AskLocally& ask_locally) {
  for (const auto& route : ask_locally({"ip", "-o", "route", "get", address}))
    for (std::size_t i = 0; i + 1 < route.size(); ++i) {
      if (route[i] == "via") hops.push_back(route[i + 1]);
      if (route[i] != "dev") continue;
      const WordRows peers = ask_locally({"wg", "show", route[i + 1], "endpoints"});
      if (peers.size() == 1) hops.push_back(host_of_url("udp://" + peers[0].back()));
    }
}

std::vector<std::string> hops_from_here(std::string host, const AskLocally& ask_locally) {
  std::vector<std::string> addresses;
  std::vector<std::string> hops;
  if (!is_ip_address(host)) {
    SshAccess alias;
    alias.host = host;
    if (const auto settings = ssh_settings(alias)) host = settings->access.host;
  }
  if (is_ip_address(host)) {
    addresses.push_back(host);
  } else {
    for (const auto& row : ask_locally({"getent", "ahosts", "--", host}))
      add_once(addresses, row[0]);
    if (ask_locally({"getent", "-s", "files", "hosts", "--", host}).empty())
      add_only_name_server(hops);
  }
  for (const std::string& address : addresses) {
    hops.push_back(address);
    add_route(address, hops, ask_locally);
  }
  return hops;
}

// As commands: ProxyCommand is one already, and ProxyJump a list of destinations.
std::vector<std::string> jumps_from_here(const SshAccess& access) {
  const auto settings = ssh_settings(access);
  if (!settings || settings->jump.empty()) return {};
  if (contains(settings->jump, ' ')) return {settings->jump};
  std::vector<std::string> commands;
  for (const std::string& host : split(settings->jump, ',')) commands.push_back("ssh " + host);
  return commands;
}

}  // namespace

OwnMachine own_machine(const World& world, const std::filesystem::path& runs_root,
                       const std::stop_token& stop) {
  // Nothing if the program is missing or fails: the nodes' view of our address still counts.
  const AskLocally ask = [&world, stop](const Argv& argv) {
    return word_rows(world.ask_locally(argv, stop).value_or(""));
  };
  return {.boot_id = std::string(trim(read_file("/proc/sys/kernel/random/boot_id").value_or("?"))),
          .is_pod = std::getenv("KUBERNETES_SERVICE_HOST") != nullptr,
          .hops_to = [ask](const std::string& host) { return hops_from_here(host, ask); },
          .jump_commands = jumps_from_here,
          .keeps_runs_on =
              [runs_root](const std::string& mount) {
                struct stat runs {};
                struct stat other {};
                return ::stat(runs_root.c_str(), &runs) == 0 &&
                       ::stat(mount.c_str(), &other) == 0 && runs.st_dev == other.st_dev;
              }};
}

}  // namespace ernstfall
