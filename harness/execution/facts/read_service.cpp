// read_service: what a user would get who came now. It reads four pages at once.
#include "harness/execution/facts/read_facts.h"
#include "harness/foundation/core/threads.h"
#include "probes/client_engine.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

// The answer, if its status says something about the service.
Result<HttpResponse> if_telling(const HttpResponse& response) {
  switch (meaning_of(response)) {
    case Meaning::turned_away:
      return fail(Errc::busy, "HTTP {}: {}", response.status, status_words(kTooManyRequests));
    case Meaning::untrusted:
    case Meaning::certificate_expired:
      return fail(Errc::host_key, "{}; if the certificate is right, name its CA in service.ca",
                  response.error);
    case Meaning::not_asked:
      return fail(Errc::io, "{}", response.error);
    case Meaning::no_answer:
      return fail(response.curl_error == kClientBroke ? Errc::protocol : Errc::unreachable, "{}",
                  response.error);
    default:
      return response;
  }
}

Result<int> days_until(const Result<HttpResponse>& page) {
  if (!page) return tl::unexpected(page.error());
  if (page->certificate_ends_s == 0) return fail(Errc::unsupported, "there is no certificate");
  return static_cast<int>((page->certificate_ends_s - unix_now_s()) / 86'400);
}

// A page for people instead of an answer, as a form that asks for a password; empty: it is none.
std::string page_for_people(const HttpResponse& answer) {
  constexpr int kOk = 200;
  const std::string place = answer.header("Location");
  // What follows the path may be a secret.
  if (answer.status / 100 == 3)
    return fmt::format("{}, to {}", answer.status, elide(place.substr(0, place.find('?')), 80));
  const bool form = answer.body.find("type=\"password\"") != std::string::npos;
  return answer.status == kOk && form ? "200, a login form" : "";
}

// OpenCloud, ownCloud and Nextcloud have this page; where it is another one, there is no such mode.
Result<bool> maintenance_of(const Result<HttpResponse>& status, const HealthRequest& health) {
  if (!status) return tl::unexpected(status.error());
  if (const auto said = says_maintenance(status->body)) return *said;
  const std::string seen = page_for_people(*status);
  if (!seen.empty() && health.path == HealthRequest().path)
    return fail(Errc::protocol, "status.php: {}", seen);
  return fail(Errc::unsupported, "it has no such mode");
}

int status_of(const HttpResponse& response) {
  return response.status;
}

// Who answers with a page has not said whether the user gets in.
Result<int> files_status(const HttpResponse& answer) {
  constexpr int kOk = 200;
  if (const std::string seen = page_for_people(answer); !seen.empty())
    return fail(Errc::protocol, "PROPFIND: {}", seen);
  if (answer.status == kOk)
    return fail(Errc::protocol, "PROPFIND: 200, {}", elide(answer.header("Content-Type"), 40));
  return answer.status;
}

}  // namespace

ServiceFacts read_service(const ServiceConfig& service, Nanos timeout, const World& world,
                          const std::stop_token& stop) {
  ServiceFacts facts;
  facts.config = service;
  const auto http = world.http(RunClock{});
  const auto ask = [&](const Result<HttpRequest>& wanted) {
    return Task([&, wanted]() -> Result<HttpResponse> {
      if (!http) return tl::unexpected(http.error());
      ERNSTFALL_TRY(HttpRequest request, wanted);
      request.timeout = timeout;
      return (*http)->perform(std::move(request), stop);
    });
  };
  if (service.has_client()) {
    const auto no_web = fail(Errc::unsupported, "it is no web service");
    facts.login = facts.certificate_days = facts.health = no_web;
    facts.maintenance = no_web;
    auto key = ask(webdav_request(service, "GET", run_folder("check") + "/key"));
    facts.page = key.get().and_then(if_telling).map(status_of);
    return facts;
  }
  HttpRequest first = service_request(service, "");
  first.want_certificate = true;
  Result<HttpRequest> files = fail(Errc::unsupported, "the cluster file names no user");
  if (!service.user.empty()) files = webdav_request(service, "PROPFIND", "");
  if (files) files->headers = {"Depth: 0"};
  auto page = ask(first);
  auto login = ask(files);
  auto status = ask(service_request(service, "status.php"));
  auto health = ask(service_request(service, service.health.path));
  const Result<HttpResponse> first_answer = page.get();
  const Result<HttpResponse> answered = first_answer.and_then(if_telling);
  facts.page = answered.map(status_of);
  facts.page_timed_out = first_answer && first_answer->timed_out;
  // An answer that turns us away still has the certificate.
  facts.certificate_days =
      days_until(first_answer && first_answer->completed() ? first_answer : answered);
  const Result<HttpResponse> files_answer = login.get().and_then(if_telling);
  facts.login = files_answer.and_then(files_status);
  if (files_answer) facts.login_took = Nanos(files_answer->ended - files_answer->started);
  const Result<HttpResponse> status_answer = status.get();
  facts.meaning = status_answer.map(meaning_of).value_or(Meaning::not_asked);
  const Result<HttpResponse> status_page = status_answer.and_then(if_telling);
  facts.maintenance = maintenance_of(status_page, service.health);
  if (status_page) {
    const auto said = nlohmann::json::parse(status_page->body, nullptr, false);
    facts.product = json_text_at(said, {"productname"});
    // OpenCloud's "versionstring" is a constant, for old clients.
    facts.version = json_text_at(
        said, {facts.product == kOpenCloudProduct ? "productversion" : "versionstring"});
  }
  if (http) read_opencloud(facts, **http, Deadline::after(timeout), stop);
  const Result<HttpResponse> health_page = health.get().and_then(if_telling);
  facts.health = health_page.map(status_of);
  if (!health_page) return facts;
  facts.unhealthy = judge_page(*health_page, service.health.contains, service.health.json).detail;
  facts.passed_flush_proxy = !health_page->header("X-Flush-Proxy").empty();
  return facts;
}

}  // namespace ernstfall
