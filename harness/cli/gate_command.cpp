// gate_command: `ernstfall gate`: before an upgrade whether there is enough to compare with, after it whether the
// cluster is as good as before.
#include <fmt/core.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <memory>

#include "harness/cli/awake.h"
#include "harness/cli/base/cluster_option.h"
#include "harness/cli/base/command.h"
#include "harness/cli/base/scenario_check.h"
#include "harness/cli/base/signals.h"
#include "harness/cli/base/terminal.h"
#include "harness/cli/none_fits.h"
#include "harness/cli/one_run.h"
#include "harness/cli/trend.h"
#include "harness/core/files.h"
#include "harness/core/installed.h"
#include "harness/core/units.h"
#include "harness/inject/executor.h"
#include "harness/lang/messages.h"
#include "harness/lint/gather.h"
#include "harness/run/cluster_state.h"
#include "reports/analysis/night/plan.h"
#include "reports/gate_report.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

struct GateArguments {
  ClusterOption cluster;
  Consent consent;
  std::string scenarios;
  std::vector<std::string> wanted;
  std::string runs = "runs";
  std::size_t repeats = 5;
  std::string tolerance = "10%,250ms";
  std::string dead_man = duration_literal(kDeadManDefault);
  std::string language = "en";
  bool dry_run = false;
  bool json = false;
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
  std::vector<std::string> names;
  for (const Scenario& scenario : all) names.push_back(scenario.name);
  for (const std::string& name : arguments.wanted) {
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    const auto nearest = nearest_name(name, names);
    return fail(Errc::usage, "--scenario {}: none of that name fits cluster {}{}", name,
                cluster.name, nearest ? "; did you mean " + *nearest + "?" : "");
  }
  std::erase_if(all, [&arguments](const Scenario& scenario) {
    const auto& list = arguments.wanted.empty() ? scenario.tags : arguments.wanted;
    const std::string& one = arguments.wanted.empty() ? kNightlyTag : scenario.name;
    return scenario.is_suite() || std::find(list.begin(), list.end(), one) == list.end();
  });
  if (all.empty()) return none();
  return all;
}

class Gate {
 public:
  Gate(const GateArguments& arguments, const Cluster& cluster, std::vector<Scenario> scenarios,
       OneRun settings)
      : cluster_(cluster), scenarios_(std::move(scenarios)), settings_(std::move(settings)) {
    report_.cluster = cluster.name;
    report_.repeats = arguments.repeats;
  }

  // What there is to compare, by the versions that the nodes have now.
  Status look(const std::stop_token& stop) {
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster_));
    now_ = check_cluster_now(
        cluster_, [&nodes](const std::string& node) { return nodes->remote(node); },
        {.rules = {}, .for_upgrade = true}, stop);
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
      const auto scenario = std::find_if(scenarios_.begin(), scenarios_.end(),
                                         [&](const Scenario& one) { return one.name == *name; });
      const std::size_t before = runs_of(*name);
      fmt::print(stderr, "-- {}: {} of {}\n", *name, before + 1, report_.repeats);
      ERNSTFALL_TRY(const MadeRun made, run_once(cluster_, *scenario, settings_, stop));
      if (made.loaded.report.verdict == RunVerdict::dirty) return ExitCode::dirty;
      ERNSTFALL_CHECK(plan());
      if (runs_of(*name) == before && ++in_vain[*name] == 2) break;
    }
    return ExitCode::pass;
  }

  Status compare(const std::string& tolerance) {
    if (report_.plan.upgraded()) {
      CompareSettings settings;
      ERNSTFALL_TRY(settings.tolerance, parse_tolerance(tolerance));
      std::vector<fs::path> before;
      std::vector<fs::path> now;
      for (const GateScenario& scenario : report_.plan.scenarios) {
        before.insert(before.end(), scenario.before.begin(), scenario.before.end());
        now.insert(now.end(), scenario.now.begin(), scenario.now.end());
      }
      if (!now.empty()) {
        ERNSTFALL_TRY(const auto base, read_runs(before, catalogue()));
        ERNSTFALL_TRY(const auto candidate, read_runs(now, catalogue()));
        report_.comparison = compare_runs(base, candidate, settings);
      }
    }
    judge_gate(report_);
    return {};
  }

  void keep_shut() {
    report_.outcome =
        now_.verdict() == LintOutcome::State::found ? GateOutcome::shut : GateOutcome::unknown;
  }
  bool may_be_touched() const { return now_.verdict() == LintOutcome::State::passed; }
  const GateReport& report() const { return report_; }
  const LintReport& now() const { return now_; }

 private:
  Status plan() {
    ERNSTFALL_TRY(const Remembered past, recall(settings_.runs, cluster_.name));
    std::vector<std::string> names;
    for (const Scenario& scenario : scenarios_) names.push_back(scenario.name);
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
  OneRun settings_;
  Versions versions_;
  LintReport now_;
  GateReport report_;
};

