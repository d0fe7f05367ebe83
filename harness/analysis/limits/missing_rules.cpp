// missing_rules: the text of the files.
#include "harness/analysis/limits/missing_rules.h"

#include <cctype>

#include "harness/analysis/limits/approach.h"
#include "harness/foundation/core/hash.h"

namespace ernstfall {
namespace {

// Two days before on the slow approach, and minutes before on the fast one.
constexpr double kWarningShare = 0.1;
constexpr const char* kAlertWait = "2m";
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

std::string summary_of(const Limit& row) {
  return Text(Msg::lim_near, {inner(type_of(row.resource).words)}).english();
}

std::string threshold_of(const Limit& row) {
  return fmt::format("{:.4g}", level_before(row, kWarningShare));
}

// Without `place.source_uid`, Grafana takes it from its environment.
void add_grafana_rule(std::string& file, const WatchedLimit& watched, const GrafanaPlace& place) {
  const Limit& row = *watched.row;
  const std::string name = alert_name(row.resource);
  const std::string limit = limit_label(row);
  if (file.empty())
    file =
        "# Written by `ernstfall limits` for Grafana's folder provisioning/alerting: each alert "
        "fires 10 % before a limit.\napiVersion: 1\ngroups:\n  - name: ernstfall-limits\n"
        "    folder: Ernstfall\n    interval: 1m\n    rules:\n";
  // Grafana puts its environment's variables into every text but a step's model.
  const auto literal = [](const std::string& text) {
    return quoted_text(replace_all(text, "$", "$$"));
  };
  file += fmt::format(
      R"(      - uid: ernstfall-{0}
        title: {1}
        condition: beyond
        data:
          - refId: level
            datasourceUid: {2}
            relativeTimeRange: {{from: 600, to: 0}}
            model: {{refId: level, instant: true, range: false, expr: {3}}}
          - refId: beyond
            datasourceUid: __expr__
            relativeTimeRange: {{from: 0, to: 0}}
            model: {{refId: beyond, type: threshold, expression: level, conditions: [{{evaluator: {{type: {4}, params: [{5}]}}}}]}}
        for: {6}
        noDataState: OK
        execErrState: Error
        labels: {{severity: warning, limit: {7}}}
        annotations: {{summary: {8}}}
)",
      sha256_hex(name + limit).substr(0, 16), literal(name + " " + limit),
      place.source_uid.empty() ? "$PROMETHEUS_UID" : literal(place.source_uid),
      quoted_text(watched.expression), row.worse_sign() > 0 ? "gt" : "lt", threshold_of(row),
      kAlertWait, literal(limit), literal(summary_of(row)));
  if (!place.contact_point.empty())
    file += fmt::format("        notification_settings: {{receiver: {}}}\n",
                        literal(place.contact_point));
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
  const std::string summary = summary_of(row);
  report.rules += fmt::format(
      "      - alert: {}\n        expr: >-\n          {} {} {}\n        for: {}\n"
      "        labels: {{severity: warning, limit: {}}}\n        annotations: {{summary: {}}}\n",
      name, watched.expression, row.worse_sign() > 0 ? ">" : "<", threshold_of(row), kAlertWait,
      quoted_text(limit_label(row)), quoted_text(summary));
  add_grafana_rule(report.grafana_rules, watched, grafana);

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
