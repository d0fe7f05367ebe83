// http_judgement: maps status, body and error of an answer to an outcome.
#include "probes/http_judgement.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "probes/json_match.h"

namespace ernstfall {
namespace {

Judgement wrong_status(const HttpResponse& response, std::string_view expected) {
  if (is_turned_away(response)) return {Outcome::missed, status_words(kTooManyRequests)};
  return {Outcome::failed, status_words(response.status, expected)};
}

}  // namespace

Meaning meaning_of(const HttpResponse& response) {
  if (response.certificate_expired) return Meaning::certificate_expired;
  if (response.untrusted) return Meaning::untrusted;
  if (response.our_fault || response.unresolved) return Meaning::not_asked;
  if (!response.completed()) return Meaning::no_answer;
  if (is_turned_away(response)) return Meaning::turned_away;
  return says_maintenance(response.body) == true ? Meaning::maintenance : Meaning::answered;
}

// A plain 403 is also what a web server says of a volume that is gone or read-only.
bool is_turned_away(const HttpResponse& response) {
  const bool is_ban =
      response.status == 403 && (!response.header("Retry-After").empty() ||
                                 response.body.find("CrowdSec") != std::string::npos);
  return response.completed() && (response.status == kTooManyRequests || is_ban);
}

Nanos retry_after(const HttpResponse& response) {
  constexpr int kLongestSeconds = 60;
  const int seconds = parse_number<int>(trim(response.header("Retry-After"))).value_or(1);
  return std::chrono::seconds(std::clamp(seconds, 1, kLongestSeconds));
}

std::string status_words(int status, std::string_view expected) {
  switch (status) {
    case 401:
      return "the credentials were refused";
    case 403:
      return "forbidden";
    case 404:
      return "not there";
    case 409:
      return "conflict; the folder is not there";
    case 413:
      return "too large for the service";
    case 423:
      return "locked";
    case 425:
      return "still being processed";
    case 429:
      return "too many requests: a rate limit or a ban";
    case 500:
      return "error inside the service";
    case 502:
      return "the ingress got no answer";
    case 503:
      return "unavailable";
    case 504:
      return "the ingress got no answer in time";
    case 507:
      return "no space left";
    default:
      return status >= 300 && status < 400 ? "redirected"
                                           : fmt::format("HTTP {}, expected {}", status, expected);
  }
}

std::int32_t code_of(const HttpResponse& response) {
  return response.completed() ? response.status : -response.curl_error;
}

Judgement judge_no_answer(const HttpResponse& response) {
  if (response.our_fault) return {Outcome::missed, response.error};
  return {response.timed_out ? Outcome::timeout : Outcome::failed, response.error};
}

Judgement judge_page(const HttpResponse& response, std::string_view contains,
                     std::string_view json) {
  if (!response.completed()) return judge_no_answer(response);
  if (response.status != 200) return wrong_status(response, "200");
  if (response.body.find(contains) == std::string::npos && !json_has_text(response.body, contains))
    return {Outcome::failed, fmt::format("the page does not contain {}", contains)};
  const std::string missing = missing_in_json(response.body, json);
  return {missing.empty() ? Outcome::ok : Outcome::failed, missing};
}

Judgement judge_known_file(const HttpResponse& response, std::size_t size,
                           std::string_view sha256) {
  if (!response.completed()) return judge_no_answer(response);
  if (response.status == 425) return {Outcome::degraded, status_words(425)};
  if (response.status == 404) return {Outcome::failed, "the known file is gone"};
  if (response.status != 200) return wrong_status(response, "200");
  if (response.body.size() != size)
    return {Outcome::failed, fmt::format("the known file differs: {} bytes instead of {}",
                                         response.body.size(), size)};
  if (sha256_hex(response.body) != sha256)
    return {Outcome::failed, "the known file differs: other bytes"};
  if (const Nanos took(response.ended - response.started); took > kSlowRead)
    return {Outcome::degraded, "slow: " + format_duration(took)};
  return {Outcome::ok, {}};
}

Judgement judge_stored(const HttpResponse& response) {
  if (!response.completed()) {
    // One that we cancelled ourselves says nothing about the service, sent or not.
    if (response.maybe_sent && !response.our_fault) return {Outcome::indeterminate, response.error};
    return judge_no_answer(response);
  }
  if (response.status == 201 || response.status == 204) return {Outcome::ok, {}};
  return wrong_status(response, "201 or 204");
}

std::optional<bool> says_maintenance(std::string_view status_page) {
  const auto said = nlohmann::json::parse(status_page, nullptr, false);
  const nlohmann::json& maintenance = json_at(said, {"maintenance"});
  return maintenance.is_boolean() ? std::optional(maintenance.get<bool>()) : std::nullopt;
}

}  // namespace ernstfall
