// gate_command: `ernstfall gate`: before an upgrade whether there is enough to compare with, after it whether the
// cluster is as good as before.

#include <algorithm>

#include "harness/cli/awake.h"
#include "harness/cli/base/scenario_check.h"
#include "harness/cli/base/signals.h"
#include "harness/cli/gate_run.h"
#include "harness/cli/none_fits.h"
#include "harness/cli/options.h"
#include "harness/core/clock.h"
#include "harness/core/files.h"
#include "harness/core/lists.h"
#include "reports/analysis/night/plan.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

struct GateArguments : GateSettings {
  std::vector<std::string> wanted;
};

// Those named, or else those tagged nightly.
Result<std::vector<Scenario>> chosen(const GateArguments& arguments, const Cluster& cluster) {
  ERNSTFALL_TRY(std::vector<Scenario> all, load_scenarios_for(cluster, arguments.scenarios));
  const auto none = [&cluster, &arguments, fitting = all] {
    return tl::unexpected(
        none_fits(cluster, fitting, arguments.scenarios,
                  "has the tag \"nightly\" and is run once (--scenario names one)"));
  };
  if (all.empty()) return none();
  std::vector<std::string> names = pluck(all, &Scenario::name);
  for (const std::string& name : arguments.wanted) {
    if (contains(names, name)) continue;
    const auto nearest = nearest_name(name, names);
    return fail(Errc::usage, "--scenario {}: none of that name fits cluster {}{}", name,
                cluster.name, nearest ? "; did you mean " + *nearest + "?" : "");
  }
  std::erase_if(all, [&arguments](const Scenario& scenario) {
    const auto& list = arguments.wanted.empty() ? scenario.tags : arguments.wanted;
    const std::string& one = arguments.wanted.empty() ? kNightlyTag : scenario.name;
    return scenario.is_suite() || !contains(list, one);
  });
  if (all.empty()) return none();
  return all;
}

Result<ExitCode> gate(const GateArguments& arguments) {
  ERNSTFALL_TRY(const Cluster cluster, vetted(open_cluster(arguments.cluster), arguments));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, chosen(arguments, cluster));
  if (!arguments.dry_run) ERNSTFALL_CHECK(check_consent(cluster, arguments.consent));
  const std::stop_token stop = stop_on_signals();
  const auto awake = stay_awake();
  ERNSTFALL_TRY(const auto report, run_gate(cluster, std::move(scenarios), arguments, stop));
  if (!report) return ExitCode::dirty;
  arguments.output.print(*report);
  if (arguments.dry_run) return exit_code_for(report->outcome);
  const std::string stem = format_utc_compact(wall_now()) + "-gate";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(arguments.runs, stem));
  ERNSTFALL_TRY(const fs::path page,
                write_report(folder, "gate", *report, arguments.output.language));
  arguments.output.print_path(page);
  return exit_code_for(report->outcome);
}

}  // namespace

void add_gate(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<GateArguments>(
      app, context, "gate", gate, "decide whether an upgrade may start or continue");
  add_run_options(*command, *options, "compare the existing runs and run nothing");
  add_scenarios_option(*command, options->scenarios);
  command->add_option("--scenario", options->wanted, "scenarios (default: those tagged nightly)");
  command->add_option("--repeat", options->repeats, "runs per scenario, before and after")
      ->check(CLI::Range(std::size_t{1}, kMaxGateRuns))
      ->capture_default_str();
  add_parsed(*command, "--tolerance", options->compare.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
