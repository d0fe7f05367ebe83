// login_provider: OpenID Connect Discovery 1.0, asked once or as the probe login.provider.
#include "probes/login_provider.h"

#include <nlohmann/json.hpp>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/http/url.h"
#include "probes/http_probe.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace login_provider {
namespace {

using State = LoginProvider::State;

constexpr std::string_view kDiscovery = ".well-known/openid-configuration";
constexpr std::string_view kIssuerRelation = "http://openid.net/specs/connect/1.0/issuer";
constexpr std::size_t kLongestUrlBytes = 500;

// It goes into reports and commands, and libcurl would send a password that is part of it.
bool is_plain_url(std::string_view url) {
  return (url.starts_with("https://") || url.starts_with("http://")) &&
         url.size() <= kLongestUrlBytes &&
         std::ranges::all_of(url, [](char c) { return c > ' ' && c <= '~' && c != '@'; });
}

Json json_of_page(const HttpResponse& page) {
  if (!page.completed() || page.status != 200) return {};
  return Json::parse(page.body, nullptr, false);
}

// `service.resolve` is the address of the service's own name only.
HttpRequest request_for(const WebAccess& service, const std::string& url) {
  HttpRequest request = service_request(service, "");
  if (host_of_url(url) != host_of_url(service.url)) request.resolve_address.clear();
  request.url = url;
  return request;
}

bool says_nothing(const HttpResponse& answer) {
  const Meaning meaning = meaning_of(answer);
  if (!answer.completed()) return meaning == Meaning::untrusted || meaning == Meaning::not_asked;
  return hides_the_provider(answer.status);
}

// The discovery document, and then the keys that it names.
class Visit {
 public:
  Visit(WebAccess service, const std::string& issuer)
      : service_(std::move(service)), asked_(request_for(service_, join_url(issuer, kDiscovery))) {}

  const HttpRequest& asked() const { return asked_; }

  NextStep operator()(const HttpResponse& answer) {
    // A provider elsewhere seldom has its certificate from the service's own CA.
    if (answer.untrusted && !answer.certificate_expired && !asked_.ca_file.empty() &&
        host_of_url(asked_.url) != host_of_url(service_.url)) {
      asked_.ca_file.clear();
      return asked_;
    }
    const std::string what = wants_keys_ ? "its keys" : "its discovery document";
    const Json page = json_of_page(answer);
    const std::string keys_url = json_text_at(page, {"jwks_uri"});
    if (wants_keys_ && page.is_object()) return Judgement{Outcome::ok, {}};
    if (!wants_keys_ && is_plain_url(keys_url)) {
      wants_keys_ = true;
      asked_ = request_for(service_, keys_url);
      return asked_;
    }
    Judgement judgement{Outcome::failed, "another page comes instead"};
    if (!answer.completed())
      judgement = judge_no_answer(answer);
    else if (answer.status != 200)
      judgement.detail = fmt::format("HTTP {}", answer.status);
    if (says_nothing(answer)) judgement.outcome = Outcome::missed;
    judgement.detail = what + ": " + judgement.detail;
    return judgement;
  }

 private:
  WebAccess service_;
  HttpRequest asked_;
  bool wants_keys_ = false;
};

using Ask = std::function<Result<HttpResponse>(HttpRequest)>;

std::string issuer_named_in(const Json& page) {
  for (const Json& link : objects_of(page, "links"))
    if (text_of(link, "rel") == kIssuerRelation) return text_of(link, "href");
  const std::string authority = json_text_at(page, {"openIdConnect", "authority"});
  return authority.empty() ? json_text_at(page, {"issuer"}) : authority;
}

Result<std::string> find_issuer(const Ask& ask, const ServiceConfig& service) {
  const std::string webfinger =
      fmt::format(".well-known/webfinger?resource={}&rel={}", percent_encode(service.url),
                  percent_encode(kIssuerRelation));
  HttpResponse answer;
  for (const std::string& path : {webfinger, std::string("config.json"), std::string(kDiscovery)}) {
    ERNSTFALL_TRY(answer, ask(service_request(service, path)));
    if (!answer.completed()) return fail(Errc::unreachable, "{}", answer.error);
    if (is_turned_away(answer)) return fail(Errc::busy, "HTTP {}", answer.status);
    if (std::string issuer = issuer_named_in(json_of_page(answer)); is_plain_url(issuer))
      return issuer;
  }
  // The service passes that request on to its provider.
  if (answer.status >= 500) return service.url;
  return fail(Errc::unsupported, "the service names no login provider");
}

State state_of(const Judgement& judgement, const HttpResponse& last) {
  if (judgement.outcome == Outcome::ok) return State::works;
  if (judgement.outcome == Outcome::missed) return State::unknown;
  return meaning_of(last) == Meaning::no_answer ? State::silent : State::broken;
}

Ask asker(HttpEngine& http, Deadline deadline, const std::stop_token& stop) {
  return [&http, deadline, stop](HttpRequest request) {
    request.timeout = std::max(deadline.remaining(), Nanos(kNsPerMs));
    return http.perform(std::move(request), stop);
  };
}

Result<std::unique_ptr<Probe>> make_probe(const ProbeContext& context, const ProbeSpec& spec,
                                          const Node*) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, spec.probe));
  const Deadline deadline = retry_limits(context.cluster, spec.timeout).deadline;
  ERNSTFALL_TRY(const std::string issuer,
                find_issuer(asker(context.http, deadline, context.stop), *service));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  return make_http_probe(context, source, spec, {.slot = [visit = Visit(*service, issuer)] {
                           return SlotRequests{visit.asked(), visit};
                         }});
}

}  // namespace
}  // namespace login_provider

// A client would follow a redirect, and a firewall may refuse only what is no browser.
bool hides_the_provider(int status) {
  return status / 100 == 3 || contains(std::array{kUnauthorized, 403, kTooManyRequests}, status);
}

Result<LoginProvider> ask_login_provider(HttpEngine& http, const ServiceConfig& service,
                                         Deadline deadline, const std::stop_token& stop) {
  using namespace login_provider;
  const Ask ask = asker(http, deadline, stop);
  ERNSTFALL_TRY(const std::string issuer, find_issuer(ask, service));
  Visit visit(service, issuer);
  while (true) {
    ERNSTFALL_TRY(const HttpResponse answer, ask(visit.asked()));
    const NextStep step = visit(answer);
    if (const auto* const judgement = std::get_if<Judgement>(&step))
      return LoginProvider{issuer, state_of(*judgement, answer), visit.asked(), judgement->detail};
  }
}

const ProbeType kLoginProvider{
    .name = "login.provider",
    .summary =
        "the discovery document and keys of the provider at which users log in; every run with "
        "OpenCloud has it",
    .params = {},
    .default_rate_hz = 1,
    .default_timeout = std::chrono::seconds(5),
    .make = login_provider::make_probe,
    .service_rank = 1,
};

}  // namespace ernstfall