Result<ExitCode> gate(const GateArguments& arguments) {
  OneRun settings;
  settings.runs = arguments.runs;
  ERNSTFALL_TRY(settings.language, parse_language(arguments.language));
  ERNSTFALL_TRY(settings.dead_man, parse_dead_man(arguments.dead_man));
  ERNSTFALL_CHECK(parse_tolerance(arguments.tolerance));
  ERNSTFALL_TRY(Cluster cluster, open_cluster(arguments.cluster));
  ERNSTFALL_CHECK(check_cluster(cluster));
  ERNSTFALL_CHECK(confirm_destruction(cluster, arguments.consent));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, chosen(arguments, cluster));
  if (!arguments.dry_run) ERNSTFALL_CHECK(check_consent(cluster, arguments.consent));
  const std::stop_token stop = stop_on_signals();
  const auto awake = stay_awake();
  Gate gate(arguments, cluster, std::move(scenarios), settings);
  ERNSTFALL_CHECK(gate.look(stop));
  if (!gate.may_be_touched()) {
    gate.keep_shut();
  } else {
    if (!arguments.dry_run) {
      ERNSTFALL_TRY(const ExitCode code, gate.make_missing_runs(stop));
      if (code == ExitCode::dirty) return code;
    }
    ERNSTFALL_CHECK(gate.compare(arguments.tolerance));
  }
  if (arguments.json)
    fmt::print("{}\n", render_gate_json(gate.report(), gate.now()));
  else
    fmt::print("{}", as_usable_here(render_gate_console(gate.report(), gate.now(),
                                                        settings.language, colour_on_stdout())));
  if (arguments.dry_run) return exit_code_for(gate.report().outcome);
  const std::string stem = format_utc_compact(std::chrono::system_clock::now()) + "-gate";
  ERNSTFALL_TRY(const fs::path folder, make_unique_folder(settings.runs, stem));
  ERNSTFALL_CHECK(write_gate(folder, gate.report(), gate.now(), settings.language));
  if (!arguments.json)
    fmt::print("{}\n", say(settings.language, Msg::ga_page_at, (folder / "gate.html").string()));
  return exit_code_for(gate.report().outcome);
}

}  // namespace

void add_gate(CLI::App& app, Context& context) {
  auto options = std::make_shared<GateArguments>();
  CLI::App* command = app.add_subcommand(
      "gate", "before and after an upgrade: may it go on? Exits with 0 yes, 1 no, 2 not known");
  add_cluster_options(*command, options->cluster);
  command->add_option("--runs", options->runs, "folder with the runs so far, and for new ones")
      ->capture_default_str();
  command->add_option(
      "--scenarios", options->scenarios,
      "folder of scenarios (default: of home.yaml home/scenarios beside it, else ./scenarios, else "
      "those that came along)");
  command->add_option("--scenario", options->wanted,
                      "compare by these (default: those tagged nightly)");
  command->add_option("--repeat", options->repeats, "runs of each that are wanted on both sides")
      ->check(CLI::Range(std::size_t{1}, kMaxGateRuns))
      ->capture_default_str();
  command
      ->add_option("--tolerance", options->tolerance,
                   "slower by this much is accepted: 10%, 2s, or the larger of both")
      ->capture_default_str();
  command->add_flag("--dry-run", options->dry_run, "compare what there is, run nothing");
  command->add_option("--lang", options->language, "language of the page: en or de")
      ->capture_default_str();
  command->add_flag("--json", options->json, "one JSON document on stdout");
  add_dead_man_option(*command, options->dead_man);
  add_consent_options(*command, options->consent);
  command->callback([options, &context] {
    const auto code = gate(*options);
    if (!code) return report_error(context, code.error());
    context.exit_code = *code;
  });
}

}  // namespace ernstfall::cli
