// wrapped_remote: the base of a Remote that changes or watches the commands of another.
#pragma once

#include "harness/foundation/remote/remote.h"

namespace ernstfall {

class WrappedRemote : public Remote {
 public:
  explicit WrappedRemote(std::unique_ptr<Remote> inner) : inner_(std::move(inner)) {}

  std::string describe() const override { return inner_->describe(); }
  SignOfLife knock(Deadline deadline, const std::stop_token& stop) override {
    return inner_->knock(deadline, stop);
  }
  Result<ControlPath> control_path(Deadline deadline, const std::stop_token& stop) override {
    return inner_->control_path(deadline, stop);
  }

 protected:
  Remote& inner() const { return *inner_; }

 private:
  const std::unique_ptr<Remote> inner_;
};

}  // namespace ernstfall
