// assess: makes the missing runs if there is a cluster, and judges all of them.
#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/compare/sides.h"
#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/commands/assess/assess_suite.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/remembered.h"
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
  if (made.elsewhere.empty() || is_folder_of_runs(request.folder))
    request.paths.push_back(request.folder);
  for (const fs::path& run : made.elsewhere) request.paths.push_back(run.string());
  settings.year = made.year;
  settings.journals = made.journals;
  return made.code;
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
  } else if (request.dry_run) {
    return fail(Errc::usage,
                "--dry-run lists the runs to make on a cluster: expected --cluster or --lab");
  }
  if (request.paths.empty())
    return fail(Errc::usage,
                "expected run folders, folders of runs, or a cluster to make the runs on");
  const std::vector<fs::path> paths(request.paths.begin(), request.paths.end());
  ERNSTFALL_TRY(const auto runs, read_rows(paths, catalogue()));
  ERNSTFALL_CHECK(check_sides_differ({runs}, {}));
  ERNSTFALL_TRY(const Assessment assessment, assess_runs(runs, settings));
  if (!request.folder.empty())
    ERNSTFALL_CHECK(
        write_report(request.folder, "assessment", assessment, request.output.language));
  request.output.print(assessment);
  return made == ExitCode::dirty ? made : exit_code_for(assessment);
}

}  // namespace ernstfall
