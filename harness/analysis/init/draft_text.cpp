// draft_text: the file that an owner goes on with.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/command_line.h"

namespace ernstfall {
namespace {

constexpr const char* kNoPower = R"(
# How the power of a node is switched. Without it, a power cut is a kernel crash that ends by itself.
# Under the node, one of `command`, `libvirt`, `netcup`, `amt`, `redfish` and `ipmi`:
#   power: {kind: command, on: [./power, NODE, "on"], off: [./power, NODE, "off"], status: [./power, NODE, status]}
)";

constexpr const char* kOnlyRehearsals = R"(
# `ernstfall night` only rehearses a failover, which cuts nobody off. To allow real faults too: monthly, weekly or nightly.
# `scenarios` chooses them by name or tag, as in {faults: weekly, scenarios: [nightly, -power]}.
nights: {faults: never}
)";

constexpr const char* kDraftEnd = R"(
# When runs may begin, in local time:
# guards: {windows: ["02:00-05:00"]}
)";

constexpr const char* kNoService = R"(
# What users call. Without it runs see DRBD and the nodes, and not what users see.
# service:
#   url: https://cloud.example.org/   # or client: [postgresql, host=HOST, dbname=NAME], or client: [folder, /mnt/share]
#   user: probe                       # a user of its own; with it, lost writes are counted
#   password: {env: CLOUD_PASSWORD}   # never in this file
)";

constexpr const char* kNoLineRate =
    R"(# To predict how long a resync takes, add the slowest line between these nodes to `drbd`, such as
#   line_rate: 20Mbit
)";

constexpr const char* kNoUser =
    R"(  # The shipped scenarios upload files, so they need a user of their own:
  # user: probe
  # password: {env: CLOUD_PASSWORD}   # never in this file
)";

// Quoted where YAML could take it for something else.
std::string yaml_text(const std::string& text) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._/-~";
  for (const char* word : {"on", "off", "yes", "no", "true", "false", "null", "y", "n", "~"})
    if (text == word) return "\"" + text + "\"";
  if (text.empty() || text.front() == '-' || text.find_first_not_of(kPlain) != std::string::npos)
    return nlohmann::json(text).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return text;
}

std::string yaml_list(const std::vector<std::string>& items) {
  std::vector<std::string> quoted;
  for (const std::string& item : items) quoted.push_back(yaml_text(item));
  return "[" + join(quoted, ", ") + "]";
}

// "user: root" ...
Argv ssh_settings(const Node& node) {
  const SshAccess& ssh = node.ssh;
  std::vector<std::string> keys;
  const auto add = [&keys](const char* key, const std::string& value) {
    if (!value.empty()) keys.push_back(fmt::format("{}: {}", key, yaml_text(value)));
  };
  if (ssh.transport == Transport::openssh) add("transport", "openssh");
  if (node.is_in_docker()) add("transport", "docker");
  if (ssh.host != node.address) add("host", ssh.host);
  // Without a key of its own the user's ssh_config may know another port.
  if (ssh.port != 0 && (ssh.port != 22 || ssh.identity_file.empty()))
    add("port", std::to_string(ssh.port));
  add("user", ssh.user);
  add("identity", ssh.identity_file);
  add("known_hosts", ssh.known_hosts_file);
  return keys;
}

bool has_switch(const Node& node) {
  return node.power.kind != PowerConfig::Kind::none;
}

// All nodes with a switch get the same control from `init`, and its commands end with the node and the order.
std::string shared_power_text(PowerConfig power) {
  if (power.kind == PowerConfig::Kind::docker) return "  power: {kind: docker}\n";
  if (power.kind != PowerConfig::Kind::command) return {};
  for (Argv* command : {&power.on, &power.off, &power.status}) command->end()[-2] = "{node}";
  return fmt::format(
      "  power:\n    kind: command\n    \"on\": {}\n    \"off\": {}\n    status: {}\n",
      yaml_list(power.on), yaml_list(power.off), yaml_list(power.status));
}

