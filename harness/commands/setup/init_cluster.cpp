// init_cluster: surveys the nodes, and tries the service and the power command.
#include "harness/commands/setup/init_cluster.h"

#include <filesystem>

#include "harness/commands/check/check_cluster.h"
#include "harness/commands/launch/signals.h"
#include "harness/commands/setup/new_file.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/inject/power.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "probes/reach_engine.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr Nanos kAskPageMax = std::chrono::seconds(5);
constexpr std::size_t kMostUrlsAsked = 30;

// Anything not given on the command line is left to ssh's defaults.
Result<std::vector<SshAccess>> typed_nodes(const InitRequest& arguments) {
  if (arguments.nodes.empty())
    return fail(Errc::usage, "init: expected the nodes, as in root@192.0.2.11, or --k3d NAME");
  std::vector<SshAccess> nodes;
  for (const std::string& text : arguments.nodes) {
    ERNSTFALL_TRY(SshAccess ssh, parse_ssh_target(text));
    if (!arguments.known_hosts.empty()) ssh.known_hosts_file = fs::absolute(arguments.known_hosts);
    if (!arguments.identity.empty()) {
      ssh.identity_file = fs::absolute(arguments.identity);
      ssh.transport = Transport::openssh;  // `ssh -i KEY`, which ssh_config holds for as well
    }
    nodes.push_back(std::move(ssh));
  }
  return nodes;
}

// Its path was typed relative to the working folder, but is resolved relative to the file.
Argv typed_command(const std::string& text, const fs::path& output) {
  Argv argv = words_of(text);
  if (!argv.empty() && argv.front().find('/') != std::string::npos && output.has_parent_path())
    argv.front() = fs::absolute(argv.front()).lexically_normal().string();
  return argv;
}

// Asking for a state changes nothing. A command that knows no node at all is a mistake.
Status try_power(Draft& draft) {
  Cluster& cluster = draft.cluster;
  Status first_refusal;
  bool knows_any = false;
  for (Node& node : cluster.nodes) {
    if (node.power.kind == PowerConfig::Kind::none) continue;
    ERNSTFALL_TRY(const auto power, make_power(node, cluster.time_scale));
    const auto is_on =
        power->is_on(Deadline::after(cluster.scaled(std::chrono::seconds(30))), stop_on_signals());
    knows_any = knows_any || is_on.has_value();
    if (is_on) continue;
    const Error& why = is_on.error();
    if (node.is_in_docker() || why.code == Errc::timeout || why.code == Errc::cancelled)
      return tl::unexpected(why);
    if (first_refusal) first_refusal = tl::unexpected(why);
    node.power = {};
    draft.notes["nodes." + node.name + ".power"] =
        "no switch, since the power command does not know this node: " + on_one_line(why.what);
  }
  return knows_any ? Status() : first_refusal;
}

// Where DNS does not know the service's name, it is looked for where users arrive.
void find_service(Draft& draft) {
  if (!draft.cluster.has_web_service() || draft.users_reach.empty()) return;
  ServiceConfig& service = *draft.cluster.service;
  const std::string host = host_of_url(service.url);
  if (resolve_to_literal(host)) return;
  service.resolve_address = draft.users_reach;
  draft.notes["service.resolve"] =
      "DNS does not know " + host + " here, so requests go to " + draft.users_reach;
}

// Where several URLs could be the service's: those with a cloud's status page. Sends no credentials.
std::vector<std::string> find_clouds(const std::vector<SurveyedNode>& nodes,
                                     const DraftChoice& choice) {
  std::vector<std::string> urls = possible_urls(nodes);
  if (!choice.url.empty() || !choice.client.empty() || urls.size() < 2 ||
      urls.size() > kMostUrlsAsked)
    return {};
  auto listens = std::ranges::find_if(nodes, [](const SurveyedNode& node) {
    return node.listener({443, 80}).has_value();
  });
  // Behind ServiceLB no process listens.
  if (listens == nodes.end()) listens = std::ranges::find_if(nodes, &SurveyedNode::is_control);
  std::erase_if(urls, [&](const std::string& url) {
    ServiceConfig service;
    service.url = url;
    service.ca_file = choice.ca_file;
    if (listens != nodes.end() && !resolve_to_literal(host_of_url(url)))
      service.resolve_address = listens->ssh.host;
    const ServiceFacts facts = read_service(service, kAskPageMax, real_world(), stop_on_signals());
    return !facts.health || !facts.unhealthy.empty();
  });
  return urls;
}

