// monitoring_testing: a stand-in for Prometheus, with the series of one node.
#pragma once

#include <gmock/gmock.h>

#include "harness/analysis/limits/monitoring.h"
#include "harness/commands/limits/limits_page.h"
#include "harness/foundation/core/json.h"
#include "reports/render.h"
#include "tests/mocks/http_server.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::monitoring_test {

using mocks::HttpServer;
using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

inline constexpr const char* kFreeShare =
    "node_filesystem_avail_bytes / node_filesystem_size_bytes";

inline json alert(const std::string& query, int for_s, const char* severity = "warning") {
  return {{"type", "alerting"},
          {"name", "Full"},
          {"query", query},
          {"duration", for_s},
          {"labels", {{"severity", severity}}}};
}

inline json series(const char* metric, double value, json labels = json::object()) {
  labels.emplace("instance", "localhost:9100");
  labels.update({{"__name__", metric}, {"job", "my \"nodes\""}});
  return {{"metric", labels}, {"value", {0, std::to_string(value)}}};
}

inline json todays_series() {
  const json root{{"mountpoint", "/"}};
  const json boot{{"mountpoint", "/boot"}};
  return {
      series("node_uname_info", 1, {{"nodename", "atlas.example.org"}}),
      series("node_filesystem_avail_bytes", 1, {{"mountpoint", "/"}, {"instance", "atlas2:9100"}}),
      series("node_filesystem_avail_bytes", 1, boot),
      series("node_filesystem_size_bytes", 1e9, boot),
      series("node_filesystem_avail_bytes", 100e9, root),
      series("node_filesystem_size_bytes", 256e9, root),
      series("node_load5", 0.1),
      series("node_cpu_seconds_total", 5, {{"mode", "idle"}}),
      series("node_memory_MemAvailable_bytes", 4e9),
      series("node_memory_MemTotal_bytes", 8e9),
      series("node_disk_write_time_seconds_total", 7, {{"device", "sda"}}),
      series("node_disk_writes_completed_total", 900, {{"device", "sda"}})};
}

inline HttpServer::Answer success(const json& data) {
  return {.body = json{{"status", "success"}, {"data", data}}.dump()};
}

inline std::vector<Limit> root_disk() {
  return {{"atlas", Resource::root_disk, "/", 100e9, 256e9, 12.8e9}};
}

inline LimitsReport monitored(Cluster cluster, const HttpServer& prometheus,
                              const std::vector<Limit>& limits = root_disk()) {
  if (!cluster.prometheus) cluster.prometheus.emplace();
  cluster.prometheus.value().url = prometheus.url("");
  LimitsReport report;
  report.limits = limits;
  add_monitoring(report, cluster, monitoring_api(cluster, real_world(), {}), {});
  for (const auto& request : prometheus.received()) EXPECT_EQ(request.method, "GET");
  return report;
}

inline Cluster patient_cluster() {
  Cluster cluster = remedy_test::four_nodes();
  cluster.time_scale = 20;
  return cluster;
}

// `managers` is its list of Alertmanagers; null: it does not say.
inline HttpServer::Script prometheus_with(const std::vector<json>& rules,
                                          const json& managers = json::array({"one"})) {
  return [rules, managers](const HttpServer::Received& request) {
    const auto asks = [&](const char* what) {
      return request.target.find(what) != std::string::npos;
    };
    if (asks("/rules")) return success({{"groups", {{{"rules", rules}}}}});
    if (asks("/alertmanagers")) return success({{"activeAlertmanagers", managers}});
    if (asks("__name__")) return success({{"result", todays_series()}});
    const double value = asks("deriv") ? -8.72e9 / 86400 : asks("count_over_time") ? 600 : 20e9;
    return success({{"result", json::array({series("", value)})}});
  };
}

inline LimitsReport with_rules(const std::vector<json>& rules,
                               const std::vector<Limit>& limits = root_disk()) {
  return monitored(patient_cluster(), HttpServer(prometheus_with(rules)), limits);
}

inline std::string page_in_words(const LimitsReport& report, Format format = Format::console) {
  return join(words_of(on_one_line(render(report, {format}))), " ");
}

inline AlertVerdict verdict_on(const std::vector<json>& rules,
                               const std::vector<Limit>& limits = root_disk()) {
  const LimitsReport report = with_rules(rules, limits);
  EXPECT_THAT(report.missing, testing::IsEmpty());
  return report.limits.front().alerts.value();
}

}  // namespace ernstfall::monitoring_test
