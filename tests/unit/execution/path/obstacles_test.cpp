// obstacles_test: each thing that would keep the service's pod from running on the standby is named.
#include "harness/foundation/core/json_fields.h"
#include "tests/unit/execution/path/stock_cluster.h"

namespace ernstfall::path_testing {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

struct PlantedObstacle {
  const char* section;
  const char* name;
  const char* patch;
  const char* finding;
};

constexpr auto kPlantedObstacles = std::to_array<PlantedObstacle>({
    {"pods", "cloud", R"({"metadata": {"ownerReferences": null}})", "no controller"},
    {"pods", "cloud", R"({"spec": {"serviceAccountName": "old"}})", "ServiceAccount old"},
    {"pods", "cloud", R"({"spec": {"priorityClassName": "old"}})", "PriorityClass old"},
    {"namespaces", "default",
     R"({"metadata": {"labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})",
     "level restricted"},
    {"quotas", "tight",
     R"({"status": {"hard": {"requests.cpu": "0.1"}, "used": {"requests.cpu": "128m"}}})",
     "ResourceQuota tight"},
    {"nodes", "mirror", R"({"metadata": {"name": "other"}, "status": {"addresses": []}})",
     "not a Kubernetes node"},
    {"nodes", "mirror", R"({"status": {"conditions": []}})", "not Ready"},
    {"nodes", "mirror", R"({"spec": {"unschedulable": true}})", "cordoned"},
    {"nodes", "mirror", R"({"spec": {"taints": [{"key": "home", "effect": "NoSchedule"}]}})",
     "taint home"},
    {"nodes", "mirror", R"({"status": {"allocatable": {"memory": "100Mi"}}})", "request (memory)"},
    {"pods", "game",
     R"({"spec": {"nodeName": "mirror", "containers": [{"resources": {"requests": {"cpu": "900m"}}}]}})",
     "request (cpu)"},
    {"pods", "cloud", R"({"spec": {"nodeSelector": {"disk": "ssd"}}})", "nodeSelector disk=ssd"},
    {"deployments", "cloud", R"({"spec": {"template": {"spec": {"nodeName": "prod"}}}})",
     "nodeName prod"},
    {"pods", "cloud",
     R"({"spec": {"affinity": {"nodeAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
       {"nodeSelectorTerms": [{"matchExpressions": [{"key": "gpu", "operator": "Exists"}]}]}}}}})",
     "nodeAffinity"},
    {"pods", "cloud",
     R"({"spec": {"affinity": {"podAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
       [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "db"}}}]}}}})",
     "podAffinity"},
    {"persistent-volumes", "cloud-data",
     R"({"spec": {"nodeAffinity": {"required": {"nodeSelectorTerms":
       [{"matchFields": [{"key": "metadata.name", "operator": "In", "values": ["prod"]}]}]}}}})",
     "cloud-data is bound to prod"},
    {"claims", "cloud-data", R"({"metadata": {"deletionTimestamp": "2026-12-01T00:00:00Z"}})",
     "being deleted"},
    {"pods", "cloud",
     R"({"spec": {"containers": [{"image": "lab/cloud:1", "ports": [{"hostPort": 443, "protocol": "TCP"}]}]}})",
     "taken by svclb"},
    {"pods", "cloud",
     R"({"spec": {"containers": [{"image": "lab/cloud:1", "envFrom": [{"secretRef": {"name": "old"}}]}]}})",
     "Secret old"},
    {"pods", "cloud",
     R"({"spec": {"containers": [{"image": "lab/cloud:1", "envFrom": [{"configMapRef": {"name": "old"}}]}]}})",
     "ConfigMap old"},
    {"pods", "cloud",
     R"({"spec": {"initContainers": [{"image": "tool:2", "imagePullPolicy": "Never"}]}})",
     "tool:2 is missing"},
});

TEST_F(StockCluster, EachObstacleIsNamedAndRulesOutAPrediction) {
  const auto before = lists_;
  for (const PlantedObstacle& planted : kPlantedObstacles) {
    lists_ = before;
    change(planted.section, planted.name, planted.patch);
    EXPECT_THAT(findings(), ElementsAre(HasSubstr(planted.finding)));
    EXPECT_THAT(forecast_failover(path(), cluster_).blocked.english(), HasSubstr(planted.finding));
    EXPECT_EQ(json_of(json_as<std::vector<Hop>>(json_of(path().hops))), json_of(path().hops));
  }
}

TEST_F(StockCluster, AnImageThatCanBePulledIsOnlyAWarning) {
  change_container(R"({"image": "lab/cloud:9"})");
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("pulled first")));
  EXPECT_TRUE(forecast_failover(path(), cluster_).blocked.empty());
}

TEST_F(StockCluster, WhatIsToleratedOptionalOrUndoneByTheRunbookIsNoObstacle) {
  change(
      "nodes", "mirror",
      R"({"spec": {"unschedulable": true, "taints": [{"key": "home", "effect": "NoSchedule"}]}})");
  change("pods", "cloud", R"({"spec": {"tolerations": [{"key": "home", "operator": "Exists"}]}})");
  change_container(R"({"envFrom": [{"secretRef": {"name": "old", "optional": true}}]})");
  take_steered_runbook();
  EXPECT_THAT(findings(), IsEmpty());
}

TEST_F(StockCluster, AMissingConfigMapOrSecretMattersOnlyOnceItsVolumeIsMounted) {
  for (const char* volume : {R"({"name": "a", "configMap": {"name": "old"}})",
                             R"({"name": "b", "secret": {"secretName": "old"}})"})
    change("pods", "cloud")["spec"]["volumes"].push_back(Json::parse(volume));
  EXPECT_THAT(findings(), IsEmpty());
  change_container(R"({"volumeMounts": [{"name": "a"}, {"name": "b"}]})");
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("ConfigMap old"), HasSubstr("Secret old")));
}

TEST_F(StockCluster, AMissingFolderIsAnObstacleUnlessItComesWithTheVolume) {
  change("pods", "cloud")["spec"]["volumes"].push_back(
      Json::parse(R"({"name": "theme", "hostPath": {"path": "/opt/theme", "type": "Directory"}})"));
  EXPECT_THAT(path().find(HopKind::pod)->required_folders,
              testing::Not(testing::Contains("/opt/theme")));
  change("pods", "cloud")["spec"]["containers"][0]["volumeMounts"].push_back({{"name", "theme"}});
  UserPath now = path();
  EXPECT_THAT(now.find(HopKind::pod)->starts_empty, ElementsAre("mirror"));
  note_missing_folders(now, cluster_, "mirror", {"/srv/cloud/files"});
  EXPECT_THAT(now.find(HopKind::pod)->starts_empty, IsEmpty());
  EXPECT_THAT(blocked_pods(now), IsEmpty());
  note_missing_folders(now, cluster_, "mirror", {"/opt/theme"});
  EXPECT_THAT(blocked_pods(now).at(0).what.english(), HasSubstr("/opt/theme is missing"));
}

}  // namespace
}  // namespace ernstfall::path_testing
