// capacity: the steps of a ramp, and when it ends.
#include "harness/execution/load/capacity.h"

#include "harness/execution/load/node_counters.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

// If twice the clients get less than this much more, they only wait longer.
constexpr double kLeastGain = 1.1;
// One step that happens to be slow must not end a ramp at its start.
constexpr int kLeastClients = 4;
// Each flush leaves the line idle for a moment, so it is given many files.
constexpr Nanos kUnflushedMax = std::chrono::seconds(10);
constexpr const char* kFileToDownload = "download";

Deadline answer_deadline() {
  return Deadline::after(kCapacityAnswerMax);
}

struct Ramp {
  UserFiles& files;
  const CapacityRamp& ramp;
  const MountedVolume& volume;
  const ReadAllCounters& counters;
  const bool uploads;
  int clients = 1;
  double best_bytes_per_ns = 0;

  std::uint64_t files_max() const {
    return std::min(kCapacityStepMaxBytes,
                    uploads ? volume.free_bytes / 2 : kCapacityStepMaxBytes) /
           ramp.size_bytes;
  }

  // The page cache would take minutes' worth of a slow line, and hold up real users for as long.
  std::uint64_t unflushed_max() const {
    const auto bytes =
        static_cast<std::uint64_t>(best_bytes_per_ns * static_cast<double>(kUnflushedMax.count()));
    return 2 * static_cast<std::uint64_t>(clients) + bytes / ramp.size_bytes;
  }

  Status prepare() const {
    if (ramp.size_bytes > std::min(kCapacityStepMaxBytes, volume.free_bytes / 2))
      return fail(Errc::refused, "a file may take 1 GiB, and half of the free {}",
                  format_bytes(volume.free_bytes));
    if (!uploads && clients > 1) return {};
    ERNSTFALL_CHECK(files.remove_folder(answer_deadline()));
    ERNSTFALL_CHECK(files.make_folder(answer_deadline()));
    if (!uploads) {
      ERNSTFALL_CHECK(
          files.upload(kFileToDownload, ramp.size_bytes, HttpConnection::kept, answer_deadline()));
      ERNSTFALL_CHECK(files.check_size(kFileToDownload, ramp.size_bytes, answer_deadline()));
    }
    return files.flush(Copies::connected, answer_deadline());
  }

  Status measure(nlohmann::json& fields);
};

class RampStep {
 public:
  explicit RampStep(const Ramp& ramp) : ramp_(ramp) {}

  Status take() {
    Threads threads;
    for (std::uint64_t i = 0; i < clients_; ++i) threads.start([this] { work(); });
    if (ramp_.uploads) keep_flushing();
    threads.stop();
    return status_;
  }
  std::uint64_t bytes() const { return (ramp_.uploads ? flushed_ : answered_) * size_bytes_; }

 private:
  void work() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [this] {
        return !ramp_.uploads || !status_ || begun_ - flushed_ < ramp_.unflushed_max();
      });
      if (!status_ || until_.expired() || begun_ >= ramp_.files_max()) break;
      const std::string name = std::to_string(begun_++);
      lock.unlock();
      const Status done =
          ramp_.uploads
              ? ramp_.files.upload(name, size_bytes_, HttpConnection::kept, answer_deadline())
              : ramp_.files.download(kFileToDownload, size_bytes_, answer_deadline());
      lock.lock();
      if (done) ++answered_;
      note(done);
    }
    ++ended_;
    changed_.notify_all();
  }

  // Each flush costs the server processor time, so it waits for a file of each client until the step ends.
  bool is_flush_due() const {
    return ended_ == clients_ || answered_ - flushed_ >= (ended_ == 0 ? clients_ : 1);
  }

  void keep_flushing() {
    std::unique_lock lock(mutex_);
    while (true) {
      changed_.wait(lock, [this] { return is_flush_due(); });
      if (!status_ || answered_ == flushed_) return;
      const std::uint64_t covered = answered_;
      lock.unlock();
      const Status done = ramp_.files.flush(Copies::connected, answer_deadline());
      lock.lock();
      if (done) flushed_ = covered;
      note(done);
    }
  }

  void note(const Status& done) {
    if (status_) status_ = done;
    changed_.notify_all();
  }

  const Ramp& ramp_;
  const std::uint64_t clients_ = static_cast<std::uint64_t>(ramp_.clients);
  const std::uint64_t size_bytes_ = ramp_.ramp.size_bytes;
  const Deadline until_ = Deadline::after(ramp_.ramp.step);
  Mutex mutex_;
  Condition changed_;
  Status status_;  // the first failure
  std::uint64_t begun_ = 0;
  std::uint64_t answered_ = 0;
  std::uint64_t flushed_ = 0;
  std::uint64_t ended_ = 0;
};

Status Ramp::measure(nlohmann::json& fields) {
  ERNSTFALL_CHECK(prepare());
  auto before = counters();
  const RunClock clock;
  RampStep step(*this);
  Status taken = step.take();
  const TimeNs took = std::max<TimeNs>(1, clock.now());
  fields.update({{"bytes", step.bytes()}, {"took_ns", took}});
  for (const auto& [node, after] : counters())
    if (nlohmann::json use = use_between(before[node], after); !use.is_null()) {
      use["node"] = node;
      fields["nodes"].push_back(std::move(use));
    }
  const double rate = static_cast<double>(step.bytes()) / static_cast<double>(took);
  const bool fell_behind = clients >= kLeastClients && rate < kLeastGain * best_bytes_per_ns;
  best_bytes_per_ns = std::max(best_bytes_per_ns, rate);
  clients *= 2;
  if (fell_behind)
    fields["end"] = kinds::kRampFellBehind;
  else if (clients > ramp.clients_max || std::cmp_greater(clients, files_max()))
    fields["end"] = kinds::kRampKeptUp;
  return taken;
}

}  // namespace

void raise_load(UserFiles& files, const CapacityRamp& ramp, const MountedVolume& volume,
                const ReadAllCounters& counters, const RecordFields& record,
                const std::stop_token& stop) {
  for (const bool uploads : {false, true}) {
    Ramp steps{files, ramp, volume, counters, uploads};
    for (nlohmann::json fields; !fields.contains("end"); record(fields)) {
      fields = {{"uploads", uploads}, {"server", volume.node}, {"clients", steps.clients}};
      const Status measured = steps.measure(fields);
      if (stop.stop_requested()) return;
      if (measured) continue;
      const Errc code = measured.error().code;
      fields["end"] = code == Errc::protocol || code == Errc::timeout ? kinds::kRampFailed
                                                                      : kinds::kRampUnknown;
      fields["why"] = to_string(measured.error());
    }
  }
}

}  // namespace ernstfall
