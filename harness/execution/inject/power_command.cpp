// power_command: switches power by the owner's own commands, run on this machine.
#include <utility>

#include "harness/execution/inject/power.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/step_secrets.h"

namespace ernstfall {
namespace {

class CommandPower final : public Power {
 public:
  explicit CommandPower(const Node& node) : node_(node.name), config_(node.power) {}

  Result<bool> is_on(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const std::string out, run(config_.status, deadline, stop));
    const std::string word = split(trim(out), ' ').front();
    if (word == "on") return true;
    if (word == "off") return false;
    return fail_at(Errc::protocol, node_,
                   "the power command \"status\" printed \"{}\"; expected on or off as first word",
                   elide(trim(out), 80));
  }

  std::string describe() const override {
    return "power command " + shell_quote(masked(config_.off).words);
  }

 private:
  MaskedCommand masked(const Argv& argv) const { return mask_command(argv, {node_, "on", "off"}); }

  Result<std::string> run(const Argv& argv, Deadline deadline, const std::stop_token& stop) {
    if (has_stored_mask(argv))
      return fail_at(Errc::refused, node_,
                     "the run folder has lost its private-cluster.yaml, and "
                     "with it the arguments of the power command");
    const auto out = run_process_ok({.argv = argv}, deadline, stop);
    if (out) return *out;
    const MaskedCommand shown = masked(argv);
    return fail_at(out.error().code,
                   node_ + ": power command " + elide(shell_quote(shown.words), 120), "{}",
                   shown.mask_output(out.error().what));
  }

  // Commands return before the machine follows (web APIs do): the state is read back until it
  // holds.
  Status set(bool want_on, Deadline deadline, const std::stop_token& stop) override {
    if (stop.stop_requested())
      return fail_at(Errc::cancelled, node_, "stopped before the power was switched");
    const auto ordered = run(want_on ? config_.on : config_.off, deadline, stop);
    // A command that fails or is ended may have given the order first.
    if (!want_on) note_order_to_cut();
    ERNSTFALL_CHECK(ordered);
    while (true) {
      const auto now_on = is_on(deadline, stop);
      if (now_on && *now_on == want_on) return {};
      if (!now_on && now_on.error().code != Errc::protocol) return tl::unexpected(now_on.error());
      if (deadline.expired())
        return fail_at(Errc::timeout, node_,
                       "the power command succeeded, but the power is still {}",
                       want_on ? "off" : "on");
      if (!sleep_until(deadline.at_most(std::chrono::milliseconds(200)), stop))
        return fail_at(Errc::cancelled, node_, "stopped while waiting for the power state");
    }
  }

  std::string node_;
  PowerConfig config_;
};

}  // namespace

std::unique_ptr<Power> make_command_power(const Node& node) {
  return std::make_unique<CommandPower>(node);
}

}  // namespace ernstfall
