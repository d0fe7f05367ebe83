// sim_http: questions and HTTP requests in simulated time, answered by a function of the test.
#pragma once

#include <utility>

#include "harness/foundation/http/engine.h"
#include "probes/reach_engine.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/scheduler.h"

namespace ernstfall::sim {

// `far_end` runs outside the asker's process, so it goes on after a timeout or the asker's death. If
// it returns nothing, no answer comes.
template <typename Value>
std::optional<Value> ask(Deadline deadline, const std::stop_token& stop,
                         std::function<std::optional<Value>()> far_end) {
  struct Exchange {
    Mutex mutex;
    Condition answered;
    std::optional<Value> answer;
  };
  const auto exchange = std::make_shared<Exchange>();
  Scheduler::get().start_in(Scheduler::kOutside, [exchange, work = std::move(far_end)] {
    exchange->answer = work();
    exchange->answered.notify_all();
  });
  std::unique_lock lock(exchange->mutex);
  exchange->answered.wait_until(lock, stop, deadline.time(),
                                [&] { return exchange->answer.has_value(); });
  return exchange->answer;
}

// The threads of an engine, one per question.
class InFlight {
 public:
  ~InFlight() {
    cancel();
    while (count_ > 0) Scheduler::get().wait(this, SteadyTime::max());
  }
  void start(std::function<void(const std::stop_token&)> work);
  void cancel() { std::exchange(stop_, {}).request_stop(); }

 private:
  std::stop_source stop_;
  int count_ = 0;
};

class NoReach final : public ReachEngine {
 public:
  bool can_icmp() const override { return false; }
  bool submit(ReachRequest, Done) override { return false; }
};

// It may wait. Fault::close is a connection that ends; the client gives up at `deadline`.
using HttpScript = std::function<std::optional<mocks::HttpServer::Answer>(
    const mocks::HttpServer::Received&, Deadline deadline)>;
using HttpWitness = std::function<void(const HttpRequest&, const HttpResponse&)>;
std::unique_ptr<HttpEngine> simulated_http(const RunClock& clock, HttpScript script,
                                           HttpWitness witness = {});

}  // namespace ernstfall::sim
