// survey: asks nodes by survey.sh, and reads its answers.
#include "harness/analysis/init/survey.h"

#include <algorithm>

#include "embedded/init.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/remote/ssh_settings.h"
#include "harness/foundation/remote/sudo.h"

namespace ernstfall {
namespace {

constexpr Nanos kSurveyMax = std::chrono::seconds(60);
constexpr std::size_t kMaxSurveyBytes = 16U << 20U;

Deadline survey_deadline(double time_scale) {
  return Deadline::after(std::chrono::duration_cast<Nanos>(kSurveyMax * time_scale));
}

// As the files say, and then what is up besides: a stacked resource, for one.
std::vector<Replicated> read_resources(const DrbdOptions& files, const std::string& events2) {
  std::vector<DrbdMembers> resources = drbd_members(files);
  for (const std::string& line : split(events2, '\n')) {
    const auto event = parse_events2_line(line);
    if (!event || event->action != "exists" || event->object != "resource") continue;
    const std::string name(event->field("name"));
    if (!contains(resources, &DrbdMembers::resource, name)) resources.push_back({name, {}});
  }
  std::vector<Replicated> all;
  for (DrbdMembers& members : resources) {
    Replicated one{std::move(members), {}, false};
    if (const auto state = parse_events2_dump(events2, one.members.resource)) {
      one.role = state->role;
      one.diskless = state->diskless_on_purpose();
    }
    all.push_back(std::move(one));
  }
  for (const std::string& line : split(events2, '\n')) {
    const auto event = parse_events2_line(line);
    if (!event || event->object != "device") continue;
    for (Replicated& one : all) {
      if (one.members.resource != event->field("name")) continue;
      one.devices.push_back("drbd" + std::string(event->field("minor")));
      one.size_kib += parse_number<std::int64_t>(event->field("size")).value_or(0);
    }
  }
  return all;
}

std::vector<Listener> read_listeners(const std::vector<std::string>& lines) {
  std::vector<Listener> all;
  for (const std::string& line : lines)
    if (const auto words = words_of(line); words.size() == 3)
      all.push_back(
          {parse_number<int>(words[0]).value_or(0), words[1] == "-" ? "" : words[1], words[2]});
  return all;
}

Pairs read_pairs(const std::vector<std::string>& lines) {
  Pairs all;
  for (const std::string& line : lines)
    if (const auto words = words_of(line); words.size() == 2) all.emplace_back(words[0], words[1]);
  return all;
}

std::map<std::string, std::vector<std::string>> read_lists(const std::vector<std::string>& lines) {
  std::map<std::string, std::vector<std::string>> all;
  for (const std::string& line : lines)
    if (const auto words = words_of(line); !words.empty())
      all[words.front()] = {words.begin() + 1, words.end()};
  return all;
}

// The addresses at which the nodes reach each other's kubelets.
std::vector<std::string> internal_addresses(const std::string& nodes) {
  std::vector<std::string> all;
  const Json list = Json::parse(nodes, nullptr, false);
  for (const Json& node : json_at(list, {"items"}))
    for (const Json& address : json_at(node, {"status", "addresses"}))
      if (json_text_at(address, {"type"}) == "InternalIP")
        all.push_back(json_text_at(address, {"address"}));
  return all;
}

// The file names the user, because the nightly service may run under another login.
SshAccess said_by_openssh(SshAccess typed) {
  if (typed.transport == Transport::openssh && typed.user.empty())
    if (const auto settings = ssh_settings(typed)) typed.user = settings->access.user;
  return typed;
}

// Spells out the SSH settings if they work that way too. The file then works with another
// ssh_config, such as that of the nightly service.
SshAccess for_cluster_file(const SshAccess& typed, double time_scale, const std::stop_token& stop) {
  if (typed.transport == Transport::docker) return typed;
  const auto full = said_in_full(typed);
  if (!full) return said_by_openssh(typed);
  const auto remote = make_remote(full->host, *full, time_scale);
  const bool reached = remote && exec_ok(**remote, {"true"}, survey_deadline(time_scale), stop);
  return reached ? *full : said_by_openssh(typed);
}

// The best of three: one hiccup does not make a slow node.
Nanos round_trip_of(Remote& remote, Deadline deadline, const std::stop_token& stop) {
  Nanos best = Nanos::max();
  for (int i = 0; i < 3; ++i) {
    const RunClock clock;
    if (exec_ok(remote, {"true"}, deadline, stop)) best = std::min(best, Nanos(clock.now()));
  }
  return best == Nanos::max() ? Nanos() : best;
}

Result<SurveyedNode> survey(const SshAccess& ssh, double time_scale, const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto remote, make_remote(ssh.host, ssh, time_scale));
  ERNSTFALL_TRY(const std::string lacks_root,
                why_not_root(*remote, survey_deadline(time_scale), stop));
  const RemoteCommand command{.argv = {"sh", "-s"},
                              .stdin_text = with_time_scale(embedded::survey_sh, time_scale),
                              .max_output_bytes = kMaxSurveyBytes,
                              .by_sudo = lacks_root.empty()};
  const RunClock clock;
  const auto result = remote->exec(command, survey_deadline(time_scale), stop);
  const Nanos took(clock.now());
  if (!result && result.error().code == Errc::timeout)
    return fail_at(Errc::timeout, ssh.host,
                   "its settings were not read after {}, and nothing was changed there; if the "
                   "node is slow or busy, try --time-scale {:g}",
                   format_duration(took), 4 * time_scale);
  ERNSTFALL_CHECK(result);
  const Answers answers{std::string_view(result->out)};
  if (!answers.whole())
    return fail_at(Errc::protocol, ssh.host, "{}", answers.whole().error().what);
  SurveyedNode node = read_survey(for_cluster_file(ssh, time_scale, stop), answers);
  node.lacks_root = lacks_root;
  node.survey_took = took;
  node.round_trip = round_trip_of(*remote, survey_deadline(time_scale), stop);
  return node;
}

}  // namespace

