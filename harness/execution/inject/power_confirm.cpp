// power_confirm: builds a Power from a PowerSwitch: switches only if needed, then polls until the
// state is reached.
#include <algorithm>
#include <optional>
#include <utility>

#include "harness/execution/inject/power.h"

namespace ernstfall {
namespace {

// One query or command; a connection that hangs must leave time for another try.
constexpr Nanos kOneTry = std::chrono::seconds(15);  // scaled
// Pause between polls: short at first, then longer to spare a provider's API.
constexpr Nanos kFirstPause = std::chrono::milliseconds(100);
constexpr Nanos kLongestPause = std::chrono::seconds(2);
// The standby may fail while a power control keeps us waiting.
constexpr Nanos kLookHoldsFor = std::chrono::seconds(2);

bool may_pass(const Error& error) {
  return error.code == Errc::unreachable || error.code == Errc::timeout ||
         error.code == Errc::protocol;
}

bool may_have_arrived(const Error& error) {
  return may_pass(error) || error.code == Errc::cancelled;
}

class ConfirmedPower final : public Power {
 public:
  ConfirmedPower(std::string node, std::unique_ptr<PowerSwitch> power_switch, double time_scale)
      : node_(std::move(node)),
        switch_(std::move(power_switch)),
        one_try_(std::chrono::duration_cast<Nanos>(kOneTry * time_scale)) {}

  Result<bool> is_on(Deadline deadline, const std::stop_token& stop) override {
    std::optional<Error> verdict;
    for (Nanos pause = kFirstPause; !verdict || !deadline.expired();
         pause = std::min(pause * 2, kLongestPause)) {
      const auto state = switch_->state(deadline.at_most(one_try_), stop);
      if (state && *state != PowerState::changing) return *state == PowerState::on;
      if (!state && !(verdict && was_cut_short(state.error(), deadline)))
        return failed(state.error());
      verdict =
          Error{Errc::timeout, "the power is neither on nor off, but changing or not known", {}};
      ERNSTFALL_CHECK(rest(pause, deadline, stop));
    }
    return failed(*verdict);
  }

  std::string describe() const override { return switch_->describe(); }

 private:
  std::string where() const { return node_ + ": power control " + switch_->describe(); }
  tl::unexpected<Error> failed(Error error) const {
    error.where = where();
    return tl::unexpected<Error>(std::move(error));
  }

  // A try cut off by the deadline says less than the previous one.
  static bool was_cut_short(const Error& error, Deadline deadline) {
    return error.code == Errc::timeout && deadline.expired();
  }
  Status rest(Nanos pause, Deadline deadline, const std::stop_token& stop) const {
    if (sleep_until(deadline.at_most(pause), stop)) return {};
    return fail_at(Errc::cancelled, where(), "stopped while waiting for the power state");
  }

  Status set(bool want_on, Deadline deadline, const std::stop_token& stop) override {
    return switch_to(want_on, deadline, stop, {});
  }
  Status cut(Deadline deadline, const std::stop_token& stop, const LookAgain& look_again) override {
    return switch_to(false, deadline, stop, look_again);
  }

  Status switch_to(bool want_on, Deadline deadline, const std::stop_token& stop,
                   const LookAgain& look_again) {
    const Deadline look_holds = Deadline::after(kLookHoldsFor);
    const PowerState wanted = want_on ? PowerState::on : PowerState::off;
    bool ordered = false;
    std::optional<Error> verdict;  // when there is no more time
    for (Nanos pause = kFirstPause; !verdict || !deadline.expired();
         pause = std::min(pause * 2, kLongestPause)) {
      std::optional<Error> trouble;
      const auto state = switch_->state(deadline.at_most(one_try_), stop);
      if (state && *state == wanted) return {};
      if (!state) {
        trouble = state.error();
      } else if (!ordered) {
        // The previous query may have been slow.
        if (look_again && look_holds.expired()) ERNSTFALL_CHECK(look_again());
        if (stop.stop_requested())
          return fail_at(Errc::cancelled, where(), "stopped before the power was switched");
        // Retry on failure: safe even if the first arrived, as both request the same.
        if (const auto status = switch_->order(want_on, deadline.at_most(one_try_), stop))
          ordered = true;
        else
          trouble = status.error();
        if (!want_on && (ordered || may_have_arrived(*trouble))) note_order_to_cut();
      }
      if (trouble && !may_pass(*trouble)) return failed(std::move(*trouble));
      if (!trouble)
        verdict = Error{Errc::timeout,
                        fmt::format("the order was accepted, but the power is still not {}",
                                    want_on ? "on" : "off"),
                        {}};
      else if (!verdict || !was_cut_short(*trouble, deadline))
        verdict = std::move(trouble);
      ERNSTFALL_CHECK(rest(pause, deadline, stop));
    }
    return failed(*verdict);
  }

  const std::string node_;
  const std::unique_ptr<PowerSwitch> switch_;
  const Nanos one_try_;
};

}  // namespace

std::unique_ptr<Power> confirm_power(std::string node, std::unique_ptr<PowerSwitch> power_switch,
                                     double time_scale) {
  return std::make_unique<ConfirmedPower>(std::move(node), std::move(power_switch), time_scale);
}

}  // namespace ernstfall
