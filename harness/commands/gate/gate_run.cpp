// gate_run: the look, the runs and the comparison.
#include "harness/commands/gate/gate_run.h"

#include <algorithm>

#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/remembered.h"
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
    return plan();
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
    while (const auto name = report_.plan.next_missing(report_.repeats)) {
      const auto scenario = std::ranges::find(scenarios_, *name, &Scenario::name);
      const std::size_t before = runs_of(*name);
      fmt::print(stderr, "-- {}: {} of {}\n", *name, before + 1, report_.repeats);
      const auto made = run_once(cluster_, *scenario, settings_, stop);
      if (!made) {
        ERNSTFALL_CHECK(go_on_without(*name, made.error()));
        continue;
      }
      if (made->loaded.report.verdict == RunVerdict::dirty) return false;
      ERNSTFALL_CHECK(plan());
      if (runs_of(*name) == before && ++in_vain[*name] == 2) break;
    }
    return true;
  }

  Status compare() {
    if (report_.plan.upgraded()) {
      std::vector<fs::path> before;
      std::vector<fs::path> now;
      for (const GateScenario& scenario : report_.plan.scenarios) {
        before.insert(before.end(), scenario.before.begin(), scenario.before.end());
        now.insert(now.end(), scenario.now.begin(), scenario.now.end());
      }
      if (!now.empty()) {
        ERNSTFALL_TRY(const auto base, read_runs(before, catalogue()));
        ERNSTFALL_TRY(const auto candidate, read_runs(now, catalogue()));
        report_.comparison = compare_runs(base, candidate, settings_.compare);
      }
    }
    return {};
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
    return plan();
  }

  Status plan() {
    ERNSTFALL_TRY(const Remembered past, recall(settings_.runs, cluster_.name));
    report_.plan =
        plan_gate(scenarios_, past.runs, versions_, node_with_role(cluster_, "drbd-primary"));
    return {};
  }
  std::size_t runs_of(const std::string& name) const {
    const auto* scenario = find_by(report_.plan.scenarios, &GateScenario::name, name);
    return scenario == nullptr ? 0 : scenario->now.size();
  }

  const Cluster& cluster_;
  std::vector<Scenario> scenarios_;
  const GateSettings& settings_;
  Versions versions_;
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
  if (trial) {
    ERNSTFALL_TRY(const bool clean, gate.try_upgrade(*trial, stop));
    if (!clean) return std::nullopt;
  }
  // The runs cost users an outage, which an upgrade that will not happen is not worth.
  if (!settings.dry_run && !gate.report().is_held_by_trial()) {
    ERNSTFALL_TRY(const bool clean, gate.make_missing_runs(stop));
    if (!clean) return std::nullopt;
  }
  ERNSTFALL_CHECK(gate.compare());
  return gate.judged();
}

}  // namespace ernstfall
