// containers_test: what the program says about k3d and containers without reaching a node.
#include <gmock/gmock.h>

#include "harness/foundation/core/json.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

using Containers = program_testing::Program;

TEST_F(Containers, AServiceInDockerWithoutWebdavFitsTheShippedFaults) {
  std::string text =
      "cluster: demo\nservice: {url: 'http://localhost:8080/', pods: {selector: app=web}, volume: "
      "/data}\nnodes:\n";
  for (const auto& [name, role] : {std::pair{"a", "control"}, {"b", "service"}, {"c", "service"}})
    text += fmt::format(
        "  {0}: {{address: k3d-{0}, roles: [{1}], ssh: {{transport: docker}}, power: {{kind: "
        "docker}}}}\n",
        name, role);
  const std::string list = run({"list", "scenarios", "--cluster", write("demo.yaml", text)}).out;
  const std::size_t misfits = list.find("These do not");
  ASSERT_NE(misfits, std::string::npos) << list;
  for (const char* name :
       {"kill-prod ", "partition-load ", "fill-disk-prod ", "throttle-home-link ", "pause-pod "})
    EXPECT_LT(list.find(name), misfits) << name;
  for (const char* name :
       {"clock-step-load", "fill-root-prod", "cpu-prod", "threshold-memory-prod"})
    EXPECT_THAT(list.substr(misfits),
                testing::ContainsRegex(name + std::string(" [^\n]*the host's")));
}

TEST_F(Containers, APassedRunOnK3dGetsNoClass) {
  ASSERT_NO_FATAL_FAILURE(unpack("tests/golden/k3d/runs.tar.xz"));
  const std::string folder = elsewhere_.path() / "drain";
  EXPECT_THAT(run({"report", folder}).out, testing::HasSubstr("Durability was not tested"));
  const Json result = Json::parse(run({"report", folder, "--format", "json"}).out);
  EXPECT_EQ(text_of(result, "verdict"), "pass");
  EXPECT_EQ(text_of(result, "class"), "unknown");
  // CoreDNS was drained too, and was Ready only after users were back.
  EXPECT_EQ(json_text_at(result, {"rto", "last_hop", "kind"}), "pod");
}

TEST_F(Containers, ALostReplicaIsNamed) {
  ASSERT_NO_FATAL_FAILURE(unpack("tests/golden/k3d/runs.tar.xz"));
  EXPECT_THAT(run({"report", elsewhere_.path() / "two-replicas", "--format", "json"}).out,
              testing::HasSubstr("requests also went to the one on agent-1"));
}

}  // namespace
}  // namespace ernstfall