bool Listener::for_others() const {
  return !address.starts_with("127.") && address != "[::1]";
}

const Listener* SurveyedNode::listener(std::initializer_list<int> ports) const {
  const auto found = std::ranges::find_if(
      listeners, [&ports](const Listener& listener) { return contains(ports, listener.port); });
  return found == listeners.end() ? nullptr : &*found;
}

SurveyedNode read_survey(const SshAccess& ssh, const Answers& answers) {
  SurveyedNode node;
  node.ssh = ssh;
  // Reports a failed query, but not a feature that this node lacks.
  const auto lines = [&](const char* section) {
    const auto said = answers.lines(section);
    if (said) return *said;
    if (said.error().code != Errc::unsupported)
      node.unknown.push_back(std::string(section) + ": " + said.error().what);
    return std::vector<std::string>();
  };
  const std::vector<std::string> name = lines("name");
  node.name = name.empty() ? ssh.host : name.front();
  node.addresses = lines("addresses");
  node.reached = lines("reached");
  if (const auto files = parse_drbd_options(join(lines("resources"), "\n"))) {
    node.replicated = read_resources(*files, answers.text("events2").value_or(""));
    for (const std::string& address : drbd_addresses(*files))
      node.reached.push_back(drbd_host_of(address));
  } else {
    node.unknown.push_back("resources: " + files.error().what);
  }
  const auto running = answers.text("events2").and_then(parse_events2_resources);
  node.drbd_unread = !running && running.error().code != Errc::unsupported;
  if (node.drbd_unread) node.unknown.push_back("drbd: " + running.error().what);
  node.managers = lines("managers");
  node.volumes = read_pairs(lines("volumes"));
  node.devices_below = read_pairs(lines("devices-below"));
  node.volume_users = read_pairs(lines("volume-users"));
  node.promoters = read_pairs(lines("promoters"));
  node.mounts = read_lists(lines("mounts"));
  node.needs = read_lists(lines("needs"));
  node.backends = read_pairs(lines("backends"));
  node.listeners = read_listeners(lines("listeners"));
  node.certificate_names = lines("certificate-names");
  for (const char* section : {"ingresses", "services", "pods", "claims", "persistent-volumes",
                              "deployments", "statefulsets", "cronjobs"})
    lines(section);
  for (const std::string& list : lines("nodes"))
    for (std::string& address : internal_addresses(list))
      node.reached.push_back(std::move(address));
  node.control =
      answers.text("services") || answers.text("services").error().code != Errc::unsupported;
  if (auto containers = read_containers(answers))
    node.containers = std::move(*containers);
  else if (containers.error().code != Errc::unsupported)
    node.unknown.push_back("containers: " + containers.error().what);
  node.answers = answers;
  const ApiLists api(answers);
  node.routes = read_routes(api);
  node.pods = read_pod_owners(api);
  return node;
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

Result<std::vector<SurveyedNode>> survey_nodes(const std::vector<SshAccess>& nodes,
                                               const std::stop_token& stop, double time_scale) {
  auto asked =
      in_parallel(nodes, [&](const SshAccess& ssh) { return survey(ssh, time_scale, stop); });
  std::vector<SurveyedNode> found;
  std::vector<Error> errors;
  for (Result<SurveyedNode>& node : asked)
    if (node)
      found.push_back(std::move(*node));
    else
      errors.push_back(std::move(node.error()));
  if (errors.empty()) return found;
  std::vector<std::string> lines;
  for (const Error& error : errors) lines.push_back(to_string(error));
  return tl::unexpected(Error{errors.front().code, join(lines, "\n"), {}});
}

}  // namespace ernstfall
