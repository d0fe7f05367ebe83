// round: undoes what is open, and leaves the rest to healing.cpp.
#include "harness/execution/run/recovery/round.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/inject/cluster_lock.h"
#include "harness/execution/inject/reboot_lock.h"
#include "harness/execution/inject/undo.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/http/engine.h"
#include "harness/foundation/lang/messages.h"
#include "probes/service_folder.h"

namespace ernstfall {
namespace {

using nlohmann::json;

constexpr Nanos kFilesRemovalMax = std::chrono::seconds(30);  // scaled; per location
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
  Round(Healing& healer, Journal& journal, OrderWatch* orders, bool is_alone)
      : healer_(healer), journal_(journal), orders_(orders), is_alone_(is_alone) {}

  void go() {
    read_state();
    const bool is_overdue = was_left_for_long();
    look_for_late_orders();
    read_state();
    if (state_.has_open_undo() && is_overdue) tell_if_cut_off(Msg::end_run_died);
    undo_faults();
    if (healer_.report.clean() && needs_aftercare(state_))
      finish_recovery(healer_, state_, journal_);
    else if (!healer_.report.clean() && users_are_cut_off(healer_.nodes, state_, healer_.stop))
      look_after_users(healer_, state_, journal_);
    // A run that was only paused still has to read its files back, or it would count them as lost.
    if (!is_alone_) return;
    if (state_.files_left) remove_files();
    if (!state_.lock_owner.empty()) give_locks_back();
  }

 private:
  void read_state() {
    state_ = journal_.state();
    if (state_.damaged_lines.empty()) return;
    if (state_.run_id.empty()) state_.run_id = journal_.run_folder().filename();
    if (!state_.service.uploads) state_.service.health = cluster_.has_web_service();
  }

  bool was_left_for_long() const {
    const std::optional<double> last_s = parse_utc(state_.last_at);
    return last_s && static_cast<double>(unix_now_s()) - *last_s > kLongSilenceS;
  }

  void tell_if_cut_off(const Text& why) {
    if (healer_.options.tell && users_are_cut_off(healer_.nodes, state_, healer_.stop))
      raise_emergency(journal_, healer_.options.tell, why);
  }

  void look_for_late_orders() {
    if (orders_ == nullptr) return;
    orders_->look(healer_.stop);
    // The keeper leaves a watch open, so that the next nightly run looks once more.
    if (healer_.options.by == Healer::keeper || healer_.stop.stop_requested()) return;
    for (const UndoEntry& entry : journal_.state().undos) {
      if (!entry.watch) continue;
      const bool is_over = unix_now_s() > entry.watch->until_s;
      if (is_over || !healer_.options.accept.empty()) orders_->end(entry);
      if (!is_over && !healer_.options.accept.empty())
        healer_.done("accepted: no order to switch off is awaited for " + entry.node);
    }
  }

  // Power comes first, because users and other undos wait for it, and then the newest.
  void undo_faults() {
    const bool sweeps = may_hide_a_fault(state_);
    std::reverse(state_.undos.begin(), state_.undos.end());
    std::stable_partition(state_.undos.begin(), state_.undos.end(),
                          std::mem_fn(&UndoEntry::switches_on));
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

  void wait_while_kept(const UndoEntry& entry) const {
    const Nanos left =
        std::chrono::seconds(std::min(entry.kept.until_s - unix_now_s(), entry.kept.at_most_s));
    if (left <= Nanos()) return;
    healer_.say(fmt::format("{} may still be reset, so its users wait for {} more", entry.node,
                            format_roughly(left)));
    sleep_until(Deadline::after(left), healer_.stop);
  }

  void undo(const UndoEntry& entry) {
    wait_while_kept(entry);
    const Nanos at_most = cluster_.scaled(healer_.options.node_back_max);
    healer_.say(fmt::format("undoing {}; a node that does not answer is waited for, {} at most",
                            entry.what, format_duration(at_most)));
    healer_.note(journal_, Record::undoing, {{"id", entry.id}});
    Executor executor(healer_.nodes);
    const auto undone =
        carry_out_undo(executor, entry, Deadline::after(at_most), healer_.stop,
                       {.done = [this](std::string_view text) { healer_.done(std::string(text)); },
                        .waits = healer_.options.say,
                        .overdue = [this](const Text& why) { tell_if_cut_off(why); }});
    if (!undone) {
      journal_.leave_open(entry, Open::failed, to_string(undone.error()));
      healer_.problem(entry.what + ": " + to_string(undone.error()));
      if (!entry.has_dead_man) without_power_.insert(entry.node);
      return;
    }
    healer_.note(journal_, Record::clean,
                 clean_record(entry.id, undone->seen.english(), undone->watch));
    healer_.care = {};  // what was in vain beside this fault may help now
    // The flushing has to begin before the next undo lets the users in.
    if (undone->watch && orders_ != nullptr) orders_->look(healer_.stop);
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
    if (all) healer_.note(journal_, Record::files_removed, json::object());
  }

  void give_locks_back() {
    ClusterLock(healer_.nodes, state_.lock_owner).release();
    if (state_.reboots_locked)
      if (const Status back = RebootLock(healer_.nodes, state_.lock_owner).release(healer_.stop);
          !back)
        healer_.say("kured's lock is not given back, and runs out: " + to_string(back.error()));
    healer_.note(journal_, Record::lock_released, json::object());
  }

  Healing& healer_;
  Journal& journal_;
  OrderWatch* const orders_;
  const bool is_alone_;
  JournalState state_;
  std::set<std::string> without_power_;  // waiting for them would only delay the next round
  const Cluster& cluster_ = healer_.nodes.cluster();
};

}  // namespace

void take_round(Healing& healer, Journal& journal, OrderWatch* orders, bool is_alone) {
  Round(healer, journal, orders, is_alone).go();
}

}  // namespace ernstfall
