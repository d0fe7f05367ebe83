// assess_command: `ernstfall assess RUNS...`: the class of the cluster, rule by rule; with a
// cluster it makes the runs first.

#include <filesystem>

#include "harness/cli/assess_suite.h"
#include "harness/cli/options.h"
#include "harness/cli/trend.h"
#include "harness/core/units.h"
#include "reports/analysis/assess/assessment.h"

namespace ernstfall::cli {
namespace {

namespace fs = std::filesystem;

struct AssessArguments : AssessSuite {
  std::vector<std::string> paths;
  std::optional<Nanos> target;
};

// Makes the runs that are missing; they and the report are in one folder. What counts elsewhere
// speaks for the cluster, too.
Result<ExitCode> make_runs(AssessArguments& arguments) {
  if (!arguments.paths.empty())
    return fail(Errc::usage, "expected run folders, or a cluster to make the runs on");
  if (arguments.folder.empty()) arguments.folder = kAssessmentFolder;
  ERNSTFALL_TRY(const SuiteRuns made, run_assess_suite(arguments));
  if (made.elsewhere.empty() || is_folder_of_runs(arguments.folder))
    arguments.paths.push_back(arguments.folder);
  for (const fs::path& run : made.elsewhere) arguments.paths.push_back(run.string());
  return made.code;
}

Result<ExitCode> assess(AssessArguments arguments) {
  const bool has_cluster = !arguments.cluster.file.empty() || !arguments.cluster.lab.empty();
  AssessSettings settings;
  if (arguments.target) settings.target_ms = to_ms(arguments.target->count());
  ExitCode made = ExitCode::pass;
  if (has_cluster) {
    ERNSTFALL_TRY(made, make_runs(arguments));
    if (arguments.dry_run) return made;
  } else if (arguments.dry_run) {
    return fail(Errc::usage,
                "--dry-run lists the runs to make on a cluster: expected --cluster or --lab");
  }
  if (arguments.paths.empty())
    return fail(Errc::usage,
                "expected run folders, folders of runs, or a cluster to make the runs on");
  const std::vector<fs::path> paths(arguments.paths.begin(), arguments.paths.end());
  ERNSTFALL_TRY(const auto runs, read_assessed(paths, catalogue()));
  ERNSTFALL_TRY(const Assessment assessment, assess_runs(runs, settings));
  if (!arguments.folder.empty())
    ERNSTFALL_CHECK(
        write_report(arguments.folder, "assessment", assessment, arguments.output.language));
  arguments.output.print(assessment);
  return made == ExitCode::dirty ? made : exit_code_for(assessment);
}

}  // namespace

void add_assess(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<AssessArguments>(
      app, context, "assess", assess, "classify a cluster from its runs, rule by rule");
  // Not "runs": newer versions of CLI11 confuse that with --runs.
  command->add_option(
      "run", options->paths,
      "run folders, or folders of runs; with --cluster or --lab, the missing runs are made");
  add_parsed(*command, "--target", options->target, parse_duration,
             "longest acceptable outage (default: each scenario's rto_max)");
  command->add_option(
      "--output", options->folder,
      "folder for the report files and new runs (default with a cluster: assessment)");
  add_output_options(*command, options->output);
  add_run_options(*command, *options, "list the missing runs and how long they take");
  add_scenarios_option(*command, options->scenarios);
}

}  // namespace ernstfall::cli
