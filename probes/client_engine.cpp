// client_engine: one process for each request, so that each meets what a new user would meet.
#include "probes/client_engine.h"

#include <list>

#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace client_engine {
namespace {

// To report its own timeout. Probes wait two seconds for their last answers.
constexpr Nanos kGrace = std::chrono::milliseconds(1500);
constexpr std::size_t kMostProcesses = 128;
constexpr std::size_t kFirstLineBytes = 4096;
constexpr std::size_t kQuotedBytes = 120;

std::string verb_of(const std::string& method) {
  return method == "PUT" ? "put" : method == "GET" ? "get" : method == "DELETE" ? "clear" : "";
}

ProcessSpec process_for(const HttpRequest& request, const std::string& verb) {
  ProcessSpec spec{.argv = request.client, .stdin_text = request.body, .ends_its_children = true};
  spec.argv.insert(spec.argv.end(), {verb, request.url.substr(kClientScheme.size())});
  const double timeout_s = std::max(0.001, std::chrono::duration<double>(request.timeout).count());
  spec.extra_env = {{"ERNSTFALL_USER", request.user},
                    {"ERNSTFALL_PASSWORD", request.password},
                    {"ERNSTFALL_TIMEOUT_S", fmt::format("{:.3f}", timeout_s)}};
  spec.max_output_bytes = request.max_body_bytes + kFirstLineBytes;
  return spec;
}

// Masked before it is cut, so that no part of the password stays.
std::string safe_to_show(const std::string& text, const HttpRequest& request) {
  return elide(on_one_line(std::string(trim(mask_secret(text, request.password)))), kQuotedBytes);
}

// Returns what is wrong with the client itself; empty: nothing.
std::string read_answer(ProcessResult ran, const HttpRequest& request, HttpResponse& response) {
  ran.err = mask_secret(ran.err, request.password);
  if (!ran.ok()) return "crashed: " + safe_to_show(ran.summary(), request);
  const std::string verb = verb_of(request.method);
  const std::string first = ran.out.substr(0, ran.out.find('\n'));
  const std::string rest = ran.out.substr(std::min(first.size() + 1, ran.out.size()));
  if (first == "failed" || first.starts_with("failed ")) {
    response.curl_error = kServiceFailed;
    response.error = safe_to_show(ran.out, request);
  } else if (verb != "get" && trim(ran.out) == "done") {
    response.status = 204;
  } else if (verb == "get" && trim(ran.out) == "missing") {
    response.status = 404;
  } else if (verb == "get" && words_of(first) == Argv{"value", std::to_string(rest.size())}) {
    response.status = 200;
    response.body = rest;
  } else {
    return fmt::format("printed nonsense for `{}`: \"{}\"", verb, safe_to_show(ran.out, request));
  }
  return {};
}

HttpResponse ask_client(const HttpRequest& request, const RunClock& clock,
                        const std::stop_token& stop) {
  HttpResponse response;
  response.started = response.ended = clock.now();
  const std::string verb = verb_of(request.method);
  if (verb.empty()) {
    // Keys need no folder, and there is no trash.
    response.status = request.method == "MKCOL" ? 201 : 405;
    return response;
  }
  const auto ran =
      run_process(process_for(request, verb), Deadline::after(request.timeout + kGrace), stop);
  response.ended = clock.now();
  response.maybe_sent = true;
  const std::string defect = ran ? read_answer(*ran, request, response)
                             : ran.error().code == Errc::timeout
                                 ? "hung beyond its time limit, and was killed"
                                 : "did not run: " + ran.error().what;
  if (!defect.empty()) {
    response.our_fault = true;
    response.curl_error = stop.stop_requested() ? kServiceFailed : kClientBroke;
    response.error = "the client " + defect;
  } else if (Nanos(response.ended - response.started) >= request.timeout) {
    response.status = 0;
    response.curl_error = kServiceFailed;
    response.timed_out = response.connected = true;
    response.error = "no answer within " + format_duration(request.timeout);
  }
  return response;
}

class ClientEngine final : public HttpEngine {
 public:
  ClientEngine(std::unique_ptr<HttpEngine> http, const RunClock& clock)
      : clock_(clock), http_(std::move(http)) {}
  ~ClientEngine() override {
    // A last answer may submit its next request, which is refused from here on.
    ending_ = true;
    stop_clients();
    calls_.clear();
  }

  bool submit(HttpRequest request, Done done) override {
    if (request.client.empty())
      return !ending_ && http_->submit(std::move(request), std::move(done));
    const std::lock_guard lock(mutex_);
    if (ending_) return false;
    calls_.remove_if([](const Call& call) { return call.is_over.load(); });
    if (calls_.size() >= kMostProcesses) return false;
    Call& call = calls_.emplace_back();
    call.thread = Thread([this, &call, own = std::move(request),
                          tell = std::move(done)](const std::stop_token& stop) {
      const HttpResponse response = ask_client(own, clock_, stop);
      const std::lock_guard one_at_a_time(telling_);
      tell(response);
      call.is_over = true;
    });
    return true;
  }

  Result<HttpResponse> perform(HttpRequest request, const std::stop_token& stop) override {
    if (request.client.empty()) return http_->perform(std::move(request), stop);
    HttpResponse response = ask_client(request, clock_, stop);
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped while the client ran");
    return response;
  }

  void cancel_all() override {
    stop_clients();
    http_->cancel_all();
  }

 private:
  struct Call {
    std::atomic<bool> is_over = false;
    Thread thread;
  };

  void stop_clients() {
    const std::lock_guard lock(mutex_);
    for (Call& call : calls_) call.thread.request_stop();
  }

  const RunClock clock_;
  std::atomic<bool> ending_ = false;
  Mutex mutex_;
  Mutex telling_;
  std::list<Call> calls_;
  const std::unique_ptr<HttpEngine> http_;  // last: its final answers may call submit()
};

}  // namespace
}  // namespace client_engine

std::unique_ptr<HttpEngine> with_clients(std::unique_ptr<HttpEngine> http, const RunClock& clock) {
  return std::make_unique<client_engine::ClientEngine>(std::move(http), clock);
}

}  // namespace ernstfall
