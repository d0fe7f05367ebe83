// measure: measures the twin as it is, then after each step. Runs that are there already
// count, so the same command resumes.
#include <functional>

#include "harness/analysis/assess/plan.h"
#include "harness/analysis/compare/sides.h"
#include "harness/analysis/table/folders.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/analysis/table/select.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/plan/downtime.h"
#include "harness/commands/plan/twin.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// After a step, or after a rollback, until a run can begin.
constexpr Nanos kTwinFitMax = std::chrono::minutes(3);
constexpr const char* kLeftBroken = "left-broken";

Rows runs_named(const Rows& runs, const std::vector<std::string>& scenarios, bool wanted) {
  return where(runs, [&](const Row& run) { return contains(scenarios, run->scenario) == wanted; });
}

Result<Rows> runs_in(const fs::path& folder) {
  ERNSTFALL_TRY(
      const Rows runs,
      read_rows(where(std::vector{folder, folder / kLeftBroken}, is_folder_of_runs), catalogue()));
  ERNSTFALL_CHECK(check_sides_differ({runs}, {}));
  // One that was interrupted says nothing about a twin that has been reset since.
  return where(runs, [](const Row& run) { return !file_stamp(run->folder + "/measured").empty(); });
}

class Measuring {
 public:
  Measuring(const PlanRequest& request, const PlanSubject& subject, PlanReport& report,
            PlanTwin& twin)
      : request_(request), subject_(subject), report_(report), twin_(twin) {}

  Status all() {
    ERNSTFALL_CHECK(as_it_is());
    for (PlanStep& planned : report_.steps) {
      if (!planned.awaits_twin()) continue;
      ERNSTFALL_CHECK(step(planned));
      leave_out_dependents(report_);
      ERNSTFALL_CHECK(write_plan(request_, subject_, report_));
    }
    if (!report_.is_whole) return {};
    ERNSTFALL_TRY(const std::vector<std::string> scenarios, of_an_assessment());
    ERNSTFALL_TRY(const Rows runs, measure("all changes", scenarios, false));
    ERNSTFALL_TRY(report_.end, assess(runs));
    // It is of the twin after the last step, so it says more than that step's own runs.
    for (PlanStep& planned : report_.steps)
      if (planned.step.remedy.name == last_step_) planned.assessment = report_.end;
    ERNSTFALL_CHECK(write_report(folder(), "assessment", *report_.end, request_.output.language));
    return {};
  }

 private:
  Status as_it_is() {
    for (const PlanStep& planned : report_.steps)
      if (planned.state == StepState::in_place && !planned.step.scripts.empty())
        twin_.add(planned.step.remedy);
    std::vector<std::string> scenarios;
    if (report_.is_whole) {
      ERNSTFALL_TRY(scenarios, of_an_assessment());
    }
    for (const PlanStep& planned : report_.steps)
      if (planned.awaits_twin())
        for (const std::string& scenario : planned.step.remedy.proven_by)
          add_once(scenarios, scenario);
    ERNSTFALL_TRY(newest_, measure("as it is", scenarios, false));
    if (!newest_.empty()) report_.twin_versions = newest_.back()->versions;
    if (report_.is_whole) {
      ERNSTFALL_TRY(report_.start, assess(newest_));
    }
    ERNSTFALL_CHECK(write_plan(request_, subject_, report_));
    return {};
  }

  Status step(PlanStep& planned) {
    const Remedy& remedy = planned.step.remedy;
    const std::string before = std::exchange(last_step_, remedy.name);
    // Users come by the old way until the owner points the service's name at a new address.
    const auto watched =
        [this, as_before = twin_.cluster()](const std::function<Status()>& take) -> Status {
      if (stored_downtime(folder())) return take();
      ERNSTFALL_TRY(const OutageValue downtime,
                    downtime_during(take, as_before, *request_.world, stop_));
      return store_downtime(folder(), downtime);
    };
    twin_.add(remedy);
    std::vector<std::string> scenarios = remedy.proven_by;
    if (report_.is_whole)
      for (const std::string& scenario : remedy.also_changes) add_once(scenarios, scenario);
    const Result<Rows> runs = measure(remedy.name, scenarios, true, watched);
    if (stop_.stop_requested()) return fail(Errc::cancelled, "stopped; the same command resumes");
    // What went wrong before this step began is not its fault.
    if (!runs && !twin_.has_begun_last()) return tl::unexpected(runs.error());
    if (runs) {
      judge_plan_step(planned, newest_, *runs);
      planned.downtime = stored_downtime(folder()).value_or(OutageValue());
    } else {
      planned.state = StepState::failed;
      planned.detail = to_string(runs.error());
    }
    fmt::print(stderr, "plan: {}: {}\n", remedy.name,
               with_note(name_of(planned.state), planned.detail).english());
    if (!planned.is_recommended()) {
      twin_.drop_last();
      last_step_ = before;
      return {};
    }
    newest_ = runs_named(newest_, scenarios, false);
    newest_.insert(newest_.end(), runs->begin(), runs->end());
    if (report_.is_whole) {
      ERNSTFALL_TRY(planned.assessment, assess(newest_));
    }
    return {};
  }

  Result<Assessment> assess(const Rows& runs) const {
    AssessSettings settings{report_.target_ms, subject_.cluster.year.value_or(YearConfig()),
                            report_.journals};
    // The twin has the same nodes in the same order, but may have had to rename them.
    const std::vector<Node> twins = twin_.cluster().nodes;
    for (JournalCount& count : settings.journals)
      for (std::size_t i = 0; i < twins.size() && twins.size() == subject_.cluster.nodes.size();
           ++i)
        if (subject_.cluster.nodes[i].name == count.node) {
          count.node = twins[i].name;
          break;
        }
    return assess_runs(runs, settings);
  }

