// power_http_test: the power controls that speak HTTP, against servers that do what they should,
// and against every way in which they do not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <thread>

#include "harness/execution/inject/power.h"
#include "tests/mocks/fake_power.h"
#include "tests/mocks/moments.h"
#include "tests/unit/execution/inject/power_http_testing.h"

namespace ernstfall {
namespace {

using mocks::FakeMachine;
using mocks::FakePowerServer;
using mocks::HttpServer;
using std::chrono::milliseconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;
using Kind = PowerConfig::Kind;
using power_http_testing::HttpPowerTest;
using power_http_testing::Protocol;
using power_http_testing::protocols;

class EveryHttpPower : public HttpPowerTest, public testing::WithParamInterface<Protocol> {
 protected:
  void SetUp() override { serve(GetParam()); }

  // Neither as it is, nor as it travels.
  void expect_no_secret(const Error& error) {
    const std::string text = to_string(error);
    for (const char* form : {FakePowerServer::kSecret, "a%20secret", "access-token-",
                             "ZmVuY2U6YSBzZWNyZXQrb2YvdGhlIHRlc3Rz"})
      EXPECT_THAT(text, Not(HasSubstr(form)));
    EXPECT_THAT(text, HasSubstr("prod: power control "));
  }
};

TEST_P(EveryHttpPower, StateIsSetAndReadBack) {
  const auto control = power();
  EXPECT_TRUE(control->is_on(patience(), {}).value());
  server_->with([](FakeMachine& m) { m.questions_until_done = 2; });
  const Status off = control->off(patience(), {});
  ASSERT_TRUE(off) << to_string(off.error());
  EXPECT_FALSE(server_->with([](FakeMachine& m) { return m.on; })) << "returned too early";
  EXPECT_FALSE(control->is_on(patience(), {}).value());
  server_->with([](FakeMachine& m) { m.questions_until_done = 2; });
  ASSERT_TRUE(control->on(patience(), {}));
  EXPECT_TRUE(server_->with([](FakeMachine& m) { return m.on; }));
  EXPECT_THAT(orders(), ElementsAre(GetParam().off, GetParam().on));
}

TEST_P(EveryHttpPower, NothingIsOrderedThatIsSoAlready) {
  const auto control = power();
  ASSERT_TRUE(control->on(patience(), {}));
  EXPECT_THAT(orders(), IsEmpty());
  ASSERT_TRUE(control->off(patience(), {}));
  ASSERT_TRUE(control->off(patience(), {}));
  EXPECT_THAT(orders(), ElementsAre(GetParam().off));
}

// Planted defect: it says ok and does nothing.
TEST_P(EveryHttpPower, AnOrderWithoutEffectIsATimeout) {
  server_->with([](FakeMachine& m) { m.stuck = true; });
  const Status off = power()->off(Deadline::after(power_http_testing::kEnough), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::timeout);
  EXPECT_THAT(off.error().what, HasSubstr("accepted, but the power is still not off"));
  EXPECT_THAT(orders(), ElementsAre(GetParam().off)) << "ordered once";
}

TEST_P(EveryHttpPower, WrongCredentialsAreSaidAtOnce) {
  node_.power.secret = secret("wrong password");
  const Deadline deadline = patience();
  for (const Status& status : {power()->off(deadline, {}), power()->on(deadline, {})}) {
    ASSERT_FALSE(status);
    EXPECT_EQ(status.error().code, Errc::auth) << to_string(status.error());
    EXPECT_THAT(to_string(status.error()), Not(HasSubstr("wrong password")));
  }
  EXPECT_FALSE(deadline.expired()) << "a second try could lock the account";
  EXPECT_THAT(orders(), IsEmpty());
  EXPECT_LE(server_->http().received().size(), 4U);
}

TEST_P(EveryHttpPower, ASecretThatCannotBeReadIsNamed) {
  node_.power.secret = {SecretRef::Kind::file, (folder_.path() / "none").string()};
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::usage);
  EXPECT_THAT(on.error().what, HasSubstr("none"));
  EXPECT_THAT(server_->http().received(), IsEmpty());
}

TEST_P(EveryHttpPower, DroppedConnectionsAreTriedAgain) {
  for (const Fault fault : {Fault::close, Fault::reset, Fault::cut, Fault::garbage}) {
    server_->with([](FakeMachine& m) { m.on = true; });
    Answer dropped{200, "{\"a\": \"long enough to be cut\"}"};
    dropped.fault = fault;
    server_->plant([dropped](const auto&) { return dropped; }, 2);
    const Status off = power()->off(patience(), {});
    EXPECT_TRUE(off) << to_string(off.error());
  }
}

TEST_P(EveryHttpPower, NeverAnythingButDroppedConnectionsIsUnreachable) {
  for (const Fault fault : {Fault::close, Fault::reset, Fault::cut, Fault::garbage}) {
    Answer dropped{200, "{\"a\": \"long enough to be cut\"}"};
    dropped.fault = fault;
    server_->plant([dropped](const auto&) { return dropped; });
    const Status off = power()->off(brief(), {});
    ASSERT_FALSE(off);
    // The last try may have been cut short by the deadline.
    EXPECT_THAT(off.error().code, testing::AnyOf(Errc::unreachable, Errc::timeout));
    EXPECT_FALSE(power()->is_on(brief(), {}));
    expect_no_secret(off.error());
  }
  EXPECT_THAT(orders(), IsEmpty());
}

TEST_P(EveryHttpPower, NobodyThereIsUnreachableAndSilenceATimeout) {
  server_->http().go_away();
  const Status off = off_in_vain();
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::unreachable);
  EXPECT_THAT(off.error().what, HasSubstr("does not answer"));
  server_->http().come_back();
  Answer silent;
  silent.fault = Fault::hang;
  server_->plant([silent](const auto&) { return silent; });
  const auto on = power()->is_on(brief(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::timeout);
}

TEST_P(EveryHttpPower, GarbageIsQuotedAndNeverTakenForAState) {
  for (const char* body : {"<html>hello</html>", "", "[]", "\x01\xff\xfe", "{\"PowerState\":7}",
                           "null", "<a><PowerState>two</PowerState></a>"}) {
    server_->plant([body](const auto&) { return Answer{200, body}; });
    const auto on = power()->is_on(patience(), {});
    ASSERT_FALSE(on) << body;
    EXPECT_EQ(on.error().code, Errc::protocol) << to_string(on.error());
    EXPECT_EQ(to_string(on.error()).find_first_of("\x01\n"), std::string::npos);
    EXPECT_FALSE(power()->off(Deadline::after(milliseconds(50)), {}));
  }
  EXPECT_THAT(orders(), IsEmpty()) << "never switched blindly";
}

TEST_P(EveryHttpPower, AnUnknownStateIsAnErrorAndNotOff) {
  server_->with([](FakeMachine& m) { m.told_state = "77"; });
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::protocol);
  EXPECT_THAT(on.error().what, HasSubstr("77"));
  EXPECT_FALSE(power()->off(brief(), {}));
}

