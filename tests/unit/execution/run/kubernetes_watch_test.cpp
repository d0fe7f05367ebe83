// kubernetes_watch_test: what is kept of the API's own words, as a real K3s 1.21 said them
// (tests/golden/k3s-1.21), and of a node's about its containers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/wait.h>

#include <csignal>
#include <fstream>
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/run/watchers/kubernetes.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using nlohmann::json;

Cluster cluster_with_pods(const std::string& selector) {
  Cluster cluster;
  cluster.nodes.emplace_back().name = "control";
  cluster.nodes.back().address = "10.77.0.13";
  cluster.service = ServiceConfig{};
  cluster.service->pods = PodSelection{.selector = selector};
  return cluster;
}

std::vector<std::string> recorded(const std::string& file) {
  const auto text = read_file("tests/golden/k3s-1.21/" + file);
  EXPECT_TRUE(text);
  return split(trim(*text), '\n');
}

// Its owner calls the node "control", Kubernetes "load": they have the address in common.
TEST(KubernetesWatch, NodesHaveTheNamesOfTheClusterFile) {
  const auto taken =
      take_node_change(recorded("nodes-watch.jsonl").front(), cluster_with_pods("a=b"));
  ASSERT_TRUE(taken);
  const json node = json::parse(*taken);
  EXPECT_EQ(node["node"], "control");
  EXPECT_EQ(node["ready"], "True");
  EXPECT_EQ(node["cordoned"], false);
}

TEST(KubernetesWatch, ANodeThatTheApiForgetsIsGone) {
  std::string line = recorded("nodes-watch.jsonl").front();
  const Cluster cluster = cluster_with_pods("a=b");
  EXPECT_EQ(json::parse(*take_node_change(line, cluster))["gone"], false);
  const std::string added = R"("type":"ADDED")";
  ASSERT_NE(line.find(added), std::string::npos);
  line.replace(line.find(added), added.size(), R"("type":"DELETED")");
  EXPECT_EQ(json::parse(*take_node_change(line, cluster))["gone"], true);
}

TEST(KubernetesWatch, ARestartedWatchRecordsTheNodesAgain) {
  const std::string line = recorded("nodes-watch.jsonl").front();
  const std::string node = take_node_change(line, cluster_with_pods("a=b")).value();
  EXPECT_NE(json::parse(node)["since"], "");
  const std::string pod = R"({"node":"control","pod":"default/a","uid":"4f2a"})";
  ApiNews news;
  news.begin();
  EXPECT_EQ(news.take(node), node);
  EXPECT_EQ(news.take(pod), pod);
  EXPECT_FALSE(news.take(node)) << "a kubelet reports every few minutes";
  news.begin();
  const auto again = news.take(node);
  ASSERT_TRUE(again);
  EXPECT_EQ(json::parse(*again)["again"], true);
  EXPECT_FALSE(news.take(node));
  EXPECT_FALSE(news.take(pod));
}

TEST(KubernetesWatch, PodsOfTheServiceAreFoundByTheirLabels) {
  const std::string line = recorded("pods-watch.jsonl").front();
  const auto serves = [&](const std::string& selector) {
    return json::parse(take_pod_change(line, cluster_with_pods(selector)).value())["service"] ==
           true;
  };
  EXPECT_TRUE(serves("app=opencloud"));
  EXPECT_FALSE(serves("app=other"));
  EXPECT_FALSE(serves("app=opencloud,tier=web"));
  const json pod = json::parse(*take_pod_change(line, cluster_with_pods("app=opencloud")));
  EXPECT_EQ(pod["node"], "control");
  EXPECT_EQ(pod["phase"], "Running");
  EXPECT_EQ(pod["leaving"], false);
}

