// gate_command: `ernstfall gate`: before an upgrade whether there is enough to compare with, after it whether the
// cluster is as good as before.

#include <algorithm>

#include "harness/cli/awake.h"
#include "harness/cli/base/scenario_check.h"
#include "harness/cli/base/signals.h"
#include "harness/cli/none_fits.h"
#include "harness/cli/options.h"
#include "harness/cli/trend.h"
#include "harness/core/clock.h"
#include "harness/core/files.h"
#include "harness/core/lists.h"
#include "harness/inject/executor.h"
#include "harness/lint/gather.h"
#include "harness/run/cluster_state.h"
#include "reports/analysis/gate/gate.h"
#include "reports/analysis/night/plan.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

struct GateArguments : RunRequest {
  std::vector<std::string> wanted;
  std::size_t repeats = 5;
  CompareSettings settings;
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

class Gate {
 public:
  Gate(const GateArguments& arguments, const Cluster& cluster, std::vector<Scenario> scenarios)
      : cluster_(cluster), scenarios_(std::move(scenarios)), arguments_(arguments) {
    report_.cluster = cluster.name;
    report_.repeats = arguments.repeats;
  }

  // Checks the cluster and picks the runs to compare, by the nodes' current versions.
  Status look(const std::stop_token& stop) {
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster_, *arguments_.world));
    report_.check = check_cluster_now(*nodes, {.rules = {}, .for_upgrade = true}, stop);
    auto versions = ask_versions(*nodes, stop);
    // A node that cannot be asked is one of the reasons why the gate stays shut, and no error.
    if (!versions && may_be_touched()) return tl::unexpected(std::move(versions.error()));
    if (!versions) return {};
    versions_ = std::move(*versions);
    return plan();
  }

  // Until every scenario has its repeats, in turn. The same scenario is given up when it does not
  // count twice: then it never will.
  Result<ExitCode> make_missing_runs(const std::stop_token& stop) {
    std::map<std::string, std::size_t> in_vain;
    while (const auto name = report_.plan.next_missing(report_.repeats)) {
      const auto scenario = std::ranges::find(scenarios_, *name, &Scenario::name);
      const std::size_t before = runs_of(*name);
      fmt::print(stderr, "-- {}: {} of {}\n", *name, before + 1, report_.repeats);
      ERNSTFALL_TRY(const MadeRun made, run_once(cluster_, *scenario, arguments_, stop));
      if (made.loaded.report.verdict == RunVerdict::dirty) return ExitCode::dirty;
      ERNSTFALL_CHECK(plan());
      if (runs_of(*name) == before && ++in_vain[*name] == 2) break;
    }
    return ExitCode::pass;
  }

  Status compare() {
    if (report_.plan.upgraded()) {
      std::vector<fs::path> before;
      std::vector<fs::path> now;
      for (const GateScenario& scenario : report_.plan.scenarios) {
        before.insert(before.end(), scenario.before.begin(), scenario.before.end());
        now.insert(now.end(), scenario.now.begin(), scenario.now.end());
      }
      if (!now.empty()) {
        ERNSTFALL_TRY(const auto base, read_runs(before, catalogue()));
        ERNSTFALL_TRY(const auto candidate, read_runs(now, catalogue()));
        report_.comparison = compare_runs(base, candidate, arguments_.settings);
      }
    }
    judge_gate(report_);
    return {};
  }

  void keep_shut() {
    report_.outcome = report_.check.verdict() == LintOutcome::State::found ? GateOutcome::shut
                                                                           : GateOutcome::unknown;
  }
  bool may_be_touched() const { return report_.check.verdict() == LintOutcome::State::passed; }
  const GateReport& report() const { return report_; }

 private:
  Status plan() {
    ERNSTFALL_TRY(const Remembered past, recall(arguments_.runs, cluster_.name));
    std::vector<std::string> names = pluck(scenarios_, &Scenario::name);
    report_.plan = plan_gate(names, past.runs, versions_);
    return {};
  }
  std::size_t runs_of(const std::string& name) const {
    for (const GateScenario& scenario : report_.plan.scenarios)
      if (scenario.name == name) return scenario.now.size();
    return 0;
  }

  const Cluster& cluster_;
  std::vector<Scenario> scenarios_;
  const GateArguments& arguments_;
  Versions versions_;
  GateReport report_;
};

Result<ExitCode> gate(const GateArguments& arguments) {
  ERNSTFALL_TRY(const Cluster cluster, vetted(open_cluster(arguments.cluster), arguments));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, chosen(arguments, cluster));
  if (!arguments.dry_run) ERNSTFALL_CHECK(check_consent(cluster, arguments.consent));
  const std::stop_token stop = stop_on_signals();
  const auto awake = stay_awake();
  Gate gate(arguments, cluster, std::move(scenarios));
  ERNSTFALL_CHECK(gate.look(stop));
  if (!gate.may_be_touched()) {
    gate.keep_shut();
  } else {
    if (!arguments.dry_run) {
      ERNSTFALL_TRY(const ExitCode code, gate.make_missing_runs(stop));
      if (code == ExitCode::dirty) return code;
    }
    ERNSTFALL_CHECK(gate.compare());
  }
  arguments.output.print(gate.report());
  if (arguments.dry_run) return exit_code_for(gate.report().outcome);
  const std::string stem = format_utc_compact(wall_now()) + "-gate";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(arguments.runs, stem));
  ERNSTFALL_TRY(const fs::path page,
                write_report(folder, "gate", gate.report(), arguments.output.language));
  arguments.output.print_path(page);
  return exit_code_for(gate.report().outcome);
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
  add_parsed(*command, "--tolerance", options->settings.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  add_language_option(*command, options->output.language);
  add_json_option(*command, options->output.json);
}

}  // namespace ernstfall::cli
