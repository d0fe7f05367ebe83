// power_protocols_test: what only Redfish, only netcup or only Intel AMT does.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/inject/power.h"
#include "tests/mocks/fake_power.h"
#include "tests/mocks/moments.h"
#include "tests/unit/execution/inject/power_http_testing.h"

namespace ernstfall {
namespace {

using mocks::FakeMachine;
using mocks::FakePowerServer;
using mocks::HttpServer;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Answer = HttpServer::Answer;
using Fault = HttpServer::Answer::Fault;
using power_http_testing::HttpPowerTest;
using power_http_testing::protocols;

class Redfish : public HttpPowerTest {
 protected:
  void SetUp() override { serve(protocols()[0]); }
};

TEST_F(Redfish, AWrongSystemIsRefusedWithTheRightOnes) {
  node_.power.system = "2";
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::usage);
  EXPECT_THAT(off.error().what, HasSubstr("there is no system \"2\" here; there is 1, b"));
  EXPECT_THAT(orders(), IsEmpty());
}

TEST_F(Redfish, AShutdownIsNeverTakenForAPowerCut) {
  server_->with([](FakeMachine& m) { m.allowed_resets = "On,GracefulShutdown"; });
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::unsupported);
  EXPECT_THAT(off.error().what, HasSubstr("GracefulShutdown"));
  EXPECT_THAT(orders(), IsEmpty());
}

TEST_F(Redfish, ForceOnIsUsedWhereOnIsNotAllowed) {
  server_->with([](FakeMachine& m) {
    m.allowed_resets = "ForceOn,ForceOff";
    m.on = false;
  });
  ASSERT_TRUE(power()->on(patience(), {}));
  EXPECT_THAT(orders(), ElementsAre("ForceOn"));
}

// iLO, Lenovo's XCC and older controllers of Supermicro redirect to the path with the slash, orders
// too; DSP0266 leaves it to the service which of the two forms it has.
TEST_F(Redfish, APathThatWantsASlashGetsIt) {
  server_->with([](FakeMachine& m) { m.wants_slash = true; });
  const auto on = power()->is_on(patience(), {});
  ASSERT_TRUE(on) << to_string(on.error());
  const Status off = power()->off(patience(), {});
  ASSERT_TRUE(off) << to_string(off.error());
  EXPECT_THAT(orders(), ElementsAre("ForceOff")) << "and not twice";
}

// Planted defect: a circle.
TEST_F(Redfish, RedirectsEnd) {
  server_->plant([](const HttpServer::Received& r) {
    return Answer{302, "", {}, {"Location: " + r.target + "x"}};
  });
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_THAT(on.error().what, HasSubstr("redirects to"));
  EXPECT_LE(server_->http().received().size(), 5U);
}

// DMTF's schema of ActionInfo: what an action takes may stand in a resource of its own, and with
// OpenBMC stands nowhere else.
TEST_F(Redfish, AllowedResetsAreReadWhereTheActionSaysThatTheyAre) {
  server_->with([](FakeMachine& m) {
    m.has_action_info = true;
    m.allowed_resets = "ForceOn,GracefulShutdown";
    m.on = false;
  });
  ASSERT_TRUE(power()->on(patience(), {}));
  EXPECT_THAT(orders(), ElementsAre("ForceOn"));
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::unsupported);
}

// DMTF's ComputerSystem: PowerState may be null. Netcup's OpenAPI, ServerState and Server: NOSTATE,
// DISK_SNAPSHOT, and serverLiveInfo may be null. CIM_AssociatedPowerManagementService: 1 is "other".
TEST_F(HttpPowerTest, AnOrderIsSentThoughTheStateIsNotKnownJustNow) {
  for (const auto& [protocol, state] : std::vector<std::pair<std::size_t, std::string>>{
           {0, "null"}, {1, "NOSTATE"}, {1, "DISK_SNAPSHOT"}, {1, "null"}, {2, "1"}}) {
    SCOPED_TRACE(state);
    serve(protocols()[protocol]);
    server_->with([told = state](FakeMachine& m) { m.told_state = told; });
    EXPECT_FALSE(off_in_vain());
    const auto on = power()->is_on(Deadline::after(testing_support::kAFewRoundTrips), {});
    ASSERT_FALSE(on);
    EXPECT_EQ(on.error().code, Errc::timeout) << to_string(on.error());
    EXPECT_THAT(on.error().what, HasSubstr("neither on nor off")) << "it was never asked";
    EXPECT_THAT(orders(), ElementsAre(protocols()[protocol].off));
  }
}

