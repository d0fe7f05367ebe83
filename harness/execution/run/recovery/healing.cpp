// healing: what follows the undo of a run's faults, in the order in which the run would have done it.
#include "harness/execution/run/recovery/healing.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {
namespace {

using nlohmann::json;

// All scaled.
constexpr Nanos kRedundancyMax = std::chrono::minutes(10);  // without progress
constexpr Nanos kServiceBackMax = std::chrono::minutes(3);
constexpr Nanos kSameStateMax = std::chrono::minutes(3);
constexpr Nanos kAskUsersEvery = std::chrono::seconds(20);  // while the replicas are waited for

class Aftercare {
 public:
  Aftercare(Healing& healer, JournalState& state, Journal& journal)
      : healer_(healer), state_(state), journal_(journal) {}

  void go() {
    // Open from here on, so that a `heal` that is killed leaves the rest to the next one.
    if (state_.open(kResidueUndoId) == nullptr)
      healer_.note(journal_, Record::undo_planned, undo_to_json(residue_undo()));
    const bool back = wait_for_replicas() && go_back();
    if (!cared_ || back) serve_users(left_alone());
    // The care may have had to move the service, and the next round brings it home.
    if (back && journal_.state().open(kRunbookUndoId) != nullptr)
      healer_.problem("the service has yet to be moved back");
    else if (back)
      compare();
  }

  void serve_users(Nanos left_alone) {
    cared_ = true;
    if (state_.service.uploads && !std::exchange(state_.files_left, true))
      journal_.note(Record::files_planned);
    const UsersOutcome outcome = care_.ensure_served(Deadline::after(left_alone), healer_.stop);
    next_look_ = Deadline::after(cluster_.scaled(kAskUsersEvery));
    healer_.awaits_return = outcome.aid.may_pass;
    if (!outcome.users.are_served() && healer_.stop.stop_requested())
      return healer_.problem("stopped before users were seen to be served");
    settle_with_users(healer_.nodes, journal_, healer_.options.tell, outcome);
    if (outcome.users.are_harmed())
      healer_.problem("EMERGENCY: users are not served: " + outcome.text().english());
    else if (!outcome.users.are_served())
      healer_.problem(outcome.text().english());
    else if (state_.service.health || state_.service.uploads)
      healer_.done(clauses("users are served", outcome.text()).english());
  }

 private:
  // After an emergency the service has had its time already.
  Nanos left_alone() const {
    return state_.open(kServiceUndoId) != nullptr ? care_.grace() / 4 : care_.grace();
  }

  // Users may be cut off at any moment of a long wait, and do not need every replica.
  bool are_users_served_meanwhile() {
    if (cared_ && next_look_.expired()) {
      next_look_ = Deadline::after(cluster_.scaled(kAskUsersEvery));
      cared_ = !users_are_cut_off(healer_.nodes, state_, healer_.stop);
    }
    if (!cared_) serve_users(left_alone());
    return healer_.report.clean();
  }

  StepReport step_report(const std::string& label) {
    return [this, label](const RemoteAction& step, std::string_view state, const std::string&) {
      if (state == "done") healer_.done(label + describe(Action(step)));
    };
  }

  bool wait_for_replicas() {
    RedundancyWait wait;
    if (footprint_.disturbs()) wait.add_other_resources(state_.before());
    wait.while_stuck = [this] { return are_users_served_meanwhile(); };
    wait.during_long_resync = [this] { return are_users_served_meanwhile() && healer_.may_wait(); };
    const Redundancy redundancy = healer_.wait_for_redundancy(wait);
    if (redundancy.trouble.empty()) return true;
    journal_.leave_open(residue_undo(), redundancy.state(), redundancy.trouble);
    const JournalState now = journal_.state();
    if (const UndoEntry* failback = now.open(UndoEntry::Stage::restore);
        failback != nullptr && failback->state != Open::failed)
      journal_.leave_open(*failback, redundancy.state(), Msg::end_way_back_waits);
    return false;
  }

  // A failback cuts users off, so nobody begins one unasked that has failed or is out of its hours.
  bool may_go_back(const UndoEntry& failback) {
    const HealOptions& options = healer_.options;
    if (options.by == Healer::heal && !healer_.is_repeating) return true;
    const bool has_failed = failback.state == Open::failed;
    if (!has_failed && (failback.state == Open::begun || healer_.may_wait())) return true;
    if (users_are_cut_off(healer_.nodes, state_, healer_.stop) &&
        (has_tries_left(failback) || options.by == Healer::heal))
      return true;
    const Text why = has_failed ? failback.problem : Msg::end_way_back_out_of_hours;
    if (!has_failed) {
      journal_.leave_open(failback, Open::waits_for_hours, why);
      journal_.leave_open(residue_undo(), Open::waits_for_hours, Msg::end_not_compared);
    }
    healer_.problem("the failback: " + why.english());
    return false;
  }

