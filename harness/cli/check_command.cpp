// check_command: `ernstfall check`: what is wrong with a cluster before anything breaks. Only reads.

#include <filesystem>

#include "harness/cli/check_cluster_file.h"
#include "harness/cli/options.h"
#include "harness/core/units.h"
#include "harness/launch/signals.h"
#include "harness/workflows/check_until_fit.h"
#include "harness/workflows/remembered.h"
#include "reports/analysis/cost/measured_cost.h"

namespace ernstfall::cli {
namespace {

struct CheckArguments {
  ClusterOption cluster;
  std::string runs = "runs";
  std::vector<std::string> rules;
  std::string purpose;
  std::vector<std::string> to;
  std::optional<Nanos> wait;
  Output output;
};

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

Result<ExitCode> check(const CheckArguments& arguments) {
  ERNSTFALL_CHECK(check_rule_names(arguments.rules));
  ERNSTFALL_TRY(const UpgradeTarget target, parse_upgrade_target(arguments.to));
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(arguments.cluster));
  ERNSTFALL_CHECK(check_ignored_rules(cluster));
  const LintChoice choice{arguments.rules, arguments.purpose == "upgrade" || !arguments.to.empty(),
                          target};
  ERNSTFALL_TRY(
      LintReport report,
      check_until_fit(cluster, choice, arguments.wait.value_or(Nanos()), stop_on_signals()));
  if (std::filesystem::is_directory(arguments.runs)) {
    const auto past = recall(arguments.runs, report.cluster);
    warn_on(past);
    if (past) add_measured_costs(report, past->runs);
  }
  arguments.output.print(report);
  return exit_code_for(report);
}

}  // namespace

Result<ExitCode> check_and_print(const ClusterOption& cluster, Language language) {
  CheckArguments arguments;
  arguments.cluster = cluster;
  arguments.output.language = language;
  return check(arguments);
}

void add_check(CLI::App& app, Context& context) {
  const auto [command, options] = add_command<CheckArguments>(
      app, context, "check", check, "find misconfigurations before anything breaks (read-only)");
  add_cluster_options(*command, options->cluster);
  command->add_option("--for", options->purpose, "upgrade: only check whether it is safe to start")
      ->check(CLI::IsMember({"upgrade"}));
  command->add_option("--to", options->to,
                      "the version that you upgrade to: k3s=v1.32.5, opencloud=7.2");
  add_parsed(*command, "--wait", options->wait, parse_duration,
             "retry until all is well, for up to: 1h");
  command->add_option("--rule", options->rules, "only these rules (see `ernstfall list lint`)");
  command->add_option("--runs", options->runs, "folder of runs, to show what a finding has cost")
      ->capture_default_str()
      ->check(CLI::ExistingDirectory);
  command->add_flag("--all", options->output.all, "also list the rules that passed");
  add_output_options(*command, options->output);
}

}  // namespace ernstfall::cli
