// rate_calibration: the probes themselves, with a schedule and a history of their own.
#include "harness/execution/run/traffic/rate_calibration.h"

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>
#include <set>

#include "harness/execution/faults/fault.h"
#include "harness/execution/load/ledger.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "probes/http_probe.h"
#include "probes/reach_engine.h"
#include "probes/schedule.h"
#include "probes/service_folder.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

using std::chrono::seconds;

// Files are named after their source: above every source of a run, so that no name is used twice.
constexpr SourceId kFirstTrialSource = 1'000'000;
constexpr Nanos kRemoveMax = seconds(5);  // scaled
// The shortest baseline, in probe periods. The run also waits for kFewestAnswers of each probe.
constexpr int kBaselinePeriods = 8;

// Keeps no samples: only requests in flight, and problems.
class TrialHistory final : public HistoryWriter {
 public:
  explicit TrialHistory(const RunClock& clock) : clock_(clock) {}

  const RunClock& clock() const override { return clock_; }
  Result<SourceId> define_source(Source source) override {
    const std::lock_guard lock(mutex_);
    sources_.push_back(std::move(source));
    return kFirstTrialSource + static_cast<SourceId>(sources_.size()) - 1;
  }
  Status append(const Event&) override { return {}; }
  Status append(const LedgerRecord&) override { return {}; }
  Status sync() override { return {}; }
  Status close() override { return {}; }

  Status append(const Sample& sample) override {
    const std::lock_guard lock(mutex_);
    on_their_way_.erase({sample.scheduled, sample.source});
    // A request this machine could not send says nothing about the service.
    // But one that a rate limit turned away does.
    if (was_asked(sample.outcome) || sample.code > 0) {
      last_ = sample;
      const Nanos took(sample.ended - sample.scheduled);
      const Nanos timeout(source_of(sample.source).timeout_ns);
      std::optional<Nanos>& quickest = seen_.quickest[sample.source - kFirstTrialSource];
      if (sample.scheduled >= second_half_) quickest = std::min(quickest.value_or(took), took);
      std::optional<Nanos>& first = seen_.first[sample.source - kFirstTrialSource];
      if (!first) first = took;
      if (took > latest_ || took >= timeout)
        note(TogetherAnswers::Trouble::late, sample.source, took);
      else if (!is_available(sample.outcome))
        note(TogetherAnswers::Trouble::failing, sample.source, took, words_of(sample));
    }
    changed_.notify_all();
    return {};
  }

  // From here on an answer after more than `latest` is trouble.
  void begin(Nanos latest, Nanos lasts = {}) {
    const std::lock_guard lock(mutex_);
    latest_ = latest;
    second_half_ = clock_.now() + lasts.count() / 2;
    seen_ = {};
    seen_.quickest.resize(sources_.size());
    seen_.first.resize(sources_.size());
    last_.reset();
  }
  // False: send no more requests.
  bool sent(SourceId source, TimeNs scheduled) {
    const std::lock_guard lock(mutex_);
    if (seen_.trouble != TogetherAnswers::Trouble::none) return false;
    on_their_way_.insert({scheduled, source});
    changed_.notify_all();
    return true;
  }
  // Until the first trouble, or until then.
  void wait_for_trouble(Deadline until, const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    while (seen_.trouble == TogetherAnswers::Trouble::none && !until.expired() &&
           !stop.stop_requested()) {
      SteadyTime wake = until.time();
      if (!on_their_way_.empty()) {
        const auto [scheduled, source] = *on_their_way_.begin();
        const SteadyTime due =
            clock_.steady(scheduled) + std::chrono::duration_cast<SteadyTime::duration>(latest_);
        if (due <= steady_now()) {
          note(TogetherAnswers::Trouble::late, source, latest_);
          return;
        }
        wake = std::min(wake, due);
      }
      changed_.wait_until(lock, stop, wake, [this, was = on_their_way_.size()] {
        return seen_.trouble != TogetherAnswers::Trouble::none || on_their_way_.size() != was;
      });
    }
  }
  // Waits for all requests; each has a timeout.
  void wait_until_quiet(const std::stop_token& stop) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, stop, [this] { return on_their_way_.empty(); });
  }

  TogetherAnswers seen() const {
    const std::lock_guard lock(mutex_);
    return seen_;
  }
  std::optional<Sample> last() const {
    const std::lock_guard lock(mutex_);
    return last_;
  }
  static std::string words_of(const Sample& sample) {
    if (!sample.detail.empty()) return sample.detail;
    return sample.code > 0 ? fmt::format("HTTP {}", sample.code)
                           : std::string(name_of(sample.outcome));
  }

 private:
  // Under the lock, as everything below.
  void note(TogetherAnswers::Trouble trouble, SourceId source, Nanos took, std::string said = {}) {
    if (seen_.trouble != TogetherAnswers::Trouble::none) return;
    seen_.trouble = trouble;
    seen_.question = source - kFirstTrialSource;  // sources are defined in the questions' order
    seen_.took = took;
    seen_.said = std::move(said);
  }
  const Source& source_of(SourceId source) const { return sources_.at(source - kFirstTrialSource); }

  const RunClock clock_;
  mutable Mutex mutex_;
  Condition changed_;
  std::vector<Source> sources_;
  std::set<std::pair<TimeNs, SourceId>> on_their_way_;
  Nanos latest_ = Nanos::max();
  TimeNs second_half_ = 0;
  TogetherAnswers seen_;
  std::optional<Sample> last_;
};

