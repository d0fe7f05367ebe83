// grafana_apis: version v1beta1 of the groups rules.alerting and notifications.alerting.
#include "harness/analysis/limits/grafana_apis.h"

#include "harness/foundation/http/url.h"

namespace ernstfall {
namespace grafana_apis {
namespace {

// A list that is cut short could hide the rule that matters, so it counts as none.
Result<std::vector<Json>> specs_of(const MonitoringApi& api, const char* group, const char* kind) {
  ERNSTFALL_TRY(const Json settings, api.grafana("/api/frontend/settings"));
  const std::string path = fmt::format("/apis/{}.alerting.grafana.app/v1beta1/namespaces/{}/{}",
                                       group, percent_encode(text_of(settings, "namespace")), kind);
  std::vector<Json> specs;
  std::string next_page;
  constexpr int kMostPages = 50;
  for (int page = 0; page < kMostPages; ++page) {
    ERNSTFALL_TRY(const Json list, api.grafana(path + next_page));
    if (!json_at(list, {"items"}).is_array()) break;
    for (const Json& item : objects_of(list, "items")) specs.push_back(json_at(item, {"spec"}));
    const std::string token = json_text_at(list, {"metadata", "continue"});
    if (token.empty()) return specs;
    next_page = "?continue=" + percent_encode(token);
  }
  return fail(Errc::protocol, "{} is no whole list", path);
}

Result<Json> read_either(const MonitoringApi& api, const char* older, const char* group,
                         const char* kind, Json (*convert)(const std::vector<Json>&)) {
  Result<Json> answer = api.grafana(older);
  if (answer) return answer;
  const auto specs = specs_of(api, group, kind);
  return specs ? convert(*specs) : answer;
}

std::int64_t seconds_at(const Json& step, const char* end) {
  return static_cast<std::int64_t>(
      promql_seconds(json_text_at(step, {"relativeTimeRange", end})).value_or(0));
}

Json as_group(const Json& spec) {
  Json alert{{"title", text_of(spec, "title")},
             {"is_paused", flag_of(spec, "paused")},
             {"notification_settings", json_at(spec, {"notificationSettings"})},
             {"data", Json::array()}};
  for (const auto& step : json_at(spec, {"expressions"}).items()) {
    if (flag_of(step.value(), "source")) alert["condition"] = step.key();
    alert["data"].push_back(
        {{"refId", step.key()},
         {"datasourceUid", text_of(step.value(), "datasourceUID")},
         {"model", json_at(step.value(), {"model"})},
         {"relativeTimeRange",
          {{"from", seconds_at(step.value(), "from")}, {"to", seconds_at(step.value(), "to")}}}});
  }
  const Json rule{{"for", text_of(spec, "for")},
                  {"labels", json_at(spec, {"labels"})},
                  {"grafana_alert", alert}};
  return {{"interval", json_text_at(spec, {"trigger", "interval"})},
          {"rules", Json::array({rule})}};
}

Json as_folders(const std::vector<Json>& rules) {
  Json groups = Json::array();
  for (const Json& rule : rules) groups.push_back(as_group(rule));
  return {{"all", groups}};
}

Json as_contact_points(const std::vector<Json>& receivers) {
  Json points = Json::array();
  for (const Json& receiver : receivers)
    for (Json& integration : objects_of(receiver, "integrations")) {
      integration["name"] = text_of(receiver, "title");
      points.push_back(std::move(integration));
    }
  return points;
}

// Which of several trees a rule takes is not followed.
Json as_policy(const std::vector<Json>& trees) {
  if (trees.size() != 1) return {};
  return {{"receiver", json_text_at(trees.front(), {"defaults", "receiver"})},
          {"routes", json_at(trees.front(), {"routes"})}};
}

}  // namespace
}  // namespace grafana_apis

Result<Json> grafana_rule_folders(const MonitoringApi& api) {
  return grafana_apis::read_either(api, "/api/ruler/grafana/api/v1/rules", "rules", "alertrules",
                                   grafana_apis::as_folders);
}

Result<Json> grafana_contact_points(const MonitoringApi& api) {
  return grafana_apis::read_either(api, "/api/v1/provisioning/contact-points", "notifications",
                                   "receivers", grafana_apis::as_contact_points);
}

Result<Json> grafana_policy(const MonitoringApi& api) {
  return grafana_apis::read_either(api, "/api/v1/provisioning/policies", "notifications",
                                   "routingtrees", grafana_apis::as_policy);
}

}  // namespace ernstfall
