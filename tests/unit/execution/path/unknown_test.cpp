// unknown_test: a forecast has a time only if every hop and every command is recognised.
#include "tests/unit/execution/path/stock_cluster.h"

namespace ernstfall::path_testing {
namespace {

using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

class Forecasts : public StockCluster {
 protected:
  std::string without_prod() const {
    return forecast_loss(path(), cluster_, "prod").hops.at(0).how_long().english();
  }
  std::string with_runbook(const std::string& line) {
    cluster_.runbook.emplace().steps.emplace_back().run = {"sh", "-ec", line};
    return without_prod();
  }
};

TEST_F(Forecasts, ACommandRemovesOnlyTheObstacleThatItNames) {
  change("nodes", "mirror", R"({"spec": {"taints": [{"key": "home", "effect": "NoSchedule"}]}})");
  for (const char* line : {"kubectl taint node prod home-", "kubectl taint node mirror other-",
                           "kubectl taint node mirror home:NoExecute-", "echo taint mirror home-"})
    EXPECT_THAT(with_runbook(line), HasSubstr("taint home")) << line;
  for (const char* line : {"kubectl taint nodes mirror home-", "kubectl taint no --all home-",
                           "sudo k3s kubectl taint node/{standby} 'home:NoSchedule-' 2>&1 || true"})
    EXPECT_THAT(with_runbook(line), HasSubstr("6 min")) << line;
  change("nodes", "mirror", R"({"spec": {"taints": null, "unschedulable": true}})");
  EXPECT_THAT(with_runbook("kubectl uncordon load"), HasSubstr("cordoned"));
  EXPECT_THAT(with_runbook("kubectl uncordon -l kubernetes.io/hostname!=prod"), HasSubstr("6 min"));
}

TEST_F(Forecasts, OnlyEndingThisPodOnThePrimarySparesTheEviction) {
  for (const char* line : {"kubectl delete node load", "kubectl delete pod other",
                           "kubectl -n other delete pods --all",
                           "kubectl delete pod --field-selector spec.nodeName=mirror",
                           "kubectl taint node prod node.kubernetes.io/out-of-service-"})
    EXPECT_THAT(with_runbook(line), HasSubstr("6 min")) << line;
  for (const char* line : {"kubectl delete node prod", "kubectl delete po -lapp=cloud",
                           "kubectl taint node prod node.kubernetes.io/out-of-service:NoExecute"})
    EXPECT_THAT(with_runbook(line), HasSubstr("after the failover")) << line;
}

TEST_F(Forecasts, AnUnknownCommandIsNamed) {
  EXPECT_THAT(with_runbook("sync && /root/fail-over"), HasSubstr("`fail-over` is not recognised"));
  EXPECT_THAT(with_runbook("kubectl apply -f x"), HasSubstr("`kubectl apply`"));
  EXPECT_THAT(with_runbook("kubectl delete pod $POD"), HasSubstr("`kubectl delete`"));
}

TEST_F(Forecasts, AnUnknownCommandDoesNotHideAnObstacle) {
  with_runbook("/root/fail-over");
  EXPECT_EQ(forecast_failover(path(), cluster_).perhaps_blocked, "");
  change("nodes", "mirror", R"({"spec": {"unschedulable": true}})");
  EXPECT_THAT(forecast_failover(path(), cluster_).perhaps_blocked.english(),
              AllOf(HasSubstr("cordoned"), HasSubstr("fail-over")));
}

TEST_F(Forecasts, AnUnknownPartIsNamed) {
  const auto before = lists_;
  for (const auto& [section, name, patch, said] : std::vector<std::array<const char*, 4>>{
           {"persistent-volumes", "cloud-config",
            R"({"spec": {"local": null, "csi": {"driver": "new.io"}}})", "new.io"},
           {"persistent-volumes", "cloud-config", R"({"spec": {"local": null, "nfs": {}}})", "nfs"},
           {"pods", "cloud",
            R"({"metadata": {"ownerReferences": [{"kind": "Fleet", "name": "a"}]}})", "fleet/a"},
           {"pods", "traefik", R"({"spec": {"containers": [{"image": "new:1"}]}})",
            "ingress controller"},
           {"ingresses", "cloud", R"({"spec": {"ingressClassName": "cilium"}})", "cilium"},
           {"ingresses", "cloud", R"({"spec": {"rules": []}})", "network path to deployment/cloud"},
           {"services", "traefik",
            R"({"status": {"loadBalancer": {"ingress": [{"ip": "192.0.2.9"}]}}})", "load balancer"},
           {"pods", "hole", R"({"spec": {"containers": [{"args": ["traefik.kube-system:443"]}]}})",
            "hole may be a tunnel"}}) {
    lists_ = before;
    change(section, name, patch);
    EXPECT_THAT(without_prod(), AllOf(HasSubstr("unknown time"), HasSubstr(said)));
  }
}

TEST_F(Forecasts, ADigestOrAWildcardHidesNoHop) {
  change("pods", "traefik")["spec"]["containers"][0]["image"] = "host:5000/traefik:3@sha256:12";
  for (const char* host : {"*.lab.test", ""}) {
    change("ingresses", "cloud")["spec"]["rules"][0]["host"] = host;
    EXPECT_THAT(outline(path().hops), HasSubstr("ingress:load service:"));
  }
}

TEST_F(Forecasts, ATunnelIsAHopAndOtherLonePodsAreListed) {
  change("pods", "edge",
         R"({"spec": {"nodeName": "mirror", "containers": [{"image": "cloudflared"}]}})");
  change("pods", "game", R"({"spec": {"nodeName": "mirror"}})");
  const NodeLoss loss = forecast_loss(path(), cluster_, "mirror");
  EXPECT_EQ(loss.hops.at(0).hop.title(), "the tunnel edge");
  EXPECT_THAT(loss.only_here, ElementsAre("default/game"));
}

TEST_F(Forecasts, ImagesAreComparedByDigest) {
  const char* first =
      R"({"status": {"images": [{"names": ["lab/cloud@sha256:1", "lab/cloud:1"]}]}})";
  change("nodes", "prod", first);
  change("nodes", "mirror", first);
  EXPECT_THAT(findings(), IsEmpty());
  change("nodes", "mirror", replace_all(first, "sha256:1", "sha256:2"));
  EXPECT_THAT(findings(), ElementsAre(HasSubstr("another digest")));
  EXPECT_THAT(without_prod(), HasSubstr("unknown time"));
}

TEST_F(Forecasts, AStrayPodChangesNoRole) {
  move("cloud", "mirror");
  EXPECT_EQ(path().primary, "prod");
}

TEST_F(Forecasts, EtcdOutlastsALossOnlyWithThreeMembers) {
  const char* member = R"({"metadata": {"labels": {"node-role.kubernetes.io/etcd": "true"}}})";
  change("nodes", "load", member);
  change("nodes", "prod", member);
  EXPECT_EQ(without_prod(), "until the node is back");
  change("nodes", "mirror", member);
  EXPECT_THAT(without_prod(), HasSubstr("6 min"));
}

}  // namespace
}  // namespace ernstfall::path_testing
