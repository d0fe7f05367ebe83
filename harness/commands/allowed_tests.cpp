// allowed_tests: only the command line allows a fault; `nights.faults` is consent for nights alone.
#include "harness/commands/allowed_tests.h"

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

// A gate and an assessment repeat single runs, and have their own rehearsal.
bool is_single_fault(const Scenario& scenario) {
  return !scenario.is_suite() && !is_rehearsal(scenario);
}

// None: `word` is neither a file nor the name of one in `found`.
std::optional<std::filesystem::path> file_named(const std::string& word,
                                                const ScenarioFiles& found) {
  if (std::error_code ec; std::filesystem::is_regular_file(word, ec)) return word;
  for (const std::filesystem::path& file : found.files)
    if (file.stem() == word) return file;
  return std::nullopt;
}

Result<Scenario> fault_named(const std::string& word, const ScenarioFiles& found,
                             const Cluster& cluster) {
  const auto file = file_named(word, found);
  if (!file) {
    note_hidden_scenarios(found);
    ERNSTFALL_TRY(const std::vector<Scenario> fitting, load_scenarios(cluster, found.files));
    const auto nearest = nearest_name(word, pluck(fitting, &Scenario::name));
    return fail(Errc::usage, "--scenario {}: there is no such scenario{}", word,
                nearest ? "; did you mean " + *nearest + "?" : "");
  }
  ERNSTFALL_TRY(const Scenario written, read_scenario(file->string()));
  if (!is_single_fault(written))
    return fail_at(Errc::usage, file->string(),
                   "--scenario expects one run of a fault; `ernstfall run` takes this one");
  return scenario_for(written, cluster);
}

Result<std::vector<Scenario>> faults_of_nights(const ScenarioFiles& found, const Cluster& cluster,
                                               const std::string& folder) {
  const NightChoice choice = night_choice(cluster);
  const auto is_chosen = [&choice](const Scenario& one) {
    return is_single_fault(one) && choice.takes(one);
  };
  ERNSTFALL_CHECK(check_own_scenarios(cluster, found.files, is_chosen));
  ERNSTFALL_TRY(const std::vector<Scenario> fitting, load_nightly_scenarios(cluster, found, false));
  std::vector<Scenario> chosen = where(fitting, [&](const Scenario& one) {
    return is_chosen(one) && !lacks_a_switch(one, cluster);
  });
  if (chosen.empty())
    return tl::unexpected(
        none_fits(cluster, fitting, folder, "belongs to a nightly run and is run once"));
  return chosen;
}

}  // namespace
}  // namespace allowed_tests

Result<NamedFaults> named_faults(const Cluster& cluster, const std::string& folder, Argv named) {
  using namespace allowed_tests;
  ERNSTFALL_CHECK(check_chosen_words(cluster, folder));
  std::erase(named, kNightRehearsal);
  NamedFaults faults;
  if (named.empty()) return faults;
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, folder));
  // The owner's scenario of that name must not bring in further faults.
  const bool wants_nights = !file_named(kNightlyTag, found) && std::erase(named, kNightlyTag) > 0;
  if (take_basics_tag(named, cluster.source)) {
    ERNSTFALL_TRY(const Argv basics, basics_for(cluster));
    named.insert(named.end(), basics.begin(), basics.end());
  }
  for (const std::string& word : named) {
    ERNSTFALL_TRY(Scenario fault, fault_named(word, found, cluster));
    if (!contains(faults.scenarios, &Scenario::name, fault.name))
      faults.scenarios.push_back(std::move(fault));
  }
  if (!wants_nights) return faults;
  ERNSTFALL_TRY(std::vector<Scenario> of_nights, faults_of_nights(found, cluster, folder));
  for (Scenario& fault : of_nights) {
    if (contains(faults.scenarios, &Scenario::name, fault.name)) continue;
    faults.of_nights.push_back(fault.name);
    faults.scenarios.push_back(std::move(fault));
  }
  return faults;
}

Result<std::optional<Scenario>> allowed_rehearsal(const Cluster& cluster,
                                                  const std::filesystem::path& cluster_file,
                                                  const Argv& named) {
  if (!cluster.nights.value_or(NightsConfig()).rehearse && !contains(named, kNightRehearsal))
    return std::nullopt;
  ERNSTFALL_TRY(const Scenario written, read_scenario(kNightRehearsal, cluster_file));
  return fitted_rehearsal(written, cluster);
}

}  // namespace ernstfall
