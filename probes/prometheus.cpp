// prometheus: tells a wrong query from a server that is away, or is something else.
#include "probes/prometheus.h"

#include <cmath>

#include "harness/foundation/http/url.h"
#include "probes/service_request.h"

namespace ernstfall {

Result<nlohmann::json> ask_prometheus(HttpEngine& http, const PrometheusConfig& prometheus,
                                      const std::string& what, Nanos longest,
                                      const std::stop_token& stop) {
  ERNSTFALL_TRY(HttpRequest request, request_with_login(prometheus, prometheus.api_url(what)));
  request.timeout = longest;
  request.max_body_bytes = 16U << 20U;
  ERNSTFALL_TRY(const HttpResponse response, http.perform(std::move(request), stop));
  if (!response.completed())
    return fail_at(Errc::unreachable, prometheus.url, "Prometheus did not answer: {}",
                   response.error);
  if (response.status == 401)
    return fail_at(Errc::unreachable, prometheus.url, "HTTP 401: {}",
                   prometheus.user.empty()
                       ? "it wants a login; set `user` and `password` under `prometheus`"
                       : "it refuses the password of " + prometheus.user);
  const auto answer = nlohmann::json::parse(response.body, nullptr, false);
  const std::string status = json_text_at(answer, {"status"});
  if (status == "success" && response.status == 200) return json_at(answer, {"data"});
  const std::string why = elide(json_text_at(answer, {"error"}), 200);
  // 400: it cannot be parsed; 422: it cannot be carried out.
  if (status == "error" && (response.status == 400 || response.status == 422))
    return fail(Errc::usage, "Prometheus does not take the query: {}", why);
  return fail_at(Errc::unreachable, prometheus.url, "HTTP {}{}", response.status,
                 why.empty() ? ", and no answer of a Prometheus" : ": " + why);
}

Result<nlohmann::json> ask_grafana(HttpEngine& http, const GrafanaConfig& grafana,
                                   const std::string& path, Nanos longest,
                                   const std::stop_token& stop) {
  ERNSTFALL_TRY(HttpRequest request, request_with_login(grafana, join_url(grafana.url, path)));
  ERNSTFALL_TRY(const std::string token, read_secret(grafana.token));
  if (!token.empty()) request.headers.push_back("Authorization: Bearer " + token);
  request.timeout = longest;
  request.max_body_bytes = 16U << 20U;
  ERNSTFALL_TRY(const HttpResponse response, http.perform(std::move(request), stop));
  if (!response.completed())
    return fail_at(Errc::unreachable, grafana.url, "Grafana did not answer: {}", response.error);
  if (response.status == 401 || response.status == 403)
    return fail_at(
        Errc::refused, grafana.url,
        "HTTP {}: expected a `token` or `user` under `grafana` that may read alert rules",
        response.status);
  auto answer = nlohmann::json::parse(response.body, nullptr, false);
  // Some versions answer a list of rules with 202.
  if (response.status / 100 != 2 || !answer.is_structured())
    return fail_at(Errc::protocol, grafana.url, "HTTP {} to {}, expected 200 with Grafana's JSON",
                   response.status, path);
  return answer;
}

std::string prometheus_query(std::string_view promql) {
  return "query?query=" + percent_encode(promql);
}

std::optional<double> prometheus_value(const nlohmann::json& pair) {
  if (!pair.is_array() || pair.size() != 2 || !pair[1].is_string()) return std::nullopt;
  const auto& text = pair[1].get_ref<const std::string&>();
  const auto value = parse_number<double>(text.substr(text.starts_with('+') ? 1 : 0));
  return value && !std::isnan(*value) ? value : std::nullopt;
}

}  // namespace ernstfall
