// power_http: shared by the HTTP power controls: trust, deadlines, mapping responses to errors, and
// keeping secrets out of errors.
#pragma once

#include <map>
#include <memory>
#include <nlohmann/json_fwd.hpp>
#include <string>

#include "harness/execution/inject/power.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/http/engine.h"

namespace ernstfall {

class PowerHttp {
 public:
  explicit PowerHttp(const PowerConfig& config) : config_(config) {}

  // For `path` under the cluster file's URL, without credentials. Errc::usage when the pinned
  // certificate cannot be read.
  Result<HttpRequest> request(std::string method, std::string_view path) const;
  // Adds user and password. Errc::usage when the password cannot be read.
  Status sign(HttpRequest& request, HttpRequest::Auth auth);
  // A complete response, whatever its status; redirects to another path of the same host are
  // followed. Errc::host_key for a certificate that is not trusted, Errc::timeout,
  // Errc::unreachable, Errc::cancelled, Errc::io (local resources exhausted).
  Result<HttpResponse> send(HttpRequest request, Deadline deadline, const std::stop_token& stop);

  // Redacts `secret` from later quotes; may replace an earlier secret of the same name.
  void hide(const std::string& name, std::string secret);
  // The start of a response, on one line, with secrets redacted.
  std::string quote(std::string_view text) const;
  // Maps an unexpected status to Errc::auth or Errc::protocol. `said` is the server's explanation.
  tl::unexpected<Error> refused(const HttpResponse& response, std::string_view said) const;
  // Errc::protocol if the body is not a JSON object.
  Result<nlohmann::json> json_of(const HttpResponse& response) const;

  const PowerConfig& config() const { return config_; }

 private:
  const PowerConfig config_;
  mutable Mutex mutex_;
  std::map<std::string, std::string> secrets_;
  std::unique_ptr<HttpEngine> engine_;  // created on first use: most runs need none
};

}  // namespace ernstfall
