// power_ipmi: switches power through a management controller with ipmitool (IPMI 2.0, lanplus).
#include "harness/execution/inject/power.h"
#include "harness/foundation/process/tool.h"

namespace ernstfall {
namespace {

constexpr const char* kOtherSuite =
    "does not speak this cipher suite; \"cipher_suite\" in the cluster file says which one to use";

class IpmiSwitch final : public PowerSwitch {
 public:
  explicit IpmiSwitch(const PowerConfig& config) : config_(config) {}

  Result<PowerState> state(Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_TRY(const std::string out, ipmitool("status", deadline, stop));
    const std::string_view said = trim(out);
    if (said == "Chassis Power is on") return PowerState::on;
    if (said == "Chassis Power is off") return PowerState::off;
    return fail(Errc::protocol, "ipmitool says \"{}\"; expected \"Chassis Power is on\" or off",
                elide(said, 80));
  }

  // "off" is the immediate one; "soft" would be a shutdown.
  Status order(bool on, Deadline deadline, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(ipmitool(on ? "on" : "off", deadline, stop));
    return {};
  }

  std::string describe() const override {
    return config_.port == 623 ? "ipmi at " + config_.host
                               : fmt::format("ipmi at {} port {}", config_.host, config_.port);
  }

 private:
  Result<std::string> ipmitool(const std::string& command, Deadline deadline,
                               const std::stop_token& stop) {
    ERNSTFALL_TRY(const std::string password, read_secret(config_.secret));
    Argv argv{
        "ipmitool", "-I",        "lanplus", "-H", config_.host, "-p", std::to_string(config_.port),
        "-U",       config_.user};
    if (config_.cipher_suite >= 0)
      argv.insert(argv.end(), {"-C", std::to_string(config_.cipher_suite)});
    // Without -v a wrong password looks the same as no response, and each further try may lock the
    // account.
    argv.insert(argv.end(), {"-E", "-v", "chassis", "power", command});
    // Of the two, ipmitool prefers the first, and the user's own may be that of another controller.
    ERNSTFALL_TRY(ProcessResult result,
                  run_tool(argv, {{"IPMITOOL_PASSWORD", password}, {"IPMI_PASSWORD", password}},
                           "ipmitool", deadline, stop));
    if (result.ok()) return std::move(result.out);
    for (std::string* text : {&result.out, &result.err}) *text = mask_secret(*text, password);
    return tool_failure(
        result, {{"insufficient resources", Errc::unreachable, "has no session left for us"},
                 {"unauthorized role", Errc::auth, "this user may not do this"},
                 {"RAKP 2", Errc::auth, "refused our credentials"},
                 {"nsufficient privilege", Errc::auth, "this user may not do this"},
                 {"rivilege Level to", Errc::auth, "this user may not do this"},
                 {" algorithm", Errc::usage, kOtherSuite},
                 {"no matching cipher suite", Errc::usage, kOtherSuite},
                 {"does not support IPMI v2", Errc::unsupported, "speaks no IPMI 2.0"},
                 {"Address lookup", Errc::usage, "there is no such host"},
                 {"Unable to establish", Errc::unreachable, "does not answer"}});
  }

  const PowerConfig config_;
};

}  // namespace

std::unique_ptr<PowerSwitch> make_ipmi_switch(const PowerConfig& config) {
  return std::make_unique<IpmiSwitch>(config);
}

}  // namespace ernstfall
