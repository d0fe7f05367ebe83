// gate: chooses the tests of a gate, and reports it.
#include "harness/analysis/night/plan.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_and_print.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// A node without a switch may never have been crashed, and a refusal would end the whole gate.
bool lacks_a_switch(Scenario scenario, const Cluster& cluster) {
  for (FaultStep& step : scenario.faults)
    if (find_fault(step.fault)->needs_power_control && !step.params.contains("by"))
      step.params["by"].text = "switch";
  return !check_fault_plans(scenario, cluster);
}

Result<std::vector<Scenario>> gate_scenarios(const GateSettings& settings, const Cluster& cluster) {
  ERNSTFALL_CHECK(check_chosen_words(cluster, settings.scenarios));
  if (settings.wanted.empty() &&
      cluster.nights.value_or(NightsConfig()).faults == NightsConfig::Faults::never)
    return std::vector<Scenario>();
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, settings.scenarios));
  ERNSTFALL_TRY(std::vector<Scenario> all, settings.wanted.empty()
                                               ? load_nightly_scenarios(cluster, found, false)
                                               : load_scenarios(cluster, found.files));
  std::vector<std::string> wanted = settings.wanted;
  for (std::string& file : wanted) {
    if (std::error_code ec; !fs::is_regular_file(file, ec)) continue;
    ERNSTFALL_TRY(const Scenario written, read_scenario(file));
    ERNSTFALL_TRY(Scenario fitted, scenario_for(written, cluster));
    std::erase_if(all, [&written](const Scenario& one) { return one.name == written.name; });
    all.push_back(std::move(fitted));
    file = written.name;
  }
  const auto none = [&cluster, &settings, fitting = all] {
    return tl::unexpected(
        none_fits(cluster, fitting, settings.scenarios,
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
    return !is_for_gate(one, wanted, nightly) || (wanted.empty() && lacks_a_switch(one, cluster));
  });
  if (all.empty() && !contains(wanted, kNightRehearsal)) return none();
  return all;
}

// After a move, the gate goes on with the scenarios that hit the same machines as before.
Status leave_out_turned(std::vector<Scenario>& scenarios, const Cluster& cluster,
                        const GateSettings& settings) {
  Status refusal;
  Argv names;
  std::erase_if(scenarios, [&](const Scenario& scenario) {
    const Status expected = check_expected_targets(scenario, cluster, settings.consent.primary);
    if (expected) return false;
    refusal = expected;
    names.push_back(scenario.name);
    return true;
  });
  if (refusal || scenarios.empty() || !settings.wanted.empty()) return refusal;
  fmt::print(stderr, "!  without {}: {}\n", join(names, ", "), refusal.error().what);
  return {};
}

// None: the cluster has no standby, or its owner wants no rehearsal.
Result<std::optional<Scenario>> gate_rehearsal(const Cluster& cluster,
                                               const GateSettings& settings) {
  if (!cluster.nights.value_or(NightsConfig()).rehearse &&
      !contains(settings.wanted, kNightRehearsal))
    return std::nullopt;
  ERNSTFALL_TRY(const Scenario written, read_scenario(kNightRehearsal, settings.cluster.file));
  const auto fitted = scenario_for(written, cluster);
  if (!fitted || !is_rehearsal(*fitted)) return std::nullopt;
  return *fitted;
}

Result<GateTests> tests_of_gate(const Cluster& cluster, const GateSettings& settings) {
  GateTests tests;
  if (settings.upgrade.is_given()) {
    ERNSTFALL_TRY(tests.trial, plan_trial(cluster, settings.upgrade, settings));
  }
  ERNSTFALL_TRY(tests.rehearsal, gate_rehearsal(cluster, settings));
  ERNSTFALL_TRY(tests.faults, gate_scenarios(settings, cluster));
  ERNSTFALL_CHECK(leave_out_turned(tests.faults, cluster, settings));
  return tests;
}

// Programs know the result of its run as the JSON of `try-upgrade`, so the answer is added to that.
void print_trial_as_json(const RunReport& trial, const GateReport& gate, const Output& output) {
  OrderedJson result = OrderedJson::parse(render_json(trial));
  result["gate"] = OrderedJson::parse(render_json(gate));
  fmt::print(output.to, "{}\n", dump_json(result, 2));
}

Result<ExitCode> run_and_report(const Cluster& cluster, GateTests tests,
                                const GateSettings& settings) {
  if (!settings.dry_run) ERNSTFALL_CHECK(check_consent(cluster, settings.consent));
  const std::stop_token stop = stop_on_signals();
  const auto awake = stay_awake();
  const bool is_only_trial = tests.is_only_trial;
  if (is_only_trial && settings.dry_run)
    return run_and_print(cluster, tests.trial.value().scenario, tests.trial.value().request, stop);
  ERNSTFALL_TRY(const GateResult result, run_gate(cluster, std::move(tests), settings, stop));
  const Output& output = settings.output;
  if (result.dirty) return print_run(*result.dirty, output);
  if (result.trial && output.verbose && !output.json) output.print(result.trial->loaded.report);
  if (result.trial && is_only_trial && output.json)
    print_trial_as_json(result.trial->loaded.report, result.report, output);
  else
    output.print(result.report);
  if (settings.dry_run) return exit_code_for(result.report.outcome);
  const std::string stem = format_utc_compact(wall_now()) + "-gate";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(settings.runs, stem));
  ERNSTFALL_TRY(const fs::path page, write_report(folder, "gate", result.report, output.language));
  output.print_path(page);
  return exit_code_for(result.report.outcome);
}

}  // namespace

Result<ExitCode> gate_on_cluster(const GateSettings& settings) {
  ERNSTFALL_TRY(const Cluster cluster, open_as_it_stands(settings));
  ERNSTFALL_TRY(GateTests tests, tests_of_gate(cluster, settings));
  return run_and_report(cluster, std::move(tests), settings);
}

Result<ExitCode> try_upgrade_on_cluster(const GateSettings& settings) {
  ERNSTFALL_TRY(const Cluster cluster, open_as_it_stands(settings));
  ERNSTFALL_TRY(PlannedTrial trial, plan_trial(cluster, settings.upgrade, settings));
  return run_and_report(cluster, {.trial = std::move(trial), .is_only_trial = true}, settings);
}

}  // namespace ernstfall