// 410 Gone, after the API server has forgotten: the watch ends, and a new one begins with all.
TEST(KubernetesWatch, ALineThatIsNotAnObjectIsDropped) {
  const Cluster cluster = cluster_with_pods("a=b");
  for (const char* line :
       {"", "{", R"({"type":"ERROR","object":{"kind":"Status","code":410,"reason":"Expired"}})"}) {
    EXPECT_FALSE(take_node_change(line, cluster)) << line;
    EXPECT_FALSE(take_pod_change(line, cluster)) << line;
  }
}

TEST(KubernetesWatch, ANodeTellsWhatRunsThere) {
  const auto runs = take_container_line("+ 4f2a-11 9b1c 1795403525123000000");
  ASSERT_TRUE(runs);
  EXPECT_EQ(runs->kind, kinds::kContainer);
  EXPECT_EQ(json::parse(runs->text), json({{"is", "running"},
                                           {"pod_uid", "4f2a-11"},
                                           {"container", "9b1c"},
                                           {"node_ns", 1795403525123000000}}));
  EXPECT_EQ(take_container_line("= 1795403525123000000")->kind, kinds::kContainersSame);
  for (const char* line : {"", "=", "+ a b", "* a b 1", "= 99999999999999999999", "= x"})
    EXPECT_FALSE(take_container_line(line)) << line;
}

// The script that runs on every node, on folders as containerd makes them: a pod's first container,
// which holds its network, and the one that serves.
class ContainersScript : public ::testing::Test {
 protected:
  ContainersScript() {
    script_ = embedded::watchers_containers_sh;
    const std::string runtime = "/run/k3s/containerd/io.containerd.runtime.v2.task/k8s.io";
    script_.replace(script_.find(runtime), runtime.size(), folder_.path().string());
  }
  void container(const std::string& name, int pid, const std::string& config) {
    std::filesystem::create_directories(folder_.path() / name);
    std::ofstream(folder_.path() / name / "config.json") << config;
    std::ofstream(folder_.path() / name / "init.pid") << pid;
  }
  // What it says of `name` until it says `wanted`, or nothing more for some seconds.
  std::string until(LineStream& stream, const std::string& wanted) {
    std::string all;
    const Deadline deadline = Deadline::after(std::chrono::seconds(60));
    while (!deadline.expired()) {
      const auto line = stream.next_line(deadline, {});
      if (!line || !*line) break;
      all += **line + "\n";
      if ((*line)->starts_with(wanted)) break;
    }
    return all;
  }
  testing_support::TempFolder folder_;
  std::string script_;
};

TEST_F(ContainersScript, SaysWhatRunsAndWhenThatEnds) {
  ProcessSpec sleeper;
  sleeper.argv = {"sleep", "1000"};
  const auto pid = spawn_detached(sleeper, "/dev/null");
  ASSERT_TRUE(pid);
  container("aa", *pid, R"({"annotations":{"io.kubernetes.cri.container-type":"sandbox"}})");
  container("bb", *pid, R"({"mounts":[{"source":"/var/lib/kubelet/pods/4f2a-11/etc-hosts"}]})");
  container("cc", 99999999, R"({"mounts":[{"source":"/var/lib/kubelet/pods/dead-1/etc-hosts"}]})");
  SshAccess here;
  here.transport = Transport::local;
  const auto remote = make_remote("here", here);
  ASSERT_TRUE(remote);
  const auto stream = (*remote)->stream({.argv = {"sh", "-s"}, .stdin_text = script_},
                                        Deadline::after(std::chrono::seconds(30)), {});
  ASSERT_TRUE(stream);
  const std::string first = until(**stream, "=");
  EXPECT_THAT(first, ::testing::StartsWith("+ 4f2a-11 bb 1"));
  EXPECT_THAT(first, ::testing::Not(::testing::HasSubstr("dead-1")));
  EXPECT_THAT(first, ::testing::Not(::testing::HasSubstr("aa")));
  ::kill(*pid, SIGKILL);
  ::waitpid(*pid, nullptr, 0);
  EXPECT_THAT(until(**stream, "-"), ::testing::HasSubstr("- 4f2a-11 bb 1"));
}

}  // namespace
}  // namespace ernstfall
