// off_volume_test: the node's side of `on-volume`, on made-up folders for /proc and /sys.
#include <gmock/gmock.h>

#include <fstream>

#include "embedded/run.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::off_volume_test {
namespace {

using ::testing::HasSubstr;

std::string mounted(const std::string& number, const std::string& root, const std::string& place) {
  return fmt::format("9 1 {0} {1} {2} rw shared:1 - ext4 /dev/{0} rw\n", number, root, place);
}

class OffVolume : public ::testing::Test {
 protected:
  OffVolume() {
    write("sys/block/drbd0/dev", "147:0\n");
    process(1, "/init.scope", root_disk_ + mounted("147:0", "/", "/srv/cloud"));
  }

  void write(const std::string& name, const std::string& text) {
    std::filesystem::create_directories((folder_.path() / name).parent_path());
    std::ofstream(folder_.path() / name) << text;
  }
  void process(int pid, const std::string& group, const std::string& mounts) {
    write(fmt::format("proc/{}/cgroup", pid), "3:memory:" + group + "\n0::" + group + "\n");
    write(fmt::format("proc/{}/mountinfo", pid), mounts);
  }
  std::string look(const std::string& kind, const std::string& volume = "/srv/cloud") {
    const std::string top = folder_.path();
    std::string script(embedded::watchers_mounts_sh);
    for (const char* real : {"/proc/", "/sys/"}) script = replace_all(script, real, top + real);
    return run_process({.argv = {"sh", "-s", "once", kind, "cloud.service", volume},
                        .stdin_text = script,
                        .extra_env = {{"PATH", top + ":/usr/bin:/bin"}}},
                       Deadline::after(std::chrono::seconds(60)), {})
        .value()
        .out;
  }
  std::string pod_with(const std::string& mounts, const std::string& volume = "/srv/cloud") {
    for (const int pid : {70, 100})
      process(pid, "/kubepods.slice/kubepods-pod4f2a_11.slice/cri-containerd-" + id_ + ".scope",
              mounted("0:50", "/", "/") + mounts);
    return look("pod", volume);
  }

  const std::string id_ = std::string(64, 'c');
  const std::string root_disk_ = mounted("8:1", "/", "/");
  testing_support::TempFolder folder_;
};

TEST_F(OffVolume, FindsLocalVolumesHostPathsAndSubPathsOnTheRootDisk) {
  for (const char* root : {"/var/lib/kubelet/pods/4f2a-11/volumes/kubernetes.io~local-volume/data",
                           "/var/lib/kubelet/pods/4f2a-11/volume-subpaths/data/cloud/0",
                           "/srv/cloud", "/srv/cloud/files"})
    EXPECT_EQ(
        pod_with(mounted("8:1", root, "/data")),
        "pod 4f2a-11 (process 70) has /data on /dev/8:1 instead of the volume /srv/cloud\n=\n");
}

TEST_F(OffVolume, LeavesAloneWhatIsOnTheVolumeOrNotMeantToBe) {
  for (const std::string& mounts :
       {mounted("147:0", "/files", "/data"), mounted("8:1", "/", "/host"),
        mounted("8:1", "/srv", "/srv"), mounted("8:1", "/srv/cloud2", "/data"),
        mounted("8:1", "/var/lib/kubelet/pods/1/volumes/kubernetes.io~empty-dir/run/tmp", "/tmp"),
        mounted("8:1", "/srv/cloud/a", "/host/var/lib/kubelet/pods/1/volume-subpaths/a/b/0"),
        mounted("8:1", "/srv/cloud", "/data") + mounted("147:0", "/", "/data")})
    EXPECT_EQ(pod_with(mounts), "=\n") << mounts;
}

TEST_F(OffVolume, LeavesAloneARehearsalAndAContainerThatStillHoldsDrbd) {
  process(1, "/init.scope", root_disk_);
  process(200, "/ernstfall-0123abcd-0", mounted("8:1", "/srv/cloud", "/data"));
  EXPECT_EQ(pod_with(mounted("147:0", "/", "/data")), "=\n");
}

TEST_F(OffVolume, KnowsTheFolderOnAnotherParentAndWithASpace) {
  process(1, "/init.scope", root_disk_ + mounted("8:2", "/@srv", "/srv"));
  EXPECT_THAT(pod_with(mounted("8:2", "/@srv/my\\040cloud", "/data"), "/srv/my cloud"),
              HasSubstr("/data on /dev/8:2"));
  EXPECT_EQ(pod_with(mounted("8:1", "/@srv/cloud", "/data")), "=\n");
}

TEST_F(OffVolume, ADeviceAtTheMountPointMustLieOnDrbd) {
  process(1, "/init.scope", root_disk_ + mounted("253:2", "/", "/srv/cloud"));
  EXPECT_THAT(pod_with(mounted("253:2", "/files", "/data")), HasSubstr("on /dev/253:2"));
  write("sys/block/drbd0/holders/dm-1/dev", "253:1\n");
  write("sys/block/drbd0/holders/dm-1/holders/dm-2/dev", "253:2\n");
  EXPECT_EQ(look("pod"), "=\n");
}

TEST_F(OffVolume, AUnitMustSeeTheVolumeButMayWaitOnTheStandby) {
  process(70, "/system.slice/cloud.service", root_disk_ + mounted("147:0", "/", "/srv/cloud"));
  EXPECT_EQ(look("unit"), "=\n");
  process(70, "/system.slice/cloud.service", root_disk_);
  EXPECT_THAT(look("unit"),
              HasSubstr("unit cloud.service (process 70) has /srv/cloud on /dev/8:1"));
  process(1, "/init.scope", root_disk_);
  EXPECT_EQ(look("unit"), "=\n");
  std::filesystem::create_symlink("/srv/cloud/files", folder_.path() / "proc/70/cwd");
  EXPECT_THAT(look("unit"), HasSubstr("has /srv/cloud on /dev/8:1"));
}

TEST_F(OffVolume, OnlyTheServicesOwnContainersCount) {
  write("docker", "#!/bin/sh\necho '^container cccccccccccc '\n");
  std::filesystem::permissions(folder_.path() / "docker", std::filesystem::perms::owner_all);
  process(70, "/docker/" + std::string(64, 'd'), mounted("8:1", "/srv/cloud", "/backup"));
  EXPECT_EQ(look("docker"), "=\n");
  process(80, "/system.slice/docker-" + id_ + ".scope", mounted("8:1", "/srv/cloud", "/data"));
  EXPECT_THAT(look("docker"), testing::StartsWith("container cccccccccccc (process 80) has /data"));
}

TEST_F(OffVolume, HiddenProcessesAreNoAnswer) {
  std::filesystem::remove_all(folder_.path() / "proc/1");
  EXPECT_EQ(pod_with(""), "");
}

}  // namespace
}  // namespace ernstfall::off_volume_test
