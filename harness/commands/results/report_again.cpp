// report_again: tells runs, suites and folders of runs apart.
#include "harness/commands/results/report_again.h"

#include "harness/analysis/compare/compare_results.h"
#include "harness/analysis/night/night.h"
#include "harness/analysis/overview/overview.h"
#include "harness/analysis/suite/suite_report.h"
#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/load.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/status_page.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kJunitIsForRuns = "--format junit: only for a single run";

Result<fs::path> run_folder_of(const std::string& run) {
  std::error_code ec;
  const auto folder = fs::canonical(run, ec);
  if (ec) return fail_at(Errc::usage, run, "no such run folder");
  return folder;
}

template <typename Report>
Status report_many(const Report& report, const fs::path& folder, const std::string& stem,
                   const Output& output) {
  if (output.format == "junit") return fail(Errc::usage, kJunitIsForRuns);
  fs::path page;
  if (output.format.empty()) {
    ERNSTFALL_TRY(page,
                  write_report(folder, stem, report, output.language, status_page_above(folder)));
  }
  output.print(report);
  if (!page.empty()) output.print_path(page);
  return {};
}

Status report_run(const fs::path& folder, const Output& output) {
  ERNSTFALL_TRY(const LoadedRun run, load_run(folder, catalogue()));
  if (output.format.empty())
    ERNSTFALL_CHECK(
        write_reports(folder, run.report, run.history, output.language, status_page_above(folder)));
  if (output.format == "junit")
    fmt::print("{}", render_junit(run.report));
  else
    output.print(run.report, &run.history);
  if (output.format.empty()) output.print_path(folder / "report.html");
  return {};
}

}  // namespace

Status report_again(const ReportRequest& arguments) {
  const std::vector<fs::path> paths(arguments.runs.begin(), arguments.runs.end());
  if (paths.size() > 1 || is_folder_of_runs(paths.front())) {
    ERNSTFALL_TRY(Overview overview, read_overview(paths, catalogue()));
    if (paths.size() == 1 && arguments.output.format.empty() && arguments.folder.empty())
      refresh_status(paths.front(), arguments.output.language);
    fs::path folder = arguments.folder;
    if (folder.empty()) folder = paths.size() == 1 ? paths.front() : "overview";
    return report_many(report_of_runs(std::move(overview)), folder, "overview", arguments.output);
  }
  if (!arguments.folder.empty())
    return fail(Errc::usage, "--output: only for several runs; a run's report goes in its folder");
  ERNSTFALL_TRY(const fs::path folder, run_folder_of(paths.front()));
  if (fs::exists(folder / kNightFile)) {
    if (arguments.output.format == "junit") return fail(Errc::usage, kJunitIsForRuns);
    // Its file is the record of what was notified, so it is not written again.
    ERNSTFALL_TRY(const Json night, read_json(folder / kNightFile));
    arguments.output.print(night_from(night, folder));
    return {};
  }
  if (!is_suite_folder(folder)) return report_run(folder, arguments.output);
  ERNSTFALL_TRY(const SuiteReport suite, load_suite(folder, catalogue()));
  return report_many(suite, folder, suite.file_stem(), arguments.output);
}

Result<ExitCode> recheck_run(const RecheckRequest& arguments) {
  const auto& [name, json] = arguments;
  ERNSTFALL_TRY(const fs::path folder, run_folder_of(name));
  if (is_suite_folder(folder))
    return fail_at(Errc::usage, name, "a suite: recheck its runs, or render it with `report`");
  ERNSTFALL_TRY(const RunReport now, load_report(folder, catalogue()));
  const auto stored = read_file(folder / "result.json");
  std::vector<std::string> differences;
  if (stored)
    differences = compare_results(*stored, render_json(now));
  else
    differences.push_back("there is no stored result to compare with: " +
                          to_string(stored.error()));
  if (json) {
    const nlohmann::json document{{"schema_version", 1},
                                  {"run", folder.string()},
                                  {"verdict", name_of(now.verdict)},
                                  {"same", differences.empty()},
                                  {"differences", differences},
                                  {"result", nlohmann::json::parse(render_json(now))}};
    fmt::print("{}\n", dump_json(document, 2));
  } else {
    Output{.verbose = true}.print(now);
    fmt::print("\n{}\n", differences.empty()
                             ? "recomputed from the history: the same as the stored result"
                             : "recomputed from the history, these differ:");
    for (const std::string& difference : differences) fmt::print("  {}\n", difference);
  }
  return exit_code_for(now.verdict);
}

}  // namespace ernstfall
