// list_scenarios: titles and costs, for people and as JSON.
#include "harness/commands/cli/list_scenarios.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/night/plan.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/results/remembered.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::cli {
namespace {

OrderedJson scenario_json(const Scenario& scenario) {
  OrderedJson faults = OrderedJson::array();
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

void print_json(const OrderedJson& scenarios) {
  fmt::print("{}\n", OrderedJson{{"schema_version", 1}, {"scenarios", scenarios}}.dump(2));
}

constexpr const char* kCostColumns = "{:<{}}  {:>14}  {:>15}  {:>18}  {:>10}  {}\n";

// What a soak does to users is not known before.
std::string outage_cell(const Scenario& scenario, const NightTurn& turn, const Estimate& estimate) {
  if (scenario.is_suite()) return "unknown";
  if (estimate.outage)
    return (estimate.outage_is_open ? "over " : "") + format_roughly(*estimate.outage);
  if (estimate.runs_without_outage == 0) return "not expected";
  return turn.cost.outage.count() > 0 ? "limit " + format_roughly(turn.cost.outage) : "unknown";
}

void print_cost(const Scenario& scenario, const NightTurn& turn, const Price& price,
                std::size_t width) {
  fmt::print(kCostColumns, scenario.name, width, outage_cell(scenario, turn, price.estimate),
             scenario.is_suite() ? "many runs" : price.estimate.brief_time(), one_copy_words(price),
             price.line_bytes > 0 ? format_bytes(price.line_bytes) : "-",
             scenario.title + (price.loses_unflushed_writes ? " (*)" : ""));
}

}  // namespace

Status list_scenarios(bool json, Context& context) {
  OrderedJson all = OrderedJson::array();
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
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, {}));
  note_hidden_scenarios(found);
  ERNSTFALL_TRY(std::vector<Scenario> fitting, load_scenarios(cluster, found.files, &misfits));
  set_aside_without_login(cluster, fitting, misfits);
  ERNSTFALL_TRY(const RunTable known, recall(runs, cluster.name));
  std::size_t width = 0;
  for (const Scenario& scenario : fitting) width = std::max(width, scenario.name.size());
  for (const Misfit& misfit : misfits) width = std::max(width, misfit.scenario.name.size());
  OrderedJson all = OrderedJson::array();
  if (!json) {
    fmt::print("{} of {} scenarios fit {}\n", fitting.size(), fitting.size() + misfits.size(),
               cluster.name);
    fmt::print(kCostColumns, "", width, "cut off", "takes", "only one copy", "over link", "");
  }
  for (const Scenario& scenario : fitting) {
    const Price price = estimate_impact(scenario, cluster, known.runs);
    const NightTurn turn = with_resync(turn_of(scenario, known.runs), price);
    if (!json) {
      print_cost(scenario, turn, price, width);
      continue;
    }
    all.push_back(scenario_json(scenario));
    all.back().update({{"fits", true},
                       {"outage_ms", to_ms(turn.cost.outage.count())},
                       {"duration_ms", to_ms(turn.cost.time.count())},
                       {"measured", turn.measured},
                       {"price", price_to_json(price)}});
  }
  if (!json && !fitting.empty())
    fmt::print(
        "\n\"limit\" is what the scenario allows: the outage is unknown until it has run.\n"
        "Times with \"about\" or \"at most\" are not measured yet either.\n"
        "(*) also takes what real users wrote and was not flushed yet.\n{}",
        estimate_caveats(cluster, known.runs));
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
