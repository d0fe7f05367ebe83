// harness_dependencies: holds the hops of each way against the nodes' own addresses.
#include "harness/execution/run/guards/harness_dependencies.h"

#include <algorithm>

#include "harness/execution/run/preflight.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// Of "root@load:22", "[192.0.2.11]:22" as `ssh -G` prints it, or "--connect=qemu+ssh://load/system".
// These are words of a shell, which a parser of URLs rejects.
std::string host_in(std::string word) {
  if (const std::size_t scheme = word.find("://"); scheme != std::string::npos)
    word.erase(0, scheme + 3);
  word = word.substr(0, word.find('/'));
  word.erase(0, word.rfind('@') + 1);
  if (word.starts_with('[')) return word.substr(1, word.find(']') - 1);
  return is_ip_address(word) ? word : word.substr(0, word.find(':'));
}

// Of a command, only URLs and the destination of `ssh` are known to be hosts.
std::vector<std::string> hosts_in_command(const Argv& argv) {
  constexpr std::string_view kSshOptionsWithValue = "BbcDEeFIiJLlmOopQRSWw";
  std::vector<std::string> hosts;
  const std::vector<std::string> words = words_of(join(argv, " "));
  bool in_ssh = false;
  for (std::size_t i = 0; i < words.size(); ++i) {
    const std::string& word = words[i];
    if (in_ssh && word.starts_with('-')) {
      if (word == "-J" && i + 1 < words.size()) hosts.push_back(host_in(words[i + 1]));
      if (word.size() == 2 && contains(kSshOptionsWithValue, word[1])) ++i;
      continue;
    }
    if (in_ssh || word.find("://") != std::string::npos) hosts.push_back(host_in(word));
    in_ssh = word == "ssh" || word.ends_with("/ssh");
  }
  return hosts;
}

std::vector<std::string> hosts_of_power(const PowerConfig& power) {
  std::vector<std::string> hosts = hosts_in_command(power.on);
  for (const std::string& place : {power.uri, power.url, power.host})
    hosts.push_back(host_in(place));
  std::erase(hosts, "");
  return hosts;
}

// A management controller may share its machine's address, and answers while that is off.
bool is_out_of_band(const PowerConfig& power) {
  using Kind = PowerConfig::Kind;
  return power.kind == Kind::amt || power.kind == Kind::ipmi || power.kind == Kind::redfish;
}

class Ways {
 public:
  Ways(const Cluster& cluster, const ClusterFacts& state, Standpoint& found)
      : cluster_(cluster), state_(state), found_(found) {}

  void add_ssh(const Node& node, const std::string& seen_as) {
    const std::string what = "to reach " + node.name;
    std::vector<std::string> hosts;
    for (const std::string& jump : found_.machine.jump_commands(node.ssh))
      std::ranges::copy(hosts_in_command({jump}), std::back_inserter(hosts));
    if (hosts.empty()) add_hops(node.ssh.host, what, node.name);
    for (const std::string& host : hosts) add_host(host, what, node.name);
    // This also finds a router that translates addresses, and a proxy of any kind.
    need(owner_of(seen_as), what, node.name);
  }

  void add_power(const Node& node) {
    const std::string what = "to reach the power control of " + node.name;
    for (const std::string& host : hosts_of_power(node.power)) {
      const bool shared = is_out_of_band(node.power) &&
                          (contains(node.addresses(), host) || owner_of(host) == node.name);
      add_host(host, what, shared ? node.name : "");
    }
  }

 private:
  // Bridges for containers have the same address on every node.
  std::string owner_of(const std::string& address) const {
    std::vector<std::string> owners;
    for (const NodeFacts& node : state_.nodes)
      for (const std::string& line : fingerprint_lines(node, "addresses"))  // of `ip -o addr`
        if (const Argv words = words_of(line); words.size() > 3 && words[1] != "lo" &&
                                               words[3].substr(0, words[3].find('/')) == address)
          add_once(owners, node.node);
    return owners.size() == 1 ? owners.front() : std::string();
  }

