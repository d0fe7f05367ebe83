// scope: decodes and checks from, ports and direction.
#include "harness/execution/faults/net/scope.h"

#include <algorithm>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::faults::net {
namespace {

constexpr int kMaxPort = 65535;

// 0: not a port.
int port_of(std::string_view text) {
  const int port = parse_number<int>(text).value_or(0);
  return port > 0 && port <= kMaxPort ? port : 0;
}

// The kernel's filters refuse a range that is not one: "90-80", "80-80".
bool is_range(const std::string& word, std::size_t dash) {
  const int first = port_of(word.substr(0, dash));
  return first > 0 && first < port_of(word.substr(dash + 1));
}

Result<std::string> decode_ports(const std::string& text) {
  if (text == "any") return text;
  std::string ports;
  for (const std::string& part : split(text, ',')) {
    const std::string word(trim(part));
    const std::size_t dash = word.find('-');
    const bool good = dash == std::string::npos ? port_of(word) > 0 : is_range(word, dash);
    if (!good)
      return fail(Errc::usage, "ports: \"{}\" is neither a port nor a range like 7789-7799", word);
    ports += (ports.empty() ? "" : ",") + word;
  }
  return ports;
}

// Returns the words for the report; fills scope.peers.
Result<std::string> decode_peers(const std::string& text, const FaultRequest& fault, Scope& scope) {
  if (text == "*") {
    scope.peers = "any";
    return std::string("everyone");
  }
  if (fault.cluster == nullptr) return fail(Errc::internal, "no cluster to look nodes up in");
  std::vector<std::string> names;
  for (const std::string& part : split(text, ',')) {
    ERNSTFALL_TRY(const auto some, resolve_targets(std::string(trim(part)), *fault.cluster));
    for (const std::string& name : some) {
      if (name == fault.node.name) return fail(Errc::usage, "from: {} is the node itself", name);
      add_once(names, name);
    }
  }
  const std::vector<std::string> own = fault.node.addresses();
  for (const std::string& name : names) {
    const Node& peer = *fault.cluster->find_node(name);
    const Argv addresses =
        fault.docker_addresses.contains(name) ? fault.docker_addresses.at(name) : peer.addresses();
    if (addresses.empty())
      return fail(Errc::refused, "from: {} does not answer, so its address is not known", name);
    bool has_its_own = false;
    for (const std::string& address : addresses) {
      if (!is_ip_address(address) && !peer.is_in_docker())
        return fail(Errc::usage,
                    "from: the cluster file knows {} as \"{}\"; packets have numeric addresses: "
                    "give it one, or name all under \"addresses\"",
                    name, address);
      // A container bridge or floating address listed for both nodes points to the node itself,
      // which would lose its own DNS and containers.
      if (contains(own, address)) continue;
      scope.peers += (scope.peers.empty() ? "" : " ") + address;
      has_its_own = true;
    }
    if (!has_its_own)
      return fail(Errc::usage, "from: the cluster file gives {} no address that {} has not as well",
                  name, fault.node.name);
  }
  return join(names, " and ");
}

}  // namespace

Result<Scope> scope_of(const FaultRequest& fault) {
  // A fault that lacks one of the three means its default.
  const auto given = [&](const ParamSpec& spec) {
    const std::string name(spec.name);
    return fault.params.contains(name) ? fault.params.at(name).text
                                       : std::string(spec.default_text);
  };
  Scope scope;
  // Filters know no zone ("fe80::9%eth0"): the address alone is enough to let our connection pass.
  const std::string& source = fault.control.source;
  scope.control = source.empty() ? "none" : source.substr(0, source.find('%'));
  scope.ssh_port = std::to_string(fault.control.port);
  scope.direction = given(kDirection);
  if (scope.direction != "in" && scope.direction != "out" && scope.direction != "both")
    return fail(Errc::usage, "direction: \"{}\"; expected in, out or both", scope.direction);
  ERNSTFALL_TRY(scope.ports, decode_ports(given(kPorts)));
  ERNSTFALL_TRY(const std::string who, decode_peers(given(kFrom), fault, scope));
  scope.words = scope.direction == "both" ? "between " + fault.node.name + " and " + who
                : scope.direction == "in" ? "from " + who + " to " + fault.node.name
                                          : "from " + fault.node.name + " to " + who;
  if (scope.ports != "any") scope.words += ", ports " + scope.ports;
  return scope;
}

}  // namespace ernstfall::faults::net
