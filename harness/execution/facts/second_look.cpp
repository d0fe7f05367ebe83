// second_look: hands this machine's requests to curl on each node, and reads what that got.
#include <algorithm>
#include <set>

#include "embedded/facts.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/facts/read_users.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"

namespace ernstfall {
namespace second_look {
namespace {

constexpr int kUsualSshPort = 22;
// The codes of curl(1) for a connection that was refused, cut or left waiting.
constexpr std::array kNoAnswer{7, 18, 28, 35, 52, 55, 56};
// Both scaled.
constexpr Nanos kLoginMax = std::chrono::seconds(15);  // on top of the requests' own time
constexpr Nanos kGreetingMax = std::chrono::seconds(3);

// The file of a CA may hold its private key too, which no node gets.
std::string certificates_in(const std::string& file) {
  std::string found;
  bool is_inside = false;
  for (const std::string& line : filled_lines(file.empty() ? "" : read_file(file).value_or(""))) {
    is_inside = is_inside || line == "-----BEGIN CERTIFICATE-----";
    if (is_inside) found += line + "\n";
    is_inside = is_inside && !line.starts_with("-----END");
  }
  return found;
}

// With `address`, a node's own hosts file or name server cannot lead it past the users' way.
std::string curl_config(const HttpRequest& request, const std::string& address) {
  std::string text = "silent\ngloboff\nhttp1.1\n";
  const auto set = [&text](const char* option, std::string value) {
    for (const auto& [plain, escaped] :
         {std::pair("\\", "\\\\"), {"\"", "\\\""}, {"\n", "\\n"}, {"\r", "\\r"}})
      value = replace_all(std::move(value), plain, escaped);
    text += fmt::format("{} = \"{}\"\n", option, value);
  };
  set("url", request.url);
  set("request", request.method);
  set("noproxy", "*");
  set("max-time", fmt::format("{:.3f}", to_seconds(request.timeout.count())));
  set("write-out", "\n%{http_code} %{local_ip} %{remote_ip}");
  if (!address.empty())
    set("connect-to",
        address.find(':') == address.npos ? "::" + address + ":" : "::[" + address + "]:");
  if (!request.ca_file.empty()) set("cacert", "/dev/fd/3");
  if (!request.user.empty()) set("user", request.user + ":" + request.password);
  for (const std::string& header : request.headers) set("header", header);
  if (request.body.empty()) return text;
  set("header", "Content-Type: application/octet-stream");
  set("data-raw", request.body);
  return text;
}

// None: curl is missing, or its failure is the node's own, such as an unknown name or issuer.
std::optional<NodeSight> sight_in(const NodeFacts& said, std::size_t number,
                                  const UserRequest& asked) {
  const Fact<std::string> answer = said.text(std::to_string(number));
  if (!answer) return std::nullopt;
  Argv lines = split(*answer, '\n');
  std::erase_if(lines, [](const std::string& line) { return !line.starts_with('|'); });
  for (std::string& line : lines) line.erase(0, 1);
  const Argv last = lines.empty() ? Argv() : words_of(lines.back());
  HttpResponse response;
  if (last.size() < 2 || !parse_number(last.front(), response.status) ||
      !parse_number(last.back(), response.curl_error) ||
      (!response.completed() && !contains(kNoAnswer, response.curl_error)))
    return std::nullopt;
  lines.pop_back();
  response.body = join(lines, "\n");
  NodeSight seen{said.node, asked.sight_of(response)};
  if (last.size() == 4) std::tie(seen.from_address, seen.to_address) = std::tie(last[1], last[2]);
  return seen;
}

// From the "STATUS EXIT-CODE" of opencloud_inside.sh.
Result<std::string> flaw_inside(const std::string& answer) {
  constexpr int kUnknownName = 6;
  constexpr int kServerError = 500;
  const Argv words = words_of(answer);
  int status = 0;
  int code = 0;
  if (words.size() != 2 || !parse_number(words.front(), status) ||
      !parse_number(words.back(), code))
    return fail(Errc::protocol, "curl does not say what it has got");
  if (code == kUnknownName) return "cannot resolve its name";
  if (contains(kNoAnswer, code)) return "gets no answer from it";
  if (code == 0 && status >= kServerError) return fmt::format("gets HTTP {} from it", status);
  if (code == 0 && status == 200) return std::string();
  return fail(Errc::protocol, "curl ends with {}, and HTTP {}", code, status);
}

std::vector<InsideSight> ask_from_inside(const NodeSet& nodes, const HttpRequest& request,
                                         const Argv& known_silent, const std::stop_token& stop) {
  const std::vector<Node> servers = where(nodes.cluster().nodes, [&](const Node& node) {
    return (node.has_copy() || node.has_role("service")) && !node.is_in_docker() &&
           !contains(known_silent, node.name);
  });
  const Argv args{request.url, fmt::format("{:.3f}", to_seconds(request.timeout.count()))};
  const Deadline deadline = Deadline::after(request.timeout + nodes.cluster().scaled(kLoginMax));
  std::vector<InsideSight> sights;
  for (const NodeFacts& said : in_parallel(servers, [&](const Node& node) {
         return ask_node(nodes, node.name, embedded::opencloud_inside_sh, args, deadline, stop);
       }))
    if (!said.is_silent() && said.has("answer"))
      sights.push_back({said.node, said.word("answer").and_then(flaw_inside)});
  return sights;
}

struct Told {
  NodeFacts said;
  std::optional<NodeSight> sight = {};
};

class Looker {
 public:
  Looker(const NodeSet& nodes, const std::stop_token& stop) : nodes_(nodes), stop_(stop) {}

