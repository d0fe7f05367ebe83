// gate_run: the look, the runs and the comparison.
#include "harness/commands/gate/gate_run.h"

#include <algorithm>

#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

class Gate {
 public:
  Gate(const GateSettings& settings, const Cluster& cluster, std::vector<Scenario> scenarios)
      : cluster_(cluster), scenarios_(std::move(scenarios)), settings_(settings) {
    report_.cluster = cluster.name;
    report_.repeats = settings.repeats;
  }

  // Checks the cluster and picks the runs to compare, by the nodes' current versions.
  Status look(const std::stop_token& stop) {
    ERNSTFALL_TRY(const UpgradeTarget target, parse_upgrade_target(settings_.to));
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster_, *settings_.world));
    report_.check =
        check_cluster_now(*nodes, {.rules = {}, .for_upgrade = true, .target = target}, stop);
    auto versions = ask_versions(*nodes, stop);
    // A node that cannot be asked is one of the reasons why the gate stays shut, and no error.
    if (!versions && report_.may_be_touched()) return tl::unexpected(std::move(versions.error()));
    if (!versions) return {};
    versions_ = std::move(*versions);
    ERNSTFALL_TRY(past_, recall(settings_.runs, cluster_.name, {}, settings_.dry_run));
    plan();
    return {};
  }

  void announce(const std::optional<PlannedTrial>& trial) const {
    Estimate all;
    if (trial) all += estimate_impact(trial->scenario, cluster_, past_.runs).estimate;
    for (const Scenario& scenario : scenarios_)
      if (const std::size_t has = runs_of(scenario.name); has < report_.repeats)
        all += estimate_impact(scenario, cluster_, past_.runs)
                   .estimate.times(static_cast<int>(report_.repeats - has));
    if (all.runs > 0) fmt::print(stderr, "{} to run, which {}\n", all.runs, all.words());
  }

  // False: it left the cluster dirty.
  Result<bool> try_upgrade(const PlannedTrial& planned, const std::stop_token& stop) {
    TrialResult& trial = report_.trial.emplace();
    trial.summary = Msg::try_not_run;
    if (settings_.dry_run) return true;
    ERNSTFALL_TRY(const MadeRun made, run_once(cluster_, planned.scenario, planned.request, stop));
    const RunReport& run = made.loaded.report;
    trial = run.trial.value();
    trial.summary = run.why;
    if (run.verdict != RunVerdict::pass) trial.verdict = merge(trial.verdict, Verdict::unknown);
    return run.verdict != RunVerdict::dirty;
  }

  // Until every scenario has its repeats, in turn. The same scenario is given up when it does not
  // count twice: then it never will. False: a run left the cluster dirty.
  Result<bool> make_missing_runs(const std::stop_token& stop) {
    std::map<std::string, std::size_t> in_vain;
    std::string last;
    std::size_t had = 0;  // runs of `last`
    const auto next = [&]() -> Result<const Scenario*> {
      plan();
      if (!last.empty() && runs_of(last) == had && ++in_vain[last] == 2) return nullptr;
      last = report_.plan.next_missing(report_.repeats).value_or("");
      had = runs_of(last);
      if (!last.empty()) fmt::print(stderr, "-- {}: {} of {}\n", last, had + 1, report_.repeats);
      return find_by(scenarios_, &Scenario::name, last);
    };
    const auto take = [&](const Scenario& /*scenario*/, const Result<MadeRun>& made) {
      return made ? Status() : go_on_without(std::exchange(last, {}), made.error());
    };
    RunRequest request = settings_;
    request.past = &past_;
    ERNSTFALL_TRY(const bool is_clean, run_missing(cluster_, request, {next, take}, stop));
    plan();
    if (is_clean && stop.stop_requested() && report_.plan.next_missing(report_.repeats))
      return fail(Errc::cancelled, "stopped; the same command resumes");
    return is_clean;
  }

  void compare() {
    std::vector<fs::path> before;
    std::vector<fs::path> now;
    for (const GateScenario& scenario : report_.plan.scenarios) {
      before.insert(before.end(), scenario.before.begin(), scenario.before.end());
      now.insert(now.end(), scenario.now.begin(), scenario.now.end());
    }
    if (report_.plan.upgraded() && !now.empty())
      report_.comparison = compare_runs(rows_of_folders(before, catalogue()),
                                        rows_of_folders(now, catalogue()), settings_.compare);
  }

  const GateReport& judged() {
    judge_gate(report_);
    return report_;
  }
  const GateReport& report() const { return report_; }

 private:
  // A fault from which users cannot be protected ends the gate only if it was asked for by name.
  Status go_on_without(const std::string& name, const Error& why) {
    if (message_of(why).id != Msg::protect_impossible || !settings_.wanted.empty() ||
        scenarios_.size() == 1)
      return tl::unexpected(why);
    fmt::print(stderr, "!  without {}: {}\n", name, to_string(why));
    std::erase_if(scenarios_, [&name](const Scenario& one) { return one.name == name; });
    return {};
  }

  void plan() {
    report_.plan =
        plan_gate(scenarios_, past_.runs, versions_, node_with_role(cluster_, "drbd-primary"));
  }
  std::size_t runs_of(const std::string& name) const {
    const auto* scenario = find_by(report_.plan.scenarios, &GateScenario::name, name);
    return scenario == nullptr ? 0 : scenario->now.size();
  }

  const Cluster& cluster_;
  std::vector<Scenario> scenarios_;
  const GateSettings& settings_;
  Versions versions_;
  RunTable past_;
  GateReport report_;
};

}  // namespace

Result<std::optional<GateReport>> run_gate(const Cluster& cluster, std::vector<Scenario> scenarios,
                                           const GateSettings& settings,
                                           const std::stop_token& stop) {
  std::optional<PlannedTrial> trial;
  if (settings.upgrade.is_given()) {
    ERNSTFALL_TRY(trial, plan_trial(cluster, settings.upgrade, settings));
  }
  Gate gate(settings, cluster, std::move(scenarios));
  ERNSTFALL_CHECK(gate.look(stop));
  if (!gate.report().may_be_touched()) return gate.judged();
  gate.announce(trial);
  if (trial) {
    ERNSTFALL_TRY(const bool clean, gate.try_upgrade(*trial, stop));
    if (!clean) return std::nullopt;
  }
  // The runs cost users an outage, which an upgrade that will not happen is not worth.
  if (!settings.dry_run && !gate.report().is_held_by_trial()) {
    ERNSTFALL_TRY(const bool clean, gate.make_missing_runs(stop));
    if (!clean) return std::nullopt;
  }
  gate.compare();
  return gate.judged();
}

}  // namespace ernstfall
