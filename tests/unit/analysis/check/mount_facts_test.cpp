// mount_facts_test: file systems of any kind are full, replicated or in the way, and what is not known is not judged.
#include <gmock/gmock.h>

#include "harness/execution/facts/host_sections.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing_support::LintWorld;
using State = LintOutcome::State;

std::vector<std::string> found(const LintWorld& world, const std::string& rule) {
  std::vector<std::string> found;
  const LintReport report = lint(world.facts(), {.rules = {rule}});
  for (const LintPlace& place : report.outcomes.front().found)
    found.push_back(place.node + ": " + place.what.english());
  return found;
}
State state(const LintWorld& world, const std::string& rule) {
  return lint(world.facts(), {.rules = {rule}}).outcomes.front().state;
}

TEST(FullFileSystems, AreFoundWhateverTheyAre) {
  const auto full = [](const std::string& mount, const std::string& df) {
    LintWorld world("home");
    EXPECT_TRUE(world.plant("prod", "host", "== mounts\n", "== mounts\n" + mount + "\n"));
    EXPECT_TRUE(world.plant("prod", "host", "== inodes\n", df + "\n== inodes\n"));
    return found(world, "host.disk-space");
  };
  EXPECT_THAT(full("rpool/data /srv/zfs zfs rw,xattr 0 0",
                   "rpool/data 98304000 97904000 400000 100% /srv/zfs"),
              ElementsAre("prod: /srv/zfs: 100 % used, 390.6 MiB free"));
  EXPECT_THAT(full("/dev/sdc /srv/my\\040disk ext4 rw 0 0", "/dev/sdc 100 99 1 99% /srv/my disk"),
              ElementsAre("prod: /srv/my disk: 99 % used, 1.0 KiB free"));
  EXPECT_THAT(full("log2ram /var/log tmpfs rw 0 0", "log2ram 100 99 1 99% /var/log"),
              ElementsAre("prod: /var/log: 99 % used, 1.0 KiB free"));
  // Of a container, and of the firmware.
  EXPECT_THAT(full("shm /run/k3s/containerd/1/shm tmpfs rw 0 0",
                   "shm 100 99 1 99% /run/k3s/containerd/1/shm"),
              IsEmpty());
  EXPECT_THAT(full("efivarfs /sys/firmware/efi/efivars efivarfs rw 0 0",
                   "efivarfs 100 99 1 99% /sys/firmware/efi/efivars"),
              IsEmpty());
  EXPECT_THAT(full("/dev/sr0 /mnt iso9660 ro 0 0", "/dev/sr0 100 100 0 100% /mnt"), IsEmpty());
  LintWorld run("home");
  ASSERT_TRUE(run.plant("prod", "host", "1628800       1% /run", "0     100% /run"));
  EXPECT_THAT(found(run, "host.disk-space"), ElementsAre("prod: /run: 100 % used, 0 B free"));
}

TEST(ReplicatedPlaces, AreKnownFromTheNodeThatHasThemMounted) {
  LintWorld world("home");
  const auto on_lvm = [&world](const char* node, const char* from, const char* to) {
    ASSERT_TRUE(world.plant(node, "host", from, to)) << node;
  };
  on_lvm("prod", "/dev/drbd0 /srv/cloud ext4 rw", "/dev/mapper/vg-cloud /srv/cloud ext4 ro");
  on_lvm("prod", "yes /dev/drbd0", "yes /dev/mapper/vg-cloud");
  EXPECT_THAT(found(world, "drbd.read-only"), ElementsAre("prod: /srv/cloud"));
  // There its volume group is not active.
  on_lvm("mirror", "/dev/drbd0 /srv/cloud ext4 noauto", "/dev/mapper/vg-cloud /srv/cloud ext4 rw");
  on_lvm("mirror", "yes /dev/drbd0\n", "");
  on_lvm("mirror", "== perhaps-astray\n", "== perhaps-astray\n/srv/cloud/a.jpg\n/mnt/usb/b.jpg\n");
  EXPECT_THAT(found(world, "drbd.files-astray"), ElementsAre("mirror: /srv/cloud/a.jpg"));
  EXPECT_THAT(found(world, "host.fstab-drbd"),
              ElementsAre("mirror: /dev/mapper/vg-cloud /srv/cloud ext4 rw,noatime 0 0"));
}

TEST(ReplicatedPlaces, AreUnknownWhenTheNodeDoesNotTell) {
  for (const char* rule : {"drbd.read-only", "host.fstab-drbd", "k8s.empty-folder"}) {
    LintWorld world("home");
    ASSERT_TRUE(world.plant("prod", "host", "== on-drbd\n", "!! on-drbd cut off\n== was\n"));
    EXPECT_EQ(state(world, rule), State::unknown) << rule;
  }
  LintWorld world("home");
  ASSERT_TRUE(world.plant("prod", "host", "yes /dev/drbd0\n", ""));
  ASSERT_TRUE(world.plant("prod", "host", "/srv/cloud ext4 rw", "/srv/cloud ext4 ro"));
  EXPECT_EQ(state(world, "drbd.read-only"), State::unknown);
}

TEST(Dates, UnreadableDatesAreUnknown) {
  for (const char* date : {"-", "notAfter", "Okt 18 00:30:00 1970 GMT", "Oct 18 00:30:00 1970 CET",
                           "Oct 18 00:30:1e83 1970 GMT", "Oct 18 00:30:nan 1970 GMT"}) {
    LintWorld world("home");
    ASSERT_TRUE(world.plant("prod", "host", "Oct 18 00:30:00 1970 GMT", date));
    EXPECT_EQ(state(world, "k8s.certificates"), State::unknown) << date;
  }
  LintWorld world("home");
  ASSERT_TRUE(world.plant("load", "host", "1970-01-01 00:10:00.000000000 +0000", "Jan  1 00:10"));
  EXPECT_EQ(state(world, "k8s.etcd-snapshot"), State::unknown);
}

TEST(Dates, NothingIsJudgedByAnUnreadableClock) {
  for (const char* clock : {"never", "nan", "1e83"}) {
    LintWorld world("home");
    ASSERT_TRUE(world.plant("load", "host", "clock\n", fmt::format("clock\n{} ", clock)));
    for (const char* rule : {"host.clock", "k8s.certificates", "k8s.etcd-snapshot"})
      EXPECT_EQ(state(world, rule), State::unknown) << rule << " at " << clock;
  }
}

}  // namespace
}  // namespace ernstfall
