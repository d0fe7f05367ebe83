// grafana_rules: Grafana's alert rules as rules of Prometheus, and one of ours in its format.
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

struct ThresholdRule {
  std::string name;
  std::string limit;  // tells rules of one name apart
  std::string summary;
  std::string expression;
  bool fires_above = false;
  std::string threshold;  // a number
  std::string wait;       // as "2m"
};

struct GrafanaPlace {
  std::string source_uid;     // of Prometheus there; empty: not known
  std::string contact_point;  // empty: the notification policy will do
};

// Appends to the text of a provisioning file. Without `source_uid`, Grafana takes it from its environment.
void add_grafana_rule(std::string& file, const ThresholdRule& rule, const GrafanaPlace& place);

}  // namespace ernstfall
