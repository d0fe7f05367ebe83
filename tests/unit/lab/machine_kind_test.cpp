// machine_kind_test: what a topology says about the machines it wants.
#include <gtest/gtest.h>

#include <fstream>

#include "harness/foundation/core/files.h"
#include "lab/machines/choose.h"
#include "lab/topology.h"

namespace ernstfall {
namespace {

class MachineKinds : public ::testing::Test {
 protected:
  void SetUp() override {
    char pattern[] = "/tmp/ernstfall-kinds.XXXXXX";
    folder_ = ::mkdtemp(pattern);
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  Result<Topology> load(const std::string& keys, const std::string& of_prod = "") {
    std::ofstream(folder_ / "lab.yaml") << "lab: l\n"
                                        << keys << "nodes:\n  prod: {address: 10.77.0.11" << of_prod
                                        << "}\n  load: {address: 10.77.0.12}\n";
    return load_topology(folder_ / "lab.yaml");
  }
  std::filesystem::path folder_;
};

TEST_F(MachineKinds, AreChosenHereUnlessTheTopologySays) {
  const auto lab = load("");
  ASSERT_TRUE(lab) << to_string(lab.error());
  EXPECT_EQ(lab->find("prod")->machine, MachineKind::automatic);
}

TEST_F(MachineKinds, MayDifferBetweenNodes) {
  const auto lab = load("machines: uml\n", ", machine: tcg");
  ASSERT_TRUE(lab) << to_string(lab.error());
  EXPECT_EQ(lab->find("prod")->machine, MachineKind::tcg);
  EXPECT_EQ(lab->find("load")->machine, MachineKind::uml);
}

TEST_F(MachineKinds, KubernetesWantsAVolume) {
  const auto refusal = [this](const std::string& keys) {
    const auto refused = load(keys);
    return refused ? std::string("not refused") : refused.error().what;
  };
  EXPECT_NE(refusal("k3s: {server: load}\n").find("needs \"drbd\""), std::string::npos);
  EXPECT_NE(refusal("k3s: {server: loat}\n").find("load"), std::string::npos);
  EXPECT_NE(refusal("machines: container\n").find("use the lab k3d"), std::string::npos);
  const std::string drbd = "drbd: {resource: r0, primary: prod, secondary: load}\n";
  const auto replicated = load("k3s: {server: load, agents: [prod]}\n" + drbd);
  ASSERT_TRUE(replicated) << to_string(replicated.error());
  EXPECT_TRUE(replicated->in_pair("load"));  // it has the data
  EXPECT_NE(refusal("k3s: {server: load, agents: [load]}\n" + drbd).find("is the server"),
            std::string::npos);
  EXPECT_NE(refusal("k3s: {server: load, agents: [pord]}\n" + drbd).find("no node \"pord\""),
            std::string::npos);
}

TEST(Topologies, ShippedOnesAreFoundByName) {
  const auto owner = named_topology("owner");
  ASSERT_TRUE(owner) << to_string(owner.error());
  const auto lab = load_topology(*owner);
  ASSERT_TRUE(lab) << to_string(lab.error());
  EXPECT_TRUE(lab->runs_k3s("mirror"));
  EXPECT_FALSE(lab->runs_k3s("dash"));
  EXPECT_FALSE(lab->in_pair("load"));
  const auto typo = named_topology("ownr");
  ASSERT_FALSE(typo);
  EXPECT_NE(typo.error().what.find("owner"), std::string::npos);
  EXPECT_EQ(*named_topology("./owner"), "./owner");  // a file
}

TEST(Topologies, RemovedOnesNameTheirSuccessor) {
  EXPECT_EQ(named_topology("k3s").error().what, "the lab k3s is removed; use k3d");
  EXPECT_NE(named_topology("owner-takeover").error().what.find("use owner-k3s"), std::string::npos);
}

// Its modules fit that kernel alone.
TEST_F(MachineKinds, ATopologyMayBringItsOwnKernel) {
  EXPECT_FALSE(brings_kernel(*load("packages: [linux-base]\n")));
  EXPECT_TRUE(brings_kernel(*load("packages: [linux-image-cloud-amd64]\n")));
}

}  // namespace
}  // namespace ernstfall
