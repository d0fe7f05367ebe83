// outage_state: the service's answer, the entry point and stranded pods; member_state.cpp has the rest.
#include "harness/analysis/check/outage_state.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace outage_state {
namespace {

using outage::Member;
using outage::Presence;

// Whether the service answers a read, from whichever place.
std::optional<bool> service_answers(const ClusterFacts& facts, const outage::State& state) {
  if (!facts.service) return std::nullopt;
  const UsersState users = facts.users();
  if (users.state == Users::cut_off) return false;
  if (users.are_served() || facts.service->sight().needs_login() ||
      users.reason == UsersReason::only_inside || users.state == Users::logins_fail ||
      users.reason == UsersReason::provider_unseen)
    return true;
  const Member* const primary = state.find(facts.primary());
  if (primary != nullptr && primary->service == outage::Service::stopped) return false;
  return std::nullopt;
}

// A node that refuses our key is there.
std::optional<Presence> absence_of(const ClusterFacts& facts, const std::string& node) {
  const NodeFacts* const host = facts.find(node);
  if (host == nullptr || !host->is_silent() || host->whole.error().code == Errc::auth ||
      facts.is_locked_out_of(node))
    return std::nullopt;
  return contains(facts.switched_off, node) ? Presence::off : Presence::silent;
}

// The service may answer a read although DRBD or the volume takes no write.
UsersState with_drbds_word(UsersState users, const outage::Advice& advice) {
  if (users.are_harmed() && users.state != Users::logins_fail) return users;
  if (advice.users == outage::Served::no) return users_because(UsersReason::no_writes);
  if (users.are_served() && advice.users == outage::Served::unknown)
    return users_because(UsersReason::writes_unproven);
  return users;
}

void add_entry(const ClusterFacts& facts, outage::State& state) {
  state.entry = separate_entry_point(facts.cluster);
  // Any status of HTTP shows that the entry point runs, even if SSH fails.
  if (!facts.service || (!facts.service->page && facts.service->page.error().code != Errc::busy &&
                         state.service_answers != true))
    state.entry_presence = absence_of(facts, state.entry).value_or(Presence::unread);
  Unknowns unknown;
  const Argv backends =
      pluck(unknown.take("backends", facts.entry.lines("backends")),
            [](const std::string& line) { return line.substr(line.rfind(' ') + 1); });
  unknown.take("pings", facts.entry.text("pings"));
  if (!facts.entry.is_silent()) add_gaps(state.entry, unknown, outage::Gap::Hides::detail, state);
  Argv named;
  for (const Member& member : state.members)
    for (const std::string& address : facts.cluster.find_node(member.node)->addresses())
      if (member.has_copy && contains(backends, address)) add_once(named, member.node);
  if (named.size() == 1 && !facts.cluster.serves_from_pods()) state.users_sent_to = named.front();
}

void add_stranded_pods(const ClusterFacts& facts, outage::State& state) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr) return;
  for (const Hop& hop : api->hops)
    if (hop.has_pods() && !hop.on_volume && !hop.nodes.empty() &&
        !hop.workload.name.starts_with("daemonset/") && hop.is_only_on(hop.nodes.front()) &&
        absence_of(facts, hop.nodes.front()))
      state.stranded.push_back({hop.workload.name, hop.nodes.front(), hop.workload.pods});
}

Argv nodes_to_stray_to(const ClusterFacts& facts) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr) return {};
  Argv nodes;
  for (const Hop& hop : api->hops)
    for (const std::string& node : hop.schedulable)
      if (hop.on_volume) add_once(nodes, node);
  return nodes;
}

outage::State state_of(const ClusterFacts& facts) {
  outage::State state;
  for (const DrbdFacts& drbd : facts.drbd) add_member(facts, drbd.node, state);
  state.preferred = preferred_primary(facts.cluster);
  state.service_answers = service_answers(facts, state);
  const UsersState users = facts.users();
  state.is_in_maintenance = users.state == Users::maintenance;
  state.certificate_has_expired = users.state == Users::certificate_expired;
  state.is_out_of_sight = users.reason == UsersReason::nobody_answers;
  state.new_addresses = new_addresses(facts);
  for (const NodeFacts& host : facts.nodes) {
    if (state.find(host.node) == nullptr && absence_of(facts, host.node))
      state.others_away.push_back(host.node);
    if (host.node != facts.primary()) continue;
    Unknowns unknown;
    state.service_is_off_volume = !unknown.take("off-volume", host.lines("off-volume")).empty();
    if (facts.cluster.service) add_gaps(host.node, unknown, outage::Gap::Hides::writes, state);
  }
  add_entry(facts, state);
  add_stranded_pods(facts, state);
  state.pod_may_stray_to = nodes_to_stray_to(facts);
  std::ranges::move(unlisted_members(facts), std::back_inserter(state.members));
  return state;
}

