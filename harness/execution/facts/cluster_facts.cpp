// cluster_facts: parses the sections of DRBD, and answers the questions that span several nodes.
#include "harness/execution/facts/cluster_facts.h"

#include "harness/execution/facts/containers.h"
#include "harness/execution/facts/host_sections.h"
#include "harness/execution/path/pod_hops.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall {
namespace {

// A resource that is not there has no options: then nothing is known, and not that all is well.
Result<DrbdOptions> parse_resource(const std::string& text) {
  ERNSTFALL_TRY(DrbdOptions options, parse_drbd_options(text));
  if (options.all.empty()) return fail(Errc::io, "DRBD says nothing of the resource");
  return options;
}

// "drbd r0/0 drbd0 mirror: pdsk( ..." with DRBD 9. DRBD 8.4 calls its only connection "peer".
std::string connection_in(const std::string& line, bool is_version_8) {
  if (is_version_8) return "peer";
  const std::size_t end = line.find(": ", line.find("drbd "));
  return end == std::string::npos ? "" : words_of(line.substr(0, end)).back();
}

// Logins and the system's own helpers come and go.
Result<Argv> programs_on(const NodeFacts& host) {
  ERNSTFALL_TRY(Argv names, unit_names(host, "running-units"));
  std::erase_if(names, [](const std::string& unit) {
    return starts_with_any(unit, {"systemd-", "user@", "getty@", "serial-getty@", "ernstfall-"});
  });
  ERNSTFALL_TRY(const std::vector<NodeContainer> containers, containers_of(host).or_none());
  for (const NodeContainer& one : containers)
    if (one.is_running) names.push_back(one.name);
  return names;
}

std::string primary_by_peers(const ClusterFacts& facts) {
  for (const DrbdFacts& one : facts.drbd)
    for (const auto& [name, link] : one.state.value_or(DrbdNodeState()).connections)
      if (link.connection == "Connected" && link.peer_role == "Primary")
        return drbd_peer(one.members, one.node, name);
  return {};
}

// A node that hangs lets a request wait, where a firewall refuses it at once.
std::string shut_primary(const ClusterFacts& facts) {
  const NodeFacts* const host = facts.find(primary_by_peers(facts));
  const bool is_shut = host != nullptr && host->is_silent() && facts.service &&
                       !facts.service->page_timed_out && !contains(facts.switched_off, host->node);
  return is_shut ? host->node : "";
}

}  // namespace

Result<DrbdNodeState> DrbdFacts::running() const {
  if (state && !state->observed()) return fail(Errc::io, "the resource {} is not up", resource);
  return state;
}

// Without its module, DRBD has no version and no state.
bool DrbdFacts::is_down() const {
  return state ? !state->observed() : text("config") && text("unloaded");
}

// "# defined at /etc/drbd.d/r0.res:1"
Fact<std::string> DrbdFacts::config_file() const {
  constexpr std::string_view kDefined = "# defined at ";
  ERNSTFALL_TRY(const Argv said, lines("config"));
  for (const std::string& line : said)
    if (line.starts_with(kDefined)) return line.substr(0, line.rfind(':')).substr(kDefined.size());
  return "/etc/drbd.conf";
}

// "version: 8.4.11 (api:1/proto:86-101)"
Fact<std::string> DrbdFacts::version() const {
  ERNSTFALL_TRY(const std::string said, word("version"));
  const Argv words = split(said, ' ');
  return words.size() > 1 ? words[1] : "";
}

bool DrbdFacts::is_version_8() const {
  const Fact<std::string> said = version();
  return said && said->starts_with('8');
}

Fact<std::string> DrbdFacts::manager() const {
  ERNSTFALL_TRY(const Argv running, lines("managers").or_none());
  for (const char* name : {"pacemaker", "drbd-reactor"})
    if (contains(running, name)) return name;
  return "";
}