  SecondLook look(const std::optional<UserNeeds>& needs, const Argv& known_silent) {
    if (needs) look_.address = service_address();
    look_.silent = known_silent;
    Argv names = pluck(cluster_.nodes, &Node::name);
    std::erase_if(names, [&](const std::string& name) { return contains(known_silent, name); });
    for (const Told& one :
         in_parallel(names, [&](const std::string& name) { return ask_service(name, needs); })) {
      if (one.sight) look_.sights.push_back(*one.sight);
      if (!one.said.whole && is_missed_answer(one.said.whole.error()))
        look_.silent.push_back(one.said.node);
      else if (one.said.whole)
        peers_.push_back(one.said.node);
    }
    look_.no_node_answers = !look_.silent.empty() && look_.silent.size() == cluster_.nodes.size();
    ask_about_silent_nodes();
    // Nodes that refuse our login answer, but tell no more than silent ones.
    if (peers_.empty()) look_.silent = pluck(cluster_.nodes, &Node::name);
    return look_;
  }

  std::vector<NodeSight> ask_provider(const HttpRequest& request, const Argv& known_silent) {
    look_.address = request.resolve_address;
    const auto judge = [](const HttpResponse& answer) -> Judgement {
      if (answer.status == 200 && !trim(answer.body).starts_with('{'))
        return {Outcome::failed, "another page"};
      return judge_page(answer, "");
    };
    Argv names = pluck(cluster_.nodes, &Node::name);
    std::erase_if(names, [&](const std::string& name) { return contains(known_silent, name); });
    for (const Told& one : in_parallel(names, [&](const std::string& name) {
           return ask(name, {{AskedFor::first_page, request, judge}});
         }))
      if (one.sight && !hides_the_provider(one.sight->sight.status))
        look_.sights.push_back(*one.sight);
    return look_.sights;
  }

 private:
  std::string service_address() const {
    const ServiceConfig& service = *cluster_.service;
    if (!service.resolve_address.empty()) return service.resolve_address;
    return nodes_.world().address_of(host_of_url(service.url)).value_or("");
  }

  NodeFacts call(const std::string& node, const std::string& calls, Nanos takes) const {
    return ask_node(nodes_, node, std::string(embedded::second_look_sh) + calls + "\nwhole\n", {},
                    Deadline::after(takes + cluster_.scaled(kLoginMax)), stop_);
  }

  Told ask_service(const std::string& node, const std::optional<UserNeeds>& needs) const {
    std::vector<UserRequest> requests;
    if (needs) requests = user_requests(*cluster_.service, *needs).value_or(requests);
    Told told = ask(node, requests);
    // The pages before it were served, and the test user's trouble is not that of other users.
    if (told.sight && told.sight->sight.is_refused_login() && needs->health) told.sight->sight = {};
    return told;
  }

