// targets_test: who the one is that a step means, when only the nodes know.
#include "harness/execution/run/state/targets.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/fake_remote.h"

namespace ernstfall {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// Two nodes with the service's unit, of which `running` say that it is active.
Result<std::vector<std::string>> service_node_where(const std::vector<std::string>& running,
                                                    const std::vector<std::string>& silent = {}) {
  Cluster cluster;
  cluster.name = "home";
  cluster.service.emplace().units = {"cloud.service"};
  std::map<std::string, std::unique_ptr<Remote>> remotes;
  const auto says = [](const std::vector<std::string>& names, const std::string& name) {
    return std::find(names.begin(), names.end(), name) != names.end();
  };
  for (const std::string name : {"prod", "mirror"}) {
    cluster.nodes.emplace_back().name = name;
    auto remote = std::make_unique<FakeRemote>(name);
    FakeAnswer& answer = remote->on({"systemctl", "is-active", "--quiet", "cloud.service"});
    if (says(silent, name))
      answer.error(Errc::unreachable, "no route to host");
    else if (says(running, name))
      answer.out("");
    else
      answer.fails(3, "");
    remotes[name] = std::move(remote);
  }
  const NodeSet nodes(cluster, std::move(remotes), {});
  FaultStep step;
  step.on = "service-node";
  return choose_targets(nodes, step, 1, {});
}

TEST(ServiceNode, IsWhereTheServiceRunsNow) {
  EXPECT_THAT(service_node_where({"prod"}).value(), ElementsAre("prod"));
  EXPECT_THAT(service_node_where({"mirror"}).value(), ElementsAre("mirror"));
  EXPECT_THAT(service_node_where({"mirror"}, {"prod"}).value(), ElementsAre("mirror"));
}

// Planted: nobody runs it, and two do. A fault on any node would test nothing that was asked for.
TEST(ServiceNode, IsRefusedWhereThereIsNoneOrMoreThanOne) {
  const auto none = service_node_where({});
  ASSERT_FALSE(none);
  EXPECT_THAT(none.error().what, HasSubstr("no node runs cloud.service now"));
  const auto two = service_node_where({"prod", "mirror"});
  ASSERT_FALSE(two);
  EXPECT_THAT(two.error().what, HasSubstr("mirror and prod run cloud.service now"));
}

}  // namespace
}  // namespace ernstfall
