// power: one implementation per kind of power control. Each confirms the state that it set.
//
//   NodeSet -> Power <- LabNodePower, CommandPower
//                    <- ConfirmedPower -> PowerSwitch <- libvirt, netcup, amt, redfish, ipmi, docker
//
// Adding one: a file power_KIND.cpp with a PowerSwitch, a PowerConfig::Kind, and a line in
// make_power().
#pragma once

#include <functional>
#include <memory>
#include <stop_token>
#include <string>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/threads.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// How long a power control may take to carry out an order; scaled.
inline constexpr Nanos kPowerOrderMax = std::chrono::seconds(60);

// Asks the guards once more, because their last look is too long ago. Empty: there are none.
using LookAgain = std::function<Status()>;

class Power {
 public:
  virtual ~Power() = default;
  // Both return only after the power control itself reports the new state; both are idempotent, and
  // send nothing once `stop` was requested. Off is a power cut, never a shutdown.
  Status on(Deadline deadline, const std::stop_token& stop) { return set(true, deadline, stop); }
  Status off(Deadline deadline, const std::stop_token& stop, const LookAgain& look_again = {});
  virtual Result<bool> is_on(Deadline deadline, const std::stop_token& stop) = 0;

  // The orders to switch off that may have been accepted. An order that got no clear answer is
  // repeated, and each of them may be carried out, even much later.
  struct Sent {
    int orders = 0;
    bool has_cut = false;  // off() has succeeded
    SteadyTime last_at = {};
  };
  Sent sent() const;
  Sent take_sent();  // and counts anew

  // Identifies the control, without secrets.
  virtual std::string describe() const = 0;

 protected:
  void note_order_to_cut();

 private:
  virtual Status set(bool want_on, Deadline deadline, const std::stop_token& stop) = 0;
  // A control that asks nothing before its order has no need to look again.
  virtual Status cut(Deadline deadline, const std::stop_token& stop, const LookAgain& /*unused*/) {
    return set(false, deadline, stop);
  }

  mutable Mutex mutex_;
  Sent sent_;
};

// Errc::unsupported for a node without power control. Does not connect and reads no secret.
Result<std::unique_ptr<Power>> make_power(const Node& node, double time_scale = 1);

std::unique_ptr<Power> make_lab_power(const std::string& lab, const std::string& node);
std::unique_ptr<Power> make_command_power(const Node& node);

enum class PowerState {
  on,
  off,
  changing,  // in transition or currently unknown: polled again
};

// The primitives of a power control: one query and one command. The error code says whether to
// retry: unreachable, timeout and protocol are retryable; auth, host_key, usage (no such machine),
// refused, unsupported and io are not.
class PowerSwitch {
 public:
  virtual ~PowerSwitch() = default;
  virtual Result<PowerState> state(Deadline deadline, const std::stop_token& stop) = 0;
  // Returns once the command is accepted, which may be before it takes effect.
  virtual Status order(bool on, Deadline deadline, const std::stop_token& stop) = 0;
  virtual std::string describe() const = 0;
};

std::unique_ptr<PowerSwitch> make_netcup_switch(const PowerConfig& config);
std::unique_ptr<PowerSwitch> make_amt_switch(const PowerConfig& config);
std::unique_ptr<PowerSwitch> make_redfish_switch(const PowerConfig& config);
std::unique_ptr<PowerSwitch> make_ipmi_switch(const PowerConfig& config);

// Switches only if needed, and polls until done. Errors name the node and the control.
std::unique_ptr<Power> confirm_power(std::string node, std::unique_ptr<PowerSwitch> power_switch,
                                     double time_scale = 1);

}  // namespace ernstfall
