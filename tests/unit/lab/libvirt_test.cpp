// libvirt_test: what is defined at a libvirt, held against libvirt's own schema and its test
// driver, which needs no daemon.
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/virsh.h"
#include "lab/machines/libvirt_xml.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

class Libvirt : public ::testing::Test {
 protected:
  static Deadline soon() { return Deadline::after(std::chrono::seconds(60)); }
  static LibvirtDomain domain() {
    LibvirtDomain it;
    it.name = "ernstfall-l-prod";
    it.uuid = "0a1b2c3d-0a1b-0a1b-0a1b-0a1b2c3d4e5f";
    it.memory_bytes = 640U << 20U;
    it.command_line = "console=ttyS0 quiet";
    it.folder = "/srv/R&D <old>";
    it.kernel = "vmlinuz";
    it.initrd = "prod.initrd";
    it.root = "prod.root.qcow2";
    it.console = "prod.console.log";
    it.network = "ernstfall-l";
    it.mac = "52:54:00:ef:00:01";
    return it;
  }
  // Whether libvirt takes it; what it holds is validated against the schema.
  Status defined(const std::string& xml) const {
    ERNSTFALL_CHECK(write_file_atomic(folder_.path() / "domain.xml", xml));
    ERNSTFALL_CHECK(virsh_.run(
        {"define", "--validate", "--file", (folder_.path() / "domain.xml").string()}, soon(), {}));
    return {};
  }

  testing_support::TempFolder folder_;
  Virsh virsh_{"test:///default"};
};

TEST_F(Libvirt, TakesEveryDomainThatALabDefines) {
  for (const bool emulated : {false, true})
    for (const char* modules : {"", "modules.img"})
      for (const char* data : {"", "prod.data.qcow2"})
        for (const char* bridge : {"", "br0"}) {
          LibvirtDomain it = domain();
          it.emulated = emulated;
          it.modules = modules;
          it.data = data;
          it.bridge = bridge;
          const Status taken = defined(domain_xml(it));
          EXPECT_TRUE(taken) << to_string(taken.error()) << "\n" << domain_xml(it);
        }
}

TEST_F(Libvirt, RefusesWhatIsNotInItsSchema) {
  std::string xml = domain_xml(domain());
  xml.replace(xml.find("<devices>"), 9, "<devices><seriall/>");
  EXPECT_FALSE(defined(xml));
}

TEST_F(Libvirt, SaysWhetherADomainHasPower) {
  EXPECT_TRUE(virsh_.is_on("test", soon(), {}).value());
  const auto missing = virsh_.is_on("tset", soon(), {});
  ASSERT_FALSE(missing);
  EXPECT_EQ(missing.error().code, Errc::usage);
}

}  // namespace
}  // namespace ernstfall
