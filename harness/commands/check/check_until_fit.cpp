// check_until_fit: asks again while a rule of `check` finds something.
#include "harness/commands/check/check_until_fit.h"

#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr Nanos kBetweenChecks = std::chrono::seconds(10);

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

// What each side of a split brain has written, where its volume is mounted.
Text changed_files_text(const Result<Argv>& files) {
  if (!files) return Msg::now_files_unread;
  return files->empty() ? Text(Msg::now_files_none)
                        : Text(Msg::now_files, {on_one_line(join(*files, ", "))});
}

}  // namespace

LintReport check_cluster_now(const NodeSet& nodes, const LintChoice& choice,
                             const std::stop_token& stop) {
  const SteadyTime begun = steady_now();
  UpgradeTarget target = choice.target;
  target.is_planned = choice.for_upgrade;
  const WantedFacts wanted{.target = target,
                           .hurries = choice.hurries,
                           .power_controls = choice.takes(*find_lint_rule("host.power-control")),
                           .verified_steps = true};
  const ClusterFacts facts = read_facts(nodes, wanted, stop);
  LintReport report = lint(facts, choice);
  if (report.situation.advice.promotion == outage::Promotion::split_brain)
    for (const DrbdFacts& one : facts.drbd)
      if (one.running() && !one.state->diskless_on_purpose())
        report.situation.nodes.push_back(
            labelled(one.node, changed_files_text(read_changed_files(nodes, one, stop))));
  report.took = steady_now() - begun;
  return report;
}

ExitCode exit_code_for(const LintReport& report) {
  switch (report.verdict()) {
    case LintOutcome::State::found:
      return ExitCode::violated;
    case LintOutcome::State::unknown:
      return ExitCode::inconclusive;
    default:
      return ExitCode::pass;
  }
}

Result<LintReport> check_until_fit(const Cluster& cluster, const LintChoice& choice, Nanos wait,
                                   const std::stop_token& stop, const World& world) {
  // Its scripts call sudo themselves, for a short list of commands.
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, world, Sudo::never));
  const Deadline until = Deadline::after(wait);
  std::string said;
  while (true) {
    LintReport report = check_cluster_now(*nodes, choice, stop);
    // Nodes that were not waited for would pass for dead ones.
    if (stop.stop_requested())
      return fail(Errc::cancelled, "stopped before the nodes had answered");
    // No wait removes an obstacle to the rollout.
    if (report.may_be_tested() == LintOutcome::State::passed || until.expired()) return report;
    if (const std::string why = in_the_way(report); why != std::exchange(said, why))
      fmt::print(stderr, "waiting for up to {}: {}\n", format_duration(until.remaining()), why);
    if (!sleep_until(until.at_most(kBetweenChecks), stop))
      return fail(Errc::cancelled, "stopped while waiting");
  }
}

}  // namespace ernstfall
