// notify: sends a call, and again while that may help.
#include "harness/execution/notify/notify.h"

#include <map>

#include "harness/execution/notify/encode.h"
#include "harness/foundation/core/addresses.h"

namespace ernstfall {
namespace {

// What the other side said, in one short line and without the secret that it may repeat.
std::string said(std::string_view text, const std::string& secret) {
  std::string line(text);
  for (const std::string& hidden : {secret, encode_for_url(secret)})
    line = mask_secret(line, hidden);
  line = elide(trim(on_one_line(line)), 160);
  return line.empty() ? line : ": " + line;
}

// Scheme and host alone: the rest of a URL may be a secret.
std::string host_in(const std::string& location) {
  const std::size_t host = location.find("://");
  if (host == std::string::npos) return "another path";
  return location.substr(0, location.find('/', host + 3));
}

Status judge_answer(const HttpResponse& response, const std::vector<NotifyRefusal>& refusals,
                    const std::string& secret) {
  if (response.untrusted)
    return fail(Errc::host_key, "its certificate is not trusted{}", said(response.error, secret));
  if (!response.completed())
    return fail(response.timed_out ? Errc::timeout : Errc::unreachable, "does not answer{}",
                said(response.error, secret));
  const std::string text = said(response.body, secret);
  if (response.status >= 200 && response.status < 300) {
    for (const NotifyRefusal& refusal : refusals)
      if (response.body.find(refusal.text) != std::string::npos)
        return fail(refusal.later ? Errc::unreachable : Errc::protocol, "did not take it{}", text);
    return {};
  }
  if (response.status >= 300 && response.status < 400)
    return fail(Errc::protocol, "redirects to {} ({}); the url has to name that",
                said(host_in(response.header("location")), secret).substr(2), response.status);
  if (response.status == 401 || response.status == 403)
    return fail(Errc::auth, "refused our credentials ({}){}", response.status, text);
  // Too many at once, or its own trouble: later it may take it.
  const bool later = response.status == 429 || response.status >= 500;
  return fail(later ? Errc::unreachable : Errc::protocol, "answered with status {}{}",
              response.status, text);
}

Status send_once(const NotifyCall& call, const std::string& secret, Nanos timeout,
                 const std::stop_token& stop, const World& world) {
  if (call.request) {
    ERNSTFALL_TRY(const auto engine, world.http(RunClock()));
    ERNSTFALL_TRY(const HttpResponse response, engine->perform(*call.request, stop));
    return judge_answer(response, call.refusals, secret);
  }
  ERNSTFALL_TRY(const ProcessResult result,
                run_process(*call.command, Deadline::after(timeout), stop));
  if (result.ok()) return {};
  return fail(Errc::unreachable, "{}: {}", call.command->argv.front(),
              elide(result.summary(), 160));
}

bool may_help_later(const Error& error) {
  return error.code == Errc::unreachable || error.code == Errc::timeout;
}

}  // namespace

const NotifyPauses& usual_pauses() {
  static const NotifyPauses kPauses{std::chrono::seconds(2), std::chrono::seconds(8),
                                    std::chrono::seconds(20), std::chrono::seconds(30)};
  return kPauses;
}

Status tell(const NotifyConfig& notify, const Notice& notice, const NotifyPauses& pauses,
            const std::stop_token& stop, const World& world) {
  std::string secret;
  if (notify.secret.kind != SecretRef::Kind::none) {
    ERNSTFALL_TRY(secret, read_secret(notify.secret));
  }
  ERNSTFALL_TRY(const NotifyCall call, call_for(notify, notice, secret, wall_now()));
  auto pause = pauses.begin();
  while (true) {
    const Status sent = send_once(call, secret, notify.timeout, stop, world);
    if (sent || !may_help_later(sent.error()) || pause == pauses.end()) return sent;
    if (!sleep_until(Deadline::after(*pause++), stop)) return sent;
  }
}

std::vector<std::string> hosts_of(const Cluster& cluster) {
  std::vector<std::string> hosts;
  for (const Node& node : cluster.nodes) {
    hosts.push_back(node.name);
    for (std::string& address : node.addresses()) hosts.push_back(std::move(address));
  }
  if (cluster.has_web_service()) hosts.push_back(host_of_url(cluster.service->url));
  return hosts;
}

std::vector<std::string> notifier_names(const std::vector<NotifyConfig>& notify) {
  std::vector<std::string> names;
  std::map<std::string, int> known;
  for (const NotifyConfig& one : notify) {
    const std::string name(notify_kind_name(one.kind));
    const int n = ++known[name];
    names.push_back(n == 1 ? name : fmt::format("{}-{}", name, n));
  }
  return names;
}

}  // namespace ernstfall
