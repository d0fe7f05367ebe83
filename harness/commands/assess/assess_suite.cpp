// assess_suite: one scenario after the other through the ordinary runner, into one folder.
#include "harness/commands/assess/assess_suite.h"

#include <fmt/core.h>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/plan.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/analysis/table/select.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/plan/journals.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// An assessment looks into each run, so it needs their folders. A run with several open
// checks counts for nobody.
std::vector<RunSummary> assessable(const std::vector<RunSummary>& past) {
  auto runs = where(past, [](const RunSummary& run) { return !run.folder.empty(); });
  for (RunSummary& run : runs)
    if (!run.counts && run.not_judged.size() <= 1)
      run.counts =
          !counted(rows_of_folders({run.folder}, catalogue()), CountedFor::assessment).empty();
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
                                     const std::vector<RunSummary>& past, const Versions& today) {
  std::error_code ec;
  const fs::path own = fs::weakly_canonical(suite.folder, ec);
  std::vector<fs::path> folders;
  for (const PlannedScenario& planned : plan.scenarios) {
    const std::vector<const RunSummary*> counted = proofs_of(*planned.scenario, past, today);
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

void print_suite(const AssessPlan& plan, const std::vector<const PlannedScenario*>& to_run,
                 const Cluster& cluster, const std::vector<RunSummary>& past) {
  Estimate total;
  Argv losing;
  for (const PlannedScenario& planned : plan.scenarios) {
    const bool open = contains(to_run, &planned);
    const Price price = estimate_impact(*planned.scenario, cluster, past);
    if (open) total += price.estimate;
    if (open && price.loses_unflushed_writes) losing.push_back(planned.scenario->name);
    fmt::print("{:<34} {:<22} {}\n", planned.scenario->name,
               open ? price.estimate.brief_time() : "counts already",
               planned.event ? Text(everyday_entry(*planned.event).title).english()
                             : needs_in_words(plan, planned.needs));
  }
  for (const std::size_t need : plan.missing)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario", needs_in_words(plan, {need}));
  for (const EverydayKind kind : plan.missing_events)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario",
               Text(everyday_entry(kind).title).english());
  fmt::print("{} of {} to run{}\n", to_run.size(), plan.scenarios.size(),
             to_run.empty() ? "" : ", which " + total.words());
  if (!losing.empty()) fmt::print("users' unflushed writes are lost in {}\n", join(losing, ", "));
  if (!to_run.empty()) fmt::print("{}", estimate_caveats(cluster, past));
}

// False: a run left the cluster dirty. Errors: also if there is nothing to assess, because all were
// refused and none has run before, as outside the cluster's hours.
Result<bool> run_planned(const RunRequest& request, const Cluster& cluster,
                         const std::vector<const PlannedScenario*>& to_run, bool has_others,
                         const std::stop_token& stop) {
  if (!to_run.empty() && stop.stop_requested())
    return fail(Errc::cancelled, "stopped; the same command resumes");
  std::size_t begun = 0;
  std::size_t refused = 0;
  const auto next = [&]() -> Result<const Scenario*> {
    return begun < to_run.size() ? to_run[begun++]->scenario : nullptr;
  };
  const auto take = [&](const Scenario& scenario, const Result<MadeRun>& made) -> Status {
    // A guard such as `max_nodes` keeps one scenario from running, and not the others.
    if (!made && made.error().code != Errc::refused) return tl::unexpected(made.error());
    fmt::print(
        stderr, "{}: {}\n", scenario.name,
        made ? std::string(name_of(made->loaded.report.verdict)) : "not run: " + made.error().what);
    if (made || ++refused < to_run.size() || has_others) return {};
    return tl::unexpected(made.error());
  };
  return run_missing(cluster, request, {next, take}, stop);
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
  ERNSTFALL_TRY(RunTable table, recall(suite.runs, cluster.name, suite.folder, suite.dry_run));
  const std::vector<RunSummary> past = assessable(table.runs);
  const std::stop_token stop = suite.dry_run ? std::stop_token() : stop_on_signals();
  const auto awake = suite.dry_run ? nullptr : stay_awake();
  const Versions today = versions_today(suite, cluster, past, stop);
  std::vector<const PlannedScenario*> to_run;
  for (const PlannedScenario& planned : plan.scenarios)
    if (proofs_of(*planned.scenario, past, today).empty()) to_run.push_back(&planned);
  SuiteRuns made{ExitCode::pass,
                 runs_elsewhere(suite, plan, past, today),
                 cluster.year.value_or(YearConfig()),
                 {}};
  if (suite.dry_run) {
    print_suite(plan, to_run, cluster, table.runs);
    if (!plan.missing.empty() && cluster.service && cluster.service->units.empty())
      fmt::print("the cluster file has no service.units: scenarios that stop it are left out\n");
    return made;
  }
  if (const auto nodes = NodeSet::open(cluster, *suite.world))
    made.journals = ask_journals(**nodes, table.runs, stop);
  RunRequest request = suite;
  request.runs = suite.folder;
  request.past = &table;
  ERNSTFALL_TRY(const bool is_clean,
                run_planned(request, cluster, to_run, to_run.size() < plan.scenarios.size(), stop));
  if (!is_clean) made.code = ExitCode::dirty;
  // Adds the new runs to the memory, so that the next night finds them.
  ERNSTFALL_CHECK(recall(suite.runs, cluster.name, suite.folder));
  return made;
}

}  // namespace ernstfall
