// http_judgement: what an HTTP response says about the service. Pure: no I/O, no clock.
//
//   completed   the status and the body decide, by the contract of each probe below
//   no answer   our own fault: missed. Not in time: timeout. Anything else: failed
//   a write     that may have been sent and has no answer: indeterminate, it may be stored
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"

namespace ernstfall {

// What any answer means, before its status is held against what was asked for.
enum class Meaning : std::uint8_t {
  answered,             // the status and the body decide
  no_answer,            // users get none either, as far as this machine can tell
  maintenance,          // the status page says that the service is closed on purpose
  certificate_expired,  // every client refuses it
  // These say nothing about what users get.
  turned_away,  // by a rate limit or a ban
  untrusted,    // users may trust a certificate that this machine does not
  not_asked,    // this machine could not send the request, or does not know the name
};
Meaning meaning_of(const HttpResponse& response);

struct Judgement {
  Outcome outcome = Outcome::failed;
  std::string detail;  // empty when there is nothing to say beyond the status
};

// A known file that takes longer than this is available, but degraded.
constexpr Nanos kSlowRead = std::chrono::seconds(2);

// For an incomplete exchange that cannot have stored anything.
Judgement judge_no_answer(const HttpResponse& response);
// GET of a page: 200, the text is in it, and it is a JSON object with all members of `json`. Text
// that consists of JSON members, such as "installed":true, matches regardless of white space.
Judgement judge_page(const HttpResponse& response, std::string_view contains,
                     std::string_view json = "{}");
// GET of a file that we wrote: 200 and the same bytes; 425 and slow are degraded.
Judgement judge_known_file(const HttpResponse& response, std::size_t size, std::string_view sha256);
// PUT under a new name: 201, or 204.
Judgement judge_stored(const HttpResponse& response);

// By the status page of OpenCloud, ownCloud or Nextcloud. None: this is no such page.
std::optional<bool> says_maintenance(std::string_view status_page);

// For Sample::code.
std::int32_t code_of(const HttpResponse& response);
// Explains an unexpected status: "no space left" for 507.
std::string status_words(int status, std::string_view expected = "a success");

constexpr int kUnauthorized = 401;
constexpr int kStillProcessing = 425;
constexpr int kTooManyRequests = 429;
// By a rate limit or a ban, which says nothing about what users get.
bool is_turned_away(const HttpResponse& response);
Nanos retry_after(const HttpResponse& response);  // from 1 s to 1 min

}  // namespace ernstfall
