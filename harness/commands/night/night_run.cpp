// night_run: whose turn it is, its run, and what that means for the rest of the night.
#include "harness/commands/night/night_run.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/archive/overview/overview.h"
#include "harness/analysis/night/findings.h"
#include "harness/analysis/run/to_accept.h"
#include "harness/analysis/trend/doubt.h"
#include "harness/analysis/trend/trend.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/limits/limits_page.h"
#include "harness/commands/night/night_heal.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/run/one_run.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/stored_cluster.h"
#include "reports/json/night.h"
#include "reports/pages/emergency.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kAskMax = std::chrono::seconds(10);  // scaled

std::string now_utc() {
  return format_utc(wall_now());
}

// Why a run could not start, in a night's terms. Preflight judges the cluster: what it
// cannot reach, or finds unfit, is not tested, and neither is anything after it.
NotRun why_not_begun(const Error& error) {
  switch (error.code) {
    case Errc::busy:
      return NotRun::busy;
    case Errc::postponed:
      return NotRun::postponed;
    case Errc::cancelled:
      return NotRun::stopped;
    case Errc::unreachable:
    case Errc::timeout:
    case Errc::auth:
    case Errc::host_key:
      return NotRun::unwell;
    case Errc::usage:
    case Errc::refused:
    case Errc::unsupported:
      return NotRun::not_possible;
    case Errc::io:
    case Errc::corrupt:
    case Errc::protocol:
    case Errc::internal:
      break;
  }
  return NotRun::not_begun;
}

bool found_nothing_steady(Msg why) {
  return why == Msg::rec_not_steady || why == Msg::rec_nothing_touched;
}

Text what_is_left(const RunReport& report) {
  if (!report.aftermath.emergency.empty())
    return {Msg::alarm_emergency, {inner(report.aftermath.emergency)}};
  return report.pending.empty() ? Text() : Text(Msg::alarm_pending, {report.pending});
}

class NightInProgress {
 public:
  NightInProgress(const Cluster& cluster, const NightSettings& settings,
                  const std::stop_token& stop)
      : cluster_(cluster), settings_(settings), stop_(stop) {}

  Result<NightReport> go(const std::vector<Scenario>& scenarios) {
    // This comes before anything is written, because the disk may be full.
    ERNSTFALL_TRY(EarlierRunsHealed healed, heal_earlier_runs(cluster_, settings_, stop_));
    night_.finished = std::move(healed.finished);
    unhealed_ = std::move(healed.problems);
    ERNSTFALL_TRY(Remembered known, recall(settings_.runs, cluster_.name));
    past_ = std::move(known.runs);
    const std::vector<RunSummary> before = past_;
    const std::vector<NightTurn> unpriced =
        night_turns(scenarios, past_, settings_.budget, night_choice(cluster_));
    std::vector<NightTurn> turns = with_resyncs(unpriced, {settings_.runs, cluster_});
    ERNSTFALL_CHECK(open(turns, known.nights));
    faults_due_ = faults_are_due(settings_.faults, known.nights, night_.started_utc);
    ERNSTFALL_CHECK(look_before());
    tell_first();
    run_check();
    look_at_limits(scenarios);
    for (std::size_t i = 0; i < turns.size(); ++i) {
      const std::size_t ran = night_.runs.size();
      ERNSTFALL_CHECK(take(turns[i]));
      // A run records DRBD's settings of today, and may have measured the line.
      if (night_.runs.size() > ran) turns = with_resyncs(unpriced, {settings_.runs, cluster_});
      warn_on(write_report(folder_, "night", night_, language_));
    }
    settle_doubts(turns, known.nights);
    close(before);
    warn_on(renew_emergency_page());
    if (!settings_.metrics.empty())
      warn_on(write_night_metrics(settings_.metrics, night_, past_, limits_));
    tell_end(cluster_, night_, before_ ? &*before_ : nullptr, language_, stop_);
    warn_on(write_report(folder_, "night", night_, language_));
    warn_on(write_trend(settings_.runs, cluster_.name, language_));
    return night_;
  }

