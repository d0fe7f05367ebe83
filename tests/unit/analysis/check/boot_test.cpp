// boot_test: what a node's own files say of its next boot and of its watchdogs.
#include <gmock/gmock.h>

#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

class BootFlaws : public ::testing::Test {
 protected:
  BootFlaws() {
    root.write("/proc/sys/kernel/osrelease", "6.1.0-9\n");
    for (const char* name : {"vmlinuz-6.1.0-9", "initrd.img-6.1.0-9", "vmlinuz-6.1.0-10"})
      root.write(std::string("/boot/") + name, "content");
  }
  // The new kernel with these lines, and then the old one.
  void menu(const std::string& lines, const std::string& chosen = "0") {
    root.write("/boot/grub/grub.cfg", "set default=\"" + chosen +
                                          "\"\nmenuentry 'new' {\n linux /vmlinuz-6.1.0-10 ro\n" +
                                          lines +
                                          "\n}\nmenuentry 'old' {\n linux /vmlinuz-6.1.0-9 ro\n"
                                          " initrd /initrd.img-6.1.0-9\n}\n");
  }
  std::string flaws() const {
    return root.said("harness/execution/facts/next_boot.sh", "boot_flaws");
  }

  testing_support::FakeRoot root;
};

TEST_F(BootFlaws, OnlyTheDefaultEntryNeedsItsFiles) {
  menu("initrd /initrd.img-6.1.0-10");
  EXPECT_EQ(flaws(), "missing /initrd.img-6.1.0-10\n");
  root.write("/boot/initrd.img-6.1.0-10", "");
  EXPECT_EQ(flaws(), "missing /initrd.img-6.1.0-10\n");
  root.write("/boot/initrd.img-6.1.0-10", "content");
  EXPECT_EQ(flaws(), "");
  root.remove("/boot/vmlinuz-6.1.0-10");
  EXPECT_EQ(flaws(), "missing /vmlinuz-6.1.0-10\n");
  menu("initrd /initrd.img-6.1.0-10", "1");
  EXPECT_EQ(flaws(), "");
}

TEST_F(BootFlaws, FilesAreFoundHoweverTheMenuNamesThem) {
  root.write("/boot/initrd.img-6.1.0-10", "content");
  for (const char* path : {"/boot/", "/@/boot/", "/BOOT/ubuntu_1@/", "(hd0,1)/"}) {
    menu(std::string("initrd ") + path + "initrd.img-6.1.0-10 $tuned_initrd");
    EXPECT_EQ(flaws(), "") << path;
  }
  menu("initrd /ucode.img /initrd.img-6.1.0-10");
  EXPECT_EQ(flaws(), "missing /ucode.img\n");
}

TEST_F(BootFlaws, AnEntryWithoutInitramfsIsAFlawWhereTheNodeNeedsOne) {
  menu("");
  EXPECT_EQ(flaws(), "no-initramfs vmlinuz-6.1.0-10\n");
  root.remove("/boot/initrd.img-6.1.0-9");
  root.write("/proc/cmdline", "root=PARTUUID=1 ro\n");
  EXPECT_EQ(flaws(), "") << "it runs without one today";
  root.write("/proc/cmdline", "root=UUID=1 ro\n");
  EXPECT_EQ(flaws(), "no-initramfs vmlinuz-6.1.0-10\n");
}

TEST_F(BootFlaws, OfSystemdBootAreThoseOfItsDefaultOrItsNewestEntry) {
  root.write("/boot/loader/entries/a.conf", "linux /vmlinuz-6.1.0-10\ninitrd /new.img\n");
  root.write("/boot/loader/entries/b.conf", "initrd /initrd.img-6.1.0-9\nlinux /vmlinuz-6.1.0-9\n");
  EXPECT_EQ(flaws(), "missing /new.img\n");
  root.write("/boot/loader/loader.conf", "default b.conf\n");
  EXPECT_EQ(flaws(), "");
}

TEST_F(BootFlaws, WithoutAMenuAreThoseOfThePinnedOrTheNewestKernel) {
  EXPECT_EQ(flaws(), "no-initramfs vmlinuz-6.1.0-10\n");
  root.write("/etc/kernel/proxmox-boot-pin", "6.1.0-9\n");
  EXPECT_EQ(flaws(), "");
  root.remove("/etc/kernel");
  root.remove("/boot");
  EXPECT_EQ(flaws(), "") << "it is started from elsewhere";
}

TEST_F(BootFlaws, IncludeOnlyThoseUnfinishedPackagesThatABootNeeds) {
  root.remove("/boot");
  root.write("/var/lib/dpkg/status",
             "Package: initramfs-tools\nStatus: install ok half-configured\n\n"
             "Package: grub-pc\nStatus: install ok installed\n\n"
             "Package: linux-image-6.1.0-8\nStatus: deinstall ok config-files\n\n"
             "Package: linux-image-6.1.0-10\nStatus: install reinstreq half-installed\n\n"
             "Package: vim\nStatus: install ok unpacked\n");
  EXPECT_EQ(flaws(),
            "package initramfs-tools half-configured\n"
            "package linux-image-6.1.0-10 half-installed\n");
}

class DrbdAtBoot : public ::testing::Test {
 protected:
  DrbdAtBoot() {
    root.tool("systemctl", "echo UnitFileState=disabled");
    root.tool("drbdsetup", "printf 'exists resource name:%s role:Primary\\n' r0 my-db");
    root.tool("systemd-escape", R"(printf '%s\n' "$1" | sed 's/-/\\x2d/')");
  }
  void enable(const std::string& unit) {
    root.write("/etc/systemd/system/multi-user.target.wants/" + unit, "Description=DRBD");
  }
  std::string missing() const {
    return root.said("harness/execution/facts/boot.sh", "disabled_drbd_units");
  }

  testing_support::FakeRoot root;
};

TEST_F(DrbdAtBoot, IsNotStartedByWhatItsPackageEnables) {
  enable("drbd-configured.target");
  enable("drbd-graceful-shutdown.service");
  EXPECT_EQ(missing(), "drbd.service\n");
  enable("my-volume.service");
  EXPECT_EQ(missing(), "");
}

TEST_F(DrbdAtBoot, NeedsATargetForEachResource) {
  enable("drbd@r0.target");
  EXPECT_EQ(missing(), "drbd@my\\x2ddb.target\n");
  enable("drbd@my\\x2ddb.target");
  EXPECT_EQ(missing(), "");
}

TEST(Watchdogs, AreToldApartFromTheAlarmOfAmt) {
  testing_support::FakeRoot root;
  const auto listed = [&root] { return root.said("harness/execution/facts/boot.sh", "watchdogs"); };
  EXPECT_EQ(listed(), "");
  root.write("/dev/watchdog", "");
  EXPECT_EQ(listed(), "unread\n");
  root.write("/sys/class/watchdog/watchdog0/identity", "iamt_wdt\n");
  root.write("/sys/class/watchdog/watchdog0/state", "active\n");
  root.write("/sys/class/watchdog/watchdog1/identity", "iTCO_wdt\n");
  root.write("/sys/class/watchdog/watchdog1/state", "inactive\n");
  EXPECT_EQ(listed(), "alarm-active\ninactive\n");
}

}  // namespace
}  // namespace ernstfall
