// compare_folders: reads both sides, and compares their runs and their searches.
#include "harness/commands/results/compare_folders.h"

#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

Status check_rule_out(const CompareSettings& settings) {
  const Tolerance rule_out = settings.ruled_out();
  const Tolerance& tolerance = settings.tolerance;
  if (rule_out.percent < tolerance.percent || rule_out.at_least_ms < tolerance.at_least_ms ||
      (rule_out.percent == tolerance.percent && rule_out.at_least_ms == tolerance.at_least_ms))
    return fail(Errc::usage, "--rule-out must be more than --tolerance");
  return {};
}

// Reads one side: threshold searches and ordinary runs.
Result<ComparedSide> read_both_kinds(const std::vector<std::string>& names) {
  ComparedSide side;
  std::vector<std::filesystem::path> others;
  for (const std::string& name : names) {
    if (folder_kind(name) != FolderKind::threshold) {
      others.emplace_back(name);
      continue;
    }
    ERNSTFALL_TRY(ComparedThreshold threshold, read_threshold(name, catalogue()));
    side.thresholds.push_back(std::move(threshold));
  }
  ERNSTFALL_TRY(side.runs, read_rows(others, catalogue()));
  return side;
}

}  // namespace

Result<ExitCode> compare_folders(CompareRequest arguments) {
  if (arguments.sides.size() == 2) {
    arguments.base.insert(arguments.base.begin(), arguments.sides[0]);
    arguments.candidate.insert(arguments.candidate.begin(), arguments.sides[1]);
  } else if (!arguments.sides.empty()) {
    return fail(Errc::usage, "expected BASE and CANDIDATE, or --base and --candidate");
  }
  if (arguments.base.empty() || arguments.candidate.empty())
    return fail(Errc::usage, "both sides need a run folder, or a folder of runs");
  ERNSTFALL_CHECK(check_rule_out(arguments.settings));
  ERNSTFALL_TRY(const ComparedSide base, read_both_kinds(arguments.base));
  ERNSTFALL_TRY(const ComparedSide candidate, read_both_kinds(arguments.candidate));
  ERNSTFALL_CHECK(check_sides_differ(base, candidate));
  ComparisonReport report = compare_runs(base.runs, candidate.runs, arguments.settings);
  ERNSTFALL_CHECK(compare_thresholds(base.thresholds, candidate.thresholds, report));
  report.base = join(arguments.base, ", ");
  report.candidate = join(arguments.candidate, ", ");
  arguments.output.print(report);
  return exit_code_for(report.outcome);
}

}  // namespace ernstfall