Fact<DrbdLog> DrbdFacts::log() const {
  ERNSTFALL_TRY(const Argv newest_first, lines("log").or_none());
  DrbdLog found;
  bool was_mounted_later = false;
  for (const std::string& line : newest_first) {
    const auto has = [&line](const char* words) { return line.find(words) != std::string::npos; };
    const auto at_s = parse_number<std::int64_t>(line.substr(0, line.find('.')));
    if (!found.promoted_s && has("role( Secondary -> Primary )")) found.promoted_s = at_s;
    if (at_s && has("pdsk( UpToDate -> "))
      found.lost_copy_s.emplace(connection_in(line, is_version_8()), *at_s);
    if (constexpr std::string_view kHeld = "Held open by ";
        found.held_open_by.empty() && has(kHeld.data()))
      found.held_open_by = split(line.substr(line.find(kHeld) + kHeld.size()), '(').front();
    was_mounted_later = was_mounted_later || has("): mounted");
    if (!was_mounted_later && has("Aborting journal")) found.has_aborted_journal = true;
  }
  return found;
}

// DRBD may call a member by another name, so only a surplus of connections shows that one is missing.
Argv DrbdFacts::unlisted_peers() const {
  Argv names;
  if (!state || state->connections.size() < members.size()) return names;
  for (const auto& [name, connection] : state->connections)
    if (own_name(members, name).empty()) names.push_back(name);
  return names;
}

Sight ServiceFacts::sight() const {
  constexpr int kNotFound = 404;
  constexpr int kServerError = 500;
  const auto failed = [](const Error& error, AskedFor asked) {
    const Meaning how = error.code == Errc::busy          ? Meaning::turned_away
                        : error.code == Errc::unreachable ? Meaning::no_answer
                        : error.code == Errc::host_key    ? Meaning::untrusted
                                                          : Meaning::not_asked;
    return Sight{error.what, how, how == Meaning::turned_away ? kTooManyRequests : 0, asked};
  };
  const auto answered = [](int status, AskedFor asked, const std::string& words = {}) {
    return Sight{fmt::format("HTTP {}: {}", status, words.empty() ? status_words(status) : words),
                 Meaning::answered, status, asked};
  };
  if (meaning == Meaning::maintenance || meaning == Meaning::certificate_expired)
    return {"closed", meaning};
  if (!page) return failed(page.error(), AskedFor::first_page);
  if (config.has_client()) return {};
  if (*page >= kServerError) return answered(*page, AskedFor::first_page);
  if (!health) return failed(health.error(), AskedFor::health);
  if (!unhealthy.empty() || (*page == kNotFound && *health >= kNotFound))
    return answered(*health, AskedFor::health, unhealthy);
  // The health page answers without the volume, and the user's files do not.
  if (!login) {
    const Sight files = failed(login.error(), AskedFor::files);
    return files.meaning == Meaning::not_asked ? Sight() : files;
  }
  const Sight files = answered(*login, AskedFor::files);
  return *login >= kServerError || files.is_refused_login() ? files : Sight();
}

UsersState ClusterFacts::users() const {
  return users_state(cluster, {.here = service ? std::optional(service->sight()) : std::nullopt,
                               .others = second_look,
                               .has_node_off = !switched_off.empty(),
                               .logins = logins(),
                               .shut_primary = shut_primary(*this)});
}

std::optional<LoginEvidence> ClusterFacts::logins() const {
  if (!service || !service->provider) return std::nullopt;
  return LoginEvidence{*service->provider, provider_sights, provider_inside};
}

// DRBD's connection alone proves only that the node's kernel runs.
bool ClusterFacts::is_locked_out_of(const std::string& node) const {
  if (second_look.locked_out.contains(node)) return true;
  return contains(second_look.silent, node) && !second_look.served_nodes().empty() &&
         primary_by_peers(*this) == node && users().are_served();
}

const NodeFacts* ClusterFacts::find(const std::string& node) const {
  return find_by(nodes, &NodeFacts::node, node);
}

std::map<std::string, std::string> ClusterFacts::unreachable() const {
  std::map<std::string, std::string> reasons;
  for (const NodeFacts& one : nodes)
    if (one.is_silent()) reasons[one.node] = one.whole.error().what;
  return reasons;
}

const DrbdNodeState* ClusterFacts::replica(const std::string& node) const {
  const DrbdFacts* const member = find_by(drbd, &DrbdFacts::node, node);
  return member != nullptr && member->state ? &*member->state : nullptr;
}

