// node_names_test: which node is meant by the name that DRBD or Kubernetes has for it.
#include "harness/input/cluster/node_names.h"

#include <gmock/gmock.h>

#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

TEST(NodeNames, AreMeantInShortAndInFull) {
  const std::vector<std::string> in_short{"kube1", "kube10", "kube2"};
  EXPECT_EQ(own_name(in_short, "kube2"), "kube2");
  EXPECT_EQ(own_name(in_short, "kube1.home.example"), "kube1");
  EXPECT_EQ(own_name(in_short, "kube3.home.example"), "");
  const std::vector<std::string> in_full{"cloud.berlin.example", "cloud.hamburg.example",
                                         "Curie.example"};
  EXPECT_EQ(own_name(in_full, "cloud.hamburg.example"), "cloud.hamburg.example");
  EXPECT_EQ(own_name(in_full, "cloud.hamburg"), "cloud.hamburg.example");
  EXPECT_EQ(own_name(in_full, "cloud"), "") << "it could be either";
  EXPECT_EQ(own_name(in_full, "curie"), "Curie.example") << "Kubernetes has small letters only";
  EXPECT_EQ(own_name({"cloud", "cloud.berlin"}, "cloud.berlin.example"), "cloud.berlin");
}

TEST(NodeNames, ThePeerOfAConnectionIsAMember) {
  const std::vector<std::string> members{"a", "b", "c"};
  EXPECT_EQ(drbd_peer(members, "a", "c.home.example"), "c");
  EXPECT_EQ(drbd_peer(members, "a", "peer"), "peer") << "of three nobody can tell";
  EXPECT_EQ(drbd_peer({"a", "b"}, "b", "peer"), "a") << "DRBD 8.4";
}

TEST(NodeNames, KubernetesMayCallANodeByAnyName) {
  Cluster cluster;
  for (const char* name : {"one", "two"}) cluster.nodes.emplace_back().name = name;
  cluster.nodes[0].address = "192.0.2.1";
  cluster.nodes[1].address = "192.0.2.2";
  const auto address = [](const char* ip) { return nlohmann::json::array({{{"address", ip}}}); };
  EXPECT_EQ(own_node_name(cluster, "k3s-a", address("192.0.2.2")), "two");
  EXPECT_EQ(own_node_name(cluster, "two.home.example", address("10.0.0.2")), "two");
  EXPECT_EQ(own_node_name(cluster, "k3s-a", address("10.0.0.2")), "k3s-a") << "none of ours";
}

}  // namespace
}  // namespace ernstfall
