// inject_fault: makes a scenario of the fault, and tells what could be proven of it.
#include "harness/commands/run/inject_fault.h"

#include "harness/analysis/verdict/run_facts.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/console_progress.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/run/awake.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/runner.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

Result<Scenario> scenario_of(const InjectRequest& options) {
  ERNSTFALL_TRY(const OrderedJson fault, fault_of(options.fault));
  const OrderedJson scenario{{"title", options.fault.fault + " on " + options.fault.on},
                             {"faults", OrderedJson::array({fault})},
                             {"resync_max", duration_literal(kUsualResyncMax)},
                             {"probes", OrderedJson::array()}};
  return parse_scenario(scenario.dump(), "inject-" + options.fault.fault + ".yaml", catalogue());
}

struct InjectedFaults {
  RunFacts facts;
  std::vector<std::string> residue;  // what differs from before, or was not proven undone
};

Result<InjectedFaults> read_injected(const std::filesystem::path& folder) {
  ERNSTFALL_TRY(const History history, read_history(folder / "history"));
  InjectedFaults outcome{read_facts(history), {}};
  ERNSTFALL_TRY(const JournalState journal, read_journal(folder));
  for (const UndoEntry& entry : journal.undos)
    if (!entry.clean) outcome.residue.push_back(entry.what + ": " + entry.problem.english());
  return outcome;
}

void print_json(const InjectedFaults& outcome, const std::filesystem::path& folder) {
  OrderedJson faults = OrderedJson::array();
  for (const FaultFacts& fault : outcome.facts.faults) {
    const auto ms = [&](std::optional<TimeNs> at) {
      return at && fault.intended_at ? OrderedJson(to_ms(*at - *fault.intended_at)) : OrderedJson();
    };
    faults.push_back({{"fault", fault.fault},
                      {"node", fault.node},
                      {"intended", fault.intended.english()},
                      {"applied", fault.applied_at.has_value()},
                      {"confirmed", fault.held()},
                      {"confirmed_by", fault.confirmed_by.english()},
                      {"undone", fault.undone_at.has_value()},
                      {"undone_by", fault.undone_by.english()},
                      {"applied_after_ms", ms(fault.applied_at)},
                      {"confirmed_after_ms", ms(fault.confirmed_at)},
                      {"problem", fault.problem.english()}});
  }
  OrderedJson skews = OrderedJson::array();
  for (const StartSkew& skew : start_skews(outcome.facts))
    skews.push_back({{"step", skew.step},
                     {"nodes", skew.nodes},
                     {"skew_ms", to_ms(skew.skew_ns)},
                     {"uncertainty_ms", to_ms(skew.uncertainty_ns)},
                     {"by_nodes_clocks", skew.by_nodes}});
  const OrderedJson all{{"schema_version", 1},
                        {"run", folder.string()},
                        {"aborted", outcome.facts.aborted.value_or("").english()},
                        {"faults", faults},
                        {"start_skew", skews},
                        {"repairs", pluck(outcome.facts.aftermath.repairs, &OperatorFacts::step)},
                        {"residue", outcome.residue}};
  fmt::print("{}\n", dump_json(all, 2));
}

void print_lines(const InjectedFaults& outcome) {
  for (const FaultFacts& fault : outcome.facts.faults) {
    fmt::print("{} on {}\n", fault.fault, fault.node);
    fmt::print("  applied    {}\n", fault.applied_at ? "yes" : "no");
    fmt::print("  confirmed  {}\n",
               fault.held() ? fault.confirmed_by.english() : "no: " + fault.problem.english());
    fmt::print("  undone     {}\n",
               fault.undone_at ? fault.undone_by.english() : "no: " + fault.problem.english());
  }
  for (const StartSkew& skew : start_skews(outcome.facts))
    fmt::print("  start      {:.1f} ms ± {:.1f} ms apart\n", to_ms(skew.skew_ns),
               to_ms(skew.uncertainty_ns));
  const Aftermath& aftermath = outcome.facts.aftermath;
  for (const OperatorFacts& step : aftermath.repairs)
    fmt::print("  repair     {} on {}\n", step.step, step.node);
  if (outcome.residue.empty())
    fmt::print("  residue    none{}\n", aftermath.notes.empty() ? ": every node is as it was" : "");
  for (const std::string& line : outcome.residue) fmt::print("  residue    {}\n", line);
}

}  // namespace

Result<ExitCode> inject_fault(const InjectRequest& options) {
  ERNSTFALL_TRY(const Cluster cluster, vetted(open_cluster(options.cluster), options));
  ERNSTFALL_TRY(const Scenario scenario, scenario_of(options));
  ERNSTFALL_CHECK(check_scenario(scenario, &cluster));
  if (!options.dry_run) ERNSTFALL_CHECK(check_consent(cluster, options.consent));
  const auto awake = options.dry_run ? nullptr : stay_awake();
  RunOptions run = options.options(cluster, scenario);
  run.seed = 0;
  const auto progress = make_console_progress();
  ERNSTFALL_TRY(const RunOutcome done,
                run_scenario(cluster, scenario, run, *progress, stop_on_signals()));
  if (options.dry_run) {
    fmt::print("{}", done.plan_text);
    return ExitCode::pass;
  }
  ERNSTFALL_TRY(const InjectedFaults outcome, read_injected(done.folder));
  if (options.output.json)
    print_json(outcome, done.folder);
  else
    print_lines(outcome);
  if (!outcome.residue.empty()) return ExitCode::dirty;
  if (!outcome.facts.aftermath.repairs.empty()) return ExitCode::violated;
  if (outcome.facts.aborted || !outcome.facts.all_confirmed()) return ExitCode::inconclusive;
  return ExitCode::pass;
}

}  // namespace ernstfall
