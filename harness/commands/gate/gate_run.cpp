// gate_run: the look, the tests and the comparison.
#include "harness/commands/gate/gate_run.h"

#include <algorithm>

#include "harness/analysis/status/status.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/commands/ask_installed.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

class Gate {
 public:
  Gate(const GateSettings& settings, const Cluster& cluster, GateTests tests,
       const std::stop_token& stop)
      : cluster_(cluster), tests_(std::move(tests)), settings_(settings), stop_(stop) {
    report_.cluster = cluster.name;
    report_.plan.repeats = settings.repeats;
    if (tests_.trial) report_.trial.emplace().summary = Msg::try_not_run;
  }

  Result<GateResult> run() {
    ERNSTFALL_CHECK(look());
    if (!settings_.dry_run && (report_.may_be_tested() || tests_.is_only_trial))
      ERNSTFALL_CHECK(test());
    if (settings_.dry_run) report_.cost = cost();
    compare();
    judge_gate(report_);
    report_.risks = standing_risks(settings_.runs, past_, cluster_);
    return GateResult{std::move(report_), std::move(trial_), std::move(dirty_)};
  }

 private:
  Status look() {
    ERNSTFALL_TRY(UpgradeTarget target, parse_upgrade_target(settings_.to));
    if (tests_.trial)
      static_cast<NewVersion&>(target) = tests_.trial->request.rehearsal.trial.value();
    ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster_, *settings_.world));
    report_.check =
        check_cluster_now(*nodes, {.rules = {}, .for_upgrade = true, .target = target}, stop_);
    ERNSTFALL_TRY(past_, recall(settings_.runs, cluster_.name, {}, settings_.dry_run));
    if (tests_.rehearsal) report_.rehearsal.state = GateRehearsal::State::due;
    auto installed = ask_installed(*nodes, stop_);
    if (stop_.stop_requested()) return fail(Errc::cancelled, "stopped before any test");
    // A node that cannot be asked is one of the reasons why the gate stays shut, and no error.
    if (!installed && report_.may_be_tested()) return tl::unexpected(std::move(installed.error()));
    // What could not be read would be listed as removed.
    if (!installed || report_.check.may_be_tested() == LintOutcome::State::unknown) return {};
    today_ = std::move(*installed);
    report_.nodes_without_packages = nodes_without_packages(today_.inventory(), cluster_);
    report_.unread_parts = unread_parts(today_.inventory());
    if (tests_.is_only_trial) report_.rehearsal = earlier_rehearsal(past_.runs, today_);
    plan();
    return {};
  }

  // The harmless tests come first: an upgrade that will not happen is not worth an outage.
  Status test() {
    if (const std::string words = cost(); !words.empty()) fmt::print(stderr, "{}\n", words);
    if (tests_.trial) ERNSTFALL_CHECK(try_upgrade(*tests_.trial));
    const bool has_failed = report_.trial && report_.trial->verdict != Verdict::pass;
    if (tests_.rehearsal && !dirty_ && !has_failed) ERNSTFALL_CHECK(rehearse(*tests_.rehearsal));
    if (dirty_ || report_.is_held()) return {};
    return make_missing_runs();
  }

  std::string cost() const {
    const auto estimate = [this](const Scenario& scenario) {
      return estimate_impact(scenario, cluster_, past_.runs).estimate;
    };
    Estimate all;
    if (tests_.trial) all += estimate(tests_.trial->scenario);
    if (tests_.rehearsal) all += estimate(*tests_.rehearsal);
    Argv faults;
    for (const Scenario& scenario : tests_.faults)
      if (const std::size_t has = runs_of(scenario.name); has < settings_.repeats) {
        all += estimate(scenario).times(static_cast<int>(settings_.repeats - has));
        faults.push_back(fmt::format("{} of {}", settings_.repeats - has, scenario.name));
      }
    if (all.runs == 0) return {};
    return fmt::format("{} {}, {}; that {}", all.runs, all.runs == 1 ? "run" : "runs",
                       faults.empty() ? "without a fault" : "with " + join(faults, ", "),
                       all.words());
  }

  Status try_upgrade(const PlannedTrial& planned) {
    ERNSTFALL_TRY(MadeRun made, run_once(cluster_, planned.scenario, planned.request, stop_));
    const RunReport& run = made.loaded.report;
    TrialResult& trial = report_.trial.emplace(run.trial.value());
    trial.summary = run.why;
    if (run.verdict != RunVerdict::pass)
      trial.verdict = run.verdict == RunVerdict::violated ? Verdict::fail : Verdict::unknown;
    if (trial.verdict == Verdict::pass)
      add_trial(report_.check, {trial.image, trial.downtime_ms.value_or(0)});
    report_.trial_folder = made.folder.string();
    if (run.verdict == RunVerdict::dirty) dirty_ = made;
    trial_ = std::move(made);
    return {};
  }

  // Always anew, because it cuts nobody off.
  Status rehearse(const Scenario& scenario) {
    if (stop_.stop_requested()) return fail(Errc::cancelled, "stopped before the rehearsal");
    const auto made = run_once(cluster_, scenario_once(scenario), settings_, stop_);
    if (!made && made.error().code != Errc::refused && made.error().code != Errc::unsupported)
      return tl::unexpected(made.error());
    if (!made) {
      report_.rehearsal = {GateRehearsal::State::refused, Verdict::unknown,
                           to_string(made.error())};
      return {};
    }
    if (made->loaded.report.verdict == RunVerdict::dirty) dirty_ = *made;
    report_.rehearsal =
        rehearsal_for_gate(made->summary.value_or(RunSummary()), GateRehearsal::State::made);
    report_.rehearsal.why = made->loaded.report.why;
    if (made->summary) past_.runs.push_back(*made->summary);
    return {};
  }

  // Until every scenario has its repeats, in turn. The same scenario is given up when it does not
  // count twice: then it never will.
  Status make_missing_runs() {
    std::map<std::string, std::size_t> in_vain;
    std::string last;
    std::size_t had = 0;  // runs of `last`
    const auto next = [&]() -> Result<const Scenario*> {
      plan();
      if (!last.empty() && runs_of(last) == had && ++in_vain[last] == 2) return nullptr;
      last = report_.plan.next_missing().value_or("");
      had = runs_of(last);
      if (!last.empty()) fmt::print(stderr, "-- {}: {} of {}\n", last, had + 1, settings_.repeats);
      return find_by(tests_.faults, &Scenario::name, last);
    };
    const auto take = [&](const Scenario& /*scenario*/, const Result<MadeRun>& made) {
      return made ? take_run(*made) : go_on_without(std::exchange(last, {}), made.error());
    };
    RunRequest request = settings_;
    request.past = &past_;
    ERNSTFALL_CHECK(run_missing(cluster_, request, {next, take}, stop_));
    plan();
    if (!dirty_ && stop_.stop_requested() && report_.plan.next_missing())
      return fail(Errc::cancelled, "stopped; the same command resumes");
    return {};
  }

  Status take_run(const MadeRun& made) {
    if (made.loaded.report.verdict == RunVerdict::dirty) dirty_ = made;
    if (!made.summary || !made.summary->counts) return {};
    ++report_.faults_made;
    if (today_.is_that_of(*made.summary)) return {};
    // Further runs would cut users off, and count for nothing.
    const Argv changed = pluck(today_.changes_since(*made.summary), &SettingChange::what);
    return fail(Errc::postponed, "the cluster has changed while it was tested ({}); run this again",
                elide(join(changed, ", "), 200));
  }

  // A fault from which users cannot be protected ends the gate only if it was asked for by name.
  Status go_on_without(const std::string& name, const Error& why) {
    if (message_of(why).id != Msg::protect_impossible || !contains(tests_.of_nights, name))
      return tl::unexpected(why);
    fmt::print(stderr, "!  without {}: {}\n", name, to_string(why));
    std::erase_if(tests_.faults, [&name](const Scenario& one) { return one.name == name; });
    return {};
  }

  void compare() {
    std::vector<fs::path> before;
    std::vector<fs::path> now;
    for (const GateScenario& scenario : report_.plan.scenarios) {
      if (scenario.before.empty() || scenario.now.empty()) continue;
      before.insert(before.end(), scenario.before.begin(), scenario.before.end());
      now.insert(now.end(), scenario.now.begin(), scenario.now.end());
    }
    if (now.empty()) return;
    report_.comparison = compare_runs(rows_of_folders(before, catalogue()),
                                      rows_of_folders(now, catalogue()), settings_.compare);
  }

  void plan() {
    report_.plan = plan_gate(tests_.faults, past_, today_, settings_.repeats,
                             node_with_role(cluster_, "drbd-primary"));
  }
  std::size_t runs_of(const std::string& name) const {
    const auto* scenario = find_by(report_.plan.scenarios, &GateScenario::name, name);
    return scenario == nullptr ? 0 : scenario->now.size();
  }

  const Cluster& cluster_;
  GateTests tests_;
  const GateSettings& settings_;
  const std::stop_token& stop_;
  Installed today_;
  RunTable past_;
  GateReport report_;
  std::optional<MadeRun> trial_;
  std::optional<MadeRun> dirty_;
};

}  // namespace

Result<GateResult> run_gate(const Cluster& cluster, GateTests tests, const GateSettings& settings,
                            const std::stop_token& stop) {
  return Gate(settings, cluster, std::move(tests), stop).run();
}

}  // namespace ernstfall
