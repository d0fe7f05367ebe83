// monitoring_test: the real promtool, with rules and series from a stand-in for Prometheus.
#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/analysis/limits/monitoring_testing.h"

namespace ernstfall::monitoring_test {
namespace {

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

TEST(Alerts, ARangeOfOneMinuteGetsSamplesInsideIt) {
  // Prometheus 3 leaves out a sample at the very start of a range, as this shorter one does everywhere.
  EXPECT_TRUE(verdict_on({alert(R"(rate(node_cpu_seconds_total{mode="idle"}[59s]) < 0.2)", 0)},
                         {{"atlas", Resource::processor, "", 0.1, 2, 2}})
                  .is_in_time());
}

TEST(Alerts, TheSurveyDoesNotMistakeWhichComesFirst) {
  // The second has the earlier level and the longer wait, and the survey's long steps round both up.
  json waits = alert(fmt::format("{} < 0.2003", kFreeShare), 60 * 60);
  json prompt = alert(fmt::format("{} < 0.197", kFreeShare), 0);
  waits["name"] = "Waits";
  const AlertVerdict verdict = verdict_on({prompt, waits});
  EXPECT_EQ(verdict.slow.alert, "Waits");
  EXPECT_NEAR(verdict.slow.before_s, 0.1503 / 0.05 * 86400 - 3600, 300);
  EXPECT_EQ(verdict.fast.alert, "Full");
}

TEST(Alerts, ARangeOverARecordedSeriesHasItsSamples) {
  EXPECT_TRUE(verdict_on({alert("predict_linear(disk:free[1h], 86400) < 0.05", 0),
                          {{"type", "recording"}, {"name", "disk:free"}, {"query", kFreeShare}}})
                  .slow.is_in_time());
}

TEST(Alerts, NoneIsInTimeWithoutAnAlertmanager) {
  const std::vector<json> early{alert(fmt::format("{} < 0.2", kFreeShare), 60)};
  const LimitsReport alone =
      monitored(patient_cluster(), HttpServer(prometheus_with(early, json::array())));
  EXPECT_FALSE(alone.limits.front().alerts.value().is_in_time());
  EXPECT_THAT(
      page_in_words(alone),
      AllOf(HasSubstr("has no Alertmanager"), HasSubstr("Nobody is warned in time for 1 of 1"),
            HasSubstr("reaches nobody (otherwise: warns 3 days before)")));
  EXPECT_THAT(
      page_in_words(monitored(patient_cluster(), HttpServer(prometheus_with(early, json())))),
      HasSubstr("unknown whether its alerts reach anybody"));
}

TEST(Alerts, WithoutAnyRuleTheAnswerIsUnknownAndNotNever) {
  const LimitsReport report = with_rules({});
  EXPECT_FALSE(report.limits.front().alerts);
  EXPECT_THAT(page_in_words(report), AllOf(HasSubstr("No alerting rule was found"),
                                           HasSubstr("For 1 limit it is unknown")));
  EXPECT_EQ(verdict_on({alert("up == 0", 60)}).slow.alert, "");
}

TEST(Monitoring, LogsInAndSaysWhatIsMissingWithoutALogin) {
  const testing_support::TempFolder folder;
  ASSERT_TRUE(write_file_atomic(folder.path() / "secret", "sesame", 0600));
  const HttpServer guarded([](const HttpServer::Received& request) {
    return request.header("authorization") == "Basic cmVhZGVyOnNlc2FtZQ=="
               ? prometheus_with({})(request)
               : HttpServer::Answer{401};
  });
  Cluster cluster = patient_cluster();
  EXPECT_THAT(page_in_words(monitored(cluster, guarded)),
              HasSubstr("it wants a login; set `user` and `password`"));
  cluster.prometheus = {
      {.user = "reader", .password = {SecretRef::Kind::file, folder.path() / "secret"}}};
  EXPECT_EQ(monitored(cluster, guarded).limits.front().peak, 20e9);
  EXPECT_EQ(cluster.where_alarms_arrive().value().user, "reader");
}

TEST(Monitoring, APeakNamesThePeriodThatPrometheusHas) {
  EXPECT_THAT(page_in_words(with_rules({}), Format::markdown),
              HasSubstr("worst of 10 min: 18.6 GiB free"));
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
    Cluster cluster = patient_cluster();
    if (answer.fault == Answer::Fault::hang) cluster.time_scale = 0.05;
    const LimitsReport report =
        monitored(cluster, HttpServer([&answer](const auto&) { return answer; }));
    EXPECT_FALSE(report.limits.front().alerts);
    EXPECT_THAT(render(report),
                AllOf(HasSubstr("root disk / on atlas"), HasSubstr("What is missing")));
  }
}

}  // namespace
}  // namespace ernstfall::monitoring_test