std::string node_text(const Node& node, const Argv& shared_ssh) {
  std::string text =
      fmt::format("  {}:\n    address: {}\n", yaml_text(node.name), yaml_text(node.address));
  if (!node.more_addresses.empty())
    text += "    addresses: " + yaml_list(node.more_addresses) + "\n";
  if (!node.roles.empty()) text += "    roles: " + yaml_list(node.roles) + "\n";
  if (!node.kubernetes_name.empty())
    text += "    kubernetes_name: " + yaml_text(node.kubernetes_name) + "\n";
  Argv ssh = ssh_settings(node);
  std::erase_if(ssh, [&](const std::string& setting) { return contains(shared_ssh, setting); });
  return ssh.empty() ? text : text + "    ssh: {" + join(ssh, ", ") + "}\n";
}

std::string nodes_text(const Draft& draft) {
  const std::vector<Node>& nodes = draft.cluster.nodes;
  const auto switched = std::ranges::find_if(nodes, has_switch);
  Argv ssh = nodes.size() > 1 ? ssh_settings(nodes.front()) : Argv();
  for (const Node& node : nodes)
    std::erase_if(ssh, [own = ssh_settings(node)](const std::string& setting) {
      return setting.starts_with("host:") || !contains(own, setting);
    });
  const std::string shared = (ssh.empty() ? "" : "  ssh: {" + join(ssh, ", ") + "}\n") +
                             (switched == nodes.end() ? "" : shared_power_text(switched->power));
  std::string text = shared.empty() ? "nodes:\n" : "all_nodes:\n" + shared + "\nnodes:\n";
  for (const Node& node : nodes) {
    if (const auto lacks = draft.notes.find("nodes." + node.name); lacks != draft.notes.end())
      text += "  # " + lacks->second + "\n";
    text += node_text(node, ssh);
    if (const auto why = draft.notes.find("nodes." + node.name + ".power");
        why != draft.notes.end())
      text += "    power: {kind: none}  # " + why->second + "\n";
  }
  return text;
}

std::string steps_text(const char* key, const std::vector<OperatorStep>& steps,
                       const std::string& note = {}) {
  std::string text = fmt::format("  {}:{}\n", key, note);
  for (const OperatorStep& step : steps)
    text += fmt::format("    - {{name: {}, on: {}, run: {}, timeout: {}, attempts: {}{}}}\n",
                        yaml_text(step.name), yaml_text(step.on), yaml_text(as_typed(step.run)),
                        duration_literal(step.timeout), step.attempts,
                        step.only_after_move ? ", only_after_move: true" : "");
  return text;
}

class DraftWriter {
 public:
  explicit DraftWriter(const Draft& draft) : draft_(draft) {}

  std::string text(const std::string& today) const {
    const Cluster& cluster = draft_.cluster;
    std::string text = fmt::format(
        "# Written by `ernstfall init` on {}, from what the nodes said. Look it over: it is yours "
        "now.\n"
        "# All keys: docs/reference/cluster-file.md, or `ernstfall schema cluster --markdown`\n"
        "cluster: {}\n{}\n",
        today, yaml_text(cluster.name), time_scale());
    text += nodes_text(draft_);
    return text + drbd() + service() + workloads() + runbook() + repair() + prometheus() +
           (std::ranges::none_of(cluster.nodes, has_switch) ? kNoPower : "") +
           (cluster.drbd ? kOnlyRehearsals : "") + kDraftEnd;
  }

 private:
  std::string note(const char* key) const {
    const auto found = draft_.notes.find(key);
    return found == draft_.notes.end() ? "" : "  # " + found->second;
  }

  std::string time_scale() const {
    const double scale = draft_.cluster.time_scale;
    return scale > 1 ? fmt::format("time_scale: {:g}{}\n", scale, note("time_scale")) : "";
  }

  std::string drbd() const {
    const auto& drbd = draft_.cluster.drbd;
    if (!drbd) return draft_.notes.contains("drbd") ? "\n# drbd:" + note("drbd") + "\n" : "";
    const auto place = [](const std::string& mount, const std::string& disk) {
      return "mount: " + (mount.empty() ? "kubelet" : yaml_text(mount)) +
             (disk.empty() ? "" : ", disk: " + yaml_text(disk));
    };
    std::vector<std::string> also;
    for (const FurtherResource& one : drbd->also)
      also.push_back(
          fmt::format("{{resource: {}, {}}}", yaml_text(one.resource), place(one.mount, one.disk)));
    return fmt::format("\ndrbd: {{resource: {}, nodes: {}, {}{}}}{}\n", yaml_text(drbd->resource),
                       yaml_list(drbd->nodes), place(drbd->mount, drbd->disk),
                       also.empty() ? "" : ",\n       also: [" + join(also, ", ") + "]",
                       note("drbd")) +
           kNoLineRate;
  }

