// drbd_steps: what DRBD noticed, who was promoted, when every copy was whole again.
#include <algorithm>

#include "harness/analysis/run/recovery/settings.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

bool is_victim(const RunFacts& facts, const std::string& node) {
  return contains(facts.faults, &FaultFacts::node, node);
}

// Bounds a line's time: after the last poll showing the old state was sent, before the line
// arrived, and within the node's clock bounds.
template <typename Shows>
Milestone bounded(const RecoveryInput& input, const DrbdNodeTimeline& node,
                  const DrbdObservation& now, TimeNs not_before, const Shows& shows) {
  Milestone milestone;
  milestone.node = node.node;
  milestone.at = milestone.upper = now.at;
  milestone.lower = std::min(not_before, now.at);
  for (const DrbdObservation& poll : node.polls) {
    if (poll.at > now.at) break;
    const auto asked =
        poll.event == nullptr ? std::nullopt : input.whole.times.poll_asked(*poll.event);
    if (asked && !shows(poll.state)) milestone.lower = std::max(milestone.lower, *asked);
  }
  milestone.lower = std::min(milestone.lower, milestone.upper);
  if (now.poll || now.event == nullptr) return milestone;
  const std::string_view line = now.event->text;
  const auto stamp = parse_drbd_stamp(line.substr(0, line.find(' ')));
  if (!stamp) return milestone;
  const auto placed = input.whole.times.place(node.node, *stamp, milestone.lower, milestone.upper);
  // A stamp that fits nowhere says only that the clock is not understood: the arrival stands.
  if (!placed) return milestone;
  milestone.lower = placed->lower;
  milestone.at = milestone.upper = placed->upper;
  return milestone;
}

// A node that has just booted is heard late, but a connected peer sees its promotion at once.
std::optional<Milestone> promotion_seen_by_peer(const RecoveryInput& input, const std::string& node,
                                                const RunPart& unheard) {
  for (const DrbdNodeTimeline& peer : input.drbd.nodes) {
    const auto shows = [&](const DrbdNodeState& state, std::string_view role) {
      return std::ranges::any_of(state.connections, [&](const auto& one) {
        return one.second.peer_role == role && input.cluster.drbd &&
               peer_node(*input.cluster.drbd, peer.node, one.first) == node;
      });
    };
    const auto shows_primary = [&](const DrbdNodeState& state) { return shows(state, "Primary"); };
    for (std::size_t i = 1; i < peer.stream.size(); ++i) {
      const DrbdObservation& now = peer.stream[i];
      if (!unheard.has(now.at) || !now.follows_previous || !shows_primary(now.state) ||
          !shows(peer.stream[i - 1].state, "Secondary"))
        continue;
      Milestone milestone = bounded(input, peer, now, unheard.from, shows_primary);
      milestone.node = node;
      milestone.proof = {Msg::proof_peer_primary, {peer.source, node}};
      return milestone;
    }
  }
  return std::nullopt;
}

std::optional<Milestone> promotion_between(const StepSearch& search, const DrbdNodeTimeline& node,
                                           const DrbdObservation& before,
                                           const DrbdObservation& now) {
  const auto is_primary = [](const DrbdNodeState& state) { return state.role == "Primary"; };
  if (!is_primary(now.state) || now.at <= search.effect) return std::nullopt;
  if (!now.follows_previous)
    if (auto seen = promotion_seen_by_peer(search.run, node.node,
                                           {std::max(before.at, search.effect), now.at}))
      return seen;
  if (is_primary(before.state)) return std::nullopt;
  Milestone milestone = bounded(search.run, node, now, search.effect, is_primary);
  // A newly opened stream stamps the state that it lists, and not the change that led to it.
  if (!now.follows_previous)
    milestone.lower = std::min(milestone.lower, std::max(before.at, search.effect));
  milestone.proof = {Msg::proof_role_primary, {node.source}};
  return milestone;
}

