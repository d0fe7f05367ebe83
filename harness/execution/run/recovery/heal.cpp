// heal: the rounds of a recovery, who may take one, and the undo of a run's faults.
#include "harness/execution/run/recovery/heal.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "harness/execution/inject/cluster_lock.h"
#include "harness/execution/inject/reboot_lock.h"
#include "harness/execution/inject/undo.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/recovery/healing.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/http/engine.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/stored_cluster.h"
#include "probes/service_folder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr Nanos kFilesRemovalMax = std::chrono::seconds(30);  // scaled; per location
constexpr int kRoundsMax = 3;
constexpr Nanos kFirstRoundPause = std::chrono::seconds(5);  // between rounds; it doubles
constexpr Nanos kLongestRoundPause = std::chrono::minutes(5);
constexpr Nanos kKeeperMax = std::chrono::hours(23);  // then the next nightly run goes on
constexpr Nanos kLookForLateOrderEvery = std::chrono::seconds(10);
// A keeper begins within minutes. After a longer silence, users have waited long enough to be told of.
constexpr double kLongSilenceS = 15 * 60;

// A harness that died after its last undo has not seen the cluster recover.
bool needs_aftercare(const JournalState& state) {
  return state.has_open_undo() || (!state.lock_owner.empty() && !state.undos.empty());
}

// A damaged line may have been the only word of a fault.
bool may_hide_a_fault(const JournalState& state) {
  return (!state.damaged_lines.empty() && !state.ended && !state.lock_owner.empty()) ||
         std::ranges::any_of(state.undos, [](const UndoEntry& entry) {
           return !entry.clean && entry.steps_are_lost && entry.stage == UndoEntry::Stage::fault;
         });
}

class Round {
 public:
  // `is_alone`: the run's own process is gone.
  Round(Healing& healer, Journal& journal, JournalState state, bool is_alone)
      : healer_(healer), journal_(journal), state_(std::move(state)), is_alone_(is_alone) {
    if (state_.damaged_lines.empty()) return;
    if (state_.run_id.empty()) state_.run_id = journal.run_folder().filename();
    if (!state_.service.uploads) state_.service.health = cluster_.has_web_service();
  }

  void go() {
    look_for_late_orders();
    if (state_.has_open_undo() && was_left_for_long()) tell_if_cut_off(Msg::end_run_died);
    undo_faults();
    if (!healer_.report.clean())
      tell_if_cut_off({});
    else if (needs_aftercare(state_))
      finish_recovery(healer_, state_, journal_);
    // A run that was only paused still has to read its files back, or it would count them as lost.
    if (!is_alone_) return;
    if (state_.files_left) remove_files();
    if (!state_.lock_owner.empty()) give_locks_back();
  }

 private:
  bool was_left_for_long() const {
    const std::optional<double> last_s = parse_utc(state_.last_at);
    return last_s && static_cast<double>(unix_now_s()) - *last_s > kLongSilenceS;
  }

  void tell_if_cut_off(const Text& why) {
    if (healer_.options.tell && users_are_cut_off(healer_.nodes, state_, healer_.stop))
      raise_emergency(journal_, healer_.options.tell, why);
  }

  void look_for_late_orders() {
    const Healer by = healer_.options.by;
    for (UndoEntry& entry : state_.undos) {
      if (entry.watched_until_s == 0) continue;
      if (!has_gone_off(healer_.nodes, entry, healer_.stop)) {
        // The keeper leaves the watch open, so that the next nightly run looks once more.
        if (by != Healer::keeper && unix_now_s() > entry.watched_until_s)
          healer_.mark_clean(entry, journal_);
        continue;
      }
      // A later run may have switched the node off on purpose.
      if (by != Healer::run && by != Healer::night && !check_nobody_runs(cluster_)) continue;
      healer_.say(entry.node + " has gone off after all");
      entry.clean = entry.confirmed = false;
      healer_.record(journal_, "undo-planned", undo_to_json(entry));
      healer_.record(journal_, "applied", {{"id", entry.id}});
    }
  }

