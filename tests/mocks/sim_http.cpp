// sim_http: an HttpEngine without sockets.
#include "tests/mocks/sim_http.h"

#include <curl/curl.h>

#include "tests/mocks/fake_webdav.h"

namespace ernstfall::sim {
namespace {

using Answer = mocks::HttpServer::Answer;

class SimHttp final : public HttpEngine {
 public:
  SimHttp(const RunClock& clock, HttpScript script, HttpWitness witness)
      : clock_(clock), script_(std::move(script)), witness_(std::move(witness)) {}

  bool submit(HttpRequest request, Done done) override {
    in_flight_.start([=, this](const std::stop_token& stop) { done(exchange(request, stop)); });
    return true;
  }
  Result<HttpResponse> perform(HttpRequest request, const std::stop_token& stop) override {
    if (!stop.stop_requested())
      if (HttpResponse response = exchange(request, stop); !response.our_fault) return response;
    return fail(Errc::cancelled, "stopped while waiting for an answer");
  }
  void cancel_all() override { in_flight_.cancel(); }

 private:
  HttpResponse exchange(const HttpRequest& request, const std::stop_token& stop) {
    const std::size_t path = request.url.find('/', request.url.find("//") + 2);
    mocks::HttpServer::Received sent{request.method, request.url.substr(path), request.headers,
                                     request.body};
    sent.connection = request.fresh_connection ? ++connections_ : 1;
    sent.headers.push_back("Content-Length: " + std::to_string(request.body_bytes()));
    if (!request.user.empty())
      sent.headers.push_back("Authorization: " +
                             mocks::basic_authorization(request.user, request.password));
    HttpResponse response;
    response.started = clock_.now();
    response.connected = response.maybe_sent = true;
    const Deadline deadline = Deadline::after(request.timeout);
    const auto answer = ask<Answer>(
        deadline, stop, [script = script_, sent, deadline] { return script(sent, deadline); });
    response.ended = clock_.now();
    if (answer && answer->fault == Answer::Fault::none) {
      response.status = answer->status;
      response.body = answer->body;
      response.headers = answer->headers;
      if (request.discards_answer)
        response.discarded_bytes = std::exchange(response.body, {}).size();
    } else {
      response.curl_error = answer ? CURLE_GOT_NOTHING : CURLE_OPERATION_TIMEDOUT;
      response.our_fault = stop.stop_requested();
      response.timed_out = !answer && !response.our_fault;
      response.error = "no answer";
    }
    if (witness_) witness_(request, response);
    return response;
  }

  const RunClock clock_;
  const HttpScript script_;
  const HttpWitness witness_;
  std::size_t connections_ = 1;  // the first is the one that is kept
  InFlight in_flight_;
};

}  // namespace

void InFlight::start(std::function<void(const std::stop_token&)> work) {
  ++count_;
  Scheduler::get().start_thread([this, own = std::move(work), stop = stop_.get_token()] {
    own(stop);
    if (--count_ == 0) Scheduler::get().wake(this);
  });
}

std::unique_ptr<HttpEngine> simulated_http(const RunClock& clock, HttpScript script,
                                           HttpWitness witness) {
  return std::make_unique<SimHttp>(clock, std::move(script), std::move(witness));
}

}  // namespace ernstfall::sim
