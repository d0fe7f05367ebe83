// service_folder: MKCOL and DELETE, repeated, and nothing left in the trash.
#include "probes/service_folder.h"

#include <vector>

#include "harness/foundation/core/lists.h"
#include "probes/http_judgement.h"
#include "probes/service_request.h"
#include "probes/service_trash.h"

namespace ernstfall {
namespace {

constexpr int kBadGateway = 502;

Result<Question> about_folder(const ServiceConfig& service, std::string_view method,
                              const std::string& run_id, std::vector<int> good) {
  // With the slash that names a collection: without it Apache redirects instead of answering.
  ERNSTFALL_TRY(HttpRequest request, webdav_request(service, method, run_folder(run_id) + "/"));
  return Question{service, std::move(request),
                  [good = std::move(good)](const HttpResponse& response) -> Judgement {
                    if (!response.completed()) return {Outcome::failed, response.error};
                    if (contains(good, response.status)) return {Outcome::ok, {}};
                    return {Outcome::failed, status_words(response.status)};
                  },
                  method};
}

}  // namespace

Status make_service_folder(HttpEngine& http, const ServiceConfig& service,
                           const std::string& run_id, const RetryLimits& retries,
                           const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(const Question question, about_folder(service, "MKCOL", run_id, {201, 405}));
  return ask_until_good(http, question, retries, stop, say);
}

Status remove_service_folder(HttpEngine& http, const ServiceConfig& service,
                             const std::string& run_id, Deadline deadline,
                             const std::stop_token& stop, const Say& say) {
  ERNSTFALL_TRY(Question question, about_folder(service, "DELETE", run_id, {200, 204, 404}));
  question.request.headers.push_back("X-NC-Skip-Trashbin: true");  // Nextcloud, since January 2025
  // Deleting thousands of files is slow and a retry starts over, so one try gets all the time.
  ERNSTFALL_CHECK(ask_until_good(http, question, {deadline}, stop, say));
  return purge_from_trash(http, service, split(run_folder(run_id), '/').back(), {deadline}, stop,
                          say);
}

Status keep_service_folder(HttpEngine& http, const ServiceConfig& service,
                           const std::string& run_id, Deadline deadline) {
  if (service.has_client()) return fail(Errc::unsupported, "a client cannot rename them");
  ERNSTFALL_CHECK(remove_service_folder(http, service, kEvidence, deadline, {}));
  ERNSTFALL_TRY(Question question, about_folder(service, "MOVE", run_id, {201, 204}));
  std::string to = webdav_url(service, run_folder(kEvidence) + "/");
  question.request.headers.push_back("Destination: " + to);
  if (constexpr std::string_view kSecure = "https"; to.starts_with(kSecure)) {
    HttpRequest request = question.request;
    request.timeout = std::max(deadline.remaining(), Nanos(kNsPerMs));
    ERNSTFALL_TRY(const HttpResponse first, http.perform(std::move(request), {}));
    if (question.judge(first).outcome == Outcome::ok) return {};
    // Behind an ingress that ends TLS, Apache takes a destination with https for another server's.
    if (first.status == kBadGateway)
      question.request.headers.back() = "Destination: " + to.erase(kSecure.size() - 1, 1);
  }
  return ask_until_good(http, question, {deadline}, {});
}

}  // namespace ernstfall
