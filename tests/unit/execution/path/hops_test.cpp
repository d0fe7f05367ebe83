// hops_test: which hops are found, and what the loss of their node would cost.
#include "tests/unit/execution/path/stock_cluster.h"

namespace ernstfall::path_testing {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

TEST_F(StockCluster, HasEveryHopAndNoFinding) {
  EXPECT_EQ(outline(path().hops),
            "name: entry:load ingress:load service: pod:prod dns:load volume:prod drbd:prod");
  EXPECT_THAT(findings(), IsEmpty());
  EXPECT_THAT(path().unread, IsEmpty());
}

TEST_F(StockCluster, AProxyAndAUnitNeedNoKubernetes) {
  ServiceConfig service;
  service.url = "https://cloud.lab.test/";
  service.units = {"cloud.service"};
  cluster_.service = service;
  const UserPath plain = path_of(cluster_);
  EXPECT_EQ(outline(plain.hops), "name: entry:load unit:prod volume:prod drbd:prod");
  EXPECT_EQ(forecast_loss(plain, cluster_, "load").hops.at(0).until_name(), "node-back");
  EXPECT_EQ(forecast_loss(plain, cluster_, "prod").hops.at(0).until_name(), "failover");
}

TEST_F(StockCluster, AListThatWasRefusedIsNotTakenForEmpty) {
  lists_.erase("quotas");
  EXPECT_THAT(path().unread, ElementsAre("quotas"));
  lists_.erase("ingresses");
  EXPECT_FALSE(try_path("!! ingresses forbidden\n"));
}

TEST_F(StockCluster, TraefikOnProdIsGoneUntilItsEvictionUnlessTheRunbookReplacesIt) {
  move("traefik", "prod");
  EXPECT_THAT(findings(),
              ElementsAre(AllOf(HasSubstr("Traefik runs only on prod"), HasSubstr("6 min"))));
  EXPECT_NEAR(forecast_failover(path(), cluster_).eviction_ms, 360'000, 10'000);
  take_steered_runbook();
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("until the failover")));
  EXPECT_EQ(forecast_failover(path(), cluster_).eviction_ms, 0);
}

TEST_F(StockCluster, TraefikOnMirrorMakesTheStandbyASinglePointOfFailure) {
  move("traefik", "mirror");
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("Traefik runs only on mirror")));
}

TEST_F(StockCluster, ASecondReplicaHelpsOnlyOnAnotherNode) {
  move("traefik", "prod");
  lists_["pods"].push_back(Json(change("pods", "traefik")));
  EXPECT_EQ(findings().size(), 1U);
  move("traefik", "load");
  EXPECT_THAT(findings(), IsEmpty());
}

TEST_F(StockCluster, ALostNodeTakesNoRequestsAlongIfEachPodServesOnlyItsOwnNode) {
  const auto lost_with = [this](const std::string& node) {
    return outline(pluck(forecast_loss(path(), cluster_, node).hops, &HopLoss::hop));
  };
  cluster_.nodes.at(1).roles.emplace_back("ingress");
  lists_["pods"].push_back(Json(change("pods", "traefik")));
  move("traefik", "mirror");
  for (const char* node : {"prod", "mirror", "load"}) {
    Json copy = change("pods", "coredns");
    copy["spec"]["nodeName"] = node;
    copy["metadata"]["ownerReferences"] = {{{"kind", "DaemonSet"}, {"name", "coredns"}}};
    lists_["pods"].push_back(copy);
  }
  EXPECT_EQ(lost_with("load"), "ingress:mirror,load dns:load dns:prod,mirror,load");

  change("services", "kube-dns", R"({"spec": {"internalTrafficPolicy": "Local"}})");
  EXPECT_EQ(lost_with("load"), "ingress:mirror,load");
  EXPECT_THAT(findings(), IsEmpty());

  change("pods", "traefik")["spec"]["containers"][0]["ports"][0]["hostPort"] = 443;
  EXPECT_EQ(lost_with("load"), "");
  EXPECT_EQ(lost_with("mirror"), "");
  EXPECT_EQ(lost_with("prod"), "pod:prod volume:prod drbd:prod");

  move("traefik", "load");
  EXPECT_EQ(lost_with("load"), "ingress:load,load");
}

TEST_F(StockCluster, DnsIsCertainlyNeededOnceThePodNamesAHost) {
  move("coredns", "prod");
  EXPECT_THAT(findings(),
              ElementsAre(AllOf(HasSubstr("CoreDNS"), HasSubstr("if the service needs it"))));
  change_container(R"({"env": [{"name": "OC_URL", "value": "https://cloud.lab.test"}]})");
  EXPECT_TRUE(path().find(HopKind::dns)->is_certain);
  change("pods", "cloud", R"({"spec": {"dnsPolicy": "Default"}})");
  EXPECT_THAT(findings(), IsEmpty());
}

TEST_F(StockCluster, ABackendIsFoundHoweverThePodNamesIt) {
  add_backend("postgres", 5432);
  change("config-maps", "settings", R"({"data": {"app.yaml": "db:\n  host: postgres\n"}})");
  change_container(R"({"env": [{"name": "DB_USER", "value": "postgres"}]})");
  EXPECT_THAT(findings(), IsEmpty());
  const auto before = lists_;
  for (const char* patch :
       {R"({"env": [{"name": "DB_HOST", "value": "postgres"}]})",
        R"({"env": [{"name": "DSN", "value": "sql://me@postgres.default.svc.cluster.local/x"}]})",
        R"({"args": ["--db=postgres-0.postgres:5432"]})",
        R"({"envFrom": [{"configMapRef": {"name": "settings"}}]})",
        R"({"envFrom": [{"secretRef": {"name": "known"}}]})"}) {
    lists_ = before;
    change_container(patch);
    EXPECT_THAT(findings(), ElementsAre(AllOf(HasSubstr("postgres runs only on prod"),
                                              HasSubstr("never replaces"))))
        << patch;
  }
}

TEST_F(StockCluster, ALoginProviderIsFoundByItsPublicNameAndHasNeedsOfItsOwn) {
  add_backend("keycloak", 8080);
  add_backend("postgres", 5432);
  change("pods", "keycloak",
         R"({"spec": {"nodeName": "load", "containers": [{"args": ["--db-host=postgres"]}]}})");
  change("ingresses", "login", R"({"spec": {"rules": [{"host": "id.lab.test",
    "http": {"paths": [{"backend": {"service": {"name": "keycloak"}}}]}}]}})");
  change_container(R"({"env": [{"name": "ISSUER", "value": "https://id.lab.test/realms/home"}]})");
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("postgres runs only on prod")));
}

TEST_F(StockCluster, AWebhookMattersIfItsFailureStopsNewPods) {
  add_backend("policy", 443);
  Json& hooks = change("validating-webhooks", "policy", R"({"webhooks": [{
    "clientConfig": {"service": {"namespace": "default", "name": "policy"}},
    "rules": [{"apiGroups": [""], "resources": ["pods"], "operations": ["CREATE"]}]}]})");
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("webhook policy runs only on prod")));
  hooks["webhooks"][0]["failurePolicy"] = "Ignore";
  EXPECT_THAT(findings(), IsEmpty());
}

}  // namespace
}  // namespace ernstfall::path_testing