  bool go_back() {
    const JournalState now = journal_.state();
    const UndoEntry* failback = now.open(UndoEntry::Stage::restore);
    if (failback == nullptr) return true;
    if (!may_go_back(*failback)) return false;
    healer_.say("running the failback");
    const Status back = take_failback(healer_.nodes, journal_, cluster_.scaled(kServiceBackMax),
                                      step_report(""), healer_.stop);
    healer_.care = {};  // the service has moved, and may need another repair
    cared_ = false;
    if (!back) healer_.problem("the failback: " + to_string(back.error()));
    return back && healer_.wait_for_redundancy().trouble.empty();
  }

  // A node that was not seen is no known difference, and our own marks are ours to remove.
  static bool can_be_accepted(const StateDifference& difference) {
    return !difference.ours || (!difference.section.empty() && difference.section != "marks");
  }

  void compare() {
    const json before = state_.before();
    if (before.empty() && (!state_.initial_state.empty() || !state_.damaged_lines.empty())) {
      healer_.done("not compared: the journal's record of the state before the run is damaged");
      if (healer_.report.clean()) healer_.mark_clean(residue_undo(), journal_);
      return;
    }
    healer_.say("comparing with the state before the run");
    const std::string& reason = healer_.options.accept;
    const bool waits = reason.empty() && healer_.report.clean();
    const std::vector<StateDifference> differences =
        wait_until_same(healer_.nodes, before, footprint_,
                        Deadline::after(waits ? cluster_.scaled(kSameStateMax) : Nanos()),
                        healer_.stop, healer_.options.say);
    std::vector<std::string> ours;
    for (const StateDifference& one : differences)
      (one.ours ? ours : healer_.report.notes).push_back(one.text());
    const bool acceptable =
        healer_.report.clean() && std::ranges::all_of(differences, can_be_accepted);
    if (!ours.empty() && (reason.empty() || !acceptable)) {
      healer_.report.may_be_accepted = acceptable;
      for (const std::string& text : ours) healer_.problem("not as before the run: " + text);
      journal_.leave_open(residue_undo(), Open::failed, join(ours, "; "));
      return;
    }
    if (!ours.empty()) accept(ours);
    if (!healer_.report.clean()) return;
    if (ours.empty())
      healer_.done(differences.empty() ? "every node is as it was before the run"
                                       : "the run has left nothing on any node");
    healer_.mark_clean(residue_undo(), journal_);
    // Earlier releases gave it other ids.
    for (const UndoEntry& entry : state_.undos)
      if (!entry.clean && entry.stage == UndoEntry::Stage::residue && entry.id < kServiceUndoId)
        healer_.mark_clean(entry, journal_);
  }

  void accept(const std::vector<std::string>& differences) {
    const Status recorded = journal_.record(
        Record::accepted, {{"reason", healer_.options.accept}, {"differences", differences}});
    if (!recorded) return healer_.problem(to_string(recorded.error()));
    for (const std::string& text : differences) healer_.done("accepted: " + text);
  }

  Healing& healer_;
  JournalState& state_;
  Journal& journal_;
  const Cluster& cluster_ = healer_.nodes.cluster();
  const Footprint footprint_{cluster_, state_.undos};
  ServiceCare care_{healer_.nodes,
                    journal_,
                    state_,
                    cluster_.scaled(kServiceBackMax),
                    {step_report("repair: "), healer_.options.say, healer_.options.advise},
                    healer_.care};
  Deadline next_look_ = Deadline::after({});
  bool cared_ = false;
};

}  // namespace

bool Healing::may_wait() const {
  if (options.by == Healer::heal) return true;
  if (options.by == Healer::run) return !stop.stop_requested();
  return check_window_now(options.todays_cluster ? *options.todays_cluster : nodes.cluster())
      .has_value();
}

void Healing::note(Journal& journal, Record kind, json fields) const {
  fields["healed_by"] = name_of(options.by);
  journal.note(kind, fields);
}

void Healing::mark_clean(const UndoEntry& entry, Journal& journal) const {
  note(journal, Record::clean, {{"id", entry.id}});
}

Redundancy Healing::wait_for_redundancy(RedundancyWait wait) {
  say("waiting until the data is on every replica again");
  wait.patience = nodes.cluster().scaled(kRedundancyMax);
  wait.resync_max = kUsualResyncMax;
  wait.say = options.say;
  Redundancy redundancy = wait_until_redundant(nodes, wait, stop);
  if (redundancy.trouble.empty())
    done("redundancy restored");
  else
    problem("redundancy is not restored: " + redundancy.trouble.english());
  return redundancy;
}

void finish_recovery(Healing& healer, JournalState& state, Journal& journal) {
  Aftercare(healer, state, journal).go();
}

void look_after_users(Healing& healer, JournalState& state, Journal& journal) {
  Aftercare(healer, state, journal).serve_users({});
}

}  // namespace ernstfall
