// rules: the owner's alerting and recording rules, and what can be told from their text.
#pragma once

#include "harness/analysis/limits/exporter.h"

namespace ernstfall {

struct PrometheusRule {
  std::string name;
  bool is_alert = true;  // false: it records a series
  std::string query;
  double for_s = 0;
  Labels labels = {};
  Delivery delivery = Delivery::unknown;
  std::string contact_point = {};  // in Grafana; empty: its notification policy decides
};

// Alerts of the severity `info` or `none` are not meant to call anybody.
bool is_only_for_information(const Labels& labels);
// From the `data` of /api/v1/rules, without such alerts.
std::vector<PrometheusRule> parse_rules(const nlohmann::json& data);
// Those that read one of `metrics`, maybe through a recording rule. Recording rules come first.
std::vector<PrometheusRule> rules_about(Argv metrics, const std::vector<PrometheusRule>& rules);
// Every word of their queries that may be a metric, unless they record it themselves.
Argv inputs_of(const std::vector<PrometheusRule>& rules);
Argv words_in_query(std::string query);

// "1h30m"; none if it is no duration of PromQL.
std::optional<double> promql_seconds(std::string_view text);
// The length of each range, subquery and offset in a query.
std::vector<double> spans_in_query_s(const std::string& query);

}  // namespace ernstfall
