// programs_test: what a lab needs is named together, and is what the Debian package brings.
#include "lab/programs.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "harness/foundation/core/files.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

std::set<std::string> packages_of(const std::vector<Tool>& tools) {
  std::set<std::string> packages;
  for (const Tool& tool : tools) packages.emplace(tool.package);
  return packages;
}

TEST(LabPrograms, TheUsualLabNeedsWhatThePackageRecommends) {
  const auto topology = load_topology("lab/topologies/homelab.yaml");
  ASSERT_TRUE(topology) << to_string(topology.error());
  const auto text = read_file("packages.txt");
  ASSERT_TRUE(text) << to_string(text.error());
  std::set<std::string> listed;
  bool of_lab = false;
  for (const std::string& line : split(*text, '\n')) {
    if (line.starts_with("#")) of_lab = line == "# lab";
    if (of_lab && !line.starts_with("#") && !line.empty()) listed.insert(line);
  }
  EXPECT_EQ(packages_of(tools_of_lab(*topology, false)), listed);
}

TEST(LabPrograms, AllThatIsMissingIsNamedInOneCommand) {
  const std::vector<Tool> tools{{"sh", "dash"},
                                {"no-such-a", "package-a"},
                                {"no-such-b", "package-b"},
                                {"/no/such/file", "package-a"}};
  const Status there = need_tools(tools);
  ASSERT_FALSE(there);
  EXPECT_EQ(there.error().code, Errc::unsupported);
  EXPECT_THAT(there.error().what, HasSubstr("no no-such-a, no-such-b, /no/such/file; first: "));
  EXPECT_THAT(there.error().what, HasSubstr("apt install package-a package-b"));
  EXPECT_THAT(there.error().what, Not(HasSubstr("dash")));
  EXPECT_TRUE(need_tools(std::span(tools).first(1)));
}

TEST(LabPrograms, AnOrdinaryUserNeedsIdsToLend) {
  const std::string ids = "me:100000:65536\nother:165536:65536\n";
  EXPECT_TRUE(check_lent_ids("me", ids, ids));
  const Status without = check_lent_ids("you", ids, ids);
  ASSERT_FALSE(without);
  EXPECT_THAT(without.error().what,
              HasSubstr("usermod --add-subuids 231072-296607 --add-subgids 231072-296607 you"));
  EXPECT_FALSE(check_lent_ids("me", ids, ""));
  EXPECT_FALSE(check_lent_ids("m", ids, ids));
}

TEST(LabPrograms, OnlyWhatItsMachinesNeed) {
  Topology topology;
  topology.nodes.resize(1);
  topology.nodes[0].machine = MachineKind::uml;
  EXPECT_FALSE(packages_of(tools_of_lab(topology, true)).contains("uidmap"));
  EXPECT_FALSE(packages_of(tools_of_lab(topology, true)).contains("qemu-system-x86"));
  topology.nodes.resize(2);
  topology.nodes[1].machine = MachineKind::kvm;
  topology.nodes[1].bmc = "10.77.0.99";
  EXPECT_TRUE(packages_of(tools_of_lab(topology, true)).contains("qemu-system-x86"));
  EXPECT_TRUE(packages_of(tools_of_lab(topology, true)).contains("openipmi"));
}

}  // namespace
}  // namespace ernstfall