// A ledger's load on the service, without the records.
Result<std::unique_ptr<Probe>> make_ledger_probe(const ProbeContext& context, const LoadSpec& load,
                                                 const std::string& id) {
  ERNSTFALL_TRY(const ServiceConfig* const service, service_of(context.cluster, load.load));
  ERNSTFALL_TRY(const HttpRequest to_folder,
                webdav_request(*service, "PUT", run_folder(context.run_id) + "/"));
  const ProbeSpec spec{load.load, id, "", load.rate_hz, load.timeout, {}};
  ERNSTFALL_TRY(const SourceId source, define_probe_source(context, spec, nullptr));
  const auto slot = [to_folder, run_id = context.run_id, writer = fmt::format("rate{}", source),
                     size_bytes = load.size_bytes, written = std::uint64_t{0}]() mutable {
    HttpRequest put = to_folder;
    put.url += fmt::format("{}-{}", writer, ++written);
    put.body = ledger_body(run_id, writer, written, size_bytes);
    return SlotRequests{std::move(put), judge_stored};
  };
  return make_http_probe(context, source, spec, {.needs_folder = true, .slot = slot});
}

bool asks_service(const ProbeSpec& spec) {
  const ProbeType* type = find_probe(spec.probe);
  return type != nullptr && !type->needs_node;
}

bool asks_service(const LoadSpec& spec) {
  return !spec.on_volume;
}

class LiveTrial final : public ServiceTrial {
 public:
  LiveTrial(const Cluster& cluster, const std::string& run_id, const RunClock& clock)
      : cluster_(cluster), run_id_(run_id), history_(clock) {}
  ~LiveTrial() override {
    if (http_) http_->cancel_all();
    for (std::size_t i = 0; i < started_; ++i) probes_[i]->stop();
  }

  // In the order of service_questions().
  Status start(const World& world, const Scenario& scenario, const std::stop_token& stop,
               const Say& say) {
    ERNSTFALL_TRY(http_, world.http(history_.clock()));
    ERNSTFALL_TRY(reach_, world.reach(history_.clock()));
    const ProbeContext context{
        history_, cluster_, run_id_,
        *http_,   *reach_,  [](std::string_view) -> Remote* { return nullptr; },
        stop,     say,      false};
    const std::vector<ServiceQuestion> questions = service_questions(scenario);
    rates_hz_ = pluck(questions, &ServiceQuestion::rate_hz);
    least_hz_.resize(questions.size());
    for (const ProbeSpec& spec : scenario.probes) {
      if (!asks_service(spec)) continue;
      const ProbeType& type = *find_probe(spec.probe);
      ProbeSpec one = spec;
      one.id = questions[probes_.size()].source;
      one.rate_hz = questions[probes_.size()].rate_hz;
      if (one.timeout <= Nanos::zero()) one.timeout = type.default_timeout;
      ERNSTFALL_TRY(auto probe, type.make(context, one, nullptr));
      probes_.push_back(std::move(probe));
    }
    for (const LoadSpec& load : scenario.loads) {
      if (!asks_service(load)) continue;
      ERNSTFALL_TRY(auto probe, make_ledger_probe(context, load, questions[probes_.size()].source));
      probes_.push_back(std::move(probe));
    }
    for (const auto& probe : probes_) {
      ++started_;
      ERNSTFALL_CHECK(probe->start());
    }
    return {};
  }

  Status remove_files() {
    if (!http_ || !cluster_.service) return {};
    http_->cancel_all();  // a write that comes later would bring the folder back
    return remove_service_folder(*http_, *cluster_.service, run_id_,
                                 Deadline::after(cluster_.scaled(kRemoveMax)), {});
  }

  Result<AloneAnswer> ask_alone(std::size_t question, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(go_on(stop));
    history_.begin(Nanos::max());
    fire(question, history_.clock().now(), stop);
    history_.wait_until_quiet(stop);
    ERNSTFALL_CHECK(go_on(stop));
    const std::optional<Sample> sample = history_.last();
    if (!sample) return AloneAnswer{false, {}, "this machine could not ask"};
    return AloneAnswer{is_available(sample->outcome), Nanos(sample->ended - sample->scheduled),
                       TrialHistory::words_of(*sample)};
  }

  void keep_rates(const std::vector<double>& least_hz) override {
    std::ranges::copy(least_hz, least_hz_.begin());
  }

