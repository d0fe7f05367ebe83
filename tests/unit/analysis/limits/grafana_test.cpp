// grafana_test: rules in the form of Grafana's API, from a stand-in, judged by the real promtool.
#include "harness/foundation/core/files.h"
#include "harness/input/config/json_value.h"
#include "tests/mocks/temp_folder.h"
#include "tests/unit/analysis/limits/monitoring_testing.h"

namespace ernstfall::monitoring_test {
namespace {

json from_yaml(const std::string& text) {
  return json_of_documents(text, "test.yaml").value().at(0);
}

// Step A asks for the free share, and the last of `models` is the condition.
json grafana_rule(const Argv& models, const std::string& query = kFreeShare) {
  json steps =
      from_yaml("[{refId: A, datasourceUid: prom, relativeTimeRange: {from: 600, to: 0}}]");
  steps[0]["model"]["expr"] = query;
  std::string name = "A";
  for (const std::string& model : models) {
    ++name[0];
    steps.push_back({{"refId", name}, {"datasourceUid", "__expr__"}, {"model", from_yaml(model)}});
  }
  return {{"for", "5m"},
          {"grafana_alert", {{"title", "Disk"}, {"condition", name}, {"data", steps}}}};
}

constexpr const char* kLast = "{type: reduce, expression: A, reducer: last}";
constexpr const char* kBelowAFifth =
    "{type: threshold, expression: B, conditions: [{evaluator: {type: lt, params: [0.2]}}]}";

class Grafana : public testing::Test {
 protected:
  LimitsReport judged(const std::vector<json>& rules) const {
    const HttpServer grafana([&](const HttpServer::Received& request) {
      if (request.header("authorization") != "Bearer sesame") return HttpServer::Answer{401};
      if (!newer_api_.is_null() && request.target != "/api/datasources")
        return newer_api_.contains(request.target)
                   ? HttpServer::Answer{.body = newer_api_.at(request.target).dump()}
                   : HttpServer::Answer{404};
      json answer{{"Folder", {{{"interval", "1m"}, {"rules", rules}}}}};
      if (request.target == "/api/datasources")
        answer = from_yaml(
            "[{uid: logs, type: loki, isDefault: true}, {uid: prom, type: prometheus}, {uid: "
            "other, type: influxdb}]");
      if (request.target.ends_with("contact-points")) answer = contact_points_;
      if (request.target.ends_with("policies")) answer = {{"receiver", "default"}};
      return HttpServer::Answer{.body = answer.dump()};
    });
    EXPECT_TRUE(write_file_atomic(folder_.path() / "token", token_, 0600));
    Cluster cluster = patient_cluster();
    cluster.grafana = {{.url = grafana.url("")}, {SecretRef::Kind::file, folder_.path() / "token"}};
    return monitored(cluster, HttpServer(prometheus_with(own_rules_, json::array())));
  }

