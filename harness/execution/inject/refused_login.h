// refused_login: while a node boots or shuts down, it lets only root in (/run/nologin).
#pragma once

#include <optional>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

// Tells that time from a key that is wrong for good.
class RefusedLogin {
 public:
  static constexpr Nanos kOnlyRootMax = std::chrono::minutes(3);  // to be scaled
  static constexpr Nanos kPeriod = std::chrono::seconds(3);

  explicit RefusedLogin(Nanos patience) : patience_(patience) {}
  // To be asked at each refusal; the time counts from the first.
  bool may_pass() {
    if (!until_) until_ = Deadline::after(patience_);
    return !until_->expired();
  }

 private:
  Nanos patience_;
  std::optional<Deadline> until_;
};

}  // namespace ernstfall