Text line_of(const ClusterFacts& facts, const Member& member) {
  if (member.is_away()) return member.presence == Presence::off ? Msg::now_off : Msg::now_silent;
  const DrbdFacts& drbd = *find_by(facts.drbd, &DrbdFacts::node, member.node);
  const Result<DrbdNodeState> state = drbd.running();
  Text line = state ? state->summary() : state.error().what;
  for (const outage::Link& link : member.links)
    if (link.connection != outage::Connection::connected && link.unshared_bytes > 0U)
      return clauses(
          line, {Msg::now_unshared, {FigureValue{format_bytes(link.unshared_bytes.value_or(0))}}});
  return line;
}

// The peers whose loss would leave the Primary without its data or its quorum.
Argv needed_peers(const Member& primary) {
  Argv connected;
  Argv current;
  bool has_other_voter = false;
  for (const outage::Link& link : primary.links) {
    if (link.connection == outage::Connection::connected) {
      connected.push_back(link.peer);
      if (link.peer_disk == outage::Disk::up_to_date) current.push_back(link.peer);
    } else {
      has_other_voter = has_other_voter || link.peer_disk != outage::Disk::outdated;
    }
  }
  if (primary.disk != outage::Disk::up_to_date && current.size() == 1) return current;
  return primary.uses_quorum && has_other_voter && connected.size() == 1 ? connected : Argv();
}

}  // namespace
}  // namespace outage_state

Situation situation_of(const ClusterFacts& facts) {
  using namespace outage_state;
  Situation now;
  now.state = state_of(facts);
  now.advice = outage::advise(now.state);
  now.users = with_drbds_word(facts.users(), now.advice);
  now.lock = run_lock_in(facts);
  now.primary = facts.primary();
  now.moved_from = facts.cluster.moved_from;
  const DrbdFacts* const primary = find_by(facts.drbd, &DrbdFacts::node, now.primary);
  if (primary != nullptr && primary->log() && primary->log()->promoted_s)
    now.primary_since_utc =
        format_utc(std::chrono::system_clock::from_time_t(*primary->log()->promoted_s));
  std::vector<outage::Replica> replicas;
  for (const Member& member : now.state.members) {
    if (member.is_unlisted) continue;
    std::ranges::move(replicas_of(facts, member.node), std::back_inserter(replicas));
    if (now.is_outage() && (member.has_copy || !member.is_up()))
      now.nodes.push_back(labelled(member.node, line_of(facts, member)));
  }
  if (const K8sFacts* api = facts.k8s_that_answers()) now.suspensions = found_suspensions(*api);
  now.procedures = procedures_of(now, facts.cluster, replicas);
  return now;
}

void take_todays_copies(UserPath& path, const outage::State& state) {
  using namespace outage_state;
  const Member* const primary = state.find(path.primary);
  if (primary == nullptr || !primary->is_up() || !primary->is_primary) return;
  const auto lacks_copy = [primary](const std::string& node) {
    const outage::Link* const link = find_by(primary->links, &outage::Link::peer, node);
    return link != nullptr && (link->connection != outage::Connection::connected ||
                               link->peer_disk != outage::Disk::up_to_date);
  };
  std::erase_if(path.standbys, lacks_copy);
  for (Hop& hop : path.hops)
    if (hop.on_volume) std::erase_if(hop.spares, lacks_copy);
  const Hop* const drbd = path.find(HopKind::drbd);
  for (const std::string& node : drbd != nullptr ? needed_peers(*primary) : Argv()) {
    std::erase(path.standbys, node);
    path.add({HopKind::drbd, drbd->name, {node}});
  }
}

}  // namespace ernstfall
