// night_run: whose turn it is, its run, and what that means for the rest of the night.
#include "harness/commands/night/night_run.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/analysis/night/early_end.h"
#include "harness/analysis/night/findings.h"
#include "harness/analysis/run/to_accept.h"
#include "harness/analysis/trend/doubt.h"
#include "harness/analysis/trend/trend.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/limits/limits_page.h"
#include "harness/commands/night/night_heal.h"
#include "harness/commands/night/night_look.h"
#include "harness/commands/night/night_pages.h"
#include "harness/commands/night/night_result.h"
#include "harness/commands/night/night_tell.h"
#include "harness/commands/night/outbox.h"
#include "harness/commands/results/remembered.h"
#include "harness/commands/results/status_page.h"
#include "harness/commands/run/run_missing.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/stored_cluster.h"
#include "reports/json/night_metrics.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

std::string now_utc() {
  return format_utc(wall_now());
}

class NightInProgress {
 public:
  NightInProgress(const Cluster& cluster, const NightSettings& settings,
                  const std::stop_token& stop)
      : cluster_(cluster), settings_(settings), stop_(stop) {
    if (settings.on_twin) owner_.source = settings.cluster.file;  // it shares its owner's outbox
  }

  Result<NightReport> go(const std::vector<Scenario>& scenarios) {
    const Status done = run_all(scenarios);
    if (done) return night_;
    if (!is_under_test(cluster_)) look();
    messenger_.tell_failure(done.error(), night_);
    return tl::unexpected(done.error());
  }

 private:
  Status run_all(const std::vector<Scenario>& scenarios) {
    // This comes before anything is written, because the disk may be full.
    ERNSTFALL_TRY(EarlierRunsHealed healed, heal_earlier_runs(cluster_, settings_, stop_));
    night_.finished = std::move(healed.finished);
    unhealed_ = std::move(healed.problems);
    ERNSTFALL_TRY(table_, past_of_night(cluster_, settings_, false));
    request_.past = &table_;
    const std::size_t runs_before = table_.runs.size();
    turns_ = night_turns(scenarios, table_.runs, settings_.budget, night_choice(cluster_));
    ERNSTFALL_CHECK(open(table_.nights));
    faults_due_ = faults_are_due(settings_.faults, table_.nights, night_.started_utc);
    ERNSTFALL_CHECK(look_before());
    if (!night_.ended_by) messenger_.tell_begin(night_);
    run_check();
    look_at_limits(scenarios);
    ERNSTFALL_CHECK(take_turns());
    for (const NightTurn& turn : turns_) ERNSTFALL_CHECK(settle_any_doubt(turn));
    close(runs_before);
    warn_on(renew_emergency_page(cluster_, check_, table_.runs, settings_.runs, language_));
    if (!settings_.metrics.empty())
      warn_on(write_night_metrics(settings_.metrics, night_, table_.runs, limits_));
    messenger_.tell_end(night_, before_ ? &*before_ : nullptr);
    warn_on(write_night());
    // The memory learns of tonight's results too, before anybody deletes their folders.
    settings_.refresh_status_page();
    return {};
  }

  Result<fs::path> write_night() const {
    return write_report(night_.folder, "night", night_, language_, settings_.status_page());
  }

