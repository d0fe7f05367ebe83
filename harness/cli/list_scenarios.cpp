// list_scenarios: titles and costs, for people and as JSON.
#include "harness/cli/list_scenarios.h"

#include <fmt/core.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/cli/base/scenario_check.h"
#include "harness/cli/trend.h"
#include "reports/analysis/night/plan.h"

namespace ernstfall::cli {
namespace {

using Json = nlohmann::ordered_json;

Json scenario_json(const Scenario& scenario) {
  Json faults = Json::array();
  for (const FaultStep& step : scenario.faults) faults.push_back(step.fault + " on " + step.on);
  return {{"name", scenario.name},
          {"file", scenario.source.string()},
          {"title", in_general(scenario.title)},
          {"cause", in_general(scenario.cause)},
          {"effect", in_general(scenario.effect)},
          {"attended", scenario.is_attended()},
          {"tags", scenario.tags},
          {"faults", faults}};
}

void print_json(const Json& scenarios) {
  fmt::print("{}\n", Json{{"schema_version", 1}, {"scenarios", scenarios}}.dump(2));
}

// Whole seconds or minutes: these are what one reckons with, not what was measured.
std::string roughly(Nanos duration) {
  const auto seconds = std::chrono::ceil<std::chrono::seconds>(duration);
  if (seconds < std::chrono::minutes(2)) return fmt::format("{} s", seconds.count());
  return fmt::format("{} min", std::chrono::ceil<std::chrono::minutes>(duration).count());
}

// How many runs a search takes is not known before, nor what a soak does to users.
void print_cost(const Scenario& scenario, const NightTurn& turn, std::size_t width) {
  const bool is_known = !scenario.is_suite() && (turn.measured || turn.cost.outage.count() > 0);
  fmt::print("{:<{}}  {:>11}  {:>8}  {}\n", scenario.name, width,
             is_known ? (turn.measured ? "" : "up to ") + roughly(turn.cost.outage) : "not known",
             scenario.is_suite() ? "many runs" : roughly(turn.cost.time), scenario.title);
}

}  // namespace

Status list_scenarios(bool json, Context& context) {
  Json all = Json::array();
  for (const std::filesystem::path& file : scenario_files()) {
    const auto scenario = load_scenario(file, catalogue());
    if (!scenario)
      report_error(context, scenario.error());
    else if (json)
      all.push_back(scenario_json(*scenario));
    else
      fmt::print("{}\n    {}{}\n", file.string(), in_general(scenario->title),
                 scenario->is_attended() ? " (attended)" : "");
  }
  if (json) print_json(all);
  return {};
}

Status list_scenarios_for(const ClusterOption& option, const std::filesystem::path& runs,
                          bool json) {
  ERNSTFALL_TRY(const Cluster cluster, read_cluster(option));
  std::vector<Misfit> misfits;
  ERNSTFALL_TRY(const std::vector<Scenario> fitting, load_scenarios_for(cluster, {}, &misfits));
  ERNSTFALL_TRY(const Remembered known, recall(runs, cluster.name));
  std::size_t width = 0;
  for (const Scenario& scenario : fitting) width = std::max(width, scenario.name.size());
  for (const Misfit& misfit : misfits) width = std::max(width, misfit.scenario.name.size());
  Json all = Json::array();
  if (!json) {
    fmt::print("{} of {} scenarios fit {}\n", fitting.size(), fitting.size() + misfits.size(),
               cluster.name);
    fmt::print("{:<{}}  {:>11}  {:>8}\n", "", width, "cut off", "takes");
  }
  for (const Scenario& scenario : fitting) {
    const NightTurn turn = turn_of(scenario, known.runs);
    if (!json) {
      print_cost(scenario, turn, width);
      continue;
    }
    all.push_back(scenario_json(scenario));
    all.back().update({{"fits", true},
                       {"outage_ms", to_ms(turn.cost.outage.count())},
                       {"duration_ms", to_ms(turn.cost.time.count())},
                       {"measured", turn.measured}});
  }
  if (!json && !misfits.empty()) fmt::print("\nThese do not:\n");
  for (const Misfit& misfit : misfits) {
    if (!json) {
      fmt::print("{:<{}}  {}\n", misfit.scenario.name, width, reasons_of(misfit));
      continue;
    }
    all.push_back(scenario_json(misfit.scenario));
    all.back().update({{"fits", false}, {"why", reasons_of(misfit)}});
  }
  if (json) print_json(all);
  if (!fitting.empty()) return {};
  return fail_at(Errc::usage, cluster.source.string(), "no scenario fits this cluster");
}

}  // namespace ernstfall::cli
