// fit_scenario: which part of a cluster each word in braces stands for.
#include <algorithm>
#include <array>

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/scenario/fit_to_docker.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {
namespace {

using Found = std::optional<std::string>;

struct Word {
  std::string_view word;
  std::string_view in_general;  // in titles, where there is no cluster
  std::string_view needs;       // what a cluster file without it lacks
  Found (*find)(const Cluster& cluster);
  bool needs_primary = false;  // right only while DRBD's roles are those of the cluster file
};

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

constexpr std::string_view kService = "{service}";  // several words of a command
constexpr std::string_view kHealth = "{health}";    // several parameters of a probe

class Fitting {
 public:
  Fitting(const std::filesystem::path& source, const Cluster& cluster)
      : source_(source.string()), cluster_(cluster) {}

  void text(std::string& text, const std::string& place) {
    for (const Word& word : kWords) {
      const std::string braced = fmt::format("{{{}}}", word.word);
      std::size_t at = text.find(braced);
      if (at == std::string::npos) continue;
      const Found found = word.find(cluster_);
      if (!found) {
        lacks(place, braced, word.needs);
        continue;
      }
      for (; at != std::string::npos; at = text.find(braced, at + found->size()))
        text.replace(at, braced.size(), *found);
      means_primary_ = means_primary_ || word.needs_primary;
    }
  }

  void params(Params& params, const std::string& place) {
    const auto path = params.find("path");
    if (path != params.end() && path->second.text == kHealth) health(params, place);
    if (cluster_.guards.cross_kubelet_limits) params.erase(kSpareKubeletParam);
    for (auto& [name, value] : params)
      if (value.kind == ParamValue::Kind::text) text(value.text, place);
  }

  void steps(std::vector<OperatorStep>& steps) {
    std::erase_if(steps, std::mem_fn(&OperatorStep::only_after_move));
    for (OperatorStep& step : steps) {
      if (calls_kubectl(step)) kubernetes_names(step);
      text(step.name, step.place);
      text(step.on, step.place);
      units(step);
      for (std::string& word : step.run) text(word, step.place);
      step.public_words = public_words_of(cluster_);
    }
  }

  void user_load(Scenario& scenario) {
    Household usual = cluster_.household.value_or(Household());
    usual.fill_from(kUsualHousehold);
    if (scenario.household) scenario.household->fill_from(usual);
    if (scenario.capacity && scenario.capacity->size_bytes == 0)
      scenario.capacity->size_bytes = usual.bytes_of(FileKind::photo);
    if (!scenario.has_user_load() ||
        (cluster_.has_web_service() && of_drbd<&DrbdConfig::mount>(cluster_)))
      return;
    if (!scenario.threshold || !scenario.threshold->fit)
      return lacks({}, scenario.capacity ? "capacity" : "household",
                   cluster_.has_web_service() ? kNoMount : "`service.url`");
    // A search that is fitted was written for any cluster, so its probes judge it instead.
    constexpr double kBadAnswersPercent = 5;
    scenario.household.reset();
    scenario.threshold->error_rate_percent =
        scenario.threshold->error_rate_percent.value_or(kBadAnswersPercent);
  }

  bool means_primary() const { return means_primary_; }
  Status status() const {
    if (lines_.empty()) return {};
    return fail(Errc::usage, "{}", join(lines_, "\n"));
  }

 private:
  void lacks(const std::string& place, std::string_view word, std::string_view needs) {
    std::string line = fmt::format("{}: {}: cluster {} has no {}", place.empty() ? source_ : place,
                                   word, cluster_.name, needs);
    if (std::find(lines_.begin(), lines_.end(), line) == lines_.end())
      lines_.push_back(std::move(line));
  }

  void kubernetes_names(OperatorStep& step) const {
    for (const auto& [word, name] :
         {std::pair("{primary}", primary(cluster_)), {"{standby}", standby(cluster_)}})
      if (const Node* node = cluster_.find_node(name.value_or(""));
          node != nullptr && !node->kubernetes_name.empty())
        for (std::string& part : step.run) part = replace_all(part, word, node->kubernetes_name);
  }

  void units(OperatorStep& step) {
    const auto word = std::find(step.run.begin(), step.run.end(), kService);
    if (word == step.run.end()) return;
    if (!cluster_.service || cluster_.service->units.empty())
      return lacks(step.place, kService, "`service.units`");
    const std::vector<std::string>& units = cluster_.service->units;
    step.run.insert(step.run.erase(word), units.begin(), units.end());
    this->units(step);
  }

  void health(Params& params, const std::string& place) {
    if (!cluster_.service) return lacks(place, kHealth, "`service`");
    const HealthRequest& health = cluster_.service->health;
    using Kind = ParamValue::Kind;
    params["path"] = {Kind::text, health.path};
    if (health.json != "{}") params.try_emplace("json", ParamValue{Kind::object, health.json});
    if (!health.contains.empty())
      params.try_emplace("contains", ParamValue{Kind::text, health.contains});
  }

  const std::string source_;
  const Cluster& cluster_;
  std::vector<std::string> lines_;
  bool means_primary_ = false;
};

// The first standby keeps the word, which is then fitted like any other.
std::vector<FaultStep> for_each_standby(const std::vector<FaultStep>& steps,
                                        const Cluster& cluster) {
  std::vector<FaultStep> all;
  for (const FaultStep& step : steps) {
    all.push_back(step);
    if (step.on != "{each-standby}" || step.is_series()) continue;
    for (const Node& node : cluster.nodes)
      if (node.has_role("drbd-secondary") && node.name != standby(cluster))
        all.emplace_back(step).on = node.name;
  }
  return all;
}

// A step about the resource is taken for each one. The first keeps its words, as above.
std::vector<OperatorStep> for_each_resource(const std::vector<OperatorStep>& steps,
                                            const Cluster& cluster) {
  std::vector<OperatorStep> all;
  for (const OperatorStep& step : steps) {
    all.push_back(step);
    const std::string line = join(step.run, " ");
    const auto names = [&line](std::string_view word) { return line.find(word) != line.npos; };
    if (!names("{resource}") && !names("{volume}") && !names("{mount-unit}")) continue;
    for (const Cluster& view : cluster.further_resources()) {
      OperatorStep& again = all.emplace_back(step);
      again.name += " (" + view.drbd->resource + ")";
      Fitting fitting({}, view);
      for (std::string& word : again.run) fitting.text(word, step.place);
    }
  }
  return all;
}

bool asks_health(const ProbeSpec& probe) {
  return probe.params.contains("path") && probe.params.at("path").text == kHealth;
}

// The block canary takes the ledger's place, unless a fault needs the volume to itself.
void leave_out_service(Scenario& scenario, const Cluster& cluster) {
  std::erase_if(scenario.probes, [](const ProbeSpec& probe) { return probe.on.empty(); });
  const bool wrote = std::erase_if(scenario.loads, std::not_fn(&LoadSpec::on_volume)) > 0;
  const bool hits_volume = std::ranges::any_of(scenario.faults, [](const FaultStep& step) {
    return step.params.contains("mount") && step.params.at("mount").text == "{volume}";
  });
  if (wrote && scenario.loads.empty() && cluster.drbd && !hits_volume)
    scenario.loads.push_back({.load = "canary.block",
                              .rate_hz = 10,
                              .rate_fixed = true,
                              .params = {{"path", {ParamValue::Kind::text, "{volume}"}}},
                              .on_volume = true});
  scenario.expect.rto_max = scenario.expect.latency_max = std::nullopt;
  scenario.expect.back_after_max.reset();
  scenario.expect.survives = Survives::no;
  scenario.stop_when.service_down_for.reset();
  scenario.stop_when.service_error_rate.reset();
}

// Where the kubelet mounts a volume there is no lasting path for a block canary.
std::vector<LoadSpec> for_each_volume(const std::vector<LoadSpec>& loads, const Cluster& cluster) {
  std::vector<LoadSpec> all;
  for (const LoadSpec& load : loads) {
    const auto path = load.params.find("path");
    if (!cluster.drbd || !load.on_volume || path == load.params.end() ||
        path->second.text != "{volume}") {
      all.push_back(load);
      continue;
    }
    for (const Cluster& view : cluster.each_resource())
      if (!view.drbd->mount.empty())
        all.emplace_back(load).params.at("path").text = view.drbd->mount;
  }
  return all;
}

}  // namespace

Result<Scenario> fit_scenario(Scenario scenario, const Cluster& cluster) {
  Fitting fitting(scenario.source, cluster);
  if (cluster.is_in_docker()) fit_to_docker(scenario, cluster);
  // A scenario that asks for "{health}" was written for any cluster.
  if (!cluster.has_web_service() && std::erase_if(scenario.probes, asks_health) > 0 &&
      !cluster.service)
    leave_out_service(scenario, cluster);
  if (scenario.attended) {
    Operator& attended = *scenario.attended;
    if (attended.steps.empty()) static_cast<Runbook&>(attended) = runbook_of(cluster);
    attended.steps.insert(attended.steps.end(), attended.then.begin(), attended.then.end());
    attended.then.clear();
    for (std::vector<OperatorStep>* steps : {&attended.steps, &attended.restore}) {
      *steps = for_each_resource(*steps, cluster);
      fitting.steps(*steps);
    }
  }
  for (std::string* text : {&scenario.title, &scenario.cause, &scenario.effect})
    fitting.text(*text, {});
  scenario.faults = for_each_standby(scenario.faults, cluster);
  for (FaultStep& step : scenario.faults) {
    fitting.text(step.on, step.on_place);
    fitting.params(step.params, step.place);
  }
  if (scenario.soak)
    for (SoakPick& pick : scenario.soak->picks) {
      fitting.text(pick.on, pick.on_place);
      fitting.params(pick.params, pick.place);
    }
  for (ProbeSpec& probe : scenario.probes) {
    fitting.text(probe.on, probe.place);
    fitting.params(probe.params, probe.place);
    if (cluster.service && cluster.service->timeout && probe.on.empty())
      probe.timeout = std::max(probe.timeout, *cluster.service->timeout);
  }
  fitting.user_load(scenario);
  scenario.loads = for_each_volume(scenario.loads, cluster);
  for (LoadSpec& load : scenario.loads) {
    fitting.params(load.params, load.place);
    if (cluster.service && !load.on_volume)
      load.timeout = std::max(load.timeout, cluster.service->timeout.value_or(Nanos()));
  }
  ERNSTFALL_CHECK(fitting.status());
  if (fitting.means_primary()) scenario.primary = primary(cluster).value_or("");
  return scenario;
}

Result<std::vector<OperatorStep>> fit_steps(std::vector<OperatorStep> steps, Cluster cluster,
                                            const std::string& primary_now) {
  cluster = with_primary(cluster, primary_now);
  Fitting fitting(cluster.source, cluster);
  fitting.steps(steps);
  ERNSTFALL_CHECK(fitting.status());
  return steps;
}

Result<std::vector<OperatorStep>> fit_repair(const Cluster& cluster,
                                             const std::string& primary_now) {
  return fit_steps(cluster.runbook.value_or(Runbook()).repair, cluster, primary_now);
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
