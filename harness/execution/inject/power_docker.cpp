// power_docker: switches a container. Unlike a power cut, that loses nothing from the page cache.
#include "harness/execution/inject/power.h"
#include "harness/foundation/process/docker.h"

namespace ernstfall {
namespace {

class DockerSwitch final : public PowerSwitch {
 public:
  explicit DockerSwitch(std::string container) : container_(std::move(container)) {}

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const bool on, is_container_running(container_, deadline, stop));
    return on ? PowerState::on : PowerState::off;
  }
  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    return switch_container(container_, on, deadline, stop);
  }
  std::string describe() const override { return "Docker, for " + container_; }

 private:
  std::string container_;
};

}  // namespace

std::unique_ptr<PowerSwitch> make_docker_switch(const std::string& container) {
  return std::make_unique<DockerSwitch>(container);
}

}  // namespace ernstfall
