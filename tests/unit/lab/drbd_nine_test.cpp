// drbd_nine_test: a lab whose DRBD has a third member, and modules that the user brings.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/cluster.h"
#include "lab/drbd_modules.h"
#include "lab/identity.h"
#include "lab/store.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

Topology shipped(const std::string& name) {
  const auto lab = load_topology("lab/topologies/" + name + ".yaml");
  EXPECT_TRUE(lab) << to_string(lab.error());
  return lab.value_or(Topology());
}

TEST(DrbdNine, ConfiguresADisklessMemberAndAQuorum) {
  const std::string text = drbd_configuration(shipped("quorum"));
  EXPECT_THAT(text, HasSubstr("quorum majority;\n    on-no-quorum io-error;"));
  EXPECT_THAT(text, HasSubstr("on prod { node-id 0; address 10.77.0.11:7789; }"));
  EXPECT_THAT(text, HasSubstr("on load { node-id 2; address 10.77.0.13:7789; disk none; }"));
  EXPECT_THAT(text, HasSubstr("connection-mesh { hosts prod mirror load; }"));
  EXPECT_THAT(drbd_configuration(shipped("homelab")),
              AllOf(HasSubstr("on mirror { address 10.77.0.12:7789; }"), Not(HasSubstr("load")),
                    Not(HasSubstr("node-id")), Not(HasSubstr("quorum"))));
}

TEST(DrbdNine, AutoTakesItOnlyWhenItIsGiven) {
  EXPECT_THAT(drbd_configuration(shipped("owner")),
              AllOf(Not(HasSubstr("load")), Not(HasSubstr("quorum"))));
  EXPECT_FALSE(shipped("owner").runs_drbd("load"));
  const auto nine = load_topology("lab/topologies/owner.yaml", {.drbd_nine = true});
  EXPECT_THAT(drbd_configuration(*nine), AllOf(HasSubstr("disk none"), HasSubstr("majority")));
  EXPECT_FALSE(load_topology("lab/topologies/homelab.yaml", {.drbd_nine = true})->drbd_nine);
}

TEST(DrbdNine, IsNamedWithWhereItIsHadWhenItIsMissing) {
  ::unsetenv("ERNSTFALL_DRBD9");
  Topology lab = shipped("quorum");
  const auto found = find_drbd_modules(lab);
  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().code, Errc::usage);
  EXPECT_THAT(found.error().what, AllOf(HasSubstr("ERNSTFALL_DRBD9"), HasSubstr("linbit.com"),
                                        HasSubstr("ernstfall lab kernel")));
  Topology homelab = shipped("homelab");
  EXPECT_TRUE(find_drbd_modules(homelab));
  ::setenv("ERNSTFALL_DRBD9", "/no/such/folder", 1);
  EXPECT_FALSE(find_drbd_modules(lab));
  ::setenv("ERNSTFALL_DRBD9", "tests", 1);
  EXPECT_TRUE(find_drbd_modules(lab));
  EXPECT_EQ(lab.drbd_modules, fs::absolute("tests"));
  ::unsetenv("ERNSTFALL_DRBD9");
}

// Scripts of the lab on files that look like a kernel's.
class LabScripts : public ::testing::Test {
 protected:
  void SetUp() override {
    char pattern[] = "/tmp/ernstfall-scripts.XXXXXX";
    folder_ = ::mkdtemp(pattern);
  }
  void TearDown() override { fs::remove_all(folder_); }

  ProcessResult sh(const std::string& text) const {
    ProcessSpec spec;
    spec.argv = {"sh", "-ec", text, "sh", (data_folder() / "lab").string()};
    spec.working_folder = folder_.string();
    auto result = run_process(spec, Deadline::after(std::chrono::seconds(60)), {});
    EXPECT_TRUE(result) << to_string(result.error());
    return result.value_or(ProcessResult());
  }
  // Says of itself what modinfo reads.
  void module(const std::string& path, const std::string& version, const std::string& magic) {
    const ProcessResult made =
        sh("mkdir -p $(dirname " + path + ")\nprintf '.section .modinfo,\"a\"\\n.asciz \"version=" +
           version + "\"\\n.asciz \"vermagic=" + magic + " \"\\n' | as -o " + path + " -");
    ASSERT_TRUE(made.ok()) << made.err;
  }
  void kernel() {
    module("own/kernel/drivers/block/drbd/drbd.ko", "8.4.11", "7.2.7 mod_unload");
    const ProcessResult made =
        sh("touch own/modules.order own/modules.builtin own/modules.builtin.modinfo\nmkdir "
           "kernel\necho 7.2.7 >kernel/version\n"
           "echo it >kernel/linux\necho >kernel/complete\n"
           "mkfs.ext4 -q -F -O ^has_journal -d own kernel/modules.img 2M");
    ASSERT_TRUE(made.ok()) << made.err;
  }
  fs::path folder_;
};

