// variables: which part of a cluster each variable stands for.
#include "harness/analysis/remedy/variables.h"

#include <array>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall {
namespace remedy_variables {
namespace {

using Value = std::optional<std::string>;

struct Variable {
  std::string_view name;
  std::string_view meaning;
  // `known` has those above it in the table.
  Value (*find)(const Cluster& cluster, const Variables& known);
  bool is_setting = false;
  std::string_view choices = {};  // separated by spaces; empty: any value
};

bool is_one_of(const Node& node, const Variables& known, const std::vector<std::string>& names) {
  return std::ranges::any_of(names, [&](const std::string& name) {
    return known.contains(name) && known.at(name) == node.name;
  });
}

Value with_role(const Cluster& cluster, std::string_view role) {
  const std::string name = node_with_role(cluster, role);
  return name.empty() ? Value() : name;
}

// Prefers a node that has the role.
Value other_than(const Cluster& cluster, const Variables& known,
                 const std::vector<std::string>& taken, std::string_view role) {
  Value any;
  for (const Node& node : cluster.nodes) {
    if (is_one_of(node, known, taken) || node.has_role("drbd-secondary")) continue;
    if (node.has_role(role)) return node.name;
    if (!any && !node.is_protected) any = node.name;
  }
  return any;
}

// Traefik can only run on a node of Kubernetes, and the standby is often behind a slow line.
Value second_traefik_node(const Cluster& cluster, const Variables& known, const ToldByNodes& told) {
  const auto rank = [](const Node& node) {
    return std::pair(!node.has_role("ingress"), node.has_copy());
  };
  const Node* best = nullptr;
  for (const Node& node : cluster.nodes) {
    const bool runs_pods =
        told.kubernetes_nodes.empty()
            ? node.has_role("control") || node.has_role("ingress") || node.has_copy()
            : contains(told.kubernetes_nodes, node.name);
    const bool is_free =
        node.has_role("ingress") || (!node.has_role("drbd-secondary") && !node.is_protected);
    if (runs_pods && is_free && !is_one_of(node, known, {"ingress"}) &&
        (best == nullptr || rank(node) < rank(*best)))
      best = &node;
  }
  return best == nullptr ? Value() : best->name;
}

const PowerConfig* netcup_power(const Cluster& cluster, const Variables& known, const char* node) {
  if (!known.contains(node)) return nullptr;
  const PowerConfig& power = cluster.find_node(known.at(node))->power;
  return power.kind == PowerConfig::Kind::netcup ? &power : nullptr;
}

bool has_volume(const Cluster& cluster) {
  return cluster.drbd && !cluster.drbd->mount.empty();
}

Value workload_list(const Cluster& cluster, const Variables&) {
  std::vector<std::string> all;
  for (const Workload& one : cluster.workloads)
    all.push_back(
        fmt::format("{}:{}:{}:{}", one.pods.name_space, one.name, one.replicas, one.pods.selector));
  return all.empty() ? Value() : join(all, "@");
}

Value workload_managers(const Cluster& cluster, const Variables&) {
  std::vector<std::string> all;
  for (const Workload& one : cluster.workloads)
    if (!one.managed_by.empty()) add_once(all, one.managed_by);
  return all.empty() ? Value() : join(all, ",");
}

using C = const Cluster&;
using V = const Variables&;
constexpr std::array kNodes{
    Variable{"primary", "the node with the role `drbd-primary`",
             [](C c, V) { return with_role(c, "drbd-primary"); }},
    Variable{"standby", "the node with the role `drbd-secondary`",
             [](C c, V) { return with_role(c, "drbd-secondary"); }},
    Variable{"control", "the node with the role `control`",
             [](C c, V) { return with_role(c, "control"); }},
    Variable{"manager", "who starts the service: the control node for pods, else the Primary",
             [](C c, V) {
               if (c.serves_from_pods()) return with_role(c, "control");
               return c.service && !c.service->units.empty() ? with_role(c, "drbd-primary")
                                                             : Value();
             }},
    Variable{"ingress", "the node with the role `ingress`",
             [](C c, V) { return with_role(c, "ingress"); }},
    Variable{"tiebreaker", "a member of `drbd.nodes` without data; only DRBD 9 has one",
             [](C c, V) {
               for (const Node& node : c.nodes)
                 if (c.runs_drbd(node.name) && !node.has_copy()) return Value(node.name);
               return Value();
             }},
    Variable{"witness", "a node without data, the control node if it can be",
             [](C c, V known) { return other_than(c, known, {"primary"}, "control"); }},
    Variable{"second_ingress",
             "a node without data that is not the first ingress; with `entry=traefik` a node of "
             "Kubernetes, and the Primary if there is no other",
             [](C c, V known) {
               return other_than(c, known, {"primary", "ingress"}, "ingress");
             }}};

constexpr std::array kOthers{
    Variable{"resource", "`drbd.resource`",
             [](C c, V) { return c.drbd ? Value(c.drbd->resource) : Value(); }},
    Variable{"volume", "`drbd.mount`",
             [](C c, V) { return has_volume(c) ? Value(c.drbd->mount) : Value(); }},
    Variable{"mount_unit", "its systemd unit",
             [](C c, V) { return has_volume(c) ? Value(mount_unit(c.drbd->mount)) : Value(); }},
    Variable{"mount_options", "what makes ext4 durable: `dirsync,nodelalloc`",
             [](C, V) { return Value("dirsync,nodelalloc"); }, true},
    Variable{"durable_by",
             "how uploads become durable: `flush` for a web service; `mount` for any other, and "
             "when you set `mount_options`",
             [](C c, V) { return Value(c.has_web_service() ? "flush" : "mount"); }, true,
             "flush mount"},
    Variable{"line_kib_per_s", "`drbd.line_rate`, in KiB/s",
             [](C c, V) {
               const double bits = c.drbd ? c.drbd->line_bits_per_s : 0;
               return bits > 0 ? Value(fmt::format("{:.0f}", bits / 8 / 1024)) : Value();
             }},
    Variable{
        "namespace", "`service.pods.namespace`",
        [](C c, V) { return c.serves_from_pods() ? Value(c.service->pods->name_space) : Value(); }},
    Variable{
        "pods", "`service.pods.selector`",
        [](C c, V) { return c.serves_from_pods() ? Value(c.service->pods->selector) : Value(); }},
    Variable{"workloads",
             "`workloads`, each as `NAMESPACE:NAME:REPLICAS:SELECTOR`, separated by `@`",
             workload_list},
    Variable{"managed_by",
             "what would undo an edit of them; `step.sh` refuses until it is set to `none`",
             workload_managers},
    Variable{"units", "`service.units`, separated by commas",
             [](C c, V) {
               return c.service && !c.service->units.empty() ? Value(join(c.service->units, ","))
                                                             : Value();
             }},
    Variable{
        "service_host", "the host name in `service.url`",
        [](C c, V) { return c.has_web_service() ? Value(host_of_url(c.service->url)) : Value(); }},
    Variable{"health", "`service.health.path`",
             [](C c, V) { return c.has_web_service() ? Value(c.service->health.path) : Value(); }},
    Variable{"service_port", "where the nodes with data answer, with or without TLS: 9200",
             [](C, V) { return Value("9200"); }},
    Variable{
        "try_ports",
        "`yes`: a change refuses if a port that it needs is silent. Set `no` if your nodes never "
        "answer on a closed port, even on one that the firewall allows",
        [](C, V) { return Value("yes"); }, false, "yes no"},
    Variable{"served_within_s",
             "a change rolls itself back unless users are served this soon after it: 180",
             [](C, V) { return Value("180"); }},
    Variable{
        "certificate",
        "the service's certificate and key on the second ingress: `/etc/ssl/cloud/ingress.pem`",
        [](C, V) { return Value("/etc/ssl/cloud/ingress.pem"); }},
    Variable{"entry",
             "what takes users in: `traefik` if the ingress controller is a Traefik pod, else "
             "`haproxy`",
             [](C, V) { return Value("haproxy"); }, true, "traefik haproxy"},
    Variable{"hoster",
             "who routes `service_address`: `netcup` if both ingresses have its power control or "
             "the lab has a provider; else `none`, and the address moves by ARP",
             [](C c, V known) {
               const bool both = netcup_power(c, known, "ingress") != nullptr &&
                                 netcup_power(c, known, "second_ingress") != nullptr;
               return Value(both ? "netcup" : "none");
             },
             true, "none netcup"},
    Variable{"hoster_url", "the base URL of the provider's API: netcup's",
             [](C c, V known) {
               const PowerConfig* power = netcup_power(c, known, "ingress");
               return Value(power != nullptr ? power->url : "https://www.servercontrolpanel.de");
             }},
    Variable{"hoster_token",
             "the file with the provider's refresh token on both ingresses: `/etc/hoster/token`",
             [](C, V) { return Value("/etc/hoster/token"); }},
    Variable{"service_address",
             "the address that moves between both ingresses; you have to set it, until both have "
             "that role",
             [](C c, V known) {
               const bool moves = c.service && known.contains("second_ingress") &&
                                  c.find_node(known.at("second_ingress"))->has_role("ingress");
               return Value(moves ? c.service->resolve_address : "");
             }}};

void look_up(const Variable& variable, const Cluster& cluster, const Variables& set,
             Variables& known) {
  const std::string name(variable.name);
  if (const Value value = set.contains(name) ? set.at(name) : variable.find(cluster, known))
    known[name] = *value;
}

// What the owner has set, and then the defaults that do not follow from the cluster file.
Variables with_defaults(Variables set, const ToldByNodes& told) {
  if (set.contains("mount_options")) set.emplace("durable_by", "mount");
  if (told.has_traefik_pod) set.emplace("entry", "traefik");
  if (!set.contains("hoster") || set.at("hoster") != "none")
    set.insert(told.defaults.begin(), told.defaults.end());
  return set;
}

}  // namespace
}  // namespace remedy_variables