  Status open(const std::vector<NightReport>& nights) {
    const RunClock clock;
    ERNSTFALL_TRY(
        night_.folder,
        make_unique_folder(settings_.runs, format_utc_compact(clock.wall_base) + "-night"));
    night_.night_id = night_.folder.filename().string();
    night_.cluster = cluster_.name;
    night_.started_utc = format_utc(clock.wall_base);
    night_.nights_for_all =
        nights_for_all(with_resyncs(turns_, cluster_, table_.runs), settings_.budget);
    if (!nights.empty()) {
      before_ = nights.back();
      night_.night_before = before_->night_id;
      night_.night_before_cut = before_->ended_utc.empty();
      night_.told = before_->told;  // a night that is killed forgets nothing
      night_.heard_utc = before_->heard_utc;
      carry_findings(night_, *before_);
      if (night_.night_before_cut && before_->ended_by != NotRun::killed)
        messenger_.tell_later(*before_);
    }
    // The first week begins with the first nightly run.
    for (const std::string& name : notifier_names(cluster_.notify))
      night_.heard_utc.try_emplace(name, (nights.empty() ? night_ : nights.front()).started_utc);
    if (cluster_.service && !settings_.on_twin) night_.users.emplace();
    if (!settings_.invocation.empty())
      change_outbox(owner_.source, [this](Outbox& outbox) {
        outbox.invocation = settings_.invocation;
        outbox.folder = night_.folder.string();
      });
    fmt::print(stderr, "{}\n", night_.folder.string());
    ERNSTFALL_CHECK(write_night());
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
      night_.run_to_heal = fs::absolute(owed).string();
      end(NotRun::left_dirty, unhealed_ + "ernstfall heal " + shell_quote_word(owed));
      return {};
    }
    ERNSTFALL_TRY(const std::optional<Nanos> open, open_for(cluster_));
    if (open && open->count() <= 0) end(NotRun::window, join(cluster_.guards.windows, "; "));
    return {};
  }

  // A staging copy has no users, and another run's fault would pass for an outage.
  std::optional<LintReport> look() {
    if (settings_.on_twin || night_.ended_by == NotRun::busy) return std::nullopt;
    Result<LintReport> report = look_at_cluster(night_, cluster_, *settings_.world, stop_);
    if (report) return std::move(*report);
    const bool could_begin = !night_.ended_by && begun_ == SteadyTime();
    if (could_begin && report.error().code == Errc::busy) end(NotRun::busy, report.error().what);
    return std::nullopt;
  }

  void run_check() {
    if (!settings_.on_twin) fmt::print(stderr, "-- check\n");
    warn_on(check_ignored_rules(cluster_));
    const std::optional<LintReport> report = look();
    if (!report || night_.ended_by) return;
    take_findings(night_, *report);
    note_move(night_, report->situation, cluster_);
    check_ = *report;
    // A run waits for the end of a maintenance.
    if (night_.are_users_harmed() && night_.users->state != Users::maintenance)
      end(NotRun::unwell, night_.users->why, night_.users);
  }

  // The title is about the users as the tests have left them.
  void look_again() {
    // Services ban an address that keeps sending a refused password.
    const bool was_refused = night_.users && night_.users->reason == UsersReason::login_refused;
    if (begun_ != SteadyTime() && !was_refused) look();
    if (stop_.stop_requested() && !night_.ended_by) end(NotRun::stopped, {});
    const ExitCode signal = exit_code_after_signals(ExitCode::pass);
    night_.was_terminated = night_.ended_by == NotRun::stopped && signal != ExitCode::pass &&
                            signal != ExitCode::interrupted;
    if (night_.was_terminated) night_.why = Msg::ni_terminated;
    if (night_.ended_by != NotRun::unwell) return;
    const NotRun reason = whose_trouble(night_, seen_at_end_, cluster_, *settings_.world, stop_);
    blame(night_, reason, before_ ? *before_ : NightReport());
  }

  // Before any fault, and never beside another run's: either would pass for the cluster's state.
  void look_at_limits(const std::vector<Scenario>& scenarios) {
    if (night_.ended_by || settings_.on_twin) return;  // a twin's disks are not the owner's
    auto report = refresh_limits(cluster_, scenarios, request_, stop_);
    if (!report) return warn_on(report);
    limits_ = std::move(report->limits);
    for (const Limit& row : limits_)
      if (row.state() != Headroom::unknown)
        (row.is_short() ? night_.shortages : night_.with_room)
            .push_back({row.node, std::string(type_of(row.resource).name), row.place});
  }

  void end(NotRun reason, const Text& why, std::optional<UsersState> seen = {}) {
    seen_at_end_ = std::move(seen);
    night_.ended_by = reason;
    night_.why = why;
  }

  // Each run records DRBD's settings of today and may measure the line, so this is asked anew.
  NightTurn as_of_now(const NightTurn& turn) const {
    return with_resync(turn, estimate_impact(*turn.scenario, cluster_, table_.runs));
  }

  // None: it may run now.
  Result<std::optional<NightPassedOver>> why_passed_over(const NightTurn& turn) {
    const std::string& name = turn.scenario->name;
    if (stop_.stop_requested() && !night_.ended_by) end(NotRun::stopped, {});
    if (night_.ended_by) return NightPassedOver{name, *night_.ended_by, {}};
    // Even a fault that users never noticed before may rely on the standby.
    if (!turn.rehearses() && (!faults_due_ || standby_failed(night_)))
      return NightPassedOver{name, faults_due_ ? NotRun::no_standby : NotRun::not_due, {}};
    if (const Status expected =
            check_expected_targets(*turn.scenario, cluster_, settings_.consent.primary);
        !expected)
      return NightPassedOver{name, NotRun::not_possible, expected.error().what};
    ERNSTFALL_TRY(const std::optional<Nanos> open, open_for(cluster_));
    if (const auto why = why_not_now(as_of_now(turn), settings_.budget, spent_, open))
      return NightPassedOver{name, *why, {}};
    return std::nullopt;
  }

  Status take_turns() {
    auto turn = turns_.begin();
    const auto next = [&]() -> Result<const Scenario*> {
      for (; turn != turns_.end(); ++turn) {
        ERNSTFALL_TRY(const auto passed_over, why_passed_over(*turn));
        if (!passed_over) return begin(*turn++);
        night_.passed_over.push_back(*passed_over);
      }
      return nullptr;
    };
    const auto take = [this](const Scenario& scenario, const Result<MadeRun>& made) {
      if (const auto passed_over = finish(scenario, made)) {
        night_.passed_over.push_back(*passed_over);
      } else {
        NightRun& run =
            night_.runs.emplace_back(night_run(summary_in_any_case(*made), table_.runs));
        if (const CheckResult* rehearsal = check_of(made->loaded.report, kRehearsal))
          run.rehearsed = rehearsal->message;
        run.can_be_accepted = !is_accepted(run.run.accepted) &&
                              to_accept(made->loaded.report, now_utc().substr(0, 10)).has_value();
      }
      warn_on(write_night());
      return Status();
    };
    ERNSTFALL_CHECK(run_missing(cluster_, request_, {next, take}, stop_));
    // After a stop or a dirty run, this passes over all that are left.
    ERNSTFALL_CHECK(next());
    return {};
  }

  // Repeats a scenario that looks slower, as far as the budget allows.
  Status settle_any_doubt(const NightTurn& turn) {
    const std::string& name = turn.scenario->name;
    const bool ran = std::ranges::any_of(
        night_.runs, [&name](const NightRun& one) { return one.run.scenario == name; });
    if (!ran || turn.rehearses() || !is_in_doubt(name, table_.runs, table_.nights)) return {};
    fmt::print(stderr, "-- {}: its last two nightly runs were its slowest; once more\n", name);
    const std::vector<RunSummary> before = table_.runs;
    std::vector<RunSummary> more;
    bool has_failed = false;
    const auto next = [&]() -> Result<const Scenario*> {
      if (has_failed || more.size() == kDoubtRuns) return nullptr;
      ERNSTFALL_TRY(const auto passed_over, why_passed_over(turn));
      return passed_over ? nullptr : begin(turn);
    };
    const auto take = [&](const Scenario& scenario, const Result<MadeRun>& made) {
      has_failed = finish(scenario, made).has_value() || !made->summary;
      if (!has_failed) more.push_back(*made->summary);
      return Status();
    };
    ERNSTFALL_CHECK(run_missing(cluster_, request_, {next, take}, stop_));
    if (more.empty()) return {};
    const auto settled = settle_doubt(name, before, more, catalogue());
    warn_on(settled);
    night_.doubts.push_back({name, more.size(), settled.value_or(Verdict::unknown)});
    return {};
  }

  const Scenario* begin(const NightTurn& turn) {
    fmt::print(stderr, "-- {}\n", turn.scenario->name);
    messenger_.tell_run(night_, turn.scenario->name, as_of_now(turn).cost.time);
    if (const auto& allowed = settings_.budget.outage)
      request_.outage_left = *allowed - spent_.outage;
    begun_ = steady_now();
    return turn.scenario;
  }

  // None: the run has a result of its scenario.
  std::optional<NightPassedOver> finish(const Scenario& scenario, const Result<MadeRun>& made) {
    auto passed_over = made ? take_result(scenario, *made) : not_begun(scenario, made.error());
    spent_.time += steady_now() - begun_;
    if (is_night_rehearsal(scenario))
      spent_ = {};  // it comes first, and the budget begins after it
    return passed_over;
  }

  std::optional<NightPassedOver> take_result(const Scenario& scenario, const MadeRun& made) {
    const RunReport& report = made.loaded.report;
    fmt::print(stderr, "-- {}: {}\n", scenario.name, name_of(report.verdict));
    const EarlyEnd early = early_end_of(report.aborted);
    if (!made.summary) night_.has_filled_disk = made.summary.error().is_disk_full;
    if (report.verdict == RunVerdict::dirty) {
      night_.run_to_heal = made.folder.string();
      end(NotRun::left_dirty,
          sentences(what_is_left(report), made.summary ? Text() : what_was_done(made)));
    } else if (!made.summary) {
      end(NotRun::not_begun, what_was_done(made));
    } else if (!report.aftermath.overdue_order.empty()) {
      // One more order could arrive in the middle of the next fault.
      end(NotRun::unwell, report.aftermath.overdue_order);
    } else if (report.has_lost_node) {
      end(NotRun::unwell, report.spoiled);
    } else if (early.kind == EarlyEnd::Kind::postponed) {
      return not_begun(scenario, fail_with(Errc::postponed, report.aborted).value());
    } else if (early.kind == EarlyEnd::Kind::not_steady) {
      // The service was not well: that is no result of the scenario.
      end(NotRun::unwell, report.aborted, early.users);
      return NightPassedOver{scenario.name, NotRun::unwell, {}};
    } else if (early.kind == EarlyEnd::Kind::out_of_sight) {
      end(NotRun::unwell, report.aborted, early.users);
    }
    const double cost_ms = summary_in_any_case(made).cost_ms().value_or(report.duration_s * 1000);
    spent_.outage += Nanos(static_cast<std::int64_t>(cost_ms * 1e6));
    return std::nullopt;
  }

  NightPassedOver not_begun(const Scenario& scenario, const Error& error) {
    NotRun reason = why_not_begun(error);
    if (stop_.stop_requested()) reason = NotRun::stopped;
    const std::string why = reason == NotRun::stopped ? std::string() : to_string(error);
    fmt::print(stderr, "!  {}: {}\n", scenario.name, to_string(error));
    const auto users = users_named_in(message_of(error));
    if (reason != NotRun::not_possible)
      end(reason, users && !why.empty() ? users->why : why, users);
    return {scenario.name, reason, reason == NotRun::not_possible ? why : std::string()};
  }

  void close(std::size_t runs_before) {
    look_again();
    const auto too_late = [](const NightPassedOver& one) { return one.reason == NotRun::window; };
    if (!night_.ended_by && night_.runs.empty() &&
        std::ranges::any_of(night_.passed_over, too_late))
      end(NotRun::window, {});
    night_.changes = night_changes(night_.runs, std::span(table_.runs).first(runs_before));
    note_longer_outages(night_, table_.runs);
    night_.ended_utc = now_utc();
    judge_night(night_);
    // A night that was itself locked out has withdrawn its findings.
    if (night_.was_checked)
      remember_check(settings_.runs,
                     {cluster_, night_.started_utc, std::make_shared<LintReport>(check_)});
    take_risks(night_, standing_risks(settings_.runs, table_, cluster_));
  }

  const Cluster& cluster_;
  const NightSettings& settings_;
  const std::stop_token& stop_;
  Language language_ = settings_.output.language;
  Cluster owner_ = cluster_;
  Messenger messenger_{owner_, language_, *settings_.world, stop_};
  NightReport night_;
  std::optional<UsersState> seen_at_end_;  // by whatever has ended the night early
  LintReport check_;
  std::optional<NightReport> before_;
  RunRequest request_ = settings_;
  RunTable table_;  // with the runs of this night
  std::vector<NightTurn> turns_;
  SteadyTime begun_;  // of the run in progress
  std::vector<Limit> limits_;
  NightCost spent_;
  bool faults_due_ = true;
  std::string unhealed_;  // the problems of earlier runs, line by line
};

}  // namespace

Result<NightReport> run_night(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                              const NightSettings& settings, const std::stop_token& stop) {
  const auto told = [&](const Error& why) {
    Messenger(cluster, settings.output.language, *settings.world).tell_failure(why);
    return tl::unexpected(why);
  };
  const auto lock = cluster_lock_path(cluster, ".night").and_then(FileLock::try_lock);
  if (!lock) return told(lock.error());
  if (!*lock)
    return told(
        fail(Errc::busy, "another nightly run is in progress on cluster {}", cluster.name).value());
  return NightInProgress(cluster, settings, stop).go(scenarios);
}

}  // namespace ernstfall