  std::string service() const {
    const auto& service = draft_.cluster.service;
    if (!service) return kNoService;
    std::string text = "\nservice:\n";
    const char* indent = "  ";
    const auto add = [&](const char* key, const std::string& value) {
      if (!value.empty())
        text += fmt::format("{}{}: {}{}\n", indent, key, value,
                            note(("service." + std::string(key)).c_str()));
    };
    const auto add_text = [&](const char* key, const std::string& value) {
      if (!value.empty()) add(key, yaml_text(value));
    };
    add_text("url", service->url);
    if (service->has_client()) add("client", yaml_list(service->client));
    add_text("resolve", service->resolve_address);
    add_text("ca", service->ca_file);
    if (!service->units.empty())
      add("units", yaml_list(service->units));
    else if (draft_.notes.contains("service.units"))
      text += "  # units:" + note("service.units") + "\n";
    if (service->timeout) add("timeout", duration_literal(*service->timeout));
    if (service->pods)
      add("pods",
          fmt::format("{{namespace: {}, selector: {}}}", yaml_text(service->pods->name_space),
                      yaml_text(service->pods->selector)));
    if (service->containers)
      add("containers", fmt::format("{{engine: {}, names: {}}}", service->containers->engine,
                                    yaml_list(service->containers->names)));
    add_text("volume", service->volume);
    if (service->health.path != HealthRequest().path)
      add("health", fmt::format("{{path: {}}}", yaml_text(service->health.path)));
    if (service->user.empty())
      return service->has_client() || draft_.cluster.is_in_docker() ? text : text + kNoUser;
    if (draft_.url_is_assumed) indent = "  # ";
    add_text("user", service->user);
    const SecretRef& password = service->password;
    if (password.kind != SecretRef::Kind::none)
      add("password",
          fmt::format("{{{}: {}}}", password.kind == SecretRef::Kind::file ? "file" : "env",
                      yaml_text(password.name)));
    return text;
  }

  std::string workloads() const {
    const std::string why = note("workloads");
    if (draft_.cluster.workloads.empty()) return why.empty() ? "" : "\n# workloads:" + why + "\n";
    std::string text = "\n# What must stop before the volume can move.\nworkloads:" + why + "\n";
    for (const Workload& one : draft_.cluster.workloads) {
      text += fmt::format("  - {{name: {}, namespace: {}", yaml_text(one.name),
                          yaml_text(one.pods.name_space));
      if (!one.is_cron_job())
        text +=
            fmt::format(", selector: {}, replicas: {}", yaml_text(one.pods.selector), one.replicas);
      text += (one.managed_by.empty() ? "" : ", managed_by: " + yaml_text(one.managed_by)) + "}\n";
    }
    return text;
  }

  std::string runbook() const {
    const auto& runbook = draft_.cluster.runbook;
    if (!runbook) return {};
    if (runbook->steps.empty()) return "\nrunbook:\n";
    return "\n# What a person does when the Primary is gone, and to go back: proposed from what "
           "the "
           "nodes have.\n# Look it over before you run an attended scenario.\nrunbook:" +
           note("runbook") + "\n" + steps_text("steps", runbook->steps) +
           steps_text("restore", runbook->restore, note("runbook.restore"));
  }

  std::string repair() const {
    const auto& runbook = draft_.cluster.runbook;
    const std::string why = note("runbook.repair");
    if (runbook && !runbook->repair.empty()) return steps_text("repair", runbook->repair, why);
    return why.empty() ? "" : "# runbook.repair:" + why + "\n";
  }

  std::string prometheus() const {
    const auto& prometheus = draft_.cluster.prometheus;
    return prometheus ? fmt::format("\nprometheus: {{url: {}}}\n", yaml_text(prometheus->url)) : "";
  }

  const Draft& draft_;
};

}  // namespace

std::string draft_text(const Draft& draft, const std::string& today) {
  return DraftWriter(draft).text(today);
}

}  // namespace ernstfall
