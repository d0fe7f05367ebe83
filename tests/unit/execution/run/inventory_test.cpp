// inventory_test: what a run records of its nodes and of Kubernetes, and what it must not.
#include "harness/execution/facts/inventory.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "embedded/run.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/fake_root.h"

namespace ernstfall::inventory_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Key;
using testing::Not;
using testing::Pair;

ClusterFacts state_of(const std::string& printed) {
  ClusterFacts state;
  add_node_state(state, "prod", "", printed);
  return state;
}

Json pod_of(const std::string& kind, const std::string& owner, const std::string& digest) {
  Json pod = Json::parse(R"({"metadata": {"namespace": "web", "name": "some-pod"},
                             "spec": {"containers": [{"name": "app", "image": "cloud:1"}]},
                             "status": {"phase": "Running"}})");
  pod["metadata"]["ownerReferences"] = Json::array({{{"kind", kind}, {"name", owner}}});
  pod["status"]["containerStatuses"] =
      Json::array({{{"name", "app"}, {"imageID", "example.org/cloud@" + digest}}});
  return pod;
}

struct Api {
  Json pods = Json::array({pod_of("ReplicaSet", "cloud-5d8f", "sha256:aa")});
  Json spec = Json::parse(R"({"containers": [{"env": [{"name": "KEY", "value": "hunter2"}]}],
                              "volumes": [{"configMap": {"name": "settings"}}]})");
  std::string used = "a";
  std::string unused = "a";

  Inventory inventory() const {
    const auto object = [](const char* name, const char* key, const Json& value) {
      return Json{{"metadata", {{"namespace", "web"}, {"name", name}}}, {key, value}};
    };
    const auto list = [](const std::string& name, const Json& items) {
      return "== " + name + "\n" + dump_json(Json{{"items", items}}) + "\n";
    };
    const Json deployment = object("cloud", "spec", {{"template", {{"spec", spec}}}});
    const Json maps = Json::array(
        {object("settings", "data", {{"x", used}}), object("leader", "data", {{"x", unused}})});
    const NodeFacts lists("load", list("pods", pods) + list("config-maps", maps) +
                                      list("deployments", Json::array({deployment})) + "== end");
    return inventory_of({}, &lists);
  }
};

TEST(Inventory, ThisMachineTellsItsPackagesTheSameWayTwice) {
  const auto ask = [] {
    ProcessSpec spec;
    spec.argv = {"sh", "-s", "fingerprint", "", "5", "", ""};
    spec.stdin_text = embedded::state_state_sh;
    return state_of(run_process(spec, Deadline::after(std::chrono::seconds(60)), {}).value().out);
  };
  const ClusterFacts state = ask();
  const Inventory inventory = inventory_of(state, nullptr);
  ASSERT_THAT(inventory, Contains(Pair("package@prod", Contains(Key("bash")))));
  EXPECT_EQ(inventory_of(ask(), nullptr), inventory);
  EXPECT_EQ(parse_inventory(inventory_text(inventory)), inventory);
  for (const char* section : {"packages", "machine-id", "setting-hashes"})
    EXPECT_FALSE(state_to_json(state)["prod"].contains(section)) << "it would count as residue";
}

TEST(Inventory, HashesTheFlagsVariablesAndManifestsOfK3s) {
  testing_support::FakeRoot root;
  const auto hashes = [&root](const std::string& before) {
    return root.said("harness/execution/facts/inventory.sh", before + "setting_hashes");
  };
  for (const char* path :
       {"/etc/systemd/system/k3s.service", "/etc/systemd/system/k3s-agent.service.env",
        "/etc/systemd/system/k3s.service.d/flags.conf", "/etc/default/k3s",
        "/var/lib/rancher/k3s/server/manifests/traefik-config.yaml"}) {
    root.write(path, "a");
    EXPECT_THAT(hashes(""), HasSubstr(sha256_hex("a") + "  " + path + "\n"));
  }
  root.write("/srv/k3s/server/manifests/own.yaml", "a");
  EXPECT_THAT(hashes("kubernetes_data=/srv/k3s; "), HasSubstr("/own.yaml\n"));
}

TEST(Inventory, AHashOfASettingConfirmsNoGuess) {
  const std::string hash = sha256_hex("PASSWORD=hunter2\n");
  const auto text_on = [&hash](const std::string& machine) {
    return inventory_text(inventory_of(
        state_of("== machine-id\n" + machine + "\n== setting-hashes\n" + hash + "  /etc/a b\n"),
        nullptr));
  };
  EXPECT_THAT(text_on("c0ffee"), HasSubstr("/etc/a b\t"));
  EXPECT_THAT(text_on("c0ffee"), Not(HasSubstr(hash.substr(0, 8))));
  EXPECT_THAT(text_on("c0ffee"), Not(HasSubstr("c0ffee")));
  EXPECT_NE(text_on("c0ffee"), text_on("decade"));
  EXPECT_THAT(inventory_text(Api().inventory()), Not(HasSubstr("hunter2")));
}

TEST(Inventory, KeepsEveryVersionOfAPackageAndTheImageOfAContainer) {
  const Inventory inventory = inventory_of(
      state_of("== packages\nkernel\t6.2\nkernel\t6.1\n== container-images\n/cloud\tsha256:aa\n"),
      nullptr);
  EXPECT_THAT(inventory.at("package@prod"), ElementsAre(Pair("kernel", "6.1|6.2")));
  EXPECT_THAT(inventory.at("container"), ElementsAre(Pair("cloud", "sha256:aa")));
}

TEST(Inventory, ChangesWithAnImageAWorkloadOrItsSettings) {
  const Inventory usual = Api().inventory();
  EXPECT_THAT(usual.at("image"),
              ElementsAre(Pair("web/deployment/cloud/app", "cloud:1@sha256:aa")));
  std::array<Api, 3> changed;
  changed[0].pods[0] = pod_of("ReplicaSet", "cloud-5d8f", "sha256:bb");  // a tag has moved
  changed[1].spec["containers"][0]["env"][0]["value"] = "other";
  changed[2].used = "b";
  for (const Api& api : changed)
    EXPECT_NE(inventory_digests(inventory_text(api.inventory())),
              inventory_digests(inventory_text(usual)));
}

TEST(Inventory, StaysTheSameWhilePodsComeAndGo) {
  Api api;
  api.pods[0] = pod_of("ReplicaSet", "cloud-77aa", "sha256:aa");
  api.pods[0]["status"]["containerStatuses"][0]["image"] = "cloud:latest";
  api.pods.push_back(pod_of("Job", "backup-2911", "sha256:cc"));
  api.pods.push_back(pod_of("ReplicaSet", "cloud-1111", "sha256:dd"));
  api.pods.back()["metadata"]["deletionTimestamp"] = "2027-01-01T00:00:00Z";
  api.spec["nodeSelector"] = {{"kubernetes.io/hostname", "mirror"}};
  api.unused = "b";
  EXPECT_EQ(api.inventory(), Api().inventory());
}

}  // namespace
}  // namespace ernstfall::inventory_test
