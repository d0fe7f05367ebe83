// assess_suite: one scenario after the other through the ordinary runner, into one folder.
#include "harness/commands/assess/assess_suite.h"

#include <fmt/core.h>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/plan.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/analysis/table/select.h"
#include "harness/commands/allowed_tests.h"
#include "harness/commands/ask_installed.h"
#include "harness/commands/assess/survey.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/none_fits.h"
#include "harness/commands/plan/journals.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/awake.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/run/run_folder.h"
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
Installed installed_today(const AssessSuite& suite, const Cluster& cluster,
                          const std::vector<RunSummary>& past, const std::stop_token& stop) {
  if (suite.dry_run || past.empty()) return Installed::last_seen_in(past);
  auto asked = NodeSet::open(cluster, *suite.world).and_then([&stop](const auto& nodes) {
    return ask_installed(*nodes, stop);
  });
  if (asked) return std::move(*asked);
  fmt::print(stderr, "!  {}; runs count by what the newest one was made on\n",
             to_string(asked.error()));
  return Installed::last_seen_in(past);
}

// The newest runs of the planned scenarios outside the assessment's folder.
std::vector<fs::path> runs_elsewhere(const AssessSuite& suite, const AssessPlan& plan,
                                     const std::vector<RunSummary>& past, const Installed& today) {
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
  return words.empty() ? "no class rests on it" : words;
}

using Planned = std::vector<const PlannedScenario*>;

Estimate cost_of(const Planned& runs, const Cluster& cluster, const std::vector<RunSummary>& past) {
  Estimate total;
  for (const PlannedScenario* planned : runs)
    total += estimate_impact(*planned->scenario, cluster, past).estimate;
  return total;
}

// `open` has the scenarios without a run, and `to_run` those of them that are allowed.
void print_suite(const AssessPlan& plan, const Planned& open, const Planned& to_run,
                 const Cluster& cluster, const std::vector<RunSummary>& past) {
  Argv losing;
  for (const PlannedScenario& planned : plan.scenarios) {
    const bool runs = contains(to_run, &planned);
    const Price price = estimate_impact(*planned.scenario, cluster, past);
    if (runs && price.loses_unflushed_writes) losing.push_back(planned.scenario->name);
    const char* const why_not = contains(open, &planned) ? "not asked for" : "counts already";
    fmt::print("{:<34} {:<22} {}\n", planned.scenario->name,
               runs ? price.estimate.brief_time() : why_not,
               planned.event ? Text(everyday_entry(*planned.event).title).english()
                             : needs_in_words(plan, planned.needs));
  }
  for (const std::size_t need : plan.missing)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario", needs_in_words(plan, {need}));
  for (const EverydayKind kind : plan.missing_events)
    fmt::print("{:<34} {:<22} {}\n", "-", "no scenario",
               Text(everyday_entry(kind).title).english());
  fmt::print("{} of {} to run{}\n", to_run.size(), plan.scenarios.size(),
             to_run.empty() ? ": no fault is injected"
                            : ", which " + cost_of(to_run, cluster, past).words());
  if (!losing.empty()) fmt::print("users' unflushed writes are lost in {}\n", join(losing, ", "));
  if (open.size() > to_run.size())
    fmt::print("--scenario {} would run {}, which {}\n", kAllFaults, open.size(),
               cost_of(open, cluster, past).words());
  if (!open.empty()) fmt::print("{}", estimate_caveats(cluster, past));
  if (!plan.missing.empty() && cluster.service && cluster.service->units.empty())
    fmt::print("the cluster file has no service.units: scenarios that stop it are left out\n");
}

void print_survey(const Scenario& rehearsal, const Cluster& cluster,
                  const std::vector<RunSummary>& past) {
  fmt::print("{:<34} {:<22} {}\n", rehearsal.name,
             estimate_impact(rehearsal, cluster, past).estimate.brief_time(),
             "a takeover and a power cut on a copy; nobody is cut off");
}

// The scenarios that an assessment chooses among, and the names of those that it may run.
struct AssessChoice {
  std::vector<Scenario> scenarios;
  Argv allowed = {};
  Argv of_nights = {};  // see NamedFaults
  Argv named = {};      // these run even if no class rests on their faults
};

Result<AssessChoice> assess_choice(const AssessSuite& suite, const Cluster& cluster) {
  ERNSTFALL_TRY(const ScenarioFiles found, scenario_files_of(cluster, suite.scenarios));
  ERNSTFALL_TRY(std::vector<Scenario> scenarios, load_scenarios(cluster, found.files));
  AssessChoice choice{std::move(scenarios)};
  Argv named = suite.wanted;
  const bool wants_all = std::erase(named, kAllFaults) > 0;
  if (wants_all) choice.allowed = pluck(choice.scenarios, &Scenario::name);
  if (!contains(named, kNightlyTag)) note_hidden_scenarios(found);
  // Their earlier runs count also where no fault is injected now.
  ERNSTFALL_CHECK(check_own_scenarios(cluster, found.files, [wants_all](const Scenario& own) {
    return !is_rehearsal(own) && !own.is_suite() && (wants_all || contains(own.tags, kAssessTag));
  }));
  ERNSTFALL_TRY(NamedFaults faults, named_faults(cluster, suite.scenarios, named));
  if (!wants_all) choice.of_nights = faults.of_nights;
  for (Scenario& fault : faults.scenarios) {
    choice.allowed.push_back(fault.name);
    if (contains(faults.of_nights, fault.name)) continue;
    // A named one is planned even where another would have been chosen for its fault.
    fault.tags.emplace_back(kAssessTag);
    choice.named.push_back(fault.name);
    std::erase_if(choice.scenarios, [&](const Scenario& one) { return one.name == fault.name; });
    choice.scenarios.push_back(std::move(fault));
  }
  return choice;
}