 private:
  Status open(const std::vector<NightTurn>& turns, const std::vector<NightReport>& nights) {
    const RunClock clock;
    ERNSTFALL_TRY(folder_, make_unique_folder(settings_.runs,
                                              format_utc_compact(clock.wall_base) + "-night"));
    night_.night_id = folder_.filename().string();
    night_.cluster = cluster_.name;
    night_.started_utc = format_utc(clock.wall_base);
    night_.nights_for_all = nights_for_all(turns, settings_.budget);
    if (!nights.empty()) {
      before_ = nights.back();
      night_.night_before = before_->night_id;
      night_.night_before_cut = before_->ended_utc.empty();
      night_.told = before_->told;  // a night that is killed forgets nothing
      carry_findings(night_, *before_);
    }
    fmt::print(stderr, "{}\n", folder_.string());
    ERNSTFALL_CHECK(write_report(folder_, "night", night_, language_));
    return {};
  }

  // Ends the night at once if no run could start.
  Status look_before() {
    ERNSTFALL_TRY(const fs::path path, cluster_lock_path(cluster_));
    ERNSTFALL_TRY(const auto lock, FileLock::try_lock(path));
    if (!lock) {
      end(NotRun::busy, {});
      return {};
    }
    if (const std::string owed = find_unhealed_run(settings_.runs, cluster_.name); !owed.empty()) {
      end(NotRun::left_dirty, unhealed_ + "ernstfall heal " + shell_quote_word(owed));
      return {};
    }
    ERNSTFALL_TRY(const std::optional<Nanos> open, open_for(cluster_));
    if (open && open->count() <= 0) end(NotRun::window, join(cluster_.guards.windows, "; "));
    return {};
  }

  void tell_first() {
    if (before_ && !before_->not_told.empty()) {
      tell_again(cluster_, *before_, language_, stop_);
      warn_on(
          write_report(folder_.parent_path() / before_->night_id, "night", *before_, language_));
    }
    if (!night_.ended_by) tell_begin(cluster_, night_, language_, stop_);
  }

  void run_check() {
    if (night_.ended_by || settings_.on_twin) return;
    fmt::print(stderr, "-- check\n");
    warn_on(check_ignored_rules(cluster_));
    const auto report = check_until_fit(cluster_, {}, {}, stop_, *settings_.world);
    warn_on(report);
    if (!report || stop_.stop_requested()) return;
    take_findings(night_, *report);
    note_move(night_, report->situation, cluster_);
    check_ = *report;
  }

  // In an outage the page of the last good night is the one that is needed.
  Status renew_emergency_page() const {
    if (check_.situation.primary.empty() || check_.situation.is_outage()) return {};
    const Document page = emergency_page(cluster_, check_, past_, now_utc());
    const std::string stem = fs::path(settings_.runs) / emergency_page_stem(cluster_);
    ERNSTFALL_CHECK(
        write_file_atomic(stem + ".txt", write_console(page, false, language_), kPrivateMode));
    return write_file_atomic(stem + ".html", write_html(page, language_), kPrivateMode);
  }

  // Before any fault, and never beside another run's: either would pass for the cluster's state.
  void look_at_limits(const std::vector<Scenario>& scenarios) {
    if (night_.ended_by || settings_.on_twin) return;  // a twin's disks are not the owner's
    auto report = refresh_limits(cluster_, scenarios, settings_, stop_);
    if (!report) return warn_on(report);
    limits_ = std::move(report->limits);
    for (const Limit& row : limits_)
      if (row.state() != Headroom::unknown)
        (row.is_short() ? night_.shortages : night_.with_room)
            .push_back({row.node, std::string(type_of(row.resource).name), row.place});
  }

  void end(NotRun reason, const Text& why) {
    night_.ended_by = reason;
    night_.why = why;
  }

