// metric: instant queries by Prometheus's HTTP API, and the streak of wrong answers.
#include "harness/execution/run/watchers/metric.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "probes/prometheus.h"

namespace ernstfall {
namespace {

Result<std::optional<double>> worst_of(const Json& data, const MetricCondition& condition) {
  const std::string type = json_text_at(data, {"resultType"});
  const Json& result = json_at(data, {"result"});
  std::optional<double> worst;
  if (type == "scalar") {
    worst = prometheus_value(result);
  } else if (type == "vector" && result.is_array()) {
    for (const Json& series : result) {
      const auto value = prometheus_value(json_at(series, {"value"}));
      if (value && (!worst || (condition.above ? *value > *worst : *value < *worst))) worst = value;
    }
  } else {
    return fail(Errc::usage, "the query gives a {}; expected an instant vector or a scalar",
                type.empty() ? "result of no known type" : type);
  }
  return worst;
}

std::string limit_in_words(const MetricCondition& condition) {
  return fmt::format("{} {}", condition.above ? "above" : "below", condition.limit);
}

}  // namespace

Result<std::optional<double>> ask_metric(HttpEngine& http, const PrometheusConfig& prometheus,
                                         const MetricCondition& condition,
                                         const std::stop_token& stop, Nanos longest) {
  auto data = ask_prometheus(http, prometheus, prometheus_query(condition.query), longest, stop);
  if (data) return worst_of(*data, condition);
  if (data.error().code == Errc::usage) data.error().where = condition.place;
  return tl::unexpected(data.error());
}

Status check_metric(const World& world, const PrometheusConfig& prometheus,
                    const MetricCondition& condition, const std::stop_token& stop, Nanos longest) {
  const RunClock clock;
  ERNSTFALL_TRY(const auto http, world.http(clock));
  if (const auto asked = ask_metric(*http, prometheus, condition, stop, longest); !asked)
    return fail(asked.error().code, "the stop condition \"metric\" would be blind: {}",
                to_string(asked.error()));
  return {};
}

Result<std::unique_ptr<MetricWatch>> MetricWatch::start(
    const World& world, const PrometheusConfig& prometheus, const MetricCondition& condition,
    HistoryWriter& history, SourceId run_source, Progress& progress, Nanos period, Nanos longest) {
  std::unique_ptr<MetricWatch> watch(
      new MetricWatch(prometheus, condition, history, run_source, progress, longest));
  ERNSTFALL_TRY(watch->http_, world.http(history.clock()));
  watch->thread_ = Thread([self = watch.get(), period](const std::stop_token& stop) {
    do {
      self->ask(stop);
    } while (sleep_until(Deadline::after(period), stop));
  });
  return watch;
}

void MetricWatch::ask(const std::stop_token& stop) {
  const TimeNs asked = history_.clock().now();
  const auto value = ask_metric(*http_, prometheus_, condition_, stop, longest_);
  if (stop.stop_requested()) return;
  if (!value)
    take(asked, std::nullopt, to_string(value.error()));
  else
    take(asked, *value, *value ? "" : "Prometheus has no data for it now");
}

void MetricWatch::take(TimeNs asked, std::optional<double> value, const std::string& why) {
  bool changed = false;
  {
    const std::lock_guard lock(mutex_);
    changed = value.has_value() != known_;
    known_ = value.has_value();
    const bool wrong =
        value && (condition_.above ? *value > condition_.limit : *value < condition_.limit);
    if (!wrong) wrong_since_.reset();
    if (wrong && !wrong_since_) wrong_since_ = asked;
    trouble_.clear();
    if (wrong && Nanos(asked - *wrong_since_) >= condition_.lasts)
      trouble_ = fmt::format("metric: {} is {}, {} for {}", condition_.query, *value,
                             limit_in_words(condition_), format_duration(condition_.lasts));
  }
  if (!changed) return;
  const Json text{{"known", value.has_value()}, {"why", why}};
  (void)history_.record(run_source_, kinds::kMetric, text);
  if (value)
    progress_.note("the stop condition \"metric\" has a value again");
  else
    progress_.warn("the stop condition \"metric\" is blind, and the run goes on: " + why);
}

std::string MetricWatch::trouble() const {
  const std::lock_guard lock(mutex_);
  return trouble_;
}

}  // namespace ernstfall