  Told ask(const std::string& node, const std::vector<UserRequest>& requests) const {
    Argv calls;
    Nanos takes{};
    for (const UserRequest& one : requests) {
      calls.push_back(shell_quote({"request", std::to_string(calls.size()),
                                   certificates_in(one.request.ca_file),
                                   curl_config(one.request, look_.address)}));
      takes += one.request.timeout;
    }
    Told told{call(node, join(calls, " &&\n"), takes)};
    for (std::size_t i = 0; i < requests.size(); ++i) {
      told.sight = sight_in(told.said, i, requests[i]);
      if (!told.sight || !told.sight->sight.is_good()) break;
    }
    return told;
  }

  void ask_about_silent_nodes() {
    std::string calls;
    for (const std::string& name : look_.silent)
      if (const Node& node = *cluster_.find_node(name); !node.is_in_docker())
        // A router may forward another port to it.
        for (const int port : std::set{ssh_port(node.ssh), kUsualSshPort})
          calls += shell_quote({"greet", name, node.address, std::to_string(port)}) + " &\n";
    if (calls.empty()) return;
    const Nanos takes = cluster_.scaled(kGreetingMax);
    for (const NodeFacts& said : in_parallel(peers_, [&](const std::string& peer) {
           return call(peer, "echo '== greeted'\n" + calls + "wait", takes);
         }))
      if (const Fact<Argv> greeted = said.lines("greeted"))
        for (const std::string& name : *greeted)
          if (contains(look_.silent, name)) look_.locked_out.emplace(name, said.node);
    // A node that greets this machine too is not locked, but hangs.
    std::erase_if(look_.locked_out, [&](const auto& one) {
      return nodes_.remote(one.first)->knock(Deadline::after(takes), stop_) == SignOfLife::greeting;
    });
  }

  const NodeSet& nodes_;
  const std::stop_token& stop_;
  const Cluster& cluster_ = nodes_.cluster();
  SecondLook look_;
  Argv peers_;  // that run our scripts
};

// None: the nodes are only asked whether they answer.
std::optional<UserNeeds> needs_of_nodes(const Cluster& cluster, const std::optional<Sight>& here,
                                        UserNeeds needs, bool has_logged_in) {
  if (!here || !here->is_in_doubt() || !cluster.has_web_service()) return std::nullopt;
  if (here->needs_login()) {
    // Wrong passwords may be what has got this machine turned away.
    if (here->meaning == Meaning::turned_away && !has_logged_in) return std::nullopt;
    // A node uploads in a simpler way than users do, so its success disproves only a refusal.
    if (here->asked == AskedFor::upload && !here->is_refusal()) return std::nullopt;
    needs.first_page = needs.health = false;
    return needs;
  }
  // The health page may work while the users' files do not.
  needs.files = has_logged_in;
  needs.upload_of_run.clear();
  return needs;
}

}  // namespace
}  // namespace second_look

LoginEvidence ask_provider_from_nodes(const NodeSet& nodes, const LoginProvider& provider,
                                      Nanos timeout, const Argv& known_silent,
                                      const std::stop_token& stop) {
  LoginEvidence evidence{provider};
  HttpRequest request = provider.asked;
  request.timeout = timeout;
  if (provider.state == LoginProvider::State::works)
    evidence.inside = second_look::ask_from_inside(nodes, request, known_silent, stop);
  if (!provider.fails_here()) return evidence;
  evidence.sights = second_look::Looker(nodes, stop).ask_provider(request, known_silent);
  // A provider elsewhere seldom has its certificate from the service's own CA.
  if (evidence.sights.empty() && !std::exchange(request.ca_file, {}).empty())
    evidence.sights = second_look::Looker(nodes, stop).ask_provider(request, known_silent);
  return evidence;
}

SecondLook take_second_look(const NodeSet& nodes, const std::optional<Sight>& here,
                            const UserNeeds& needs, bool has_logged_in, const Argv& known_silent,
                            const std::stop_token& stop) {
  return second_look::Looker(nodes, stop)
      .look(second_look::needs_of_nodes(nodes.cluster(), here, needs, has_logged_in), known_silent);
}

}  // namespace ernstfall
