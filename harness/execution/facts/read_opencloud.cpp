// read_opencloud: what the test user's login does not show: the login provider, and stuck uploads.
#include <nlohmann/json.hpp>

#include "harness/execution/facts/read_facts.h"
#include "harness/execution/facts/read_users.h"
#include "harness/execution/facts/try_an_upload.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

std::size_t times_in(std::string_view text, std::string_view part) {
  std::size_t times = 0;
  for (auto at = text.find(part); at != std::string_view::npos; at = text.find(part, at + 1))
    ++times;
  return times;
}

// A trial that is under way has one such file, and a power cut leaves some among good ones.
Result<bool> has_only_stuck_files(HttpEngine& http, const ServiceConfig& service,
                                  const std::string& folder, Deadline deadline,
                                  const std::stop_token& stop) {
  constexpr std::size_t kLongestListBytes = 16U << 20U;
  ERNSTFALL_TRY(HttpRequest list, webdav_request(service, "PROPFIND", folder + "/"));
  list.headers = {"Depth: 1"};
  list.body = R"(<d:propfind xmlns:d="DAV:"><d:prop><d:getetag/></d:prop></d:propfind>)";
  list.max_body_bytes = kLongestListBytes;
  list.timeout = std::max(deadline.remaining(), Nanos(kNsPerMs));
  ERNSTFALL_TRY(const HttpResponse answer, http.perform(std::move(list), stop));
  if (!answer.completed()) return fail(Errc::unreachable, "{}", answer.error);
  if (answer.status != 207 && answer.status != 404)
    return fail(Errc::protocol, "PROPFIND: {}", answer.status);
  const std::size_t stuck = times_in(answer.body, "<d:status>HTTP/1.1 425");
  return stuck > 1 && stuck + 1 == times_in(answer.body, "<d:response>");
}

Result<Argv> stuck_folders(HttpEngine& http, const ServiceFacts& facts, Deadline deadline,
                           const std::stop_token& stop) {
  // Further refused logins would bring a ban nearer.
  if (facts.login != 207) return fail(Errc::unsupported, "the test user does not get in");
  Argv stuck;
  for (const std::string& folder : {run_folder(kUploadCheck), run_folder(kEvidence)}) {
    ERNSTFALL_TRY(const bool is_stuck,
                  has_only_stuck_files(http, facts.config, folder, deadline, stop));
    if (is_stuck) stuck.push_back(folder);
  }
  return stuck;
}

}  // namespace

Result<LoginEvidence> look_at_logins(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.has_web_service()) return fail(Errc::unsupported, "it is no web service");
  const Nanos timeout = patient_timeout(cluster) / 2;
  ERNSTFALL_TRY(const auto http, nodes.world().http(RunClock{}));
  HttpRequest status = service_request(*cluster.service, "status.php");
  status.timeout = timeout;
  ERNSTFALL_TRY(const HttpResponse page, http->perform(std::move(status), stop));
  if (text_of(Json::parse(page.body, nullptr, false), "productname") != kOpenCloudProduct)
    return fail(Errc::unsupported, "the service is no OpenCloud");
  ERNSTFALL_TRY(const LoginProvider provider,
                ask_login_provider(*http, *cluster.service, Deadline::after(timeout), stop));
  return ask_provider_from_nodes(nodes, provider, timeout, {}, stop);
}

void read_opencloud(ServiceFacts& facts, HttpEngine& http, Deadline deadline,
                    const std::stop_token& stop) {
  if (facts.product != kOpenCloudProduct || facts.maintenance == true) return;
  Task provider([&] { return ask_login_provider(http, facts.config, deadline, stop); });
  facts.stuck_folders = stuck_folders(http, facts, deadline, stop);
  facts.provider = provider.get();
}

}  // namespace ernstfall
