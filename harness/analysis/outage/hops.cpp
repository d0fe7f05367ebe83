// hops: from the Primary's volume up to the entry point, because each hop needs those below it.
#include <algorithm>

#include "harness/analysis/outage/parts.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {
namespace {

class HopWalk {
 public:
  HopWalk(const State& state, const Member& primary, Advice& advice)
      : state_(state), primary_(primary), node_(primary.node), advice_(advice) {}

  void walk() {
    if (const Member* const reached = reachable_instead(state_, primary_))
      return get_around_network(state_, primary_, *reached, advice_);
    if (!volume_is_broken() && !kubelet_is_broken() && !service_is_broken() && !entry_is_broken())
      admit_ignorance();
  }

 private:
  bool found(Case which, Msg reason, std::vector<TextValue> values) {
    advice_.which = which;
    advice_.reasons.emplace_back(reason, std::move(values));
    return true;
  }
  void offer(Msg title, Act act) { advice_.options.push_back({{title, {node_}}, {{act, node_}}}); }

  // Somebody has promoted this node, and users have not followed yet.
  bool is_half_moved() const {
    if (!state_.users_sent_to.empty()) return state_.users_sent_to != node_;
    return node_ != state_.preferred && primary_.volume == Volume::unmounted;
  }

  void offer_to_serve() {
    Option option{{Msg::now_do_serve, {node_}}};
    if (is_half_moved()) {
      option.title = {Msg::now_do_finish, {node_}};
      weigh_unseen_copies(state_, primary_, advice_, option);
      if (advice_.promotion == Promotion::safe) advice_.promotion = Promotion::not_needed;
      if (advice_.promotion != Promotion::not_needed) advice_.candidate = node_;
    }
    for (const Member* other : other_copies(state_, primary_))
      if (const DataAge age = age_of(*other, primary_);
          other->has_data() && !other->is_connected_to(primary_) &&
          (age == DataAge::newer || age == DataAge::diverged))
        option.may_lose = {Msg::now_hides_writes,
                           {other->node, inner(unshared_size(*other, primary_))}};
    release_others(state_, primary_, option.actions);
    if (primary_.waits_at_boot) option.actions.push_back({Act::end_boot_wait, node_});
    option.actions.push_back({Act::serve, node_});
    advice_.options.push_back(option);
  }

  bool volume_is_broken() {
    switch (primary_.volume) {
      case Volume::unmounted:
        found(Case::not_mounted, Msg::now_not_mounted, {node_});
        offer_to_serve();
        return true;
      case Volume::read_only:
        offer(Msg::now_do_remount, Act::remount);
        offer(Msg::now_do_repair_volume_if, Act::repair_volume);
        return found(Case::read_only, Msg::now_read_only, {node_});
      case Volume::failed:
        offer(Msg::now_do_repair_volume, Act::repair_volume);
        return found(Case::read_only, Msg::now_volume_failed, {node_});
      case Volume::full:
        advice_.options.push_back({{Msg::now_do_free_space, {node_}}, {{Act::free_space, node_}}});
        return found(Case::full, Msg::now_full, {node_});
      default:
        return false;
    }
  }

  bool kubelet_is_broken() {
    if (primary_.kubelet == Kubelet::stopped) {
      offer(Msg::now_do_start_kubelet, Act::start_kubelet);
      return found(Case::kubelet_stopped, Msg::now_kubelet_stopped, {node_});
    }
    if (primary_.kubelet != Kubelet::disk_pressure) return false;
    advice_.options.push_back(
        {{Msg::now_do_free_space, {node_}}, {{Act::free_space, node_, "/var"}}});
    return found(Case::full, Msg::now_disk_pressure, {node_});
  }

  bool service_keeps_dying(const DyingPart& part) {
    const CountValue restarts{static_cast<std::uint64_t>(part.restarts)};
    found(Case::service_dies, Msg::now_dying, {part.name, node_, restarts});
    if (!part.why.empty()) advice_.reasons.push_back({Msg::now_dying_because, {part.why}});
    offer(Msg::now_do_show_log, Act::show_log);
    if (!part.damaged_files.empty()) {
      advice_.reasons.push_back({Msg::now_zeroed_state, {CountValue{part.damaged_files.size()}}});
      advice_.options.push_back({{Msg::now_do_move_aside, {node_}},
                                 {{Act::move_aside, node_}, {Act::restart_service, node_}}});
    } else if (!primary_.stopped_parts.empty()) {
      // systemd gives up after a few tries, and the cause may be gone by now.
      offer(Msg::now_do_serve, Act::start_parts);
    } else {
      offer(Msg::now_do_restart_if, Act::restart_service);
    }
    return true;
  }

  bool service_is_broken() {
    if (state_.service_is_off_volume) {
      offer(Msg::now_do_restart, Act::restart_service);
      return found(Case::service_stopped, Msg::now_off_volume, {node_});
    }
    if (primary_.dying && !is_half_moved() && !primary_.waits_at_boot)
      return service_keeps_dying(*primary_.dying);
    if (primary_.service == Service::starting) {
      offer(Msg::now_do_show_pods, Act::show_pods);
      offer(Msg::now_do_restart_if, Act::serve);
      return found(Case::pod_not_ready, Msg::now_pod_not_ready, {node_});
    }
    if (primary_.service != Service::stopped) return false;
    if (primary_.stopped_parts.empty())
      found(Case::service_stopped, Msg::now_no_pod, {node_});
    else
      found(Case::service_stopped, Msg::now_parts_stopped,
            {join(primary_.stopped_parts, ", "), node_});
    if (primary_.stopped_parts.empty() || is_half_moved() || primary_.waits_at_boot)
      offer_to_serve();
    else
      offer(Msg::now_do_serve, Act::start_parts);
    return true;
  }

  bool entry_is_broken() {
    for (const StrandedPods& pods : state_.stranded) {
      advice_.options.push_back(
          {{Msg::now_do_replace_pods, {pods.name}}, {{Act::replace_pods, pods.node, pods.name}}});
      found(Case::pods_stranded, Msg::now_stranded, {pods.name, pods.node});
    }
    if (!state_.stranded.empty()) return true;
    if (is_half_moved()) {
      found(Case::wrong_backend, Msg::now_wrong_backend,
            {state_.entry, state_.users_sent_to, node_});
      offer_to_serve();
      return true;
    }
    // A firewall may drop the ping alone, so other causes stay open.
    if (primary_.is_reached_by_entry != false) return false;
    advice_.options.push_back(repair_link(state_.entry, node_));
    offer(Msg::now_do_restart_if, Act::restart_service);
    return found(Case::network, Msg::now_no_ping, {state_.entry, node_});
  }

  void admit_ignorance() {
    found(Case::unexplained, Msg::now_unexplained, {node_});
    std::vector<Action> former_primaries;
    release_others(state_, primary_, former_primaries);
    if (!former_primaries.empty()) return offer_to_serve();
    offer(Msg::now_do_send_users, Act::send_users);
    offer(Msg::now_do_restart_if, Act::restart_service);
  }

  const State& state_;
  const Member& primary_;
  const std::string& node_;
  Advice& advice_;
};

}  // namespace

void walk_hops(const State& state, const Member& primary, Advice& advice) {
  HopWalk(state, primary, advice).walk();
}

}  // namespace ernstfall::outage
