// read_users: a user's requests, and the order in which this machine and the nodes make them.
#include "harness/execution/facts/read_users.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/hash.h"
#include "probes/client_engine.h"
#include "probes/service_request.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace user_reader {
namespace {

constexpr Nanos kPatientAnswerMax = std::chrono::seconds(20);  // scaled

// For a request whose answer differs from service to service.
auto good_unless(bool (*is_bad)(int status)) {
  return [is_bad](const HttpResponse& response) -> Judgement {
    if (!response.completed()) return judge_no_answer(response);
    if (!is_bad(response.status) && !is_turned_away(response)) return {Outcome::ok, {}};
    return {Outcome::failed, status_words(response.status)};
  };
}

// For the nodes, which only have to show whether such requests get through.
Status add_upload(const ServiceConfig& service, const std::string& run_id,
                  std::vector<UserRequest>& all) {
  const std::string folder = run_folder(run_id) + "/";
  ERNSTFALL_TRY(HttpRequest request, webdav_request(service, "MKCOL", folder));
  all.push_back(
      {AskedFor::upload, request, good_unless([](int status) { return status == kUnauthorized; })});
  request.method = "PUT";
  request.url = webdav_url(service, folder + "served-" + make_token());
  request.body = run_id;
  all.push_back({AskedFor::upload, request, judge_stored});
  request.method = "GET";
  request.body.clear();
  all.push_back({AskedFor::upload, request, [run_id](const HttpResponse& response) {
                   return judge_known_file(response, run_id.size(), sha256_hex(run_id));
                 }});
  return {};
}

Result<Sight> upload_and_read(HttpEngine& http, const Cluster& cluster, const UserNeeds& needs,
                              const std::stop_token& stop) {
  ERNSTFALL_TRY(HttpRequest folder,
                webdav_request(*cluster.service, "GET", run_folder(needs.upload_of_run) + "/"));
  folder.timeout = needs.timeout;
  UploadTrial trial([&](HttpRequest request) { return http.perform(std::move(request), stop); },
                    folder, cluster.scaled(kReadableMax));
  ERNSTFALL_TRY(const TriedUpload tried, trial.run(stop));
  if (tried.last.curl_error == kClientBroke) return fail(Errc::unsupported, "{}", tried.last.error);
  if (tried.end == TriedUpload::End::unreadable)
    return Sight{tried.judgement.detail, Meaning::answered, tried.last.status, AskedFor::upload,
                 true};
  const auto judge = [&tried](const HttpResponse&) { return tried.judgement; };
  return UserRequest{AskedFor::upload, folder, judge}.sight_of(tried.last);
}

// The health page need not be the one that tells of maintenance.
bool is_in_maintenance(HttpEngine& http, const ServiceConfig& service, Nanos timeout,
                       const std::stop_token& stop) {
  HttpRequest request = service_request(service, "status.php");
  request.timeout = timeout;
  return http.perform(std::move(request), stop).map(meaning_of) == Meaning::maintenance;
}

}  // namespace
}  // namespace user_reader

Sight UserRequest::sight_of(const HttpResponse& response) const {
  const Judgement judgement = judge(response);
  if (is_available(judgement.outcome)) return {};
  const Meaning meaning = meaning_of(response);
  if (!response.completed())
    return {judgement.detail.empty() ? "no answer" : judgement.detail, meaning, 0, asked};
  std::string flaw = fmt::format("HTTP {}", response.status);
  if (meaning != Meaning::turned_away && !judgement.detail.empty()) flaw += ": " + judgement.detail;
  return {flaw, meaning, response.status, asked};
}