TEST_F(Redfish, CredentialsGoToNoOtherHost) {
  HttpServer thief([](const auto&) { return Answer{200, "{}"}; });
  for (const std::string& target :
       {thief.url("/x"), std::string("//127.0.0.1/x"), std::string("x")}) {
    server_->with([&](FakeMachine& m) { m.reset_target = target; });
    const Status off = off_in_vain();
    ASSERT_FALSE(off) << target;
    EXPECT_NE(off.error().code, Errc::timeout) << "it never got as far as " << target;
  }
  EXPECT_THAT(thief.received(), IsEmpty());
  Answer redirect{302, "", {}, {"Location: " + thief.url("/y")}};
  server_->plant([redirect](const auto&) { return redirect; });
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_THAT(on.error().what, HasSubstr("redirects to"));
  EXPECT_THAT(thief.received(), IsEmpty());
}

TEST_F(Redfish, TheReasonOfARefusalIsQuoted) {
  server_->with([](FakeMachine& m) { m.refuse_orders = "The fan is on fire"; });
  const Status off = off_in_vain();
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::protocol);
  EXPECT_THAT(off.error().what, HasSubstr("The fan is on fire"));
}

TEST_F(HttpPowerTest, APinnedCertificateMayBeForAnotherName) {
  // The mock's certificates are for 127.0.0.1 too: "localhost" is the name that they do not have.
  serve(protocols()[0], "bmc.example");
  node_.power.url = "https://localhost:" + std::to_string(server_->http().port());
  const auto by_ca = power()->is_on(patience(), {});
  ASSERT_FALSE(by_ca) << "the name must be right";
  EXPECT_EQ(by_ca.error().code, Errc::host_key);
  node_.power.ca_file.clear();
  node_.power.pinned_certificate_file = file("pin.pem", identity_.certificate_pem);
  const auto by_pin = power()->is_on(patience(), {});
  EXPECT_TRUE(by_pin) << to_string(by_pin.error());
}

class Netcup : public HttpPowerTest {
 protected:
  void SetUp() override { serve(protocols()[1]); }
};

TEST_F(Netcup, AWrongServerIsRefused) {
  node_.power.server = "4712";
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::usage);
  EXPECT_THAT(off.error().what, HasSubstr("this account has no server 4712: Server not found"));
}

// Planted defect: it speaks of another machine.
TEST_F(Netcup, AnAnswerAboutAnotherServerIsNotBelieved) {
  server_->with([](FakeMachine& m) { m.other_id = "4712"; });
  EXPECT_FALSE(power()->is_on(patience(), {}));
  EXPECT_FALSE(power()->off(brief(), {}));
  EXPECT_THAT(orders(), IsEmpty());
}

TEST_F(Netcup, OneAccessTokenServesManyQuestionsUntilItIsRevoked) {
  const auto control = power();
  for (int i = 0; i < 5; ++i) ASSERT_TRUE(control->is_on(patience(), {}));
  EXPECT_EQ(server_->with([](FakeMachine& m) { return m.tokens_given; }), 1);
  server_->with([](FakeMachine& m) { m.token_is_revoked = true; });
  ASSERT_TRUE(control->off(patience(), {}));
  EXPECT_EQ(server_->with([](FakeMachine& m) { return m.tokens_given; }), 2);
}

TEST_F(Netcup, ATokenThatIsNeverAcceptedEndsAfterTwo) {
  const auto control = power();
  server_->plant([](const HttpServer::Received& r) {
    return r.target.rfind("/realms", 0) == 0
               ? Answer{200, R"({"access_token":"x","expires_in":300})"}
               : Answer{401, R"({"message":"no"})"};
  });
  const auto on = control->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::auth);
  EXPECT_EQ(server_->http().received().size(), 4U);
}