Error unknown_name(const std::string& name, const std::vector<std::string>& known,
                   const char* what) {
  return {Errc::usage,
          fmt::format("\"{}\" is no {}{}", elide(name, 80), what, yaml::suggestion(name, known)),
          {}};
}

std::vector<std::string> node_variables() {
  return pluck(remedy_variables::kNodes, [](const auto& one) { return std::string(one.name); });
}

std::vector<std::string> setting_variables() {
  std::vector<std::string> names;
  for (const auto& variable : remedy_variables::kOthers)
    if (variable.is_setting) names.emplace_back(variable.name);
  return names;
}

std::vector<std::string> variable_names() {
  std::vector<std::string> names = node_variables();
  for (const std::string& node : node_variables()) names.push_back(node + "_address");
  for (const auto& variable : remedy_variables::kOthers) names.emplace_back(variable.name);
  return names;
}

Status check_choice(const std::string& name, const std::string& value) {
  for (const auto& variable : remedy_variables::kOthers) {
    const std::vector<std::string> choices = words_of(std::string(variable.choices));
    if (variable.name == name && !choices.empty() && !contains(choices, value))
      return tl::unexpected(unknown_name(value, choices, ("value of " + name).c_str()));
  }
  return {};
}

Result<Variables> variables_of(const Cluster& cluster, const Variables& set,
                               const ToldByNodes& told) {
  using namespace remedy_variables;
  for (const auto& [name, value] : set) {
    if (!contains(variable_names(), name))
      return tl::unexpected(unknown_name(name, variable_names(), "variable"));
    ERNSTFALL_CHECK(check_choice(name, value));
  }
  const Variables given = with_defaults(set, told);
  const bool has_traefik = given.contains("entry") && given.at("entry") == "traefik";
  Variables known;
  for (const Variable& variable : kNodes) {
    const std::string name(variable.name);
    if (name != "second_ingress" || !has_traefik || given.contains(name))
      look_up(variable, cluster, given, known);
    else if (const Value node = second_traefik_node(cluster, known, told))
      known[name] = *node;
    if (!known.contains(name)) continue;
    const Node* node = cluster.find_node(known[name]);
    if (node == nullptr)
      return tl::unexpected(unknown_name(known[name], pluck(cluster.nodes, &Node::name), "node"));
    const std::string address = name + "_address";
    // The address that moves lies on the device of an ingress's address, where users arrive.
    const bool is_inner = !name.ends_with("ingress") && told.addresses.contains(node->name);
    known[address] = given.contains(address) ? given.at(address)
                     : is_inner              ? told.addresses.at(node->name)
                                             : node->address;
  }
  for (const Variable& variable : kOthers) look_up(variable, cluster, given, known);
  for (const auto& [name, value] : known)
    if (!is_alphanumeric(value, name == "mount_unit" ? ":_.-\\" : "/:_.,=@-"))
      return fail(Errc::usage,
                  "{} is \"{}\", which cannot stand in a configuration file as it is; give another "
                  "with --set {}=VALUE",
                  name, elide(value, 80), name);
  if (const std::string& address = known["service_address"];
      !address.empty() && !is_ip_address(address))
    return fail(Errc::usage, "--set service_address={}: expected an IP address", address);
  if (const std::string& time = known["served_within_s"]; parse_number<int>(time).value_or(0) < 1)
    return fail(Errc::usage, "--set served_within_s={}: expected a number of seconds", time);
  return known;
}