  // The newest comes first.
  void undo_faults() {
    const bool sweeps = may_hide_a_fault(state_);
    std::reverse(state_.undos.begin(), state_.undos.end());
    for (const UndoEntry& entry : state_.undos)
      if (!entry.clean && entry.stage == UndoEntry::Stage::fault && !entry.steps_are_lost &&
          !without_power_.contains(entry.node))
        undo(entry);
    if (!sweeps) return;
    healer_.say("the journal is damaged: looking at every node");
    healer_.switch_all_on();
    healer_.sweep_all();
    for (const UndoEntry& entry : state_.undos)
      if (healer_.report.clean() && entry.stage == UndoEntry::Stage::fault && entry.steps_are_lost)
        healer_.mark_clean(entry, journal_);
  }

  void undo(const UndoEntry& entry) {
    const Nanos at_most = cluster_.scaled(healer_.options.node_back_max);
    healer_.say(fmt::format("undoing {}; a node that does not answer is waited for, {} at most",
                            entry.what, format_duration(at_most)));
    healer_.record(journal_, "undoing", {{"id", entry.id}});
    Executor executor(healer_.nodes);
    const auto seen =
        carry_out_undo(executor, entry, Deadline::after(at_most), healer_.stop,
                       {[this](std::string_view text) { healer_.done(std::string(text)); },
                        [this](const Text& why) { tell_if_cut_off(why); }});
    if (seen) return healer_.record(journal_, "clean", clean_record(healer_.nodes, entry, *seen));
    healer_.record(journal_, "dirty", {{"id", entry.id}, {"why", to_string(seen.error())}});
    healer_.problem(entry.what + ": " + to_string(seen.error()));
    if (!entry.has_dead_man) without_power_.insert(entry.node);
  }

  // Removes what the run wrote to volumes and the service. Each removal has its own deadline, and
  // is tried even if the others fail.
  void remove_files() {
    const NodeSet& nodes = healer_.nodes;
    bool all = true;
    const auto note = [&](const std::string& what, const Status& removed) {
      all = all && removed;
      if (removed)
        healer_.done(what + " removed");
      else
        healer_.problem(what + " cannot be removed: " + to_string(removed.error()));
    };
    const auto deadline = [this] { return Deadline::after(cluster_.scaled(kFilesRemovalMax)); };
    if (cluster_.service || !state_.canary_paths.empty()) healer_.say("removing the run's files");
    for (const std::string& path : state_.canary_paths)
      note("the block canary's folder below " + path,
           remove_canary(canary_nodes(nodes), {path, state_.run_id}, deadline(), healer_.stop));
    if (cluster_.service)
      note("the run's files at the service", [&]() -> Status {
        ERNSTFALL_TRY(const auto http, nodes.world().http(RunClock{}));
        return remove_service_folder(*http, *cluster_.service, state_.run_id, deadline(),
                                     healer_.stop, healer_.options.say);
      }());
    if (all) healer_.record(journal_, "files-removed", json::object());
  }

  void give_locks_back() {
    ClusterLock(healer_.nodes, state_.lock_owner).release();
    if (state_.reboots_locked)
      if (const Status back = RebootLock(healer_.nodes, state_.lock_owner).release(healer_.stop);
          !back)
        healer_.say("kured's lock is not given back, and runs out: " + to_string(back.error()));
    healer_.record(journal_, "lock-released", json::object());
  }

  Healing& healer_;
  Journal& journal_;
  JournalState state_;
  const bool is_alone_;
  std::set<std::string> without_power_;  // waiting for them would only delay the next round
  const Cluster& cluster_ = healer_.nodes.cluster();
};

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

