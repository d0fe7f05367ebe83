// promotion: DRBD calls a disconnected copy UpToDate, so that word alone proves nothing.
#include "harness/lint/promotion.h"

#include "harness/cluster/node_names.h"
#include "harness/core/lists.h"
#include "harness/lang/messages.h"

namespace ernstfall {
namespace {

class PromotionJudge {
 public:
  using Promotion = Situation::Promotion;

  PromotionJudge(const std::vector<DrbdFacts>& members, const std::string& old,
                 Situation& situation)
      : members_(members), old_(old), situation_(situation) {}

  void judge_old_primary(bool is_off) {
    const DrbdFacts* own = find_by(members_, &DrbdFacts::node, old_);
    const bool answers = own != nullptr && own->state;
    const bool is_seen = std::ranges::any_of(
        members_, [this](const DrbdFacts& one) { return role_seen_by(one, old_) == "Primary"; });
    if (is_off)
      add(is_seen ? Promotion::only_if : Promotion::safe,
          is_seen ? Msg::now_not_noticed : Msg::now_old_off);
    else if (is_seen || (answers && own->state->role == "Primary"))
      add(Promotion::unsafe, Msg::now_old_writes);
    else if (!answers)
      add(Promotion::only_if, Msg::now_old_may_write);
  }

  void judge_standby() {
    const DrbdFacts* standby = find_by(members_, &DrbdFacts::node, situation_.candidate);
    if (standby == nullptr || !standby->state)
      return add(Promotion::unsafe, Msg::now_standby_unknown);
    for (const auto& [number, volume] : standby->state->volumes) {
      if (volume.disk != "UpToDate" && volume.disk != "Consistent")
        return add(Promotion::unsafe, Msg::now_behind, volume.disk);
      if (volume.quorum == false) return add(Promotion::unsafe, Msg::now_no_quorum);
    }
    if (!role_seen_by(*standby, old_).empty()) return add(Promotion::safe, Msg::now_connected);
    if (standby->state->stands_alone()) return add(Promotion::unsafe, Msg::now_stands_alone);
    if (lost_it_first(*standby)) return add(Promotion::unsafe, Msg::now_lost_first);
    if (is_vouched_for(*standby)) return add(Promotion::safe, Msg::now_quorum_vouches);
    const auto& lost_s = standby->log.lost_primary_s;
    add(Promotion::only_if, Msg::now_current_until,
        lost_s ? Text(UtcValue{utc_of_log(*lost_s)}) : Text(Msg::now_unknown_time));
    if (!is_synchronous(*standby)) add(Promotion::only_if, Msg::now_asynchronous);
  }

 private:
  // Members notice the same death this far apart, at most, with DRBD's usual timeouts.
  static constexpr std::int64_t kSameLossSeconds = 30;

  void add(Promotion verdict, Msg reason, const Text& detail = {}) {
    const Text text(reason, {old_, situation_.candidate, inner(detail)});
    std::vector<Text>& reasons = situation_.reasons;
    if (!contains(reasons, text))
      reasons.insert(verdict > situation_.promotion ? reasons.begin() : reasons.end(), text);
    situation_.promotion = std::max(situation_.promotion, verdict);
  }

  bool lost_it_first(const DrbdFacts& standby) const {
    const auto& lost_s = standby.log.lost_primary_s;
    return lost_s && std::ranges::any_of(members_, [&](const DrbdFacts& one) {
             return one.node != old_ && one.log.lost_primary_s > *lost_s + kSameLossSeconds;
           });
  }

  static bool is_synchronous(const DrbdFacts& standby) {
    return standby.options && standby.options->values("protocol") == Argv{"C"};
  }

  // A Primary that goes on with the third member alone has the standby marked as Outdated.
  static bool is_vouched_for(const DrbdFacts& standby) {
    return is_synchronous(standby) && standby.state->up_to_date() && standby.members.size() > 2 &&
           std::ranges::any_of(standby.options->values("quorum"), [&](const std::string& option) {
             return is_drbd_quorum(option, standby.members.size());
           });
  }

  const std::vector<DrbdFacts>& members_;
  const std::string& old_;
  Situation& situation_;
};

}  // namespace

void judge_promotion(const LintFacts& facts, const std::vector<DrbdFacts>& members,
                     const std::string& old_primary, Situation& situation) {
  PromotionJudge judge(members, old_primary, situation);
  judge.judge_old_primary(contains(facts.switched_off, old_primary));
  judge.judge_standby();
}

std::string role_seen_by(const DrbdFacts& member, const std::string& peer) {
  if (!member.state) return {};
  for (const auto& [name, link] : member.state->connections)
    if (link.connection == "Connected" && drbd_peer(member.members, member.node, name) == peer)
      return link.peer_role;
  return {};
}

std::string utc_of_log(std::int64_t seconds) {
  return format_utc(std::chrono::system_clock::from_time_t(seconds));
}

}  // namespace ernstfall
