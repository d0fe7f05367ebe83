// assess_suite: one scenario after the other through the ordinary runner, into one folder.
#include "harness/commands/assess/assess_suite.h"

#include <fmt/core.h>

#include "harness/analysis/archive/proof.h"
#include "harness/analysis/archive/runs.h"
#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/plan.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/plan/journals.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/awake.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Reading a history takes long, so the result is asked first.
bool counts_for_assessment(const RunSummary& run) {
  const auto result = read_summary(run.folder);
  if (!result || result->not_judged != std::vector<std::string>{"rto"}) return false;
  Siblings siblings;
  return !left_out_of_assessment(read_run(run.folder, catalogue(), siblings));
}

// Those of nights, too.
Result<std::vector<RunSummary>> runs_so_far(const AssessSuite& suite, const Cluster& cluster) {
  ERNSTFALL_TRY(Memory memory, open_memory(suite.runs));
  ERNSTFALL_CHECK(memory.also(suite.folder, cluster.name));
  ERNSTFALL_TRY(Remembered known, memory.recall(cluster.name));
  return std::move(known.runs);
}

// An assessment looks into each run, so it needs their folders.
std::vector<RunSummary> assessable(std::vector<RunSummary> runs) {
  std::erase_if(runs, [](const RunSummary& run) { return run.folder.empty(); });
  for (RunSummary& run : runs)
    if (!run.counts) run.counts = counts_for_assessment(run);
  return runs;
}

// Asks the nodes. A dry run, or a failure to reach them, falls back on the newest run.
Versions versions_today(const AssessSuite& suite, const Cluster& cluster,
                        const std::vector<RunSummary>& past, const std::stop_token& stop) {
  if (suite.dry_run || past.empty()) return newest_versions(past);
  const auto nodes = NodeSet::open(cluster);
  auto versions = nodes ? ask_versions(**nodes, stop) : tl::unexpected(nodes.error());
  if (versions) return std::move(*versions);
  fmt::print(stderr, "!  {}; runs count by the versions of the newest one\n",
             to_string(versions.error()));
  return newest_versions(past);
}

// The newest runs of the planned scenarios outside the assessment's folder.
std::vector<fs::path> runs_elsewhere(const AssessSuite& suite, const AssessPlan& plan,
                                     const Proofs& proofs) {
  std::error_code ec;
  const fs::path own = fs::weakly_canonical(suite.folder, ec);
  std::vector<fs::path> folders;
  for (const PlannedScenario& planned : plan.scenarios) {
    const std::vector<const RunSummary*> counted = proofs.of(*planned.scenario);
    const std::size_t first =
        counted.size() > kMostRunsElsewhere ? counted.size() - kMostRunsElsewhere : 0;
    for (std::size_t i = first; i < counted.size(); ++i)
      if (const fs::path folder = fs::weakly_canonical(counted[i]->folder, ec);
          !is_at_or_below(folder, own))
        folders.push_back(folder);
  }
  return folders;
}

std::string needs_in_words(const AssessPlan& plan, const std::vector<std::size_t>& needs) {
  std::string words;
  for (const std::size_t need : needs)
    words += (words.empty() ? "" : "; ") + say(Language::english, plan.needs[need].title());
  return words;
}

void print_suite(const AssessPlan& plan, const std::vector<const PlannedScenario*>& to_run) {
  Nanos total{};
  for (const PlannedScenario& planned : plan.scenarios) {
    const bool open = contains(to_run, &planned);
    if (open) total += planned.at_least;
    fmt::print("{:<34} {:<22} {}\n", planned.scenario->name,
               open ? fmt::format("at least {}", format_duration(planned.at_least))
                    : std::string("counts already"),
               planned.event ? Text(everyday_entry(*planned.event).title).english()
                             : needs_in_words(plan, planned.needs));
  }
  for (const std::size_t need : plan.missing)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario", needs_in_words(plan, {need}));
  for (const EverydayKind kind : plan.missing_events)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario",
               Text(everyday_entry(kind).title).english());
  fmt::print("{} of {} to run, at least {} altogether; resyncs and restarts come on top\n",
             to_run.size(), plan.scenarios.size(), format_duration(total));
}

