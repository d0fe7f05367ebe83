// fit_scenario: fills in the words in braces, and adapts faults, probes, loads and steps to a cluster.
#include <algorithm>
#include <array>

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/scenario/fit_to_docker.h"
#include "harness/input/scenario/scenario.h"
#include "harness/input/scenario/scenario_words.h"

namespace ernstfall {
namespace {

constexpr std::string_view kService = "{service}";  // several words of a command
constexpr std::string_view kHealth = "{health}";    // several parameters of a probe

class Fitting {
 public:
  Fitting(const std::filesystem::path& source, const Cluster& cluster)
      : problems_(source), cluster_(cluster) {}

  void text(std::string& text, const std::string& place) {
    for (const ScenarioWord& word : scenario_words()) {
      const std::string braced = fmt::format("{{{}}}", word.word);
      if (text.find(braced) == std::string::npos) continue;
      const std::optional<std::string> found = word.find(cluster_);
      if (!found) {
        lacks(place, braced, word.needs);
        continue;
      }
      text = replace_all(text, braced, *found);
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
    const ScenarioWord& mount = scenario_word("mount-unit");
    if (!scenario.has_user_load() || (cluster_.has_web_service() && mount.find(cluster_))) return;
    if (!scenario.threshold || !scenario.threshold->fit)
      return lacks({}, scenario.capacity ? "capacity" : "household",
                   cluster_.has_web_service() ? mount.needs : "`service.url`");
    // A search that is fitted was written for any cluster, so its probes judge it instead.
    constexpr double kBadAnswersPercent = 5;
    scenario.household.reset();
    scenario.threshold->error_rate_percent =
        scenario.threshold->error_rate_percent.value_or(kBadAnswersPercent);
  }

  bool means_primary() const { return means_primary_; }
  Status status() const { return problems_.status(); }

 private:
  void lacks(const std::string& place, std::string_view word, std::string_view needs) {
    problems_.add(place, fmt::format("{}: cluster {} has no {}", word, cluster_.name, needs));
  }

  void kubernetes_names(OperatorStep& step) const {
    for (const std::string word : {"primary", "standby"})
      if (const Node* node = cluster_.find_node(scenario_word(word).find(cluster_).value_or(""));
          node != nullptr && !node->kubernetes_name.empty())
        for (std::string& part : step.run)
          part = replace_all(part, "{" + word + "}", node->kubernetes_name);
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

  ScenarioProblems problems_;
  const Cluster& cluster_;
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
      if (node.has_role("drbd-secondary") && node.name != scenario_word("standby").find(cluster))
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
  if (fitting.means_primary())
    scenario.primary = scenario_word("primary").find(cluster).value_or("");
  return scenario;
}

Result<std::vector<OperatorStep>> fit_steps(std::vector<OperatorStep> steps, const Cluster& cluster,
                                            const std::string& primary_now) {
  const Cluster now = with_primary(cluster, primary_now);
  Fitting fitting(now.source, now);
  fitting.steps(steps);
  ERNSTFALL_CHECK(fitting.status());
  return steps;
}

Result<std::vector<OperatorStep>> fit_repair(const Cluster& cluster,
                                             const std::string& primary_now) {
  return fit_steps(cluster.runbook.value_or(Runbook()).repair, cluster, primary_now);
}

}  // namespace ernstfall
