// http_testing: requests to a server whose answers a test chooses.
#pragma once

#include <gtest/gtest.h>

#include "harness/foundation/http/engine.h"
#include "tests/mocks/http_server.h"

namespace ernstfall::http_testing {

using mocks::HttpServer;
using std::chrono::milliseconds;
using std::chrono::seconds;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;

// Long enough that nothing but a hang reaches it.
inline constexpr Nanos kLong = seconds(30);
inline constexpr Nanos kShort = seconds(1);
inline constexpr Nanos kProbeTimeout = milliseconds(250);

inline HttpServer::Script always(Answer answer) {
  return [answer](const HttpServer::Received&) { return answer; };
}
inline Answer faulty(Fault fault) {
  Answer answer;
  answer.fault = fault;
  return answer;
}

class HttpEngineTest : public testing::Test {
 protected:
  HttpEngineTest() : engine_(std::move(*HttpEngine::start(clock_))) {}

  HttpResponse perform(HttpRequest request) {
    const auto response = engine_->perform(std::move(request), std::stop_token());
    EXPECT_TRUE(response.has_value());
    return response ? *response : HttpResponse();
  }
  static HttpRequest get(const std::string& url, Nanos timeout = kLong) {
    HttpRequest request;
    request.url = url;
    request.timeout = timeout;
    return request;
  }
  static HttpRequest put(const std::string& url, std::size_t size, Nanos timeout = kLong) {
    HttpRequest request = get(url, timeout);
    request.method = "PUT";
    request.body = std::string(size, 'x');
    return request;
  }

  const RunClock clock_;
  std::unique_ptr<HttpEngine> engine_;
};

}  // namespace ernstfall::http_testing
