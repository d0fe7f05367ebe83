// ask_until: retries a request until the answer is good: before anything is measured, and when the
// run's files are removed. Never while a probe measures.
#pragma once

#include <functional>
#include <optional>
#include <stop_token>
#include <string_view>

#include "harness/foundation/core/say.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"
#include "probes/http_judgement.h"

namespace ernstfall {

struct RetryLimits {
  Deadline deadline;  // no request starts later
  // Time for one answer, even past the deadline. None: the time remaining.
  std::optional<Nanos> request = {};
  // A longer deadline while credentials are refused: a freshly started service may not know its
  // users for up to a minute.
  std::optional<Deadline> refused = {};
};
// For the first request of a probe or load whose later requests get `timeout`. Scaled for slow
// clusters, and never less than `timeout`.
RetryLimits retry_limits(const Cluster& cluster, Nanos timeout);

struct Question {
  const ServiceConfig& service;  // whose credentials the request carries
  HttpRequest request;
  std::function<Judgement(const HttpResponse&)> judge;
  std::string_view what;  // "storing a file"
};

// A starting service refuses valid credentials at first, so they are tried three times, spread over
// the time; `say` hears of that at once. Errc::unreachable with the last response and its count, or
// Errc::auth with the source of the credentials.
Status ask_until_good(HttpEngine& http, const Question& question, const RetryLimits& retries,
                      const std::stop_token& stop, const Say& say = {});

}  // namespace ernstfall
