// unseen: what a copy that cannot be examined may hold. DRBD calls a disconnected copy UpToDate, so
// that word alone proves nothing.
#include <algorithm>

#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {
namespace {

// A Primary that goes on with the third member alone has the standby marked as Outdated. Each node
// has its own options, so every member that answers must agree.
bool quorum_vouches(const State& state, const Member& candidate) {
  return state.members.size() > 2 && candidate.has_quorum && candidate.is_synchronous &&
         std::ranges::all_of(state.members, [](const Member& member) {
           return !member.is_up() || (member.uses_quorum && member.disk != Disk::inconsistent);
         });
}

class Unseen {
 public:
  Unseen(const State& state, const Member& candidate, Advice& advice, Option& option)
      : state_(state), candidate_(candidate), advice_(advice), option_(option) {}

  void weigh(const Member& copy) {
    if (state_.may_write_unseen(copy)) {
      const bool is_seen = state_.sighting_of(copy) != nullptr;
      say(Promotion::only_if, is_seen ? Msg::now_hangs : Msg::now_may_write, copy);
      option_.actions.push_back({Act::switch_off, copy.node});
    } else if (copy.presence == Presence::off) {
      say(Promotion::safe, Msg::now_cannot_write, copy);
    }
    if (is_current_by_connection(copy)) return say(Promotion::safe, Msg::now_connected, copy);
    weigh_data(copy);
  }

 private:
  void say(Promotion verdict, Msg reason, const Member& copy) {
    advice_.reasons.push_back({reason, {copy.node, candidate_.node}});
    advice_.promotion = std::max(advice_.promotion, verdict);
  }

  // A Secondary without a disk knows nothing of what that disk holds.
  bool is_current_by_connection(const Member& copy) const {
    if (!candidate_.is_connected_to(copy) || candidate_.disk != Disk::up_to_date) return false;
    const Link& link = *candidate_.link_to(copy);
    return link.peer_disk != Disk::diskless || link.peer_is_primary;
  }

  void weigh_data(const Member& copy) {
    if (candidate_.disk != Disk::up_to_date) {
      const bool is_whole = candidate_.has_data();
      say(Promotion::unsafe,
          !is_whole                           ? Msg::now_half_synced
          : candidate_.disk == Disk::outdated ? Msg::now_outdated
                                              : Msg::now_consistent,
          copy);
      return risk({is_whole ? Msg::now_loses_unknown : Msg::now_loses_anything,
                   {copy.node, candidate_.node}});
    }
    const Link* const link = candidate_.link_to(copy);
    const bool is_vouched_for = quorum_vouches(state_, candidate_) && copy.is_away();
    if (is_vouched_for)
      say(Promotion::safe, Msg::now_quorum_vouches, copy);
    else if (candidate_.has_quorum)
      say(Promotion::only_if, Msg::now_nothing_vouches, copy);
    else
      say(Promotion::unsafe, Msg::now_needs_force, copy);
    const auto lost_s = link != nullptr ? link->lost_s : std::nullopt;
    const Text since = lost_s ? Text(Msg::now_since_about, {format_utc_to_second(*lost_s)})
                              : Text(Msg::now_since_parted);
    risk({is_vouched_for ? Msg::now_condition : Msg::now_loses_since,
          {copy.node, candidate_.node, inner(since)}},
         candidate_.is_synchronous ? lost_s : std::nullopt);
    if (!candidate_.is_synchronous)
      option_.may_lose = sentences(option_.may_lose, Msg::now_asynchronous);
  }

  void risk(const Text& loss, std::optional<std::int64_t> after_s = {}) {
    option_.loses_after_s =
        option_.may_lose.empty() ? after_s : std::min(option_.loses_after_s, after_s);
    option_.may_lose = sentences(option_.may_lose, loss);
  }

  static std::string format_utc_to_second(std::int64_t seconds) {
    constexpr std::size_t kToTheSecond = 19;
    const std::string utc = format_utc(std::chrono::system_clock::from_time_t(seconds));
    return replace_all(utc.substr(0, kToTheSecond), "T", " ") + " UTC";
  }

  const State& state_;
  const Member& candidate_;
  Advice& advice_;
  Option& option_;
};

}  // namespace

void weigh_unseen_copies(const State& state, const Member& candidate, Advice& advice,
                         Option& option) {
  Unseen unseen(state, candidate, advice, option);
  for (const Member* copy : other_copies(state, candidate))
    if (!copy->is_up() || copy->disk <= Disk::diskless ||
        (!copy->has_data() && !candidate.has_data()))
      unseen.weigh(*copy);
}

}  // namespace ernstfall::outage
