// gate: chooses the tests of a gate, and reports it.
#include "harness/commands/allowed_tests.h"
#include "harness/commands/gate/gate_run.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_and_print.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// After a move, the gate goes on with the scenarios that hit the same machines as before.
Status leave_out_turned(GateTests& tests, const Cluster& cluster, const GateSettings& settings) {
  std::optional<Error> refusal;
  Argv names;
  for (const Scenario& scenario : tests.faults) {
    const Status expected = check_expected_targets(scenario, cluster, settings.consent.primary);
    if (expected) continue;
    if (!contains(tests.of_nights, scenario.name)) return expected;
    refusal = expected.error();
    names.push_back(scenario.name);
  }
  if (!refusal.has_value()) return {};
  std::erase_if(tests.faults, [&names](const Scenario& one) { return contains(names, one.name); });
  if (tests.faults.empty()) return tl::unexpected(*refusal);
  fmt::print(stderr, "!  without {}: {}\n", join(names, ", "), refusal->what);
  return {};
}

Result<GateTests> tests_of_gate(const Cluster& cluster, const GateSettings& settings) {
  GateTests tests;
  if (settings.upgrade.is_given()) {
    ERNSTFALL_TRY(tests.trial, plan_trial(cluster, settings.upgrade, settings));
  }
  ERNSTFALL_TRY(tests.rehearsal,
                allowed_rehearsal(cluster, settings.cluster.file, settings.wanted));
  ERNSTFALL_TRY(NamedFaults named, named_faults(cluster, settings.scenarios, settings.wanted));
  tests.faults = std::move(named.scenarios);
  tests.of_nights = std::move(named.of_nights);
  ERNSTFALL_CHECK(leave_out_turned(tests, cluster, settings));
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
  if (result.dirty) {
    settings.refresh_status_page();
    return print_run(*result.dirty, output);
  }
  if (result.trial && output.verbose && !output.json) output.print(result.trial->loaded.report);
  if (result.trial && is_only_trial && output.json)
    print_trial_as_json(result.trial->loaded.report, result.report, output);
  else
    output.print(result.report);
  if (settings.dry_run) return exit_code_for(result.report.outcome);
  const std::string stem = format_utc_compact(wall_now()) + std::string(kGateFolderEnding);
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(settings.runs, stem));
  ERNSTFALL_TRY(const fs::path page, write_report(folder, "gate", result.report, output.language,
                                                  settings.status_page()));
  settings.refresh_status_page();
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