TEST_F(Netcup, ATaskThatFailedSaysWhy) {
  server_->with([](FakeMachine& m) {
    m.stuck = true;
    m.task_state = "ERROR";
  });
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::refused);
  EXPECT_THAT(off.error().what, HasSubstr("ERROR: The node is broken"));
  // What failed once is not held against the next order.
  server_->with([](FakeMachine& m) {
    m.stuck = false;
    m.task_state = "FINISHED";
  });
  EXPECT_TRUE(power()->off(patience(), {}));
}

TEST_F(Netcup, ATaskThatIsStillRunningIsWaitedForAndTheStateDecides) {
  server_->with([](FakeMachine& m) { m.task_state = "RUNNING"; });
  // Half of the time is for the task. An order gets at most 15 s, so a longer deadline would hide one
  // that uses all of its time.
  const Status off = power()->off(Deadline::after(seconds(10)), {});
  EXPECT_TRUE(off) << to_string(off.error());
}

TEST_F(Netcup, AnAddressThatIsNotAllowedIsSuspected) {
  server_->plant([](const HttpServer::Received& r) {
    return r.target.rfind("/realms", 0) == 0
               ? Answer{200, R"({"access_token":"x","expires_in":300})"}
               : Answer{403, R"({"message":"no"})"};
  });
  const auto on = power()->is_on(patience(), {});
  ASSERT_FALSE(on);
  EXPECT_EQ(on.error().code, Errc::auth);
  EXPECT_THAT(on.error().what, HasSubstr("is this machine's address allowed"));
}

class Amt : public HttpPowerTest {
 protected:
  void SetUp() override { serve(protocols()[2]); }
};

TEST_F(Amt, ThePasswordIsNeverSentAndTheFirstRequestHasNoBody) {
  ASSERT_TRUE(power()->is_on(patience(), {}));
  const auto received = server_->http().received();
  ASSERT_EQ(received.size(), 2U);
  EXPECT_EQ(received[0].header("authorization"), "");
  EXPECT_EQ(received[0].body, "");
  EXPECT_THAT(received[1].header("authorization"), HasSubstr("Digest username=\"fence\""));
  EXPECT_THAT(received[1].header("authorization"), Not(HasSubstr(FakePowerServer::kSecret)));
  EXPECT_THAT(received[1].body, HasSubstr("CIM_AssociatedPowerManagementService"));
  EXPECT_EQ(server_->with([](FakeMachine& m) { return m.digests_checked; }), 1);
}

TEST_F(Amt, AnUnsupportedOrderFailsAtOnce) {
  server_->with([](FakeMachine& m) { m.refuse_orders = "1"; });
  const Status off = power()->off(patience(), {});
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::unsupported);
  server_->with([](FakeMachine& m) { m.refuse_orders = "2"; });
  const Status again = off_in_vain();
  ASSERT_FALSE(again);
  EXPECT_THAT(again.error().what, HasSubstr("gave 2"));
}

TEST_F(Amt, FaultsAreQuotedAndAnotherServerIsSuspected) {
  server_->plant([](const HttpServer::Received&) {
    return Answer{400, "<e><Fault><Reason><Text>Bad selector</Text></Reason></Fault></e>"};
  });
  const auto fault = power()->is_on(patience(), {});
  ASSERT_FALSE(fault);
  EXPECT_THAT(fault.error().what, HasSubstr("400: Bad selector"));
  server_->plant([](const HttpServer::Received&) { return Answer{404, "nothing"}; });
  const auto none = power()->is_on(patience(), {});
  ASSERT_FALSE(none);
  EXPECT_EQ(none.error().code, Errc::usage);
}

TEST_F(Amt, AnAsleepMachineIsOnAndAHibernatingOneIsOff) {
  for (const auto& [state, is_on] :
       {std::pair("2", true), std::pair("3", true), std::pair("4", true), std::pair("6", false),
        std::pair("7", false), std::pair("8", false)}) {
    server_->with([state = state](FakeMachine& m) { m.told_state = state; });
    EXPECT_EQ(power()->is_on(patience(), {}).value(), is_on) << state;
  }
}

}  // namespace
}  // namespace ernstfall
