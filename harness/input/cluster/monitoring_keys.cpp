// monitoring_keys: `prometheus`, `grafana` and `alarm` of a cluster file.
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

using yaml::Keys;
using yaml::required;

void server_keys(Keys& keys, WebAccess& server, const char* url_help) {
  keys.place(server.place);
  keys.text("url", server.url, url_format(), required(url_help));
  access_keys(keys, server, "for a server that asks for a login", "that user's password");
}

void prometheus_keys(Keys& keys, PrometheusConfig& prometheus) {
  server_keys(keys, prometheus, "`http://10.77.0.14:9090`, without `/api/v1`, user and password");
}

void grafana_keys(Keys& keys, GrafanaConfig& grafana) {
  server_keys(keys, grafana, "`http://10.77.0.14:3000`, without user and password");
  secret_key(keys, "token", grafana.token, "of a service account, in place of `user`");
  if (!grafana.user.empty()) keys.refuse("token", R"(token: not beside "user")");
}

void alarm_keys(Keys& keys, AlarmConfig& alarm) {
  server_keys(keys, alarm,
              "URL that lists all alarms, without credentials: "
              "`http://10.77.0.14:9093/api/v2/alerts`");
  keys.text("marker", alarm.marker,
            {"text that occurs once per alarm: `\"fingerprint\"` for Alertmanager, "
             "`\"event\":\"message\"` for an ntfy topic",
             "`\"state\":\"firing\"` (Prometheus)"});
}

}  // namespace

void monitoring_keys(Keys& keys, Cluster& cluster) {
  keys.mapping("prometheus", cluster.prometheus, prometheus_keys,
               "server for `limits` and the `metric` stop condition");
  keys.mapping("grafana", cluster.grafana, grafana_keys, "server whose alert rules `limits` reads");
  if (!cluster.prometheus)
    keys.refuse("grafana",
                R"(grafana: its rules are judged on the series of "prometheus"; add that)");
  keys.mapping(
      "alarm", cluster.alarm, alarm_keys,
      {"where to watch for the first alarm after a fault", "the alerts in `prometheus`, if set"});
}

std::string PrometheusConfig::api_url(std::string_view what) const {
  std::string base = url;
  while (!base.empty() && base.back() == '/') base.pop_back();
  return base.append("/api/v1/").append(what);
}

std::optional<AlarmConfig> Cluster::where_alarms_arrive() const {
  if (alarm || !prometheus) return alarm;
  AlarmConfig own{WebAccess(*prometheus)};
  own.url = prometheus->api_url("alerts");
  return own;
}

}  // namespace ernstfall
