// power: chooses the implementation for a node's kind of power control.
#include "harness/execution/inject/power.h"

#include <utility>

#include "harness/foundation/process/docker.h"
#include "harness/foundation/process/virsh.h"

namespace ernstfall {

namespace {

// A program of this machine that knows only on and off.
struct ProgramSwitch final : PowerSwitch {
  std::string name;
  std::function<Result<bool>(Deadline, const std::stop_token&)> is_on;
  std::function<Status(bool on, Deadline, const std::stop_token&)> set;

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const bool on, is_on(deadline, stop));
    return on ? PowerState::on : PowerState::off;
  }
  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    return set(on, deadline, stop);
  }
  std::string describe() const override { return name; }
};

// Unlike a power cut, this loses nothing from the page cache.
std::unique_ptr<PowerSwitch> make_docker_switch(const std::string& container) {
  auto docker = std::make_unique<ProgramSwitch>();
  docker->name = "Docker, for " + container;
  docker->is_on = std::bind_front(is_container_running, container);
  docker->set = std::bind_front(switch_container, container);
  return docker;
}

std::unique_ptr<PowerSwitch> make_libvirt_switch(const PowerConfig& config) {
  auto libvirt = std::make_unique<ProgramSwitch>();
  libvirt->name = "libvirt domain " + config.domain + " at " + config.uri;
  libvirt->is_on = std::bind_front(&Virsh::is_on, Virsh(config.uri), config.domain);
  // "destroy" is closest to pulling the plug. It begins with SIGTERM, upon which the hypervisor finishes
  // its writes; SIGKILL follows after 10 s. With --graceful none would follow.
  libvirt->set = [config](bool on, Deadline deadline, const std::stop_token& stop) -> Status {
    ERNSTFALL_CHECK(
        Virsh(config.uri)
            .run({on ? "start" : "destroy", "--domain", config.domain}, deadline, stop));
    return {};
  };
  return libvirt;
}

}  // namespace

Status Power::off(Deadline deadline, const std::stop_token& stop, const LookAgain& look_again) {
  ERNSTFALL_CHECK(cut(deadline, stop, look_again));
  const std::lock_guard lock(mutex_);
  sent_.has_cut = true;
  return {};
}

Power::Sent Power::sent() const {
  const std::lock_guard lock(mutex_);
  return sent_;
}

Power::Sent Power::take_sent() {
  const std::lock_guard lock(mutex_);
  return std::exchange(sent_, {});
}

void Power::note_order_to_cut() {
  const std::lock_guard lock(mutex_);
  ++sent_.orders;
  sent_.last_at = steady_now();
}

Result<std::unique_ptr<Power>> make_power(const Node& node, double time_scale) {
  switch (node.power.kind) {
    case PowerConfig::Kind::lab:
      return make_lab_power(node.power.lab, node.name);
    case PowerConfig::Kind::command:
      return make_command_power(node);
    case PowerConfig::Kind::libvirt:
      return confirm_power(node.name, make_libvirt_switch(node.power), time_scale);
    case PowerConfig::Kind::netcup:
      return confirm_power(node.name, make_netcup_switch(node.power), time_scale);
    case PowerConfig::Kind::amt:
      return confirm_power(node.name, make_amt_switch(node.power), time_scale);
    case PowerConfig::Kind::redfish:
      return confirm_power(node.name, make_redfish_switch(node.power), time_scale);
    case PowerConfig::Kind::ipmi:
      return confirm_power(node.name, make_ipmi_switch(node.power), time_scale);
    case PowerConfig::Kind::docker:
      return confirm_power(node.name, make_docker_switch(node.ssh.host), time_scale);
    case PowerConfig::Kind::none:
      break;
  }
  return fail_at(Errc::unsupported, node.name, "this node has no power control");
}

}  // namespace ernstfall
