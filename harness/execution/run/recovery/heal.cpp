// heal: who may take a round of a recovery, and whether another one can do better.
#include "harness/execution/run/recovery/heal.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/inject/keeper.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/recovery/round.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/stored_cluster.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr int kRoundsMax = 3;
constexpr Nanos kFirstRoundPause = std::chrono::seconds(5);  // between rounds; it doubles
constexpr Nanos kLongestRoundPause = std::chrono::minutes(5);
constexpr Nanos kKeeperMax = std::chrono::hours(23);  // then the next nightly run goes on
constexpr Nanos kLookForChangeEvery = std::chrono::seconds(10);

Result<FileLock> wait_for_lock(const fs::path& path, const HealOptions& options,
                               const std::stop_token& stop) {
  // The keeper and the run have nothing else to do.
  const bool gives_up = options.by == Healer::heal || options.by == Healer::night;
  for (bool said = false;; said = true) {
    ERNSTFALL_TRY(std::optional<FileLock> lock, FileLock::try_lock(path));
    if (lock) return std::move(*lock);
    if (!said) options.say("someone is working on this run; waiting for them");
    const std::string run = path.parent_path().string();
    if (gives_up && options.lock_deadline.expired())
      return fail_at(Errc::refused, run, "the run is still in progress");
    if (!sleep_until(Deadline::after(std::chrono::milliseconds(200)), stop))
      return fail_at(Errc::cancelled, run, "stopped while waiting for the lock");
  }
}

// Whether the run's own process is gone. A person and a nightly run wait for that.
Result<bool> has_no_process(const fs::path& run_folder, const HealOptions& options,
                            const std::stop_token& stop) {
  if (options.by == Healer::heal || options.by == Healer::night)
    return wait_for_lock(run_lock_path(run_folder), options, stop).map([](auto&&) { return true; });
  ERNSTFALL_TRY(const auto lock, FileLock::try_lock(run_lock_path(run_folder)));
  return lock.has_value();
}

// Users may have been cut off all the while, and get their repair once this machine's link is back.
bool owes_users(const JournalState& state, Open how) {
  const UndoEntry* const service = state.open(kServiceUndoId);
  return service != nullptr && service->state == how;
}

bool awaits_users(const JournalState& state) {
  return owes_users(state, Open::users_harmed) || owes_users(state, Open::users_out_of_sight);
}

class Recovery {
 public:
  Recovery(NodeSet& nodes, fs::path run_folder, const HealOptions& options,
           const std::stop_token& stop)
      : folder_(std::move(run_folder)), healer_{nodes, options, stop, {.was_clean = true}} {}

  Result<HealReport> go() {
    const Deadline until = Deadline::after(kKeeperMax);
    for (int round = 1;; ++round) {
      const std::string replicas = is_keeper_ && round > 1 ? look_at_replicas() : "";
      ERNSTFALL_TRY(const JournalState state, take_turn());
      const bool has_time = is_keeper_ ? !until.expired() : round < kRoundsMax;
      const bool tries_again = has_time && may_do_better(state);
      const bool watches = is_keeper_ && has_time && orders_ && !orders_->is_over();
      if (!tries_again && !watches) break;
      if (tries_again)
        wait_to_try_again(state, replicas);
      else
        sleep_until(Deadline::after(kLookForChangeEvery), healer_.stop);
      if (healer_.stop.stop_requested()) break;
      healer_.is_repeating = true;
      if (is_keeper_) healer_.report.done.clear();  // its log has them, and so has the journal
    }
    HealReport& report = healer_.report;
    if (const Status written = journal_ != nullptr ? journal_->catch_up() : Status(); !written)
      healer_.problem(to_string(written.error()));
    if (!report.done.empty() || !report.clean()) report.was_clean = false;
    return report;
  }

 private:
  // Only a run that owes something has its journal opened, because that writes.
  Status open_journal() {
    if (journal_ != nullptr) return {};
    ERNSTFALL_TRY(opened_, Journal::open(folder_));
    journal_ = &*opened_;
    ERNSTFALL_TRY(auto own_nodes, NodeSet::open(cluster_, *options_.world, Sudo::required));
    const auto is_anothers_turn = [this] { return is_anothers(); };
    orders_.emplace(std::move(own_nodes), *journal_,
                    OrderWatch::Listener{.say = options_.say,
                                         .tell = options_.tell,
                                         .is_anothers_turn = is_anothers_turn,
                                         .after_return = [this] { has_had_a_cut_ = true; }});
    orders_->keep_looking();
    return {};
  }

  // A later run holds the cluster, and what it does must not be taken for trouble.
  bool is_anothers() const {
    const bool holds_lock = options_.by == Healer::run || options_.by == Healer::night;
    return !holds_lock && is_alone_ && !check_nobody_runs(cluster_);
  }