  Result<TogetherAnswers> ask_together(double share, Nanos lasts, Nanos latest,
                                       const std::stop_token& stop) override {
    ERNSTFALL_CHECK(go_on(stop));
    history_.begin(latest, lasts);
    std::vector<ScheduledTask> tasks;
    for (std::size_t i = 0; i < probes_.size(); ++i)
      tasks.push_back({period_of(std::max(rates_hz_[i] * share, least_hz_[i])),
                       [this, i, &stop](TimeNs slot) { fire(i, slot, stop); },
                       [](TimeNs, TimeNs) {}});
    ERNSTFALL_TRY(Thread schedule, start_schedule(history_.clock(), std::move(tasks)));
    history_.wait_for_trouble(Deadline::after(lasts), stop);
    schedule.stop();
    history_.wait_until_quiet(stop);
    ERNSTFALL_CHECK(go_on(stop));
    return history_.seen();
  }

 private:
  static Status go_on(const std::stop_token& stop) {
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped while the rates were fitted");
    return {};
  }
  void fire(std::size_t i, TimeNs slot, const std::stop_token& stop) {
    if (!stop.stop_requested() && history_.sent(probes_[i]->source(), slot)) probes_[i]->fire(slot);
  }

  const Cluster& cluster_;
  const std::string run_id_;
  TrialHistory history_;
  std::unique_ptr<HttpEngine> http_;
  std::unique_ptr<ReachEngine> reach_;
  std::vector<std::unique_ptr<Probe>> probes_;
  std::vector<double> rates_hz_;
  std::vector<double> least_hz_;
  std::size_t started_ = 0;
};

void take_rates(const std::vector<ServiceQuestion>& questions, const std::vector<double>& rates_hz,
                bool spares_users, Scenario& scenario) {
  std::size_t next = 0;
  for (ProbeSpec& probe : scenario.probes) {
    if (!asks_service(probe)) continue;
    probe.rate_hz = rates_hz[next];
    // With the rates that it was written for, a baseline is as long as the scenario says.
    if (probe.rate_hz < questions[next].rate_hz || probe.rate_max_hz > 0)
      scenario.baseline =
          std::max(scenario.baseline, Nanos(std::llround(kBaselinePeriods * 1e9 / probe.rate_hz)));
    ++next;
  }
  for (LoadSpec& load : scenario.loads) {
    if (!asks_service(load)) continue;
    load.spares_service = spares_users && rates_hz[next] < load.rate_hz;
    load.rate_hz = rates_hz[next++];
  }
}

void say_lowered(const std::vector<ServiceQuestion>& questions, const std::vector<double>& rates_hz,
                 const ServiceCapacity& capacity, const Say& say) {
  std::vector<std::string> rates;
  for (std::size_t i = 0; i < questions.size(); ++i)
    if (rates_hz[i] < questions[i].rate_hz)
      rates.push_back(fmt::format("{} {:g}Hz instead of {:g}Hz", questions[i].source, rates_hz[i],
                                  questions[i].rate_hz));
  if (say && !rates.empty())
    say(fmt::format("the service is slow, so the test sends fewer requests: {} ({})",
                    join(rates, ", "), describe_limit(questions, capacity)));
}

}  // namespace

std::vector<ServiceQuestion> service_questions(const Scenario& scenario) {
  std::vector<ServiceQuestion> questions;
  for (const ProbeSpec& probe : scenario.probes) {
    if (!asks_service(probe)) continue;
    const bool fixed = probe.rate_hz > 0;
    const double most_hz =
        probe.rate_max_hz > 0 ? probe.rate_max_hz : find_probe(probe.probe)->default_rate_hz;
    questions.push_back({probe.id.empty() ? probe.probe : probe.id, fixed ? probe.rate_hz : most_hz,
                         fixed, probe.place, find_probe(probe.probe)->needs_login});
  }
  for (std::size_t i = 0; i < scenario.loads.size(); ++i) {
    const LoadSpec& load = scenario.loads[i];
    if (asks_service(load))
      questions.push_back({writer_name(load, i), load.rate_hz, load.rate_fixed, load.place, true});
  }
  return questions;
}

Result<Scenario> fit_rates(const NodeSet& nodes, const Scenario& scenario,
                           const std::string& run_id, HistoryWriter& history, SourceId run,
                           const std::stop_token& stop, const Say& say) {
  const Cluster& cluster = nodes.cluster();
  const std::vector<ServiceQuestion> questions = service_questions(scenario);
  if (questions.empty()) return scenario;
  LiveTrial trial(cluster, run_id, history.clock());
  const auto fit = [&]() -> Result<Scenario> {
    ERNSTFALL_CHECK(trial.start(nodes.world(), scenario, stop, say));
    ERNSTFALL_TRY(const ServiceCapacity capacity,
                  find_capacity(questions, trial, stop, is_rehearsal(scenario)));
    ERNSTFALL_TRY(const std::vector<double> rates_hz, rates_within(questions, capacity));
    const nlohmann::json found = rates_json(questions, capacity, rates_hz);
    ERNSTFALL_CHECK(history.record(run, kinds::kRates, found));
    say_lowered(questions, rates_hz, capacity, say);
    Scenario fitted = scenario;
    take_rates(questions, rates_hz, capacity.spares_users, fitted);
    return fitted;
  };
  Result<Scenario> fitted = fit();
  if (!fitted && fitted.error().code != Errc::auth) (void)trial.remove_files();
  return fitted;
}

}  // namespace ernstfall
