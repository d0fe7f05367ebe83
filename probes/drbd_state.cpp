// drbd_state: follows a node's DRBD through its event stream, and also polls to detect a stalled
// stream.
#include <algorithm>
#include <utility>

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/kinds.h"
#include "probes/probe.h"
#include "probes/stream_monitor.h"

namespace ernstfall {
namespace drbd_state {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Nanos kReadTick = milliseconds(100);
constexpr Nanos kOpenMax = seconds(10);  // scaled by the cluster
constexpr Nanos kFirstBackoff = milliseconds(500);
constexpr Nanos kMaxBackoff = seconds(5);
// Between two polls while nothing happens: each one costs a slow node a tenth of a second.
constexpr Nanos kCalmPeriod = seconds(6);
constexpr std::size_t kMaxDumpBytes = 64U << 10U;
constexpr std::size_t kMaxLineBytes = 4096;

constexpr ParamSpec kParams[] = {
    {"grace", ParamValue::Kind::duration, "3s", false,
     "how long the stream may be behind a poll before it counts as deaf"},
};

// The last "KEY=value" in the output of `drbdadm --version`.
std::string version_of(const std::string& out, const std::string& key) {
  std::string value;
  for (const std::string& line : split(out, '\n'))
    if (line.starts_with(key + "=")) value = trim(std::string_view(line).substr(key.size() + 1));
  return value;
}

class DrbdStateProbe final : public Probe {
 public:
  DrbdStateProbe(HistoryWriter& history, Remote& remote, SourceId source, std::string resource,
                 Nanos timeout, Nanos open_max, Nanos grace)
      : history_(history),
        remote_(remote),
        source_(source),
        resource_(std::move(resource)),
        timeout_(timeout),
        open_max_(open_max),
        monitor_(resource_, grace) {}
  ~DrbdStateProbe() override { stop(); }

  SourceId source() const override { return source_; }

  Status start() override {
    ERNSTFALL_TRY(reader_, start_thread("to watch DRBD",
                                        std::bind_front(&DrbdStateProbe::read_streams, this)));
    ERNSTFALL_TRY(poller_, start_thread("to watch DRBD",
                                        std::bind_front(&DrbdStateProbe::answer_slots, this)));
    return {};
  }

  void fire(TimeNs scheduled) override {
    {
      const std::lock_guard lock(mutex_);
      if (calm_ && scheduled - asked_ < kCalmPeriod.count()) return;
      if (!slot_) {
        slot_ = asked_ = scheduled;
        changed_.notify_all();
        return;
      }
    }
    record_unsent(history_, source_, scheduled, Outcome::missed,
                  "the poll before has no answer yet");
  }

  void stop() override {
    if (poller_.joinable()) ask_once_more();
    poller_.stop();
    if (reader_.joinable()) {
      wait_until_settled();
      reader_.stop();
    }
  }

 private:
  // --- stream -----------------------------------------------------------------------------------

  void read_streams(const std::stop_token& stop) {
    Nanos backoff = kFirstBackoff;
    while (!stop.stop_requested()) {
      const SteadyTime begin = steady_now();
      if (const auto stream = open_stream(stop)) follow(*stream, stop);
      const bool lasted = steady_now() - begin > open_max_ + kMaxBackoff;
      if (lasted) backoff = kFirstBackoff;
      (void)sleep_until(Deadline::after(backoff), stop);
      backoff = std::min(backoff * 2, kMaxBackoff);
    }
  }

  std::unique_ptr<LineStream> open_stream(const std::stop_token& stop) {
    const Deadline deadline = Deadline::after(open_max_);
    const auto version = remote_.exec({.argv = {"drbdadm", "--version"}}, deadline, stop);
    if (!version) return not_open(version.error());
    auto stream = remote_.stream(
        {.argv = {"drbdsetup", "events2", "--timestamps", "--statistics", resource_}}, deadline,
        stop);
    if (!stream) return not_open(stream.error());
    const std::lock_guard lock(mutex_);
    trouble_.clear();
    const TimeNs now =
        record(kinds::kDrbdStreamOpen,
               dump_json({{"utils", version_of(version->out, "DRBDADM_VERSION")},
                          {"kernel", version_of(version->out, "DRBD_KERNEL_VERSION")}}));
    monitor_.opened(now);
    return std::move(*stream);
  }

  // Record an absent node once, not twice a second.
  std::nullptr_t not_open(const Error& error) {
    if (error.code == Errc::cancelled) return nullptr;
    const std::lock_guard lock(mutex_);
    if (trouble_ != error.what) record_closed(error.what);
    trouble_ = error.what;
    return nullptr;
  }

  void follow(LineStream& stream, const std::stop_token& stop) {
    while (true) {
      const auto line = stream.next_line(Deadline::after(kReadTick), stop);
      const std::lock_guard lock(mutex_);
      std::optional<StreamStall> stall;
      if (line && *line) {
        calm_ = false;
        const TimeNs now = record(kinds::kDrbdLine, elide(**line, kMaxLineBytes));
        stall = monitor_.line(now, **line);
      } else if (line || line.error().code != Errc::timeout) {
        if (!line && line.error().code == Errc::cancelled) return;
        calm_ = false;
        monitor_.closed();
        record_closed(line ? "the command ended: " + stream.summary() : line.error().what);
        changed_.notify_all();
        return;
      }
      if (!stall) stall = monitor_.overdue(history_.clock().now());
      changed_.notify_all();
      if (!stall) continue;
      monitor_.closed();
      record(kinds::kDrbdStreamStalled,
             dump_json({{"since_ns", stall->since}, {"why", stall->why}}));
      return;
    }
  }

