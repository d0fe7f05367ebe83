// monitoring_test: the real promtool, with rules and series from a stand-in for Prometheus.
#include "harness/limits/monitoring.h"

#include <gmock/gmock.h>

#include "harness/core/json.h"
#include "harness/process/process.h"
#include "reports/render.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/remedy/remedy_testing.h"

namespace ernstfall::monitoring_test {
namespace {

using mocks::HttpServer;
using nlohmann::json;
using testing::AllOf;
using testing::HasSubstr;

constexpr const char* kFreeShare = "node_filesystem_avail_bytes / node_filesystem_size_bytes";

json alert(const std::string& query, int for_s, const char* severity = "warning") {
  return {{"type", "alerting"},
          {"name", "Full"},
          {"query", query},
          {"duration", for_s},
          {"labels", {{"severity", severity}}}};
}

json series(const char* metric, double value, json labels = json::object()) {
  labels.emplace("instance", "localhost:9100");
  labels.update({{"__name__", metric}, {"job", "my \"nodes\""}});
  return {{"metric", labels}, {"value", {0, std::to_string(value)}}};
}

json todays_series() {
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

HttpServer::Answer success(const json& data) {
  return {.body = json{{"status", "success"}, {"data", data}}.dump()};
}

std::vector<Limit> root_disk() {
  return {{"atlas", Resource::root_disk, "/", 100e9, 256e9, 12.8e9}};
}

LimitsReport monitored(const HttpServer::Script& script,
                       const std::vector<Limit>& limits = root_disk(), double time_scale = 20) {
  const HttpServer server(script);
  Cluster cluster = remedy_test::four_nodes();
  cluster.prometheus = {server.url("")};
  cluster.time_scale = time_scale;
  LimitsReport report;
  report.limits = limits;
  add_monitoring(report, cluster, real_world(), {});
  for (const auto& request : server.received()) EXPECT_EQ(request.method, "GET");
  return report;
}

LimitsReport with_rules(const std::vector<json>& rules,
                        const std::vector<Limit>& limits = root_disk()) {
  return monitored(
      [&rules](const HttpServer::Received& request) {
        const auto asks = [&](const char* what) {
          return request.target.find(what) != std::string::npos;
        };
        if (asks("/rules")) return success({{"groups", {{{"rules", rules}}}}});
        if (asks("__name__")) return success({{"result", todays_series()}});
        return success(
            {{"result", json::array({series("", asks("deriv") ? -8.72e9 / 86400 : 20e9)})}});
      },
      limits);
}

AlertVerdict verdict_on(const std::vector<json>& rules,
                        const std::vector<Limit>& limits = root_disk()) {
  const LimitsReport report = with_rules(rules, limits);
  EXPECT_THAT(report.missing, testing::IsEmpty());
  return report.limits.front().alerts.value();
}

TEST(Alerts, OneAtTheKubeletsOwnLevelIsLateByItsWait) {
  const AlertVerdict verdict = verdict_on({alert(fmt::format("{} < 0.05", kFreeShare), 1800)});
  EXPECT_NEAR(verdict.slow.before_s, -1800, 300);
  EXPECT_NEAR(verdict.fast.before_s, -1800, 60);
}

TEST(Alerts, TheEarliestCountsAlsoThroughARecordingRule) {
  const LimitsReport report =
      with_rules({alert("disk:free < 0.01", 0),
                  alert("disk:free < 0.2", 60),
                  {{"type", "recording"}, {"name", "disk:free"}, {"query", kFreeShare}}});
  EXPECT_THAT(render(report), HasSubstr("warns 3 days before"));
  EXPECT_EQ(report.rules, "");
}

TEST(Alerts, AForecastSeesTheSlowApproachButNotTheFastOne) {
  const AlertVerdict verdict =
      verdict_on({alert("predict_linear(node_filesystem_avail_bytes[1h], 3 * 86400) < 0", 3600)});
  EXPECT_NEAR(verdict.slow.before_s, 47 * 3600, 300);
  EXPECT_FALSE(verdict.fast.is_in_time());
}

TEST(Alerts, NoneCountsThatAlwaysFiresWatchesAnotherDiskOrCallsNobody) {
  const AlertVerdict verdict =
      verdict_on({alert("node_filesystem_avail_bytes > -1", 0),
                  alert(R"(node_filesystem_avail_bytes{mountpoint="/boot"} < 5e10)", 0),
                  alert("node_filesystem_avail_bytes < 5e10", 0, "info")});
  EXPECT_EQ(verdict.slow.alert + verdict.fast.alert, "");
}

TEST(Alerts, CountersMoveWithTheApproach) {
  const AlertVerdict verdict =
      verdict_on({alert(R"(rate(node_cpu_seconds_total{mode="idle"}[5m]) < 0.2)", 0)},
                 {{"atlas", Resource::processor, "", 0.1, 2, 2}});
  EXPECT_NEAR(verdict.slow.before_s, 4 * 86400, 600);
  EXPECT_TRUE(verdict_on({alert(R"(rate(node_cpu_seconds_total{mode="idle"}[5m]) < 0.2)", 0)},
                         {{"atlas", Resource::processor, "", 0.1, 2, 30}})
                  .is_in_time())
      << "it fires far from a limit that lies at many times the processors";
}

TEST(Alerts, ARuleThatPromtoolRefusesIsUnknownAndNotNever) {
  const LimitsReport report = with_rules({alert("newer(node_filesystem_avail_bytes)", 0)});
  EXPECT_FALSE(report.limits.front().alerts);
  EXPECT_THAT(render(report), HasSubstr("Not all alerts were judged"));
}

TEST(Alerts, TheRulesThatWeWritePassTheirTestAndASlowerOneDoesNot) {
  LimitsReport report = with_rules({}, {root_disk().front(),
                                        {"atlas", Resource::memory, "", 4e9, 8e9, 4e8},
                                        {"atlas", Resource::processor, "", 0.1, 2, 12},
                                        {"atlas", Resource::standby_disk, "sda", 4, 0, 800}});
  const auto tested = [&report] {
    const testing_support::TempFolder folder;
    EXPECT_TRUE(write_file_atomic(folder.path() / report.rules_file(), report.rules));
    EXPECT_TRUE(write_file_atomic(folder.path() / "test.yaml", report.rules_test));
    const auto ran =
        run_process({.argv = {"promtool", "test", "rules", folder.path() / "test.yaml"}},
                    Deadline::after(std::chrono::minutes(2)), {})
            .value();
    return ran.out + ran.err;
  };
  EXPECT_THAT(report.rules, AllOf(HasSubstr("RootDisk"), HasSubstr("Memory"),
                                  HasSubstr("Processor"), HasSubstr("StandbyDisk")));
  EXPECT_THAT(tested(), HasSubstr("SUCCESS"));
  report.rules.replace(report.rules.find("for: 2m"), 7, "for: 1h");
  EXPECT_THAT(tested(), HasSubstr("FAILED"));
}

TEST(Monitoring, GrowthMakesADiskTightThatIsFarFromFull) {
  const Limit row = with_rules({}).limits.front();
  EXPECT_EQ(row.peak, 20e9);
  EXPECT_NEAR(row.days_left().value(), 10, 0.01);
  EXPECT_EQ(row.state(), Headroom::tight);
}

TEST(Monitoring, ThePageAppearsWhateverPrometheusAnswers) {
  using Answer = HttpServer::Answer;
  for (const Answer& answer :
       {success({}), success({{"result", {1, "x"}}, {"groups", 5}}), Answer{503},
        Answer{200, "<html>"}, Answer{.fault = Answer::Fault::hang}}) {
    const LimitsReport report = monitored([&answer](const auto&) { return answer; }, root_disk(),
                                          answer.fault == Answer::Fault::hang ? 0.05 : 20);
    EXPECT_FALSE(report.limits.front().alerts);
    EXPECT_THAT(render(report),
                AllOf(HasSubstr("root disk / on atlas"), HasSubstr("What is missing")));
  }
}

}  // namespace
}  // namespace ernstfall::monitoring_test