  // Returns the journal's state after the round.
  Result<JournalState> take_turn() {
    ERNSTFALL_TRY(is_alone_, has_no_process(folder_, options_, healer_.stop));
    ERNSTFALL_TRY(const FileLock turn,
                  wait_for_lock(healing_lock_path(folder_), options_, healer_.stop));
    ERNSTFALL_TRY(JournalState state,
                  journal_ != nullptr ? journal_->state() : read_journal(folder_));
    if (state.owes_nothing()) healer_.report.problems.clear();
    if (state.owes_nothing()) return state;
    if (is_keeper_ && awaits_users(state) && is_anothers()) return state;
    HealReport& report = healer_.report;
    report.problems.clear();
    report.notes.clear();
    if (state.has_open_undo() || state.files_left || !state.lock_owner.empty())
      report.was_clean = false;
    ERNSTFALL_CHECK(open_journal());
    if (has_had_a_cut_.exchange(false)) healer_.care = {};
    take_round(healer_, *journal_, orders_ ? &*orders_ : nullptr, is_alone_);
    if (!report.done.empty() || !report.clean())
      healer_.note(*journal_, Record::healed,
                   {{"by", name_of(options_.by)},
                    {"clean", report.clean()},
                    {"done", report.done},
                    {"problems", report.problems}});
    state = journal_->state();
    if (is_alone_ && state.owes_nothing()) journal_->retire();
    return state;
  }

  bool may_do_better(const JournalState& state) const {
    if (state.open(UndoEntry::Stage::fault) != nullptr) return true;
    if (owes_users(state, Open::users_out_of_sight)) return true;
    if (owes_users(state, Open::users_harmed) && (is_keeper_ || healer_.awaits_return)) return true;
    const UndoEntry* failback = state.open(UndoEntry::Stage::restore);
    if (failback == nullptr || failback->is_pending()) return false;
    if (failback->state != Open::failed) return is_keeper_ || failback->state == Open::owed;
    return has_tries_left(*failback) && users_are_cut_off(healer_.nodes, state, healer_.stop);
  }

  // What would change the advice in an outage, as far as a cheap look shows it.
  std::string look_at_replicas() const {
    const ClusterFacts now =
        observe_replicas(healer_.nodes, drbd_nodes(cluster_, {}), healer_.stop);
    std::string seen;
    for (const DrbdFacts& one : now.drbd)
      seen += one.node + (one.state ? one.state->comparison_key() : "") + "\n";
    return seen;
  }

  // The pauses grow long, and users must not wait for their end once a node is back.
  void wait_to_try_again(const JournalState& state, const std::string& replicas) {
    options_.say("trying again in " + format_duration(pause_));
    const Deadline next = Deadline::after(pause_);
    pause_ = std::min(2 * pause_, kLongestRoundPause);
    while (sleep_until(next.at_most(kLookForChangeEvery), healer_.stop) && !next.expired()) {
      if (!is_keeper_ || !awaits_users(state)) continue;
      const bool is_served = owes_users(state, Open::users_harmed) &&
                             !users_are_cut_off(healer_.nodes, state, healer_.stop);
      if (is_served || has_had_a_cut_ || look_at_replicas() != replicas) return;
    }
  }

  const fs::path folder_;
  Healing healer_;
  const HealOptions& options_ = healer_.options;
  const Cluster& cluster_ = healer_.nodes.cluster();
  const bool is_keeper_ = options_.by == Healer::keeper;
  Nanos pause_ = kFirstRoundPause;
  std::atomic<bool> is_alone_ = false;
  std::atomic<bool> has_had_a_cut_ = false;
  std::optional<Journal> opened_;
  Journal* journal_ = options_.own_journal;
  std::optional<OrderWatch> orders_;
};

// Nobody else looks after these users or this node, once the run's own process is gone.
bool cannot_wait(const fs::path& run_folder) {
  const JournalState state = read_journal(run_folder).value_or(JournalState());
  if (!state.is_watched_now() && !awaits_users(state)) return false;
  const auto lock = FileLock::try_lock(run_lock_path(run_folder));
  return lock && lock->has_value();
}

}  // namespace

bool needs_keeper(const JournalState& state) {
  const UndoEntry* failback = state.open(UndoEntry::Stage::restore);
  return state.open(UndoEntry::Stage::fault) != nullptr || state.is_watched_now() ||
         awaits_users(state) ||
         (failback != nullptr && !failback->is_pending() &&
          (failback->state != Open::failed || has_tries_left(*failback)));
}

Result<HealReport> heal_run(const fs::path& run_folder, const HealOptions& options,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(const Cluster cluster, load_whole_cluster(run_folder));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *options.world, Sudo::required));
  return Recovery(*nodes, run_folder, options, stop).go();
}

Status keep_run(const fs::path& run_folder, Nanos timeout, HealOptions options) {
  options.by = Healer::keeper;
  const auto heal = [&]() -> Status {
    options.say("no heartbeat from Ernstfall: healing");
    ERNSTFALL_TRY(const HealReport report, heal_run(run_folder, options, {}));
    if (report.clean()) return {};
    return fail(Errc::refused, "{} problems remain", report.problems.size());
  };
  return keep(run_folder, timeout, heal, [&run_folder] { return cannot_wait(run_folder); });
}

}  // namespace ernstfall
