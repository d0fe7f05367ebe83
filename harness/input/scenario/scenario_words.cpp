// scenario_words: finds nodes by their roles, and everything else by its key in the cluster file.
#include "harness/input/scenario/scenario_words.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

using Found = std::optional<std::string>;
using Word = ScenarioWord;

Found node_for(const Cluster& cluster, std::string_view role) {
  const std::string name = node_with_role(cluster, role);
  return name.empty() ? Found() : name;
}

// In Docker, the first two nodes that may run the service stand for the pair.
Found serving_node(const Cluster& cluster, int skipped) {
  for (const Node& node : cluster.nodes)
    if (node.has_role("service") && skipped-- == 0) return node.name;
  return std::nullopt;
}

Found ingress(const Cluster& cluster) {
  const Found found = node_for(cluster, "ingress");
  return found || !cluster.is_in_docker() ? found : node_for(cluster, "control");
}

Found primary(const Cluster& cluster) {
  if (cluster.is_in_docker()) return serving_node(cluster, 0);
  return node_for(cluster, "drbd-primary");
}

Found standby(const Cluster& cluster) {
  if (cluster.is_in_docker()) return serving_node(cluster, 1);
  return node_for(cluster, "drbd-secondary");
}

Found second_ingress(const Cluster& cluster) {
  const Found first = node_for(cluster, "ingress");
  for (const Node& node : cluster.nodes)
    if (node.has_role("ingress") && node.name != first) return node.name;
  return std::nullopt;
}

// DRBD's tiebreaker, or else the node that `plan` gives the third vote.
Found third_member(const Cluster& cluster) {
  const auto rank = [&cluster](const Node& node) {
    return std::array{cluster.runs_drbd(node.name), node.has_role("control"), !node.is_protected};
  };
  const Node* best = nullptr;
  for (const Node& node : cluster.nodes) {
    if (node.has_copy() || node.name == primary(cluster) || node.name == standby(cluster)) continue;
    if (best == nullptr || rank(node) > rank(*best)) best = &node;
  }
  return best == nullptr || !cluster.drbd ? Found() : best->name;
}

// Where several nodes may run it, it is beside the data.
Found service_node(const Cluster& cluster) {
  const Found holder = primary(cluster);
  if (holder && cluster.find_node(*holder)->has_role("service")) return holder;
  for (const Node& node : cluster.nodes)
    if (node.has_role("service")) return node.name;
  return holder;
}

Found unprotected_nodes(const Cluster& cluster) {
  std::vector<std::string> names;
  for (const Node& node : cluster.nodes)
    if (!node.is_protected) names.push_back(node.name);
  return names.empty() ? Found() : join(names, ",");
}

template <std::string DrbdConfig::*member>
Found of_drbd(const Cluster& cluster) {
  return cluster.drbd && !(*cluster.drbd.*member).empty() ? Found(*cluster.drbd.*member)
                                                          : std::nullopt;
}

template <std::string PodSelection::*member>
Found of_pods(const Cluster& cluster) {
  return cluster.serves_from_pods() ? Found(*cluster.service->pods.*member) : std::nullopt;
}

constexpr std::string_view kNoDrbd = "`drbd`";
constexpr std::string_view kNoMount = "`drbd`, with a path as its `mount`";
constexpr std::array kWords{
    Word{"primary", "the DRBD Primary", "node with the role `drbd-primary`", primary, true},
    Word{"standby", "the standby", "node with the role `drbd-secondary`", standby, true},
    Word{"each-standby", "each standby in turn", "node with the role `drbd-secondary`", standby,
         true},
    Word{"third-member", "the third member",
         "node without data beside `drbd`: its tiebreaker, the control node or another",
         third_member, true},
    Word{"service-node", "the service's node", "node with the role `service`", service_node, true},
    Word{"ingress", "the ingress", "node with the role `ingress`", ingress},
    Word{"second-ingress", "the second ingress", "second node with the role `ingress`",
         second_ingress},
    Word{"control", "the control node", "node with the role `control`",
         [](const Cluster& cluster) { return node_for(cluster, "control"); }},
    Word{"monitoring", "the monitoring node", "node with the role `monitoring`",
         [](const Cluster& cluster) { return node_for(cluster, "monitoring"); }},
    Word{"nodes", "every node that is not protected", "node that is not `protected`",
         unprotected_nodes, true},
    Word{"resource", "the DRBD resource", kNoDrbd, of_drbd<&DrbdConfig::resource>},
    Word{"volume", "the volume's mount point",
         "`drbd`, with a path as its `mount`, or `service.volume`",
         [](const Cluster& cluster) -> Found {
           if (cluster.service && !cluster.service->volume.empty()) return cluster.service->volume;
           return of_drbd<&DrbdConfig::mount>(cluster);
         }},
    Word{"disk", "the disk below DRBD", kNoDrbd, of_drbd<&DrbdConfig::disk>},
    Word{"unit", "the service", "`service.units`",
         [](const Cluster& cluster) -> Found {
           if (!cluster.service || cluster.service->units.empty()) return std::nullopt;
           return cluster.service->units.front();
         }},
    Word{"mount-unit", "the volume's mount unit", kNoMount,
         [](const Cluster& cluster) -> Found {
           if (!cluster.drbd || cluster.drbd->mount.empty()) return std::nullopt;
           return mount_unit(cluster.drbd->mount);
         }},
    Word{"pods", "the service's pods", "`service.pods`", of_pods<&PodSelection::selector>},
    Word{"namespace", "the namespace of the service's pods", "`service.pods`",
         of_pods<&PodSelection::name_space>}};

}  // namespace

std::span<const ScenarioWord> scenario_words() {
  return kWords;
}

const ScenarioWord& scenario_word(std::string_view word) {
  return *find_by(kWords, &ScenarioWord::word, word);
}

Cluster usual_cluster() {
  Cluster cluster;
  cluster.name = "any";
  for (const char* name : {"prod", "mirror", "load", "dash"})
    cluster.nodes.emplace_back().name = name;
  cluster.nodes[0].roles = {"drbd-primary"};
  cluster.nodes[1].roles = {"drbd-secondary"};
  cluster.nodes[2].roles = {"ingress", "control"};
  cluster.nodes[3].roles = {"ingress", "monitoring"};
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  cluster.service.emplace().units = {"cloud.service"};
  cluster.service->pods = PodSelection{.selector = "app=cloud"};
  return cluster;
}

std::string in_general(std::string text) {
  for (const Word& word : kWords)
    text = replace_all(std::move(text), fmt::format("{{{}}}", word.word), word.in_general);
  return text;
}

std::string scenario_words_table() {
  std::string table = "| word | stands for | what the cluster file needs |\n|---|---|---|\n";
  for (const Word& word : kWords)
    table += fmt::format("| `{{{}}}` | {} | {} |\n", word.word, word.in_general, word.needs);
  return table +
         "| `{health}` | the service's health check: the `path` of `http.get` | `service.url`, or "
         "the probe is left out; without any `service`, so is all else that asks it |\n| "
         "`{service}` | the service's units, as words of a runbook's command | `service.units` |\n";
}

}  // namespace ernstfall
