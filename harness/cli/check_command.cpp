// check_command: `ernstfall check`: what is wrong with a cluster before anything breaks. Only reads.

#include <filesystem>

#include "harness/cli/base/signals.h"
#include "harness/cli/check_cluster_file.h"
#include "harness/cli/options.h"
#include "harness/cli/trend.h"
#include "harness/core/units.h"
#include "harness/lint/gather.h"
#include "reports/analysis/cost/measured_cost.h"

namespace ernstfall::cli {
namespace {

constexpr Nanos kBetweenChecks = std::chrono::seconds(10);

struct CheckArguments {
  ClusterOption cluster;
  std::string runs = "runs";
  std::vector<std::string> rules;
  std::string purpose;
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

ExitCode exit_code_of(const LintReport& report) {
  switch (report.verdict()) {
    case LintOutcome::State::found:
      return ExitCode::violated;
    case LintOutcome::State::unknown:
      return ExitCode::inconclusive;
    default:
      return ExitCode::pass;
  }
}

// The reasons for waiting, in one line: "drbd.busy on mirror, k8s.node-ready on load".
std::string in_the_way(const LintReport& report) {
  std::string text;
  for (const LintOutcome& outcome : report.outcomes)
    for (const auto* places : {&outcome.found, &outcome.unknown})
      for (const LintPlace& place : *places) {
        const std::string one =
            fmt::format("{}{}{}", outcome.rule->id, place.node.empty() ? "" : " on ", place.node);
        if (text.find(one) == std::string::npos) text += (text.empty() ? "" : ", ") + one;
      }
  return text;
}

Result<ExitCode> check(const CheckArguments& arguments) {
  ERNSTFALL_CHECK(check_rule_names(arguments.rules));
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(arguments.cluster));
  ERNSTFALL_CHECK(check_ignored_rules(cluster));
  const LintChoice choice{arguments.rules, arguments.purpose == "upgrade"};
  ERNSTFALL_TRY(
      LintReport report,
      check_until_fit(cluster, choice, arguments.wait.value_or(Nanos()), stop_on_signals()));
  if (std::filesystem::is_directory(arguments.runs)) {
    const auto past = recall(arguments.runs, report.cluster);
    warn_on(past);
    if (past) add_measured_costs(report, past->runs);
  }
  arguments.output.print(report);
  return exit_code_of(report);
}

}  // namespace

Result<LintReport> check_until_fit(const Cluster& cluster, const LintChoice& choice, Nanos wait,
                                   const std::stop_token& stop, const World& world) {
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, world));
  const Deadline until = Deadline::after(wait);
  std::string said;
  while (true) {
    LintReport report = check_cluster_now(*nodes, choice, stop);
    if (exit_code_of(report) == ExitCode::pass || until.expired()) return report;
    if (const std::string why = in_the_way(report); why != std::exchange(said, why))
      fmt::print(stderr, "waiting for up to {}: {}\n", format_duration(until.remaining()), why);
    if (!sleep_until(until.at_most(kBetweenChecks), stop))
      return fail(Errc::cancelled, "stopped while waiting");
  }
}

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
