// node_seed_test: what somebody changed on a node stays, and what the lab changed arrives.
#include <gtest/gtest.h>

#include <map>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "lab/identity.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using testing_support::TempFolder;

constexpr const char* kDrbd = "etc/drbd.d/r0.res";

class NodeSeedTest : public ::testing::Test {
 protected:
  void SetUp() override { ::setenv("XDG_CACHE_HOME", cache_.path().c_str(), 1); }

  // One boot of node a, whose lab has these settings of DRBD.
  void boot(const std::string& net = "{}") {
    const std::string topology =
        "lab: l\ndrbd: {resource: r0, primary: a, secondary: b, size: 16MiB, net: " + net +
        "}\nnodes:\n  a: {address: 10.77.0.11}\n  b: {address: 10.77.0.12}\n";
    const LabStore store = LabStore::create("l", topology).value();
    for (const char* file : {"id.pub", "a.hostkey", "a.hostkey.pub"})
      ASSERT_TRUE(write_file_atomic(store.file(file), key_ + "\n"));
    const Topology lab = store.topology().value();
    const auto seed = node_seed(store, lab, *lab.find("a"));
    ASSERT_TRUE(seed) << to_string(seed.error());
    ProcessSpec spec;
    spec.argv = {"sh",
                 "-ec",
                 "rm -rf \"$1\"; mkdir -p \"$1\" \"$2\"; cd \"$1\"; cpio --quiet -id; "
                 "set -u; . ./lay-seed; lay_seed \"$1\" \"$2\"",
                 "boot",
                 (folder_.path() / "ram").string(),
                 root().string()};
    spec.stdin_text = *seed;
    const auto laid = run_process_ok(spec, Deadline::after(std::chrono::seconds(60)), {});
    ASSERT_TRUE(laid) << to_string(laid.error());
  }
  fs::path root() const { return folder_.path() / "root"; }
  std::string on_node(const std::string& file) const {
    return read_file(root() / file).value_or("not there");
  }
  void change(const std::string& file, const std::string& text) const {
    ASSERT_TRUE(write_file_atomic(root() / file, text));
  }

  TempFolder cache_;
  TempFolder folder_;
  std::string key_ = "first";
};

TEST_F(NodeSeedTest, WhatSomebodyChangedOnTheNodeStays) {
  boot();
  EXPECT_NE(on_node(kDrbd).find("resource r0"), std::string::npos);
  for (const char* file : {kDrbd, "etc/hosts", "root/.ssh/authorized_keys"}) {
    change(file, "mine\n");
    boot();
    EXPECT_EQ(on_node(file), "mine\n");
  }
  fs::remove(root() / kDrbd);
  boot();
  EXPECT_EQ(on_node(kDrbd), "not there");
}

TEST_F(NodeSeedTest, WhatTheLabChangedArrivesAndNothingElse) {
  boot();
  change(kDrbd, "mine\n");
  change("etc/hosts", "mine\n");
  boot("{max-buffers: 9000}");
  EXPECT_NE(on_node(kDrbd).find("max-buffers 9000"), std::string::npos);
  EXPECT_EQ(on_node("etc/hosts"), "mine\n");
}

TEST_F(NodeSeedTest, NamesAndKeysArriveAtEachStart) {
  boot();
  change("etc/hostname", "mine\n");
  change("etc/ssh/ssh_host_ed25519_key", "mine\n");
  key_ = "second";
  boot();
  EXPECT_EQ(on_node("etc/hostname"), "a\n");
  EXPECT_EQ(on_node("etc/ssh/ssh_host_ed25519_key"), "second\n");
  EXPECT_EQ(on_node("etc/ssh/lab_keys"), "second\n");
}

}  // namespace
}  // namespace ernstfall
