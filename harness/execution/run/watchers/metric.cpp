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
  auto watch = std::make_unique<MetricWatch>();
  ERNSTFALL_TRY(watch->http_, world.http(history.clock()));
  const auto tell = [&history, &progress, run_source](bool is_known, const std::string& why) {
    (void)history.record(run_source, kinds::kMetric, {{"known", is_known}, {"why", why}});
    if (is_known)
      progress.note("the stop condition \"metric\" has a value again");
    else
      progress.warn("the stop condition \"metric\" is blind, and the run goes on: " + why);
  };
  watch->thread_ = Thread([=, &history, self = watch.get()](const std::stop_token& stop) {
    bool was_known = true;
    do {
      const TimeNs asked = history.clock().now();
      const auto answer = ask_metric(*self->http_, prometheus, condition, stop, longest);
      if (stop.stop_requested()) return;
      const std::optional<double> value = answer.value_or(std::nullopt);
      self->take(condition, asked, value);
      const std::string why = !answer ? to_string(answer.error())
                              : value ? ""
                                      : "Prometheus has no data for it now";
      if (std::exchange(was_known, value.has_value()) != value.has_value()) tell(was_known, why);
    } while (sleep_until(Deadline::after(period), stop));
  });
  return watch;
}

void MetricWatch::take(const MetricCondition& condition, TimeNs asked,
                       std::optional<double> value) {
  const std::lock_guard lock(mutex_);
  trouble_.clear();
  if (!value || !(condition.above ? *value > condition.limit : *value < condition.limit))
    return wrong_since_.reset();
  if (!wrong_since_) wrong_since_ = asked;
  if (Nanos(asked - *wrong_since_) >= condition.lasts)
    trouble_ = fmt::format("metric: {} is {}, {} {} for {}", condition.query, *value,
                           condition.above ? "above" : "below", condition.limit,
                           format_duration(condition.lasts));
}

std::string MetricWatch::trouble() const {
  const std::lock_guard lock(mutex_);
  return trouble_;
}

}  // namespace ernstfall
