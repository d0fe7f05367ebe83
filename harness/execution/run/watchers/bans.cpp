// bans: asks from the nodes while the probes fail, because a ban may end before the run does.
#include "harness/execution/run/watchers/bans.h"

#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

// All scaled. The pause doubles, so that the nodes do not earn a ban of their own.
constexpr Nanos kFailingBeforeSecondLook = std::chrono::seconds(3);
constexpr Nanos kFirstSecondLookPause = std::chrono::seconds(10);
constexpr Nanos kLongestSecondLookPause = std::chrono::minutes(5);

// A fault may cut off users and spare the nodes, but it does not answer with 403.
bool may_be_banned(const RunContext& run) {
  constexpr int kForbidden = 403;
  const TimeNs before = run.clock.now() - run.cluster.scaled(kFailingBeforeSecondLook).count();
  return std::ranges::any_of(run.board->views(), [&](const SourceView& view) {
    return view.is_service() && !view.is_login_provider() && view.bad_since &&
           *view.bad_since < before && (!run.holds_faults || view.last_code == kForbidden);
  });
}

}  // namespace

void record_turned_away(RunContext& run, const Sight& here) {
  run.event(kinds::kTurnedAway, {{"status", here.status}});
}

void watch_for_bans(RunContext& run, const std::stop_token& stop) {
  const UserNeeds page{.health = true, .timeout = patient_timeout(run.cluster)};
  Nanos pause = kFirstSecondLookPause;
  while (sleep_until(Deadline::after(std::chrono::seconds(1)), stop)) {
    if (!may_be_banned(run)) {
      pause = kFirstSecondLookPause;
      continue;
    }
    const bool held_faults = run.holds_faults;
    const UsersSeen seen = look_at_users(run.nodes, page, LookWhen::before_fault, stop);
    const bool is_undisturbed = !held_faults && !run.holds_faults;
    if (seen.is_turned_away() && (is_undisturbed || seen.here.status > 0))
      record_turned_away(run, seen.here);
    if (seen.users.reason == UsersReason::nobody_answers) run.has_lost_link = true;
    sleep_until(run.within(std::exchange(pause, std::min(2 * pause, kLongestSecondLookPause))),
                stop);
  }
}

}  // namespace ernstfall
