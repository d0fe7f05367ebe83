// check_cluster: chooses the rules, and adds what each finding has cost in past runs.
#include "harness/commands/check/check_cluster.h"

#include <filesystem>

#include "harness/analysis/table/measured_cost.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

Status check_rule_names(const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (find_lint_rule(name) != nullptr) continue;
    std::vector<std::string> known;
    for (const LintRule* rule : lint_rules()) known.emplace_back(rule->id);
    const auto nearest = nearest_name(name, known);
    return fail(Errc::usage, "--rule {}: there is no such rule{}", name,
                nearest ? "; did you mean " + *nearest + "?" : " (ernstfall list lint)");
  }
  return {};
}

}  // namespace

Result<ExitCode> check_and_print(const CheckRequest& arguments) {
  ERNSTFALL_CHECK(check_rule_names(arguments.rules));
  ERNSTFALL_TRY(const UpgradeTarget target, parse_upgrade_target(arguments.to));
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(arguments.cluster));
  ERNSTFALL_CHECK(check_ignored_rules(cluster));
  const LintChoice choice{
      arguments.rules, arguments.purpose == "upgrade" || !arguments.to.empty(), target,
      arguments.rules.empty() && arguments.purpose != "upgrade" && arguments.to.empty()};
  ERNSTFALL_TRY(
      LintReport report,
      check_until_fit(cluster, choice, arguments.wait.value_or(Nanos()), stop_on_signals()));
  if (!arguments.output.all) leave_to_run(report.situation);
  add_measured_costs(report, past_runs(arguments.runs, report.cluster, false));
  arguments.output.print(report);
  // `check` makes no folder of runs, and a test's fault is not the cluster's state.
  if (arguments.rules.empty() && !choice.for_upgrade && !report.situation.lock &&
      !file_stamp(status_page_in(arguments.runs)).empty()) {
    remember_check(arguments.runs,
                   {cluster, format_utc(wall_now()), std::make_shared<LintReport>(report)});
    refresh_status(arguments.runs, arguments.output.language);
  }
  return exit_code_for(report);
}

}  // namespace ernstfall