  Status take(const NightTurn& turn) {
    const std::string& name = turn.scenario->name;
    if (stop_.stop_requested() && !night_.ended_by) end(NotRun::stopped, {});
    if (night_.ended_by) {
      night_.passed_over.push_back({name, *night_.ended_by, {}});
      return {};
    }
    // Even a fault that users never noticed before may rely on the standby.
    if (!turn.rehearses() && (!faults_due_ || standby_failed(night_))) {
      night_.passed_over.push_back({name, faults_due_ ? NotRun::no_standby : NotRun::not_due, {}});
      return {};
    }
    if (const Status expected =
            check_expected_targets(*turn.scenario, cluster_, settings_.consent.primary);
        !expected) {
      night_.passed_over.push_back({name, NotRun::not_possible, expected.error().what});
      return {};
    }
    ERNSTFALL_TRY(const std::optional<Nanos> open, open_for(cluster_));
    if (const auto why = why_not_now(turn, settings_.budget, spent_, open)) {
      night_.passed_over.push_back({name, *why, {}});
      return {};
    }
    if (auto made = run(turn))
      night_.runs.push_back(std::move(*made));
    else
      night_.passed_over.push_back({name, not_run_.reason, not_run_.detail});
    return {};
  }

  // Repeats scenarios that look slower, as far as the budget allows.
  void settle_doubts(const std::vector<NightTurn>& turns, const std::vector<NightReport>& nights) {
    for (const NightTurn& turn : turns) {
      const std::string& name = turn.scenario->name;
      const bool ran = std::ranges::any_of(
          night_.runs, [&name](const NightRun& one) { return one.run.scenario == name; });
      if (!ran || turn.rehearses() || !is_in_doubt(name, past_, nights)) continue;
      fmt::print(stderr, "-- {}: its last two nightly runs were its slowest; once more\n", name);
      const std::vector<RunSummary> before = past_;
      std::vector<RunSummary> more;
      while (more.size() < kDoubtRuns && !night_.ended_by && !stop_.stop_requested()) {
        const auto open = open_for(cluster_);
        if (!open || why_not_now(turn, settings_.budget, spent_, *open)) break;
        const auto made = run(turn);
        if (!made) break;
        more.push_back(made->run);
      }
      if (more.empty()) continue;
      const auto settled = settle_doubt(name, before, more, catalogue());
      warn_on(settled);
      const CompareOutcome answer = settled.value_or(CompareOutcome::unknown);
      night_.doubts.push_back({name, more.size(), std::string(compare_outcome_name(answer))});
    }
  }

  // None: `not_run_` says why.
  std::optional<NightRun> run(const NightTurn& turn) {
    const Scenario& scenario = *turn.scenario;
    fmt::print(stderr, "-- {}\n", scenario.name);
    tell_run(cluster_, night_, scenario.name, turn.cost.time, language_, stop_);
    const SteadyTime begun = steady_now();
    auto made = finish(scenario);
    spent_.time += steady_now() - begun;
    if (turn.rehearses()) spent_ = {};  // it comes first, and the budget begins after it
    return made;
  }

  std::optional<NightRun> finish(const Scenario& scenario) {
    RunRequest request = settings_;
    if (const auto& allowed = settings_.budget.outage)
      request.outage_left = *allowed - spent_.outage;
    const auto made_run = run_once(cluster_, scenario_once(scenario), request, stop_);
    if (!made_run) return not_begun(scenario, made_run.error());
    fmt::print(stderr, "-- {}: {}\n", scenario.name,
               run_verdict_name(made_run->loaded.report.verdict));
    auto run = read_summary(made_run->folder);
    if (!run) return not_begun(scenario, run.error());
    if (run->verdict == RunVerdict::dirty)
      end(NotRun::left_dirty, what_is_left(made_run->loaded.report));
    else if (read_journal(made_run->folder).value_or(JournalState()).is_watched())
      // The order could arrive in the middle of the next fault.
      end(NotRun::unwell, Msg::end_order_unanswered);
    else if (const Text& why = made_run->loaded.report.aborted; why.id == Msg::rec_postponed)
      return not_begun(scenario, fail_with(Errc::postponed, why).value());
    else if (found_nothing_steady(made_run->loaded.report.aborted.id)) {
      // The service was not well: that is no result of the scenario.
      end(NotRun::unwell, run->aborted);
      not_run_ = {scenario.name, NotRun::unwell, {}};
      return std::nullopt;
    }
    spent_.outage +=
        Nanos(static_cast<std::int64_t>(run->cost_ms().value_or(run->duration_s * 1000) * 1e6));
    NightRun made = night_run(*run, past_);
    made.can_be_accepted = !is_accepted(run->accepted) &&
                           to_accept(made_run->loaded.report, now_utc().substr(0, 10)).has_value();
    past_.push_back(std::move(*run));
    return made;
  }

