// power_http_testing: a power control that speaks HTTP, on this machine.
#pragma once

#include <gtest/gtest.h>

#include "harness/execution/inject/power.h"
#include "harness/foundation/core/files.h"
#include "tests/mocks/fake_power.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::power_http_testing {

using mocks::FakeMachine;
using mocks::FakePowerServer;
using mocks::HttpServer;
using std::chrono::milliseconds;
using std::chrono::seconds;
using Kind = PowerConfig::Kind;

inline constexpr Nanos kPatience = seconds(60);     // only so that a test does not hang for ever
inline constexpr Nanos kShort = milliseconds(400);  // what must fail, whatever happened until then
inline constexpr Nanos kEnough = seconds(5);        // for an order and several polls

struct Protocol {
  Kind kind;
  FakePowerServer::Dialect dialect;
  std::string off;  // how a power cut is ordered
  std::string on;
};

inline const std::vector<Protocol>& protocols() {
  static const std::vector<Protocol> kAll{
      {Kind::redfish, mocks::speak_redfish, "ForceOff", "On"},
      {Kind::netcup, mocks::speak_netcup, "OFF?stateOption=POWEROFF", "ON"},
      {Kind::amt, mocks::speak_amt, "8", "2"}};
  return kAll;
}

class HttpPowerTest : public testing::Test {
 protected:
  void serve(const Protocol& protocol, const std::string& host = "127.0.0.1") {
    identity_ = mocks::make_tls_identity(host);
    HttpServer::Options options;
    options.tls = identity_;
    server_ = std::make_unique<FakePowerServer>(protocol.dialect, options);
    node_.name = "prod";
    PowerConfig& power = node_.power;
    power = {};
    power.kind = protocol.kind;
    power.url = server_->http().url("");
    power.server = "4711";
    power.system = "1";
    power.user = FakePowerServer::kUser;
    power.secret = secret(FakePowerServer::kSecret);
    power.ca_file = file("ca.pem", identity_.certificate_pem);
  }

  std::string file(const std::string& name, const std::string& content) {
    const auto path = folder_.path() / name;
    EXPECT_TRUE(write_file_atomic(path, content, 0600));
    return path.string();
  }
  SecretRef secret(const std::string& value) {
    return {SecretRef::Kind::file, file("secret", value + "\n")};
  }
  std::unique_ptr<Power> power() {
    auto made = make_power(node_);
    EXPECT_TRUE(made);
    return std::move(*made);
  }
  // Nothing may have to happen before this deadline.
  static Deadline brief() { return Deadline::after(kShort); }
  static Deadline patience() { return Deadline::after(kPatience); }

  // A power cut that is retried until its deadline.
  Status off_in_vain() {
    return power()->off(Deadline::after(testing_support::kAFewRoundTrips), {});
  }

  std::vector<std::string> orders() {
    return server_->with([](FakeMachine& m) { return m.orders; });
  }

  testing_support::TempFolder folder_;
  mocks::TlsIdentity identity_;
  std::unique_ptr<FakePowerServer> server_;
  Node node_;
};

}  // namespace ernstfall::power_http_testing
