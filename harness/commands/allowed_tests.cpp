// allowed_tests: goes by the command line, and else by `nights` in the cluster file.
#include "harness/commands/allowed_tests.h"

#include "harness/analysis/gate/gate.h"
#include "harness/analysis/night/plan.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/none_fits.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace allowed_tests {
namespace {

// A node without a switch may never have been crashed, and a refusal would end the whole command.
bool lacks_a_switch(Scenario scenario, const Cluster& cluster) {
  for (FaultStep& step : scenario.faults)
    if (find_fault(step.fault)->needs_power_control && !step.params.contains("by"))
      step.params["by"].text = "switch";
  return !check_fault_plans(scenario, cluster);
}

}  // namespace
}  // namespace allowed_tests

Result<std::vector<Scenario>> allowed_faults(const Cluster& cluster, const std::string& folder,
                                             const Argv& named) {
  ERNSTFALL_CHECK(check_chosen_words(cluster, folder));
  if (named.empty() &&
      cluster.nights.value_or(NightsConfig()).faults == NightsConfig::Faults::never)
    return std::vector<Scenario>();
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, folder));
  ERNSTFALL_TRY(std::vector<Scenario> all, named.empty()
                                               ? load_nightly_scenarios(cluster, found, false)
                                               : load_scenarios(cluster, found.files));
  std::vector<std::string> wanted = named;
  for (std::string& file : wanted) {
    if (std::error_code ec; !std::filesystem::is_regular_file(file, ec)) continue;
    ERNSTFALL_TRY(const Scenario written, read_scenario(file));
    ERNSTFALL_TRY(Scenario fitted, scenario_for(written, cluster));
    std::erase_if(all, [&written](const Scenario& one) { return one.name == written.name; });
    all.push_back(std::move(fitted));
    file = written.name;
  }
  const auto none = [&cluster, &folder, fitting = all] {
    return tl::unexpected(
        none_fits(cluster, fitting, folder,
                  "belongs to a nightly run and is run once (--scenario names one)"));
  };
  if (all.empty()) return none();
  std::vector<std::string> names = pluck(all, &Scenario::name);
  for (const std::string& name : wanted) {
    if (contains(names, name)) continue;
    note_hidden_scenarios(found);
    const auto nearest = nearest_name(name, names);
    return fail(Errc::usage, "--scenario {}: none of that name fits cluster {}{}", name,
                cluster.name, nearest ? "; did you mean " + *nearest + "?" : "");
  }
  const NightChoice nightly = night_choice(cluster);
  std::erase_if(all, [&](const Scenario& one) {
    return !is_for_gate(one, wanted, nightly) ||
           (wanted.empty() && allowed_tests::lacks_a_switch(one, cluster));
  });
  if (all.empty() && !contains(wanted, kNightRehearsal)) return none();
  return all;
}

Result<std::optional<Scenario>> allowed_rehearsal(const Cluster& cluster,
                                                  const std::filesystem::path& cluster_file,
                                                  const Argv& named) {
  if (!cluster.nights.value_or(NightsConfig()).rehearse && !contains(named, kNightRehearsal))
    return std::nullopt;
  ERNSTFALL_TRY(const Scenario written, read_scenario(kNightRehearsal, cluster_file));
  const auto fitted = scenario_for(written, cluster);
  if (!fitted || !is_rehearsal(*fitted)) return std::nullopt;
  return *fitted;
}

}  // namespace ernstfall
