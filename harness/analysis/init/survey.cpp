// survey: parses the sections of survey.sh.
#include "harness/analysis/init/survey.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

Result<DrbdOptions> drbd_files_of(const NodeFacts& node) {
  return node.text("resources").or_none().and_then(parse_drbd_options);
}

// As the files say, and then what is up besides: a stacked resource, for one.
std::vector<Replicated> replicated_on(const SurveyedNode& node) {
  const Result<DrbdOptions> files = drbd_files_of(node);
  if (!files) return {};
  DrbdResources running = node.running_resources().value_or(DrbdResources());
  std::vector<Replicated> all;
  for (const DrbdMembers& members : drbd_members(*files)) {
    all.push_back({members, running[members.resource]});
    running.erase(members.resource);
  }
  for (const auto& [name, state] : running) all.push_back({{name, {}}, state});
  return all;
}

}  // namespace

bool Listener::for_others() const {
  return !address.starts_with("127.") && address != "[::1]";
}

Argv SurveyedNode::reached() const {
  Argv all = lines_seen("reached");
  for (const std::string& address : drbd_addresses(drbd_files_of(*this).value_or(DrbdOptions())))
    all.push_back(drbd_host_of(address));
  for (const Json& one : items("nodes"))
    for (const Json& address : json_at(one, {"status", "addresses"}))
      if (json_at(address, {"type"}) == "InternalIP")
        all.push_back(json_text_at(address, {"address"}));
  return all;
}

Result<DrbdResources> SurveyedNode::running_resources() const {
  return text("events2").and_then(parse_events2_resources);
}

std::vector<Listener> SurveyedNode::listeners() const {
  std::vector<Listener> all;
  for (const std::string& line : lines_seen("listeners"))
    if (const Argv words = words_of(line); words.size() == 3)
      all.push_back(
          {parse_number<int>(words[0]).value_or(0), words[1] == "-" ? "" : words[1], words[2]});
  return all;
}

std::optional<Listener> SurveyedNode::listener(std::initializer_list<int> ports) const {
  for (const Listener& one : listeners())
    if (contains(ports, one.port)) return one;
  return std::nullopt;
}

std::optional<Argv> SurveyedNode::words_after(const std::string& section,
                                              const std::string& first) const {
  for (const std::string& line : lines_seen(section))
    if (const Argv words = words_of(line); words.front() == first)
      return Argv(words.begin() + 1, words.end());
  return std::nullopt;
}

Argv SurveyedNode::lines_seen(const std::string& section) const {
  return Unknowns().take(section, lines(section));
}

Pairs SurveyedNode::pairs_seen(const std::string& section) const {
  return Unknowns().take(section, pairs_of(*this, section));
}

std::vector<NodeContainer> SurveyedNode::containers_seen() const {
  return Unknowns().take("containers", containers_of(*this));
}

Argv SurveyedNode::unknown() const {
  Unknowns all;
  for (const auto& [section, said] : sections)
    all.take(section == "events2" ? "drbd" : section, said);
  all.take("resources", drbd_files_of(*this));
  all.take("drbd", running_resources());
  all.take("containers", containers_of(*this));
  return all.reasons;
}

std::vector<SurveyedNode> surveyed_nodes(const ClusterFacts& facts) {
  std::vector<SurveyedNode> all;
  for (const NodeFacts& said : facts.nodes) {
    SurveyedNode node{ApiLists(said), facts.cluster.nodes.at(all.size()).ssh};
    node.replicated = replicated_on(node);
    node.routes = read_routes(node);
    all.push_back(std::move(node));
  }
  return all;
}

Result<SshAccess> parse_ssh_target(const std::string& text) {
  SshAccess ssh;
  std::string place = text.starts_with("ssh://") ? text.substr(6) : text;
  const std::size_t at = place.rfind('@');
  if (at != std::string::npos) {
    ssh.user = place.substr(0, at);
    place.erase(0, at + 1);
  }
  // An IPv6 address has several colons, and no port unless it is in brackets.
  const std::size_t colon = place.rfind(':');
  const bool in_brackets = place.starts_with("[");
  const bool has_port = colon != std::string::npos &&
                        (in_brackets ? place[colon - 1] == ']' : place.find(':') == colon);
  if (has_port) {
    ssh.port = parse_number<int>(place.substr(colon + 1)).value_or(0);
    place.resize(colon);
  }
  ssh.host = in_brackets ? place.substr(1, place.find(']') - 1) : place;
  if (ssh.host.empty() || (at != std::string::npos && ssh.user.empty()) ||
      (has_port && (ssh.port < 1 || ssh.port > 65535)))
    return fail(Errc::usage, "{}: expected a node as ssh takes it: root@192.0.2.11", text);
  return ssh;
}

}  // namespace ernstfall
