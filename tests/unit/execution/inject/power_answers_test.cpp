// power_answers_test: whatever a power control answers is read rightly or refused.
#include <gtest/gtest.h>

#include <map>
#include <mutex>

#include "harness/execution/inject/power.h"
#include "harness/foundation/core/json.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/properties.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;
using Kind = PowerConfig::Kind;

class PowerAnswers : public testing::Test {
 protected:
  PowerAnswers() {
    ::setenv("POWER_ANSWERS_SECRET", "s", 1);
    config_.url = server_.url("");
    config_.server = "4711";
    config_.system = "1";
    config_.user = "u";
    config_.secret = {SecretRef::Kind::environment, "POWER_ANSWERS_SECRET"};
  }
  static Deadline soon() { return Deadline::after(std::chrono::seconds(20)); }

  Result<PowerState> read(PowerSwitch& control, const std::string& body) {
    {
      const std::lock_guard lock(mutex_);
      body_ = body;
    }
    return control.state(soon(), {});
  }

  // Other members beside and before what is asked for, in any order.
  static std::string with_noise(const std::string& name, const OrderedJson& value) {
    OrderedJson all = OrderedJson::object();
    const std::size_t place = testing_support::number_in(0, 4);
    for (std::size_t i = 0; i < 5; ++i) {
      if (i == place) all[name] = value;
      const OrderedJson other = testing_support::chance(0.5)
                                    ? OrderedJson(testing_support::text_from("OnOff{}\"\\\n", 6))
                                    : OrderedJson{{name, "On"}, {"deep", {1, nullptr}}};
      all["x" + testing_support::text_from("abc@.#", 5)] = other;
    }
    return all.dump(testing_support::chance(0.5) ? 2 : -1);
  }

  // Legal answers mean what they say. A broken one is refused, or still says so.
  template <typename Write>
  void expect_reads(PowerSwitch& control, const std::map<std::string, PowerState>& states,
                    Write write) {
    std::vector<std::string> words;
    for (const auto& [word, state] : states) words.push_back(word);
    EXPECT_TRUE(testing_support::holds(120, [&] {
      const std::string word = testing_support::any_of(words);
      const std::string body = write(word);
      const auto state = read(control, body);
      RC_ASSERT(state.has_value());
      RC_ASSERT(*state == states.at(word));
      const std::string broken = testing_support::damaged(body);
      const auto from_broken = read(control, broken);
      if (!from_broken) {
        RC_ASSERT(to_string(from_broken.error()).find('\n') == std::string::npos);
        return;
      }
      bool said = false;
      for (const auto& [known, means] : states)
        said = said || (means == *from_broken && broken.find(known) != std::string::npos);
      RC_ASSERT(said);
    }));
  }

  std::mutex mutex_;
  std::string body_;
  std::vector<std::string> orders_;
  HttpServer server_{[this](const HttpServer::Received& request) {
    const std::lock_guard lock(mutex_);
    if (request.target.starts_with("/realms/"))
      return HttpServer::Answer{200, R"({"access_token":"t","expires_in":300})"};
    if (request.method == "POST" && request.target != "/wsman") orders_.push_back(request.body);
    return HttpServer::Answer{200, body_};
  }};
  PowerConfig config_;
};

// DMTF's schema Resource, PowerState; null is allowed in ComputerSystem.
TEST_F(PowerAnswers, Redfish) {
  expect_reads(*make_redfish_switch(config_),
               {{"On", PowerState::on},
                {"Off", PowerState::off},
                {"PoweringOn", PowerState::changing},
                {"PoweringOff", PowerState::changing},
                {"Paused", PowerState::on},
                {"null", PowerState::changing}},
               [](const std::string& word) {
                 return with_noise("PowerState",
                                   word == "null" ? OrderedJson() : OrderedJson(word));
               });
}

// A system that is described in any broken way is cut off by ForceOff, or not at all.
TEST_F(PowerAnswers, RedfishOrdersNothingElseThanAPowerCut) {
  const auto control = make_redfish_switch(config_);
  EXPECT_TRUE(testing_support::holds(120, [&] {
    OrderedJson reset{{"target", "/reset"}};
    const OrderedJson types{"On", "GracefulShutdown", "ForceOff", "PushPowerButton"};
    if (testing_support::chance(0.5)) reset["ResetType@Redfish.AllowableValues"] = types;
    if (testing_support::chance(0.5)) reset["@Redfish.ActionInfo"] = "/info";
    const OrderedJson all{
        {"Actions", {{"#ComputerSystem.Reset", reset}}},
        {"Parameters", OrderedJson::array({{{"Name", "ResetType"}, {"AllowableValues", types}}})}};
    {
      const std::lock_guard lock(mutex_);
      body_ = testing_support::chance(0.3) ? all.dump() : testing_support::damaged(all.dump());
      orders_.clear();
    }
    (void)control->order(false, soon(), {});
    const std::lock_guard lock(mutex_);
    for (const std::string& order : orders_) RC_ASSERT(order == (R"({"ResetType":"ForceOff"})"));
  }));
}

// Netcup's OpenAPI, ServerState.
TEST_F(PowerAnswers, Netcup) {
  expect_reads(*make_netcup_switch(config_),
               {{"RUNNING", PowerState::on},
                {"BLOCKED", PowerState::on},
                {"PAUSED", PowerState::on},
                {"CRASHED", PowerState::on},
                {"PMSUSPENDED", PowerState::on},
                {"SHUTOFF", PowerState::off},
                {"SHUTDOWN", PowerState::changing},
                {"NOSTATE", PowerState::changing},
                {"DISK_SNAPSHOT", PowerState::changing}},
               [](const std::string& word) {
                 const OrderedJson live =
                     OrderedJson::parse(with_noise("state", OrderedJson(word)));
                 OrderedJson server = OrderedJson::parse(with_noise("serverLiveInfo", live));
                 server["id"] = 4711;
                 return server.dump();
               });
}

// CIM_AssociatedPowerManagementService, PowerState; the prefixes are the service's own business.
TEST_F(PowerAnswers, Amt) {
  expect_reads(*make_amt_switch(config_),
               {{">2<", PowerState::on},
                {">4<", PowerState::on},
                {">8<", PowerState::off},
                {">13<", PowerState::off},
                {">1<", PowerState::changing},
                {">10<", PowerState::changing}},
               [](const std::string& word) {
                 const std::string p = testing_support::any_of<std::string>({"g:", "", "h-1:"});
                 const std::string space = testing_support::text_from(" \r\n\t", 3);
                 std::string body = "<?xml version=\"1.0\"?><a:Envelope><a:Body>";
                 for (std::size_t n = testing_support::number_in(0, 3); n > 0; --n)
                   body += fmt::format(
                       "{0}<{1}AvailableRequestedPowerStates>5</{1}"
                       "AvailableRequestedPowerStates>",
                       space, p);
                 body += fmt::format("<{0}PowerState{1}{0}PowerState>", p,
                                     word.substr(0, word.size() - 1) + "</");
                 body += fmt::format("<{0}RequestedPowerState>5</{0}RequestedPowerState>", p);
                 return body + space + "</a:Body></a:Envelope>";
               });
}

}  // namespace
}  // namespace ernstfall
