// own_addresses_test: a node's own addresses are those by which the others reach it.
#include <gmock/gmock.h>

#include "harness/analysis/init/draft.h"

namespace ernstfall {
namespace {

using testing::ElementsAre;
using Own = std::vector<std::vector<std::string>>;

SurveyedNode node_with(const Argv& addresses, const Argv& reached) {
  SurveyedNode node;
  node.sections["addresses"] = join(addresses, "\n");
  node.sections["reached"] = join(reached, "\n");
  return node;
}

TEST(OwnAddresses, AreNeitherBridgesNorOverlaysNorAddressesThatMove) {
  const Own own =
      own_addresses({node_with({"192.0.2.11/24", "192.0.2.100/32", "10.0.0.57/32", "10.88.0.1/16",
                                "10.118.4.1/24", "169.254.20.10/32", "10.42.0.1/24"},
                               {"192.0.2.11"}),
                     node_with({"192.0.2.12/24", "10.0.1.219/32", "10.88.0.1/16", "10.203.7.1/24",
                                "169.254.20.10/32", "10.42.1.1/24"},
                               {"192.0.2.12"})});
  EXPECT_THAT(own, ElementsAre(ElementsAre("192.0.2.11"), ElementsAre("192.0.2.12")));
}

TEST(OwnAddresses, AreThoseOfEveryNetworkThatTwoNodesAreIn) {
  const Own own =
      own_addresses({node_with({"192.0.2.11/24", "10.9.0.1/30", "fd00:77::11/64"}, {}),
                     node_with({"192.0.2.12/24", "10.9.0.2/30", "fd00:77::12/64"}, {}),
                     node_with({"192.0.2.13/24", "10.9.0.5/30", "fd00:78::13/64"}, {})});
  EXPECT_THAT(own, ElementsAre(ElementsAre("192.0.2.11", "10.9.0.1", "fd00:77::11"),
                               ElementsAre("192.0.2.12", "10.9.0.2", "fd00:77::12"),
                               ElementsAre("192.0.2.13")));
}

// Hosts of a cloud have their addresses without a network. Who knows them may be the other node: the
// configuration of DRBD names both.
TEST(OwnAddresses, AreThoseThatSshDrbdAndKubernetesKnow) {
  const Own own =
      own_addresses({node_with({"203.0.113.7/32", "10.0.0.2/32", "10.7.0.1/32"},
                               {"203.0.113.7", "10.0.0.2", "10.0.0.3"}),
                     node_with({"203.0.113.8/32", "10.0.0.3/32", "10.7.0.2/32", "169.254.7.2/16"},
                               {"203.0.113.8"}),
                     node_with({"203.0.113.9/32", "169.254.7.3/16"}, {"203.0.113.9"})});
  EXPECT_THAT(own, ElementsAre(ElementsAre("203.0.113.7", "10.0.0.2"),
                               ElementsAre("203.0.113.8", "10.0.0.3"), ElementsAre("203.0.113.9")));
}

}  // namespace
}  // namespace ernstfall
