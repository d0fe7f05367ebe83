// service_care: the health page, an upload, and the repair steps if either keeps failing.
#include "harness/execution/run/recovery/service_care.h"

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/repair_steps.h"
#include "harness/execution/run/recovery/steer_pods.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
#include "probes/client_engine.h"
#include "probes/http_judgement.h"
#include "probes/service_request.h"
#include "probes/upload_trial.h"

namespace ernstfall {
namespace {

// All scaled.
constexpr Nanos kPatientAnswerMax = std::chrono::seconds(20);
constexpr Nanos kAskServiceEvery = std::chrono::seconds(2);
constexpr Nanos kStartAfterRepairMax = std::chrono::minutes(3);
constexpr Nanos kLookForStrandedEvery = std::chrono::seconds(8);
// One failed request is no broken service.
constexpr int kLeastRequests = 3;

Result<HttpResponse> await_answer(const NodeSet& nodes, HttpRequest request,
                                  const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  ERNSTFALL_TRY(const auto http, nodes.world().http(RunClock{}));
  request.timeout =
      std::max(cluster.scaled(kPatientAnswerMax), cluster.service->timeout.value_or(Nanos()));
  return http->perform(std::move(request), stop);
}

Status served_if_good(const HttpResponse& response, const Judgement& judgement) {
  if (is_available(judgement.outcome)) return {};
  if (response.curl_error == kClientBroke) return fail(Errc::unsupported, "{}", judgement.detail);
  if (!response.completed()) return fail(Errc::unreachable, "{}", judgement.detail);
  if (is_turned_away(response)) return fail(Errc::busy, "HTTP {}", response.status);
  return fail(response.status == 401 ? Errc::auth : Errc::protocol, "HTTP {}{}{}", response.status,
              judgement.detail.empty() ? "" : ": ", judgement.detail);
}

Status ask_health_page(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const HealthRequest& health = cluster.service->health;
  ERNSTFALL_TRY(const HttpResponse page,
                await_answer(nodes, service_request(*cluster.service, health.path), stop));
  return served_if_good(page, judge_page(page, health.contains, health.json));
}

// Errc::corrupt: uploads are acknowledged, and were waited for in vain.
Status upload_a_file(const NodeSet& nodes, const std::string& run_id, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  ERNSTFALL_TRY(HttpRequest folder,
                webdav_request(*cluster.service, "GET", run_folder(run_id) + "/"));
  UploadTrial trial(
      [&](HttpRequest request) { return await_answer(nodes, std::move(request), stop); },
      std::move(folder), cluster.scaled(kReadableMax));
  ERNSTFALL_TRY(const TriedUpload tried, trial.run(stop));
  if (tried.end == TriedUpload::End::unreadable)
    return fail(Errc::corrupt, "{}", tried.judgement.detail);
  return served_if_good(tried.last, tried.judgement);
}

Text why_not_served(const Status& page, const Error& error) {
  return {error.code == Errc::busy          ? Msg::end_turned_away
          : error.code == Errc::unsupported ? Msg::end_client_broke
          : page                            ? Msg::end_uploads_fail
                                            : Msg::end_health_fails,
          {inner(message_of(error))}};
}

}  // namespace

ServiceProof prove_service(const NodeSet& nodes, const std::string& run_id, ServiceProof wanted,
                           const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.service) return {};
  // A hiccup now must not switch off the check at the end.
  const auto works = [](const auto& ask) {
    const Status first = ask();
    if (first) return true;
    return first.error().code != Errc::auth && first.error().code != Errc::corrupt &&
           ask().has_value();
  };
  return {wanted.health && works([&] { return ask_health_page(nodes, stop); }),
          wanted.uploads && works([&] { return upload_a_file(nodes, run_id, stop); })};
}

std::string ask_status_page(const NodeSet& nodes, const std::stop_token& stop) {
  const auto& service = nodes.cluster().service;
  if (!nodes.cluster().has_web_service()) return {};
  const auto page = await_answer(nodes, service_request(*service, "status.php"), stop);
  return page ? page->body : "";
}