  // The last poll is what the end is judged by: one from before the fault's end proves nothing.
  void ask_once_more() {
    std::unique_lock lock(mutex_);
    const auto answered = [this] { return !slot_; };
    changed_.wait(lock, answered);
    slot_ = asked_ = history_.clock().now();
    changed_.notify_all();
    changed_.wait(lock, answered);
  }

  // A poll that disagreed just before the end must not stay undecided: the checks would trust a
  // stream that may be deaf.
  void wait_until_settled() {
    std::unique_lock lock(mutex_);
    const auto until = monitor_.unsettled_until();
    if (!until) return;
    changed_.wait_until(lock, history_.clock().steady(*until) + 5 * kReadTick,
                        [this] { return !monitor_.unsettled_until(); });
  }

  // --- polls ------------------------------------------------------------------------------------

  void answer_slots(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (changed_.wait(lock, stop, [this] { return slot_.has_value(); })) {
      const TimeNs scheduled = *slot_;
      lock.unlock();
      poll(scheduled, stop);
      lock.lock();
    }
  }

  void poll(TimeNs scheduled, const std::stop_token& stop) {
    Sample sample{source_, scheduled, history_.clock().now(), 0, Outcome::failed, 0, {}};
    // The stamps make each poll a reading of the node's clock as well, at no further cost.
    RemoteCommand command{
        .argv = {"drbdsetup", "events2", "--now", "--timestamps", "--statistics", resource_}};
    command.max_output_bytes = kMaxDumpBytes;
    const auto result = remote_.exec(command, Deadline::after(timeout_), stop);
    const std::lock_guard lock(mutex_);
    calm_ = false;
    sample.ended = history_.clock().now();
    if (!result) {
      if (result.error().code == Errc::timeout) sample.outcome = Outcome::timeout;
      if (result.error().code == Errc::cancelled) sample.outcome = Outcome::missed;
      sample.detail = result.error().what;
    } else if (!result->ok()) {
      sample.code = result->exit_code;
      sample.detail = result->summary();
    } else {
      take_dump(*result, sample);
    }
    sample.detail = elide(sample.detail, kMaxDetailBytes);
    (void)history_.append(sample);
    slot_.reset();
    changed_.notify_all();
  }

  void take_dump(const ExecResult& result, Sample& sample) {
    const auto state = parse_events2_dump(result.out, resource_);
    if (!state) {
      sample.detail = state.error().what;
      return;
    }
    if (state->observed()) sample.outcome = Outcome::ok;
    sample.detail = state->observed() ? state->summary() : "resource " + resource_ + " is not up";
    // Each one, a kilobyte: the last one of a run is what "converged" is judged by.
    (void)record(kinds::kDrbdPoll, result.out);
    monitor_.polled(sample.started, sample.ended, *state);
    calm_ = state->fully_redundant() && monitor_.is_confirmed();
  }

  // --- history; mutex_ is held, so that times never run backwards
  // ------------------------------------

  TimeNs record(std::string_view kind, std::string text) {
    const TimeNs now = history_.clock().now();
    (void)history_.append(Event{source_, now, std::string(kind), std::move(text)});
    return now;
  }

  void record_closed(const std::string& why) {
    (void)record(kinds::kDrbdStreamClosed, dump_json({{"why", why}}));
  }

  HistoryWriter& history_;
  Remote& remote_;
  const SourceId source_;
  const std::string resource_;
  const Nanos timeout_;
  const Nanos open_max_;

  Mutex mutex_;
  Condition changed_;
  StreamMonitor monitor_;
  std::optional<TimeNs> slot_;  // the poll that is asked, or about to be
  TimeNs asked_ = 0;            // the slot of the last one
  bool calm_ = false;           // it found full redundancy, and the stream has been quiet since
  std::string trouble_;         // why the stream could not be opened, when that was recorded
  Thread reader_;
  Thread poller_;
};

bool runs_drbd(const Cluster& cluster, const Node& node) {
  return cluster.runs_drbd(node.name);
}

Result<std::unique_ptr<Probe>> make_drbd_state(const ProbeContext& context, const ProbeSpec& spec,
                                               const Node* node) {
  if (node == nullptr || !runs_drbd(context.cluster, *node))
    return fail(Errc::usage, "{} does not run a DRBD resource of this cluster", spec.on);
  Remote* const remote = context.remote(node->name);
  if (remote == nullptr) return fail(Errc::usage, "{} cannot be reached by SSH", node->name);
  ERNSTFALL_TRY(const ParamValue grace, param_or_default(kParams, spec.params, "grace"));
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, node));
  return std::make_unique<DrbdStateProbe>(
      context.history, *remote, source, context.cluster.drbd->resource, spec.timeout,
      context.cluster.scaled(kOpenMax), context.cluster.scaled(grace.duration()));
}

}  // namespace
}  // namespace drbd_state

const ProbeType kDrbdState{
    .name = "drbd.state",
    .summary = "DRBD's own event stream, with polls that prove it is complete",
    .params = drbd_state::kParams,
    .default_rate_hz = 0.5,
    .default_timeout = std::chrono::seconds(5),
    .make = drbd_state::make_drbd_state,
    .needs_node = true,
    .applies = drbd_state::runs_drbd,
    .per_resource = true,
};

}  // namespace ernstfall
