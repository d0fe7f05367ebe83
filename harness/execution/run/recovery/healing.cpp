// healing: what follows the undo of a run's faults, in the order in which the run would have done it.
#include "harness/execution/run/recovery/healing.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/service_care.h"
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

class Aftercare {
 public:
  Aftercare(Healing& healer, const std::filesystem::path& folder, JournalState& state,
            Journal& journal)
      : healer_(healer), folder_(folder), state_(state), journal_(journal) {}

  void go() {
    // Open from here on, so that a `heal` that is killed leaves the rest to the next one.
    if (!is_open(kResidueUndoId))
      (void)journal_.record("undo-planned", undo_to_json(residue_undo()));
    const bool back = wait_for_replicas() && go_back();
    if (!cared_ || back) serve_users();
    if (back) compare();
  }

 private:
  bool is_open(int id) const {
    const UndoEntry* entry = find_by(state_.undos, &UndoEntry::id, id);
    return entry != nullptr && !entry->clean;
  }

  StepReport step_report(const std::string& label) {
    return [this, label](const RemoteAction& step, std::string_view state, const std::string&) {
      if (state == "done") healer_.done(label + describe(Action(step)));
    };
  }

  bool wait_for_replicas() {
    RedundancyWait wait;
    if (footprint_.disturbs()) wait.add_other_resources(state_.before());
    wait.during_long_resync = [this] {
      if (!cared_) serve_users();
      return healer_.report.clean() && healer_.options.may_wait();
    };
    const Redundancy redundancy = healer_.wait_for_redundancy(wait);
    if (redundancy.trouble.empty()) return true;
    (void)journal_.leave_open(residue_undo(), redundancy.trouble, redundancy.pending);
    if (const UndoEntry* failback = state_.open(UndoEntry::Stage::restore))
      (void)journal_.leave_open(*failback, Msg::end_way_back_waits, redundancy.pending);
    return false;
  }

  bool go_back() {
    if (state_.open(UndoEntry::Stage::restore) == nullptr) return true;
    healer_.say("running the failback");
    const Status back =
        take_failback(healer_.nodes, folder_, journal_, cluster_.scaled(kServiceBackMax),
                      step_report(""), healer_.stop);
    care_.allow_another_repair();
    cared_ = false;
    if (!back) healer_.problem("the failback: " + to_string(back.error()));
    return back && healer_.wait_for_redundancy().trouble.empty();
  }

  void serve_users() {
    cared_ = true;
    if (!state_.service.health && !state_.service.uploads) return;
    if (state_.service.uploads && !std::exchange(state_.files_left, true))
      (void)journal_.record("files-planned", json::object());
    // After an emergency the service has had its time already.
    const Deadline left_alone =
        Deadline::after(is_open(kServiceUndoId) ? care_.grace() / 4 : care_.grace());
    const Text trouble = care_.ensure_served(left_alone, healer_.stop);
    if (trouble.empty()) {
      healer_.done("users are served");
      if (is_open(kServiceUndoId)) healer_.mark_clean(service_undo(), journal_);
    } else if (healer_.stop.stop_requested()) {
      healer_.problem("stopped before users were seen to be served");
    } else if (hides_the_service(trouble)) {
      healer_.problem(trouble.english());
    } else {
      (void)journal_.leave_open(service_undo(), trouble, false);
      healer_.problem("EMERGENCY: users are not served: " + trouble.english());
    }
  }

  // A node that was not seen is no known difference, and our own marks are ours to remove.
  static bool can_be_accepted(const StateDifference& difference) {
    return !difference.ours || (!difference.section.empty() && difference.section != "marks");
  }

  void compare() {
    const json before = state_.before();
    if (before.empty() && !state_.initial_state.empty())
      return healer_.problem("the journal's initial state cannot be read");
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
      (void)journal_.leave_open(residue_undo(), join(ours, "; "), false);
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
        "accepted", {{"reason", healer_.options.accept}, {"differences", differences}});
    if (!recorded) return healer_.problem(to_string(recorded.error()));
    for (const std::string& text : differences) healer_.done("accepted: " + text);
  }

  Healing& healer_;
  const std::filesystem::path& folder_;
  JournalState& state_;
  Journal& journal_;
  const Cluster& cluster_ = healer_.nodes.cluster();
  const Footprint footprint_{cluster_, state_.undos};
  ServiceCare care_{
      healer_.nodes,           journal_,           state_, cluster_.scaled(kServiceBackMax),
      step_report("repair: "), healer_.options.say};
  bool cared_ = false;
};

}  // namespace

bool Healing::mark_clean(const UndoEntry& entry, Journal& journal) {
  const auto status = journal.record("clean", {{"id", entry.id}, {"healed_by", options.by}});
  if (!status) problem(to_string(status.error()));
  return status.has_value();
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

void finish_recovery(Healing& healer, const std::filesystem::path& run_folder, JournalState& state,
                     Journal& journal) {
  Aftercare(healer, run_folder, state, journal).go();
}

}  // namespace ernstfall