  void need(const std::string& node, const std::string& what, const std::string& except) {
    if (!node.empty() && node != except) found_.needed.try_emplace(node, what);
  }

  void add_hops(const std::string& host, const std::string& what, const std::string& except) {
    for (const std::string& hop : found_.machine.hops_to(host)) need(owner_of(hop), what, except);
  }

  void add_host(const std::string& host, const std::string& what, const std::string& except) {
    // An address in the cluster file may be a router's, with other machines behind it.
    for (const Node& node : cluster_.nodes)
      if (host == node.name || (host == node.ssh.host && !is_ip_address(host)))
        need(node.name, what, except);
    add_hops(host, what, except);
  }

  const Cluster& cluster_;
  const ClusterFacts& state_;
  Standpoint& found_;
};

// Beyond what takes a whole node: the harness needs memory, processes, and a disk for its journal.
bool starves_the_harness(const FaultStep& step, const OwnMachine& machine) {
  const FaultType& type = *find_fault(step.fault);
  if (const auto mount = param_of(type, step, "mount"); mount && machine.keeps_runs_on(mount->text))
    return true;
  if (type.name.starts_with("resource.") && !step.params.contains("unit")) return true;
  return machine.is_pod &&
         (type.node_fate != NodeFate::stays || (type.traits.has(FaultTrait::pods_deleted) &&
                                                !type.traits.has(FaultTrait::process_dies)));
}

}  // namespace

Standpoint find_standpoint(const NodeSet& nodes, const Scenario& scenario,
                           const ClusterFacts& state, OwnMachine machine,
                           const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  Standpoint found{std::move(machine), {}, {}};
  for (const NodeFacts& node : state.nodes)
    if (node.word("boot") == found.machine.boot_id) found.own_nodes.insert(node.node);
  for (const std::string& node : cluster.guards.harness_needs) found.needed[node] = kNeededByFile;
  const auto any_step = [&scenario](bool FaultReach::*does) {
    return scenario.soak || std::ranges::any_of(scenario.faults, [does](const FaultStep& step) {
             return reach_of(step).*does;
           });
  };
  const bool needs_power = any_step(&FaultReach::takes_node);
  // The hold that protects a real cluster's users cuts every way through their node.
  const bool may_hold =
      !cluster.disposable && std::ranges::any_of(scenario.faults, [](const FaultStep& step) {
        return reach_of(step).disturbs_links || reach_of(step).takes_copies ||
               find_fault(step.fault)->strain == Strain::disk_errors;
      });
  if (!needs_power && !may_hold && !any_step(&FaultReach::cuts_paths)) return found;
  Ways ways(cluster, state, found);
  for (const Node& node : cluster.nodes) {
    if (node.is_in_docker()) continue;
    const Deadline deadline = Deadline::after(cluster.scaled(std::chrono::seconds(20)));
    ways.add_ssh(
        node, nodes.remote(node.name)->control_path(deadline, stop).value_or(ControlPath()).source);
    if (needs_power) ways.add_power(node);
  }
  return found;
}

Status check_standpoint(const PlannedStep& planned, const Standpoint& standpoint) {
  const FaultReach reach = reach_of(planned.step);
  const bool takes_away = reach.takes_node || reach.cuts_paths;
  for (const FaultPlan& plan : planned.plans) {
    if (standpoint.own_nodes.contains(plan.node) &&
        (takes_away || starves_the_harness(planned.step, standpoint.machine)))
      return fail(Errc::refused,
                  "own-machine: Ernstfall runs on {}, and {} there would hit Ernstfall itself; "
                  "run it from another machine",
                  plan.node, planned.step.fault);
    const auto needed = standpoint.needed.find(plan.node);
    if (takes_away && needed != standpoint.needed.end())
      return fail(Errc::refused,
                  "way-to-undo: Ernstfall needs {} {}, and {} would take it away; give Ernstfall "
                  "a network path of its own, or run it from another machine",
                  plan.node, needed->second, planned.step.fault);
  }
  return {};
}

}  // namespace ernstfall
