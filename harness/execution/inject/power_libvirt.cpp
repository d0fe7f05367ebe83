// power_libvirt: switches a libvirt virtual machine: off is "destroy", its closest match to pulling
// the plug.
#include "harness/execution/inject/power.h"
#include "harness/foundation/process/virsh.h"

namespace ernstfall {
namespace {

class LibvirtSwitch final : public PowerSwitch {
 public:
  explicit LibvirtSwitch(const PowerConfig& config) : virsh_(config.uri), domain_(config.domain) {}

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const bool on, virsh_.is_on(domain_, deadline, stop));
    return on ? PowerState::on : PowerState::off;
  }

  // It begins with SIGTERM, upon which the hypervisor finishes its writes; SIGKILL follows after 10 s.
  // With --graceful none would follow.
  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(virsh_.run({on ? "start" : "destroy", "--domain", domain_}, deadline, stop));
    return {};
  }

  std::string describe() const override {
    return "libvirt domain " + domain_ + " at " + virsh_.uri();
  }

 private:
  const Virsh virsh_;
  const std::string domain_;
};

}  // namespace

std::unique_ptr<PowerSwitch> make_libvirt_switch(const PowerConfig& config) {
  return std::make_unique<LibvirtSwitch>(config);
}

}  // namespace ernstfall