TEST_F(LabScripts, PutModulesThatFitInPlaceOfTheKernelsOwn) {
  kernel();
  module("mine/a/drbd.ko", "9.3.3", "7.2.7 mod_unload");
  module("mine/a/drbd_transport_tcp.ko", "9.3.3", "7.2.7 mod_unload");
  module("mine/b/drbd.ko", "9.3.3", "6.1.0-50-cloud-amd64 SMP");
  const ProcessResult made =
      sh("made=$(\"$1/kernels/with-drbd\" \"$PWD/kernel\" mine)\n"
         "[ \"$(\"$1/kernels/with-drbd\" \"$PWD/kernel\" mine)\" = \"$made\" ]\n"
         "cat \"$made/linux\"\n"
         "debugfs -R 'ls -p /updates' \"$made/modules.img\"\n"
         "debugfs -R 'ls -p /kernel/drivers/block/drbd' \"$made/modules.img\" 2>&1\n"
         "debugfs -R 'cat /modules.dep' \"$made/modules.img\"");
  ASSERT_TRUE(made.ok()) << made.err;
  EXPECT_THAT(made.out,
              AllOf(HasSubstr("it\n"), HasSubstr("/drbd.ko/"), HasSubstr("/drbd_transport_tcp.ko/"),
                    HasSubstr("File not found"), HasSubstr("updates/drbd.ko:")));
}

// Planted: DRBD 8.4 under the name of 9, and modules for another kernel.
TEST_F(LabScripts, RefuseModulesThatDoNotFitAndSayWhatIsThere) {
  kernel();
  module("mine/drbd.ko", "9.3.3", "6.1.0-50-cloud-amd64 SMP");
  module("mine/old/drbd.ko", "8.4.11", "7.2.7 mod_unload");
  const ProcessResult refused = sh("\"$1/kernels/with-drbd\" \"$PWD/kernel\" mine");
  EXPECT_FALSE(refused.ok());
  EXPECT_THAT(refused.err, AllOf(HasSubstr("for kernel \"7.2.7 mod_unload\""),
                                 HasSubstr("drbd.ko 9.3.3 for \"6.1.0-50-cloud-amd64 SMP\""),
                                 HasSubstr("old/drbd.ko 8.4.11 for \"7.2.7 mod_unload\"")));
}

// Where /lib became a folder, nothing of the image could start any more.
TEST_F(LabScripts, LayAnOverlaysModulesBesideThoseOfTheImage) {
  const std::string image =
      "mkdir -p root/usr/lib/modules/6.1/kernel over/lib/modules/6.1/updates\n"
      "ln -s usr/lib root/lib\ntouch root/lib/modules/6.1/modules.order "
      "root/lib/modules/6.1/modules.builtin over/lib/modules/6.1/updates/drbd.ko\n"
      "tar -C over -cf over.tar .\n";
  const ProcessResult laid = sh(image +
                                "\"$1/images/lay-over\" root over.tar\n"
                                "readlink root/lib\nls root/usr/lib/modules/6.1/updates");
  ASSERT_TRUE(laid.ok()) << laid.err;
  EXPECT_EQ(laid.out, "usr/lib\ndrbd.ko\n");
  const ProcessResult other =
      sh("mv over/lib/modules/6.1 over/lib/modules/7.2.7\ntar -C over -cf over.tar .\n"
         "\"$1/images/lay-over\" root over.tar");
  EXPECT_FALSE(other.ok());
  EXPECT_THAT(other.err, AllOf(HasSubstr("kernel 7.2.7"), HasSubstr("it has: 6.1")));
}

}  // namespace
}  // namespace ernstfall
