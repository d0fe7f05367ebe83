// devices_test: what lies on DRBD, on trees of devices as the kernel shows them.
#include <gmock/gmock.h>

#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

class Devices : public ::testing::Test {
 protected:
  void device(const std::string& name, const std::vector<std::string>& below = {}) {
    root.write("/dev/" + name, "");
    root.write("/sys/class/block/" + name + "/dev", "");
    root.write("/sys/block/" + name + "/dev", "");
    for (const std::string& other : below)
      root.write("/sys/class/block/" + name + "/slaves/" + other, "");
  }
  void mapped(const std::string& name, const std::string& as, const std::string& below) {
    device(name, {below});
    root.write("/sys/block/" + name + "/dm/name", as + "\n");
    root.link("/dev/mapper/" + as, "../" + name);
  }
  std::string said(const std::string& command) {
    return root.said("harness/foundation/node_scripts/devices.sh", command);
  }

  testing_support::FakeRoot root;
};

TEST_F(Devices, WhateverLiesOnDrbdIsFound) {
  device("sda1");
  device("drbd0");
  mapped("dm-0", "drbdvg-cloud", "drbd0");
  mapped("dm-1", "secret", "dm-0");       // LUKS on LVM
  mapped("dm-2", "drbd_ssd-vm", "sda1");  // a volume group of that name
  device("md0", {"sda1", "dm-1"});
  device("loop0");
  root.write("/sys/class/block/loop0/loop/backing_file", "/srv/cloud/disk.img\n");
  device("sdb");
  root.write("/sys/fs/btrfs/5f2a/devices/sdb", "");
  root.write("/sys/fs/btrfs/5f2a/devices/drbd0", "");
  root.link("/dev/disk/by-uuid/11-22", "../../dm-0");
  root.write("/proc/mounts",
             "/dev/sda1 / ext4 rw 0 0\n/dev/mapper/drbdvg-cloud /srv/cloud ext4 rw 0 0\n"
             "/dev/mapper/secret /srv/secret ext4 rw 0 0\n"
             "/dev/mapper/drbd_ssd-vm /srv/vm ext4 rw 0 0\n/dev/md0 /srv/md xfs rw 0 0\n"
             "/dev/loop0 /mnt ext4 rw 0 0\n/dev/sdb /srv/two btrfs rw 0 0\n"
             "tank/cloud /srv/zfs zfs rw 0 0\ntmpfs /run tmpfs rw 0 0\n");
  root.write("/etc/fstab",
             "# a comment\nUUID=\"11-22\"\t/srv/cloud\text4\tnoauto\t0 0\n"
             "/dev/drbd/by-res/r1/0 /srv/r1 ext4 noauto 0 0\n/dev/away/lv /srv/away ext4 noauto\n");
  root.tool("zpool", "echo tank 10G; echo ' /dev/drbd0 10G'");
  EXPECT_EQ(said("which_on_drbd"),
            "no /dev/sda1\nyes /dev/mapper/drbdvg-cloud\nyes /dev/mapper/secret\n"
            "no /dev/mapper/drbd_ssd-vm\nyes /dev/md0\nyes /dev/loop0\nyes /dev/sdb\nyes tank\n"
            "yes UUID=\"11-22\"\nyes /dev/drbd/by-res/r1/0\n");
  // Whoever asks for a pool without its disks waits with it.
  root.write("/proc/spl/kstat/zfs/tank/state", "SUSPENDED\n");
  EXPECT_THAT(said("which_on_drbd"), testing::Not(testing::HasSubstr("tank")));
}

TEST_F(Devices, FilesBesideTheVolumeAreFoundWhoeverMountsIt) {
  device("drbd0");
  device("sda1");
  root.write("/proc/mounts", "/dev/sda1 / ext4 rw 0 0\n/dev/sda1 /srv/here ext4 rw 0 0\n");
  root.write("/etc/fstab",
             "/dev/drbd0 /srv/fstab ext4 noauto 0 0\n/dev/drbd0 /srv/a\\040space ext4 noauto 0 0\n"
             "/dev/sda1 /srv/own ext4 noauto 0 0\n/dev/vg/cloud /srv/lvm ext4 noauto 0 0\n"
             "/dev/drbd0 /srv/here ext4 noauto 0 0\n/dev/drbd0 /srv/empty ext4 noauto 0 0\n");
  root.write("/etc/systemd/system/srv-unit.mount",
             "[Mount]\nWhat=/dev/drbd/by-res/r0/0\nWhere=/srv/unit\n");
  root.write("/var/lib/pacemaker/cib/cib.xml",
             "<primitive id=\"x\" class=\"ocf\" type=\"exportfs\">\n"
             " <nvpair id=\"x-directory\" name=\"directory\" value=\"/srv/export\"/>\n"
             "<primitive id=\"fs\" class=\"ocf\" type=\"Filesystem\">\n"
             " <nvpair name=\"device\" value=\"/dev/drbd0\" id=\"fs-device\"/>\n"
             " <nvpair name=\"directory\" value=\"/srv/pacemaker\" id=\"fs-directory\"/>\n");
  root.write("/etc/drbd-reactor.d/nfs.toml",
             "start = [\n\"\"\"\nocf:heartbeat:Filesystem fs_cloud\ndirectory=/srv/reactor\n"
             "device=/dev/drbd/by-res/r0/0\nfstype=ext4\"\"\",\n\"nfs.service\"]\n");
  for (const char* name :
       {"fstab", "a space", "own", "lvm", "here", "unit", "export", "pacemaker", "reactor"})
    root.write(std::string("/srv/") + name + "/photo.jpg", "");
  root.write("/srv/empty/lost+found/x", "");
  EXPECT_EQ(said("files_astray yes | LC_ALL=C sort"),
            "/srv/a space/photo.jpg\n/srv/fstab/photo.jpg\n/srv/pacemaker/photo.jpg\n"
            "/srv/reactor/photo.jpg\n/srv/unit/photo.jpg\n");
  EXPECT_EQ(said("files_astray perhaps"), "/srv/lvm/photo.jpg\n");
}

}  // namespace
}  // namespace ernstfall