// As at night, the faults of nightly runs wait until the standby could take over.
void hold_faults_back(const Survey& survey, const Argv& of_nights, Planned& to_run) {
  const Row& run = survey.rehearsal;
  if (!run || !run->rehearsal || run->rehearsal->could_take_over != false) return;
  const auto waits = [&of_nights](const PlannedScenario* planned) {
    return contains(of_nights, planned->scenario->name);
  };
  if (std::erase_if(to_run, waits) > 0)
    fmt::print(stderr,
               "!  no nightly fault is injected, because the standby could not take over\n");
}

// False: a run left the cluster dirty. Errors: also if there is nothing to assess, because all were
// refused and none has run before, as outside the cluster's hours.
Result<bool> run_planned(const RunRequest& request, const Cluster& cluster, const Planned& to_run,
                         bool has_others, const std::stop_token& stop) {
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
  ERNSTFALL_TRY(const auto rehearsal, allowed_rehearsal(cluster, suite.cluster.file, suite.wanted));
  ERNSTFALL_TRY(const AssessChoice choice, assess_choice(suite, cluster));
  const auto none = [&] {
    return tl::unexpected(none_fits(cluster, choice.scenarios, suite.scenarios,
                                    "makes a fault that an assessment asks for"));
  };
  const bool wants_all = contains(suite.wanted, kAllFaults);
  if (wants_all && choice.scenarios.empty()) return none();
  ERNSTFALL_TRY(AssessPlan plan, plan_assessment(choice.scenarios, cluster));
  if (wants_all && plan.scenarios.empty()) return none();
  for (const Scenario& one : choice.scenarios)
    if (contains(choice.named, one.name) &&
        !contains(plan.scenarios, &PlannedScenario::scenario, &one))
      plan.scenarios.push_back({&one, {}});
  if (!suite.dry_run) ERNSTFALL_CHECK(check_consent(cluster, suite.consent));
  ERNSTFALL_TRY(RunTable table, recall(suite.runs, cluster.name, suite.folder, suite.dry_run));
  const std::vector<RunSummary> past = assessable(table.runs);
  const std::stop_token stop = suite.dry_run ? std::stop_token() : stop_on_signals();
  const auto awake = suite.dry_run ? nullptr : stay_awake();
  const Installed today = installed_today(suite, cluster, past, stop);
  Planned open;
  for (const PlannedScenario& planned : plan.scenarios)
    if (proofs_of(*planned.scenario, past, today).empty()) open.push_back(&planned);
  Planned to_run = where(open, [&choice](const PlannedScenario* planned) {
    return contains(choice.allowed, planned->scenario->name);
  });
  SuiteRuns made{ExitCode::pass,
                 runs_elsewhere(suite, plan, past, today),
                 cluster.year.value_or(YearConfig()),
                 {}};
  if (suite.dry_run) {
    if (rehearsal) print_survey(*rehearsal, cluster, table.runs);
    print_suite(plan, open, to_run, cluster, table.runs);
    return made;
  }
  for (const std::string& folder : {suite.folder, suite.runs})
    ERNSTFALL_CHECK(check_healed(folder, cluster.name));
  if (!to_run.empty())
    fmt::print(stderr, "after the rehearsal, {} with faults; that {}\n", to_run.size(),
               cost_of(to_run, cluster, table.runs).words());
  ERNSTFALL_TRY(Survey survey, survey_cluster(cluster, suite, suite.wanted, stop));
  made.survey = std::make_shared<const Survey>(std::move(survey));
  if (const Row& run = made.survey->rehearsal; run && run->verdict == RunVerdict::dirty) {
    made.code = ExitCode::dirty;
    return made;
  }
  // Its power cuts on copies count for the faults, too.
  if (made.survey->rehearsal) table.runs.push_back(*made.survey->rehearsal);
  hold_faults_back(*made.survey, choice.of_nights, to_run);
  if (const auto nodes = NodeSet::open(cluster, *suite.world))
    made.journals = ask_journals(**nodes, table.runs, stop);
  RunRequest request = suite;
  request.runs = suite.folder;
  request.status_folder = suite.status_folder.value_or(suite.runs);
  request.past = &table;
  ERNSTFALL_TRY(const bool is_clean,
                run_planned(request, cluster, to_run,
                            !wants_all || to_run.size() < plan.scenarios.size(), stop));
  if (!is_clean) made.code = ExitCode::dirty;
  if (!past.empty() && !made.survey->rehearsal && to_run.empty()) made.installed = today;
  // Adds the new runs to the memory, so that the next night finds them.
  ERNSTFALL_CHECK(recall(suite.runs, cluster.name, suite.folder));
  return made;
}

}  // namespace ernstfall
