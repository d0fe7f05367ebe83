// grafana_rules: Grafana's alert rules as rules of Prometheus.
#pragma once

#include "harness/analysis/limits/rules.h"

namespace ernstfall {

struct GrafanaRules {
  std::vector<PrometheusRule> translated;
  // Their `query` is all the PromQL in them; empty: they ask another kind of database.
  std::vector<PrometheusRule> untranslated;
};

// From /api/ruler/grafana/api/v1/rules. `source_types` are those of the data sources, by uid.
// Rules that are paused, only for information or about logs are left out.
GrafanaRules translate_grafana_rules(const nlohmann::json& folders, const Labels& source_types);

struct GrafanaPlace {
  std::string source_uid;     // of Prometheus there; empty: not known
  std::string contact_point;  // empty: the notification policy will do
};

}  // namespace ernstfall
