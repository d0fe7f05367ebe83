// way_test: what a test pod may do, and how Kubernetes' answers and the connections are judged.
#include "harness/execution/rehearsal/way/way.h"

#include "harness/execution/rehearsal/companions.h"
#include "harness/execution/rehearsal/way/test_pod.h"
#include "harness/input/kubernetes/selectors.h"
#include "tests/mocks/scheduler.h"
#include "tests/unit/execution/path/stock_cluster.h"

namespace ernstfall::way {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class Way : public path_testing::StockCluster {
 protected:
  Way() {
    lists_["network-policies"] = Json::array();
    change("pods", "cloud", R"({"status": {"podIP": "10.42.1.2"}})");
    change("pods", "traefik", R"({"status": {"podIP": "10.42.0.2"}})");
  }

  void add_database() {
    add_backend("db", 5432);
    change("pods", "db", R"({"status": {"phase": "Running", "podIP": "10.42.1.3"}, "spec": {
      "containers": [{"image": "lab/cloud:1"}], "volumes": [{"hostPath": {"path": "/srv/cloud/db"}}]}})");
    change_container(R"({"env": [{"name": "DB_HOST", "value": "db"},
      {"name": "S3", "value": "https://me:secret@s3.lab.test:9000/files"}]})");
  }

  Result<Argv> api(const Argv& call) {
    Json pods = Json::array();
    if (call[0] == "create") {
      if (join(call, " ").find(refuses_) != std::string::npos) return Argv{refusal_};
      for (const Json& one : objects_of(Json::parse(call[1]), "items"))
        if (!contains(call, "--dry-run=server")) created_[text_of(one, "kind")].push_back(one);
      return Argv();
    }
    for (Json pod : created_["Pod"]) {
      pod["spec"]["nodeName"] = "mirror";
      pod["status"] = Json::parse(status_);
      pod["status"]["podIP"] = fmt::format("10.42.2.{}", pods.size() + 2);
      pods.push_back(pod);
    }
    return Argv{Json{{"items", pods}}.dump()};
  }

  NodeCall on(const std::string& node) {
    return [this, node](std::string_view, const Argv& call) {
      calls_.push_back(node + " " + join(call, " "));
      if (call[0] == "ports_on_copy") return Argv{"9200"};
      return Argv{matches_glob(cut_, calls_.back()) ? "no answer" : "works"};
    };
  }

  // The last step, with its verdict and words.
  std::string tried(void (*steps)(const Site&) = try_way_to_pods) {
    created_.clear();
    std::string last;
    const auto record = [&](std::string_view step, const Result<Text>& result, const Json& more) {
      if (step == "pod") left_out_ = more.dump();
      const char* verdict = result ? "pass" : "unknown";
      if (!result && result.error().code == Errc::corrupt) verdict = "fail";
      last =
          fmt::format("{} {}: {}", step, verdict, result ? result->english() : result.error().what);
    };
    const UserPath now = path();
    const sim::Scheduler time(1);
    steps({cluster_, now, "prod", "mirror", "mark",
           [this](std::string_view, const Argv& call) { return api(call); },
           [this](const std::string& node) { return on(node); }, record});
    return last;
  }

  std::string status_ = R"({"containerStatuses": [{"state": {"waiting":
    {"reason": "CreateContainerConfigError", "message": "configmap \"mark\" not found"}}}]})";
  std::string refuses_ = "nothing at all";
  std::string refusal_ = "denied";
  std::string left_out_;
  std::string cut_;
  std::map<std::string, std::vector<Json>> created_;
  Argv calls_;
};

TEST_F(Way, TheTestPodCanStartNothingAndIsNobodysPod) {
  EXPECT_THAT(tried(), StartsWith("way pass: Traefik (load) to cloud:9200"));
  const Json pod = created_["Pod"].at(0);
  EXPECT_FALSE(is_behind_service(pod, change("services", "cloud")));
  EXPECT_FALSE(pod["spec"].contains("initContainers"));
  EXPECT_EQ(pod["spec"]["priorityClassName"], "mark");
  EXPECT_EQ(created_["PriorityClass"].at(0)["preemptionPolicy"], "Never");
  for (const Json& container : pod["spec"]["containers"]) {
    EXPECT_EQ(container["env"].back()["valueFrom"]["configMapKeyRef"]["name"], "mark");
    EXPECT_THAT(container["volumeMounts"].dump(), Not(HasSubstr("opencloud")));
  }
  const Json& nodes = pod["spec"]["affinity"]["nodeAffinity"].front();
  EXPECT_TRUE(matches_node(nodes, change("nodes", "mirror")));
  EXPECT_FALSE(matches_node(nodes, change("nodes", "prod")));
}

TEST_F(Way, ItIsSparedOnlyWhatTheFailoverRemoves) {
  change("deployments", "cloud", R"({"spec": {"template": {"spec":
    {"nodeSelector": {"volume": "cloud", "disk": "ssd"}}}}})");
  change("nodes", "mirror", R"({"spec": {"unschedulable": true, "taints":
    [{"key": "node.kubernetes.io/unschedulable"}, {"key": "home"}]}})");
  take_steered_runbook();
  tried();
  const Json pod = created_["Pod"].at(0);
  EXPECT_EQ(pod["spec"]["nodeSelector"].dump(), R"({"disk":"ssd"})");
  EXPECT_TRUE(tolerates(pod, {{"key", "node.kubernetes.io/unschedulable"}}));
  EXPECT_FALSE(tolerates(pod, {{"key", "home"}}));
  EXPECT_THAT(tried(read_way), AllOf(StartsWith("path fail"), HasSubstr("taint home")));
}

