// patient_engine: stores what it is sent, gives it back at once, and remembers how long each
// request could have taken.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/foundation/http/engine.h"

namespace ernstfall::mocks {

class PatientEngine final : public HttpEngine {
 public:
  bool submit(HttpRequest request, Done done) override {
    if (request.method == "GET") reads.push_back(request.timeout);
    done(answer(request));
    return true;
  }
  Result<HttpResponse> perform(HttpRequest request, const std::stop_token&) override {
    timeouts.push_back(request.timeout);
    return answer(request);
  }
  void cancel_all() override {}

  std::vector<Nanos> timeouts;  // of what was waited for
  std::vector<Nanos> reads;     // of GETs that nobody waited for

 private:
  HttpResponse answer(const HttpRequest& request) {
    HttpResponse response;
    response.status = request.method == "GET" ? 200 : 201;
    if (request.method == "PUT") files_[request.url] = request.body;
    if (request.method == "GET") response.body = files_[request.url];
    return response;
  }

  std::map<std::string, std::string> files_;
};

}  // namespace ernstfall::mocks
