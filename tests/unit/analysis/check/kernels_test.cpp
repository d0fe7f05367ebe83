// kernels_test: which kernel starts next, on boot folders as distributions leave them.
#include <gmock/gmock.h>

#include "tests/mocks/fake_root.h"

namespace ernstfall {
namespace {

using testing::HasSubstr;

class NextKernel : public ::testing::Test {
 protected:
  // With the DRBD that they have.
  void kernels(const std::map<std::string, std::string>& all) {
    std::string known;
    for (const auto& [release, drbd] : all) {
      root.write("/lib/modules/" + release + "/modules.dep", "");
      known += release + ") echo " + drbd + " ;; ";
    }
    root.tool("modinfo",
              "case $2 in " + known +
                  "*) echo 'modinfo: ERROR: Module drbd not found.' >&2; exit 1 ;; esac");
  }
  void images(const std::vector<std::string>& names) {
    for (const std::string& name : names) root.write("/boot/" + name, "a kernel");
  }
  std::string next() { return root.said("harness/execution/facts/kernels.sh", "next_kernel"); }

  testing_support::FakeRoot root;
};

constexpr const char* kGrub = R"(
if [ "${next_entry}" ] ; then
   set default="${next_entry}"
else
   set default="${saved_entry}"
fi
function load_video {
  insmod all_video
}
menuentry 'Debian GNU/Linux' --class os $menuentry_id_option 'gnulinux-simple-1' {
	linux	/boot/vmlinuz-6.1.0-47-amd64 root=UUID=1 ro quiet
}
submenu 'Advanced options' $menuentry_id_option 'gnulinux-advanced-1' {
	menuentry 'Linux 6.1.0-47' --class os $menuentry_id_option 'gnulinux-47' {
		linux	/boot/vmlinuz-6.1.0-47-amd64 root=UUID=1 ro quiet
	}
	menuentry 'Linux 6.1.0-44' --class os $menuentry_id_option 'gnulinux-44' {
		linux	/boot/vmlinuz-6.1.0-44-amd64 root=UUID=1 ro quiet
	}
}
)";

TEST_F(NextKernel, IsWhatGrubSays) {
  kernels({{"6.1.0-44-amd64", "9.2.12"}, {"6.1.0-47-amd64", "8.4.11"}});
  images({"vmlinuz-6.1.0-44-amd64", "vmlinuz-6.1.0-47-amd64"});
  root.write("/boot/grub/grub.cfg", kGrub);
  EXPECT_EQ(next(), "6.1.0-47-amd64 8.4.11\n");
  for (const char* saved :
       {"1>1", "gnulinux-advanced-1>gnulinux-44", "Advanced options>Linux 6.1.0-44"}) {
    root.write("/boot/grub/grubenv",
               std::string("# GRUB Environment Block\nsaved_entry=") + saved + "\n###");
    EXPECT_EQ(next(), "6.1.0-44-amd64 9.2.12\n") << saved;
  }
  root.write("/boot/grub/grubenv", "saved_entry=1>1\nnext_entry=0\n");
  EXPECT_EQ(next(), "6.1.0-47-amd64 8.4.11\n") << "once";
  root.write("/etc/kernel/proxmox-boot-pin", "6.1.0-44-amd64\n");
  EXPECT_EQ(next(), "6.1.0-44-amd64 9.2.12\n") << "pinned";
}

TEST_F(NextKernel, IsTheOneForTheBoardOfARaspberryPi) {
  kernels({{"6.12.25+rpt-rpi-2712", "9.2.12"}, {"6.12.25+rpt-rpi-v8", "8.4.11"}});
  images({"vmlinuz-6.12.25+rpt-rpi-2712", "vmlinuz-6.12.25+rpt-rpi-v8"});
  root.write("/boot/firmware/config.txt", "[all]\narm_64bit=1\n");
  root.write("/proc/sys/kernel/osrelease", "6.12.20+rpt-rpi-2712\n");
  EXPECT_EQ(next(), "6.12.25+rpt-rpi-2712 9.2.12\n");
  root.write("/boot/firmware/config.txt", "kernel=kernel8.img\r\n");
  EXPECT_EQ(next(), "6.12.25+rpt-rpi-v8 8.4.11\n");
}

TEST_F(NextKernel, IsKnownWithoutItsReleaseInTheName) {
  kernels({{"6.15.4-arch2-1", "9.2.12"}});
  images({"vmlinuz-linux"});
  root.write("/usr/lib/modules/6.15.4-arch2-1/pkgbase", "linux\n");
  EXPECT_EQ(next(), "6.15.4-arch2-1 9.2.12\n");
  root.write("/boot/loader/loader.conf", "default arch.conf\ntimeout 3\n");
  root.write("/boot/loader/entries/arch.conf", "title Arch\nlinux /vmlinuz-linux\n");
  root.write("/boot/loader/entries/old.conf", "title Old\nlinux /0123/5.10.1-old/linux\n");
  EXPECT_EQ(next(), "6.15.4-arch2-1 9.2.12\n");
  root.remove("/boot/loader/loader.conf");
  EXPECT_THAT(next(), HasSubstr("failed: several kernels may start next"));
  root.remove("/boot");
  kernels({{"6.12.8-0-lts", "9.2.12"}});  // Alpine
  images({"vmlinuz-lts"});
  EXPECT_EQ(next(), "6.12.8-0-lts 9.2.12\n");
}

TEST_F(NextKernel, IsUnknownWhenNothingTells) {
  kernels({{"6.1.0-44-amd64", "9.2.12"}, {"6.1.0-47-amd64", "9.2.11"}, {"6.6.1-new", "8.4.11"}});
  images({"vmlinuz-6.1.0-44-amd64", "vmlinuz-6.1.0-47-amd64"});
  EXPECT_EQ(next(), "6.1.0-47-amd64 9.2.11\n") << "whichever starts has DRBD 9";
  images({"vmlinuz-6.6.1-new"});
  EXPECT_THAT(next(), HasSubstr("failed: several kernels may start next"));
  images({"vmlinuz"});
  root.remove("/boot/vmlinuz-6.6.1-new");
  EXPECT_THAT(next(), HasSubstr("failed: the release of a kernel in /boot cannot be told"));
  root.remove("/boot");
  EXPECT_EQ(next(), "") << "it is started from elsewhere";
  images({"vmlinuz-9.9.9-none"});
  EXPECT_EQ(next(), "9.9.9-none \n");
  root.tool("modinfo", "echo \"modinfo: invalid option -- 'k'\" >&2; exit 1");  // BusyBox
  EXPECT_THAT(next(), HasSubstr("failed: modinfo"));
}

}  // namespace
}  // namespace ernstfall
