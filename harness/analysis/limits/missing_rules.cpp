// missing_rules: the text of the files.
#include "harness/analysis/limits/missing_rules.h"

#include <cctype>

#include "harness/analysis/limits/approach.h"
#include "harness/analysis/limits/grafana_rules.h"

namespace ernstfall {
namespace {

// Two days before on the slow approach, and minutes before on the fast one.
constexpr double kWarningShare = 0.1;
constexpr Approach kTestedApproach{10, kFastApproach.to_limit_min, 0, 1};

// Tells rules of one name apart. Prometheus would expand braces in it as a template.
std::string limit_label(const Limit& row) {
  std::string label = sentences(row.node, row.place).english();
  std::erase(label, '{');
  return label;
}

std::string alert_name(Resource resource) {
  std::string name = "Ernstfall";
  for (const std::string& word : split(type_of(resource).name, '-'))
    name += static_cast<char>(std::toupper(word.front())) + word.substr(1);
  return name + "NearLimit";
}

}  // namespace

void add_missing_rule(LimitsReport& report, const WatchedLimit& watched,
                      std::vector<ExportedSeries> series, const GrafanaPlace& grafana) {
  if (report.rules.empty()) {
    report.rules =
        "# Written by `ernstfall limits`: each alert fires 10 % before a limit.\ngroups:\n  - "
        "name: ernstfall-limits\n    rules:\n";
    report.rules_test = fmt::format(
        "# For `promtool test rules`: each alert is silent at rest, and fires before its "
        "limit.\nrule_files: [{}]\ntests:\n",
        quoted_text(report.rules_file()));
  }
  const Limit& row = *watched.row;
  const std::string name = alert_name(row.resource);
  const std::string summary = Text(Msg::lim_near, {inner(type_of(row.resource).words)}).english();
  const ThresholdRule rule{.name = name,
                           .limit = limit_label(row),
                           .summary = summary,
                           .expression = watched.expression,
                           .fires_above = row.worse_sign() > 0,
                           .threshold = fmt::format("{:.4g}", level_before(row, kWarningShare)),
                           .wait = "2m"};
  report.rules += fmt::format(
      "      - alert: {}\n        expr: >-\n          {} {} {}\n        for: {}\n"
      "        labels: {{severity: warning, limit: {}}}\n        annotations: {{summary: {}}}\n",
      name, rule.expression, rule.fires_above ? ">" : "<", rule.threshold, rule.wait,
      quoted_text(rule.limit), quoted_text(summary));
  add_grafana_rule(report.grafana_rules, rule, grafana);

  std::erase_if(series, [&](const ExportedSeries& one) {
    return one.labels != watched.series.labels ||
           watched.expression.find(one.metric + "{") == std::string::npos;
  });
  Labels labels = watched.series.labels;
  labels["severity"] = "warning";
  labels["limit"] = limit_label(row);
  report.rules_test += fmt::format(
      "  - interval: 1m\n    input_series: {0}\n    alert_rule_test:\n"
      "      - {{alertname: {1}, eval_time: {2}m, exp_alerts: []}}\n"
      "      - alertname: {1}\n        eval_time: {3}m\n        exp_alerts:\n"
      "          - exp_labels: {4}\n            exp_annotations: {{summary: {5}}}\n",
      dump_json(
          approach_series(watched, series, kTestedApproach, {0, kTestedApproach.end_at_min()})),
      name, kTestedApproach.rest_min, kTestedApproach.limit_at_min() - 1,
      dump_json(nlohmann::json(labels)), quoted_text(summary));
}

}  // namespace ernstfall
