// alerts: lets promtool run the owner's rules against an approach to a limit.
#pragma once

#include <stop_token>

#include "harness/limits/approach.h"

namespace ernstfall {

struct PrometheusRule {
  std::string name;
  bool is_alert = true;  // false: it records a series
  std::string query;
  double for_s = 0;
  Labels labels = {};
};

// From the `data` of /api/v1/rules, without alerts of the severity `info` or `none`: they call nobody.
std::vector<PrometheusRule> parse_rules(const nlohmann::json& data);
// Those that read one of `metrics`, maybe through a recording rule.
std::vector<PrometheusRule> rules_about(Argv metrics, const std::vector<PrometheusRule>& rules);
// Every word of their queries that may be a metric, unless they record it themselves.
Argv inputs_of(const std::vector<PrometheusRule>& rules);

// `series` are today's. Errc::io without promtool.
Result<AlertVerdict> judge_alerts(const WatchedLimit& watched,
                                  const std::vector<PrometheusRule>& rules,
                                  std::vector<ExportedSeries> series, Deadline deadline,
                                  const std::stop_token& stop);

}  // namespace ernstfall
