// compare_command: `ernstfall compare BASE CANDIDATE`: is the candidate at least as good as the
// base? The gate before an upgrade.

#include "harness/cli/options.h"
#include "harness/core/text.h"
#include "reports/analysis/compare/sides.h"

namespace ernstfall::cli {
namespace {

struct CompareArguments {
  std::vector<std::string> sides;  // BASE CANDIDATE
  std::vector<std::string> base;
  std::vector<std::string> candidate;
  CompareSettings settings;
  Output output;
};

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
  ERNSTFALL_TRY(side.runs, read_runs(others, catalogue()));
  return side;
}

Result<ExitCode> compare(CompareArguments arguments) {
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

}  // namespace

void add_compare(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<CompareArguments>(
      app, context, "compare", compare, "test a candidate's runs for regressions against a base");
  command->add_option("sides", options->sides,
                      "BASE CANDIDATE: each a run, a folder of runs or a suite");
  command->add_option("--base", options->base, "more runs for the base");
  command->add_option("--candidate", options->candidate, "more runs for the candidate");
  add_parsed(*command, "--tolerance", options->settings.tolerance, parse_tolerance,
             "acceptable slowdown: 10%, 2s, or the larger of both")
      ->default_str("10%,250ms");
  add_parsed(*command, "--rule-out", options->settings.rule_out, parse_tolerance,
             "slowdown that \"no regression\" rules out (default: three times the tolerance)");
  command
      ->add_option("--lost-tolerance", options->settings.lost_tolerance,
                   "acknowledged writes that a run may lose")
      ->check(CLI::Range(std::uint64_t{0}, std::uint64_t{1'000'000'000}))
      ->capture_default_str();
  command->add_flag("--accept-scenario-changes", options->settings.accept_scenario_changes,
                    "compare even if the scenarios differ");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