nlohmann::json ask_product(const NodeSet& nodes, const std::stop_token& stop) {
  const auto status = nlohmann::json::parse(ask_status_page(nodes, stop), nullptr, false);
  const std::string name = json_text_at(status, {"productname"});
  if (name.empty()) return nlohmann::json::object();
  return {{"name", elide(name, 80)},
          {"version", elide(json_text_at(status, {"productversion"}), 80)}};
}

Nanos ServiceCare::grace() const {
  return nodes_.cluster().allows_repair() ? std::min(patience_, repair_after_) : patience_;
}

bool ServiceCare::rescue_pods(const std::stop_token& stop) {
  if (rescues_left_ == 0 || !next_rescue_.expired()) return false;
  const bool moved = bring_pods_to_volume(nodes_, journal_, report_, stop);
  next_rescue_ = Deadline::after(nodes_.cluster().scaled(kLookForStrandedEvery));
  if (moved) --rescues_left_;
  return moved;
}

Text ServiceCare::wait_until_served(Deadline deadline, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  // Nothing is demanded of a service that the run has not disturbed, or that failed before.
  if (!run_.service.health && !run_.service.uploads) return {};
  for (int asked = 1;; ++asked) {
    const Status page = run_.service.health ? ask_health_page(nodes_, stop) : Status();
    const Status stored =
        page && run_.service.uploads ? upload_a_file(nodes_, run_.run_id, stop) : page;
    // A service on an empty folder may answer, and even take uploads.
    Text trouble = stored ? off_volume_now(nodes_, stop) : why_not_served(page, stored.error());
    if (trouble.empty()) return {};
    // That verdict already rests on many requests.
    if (!stored && stored.error().code == Errc::corrupt) asked = std::max(asked, kLeastRequests);
    if (asked >= kLeastRequests && rescue_pods(stop)) deadline = Deadline::after(grace());
    if (asked >= kLeastRequests && deadline.expired()) return trouble;
    if (asked == kLeastRequests)
      say_(fmt::format("{}; waiting for up to {}", trouble.english(),
                       format_roughly(deadline.remaining())));
    // Services ban an address that keeps sending a refused password.
    const Nanos pause = cluster.scaled(kAskServiceEvery);
    const bool refused =
        !stored && (stored.error().code == Errc::auth || stored.error().code == Errc::busy);
    if (!sleep_until(refused ? deadline.at_most(10 * asked * pause) : Deadline::after(pause), stop))
      return trouble;
  }
}

Text ServiceCare::ensure_served(Deadline left_alone, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  if (!cluster.service) return {};
  // Without the password nothing is known, and that is no reason for a restart.
  if (const auto secret = read_secret(cluster.service->password); run_.service.uploads && !secret)
    return {Msg::end_cannot_ask, {to_string(secret.error())}};
  Text trouble = wait_until_served(left_alone, stop);
  if (trouble.empty() || hides_the_service(trouble) || stop.stop_requested()) return trouble;
  if (!cluster.allows_repair()) return clauses(trouble, Msg::end_no_repair);
  if (repaired_) return clauses(trouble, Msg::end_repair_in_vain);
  say_(trouble.english() + "; taking the cluster file's repair steps");
  const Status repaired = plan_repair(nodes_, run_, stop).and_then([&](const auto& steps) {
    repaired_ = true;
    return with_pods_steered(
        nodes_, journal_, [&] { return take_repair(nodes_, journal_, steps, report_, stop); },
        stop);
  });
  if (!repaired)
    return clauses(trouble, {Msg::end_repair_failed, {inner(message_of(repaired.error()))}});
  trouble = wait_until_served(
      Deadline::after(std::min(patience_, cluster.scaled(kStartAfterRepairMax))), stop);
  return trouble.empty() ? trouble : clauses(trouble, Msg::end_repair_in_vain);
}

bool hides_the_service(const Text& trouble) {
  return trouble.id == Msg::end_turned_away || trouble.id == Msg::end_client_broke;
}

}  // namespace ernstfall
