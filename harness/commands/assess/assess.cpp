// assess: surveys the cluster and makes the missing runs if there is one, and judges all runs.
#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/compare/sides.h"
#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/commands/assess/assess_suite.h"
#include "harness/commands/chosen_scenarios.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// Makes the runs that are missing; they and the report are in one folder. What counts elsewhere
// speaks for the cluster, too.
Result<ExitCode> make_runs(AssessRequest& request, AssessSettings& settings) {
  if (!request.paths.empty())
    return fail(Errc::usage, "expected run folders, or a cluster to make the runs on");
  if (request.folder.empty()) request.folder = kAssessmentFolder;
  ERNSTFALL_TRY(const SuiteRuns made, run_assess_suite(request));
  if (is_folder_of_runs(request.folder)) request.paths.push_back(request.folder);
  for (const fs::path& run : made.elsewhere) request.paths.push_back(run.string());
  settings.year = made.year;
  settings.journals = made.journals;
  settings.survey = made.survey;
  settings.installed = made.installed;
  return made.code;
}

Result<Rows> rows_to_assess(const AssessRequest& request, const Survey* survey) {
  Rows runs;
  if (!request.paths.empty()) {
    ERNSTFALL_TRY(runs, read_rows({request.paths.begin(), request.paths.end()}, catalogue()));
  }
  if (survey == nullptr || !survey->rehearsal) return runs;
  // It is among them if --runs and --output name one folder.
  std::erase_if(runs, [survey](const Row& run) {
    std::error_code ec;
    return fs::equivalent(run->folder, survey->rehearsal->folder, ec);
  });
  runs.push_back(survey->rehearsal);
  return runs;
}

}  // namespace

Result<ExitCode> assess_cluster(AssessRequest request) {
  const bool has_cluster = !request.cluster.file.empty() || !request.cluster.lab.empty();
  AssessSettings settings;
  if (request.target) settings.target_ms = to_ms(request.target->count());
  ExitCode made = ExitCode::pass;
  if (has_cluster) {
    ERNSTFALL_TRY(made, make_runs(request, settings));
    if (request.dry_run) return made;
  } else if (!request.wanted.empty()) {
    return fail(Errc::usage, "--scenario names faults to inject: expected --cluster or --lab");
  } else if (request.dry_run) {
    return fail(Errc::usage,
                "--dry-run lists the runs to make on a cluster: expected --cluster or --lab");
  }
  if (request.paths.empty() && !has_cluster)
    return fail(Errc::usage,
                "expected run folders, folders of runs, or a cluster to make the runs on");
  ERNSTFALL_TRY(const Rows runs, rows_to_assess(request, settings.survey.get()));
  ERNSTFALL_CHECK(check_sides_differ({runs}, {}));
  if (!settings.installed) settings.installed = Installed::last_seen_in(summaries_of(runs));
  ERNSTFALL_TRY(const Assessment assessment, assess_runs(runs, settings));
  request.output.print(assessment);
  if (settings.survey) {
    remember_check(request.runs, *settings.survey);
    request.refresh_status_page();
  }
  if (!request.folder.empty()) {
    ERNSTFALL_TRY(const fs::path page,
                  write_report(request.folder, "assessment", assessment, request.output.language,
                               has_cluster ? request.status_page() : ""));
    request.output.print_path(page);
  }
  if (contains(request.wanted, kBasicsTag)) request.print_status(assessment.cluster);
  return made == ExitCode::dirty ? made : exit_code_for(assessment);
}

}  // namespace ernstfall