// The last promotion before users were served again, for the volume may have moved twice by then;
// without one, the first after the effect.
FoundStep promoted_by_drbd(const StepSearch& search) {
  const RecoveryInput& input = search.run;
  if (!input.cluster.drbd) return {std::nullopt, Msg::gap_no_drbd};
  std::vector<Milestone> promotions;
  for (const DrbdNodeTimeline& node : input.drbd.nodes)
    for (std::size_t i = 1; i < node.stream.size(); ++i)
      if (auto milestone = promotion_between(search, node, node.stream[i - 1], node.stream[i])) {
        milestone->step = &step::kPromoted;
        promotions.push_back(std::move(*milestone));
      }
  if (promotions.empty()) return {std::nullopt, Msg::gap_no_primary};
  std::ranges::sort(promotions, {}, &Milestone::at);
  while (promotions.size() > 1 && promotions.back().at > search.answered_at().value_or(0))
    promotions.pop_back();
  return {promotions.back()};
}

bool is_lost(const DrbdConnection& connection) {
  return !connection.connection.empty() && connection.connection != "Connected";
}

bool leads_to_a_copy(const DrbdConnection& connection) {
  return std::ranges::any_of(connection.volumes,
                             [](const auto& one) { return one.second.peer_disk != "Diskless"; });
}

// The node's first loss of a peer with a copy, for which writes wait; without one, of any peer.
std::optional<Milestone> notice_of(const StepSearch& search, const DrbdNodeTimeline& node) {
  std::optional<Milestone> first;
  for (std::size_t i = 1; i < node.stream.size(); ++i) {
    const DrbdObservation& now = node.stream[i];
    if (now.at < search.effect) continue;
    for (const auto& entry : node.stream[i - 1].state.connections) {
      const auto shows = [&name = entry.first](const DrbdNodeState& state) {
        return state.connections.contains(name) && is_lost(state.connections.at(name));
      };
      if (is_lost(entry.second) || !shows(now.state)) continue;
      Milestone milestone = bounded(search.run, node, now, search.effect, shows);
      milestone.step = &step::kDrbd;
      milestone.proof = {Msg::proof_connection,
                         {node.source, now.state.connections.at(entry.first).connection}};
      if (leads_to_a_copy(entry.second)) return milestone;
      if (!first) first = milestone;
    }
  }
  return first;
}

const DrbdNodeState* state_before(const DrbdNodeTimeline& node, TimeNs at) {
  const auto next = std::ranges::lower_bound(node.stream, at, {}, &DrbdObservation::at);
  return next == node.stream.begin() ? nullptr : &std::prev(next)->state;
}

// Users wait for the node that serves them next: the one that takes over, or else the Primary. If
// that says nothing, a standby's moment stands in.
FoundStep noticed_by_drbd(const StepSearch& search) {
  const RecoveryInput& input = search.run;
  if (!input.cluster.drbd) return {std::nullopt, Msg::gap_no_drbd};
  const bool heard = std::ranges::any_of(
      input.drbd.nodes, [](const DrbdNodeTimeline& node) { return !node.stream.empty(); });
  if (!heard) return {std::nullopt, Msg::gap_not_listened};
  const std::optional<Milestone> promoted = promoted_by_drbd(search).milestone;
  const bool takes_over = promoted && promoted->at <= search.answered_at().value_or(kForever);
  const auto rank = [&](const Milestone& notice) {
    const DrbdNodeState* was = state_before(*input.drbd.find(notice.node), search.effect);
    return std::tuple(takes_over && promoted->node == notice.node,
                      was != nullptr && was->role == "Primary" &&
                          notice.at <= search.answered_at().value_or(kForever),
                      !is_victim(input.facts, notice.node),
                      was != nullptr && !was->diskless_on_purpose(), -notice.at);
  };
  std::optional<Milestone> chosen;
  for (const DrbdNodeTimeline& node : input.drbd.nodes) {
    const auto restarts = [&node](const FaultFacts& fault) {
      return fault.node == node.node && loses_memory(fault.node_fate);
    };
    if (std::ranges::any_of(input.facts.faults, restarts)) continue;
    const std::optional<Milestone> notice = notice_of(search, node);
    if (notice && (!chosen || rank(*notice) > rank(*chosen))) chosen = notice;
  }
  return {chosen, chosen ? Text() : Msg::gap_stayed_connected};
}

