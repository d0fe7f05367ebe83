// metric: asks Prometheus once a second whether a value is on the wrong side of a limit.
//
// Only answers count: when Prometheus does not answer, or has no data, the run continues and notes
// it in the progress and the history; a gap in the answers restarts the condition's timer.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "harness/execution/inject/world.h"
#include "harness/execution/run/progress.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// How long Prometheus may take for one answer; scaled by the cluster.
constexpr Nanos kAskPrometheusMax = std::chrono::seconds(2);

// With several series, the one nearest the wrong side; nullopt: no data. Errc::usage: Prometheus
// does not understand the query; Errc::unreachable: it did not answer, or not as Prometheus does.
Result<std::optional<double>> ask_metric(HttpEngine& http, const PrometheusConfig& prometheus,
                                         const MetricCondition& condition,
                                         const std::stop_token& stop,
                                         Nanos longest = kAskPrometheusMax);
// Checks before a run that Prometheus accepts the query. An empty result is fine: many queries
// return data only when something is wrong.
Status check_metric(const World& world, const PrometheusConfig& prometheus,
                    const MetricCondition& condition, const std::stop_token& stop,
                    Nanos longest = kAskPrometheusMax);

class MetricWatch {
 public:
  static Result<std::unique_ptr<MetricWatch>> start(
      const World& world, const PrometheusConfig& prometheus, const MetricCondition& condition,
      HistoryWriter& history, SourceId run_source, Progress& progress,
      Nanos period = std::chrono::seconds(1), Nanos longest = kAskPrometheusMax);
  // Why the fault must end now; empty: it may go on.
  std::string trouble() const;

 private:
  void take(const MetricCondition& condition, TimeNs asked, std::optional<double> value);

  std::unique_ptr<HttpEngine> http_;
  mutable Mutex mutex_;
  std::optional<TimeNs> wrong_since_;
  std::string trouble_;
  Thread thread_;  // last, so destroyed first
};

}  // namespace ernstfall