  Result<std::vector<Scenario>> fitting() const {
    const Cluster cluster = twin_.cluster();
    ERNSTFALL_TRY(std::vector<Scenario> scenarios, load_scenarios_for(cluster, request_.scenarios));
    if (!has_runbook(cluster)) std::erase_if(scenarios, std::mem_fn(&Scenario::is_attended));
    return scenarios;
  }

  Result<std::vector<std::string>> of_an_assessment() const {
    ERNSTFALL_TRY(const std::vector<Scenario> scenarios, fitting());
    ERNSTFALL_TRY(const AssessPlan plan, plan_assessment(scenarios, twin_.cluster()));
    return pluck(plan.scenarios, [](const PlannedScenario& one) { return one.scenario->name; });
  }

  fs::path folder() const {
    return fs::path(request_.folder) / "runs" / (last_step_ + "-" + twin_.identity());
  }

  // A run that has left the twin broken still counts, but would refuse every later one in its
  // folder, although a reset has mended the twin.
  Result<Rows> runs_so_far(const std::vector<Scenario>& scenarios) {
    for (fs::path run; !(run = find_unhealed_run(folder(), twin_.cluster().name)).empty();) {
      ERNSTFALL_CHECK(make_directories(folder() / kLeftBroken));
      std::error_code ec;
      fs::rename(run, folder() / kLeftBroken / run.filename(), ec);
      if (ec) return fail_at(Errc::io, run.string(), "cannot be moved: {}", ec.message());
      twin_.distrust();
    }
    ERNSTFALL_TRY(Rows runs, runs_in(folder()));
    std::erase_if(runs, [&scenarios](const Row& one) {
      const Scenario* now = find_by(scenarios, &Scenario::name, one->scenario);
      return now != nullptr && !is_made_of(*one, *now);
    });
    return runs;
  }

  // Skips scenarios that do not fit the twin.
  Result<Rows> measure(const std::string& what, const std::vector<std::string>& names,
                       bool ends_at_harm, const PlanTwin::Around& around_last = {}) {
    ERNSTFALL_TRY(const std::vector<Scenario> scenarios, fitting());
    RunRequest request;
    request.world = request_.world;
    request.runs = folder().string();
    request.status_folder = "";
    request.output.language = request_.output.language;
    Cluster cluster;
    std::size_t at = 0;
    const auto next = [&]() -> Result<const Scenario*> {
      ERNSTFALL_TRY(const Rows runs, runs_so_far(scenarios));
      const auto is_harmful = [](const Row& run) { return figures_of(run).is_harmful; };
      if (ends_at_harm && std::ranges::any_of(runs, is_harmful)) return nullptr;
      const Rows done = counted(runs, CountedFor::assessment);
      for (; at < names.size(); ++at) {
        const Scenario* scenario = find_by(scenarios, &Scenario::name, names[at]);
        if (scenario == nullptr || contains(done, &RunRow::scenario, names[at])) continue;
        ERNSTFALL_CHECK(
            prepare(fmt::format("{}: run {} of {}: {}", what, at + 1, names.size(), names[at]),
                    around_last));
        cluster = twin_.cluster();
        return scenario;
      }
      return nullptr;
    };
    const auto take = [&](const Scenario& /*scenario*/, const Result<MadeRun>& made) -> Status {
      if (stop_.stop_requested() || (!made && may_try_again(made.error()))) return {};
      fit_by_.reset();
      ERNSTFALL_CHECK(made);
      ++at;
      if (made->loaded.report.verdict == RunVerdict::dirty || made->found) twin_.distrust();
      return write_file_atomic(made->folder / "measured", "");
    };
    // Unlike a real cluster, a staging copy that is left dirty is reset before the next run.
    Result<bool> is_clean = false;
    while (is_clean == false) is_clean = run_missing(cluster, request, {next, take}, stop_);
    fit_by_.reset();
    if (stop_.stop_requested()) return fail(Errc::cancelled, "stopped; the same command resumes");
    ERNSTFALL_CHECK(is_clean);
    ERNSTFALL_TRY(const Rows runs, runs_so_far(scenarios));
    return runs_named(runs, names, true);
  }

  Status prepare(const std::string& run, const PlanTwin::Around& around_last) {
    if (!fit_by_) {
      ERNSTFALL_CHECK(twin_.catch_up(stop_, around_last));
      fmt::print(stderr, "plan: {}\n", run);
      fit_by_ = Deadline::after(kTwinFitMax);
    }
    Status prepared = twin_.prepare_run(stop_);
    while (!prepared && may_try_again(prepared.error())) prepared = twin_.prepare_run(stop_);
    return prepared;
  }

  // Waits a little if so.
  bool may_try_again(const Error& error) const {
    return exit_code_for(error) == ExitCode::unreachable && fit_by_ && !fit_by_->expired() &&
           sleep_until(Deadline::after(std::chrono::seconds(5)), stop_);
  }

  const PlanRequest& request_;
  const PlanSubject& subject_;
  PlanReport& report_;
  PlanTwin& twin_;
  const std::stop_token stop_ = stop_on_signals();
  std::optional<Deadline> fit_by_;  // for the run that is about to begin
  std::string last_step_ = "as-it-is";
  Rows newest_;  // of each scenario, from the last step that measured it
};

}  // namespace

Status measure_steps(const PlanRequest& request, const PlanSubject& subject, PlanReport& report,
                     PlanTwin& twin) {
  report.twin = twin.cluster().twin;
  Status measured = Measuring(request, subject, report, twin).all();
  if (!measured) twin.keep_disks();
  return measured;
}

}  // namespace ernstfall
