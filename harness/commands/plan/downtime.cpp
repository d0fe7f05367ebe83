// downtime: asks at a fixed rate, whether or not earlier questions have been answered.
#include "harness/commands/plan/downtime.h"

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/http/engine.h"
#include "probes/http_judgement.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

constexpr const char* kDowntimeFile = "downtime.json";
constexpr Nanos kHealthEvery = std::chrono::milliseconds(250);
// A pod that is being replaced may still answer when the step's last script has ended.
constexpr Nanos kHealthSteadyFor = std::chrono::seconds(5);
// These three are scaled.
constexpr Nanos kHealthAnswerMax = std::chrono::seconds(5);
constexpr Nanos kHealthyBeforeMax = std::chrono::minutes(1);
constexpr Nanos kHealthyAfterMax = std::chrono::minutes(3);

// By the time of the question. None: it has no answer yet.
using HealthAnswers = std::map<TimeNs, std::optional<bool>>;

// The first answer is a good one. An outage lasts at least from its first bad answer to its last,
// and at most from the good one before to the good one after.
OutageValue sum_of_outages(const HealthAnswers& answers) {
  OutageValue sum{0, 0};
  double lower_ms = 0;
  double upper_ms = 0;
  TimeNs last = answers.begin()->first;
  bool was_good = true;
  for (const auto& [at, is_good] : answers) {
    if (!is_good.has_value()) continue;
    const double gap_ms = to_ms(at - std::exchange(last, at));
    if (!was_good || !*is_good) upper_ms += gap_ms;
    if (!was_good && !*is_good) lower_ms += gap_ms;
    was_good = *is_good;
    sum.observed = sum.observed || !was_good;
  }
  sum.lower_ms = lower_ms;
  sum.upper_ms = upper_ms;
  return sum;
}

class HealthWatch {
 public:
  HealthWatch(const Cluster& cluster, const World& world) : health_(cluster.service->health) {
    request_ = service_request(*cluster.service, health_.path);
    request_.timeout = cluster.service->timeout.value_or(cluster.scaled(kHealthAnswerMax));
    auto engine = world.http(clock_);
    if (!engine) return;
    http_ = std::move(*engine);
    asker_ = Thread([this](const std::stop_token& stop) {
      while (sleep_until(Deadline::after(kHealthEvery), stop)) ask();
    });
  }

  // Waits until questions that are asked from now on get good answers for `steady` in a row.
  // Returns when the last of those was asked.
  std::optional<TimeNs> wait_until_good(Nanos steady, Nanos at_most, const std::stop_token& stop) {
    const TimeNs from = clock_.now();
    const Deadline deadline = Deadline::after(at_most);
    while (http_ && !deadline.expired() && sleep_until(Deadline::after(kHealthEvery), stop)) {
      std::optional<TimeNs> good_since;
      for (const auto& [at, is_good] : between(from, clock_.now())) {
        if (!is_good.has_value()) break;
        good_since = *is_good ? std::optional(good_since.value_or(at)) : std::nullopt;
        if (good_since && at - *good_since >= steady.count()) return at;
      }
    }
    return std::nullopt;
  }

  HealthAnswers between(TimeNs from, TimeNs to) {
    const std::scoped_lock lock(mutex_);
    return {answers_.lower_bound(from), answers_.upper_bound(to)};
  }
  TimeNs now() const { return clock_.now(); }

 private:
  void ask() {
    const TimeNs at = clock_.now();
    {
      const std::scoped_lock lock(mutex_);
      answers_[at] = std::nullopt;
    }
    const auto done = [this, at](const HttpResponse& response) {
      const bool is_good =
          judge_page(response, health_.contains, health_.json).outcome == Outcome::ok;
      const std::scoped_lock lock(mutex_);
      if (response.our_fault)
        answers_.erase(at);
      else
        answers_[at] = is_good;
    };
    if (http_->submit(request_, done)) return;
    const std::scoped_lock lock(mutex_);
    answers_.erase(at);
  }

  const RunClock clock_;
  const HealthRequest health_;
  HttpRequest request_;
  Mutex mutex_;
  HealthAnswers answers_;
  std::unique_ptr<HttpEngine> http_;  // its end still delivers answers
  Thread asker_;
};

}  // namespace

Result<OutageValue> downtime_during(const std::function<Status()>& work, const Cluster& cluster,
                                    const World& world, const std::stop_token& stop) {
  std::optional<HealthWatch> watch;
  std::optional<TimeNs> from;
  if (cluster.has_web_service())
    from =
        watch.emplace(cluster, world).wait_until_good({}, cluster.scaled(kHealthyBeforeMax), stop);
  ERNSTFALL_CHECK(work());
  if (!watch || !from) return OutageValue();
  const auto to = watch->wait_until_good(kHealthSteadyFor, cluster.scaled(kHealthyAfterMax), stop);
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
  OutageValue downtime = sum_of_outages(watch->between(*from, to.value_or(watch->now())));
  if (to) return downtime;
  downtime.upper_ms.reset();
  return downtime.observed ? downtime : OutageValue();
}

Status store_downtime(const std::filesystem::path& folder, const OutageValue& downtime) {
  Json json{{"observed", downtime.observed}};
  if (downtime.lower_ms) json["lower_ms"] = *downtime.lower_ms;
  if (downtime.upper_ms) json["upper_ms"] = *downtime.upper_ms;
  ERNSTFALL_CHECK(make_directories(folder));
  return write_file_atomic(folder / kDowntimeFile, dump_json(json));
}

std::optional<OutageValue> stored_downtime(const std::filesystem::path& folder) {
  const Result<Json> json = read_json(folder / kDowntimeFile);
  if (!json) return std::nullopt;
  return OutageValue{number_of(*json, "lower_ms"), number_of(*json, "upper_ms"),
                     flag_of(*json, "observed")};
}

}  // namespace ernstfall