// An upload under load takes many times as long as a quiet look at the user's folder.
void propose_timeout(const ServiceFacts& facts, Draft& draft) {
  constexpr int kUploadPerLook = 20;
  constexpr std::chrono::seconds kUsual(2);
  constexpr std::chrono::seconds kLongest(60);
  const auto wanted = std::chrono::ceil<std::chrono::seconds>(kUploadPerLook * facts.login_took);
  if (facts.login != 207 || wanted <= kUsual) return;
  draft.cluster.service->timeout = std::min(wanted, kLongest);
  draft.notes["service.timeout"] =
      fmt::format("proposed: wait {} for an answer, since listing the user's folder took {}",
                  format_duration(std::min(wanted, kLongest)), format_duration(facts.login_took));
}

// OpenCloud, ownCloud and Nextcloud have a status page. For other services, use the front page.
void try_service(Draft& draft) {
  if (!draft.cluster.has_web_service()) return;
  ServiceConfig asked = *draft.cluster.service;
  if (draft.url_is_assumed) asked.user.clear();
  const ServiceFacts facts =
      read_service(asked, draft.cluster.scaled(kAskPageMax), real_world(), {});
  propose_timeout(facts, draft);
  if (facts.maintenance) return;
  if (facts.page && *facts.page == 200) {
    draft.cluster.service->health = {"/", "{}", {}};
    return;
  }
  std::string& note = draft.notes["service.url"];
  note += note.empty() ? "" : "; ";
  note += facts.page
              ? fmt::format("its front page answered with status {}", *facts.page)
              : "asking it from this machine failed: " + on_one_line(facts.page.error().what);
}

}  // namespace

Result<ExitCode> init_cluster(InitRequest arguments) {
  if (arguments.choice.name.empty()) arguments.choice.name = fs::path(arguments.output).stem();
  if (fs::exists(arguments.output)) return tl::unexpected(is_there(arguments.output));
  DraftChoice& choice = arguments.choice;
  choice.power = typed_command(arguments.power, arguments.output);
  choice.client = typed_command(arguments.client, arguments.output);
  if (!choice.ca_file.empty()) choice.ca_file = fs::absolute(choice.ca_file).string();
  if (!choice.password.name.empty())
    choice.password = {SecretRef::Kind::file, fs::absolute(choice.password.name).string()};
  const bool is_k3d = !arguments.k3d.empty();
  ERNSTFALL_TRY(const K3dClusters k3d, is_k3d ? k3d_clusters(stop_on_signals()) : K3dClusters());
  ERNSTFALL_TRY(const std::vector<SshAccess> targets,
                is_k3d ? k3d_nodes(k3d, arguments.k3d) : typed_nodes(arguments));
  ERNSTFALL_TRY(const std::vector<SurveyedNode> nodes,
                read_survey(targets, choice.time_scale, stop_on_signals()).map(surveyed_nodes));
  for (const SurveyedNode& node : nodes)
    for (const std::string& unknown : node.unknown())
      fmt::print(stderr, "ernstfall: {}: not known: {}\n", node.node, unknown);
  choice.resolve = [](const std::string& host) { return resolve_to_literal(host).value_or(""); };
  if (!is_k3d) choice.clouds = find_clouds(nodes, choice);
  ERNSTFALL_TRY(Draft draft, is_k3d ? draft_k3d(nodes, k3d, arguments.k3d, choice)
                                    : draft_cluster(nodes, choice));
  find_service(draft);
  try_service(draft);
  ERNSTFALL_CHECK(try_power(draft));
  const std::string today = format_utc(wall_now()).substr(0, 10);
  const std::string text = as_usable_here(draft_text(draft, today));
  // A draft that does not parse is a bug in Ernstfall, and must not leave a file behind.
  ERNSTFALL_CHECK(parse_cluster(text, arguments.output));
  ERNSTFALL_CHECK(write_new_file(arguments.output, text));
  fmt::print("{}: written.", arguments.output);
  for (const auto& [key, note] : draft.notes) fmt::print("\n  {}: {}", key, note);
  fmt::print("\nLook it over, then: {}\n\n",
             as_usable_here("ernstfall validate " + shell_quote_word(arguments.output)));
  CheckRequest check;
  check.cluster.file = arguments.output;
  check.output.language = arguments.language;
  return check_and_print(check);
}

}  // namespace ernstfall
