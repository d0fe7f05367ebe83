// rule_sources: fetches the owner's rules from Prometheus and Grafana, and asks whether their alerts go anywhere.
#pragma once

#include "harness/analysis/limits/grafana_rules.h"

namespace ernstfall {

// Each sends one GET, with the path below the API of Prometheus or below the URL of Grafana.
struct MonitoringApi {
  std::function<Result<Json>(const std::string&)> prometheus;
  std::function<Result<Json>(const std::string&)> grafana;
};

struct OwnersRules {
  std::vector<PrometheusRule> seen;
  std::vector<PrometheusRule> untranslated;  // as in GrafanaRules
  bool has_gaps = false;                     // a source of rules could not be read
  std::vector<Text> problems;                // why, for LimitsReport::missing
  std::vector<Text> notes;                   // for LimitsReport::alert_notes
  GrafanaPlace grafana;                      // for our own rules

  // Whether a rule that we could not judge may watch `resource`.
  bool may_hide_alert_for(Resource resource) const;
};

OwnersRules fetch_rules(const Cluster& cluster, const MonitoringApi& api);

}  // namespace ernstfall