  testing_support::TempFolder folder_;
  std::string token_ = "sesame";
  json contact_points_ = from_yaml("[{name: default, type: webhook}]");
  std::vector<json> own_rules_;
  json newer_api_;  // by path; with it, the older one is gone
};

TEST_F(Grafana, EachWayOfWritingOneRuleGivesTheSameWarning) {
  for (const Argv& models :
       std::vector<Argv>{{kLast, kBelowAFifth},
                         {"{type: reduce, expression: $A, reducer: min}", kBelowAFifth},
                         {kLast, "{type: math, expression: '100 - ${B} * 100 >= 80'}"},
                         {kLast,
                          "{type: threshold, expression: B, conditions: [{evaluator: {type: "
                          "outside_range, params: [0.2, 2]}}]}"},
                         {"{type: classic_conditions, conditions: [{query: {params: [A]}, reducer: "
                          "{type: last}, evaluator: {type: lt, params: [0.2]}}]}"}}) {
    const AlertVerdict verdict = judged({grafana_rule(models)}).limits.front().alerts.value();
    EXPECT_TRUE(verdict.is_in_time()) << models.back();
    EXPECT_NEAR(verdict.fast.before_s, (15 - 5) * 60, 60) << models.back();
  }
}

TEST_F(Grafana, Version14IsReadThroughItsNewApi) {
  const auto path = [](const char* group, const char* kind) {
    return fmt::format("/apis/{}.alerting.grafana.app/v1beta1/namespaces/org-2/{}", group, kind);
  };
  json rule = from_yaml(fmt::format(
      "{{title: Disk, for: 5m0s, trigger: {{interval: 1m}}, expressions: {{A: {{datasourceUID: "
      "prom, relativeTimeRange: {{from: 10m0s, to: 0s}}}}, B: {{model: {}}}, C: {{source: true, "
      "model: {}}}}}}}",
      kLast, kBelowAFifth));
  rule["expressions"]["A"]["model"]["expr"] = kFreeShare;
  newer_api_["/api/frontend/settings"]["namespace"] = "org-2";
  newer_api_[path("rules", "alertrules")] = from_yaml("{items: [], metadata: {continue: next}}");
  newer_api_[path("rules", "alertrules?continue=next")]["items"][0]["spec"] = rule;
  newer_api_[path("notifications", "receivers")] = from_yaml(
      "{items: [{spec: {title: phone, integrations: [{type: webhook}]}}, {spec: {title: empty}}]}");
  json& policy = newer_api_[path("notifications", "routingtrees")];
  policy = from_yaml("{items: [{spec: {defaults: {receiver: phone}, routes: []}}]}");
  const AlertVerdict verdict = judged({}).limits.front().alerts.value();
  EXPECT_TRUE(verdict.is_in_time());
  EXPECT_NEAR(verdict.fast.before_s, (15 - 5) * 60, 60);
  policy["items"][0]["spec"]["defaults"]["receiver"] = "empty";
  EXPECT_FALSE(judged({}).limits.front().alerts.value().is_in_time());
}

TEST_F(Grafana, ItsRuleCountsBeforeAnEarlierOneThatReachesNobody) {
  own_rules_ = {alert(fmt::format("{} < 0.3", kFreeShare), 0)};
  const LimitsReport report = judged({grafana_rule({kLast, kBelowAFifth})});
  EXPECT_EQ(report.limits.front().alerts.value().slow.alert, "Disk");
  EXPECT_EQ(report.rules, "");
}

TEST_F(Grafana, ARuleDoesNotCountIfItIsPausedOrReachesNobody) {
  json rule = grafana_rule({kLast, kBelowAFifth});
  contact_points_ = from_yaml("[{type: email, settings: {addresses: <example@email.com>}}]");
  EXPECT_THAT(page_in_words(judged({rule})),
              AllOf(HasSubstr("no contact point"), HasSubstr("Nobody is warned")));
  rule["grafana_alert"]["is_paused"] = true;
  EXPECT_EQ(judged({rule, grafana_rule({}, "up == 0")}).limits.front().alerts.value().slow.alert,
            "");
}

TEST_F(Grafana, WhatCannotBeReadIsUnknownAndNotNever) {
  const Argv odd{kLast, "{type: math, expression: 'abs($B) < 0.2'}"};
  json elsewhere = grafana_rule({kLast, kBelowAFifth});
  elsewhere["grafana_alert"]["data"][0]["datasourceUid"] = "other";
  for (const json& rule : {grafana_rule(odd), elsewhere}) {
    const LimitsReport report = judged({rule});
    EXPECT_FALSE(report.limits.front().alerts);
    EXPECT_THAT(page_in_words(report), HasSubstr("were not judged: Disk"));
  }
  EXPECT_TRUE(judged({grafana_rule(odd, "up")}).limits.front().alerts)
      << "it is about something else";
  token_ = "expired";
  own_rules_ = {alert("up == 0", 0)};
  const LimitsReport refused = judged({});
  EXPECT_FALSE(refused.limits.front().alerts);
  EXPECT_THAT(page_in_words(refused),
              AllOf(HasSubstr("HTTP 401"), testing::Not(HasSubstr("expired"))));
}

TEST_F(Grafana, TheRulesThatWeWriteForItWarnInTime) {
  const LimitsReport before = judged({});
  const json written = from_yaml(before.grafana_rules)["groups"][0]["rules"].at(0);
  EXPECT_EQ(written["data"][0]["datasourceUid"], "prom");
  const LimitsReport after = judged({json{{"for", written["for"]}, {"grafana_alert", written}}});
  EXPECT_TRUE(after.limits.front().alerts.value().is_in_time());
  EXPECT_EQ(after.grafana_rules, before.grafana_rules);
}

TEST_F(Grafana, OurRulesNameAContactPointIfThePolicyLeadsNowhere) {
  EXPECT_THAT(judged({}).grafana_rules, testing::Not(HasSubstr("receiver")));
  contact_points_ = from_yaml("[{name: default, type: email}, {name: phone, type: webhook}]");
  json rule = grafana_rule({kLast, kBelowAFifth});
  EXPECT_THAT(page_in_words(judged({rule})), HasSubstr("Nobody is warned"));
  rule["grafana_alert"]["notification_settings"] =
      from_yaml(judged({}).grafana_rules)["groups"][0]["rules"].at(0).at("notification_settings");
  EXPECT_THAT(page_in_words(judged({rule})), testing::Not(HasSubstr("Nobody is warned")));
}

}  // namespace
}  // namespace ernstfall::monitoring_test
