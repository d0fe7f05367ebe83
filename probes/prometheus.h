// prometheus: one question to the HTTP API of Prometheus, or to that of Grafana.
#pragma once

#include "harness/foundation/core/json.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// The answer's `data`. `what` is "rules", or from prometheus_query(). Errc::usage: it does not take the query.
Result<nlohmann::json> ask_prometheus(HttpEngine& http, const PrometheusConfig& prometheus,
                                      const std::string& what, Nanos longest,
                                      const std::stop_token& stop);
Result<nlohmann::json> ask_grafana(HttpEngine& http, const GrafanaConfig& grafana,
                                   const std::string& path, Nanos longest,
                                   const std::stop_token& stop);
std::string prometheus_query(std::string_view promql);
// Of a series or a scalar: [time, "text"]. NaN is no value.
std::optional<double> prometheus_value(const nlohmann::json& pair);

}  // namespace ernstfall