TEST_P(EveryHttpPower, AChangingStateIsNeitherOnNorOff) {
  server_->with([](FakeMachine& m) {
    m.told_state = GetParam().kind == Kind::redfish  ? "PoweringOn"
                   : GetParam().kind == Kind::netcup ? "SHUTDOWN"
                                                     : "10";
  });
  const auto on = power()->is_on(brief(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::timeout);
  const Status off = power()->off(brief(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::timeout);
}

TEST_P(EveryHttpPower, ARefusalThatPassesIsTriedAgain) {
  server_->with([](FakeMachine& m) { m.locked_orders = 2; });
  const Status off = power()->off(patience(), {});
  EXPECT_TRUE(off) << to_string(off.error());
  EXPECT_THAT(orders(), ElementsAre(GetParam().off));
}

// Planted defect: an error page that repeats the request.
TEST_P(EveryHttpPower, NoErrorHoldsASecretThatIsSentBack) {
  ASSERT_TRUE(power()->is_on(patience(), {}));
  for (const int status : {200, 302, 400, 401, 403, 404, 500, 503}) {
    server_->plant([status](const HttpServer::Received& r) {
      // Netcup's access tokens are given as ever: what is repeated then is the bearer.
      std::string all = FakePowerServer::kSecret + (" " + r.body);
      for (const std::string& header : r.headers)
        if (header.rfind("Authorization", 0) == 0) all = header + " " + all;
      if (GetParam().kind == Kind::netcup && r.target.rfind("/realms", 0) == 0 && status != 400)
        return Answer{200, R"({"access_token":"access-token-9","expires_in":300})"};
      const bool has_token = GetParam().kind == Kind::netcup;
      return Answer{status,
                    all,
                    {},
                    {std::string("Location: https://x/") +
                     (has_token ? "access-token-9" : FakePowerServer::kSecret)}};
    });
    const auto on = power()->is_on(patience(), {});
    ASSERT_FALSE(on) << status;
    expect_no_secret(on.error());
  }
}

TEST_P(EveryHttpPower, StopEndsTheWait) {
  server_->with([](FakeMachine& m) { m.stuck = true; });
  const auto control = power();
  std::stop_source stop;
  std::jthread stopper([&] {
    EXPECT_TRUE(testing_support::eventually([this] { return !orders().empty(); }));
    stop.request_stop();
  });
  const Status off = control->off(patience(), stop.get_token());
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::cancelled);
}

TEST_P(EveryHttpPower, ACertificateOfAnybodyElseIsRefusedBeforeAnythingIsSent) {
  node_.power.ca_file.clear();
  const auto refuses = [&](const std::string& why) {
    const Deadline deadline = patience();
    const Status off = power()->off(deadline, {});
    ASSERT_FALSE(off) << why;
    EXPECT_EQ(off.error().code, Errc::host_key) << why << ": " << to_string(off.error());
    EXPECT_THAT(off.error().what, HasSubstr("pinned_certificate"));
    EXPECT_FALSE(deadline.expired());
  };
  refuses("signed by itself");
  const mocks::TlsIdentity other = mocks::make_tls_identity("127.0.0.1");
  node_.power.ca_file = file("other.pem", other.certificate_pem);
  refuses("of another CA");
  node_.power.ca_file.clear();
  node_.power.pinned_certificate_file = file("other.pem", other.certificate_pem);
  refuses("another certificate is pinned");
  EXPECT_THAT(server_->http().received(), IsEmpty());
}

TEST_P(EveryHttpPower, ThePinnedCertificateIsTrustedWithoutACa) {
  node_.power.ca_file.clear();
  node_.power.pinned_certificate_file = file("pin.pem", identity_.certificate_pem);
  const Status off = power()->off(patience(), {});
  EXPECT_TRUE(off) << to_string(off.error());
  node_.power.pinned_certificate_file = file("pin.pem", "no certificate");
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::usage);
}

TEST_P(EveryHttpPower, DescribesItselfWithoutASecret) {
  const std::string text = power()->describe();
  EXPECT_THAT(text, HasSubstr(power_kind_name(GetParam().kind)));
  EXPECT_THAT(text, Not(HasSubstr(FakePowerServer::kSecret)));
  EXPECT_THAT(server_->http().received(), IsEmpty()) << "nothing is reached to describe it";
}

INSTANTIATE_TEST_SUITE_P(Protocols, EveryHttpPower, testing::ValuesIn(protocols()),
                         [](const auto& test) {
                           return std::string(power_kind_name(test.param.kind));
                         });

}  // namespace
}  // namespace ernstfall