// With both DRBD and Kubernetes, the later of the two counts.
FoundStep redundancy_restored(const StepSearch& search) {
  const Cluster& cluster = search.run.cluster;
  const bool in_pods = cluster.serves_from_pods();
  if (!cluster.drbd && !in_pods) return {std::nullopt, Msg::gap_no_drbd};
  if (!in_pods) return replicas_whole_again(search);
  FoundStep nodes = nodes_ready_again(search);
  if (nodes.milestone) nodes.milestone->governed_by = Msg::gov_node_ready;
  if (!cluster.drbd) return nodes;
  FoundStep replicas = replicas_whole_again(search);
  const auto kept = [](const FoundStep& one) {
    return !one.milestone && one.gap.id == Msg::gap_redundancy_kept;
  };
  if (kept(nodes)) return replicas;
  if (kept(replicas) || !nodes.milestone) return nodes;
  if (!replicas.milestone) return replicas;
  return replicas.milestone->at > nodes.milestone->at ? replicas : nodes;
}

}  // namespace

// The runner only polls; DRBD's own lines give the actual time.
FoundStep replicas_whole_again(const StepSearch& search) {
  const RecoveryInput& input = search.run;
  const TimeNs effect = search.effect;
  if (!input.facts.redundancy_at) return {std::nullopt, Msg::gap_not_seen_before_end};
  const auto was_kept = [&](TimeNs until) {
    return redundancy_was_kept(input.drbd, input.cluster, effect, until);
  };
  // A copy may also drop out after the runner's look, which then says nothing about its return.
  if (was_kept(*input.facts.redundancy_at))
    return {std::nullopt, was_kept(input.facts.judged_until().value_or(*input.facts.redundancy_at))
                              ? Msg::gap_redundancy_kept
                              : Msg::gap_not_seen_before_end};
  Milestone milestone;
  milestone.step = &step::kRedundant;
  milestone.proof = Msg::proof_redundant;
  milestone.at = milestone.upper = *input.facts.redundancy_at;
  milestone.lower = std::min(effect, milestone.at);
  for (const DrbdNodeTimeline& node : input.drbd.nodes) {
    const DrbdObservation* before = nullptr;
    for (const DrbdObservation& now : node.stream) {
      if (now.at > milestone.at) break;
      // Not before this line was made, or, when it says nothing of it yet, not before that.
      const bool was_whole = before == nullptr || before->state.fully_redundant();
      const bool whole = now.state.fully_redundant();
      if (!now.poll && !(was_whole && whole) && before != nullptr) {
        const auto shows = [whole](const DrbdNodeState& state) {
          return state.fully_redundant() == whole;
        };
        const TimeNs since = bounded(input, node, now, before->at, shows).lower;
        milestone.lower = std::max(milestone.lower, std::min(since, milestone.at));
      }
      before = &now;
    }
  }
  return {milestone};
}

const StepType step::kDrbd{
    .name = "noticed by DRBD",
    .words = Msg::step_drbd,
    .waited_for = Msg::wait_drbd,
    .find = noticed_by_drbd,
    .governed_by =
        [](const RecoveryInput& run) {
          return drbd_governs(run, {"ping-int", "ping-timeout"});
        },
};

const StepType step::kPromoted{
    .name = "promoted",
    .words = Msg::step_promoted,
    .waited_for = Msg::wait_promotion,
    .find = promoted_by_drbd,
    .governed_by = [](const RecoveryInput& run) -> Text {
      if (run.facts.first_operator_step_at()) return Msg::gov_runbook_promotes;
      return {Msg::gov_whoever_promotes, {inner(drbd_setting_text(run, "auto-promote-timeout"))}};
    },
};

const StepType step::kRedundant{
    .name = "redundancy restored",
    .words = Msg::step_redundant,
    .find = redundancy_restored,
    .governed_by = [](const RecoveryInput& run) -> Text {
      return drbd_governs(run, {"connect-int", resync_speed_setting(run.settings, run.cluster)});
    },
};

}  // namespace ernstfall