TEST_F(Way, OnlyARefusalOfTheRealTemplateIsADefect) {
  refuses_ = "generateName";
  EXPECT_EQ(tried(), "pod fail: the service's pod: denied");
  refuses_ = "NEVER_STARTS";
  EXPECT_THAT(tried(), StartsWith("pod unknown"));
  refuses_ = R"("namespace":"default")";
  refusal_ = "exceeded quota: one";
  EXPECT_THAT(tried(), StartsWith("way pass"));
}

TEST_F(Way, TheApiIsAskedAsTheControllerOrTheReportSaysSo) {
  refuses_ = "--as=system:serviceaccount:kube-system:replicaset-controller";
  EXPECT_EQ(tried(), "pod fail: the service's pod: denied");
  refusal_ = R"(User "watch" cannot impersonate resource "serviceaccounts")";
  EXPECT_THAT(tried(), StartsWith("way pass"));
  EXPECT_THAT(left_out_, HasSubstr("otherwise than an administrator"));
}

TEST_F(Way, ChecksThatComeAfterTheHoldAreNotCoveredUntilTheRollout) {
  tried();
  EXPECT_THAT(left_out_, Not(HasSubstr("runAsNonRoot")));
  change("deployments", "cloud", R"({"spec": {"template": {"spec":
    {"securityContext": {"runAsNonRoot": true}}}}})");
  tried();
  EXPECT_THAT(left_out_, HasSubstr("runAsNonRoot"));
}

TEST_F(Way, APrivateImageIsNoDefectWhereTheTestPodLacksItsLogin) {
  change("pods", "cloud", R"({"spec": {"imagePullSecrets": [{"name": "registry"}]}})");
  status_ = R"({"containerStatuses": [{"state": {"waiting":
    {"reason": "ErrImagePull", "message": "unauthorized"}}}]})";
  EXPECT_THAT(tried(), StartsWith("pod fail"));
  refuses_ = R"("namespace":"default")";
  refusal_ = "exceeded quota: one";
  EXPECT_THAT(tried(), AllOf(StartsWith("pod unknown"), HasSubstr("login")));
}

TEST_F(Way, APodThatDoesNotArriveNeverPasses) {
  status_ = replace_all(status_, "mark", "settings");
  EXPECT_THAT(tried(), AllOf(StartsWith("pod fail"), HasSubstr("\"settings\" not found")));
  status_ = "{}";
  EXPECT_THAT(tried(), StartsWith("pod unknown"));
}

TEST_F(Way, AConnectionIsADefectOnlyIfItWorksOnThePrimary) {
  cut_ = "load * echo 10.42.2.2 *";
  EXPECT_EQ(tried(), "way fail: Traefik (load) to cloud:9200: no answer");
  cut_ = "load *";
  EXPECT_THAT(tried(), StartsWith("way unknown"));
  cut_ = "mirror * cloud.lab.test 443 *";
  EXPECT_THAT(tried(), StartsWith("way fail: cloud to cloud.lab.test:443"));
  cut_ = "* cloud.lab.test 443 *";
  EXPECT_THAT(tried(), AllOf(StartsWith("way pass"), Not(HasSubstr("443"))));
}

TEST_F(Way, AUnitsPortIsTriedWithoutAListener) {
  EXPECT_EQ(tried(try_way_to_node), "way pass: load to mirror:9200");
  EXPECT_THAT(calls_, Not(Contains(HasSubstr("listen"))));
  cut_ = "* knock *";
  EXPECT_THAT(tried(try_way_to_node), StartsWith("way fail"));
}

TEST_F(Way, ADatabaseOnTheVolumeGetsATestPodAndItsUsualNames) {
  add_database();
  EXPECT_THAT(tried(),
              AllOf(HasSubstr("cloud to db:5432"), HasSubstr("cloud to s3.lab.test:9000")));
  EXPECT_THAT(calls_, Contains(HasSubstr("10.42.2.2 echo 10.42.2.3 5432")));
  EXPECT_THAT(calls_, Not(Contains(HasSubstr("10.42.1.3"))));
  const Companion database = companion_pods(path()).at(0);
  EXPECT_THAT(database.host_names, AllOf(Contains("db"), Contains("db-0.db.default.svc")));
  EXPECT_THAT(database.ports, ElementsAre("5432:5432"));
}

TEST_F(Way, PoliciesHoldBetweenTestPodsAsBetweenRealOnes) {
  add_database();
  change("network-policies", "db", R"({"spec": {"podSelector": {"matchLabels": {"app": "db"}},
    "ingress": [{"from": [{"podSelector": {"matchLabels": {"app": "cloud"}}}]}]}})");
  tried();
  const Json spec = created_["NetworkPolicy"].at(1)["spec"];
  EXPECT_TRUE(matches_labels(spec["podSelector"], created_["Pod"].at(1)));
  EXPECT_FALSE(matches_labels(spec["podSelector"], created_["Pod"].at(0)));
  EXPECT_TRUE(
      matches_labels(spec["ingress"][0]["from"].back()["podSelector"], created_["Pod"].at(0)));
}

}  // namespace
}  // namespace ernstfall::way