Result<ExitCode> run_planned(const AssessSuite& suite, const Cluster& cluster,
                             const Scenario& scenario, const std::stop_token& stop) {
  RunRequest request = suite;
  request.runs = suite.folder;
  ERNSTFALL_TRY(const MadeRun made, run_once(cluster, scenario, request, stop));
  fmt::print(stderr, "{}: {}\n", scenario.name, name_of(made.loaded.report.verdict));
  return exit_code_for(made.loaded.report.verdict);
}

}  // namespace

Result<SuiteRuns> run_assess_suite(const AssessSuite& suite) {
  ERNSTFALL_TRY(const Cluster cluster, vetted(open_cluster(suite.cluster), suite));
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, suite.scenarios));
  note_hidden_scenarios(found);
  ERNSTFALL_TRY(const std::vector<Scenario> scenarios, load_scenarios(cluster, found.files));
  const auto none = [&] {
    return tl::unexpected(none_fits(cluster, scenarios, suite.scenarios,
                                    "makes a fault that an assessment asks for"));
  };
  if (scenarios.empty()) return none();
  ERNSTFALL_TRY(const AssessPlan plan, plan_assessment(scenarios, cluster));
  if (plan.scenarios.empty()) return none();
  if (!suite.dry_run) ERNSTFALL_CHECK(check_consent(cluster, suite.consent));
  ERNSTFALL_TRY(const std::vector<RunSummary> all_runs, runs_so_far(suite, cluster));
  const std::vector<RunSummary> past = assessable(all_runs);
  const std::stop_token stop = suite.dry_run ? std::stop_token() : stop_on_signals();
  const auto awake = suite.dry_run ? nullptr : stay_awake();
  const Versions today = versions_today(suite, cluster, past, stop);
  const Proofs proofs(past, today);
  std::vector<const PlannedScenario*> to_run;
  for (const PlannedScenario& planned : plan.scenarios)
    if (proofs.of(*planned.scenario).empty()) to_run.push_back(&planned);
  SuiteRuns made{
      ExitCode::pass, runs_elsewhere(suite, plan, proofs), cluster.year.value_or(YearConfig()), {}};
  if (suite.dry_run) {
    print_suite(plan, to_run);
    if (!plan.missing.empty() && cluster.service && cluster.service->units.empty())
      fmt::print("the cluster file has no service.units: scenarios that stop it are left out\n");
    return made;
  }
  if (const auto nodes = NodeSet::open(cluster, *suite.world))
    made.journals = ask_journals(**nodes, all_runs, stop);
  std::optional<Error> refused;
  bool any = false;
  for (const PlannedScenario* planned : to_run) {
    const auto code = run_planned(suite, cluster, *planned->scenario, stop);
    // A guard of the cluster file, as `max_nodes`, keeps one scenario from running, and not the others.
    if (!code && code.error().code == Errc::refused) {
      refused = code.error();
      fmt::print(stderr, "{}: not run: {}\n", planned->scenario->name, refused->what);
      continue;
    }
    if (!code) return tl::unexpected(code.error());
    any = true;
    made.code = *code;
    if (made.code == ExitCode::dirty) break;
    made.code = ExitCode::pass;
    if (stop.stop_requested()) break;
  }
  // Outside the cluster's hours all are refused: there is nothing to assess then.
  if (!any && refused && plan.scenarios.size() == to_run.size()) return tl::unexpected(*refused);
  // Adds the new runs to the memory, so that the next night finds them.
  ERNSTFALL_CHECK(runs_so_far(suite, cluster));
  return made;
}

}  // namespace ernstfall