std::vector<const DrbdFacts*> ClusterFacts::resources(const std::string& node) const {
  std::vector<const DrbdFacts*> found;
  for (const auto* list : {&drbd, &other_drbd})
    for (const DrbdFacts& one : *list)
      if (node.empty() || one.node == node) found.push_back(&one);
  return found;
}

Argv ClusterFacts::primaries() const {
  Argv names;
  for (const DrbdFacts& one : drbd)
    if (one.is_primary()) names.push_back(one.node);
  return names;
}

std::string ClusterFacts::primary() const {
  const Argv names = primaries();
  return names.size() == 1 ? names.front() : "";
}

const K8sFacts* ClusterFacts::k8s_that_answers() const {
  for (const K8sFacts& api : k8s)
    if (api.word("ready") == "ok") return &api;
  for (const K8sFacts& api : k8s)
    if (api.has("ready")) return &api;
  return k8s.empty() ? nullptr : &k8s.front();
}

Result<UserPath> ClusterFacts::path() const {
  const K8sFacts* api = k8s_that_answers();
  Result<UserPath> found = path_of(cluster, primary());
  if (api != nullptr && cluster.serves_from_pods()) found = api->path;
  if (!found || nodes.size() < 2) return found;
  std::map<std::string, Argv> nodes_by_program;
  for (const NodeFacts& host : nodes) {
    const Result<Argv> programs = programs_on(host);
    // A silent node may run any of them too.
    if (!programs) return found;
    for (const std::string& name : *programs) nodes_by_program[name].push_back(host.node);
  }
  for (const auto& [name, hosts] : nodes_by_program)
    if (hosts.size() == 1 && !contains(found->hops, &Hop::name, name))
      found->only_on[hosts.front()].push_back(name);
  return found;
}

NodeFacts host_facts(NodeFacts said) {
  said.must_have({"clock", "kernel", "virtualization", "mounts", "space", "inodes", "fstab",
                  "failed-units", "ext4-errors", "ours", "panic", "memory-errors", "watchdogs",
                  "journal", "reboot-required", "time-sync", "boot-flaws"});
  return said;
}

DrbdFacts drbd_facts(NodeFacts said, const DrbdConfig& drbd) {
  said.must_have({"version", "events2", "options", "config", "adjust", "modules", "astray",
                  "boot-service", "managers"});
  DrbdFacts facts{std::move(said), drbd.resource, drbd.nodes};
  facts.state = facts.text("events2").and_then(
      [&drbd](const std::string& dump) { return parse_events2_dump(dump, drbd.resource); });
  facts.options = facts.text("options").and_then(parse_resource);
  facts.config = facts.text("config").and_then(parse_resource);
  return facts;
}

K8sFacts k8s_facts(NodeFacts said, const Cluster& cluster, const std::string& primary) {
  // A node without a key for the API tells of nothing.
  if (!said.sections.empty())
    said.must_have({"ready", "a-minute-ago", "nodes", "pods", "deployments", "claims",
                    "persistent-volumes", "budgets"});
  K8sFacts facts{ApiLists(std::move(said))};
  if (cluster.serves_from_pods()) facts.path = path_through_pods(cluster, facts, primary);
  if (facts.path) facts.hops = facts.path->hops;
  return facts;
}

void add_surveyed_node(ClusterFacts& facts, const SshAccess& ssh, NodeFacts said) {
  const Fact<Argv> name = said.lines("name");
  Node& node = facts.cluster.nodes.emplace_back();
  node.name = said.node = name && !name->empty() ? name->front() : ssh.host;
  node.ssh = ssh;
  facts.nodes.push_back(std::move(said));
}

std::string separate_entry_point(const Cluster& cluster) {
  const UserPath path = path_of(cluster);
  const Hop* const entry = path.find(HopKind::entry);
  if (entry == nullptr || entry->nodes.size() != 1) return {};
  const Node& node = *cluster.find_node(entry->nodes.front());
  return node.has_copy() || node.is_in_docker() ? "" : node.name;
}

Argv volume_mounts(const Cluster& cluster) {
  Argv mounts;
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd) mounts.push_back(view.drbd->mount);
  return mounts;
}

}  // namespace ernstfall
