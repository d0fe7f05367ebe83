// clock: a thread per node that mostly sleeps.
#include "harness/execution/run/watchers/clock.h"

#include <nlohmann/json.hpp>

#include "harness/foundation/core/parallel.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

constexpr Nanos kClockAskMax = std::chrono::seconds(20);  // scaled
// The fastest is kept: a delayed reading is less precise.
constexpr int kQuestions = 5;

}  // namespace

ClockWatch::ClockWatch(const NodeSet& nodes, HistoryWriter& history, SourceId source, Nanos period)
    : nodes_(nodes), history_(history), source_(source), period_(period) {
  for (const Node& node : nodes_.cluster().nodes)
    if (Remote* remote = nodes_.remote(node.name))
      asked_[node.name].reader = std::make_unique<NodeClockReader>(*remote);
  for (auto& [node, asked] : asked_)
    threads_.start([this, name = node, where = &asked](const std::stop_token& stop) {
      watch(name, *where, stop);
    });
}

void ClockWatch::ask_all(const std::string& why, Deadline deadline, const std::stop_token& stop) {
  in_parallel(asked_, [&](auto& one) { ask(one.first, one.second, why, deadline, stop); });
}

void ClockWatch::ask_soon(const std::string& why) {
  const std::lock_guard lock(mutex_);
  ++round_;
  why_ = why;
  wake_.notify_all();
}

void ClockWatch::ask(const std::string& node, Asked& asked, const std::string& why,
                     Deadline deadline, const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  // The query in progress records the silence.
  if (!wake_.wait_until(lock, deadline.time(), [&asked] { return !asked.busy; })) return;
  asked.busy = true;
  lock.unlock();
  const RunClock& clock = history_.clock();
  const TimeNs began = clock.now();
  const auto reading = asked.reader->ask_best(kQuestions, deadline, stop);
  lock.lock();
  asked.busy = false;
  lock.unlock();
  wake_.notify_all();
  if (reading)
    (void)history_.record(source_, kinds::kClockAnswer,
                          {{"node", node},
                           {"why", why},
                           {"asked_ns", clock.at(reading->asked)},
                           {"answered_ns", clock.at(reading->answered)},
                           {"node_ns", reading->node_ns}});
  else if (reading.error().code != Errc::cancelled)
    (void)history_.record(source_, kinds::kClockSilent,
                          {{"node", node}, {"why", reading.error().what}, {"asked_ns", began}});
}

void ClockWatch::watch(const std::string& node, Asked& asked, const std::stop_token& stop) {
  std::uint64_t seen = 0;
  while (!stop.stop_requested()) {
    std::string why = "every " + std::to_string(period_ / std::chrono::seconds(1)) + " s";
    {
      std::unique_lock lock(mutex_);
      const auto told = [&] { return round_ != seen; };
      wake_.wait_until(lock, stop, steady_now() + period_, told);
      if (told()) why = why_;
      seen = round_;
    }
    if (stop.stop_requested()) return;
    ask(node, asked, why, Deadline::after(nodes_.cluster().scaled(kClockAskMax)), stop);
  }
}

}  // namespace ernstfall
