// alerts: lets promtool run the owner's rules against an approach to a limit.
#pragma once

#include <stop_token>

#include "harness/analysis/limits/approach.h"
#include "harness/analysis/limits/rules.h"

namespace ernstfall {

// `rules` are from rules_about(), and `series` are today's. Errc::io without promtool.
Result<AlertVerdict> judge_alerts(const WatchedLimit& watched,
                                  const std::vector<PrometheusRule>& rules,
                                  std::vector<ExportedSeries> series, Deadline deadline,
                                  const std::stop_token& stop);

}  // namespace ernstfall