// Returns the journal's state after the round.
Result<JournalState> take_round(Healing& healer, const fs::path& run_folder) {
  const HealOptions& options = healer.options;
  ERNSTFALL_TRY(const bool is_alone, has_no_process(run_folder, options, healer.stop));
  ERNSTFALL_TRY(const FileLock turn,
                wait_for_lock(healing_lock_path(run_folder), options, healer.stop));
  ERNSTFALL_TRY(JournalState state, read_journal(run_folder));
  healer.report.problems.clear();
  healer.report.notes.clear();
  if (state.owes_nothing()) return state;
  if (state.has_open_undo() || state.files_left || !state.lock_owner.empty())
    healer.report.was_clean = false;
  ERNSTFALL_TRY(Journal journal, Journal::open(run_folder));
  Round(healer, journal, std::move(state), is_alone).go();
  if (!healer.report.done.empty() || !healer.report.clean())
    healer.record(journal, "healed",
                  {{"by", name_of(options.by)},
                   {"clean", healer.report.clean()},
                   {"done", healer.report.done},
                   {"problems", healer.report.problems}});
  if (!healer.unrecorded.empty()) healer.problem(healer.unrecorded);
  ERNSTFALL_TRY(state, read_journal(run_folder));
  if (is_alone && state.owes_nothing()) journal.retire();
  return state;
}

// Users may have been cut off all the while, and get their repair once this machine's link is back.
bool waits_for_own_link(const JournalState& state) {
  const UndoEntry* const service = find_by(state.undos, &UndoEntry::id, kServiceUndoId);
  return service != nullptr && !service->clean && service->problem.id == Msg::users_nobody_answers;
}

bool may_do_better(const Healing& healer, const JournalState& state) {
  // Without its records, the next round would take the same steps again.
  if (!healer.unrecorded.empty() && healer.report.problems.size() == 1) return false;
  if (state.open(UndoEntry::Stage::fault) != nullptr || waits_for_own_link(state)) return true;
  const UndoEntry* failback = state.open(UndoEntry::Stage::restore);
  if (failback == nullptr || failback->pending) return false;
  if (!has_failed(*failback)) return healer.options.by == Healer::keeper;
  return has_tries_left(*failback) && users_are_cut_off(healer.nodes, state, healer.stop);
}

bool watches_now(const JournalState& state) {
  return std::ranges::any_of(
      state.undos, [](const UndoEntry& entry) { return entry.watched_until_s > unix_now_s(); });
}

}  // namespace

bool needs_keeper(const JournalState& state) {
  const UndoEntry* failback = state.open(UndoEntry::Stage::restore);
  return state.open(UndoEntry::Stage::fault) != nullptr || watches_now(state) ||
         waits_for_own_link(state) ||
         (failback != nullptr && !failback->pending &&
          (!has_failed(*failback) || has_tries_left(*failback)));
}

Result<HealReport> heal_run(const fs::path& run_folder, const HealOptions& options,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(const Cluster cluster, load_whole_cluster(run_folder));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *options.world, Sudo::required));
  Healing healer{*nodes, options, stop, {.was_clean = true}};
  const bool is_keeper = options.by == Healer::keeper;
  const Deadline until = Deadline::after(kKeeperMax);
  Nanos pause = kFirstRoundPause;
  for (int round = 1;; ++round) {
    ERNSTFALL_TRY(const JournalState state, take_round(healer, run_folder));
    const bool tries_again =
        (is_keeper ? !until.expired() : round < kRoundsMax) && may_do_better(healer, state);
    if (!tries_again && !(is_keeper && watches_now(state))) break;
    if (tries_again) options.say("trying again in " + format_duration(pause));
    if (!sleep_until(Deadline::after(tries_again ? pause : kLookForLateOrderEvery), stop)) break;
    if (tries_again) pause = std::min(2 * pause, kLongestRoundPause);
    healer.is_repeating = true;
    healer.unrecorded.clear();
    if (is_keeper) healer.report.done.clear();  // its log has them, and each round is journalled
  }
  if (!healer.report.done.empty() || !healer.report.clean()) healer.report.was_clean = false;
  return healer.report;
}

Status heal_as_keeper(const fs::path& run_folder, const World& world, const Say& say,
                      const TellOwner& tell) {
  say("no heartbeat from Ernstfall: healing");
  ERNSTFALL_TRY(
      const HealReport report,
      heal_run(run_folder, {.by = Healer::keeper, .say = say, .world = &world, .tell = tell}, {}));
  if (report.clean()) return {};
  return fail(Errc::refused, "{} problems remain", report.problems.size());
}

}  // namespace ernstfall