std::string source_of_variable(const std::string& name) {
  for (const auto& [known, meaning, find, is_setting, choices] : remedy_variables::kOthers)
    if (known == name && meaning.starts_with('`'))
      return std::string(meaning.substr(1, meaning.find('`', 1) - 1));
  return name;
}

std::string variables_table() {
  std::string table = "| variable | by default |\n|---|---|\n";
  for (const auto& variable : remedy_variables::kNodes)
    table += fmt::format("| `{0}`, `{0}_address` | {1} |\n", variable.name, variable.meaning);
  for (const auto& variable : remedy_variables::kOthers)
    table += fmt::format("| `{}` | {} |\n", variable.name, variable.meaning);
  return table;
}

VariableUse use_of_variable(const std::string& script, const std::string& name) {
  VariableUse use = VariableUse::none;
  for (const std::string& word : {"$" + name, "${" + name})
    for (std::size_t at = script.find(word); at != script.npos; at = script.find(word, at + 1)) {
      const std::string next = script.substr(at + word.size(), 2);
      if (!next.empty() && is_alphanumeric(next.substr(0, 1), "_")) continue;
      if (next != ":-" || word[1] != '{') return VariableUse::needed;
      use = VariableUse::if_there;
    }
  return use;
}

}  // namespace ernstfall
