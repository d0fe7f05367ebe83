// run_and_print: chooses between a run, a suite and their plans.
#include "harness/commands/run/run_and_print.h"

#include "harness/commands/run/suite_run.h"

namespace ernstfall {

Result<ExitCode> run_and_print(const Cluster& cluster, const Scenario& scenario,
                               const RunRequest& request, const std::stop_token& stop) {
  if (request.dry_run) {
    ERNSTFALL_TRY(const std::string plan,
                  (scenario.is_suite() ? plan_suite : plan_once)(cluster, scenario, request, stop));
    fmt::print("{}", plan);
    return ExitCode::pass;
  }
  if (scenario.is_suite()) return start_suite(cluster, scenario, request, stop);
  ERNSTFALL_TRY(const MadeRun made, run_once(cluster, scenario, request, stop));
  const ExitCode code = print_run(made, request.output);
  request.refresh_status_page();
  return code;
}

ExitCode print_run(const MadeRun& made, const Output& output) {
  const RunReport& report = made.loaded.report;
  output.print(report);
  output.print_path(made.folder / "report.html");
  if (made.found && !output.json) {
    fmt::print(output.to, "\n");
    output.print(*made.found);
  }
  if (report.verdict == RunVerdict::dirty)
    fmt::print(stderr, "next: {}\n",
               as_usable_here("ernstfall heal " + shell_quote_word(made.folder.string())));
  return exit_code_for(report.verdict);
}

ExitCode worse(ExitCode a, ExitCode b) {
  const auto rank = [](ExitCode code) {
    constexpr std::array kMildest{ExitCode::pass, ExitCode::inconclusive, ExitCode::violated};
    return std::pair(code == ExitCode::dirty, std::ranges::find(kMildest, code) - kMildest.begin());
  };
  return rank(a) >= rank(b) ? a : b;
}

}  // namespace ernstfall