  // If no node answers, the network may be down, which says nothing about the cluster.
  bool reaches_nobody() const {
    const auto nodes = NodeSet::open(cluster_, *settings_.world);
    if (!nodes) return false;
    const ClusterFacts now = observe_cluster(**nodes, StateDepth::health,
                                             Deadline::after(cluster_.scaled(kAskMax)), stop_);
    return now.unreachable().size() == cluster_.nodes.size();
  }

  std::nullopt_t not_begun(const Scenario& scenario, const Error& error) {
    NotRun reason = why_not_begun(error);
    if (reason == NotRun::unwell && reaches_nobody()) reason = NotRun::unreachable;
    if (stop_.stop_requested()) reason = NotRun::stopped;
    const std::string why = reason == NotRun::stopped ? std::string() : to_string(error);
    fmt::print(stderr, "!  {}: {}\n", scenario.name, to_string(error));
    if (reason != NotRun::not_possible) end(reason, why);
    not_run_ = {scenario.name, reason, reason == NotRun::not_possible ? why : std::string()};
    return std::nullopt;
  }

  void close(const std::vector<RunSummary>& before) {
    const auto too_late = [](const NightPassedOver& one) { return one.reason == NotRun::window; };
    if (!night_.ended_by && night_.runs.empty() &&
        std::ranges::any_of(night_.passed_over, too_late))
      end(NotRun::window, {});
    night_.changes = night_changes(night_.runs, before);
    note_longer_outages(night_, past_);
    night_.ended_utc = now_utc();
    judge_night(night_);
    std::vector<fs::path> folders;
    for (const NightRun& run : night_.runs) folders.emplace_back(run.run.folder);
    if (folders.empty()) return;
    const auto input = read_overview(folders, catalogue());
    warn_on(input);
    if (input)
      warn_on(write_report(folder_, "overview", overview_of(*input, catalogue()), language_));
  }

  const Cluster& cluster_;
  const NightSettings& settings_;
  const std::stop_token& stop_;
  Language language_ = settings_.output.language;
  fs::path folder_;
  NightReport night_;
  LintReport check_;
  std::optional<NightReport> before_;
  std::vector<RunSummary> past_;  // those of this night, too
  std::vector<Limit> limits_;
  NightCost spent_;
  bool faults_due_ = true;
  NightPassedOver not_run_;
  std::string unhealed_;  // the problems of earlier runs, line by line
};

}  // namespace

Result<NightReport> run_night(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                              const NightSettings& settings, const std::stop_token& stop) {
  const auto told = [&](const Error& why) {
    tell_failure(cluster, why, settings.output.language);
    return tl::unexpected(why);
  };
  const auto lock = cluster_lock_path(cluster, ".night").and_then(FileLock::try_lock);
  if (!lock) return told(lock.error());
  if (!*lock)
    return fail(Errc::unreachable, "another nightly run is in progress on cluster {}",
                cluster.name);
  auto night = NightInProgress(cluster, settings, stop).go(scenarios);
  if (!night) return told(night.error());
  return night;
}

}  // namespace ernstfall