Result<std::vector<UserRequest>> user_requests(const ServiceConfig& service,
                                               const UserNeeds& needs) {
  using user_reader::good_unless;
  std::vector<UserRequest> all;
  if (needs.health)
    all.push_back({AskedFor::health, service_request(service, service.health.path),
                   [health = service.health](const HttpResponse& response) {
                     return judge_page(response, health.contains, health.json);
                   }});
  // Some ask for a password here, and a node makes no further request after a 401.
  if (needs.first_page)
    all.push_back({AskedFor::first_page, service_request(service, ""),
                   good_unless([](int status) { return status >= 500; })});
  if (needs.files) {
    ERNSTFALL_TRY(HttpRequest request, webdav_request(service, "PROPFIND", ""));
    request.headers = {"Depth: 0"};
    all.push_back({AskedFor::files, request, good_unless([](int status) {
                     return status >= 500 || status == kUnauthorized || status == 403;
                   })});
  }
  if (!needs.upload_of_run.empty())
    ERNSTFALL_CHECK(user_reader::add_upload(service, needs.upload_of_run, all));
  for (UserRequest& one : all) one.request.timeout = needs.timeout;
  return all;
}

Nanos patient_timeout(const Cluster& cluster) {
  return std::max(cluster.scaled(user_reader::kPatientAnswerMax),
                  cluster.service ? cluster.service->timeout.value_or(Nanos()) : Nanos());
}

UserNeeds reading_needs(const Cluster& cluster) {
  return {.health = cluster.has_web_service(),
          .files = cluster.has_web_service() && !cluster.service->user.empty(),
          .timeout = patient_timeout(cluster)};
}

Result<Sight> ask_from_here(const NodeSet& nodes, const UserNeeds& needs,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto requests, user_requests(*nodes.cluster().service, needs));
  ERNSTFALL_TRY(const auto http, nodes.world().http(RunClock{}));
  for (const UserRequest& one : requests) {
    if (one.asked == AskedFor::upload)
      return user_reader::upload_and_read(*http, nodes.cluster(), needs, stop);
    ERNSTFALL_TRY(const HttpResponse response, http->perform(one.request, stop));
    if (response.curl_error == kClientBroke) return fail(Errc::unsupported, "{}", response.error);
    if (Sight sight = one.sight_of(response); !sight.is_good()) return sight;
  }
  return Sight();
}

UsersSeen look_at_users(const NodeSet& nodes, const UserNeeds& needs, LookWhen when,
                        const std::stop_token& stop, std::optional<Sight> failed) {
  const Cluster& cluster = nodes.cluster();
  UsersEvidence evidence{.here = std::move(failed), .follows_fault = when == LookWhen::after_fault};
  const auto ask = [&] {
    return ask_from_here(nodes, needs, stop).map([&](const Sight& got) { evidence.here = got; });
  };
  const auto is_in_doubt = [&] { return evidence.here && evidence.here->is_in_doubt(); };
  Status asked;
  if (!evidence.here && (needs.health || !needs.upload_of_run.empty())) asked = ask();
  if (is_in_doubt() && evidence.here->status >= 500 && cluster.has_web_service())
    if (const auto http = nodes.world().http(RunClock{});
        http && user_reader::is_in_maintenance(**http, *cluster.service, needs.timeout, stop))
      evidence.here->meaning = Meaning::maintenance;
  const bool has_logged_in = evidence.follows_fault && !needs.upload_of_run.empty();
  // The nodes' answers are about one failure, so a different one at the next try needs new ones.
  for (int round = 0; round < 2 && asked && (is_in_doubt() || when == LookWhen::node_is_silent);
       ++round) {
    evidence.others = take_second_look(nodes, evidence.here, needs, has_logged_in, {}, stop);
    if (!is_in_doubt() || !evidence.others.calls_for_another_try()) break;
    const AskedFor failed_first = evidence.here->asked;
    asked = ask();
    if (!is_in_doubt() || evidence.here->asked == failed_first) break;
  }
  // The nodes' answers are missing then, and a failure here alone proves no outage.
  if (asked && is_in_doubt() && stop.stop_requested()) asked = fail(Errc::cancelled, "stopped");
  if (asked) return {users_state(cluster, evidence), evidence.here.value_or(Sight())};
  const bool is_client = asked.error().code == Errc::unsupported;
  return {users_because(is_client ? UsersReason::client_broke : UsersReason::cannot_ask,
                        {to_string(asked.error())})};
}

}  // namespace ernstfall
