// service_turns_test: who may ask a slow service while it is down, and just after.
#include "probes/service_turns.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

class SlowServiceTurns : public testing::Test {
 protected:
  static ProbeSpec spec(const char* probe, double rate_hz, Nanos timeout = 8s) {
    ProbeSpec made;
    made.probe = made.id = probe;
    made.rate_hz = rate_hz;
    made.timeout = timeout;
    return made;
  }
  static bool takes(const ServiceTurn& turn, Nanos at) { return turn.take(at.count()); }
  bool looks(Nanos at) const { return write_.take_between_slots(at.count()); }
  // Status 0 is a timeout.
  static void end(const ServiceTurn& turn, Nanos at, Nanos took, int status) {
    HttpResponse response;
    response.ended = (at + took).count();
    response.status = status;
    response.connected = true;
    response.timed_out = status == 0;
    response.curl_error = status == 0 ? 28 : 0;
    turn.end(at.count(), status == 200 ? Outcome::ok : Outcome::failed, response);
  }
  static void ask(const ServiceTurn& turn, Nanos at, Nanos took, int status) {
    EXPECT_TRUE(takes(turn, at)) << at / 1ms;
    end(turn, at, took, status);
  }
  void SetUp() override {
    ask(write_, 0s, 1s, 200);
    ask(page_, 2s, 70ms, 200);
  }

  const std::vector<ProbeSpec> specs_{spec("webdav.read", 0.2), spec("webdav.write", 0.2),
                                      spec("http.get", 5)};
  const std::shared_ptr<ServiceTurns> turns_ = ServiceTurns::among(specs_, false);
  const ServiceTurn read_ = turns_->join_probe(specs_[0]);
  const ServiceTurn write_ = turns_->join_probe(specs_[1]);
  const ServiceTurn page_ = turns_->join_probe(specs_[2]);
  const ServiceTurn ledger_ = turns_->join_load(5s);
};

TEST_F(SlowServiceTurns, AreNotNeededAtTheDefaultRateAndTimeout) {
  EXPECT_EQ(ServiceTurns::among({spec("webdav.write", 5, 2s), spec("http.get", 5, 2s)}, false),
            nullptr);
}

TEST_F(SlowServiceTurns, LeaveASteadyServiceToTheSlots) {
  for (const ServiceTurn* turn : {&write_, &ledger_, &read_, &page_}) EXPECT_TRUE(takes(*turn, 5s));
  EXPECT_FALSE(looks(5100ms));
  EXPECT_FALSE(ledger_.is_strained(Nanos(5100ms).count()));
}

TEST_F(SlowServiceTurns, TheLedgerAddsNoThirdLongRequest) {
  ASSERT_TRUE(takes(write_, 5s));
  ASSERT_TRUE(takes(read_, 5s));
  EXPECT_FALSE(takes(ledger_, 5s));
}

TEST_F(SlowServiceTurns, TheLedgerRestsBeforeTheLeadTimesOut) {
  ask(ledger_, 3s, 1s, 200);
  ask(write_, 5s, 3500ms, 200);
  EXPECT_FALSE(takes(ledger_, 9s));
  ask(write_, 10s, 3500ms, 200);
  EXPECT_FALSE(takes(ledger_, 14s));
  ask(ledger_, 19s, 1s, 200);
  ask(write_, 20s, 1500ms, 200);
  EXPECT_TRUE(takes(ledger_, 24s));
}

TEST_F(SlowServiceTurns, RefusalsAreFollowedCloselyByOneRequestAtATime) {
  ask(write_, 5s, 10ms, 503);
  EXPECT_FALSE(looks(5100ms));
  EXPECT_TRUE(looks(5300ms));
  EXPECT_FALSE(looks(5600ms));
  EXPECT_FALSE(takes(write_, 10s));
  EXPECT_FALSE(takes(ledger_, 10s));
  end(write_, 5300ms, 1s, 200);
  EXPECT_FALSE(looks(11s));
  EXPECT_TRUE(takes(ledger_, 15s));
}

TEST_F(SlowServiceTurns, CostlyFailuresLeaveTheServiceHalfOfItsTime) {
  ask(write_, 5s, 1s, 507);
  EXPECT_FALSE(looks(6900ms));
  EXPECT_TRUE(looks(7s));
}

TEST_F(SlowServiceTurns, AnotherProbeGoesOnUntilItFailsItself) {
  ask(write_, 5s, 1s, 507);
  ask(read_, 5s, 1s, 200);
  ask(read_, 10s, 10ms, 503);
  EXPECT_FALSE(takes(read_, 15s));
  EXPECT_TRUE(takes(read_, 40s));
}

TEST_F(SlowServiceTurns, ASwallowedRequestIsReplacedWhenThePageIsBack) {
  ASSERT_TRUE(takes(write_, 5s));
  ASSERT_TRUE(takes(page_, 5s));
  EXPECT_FALSE(looks(8s));
  ask(page_, 8s, 70ms, 200);
  EXPECT_TRUE(looks(8100ms));
  EXPECT_FALSE(looks(8500ms));
}

TEST_F(SlowServiceTurns, AFrozenServiceGetsLittleToWorkOff) {
  ask(page_, 4s, 8s, 0);
  ask(write_, 5s, 8s, 0);
  EXPECT_FALSE(takes(write_, 30s));
  EXPECT_FALSE(looks(34s));
  EXPECT_TRUE(looks(35s));
}

TEST_F(SlowServiceTurns, AfterATimeoutABusyServiceGetsTimeToFinish) {
  ask(write_, 5s, 8s, 0);
  ask(page_, 13100ms, 300ms, 200);
  EXPECT_FALSE(looks(14s));
  ask(page_, 14100ms, 70ms, 200);
  EXPECT_TRUE(looks(14200ms));
}

TEST_F(SlowServiceTurns, APageThatAloneFailsHoldsNobodyBackForLong) {
  ask(page_, 4s, 10ms, 404);
  ask(write_, 5s, 1s, 200);
  ASSERT_TRUE(takes(write_, 10s));
  ask(page_, 10100ms, 10ms, 404);
  EXPECT_FALSE(looks(10200ms));
  EXPECT_TRUE(takes(ledger_, 10300ms));
}

TEST_F(SlowServiceTurns, AServiceThatStaysSlowerIsAskedByEveryoneInTurn) {
  ask(write_, 5s, 10ms, 503);
  ask(write_, 10s, 4s, 200);
  std::map<const ServiceTurn*, int> asked;
  for (Nanos at = 15s; at < 135s; at += 5s) {
    std::vector<const ServiceTurn*> open;
    for (const ServiceTurn* turn : {&write_, &read_, &ledger_})
      if (takes(*turn, at)) open.push_back(turn);
    ASSERT_EQ(open.size(), 1U) << at / 1s;
    end(*open.front(), at, 4s, 200);
    ++asked[open.front()];
  }
  EXPECT_GE(asked[&write_], 12);
  EXPECT_GE(asked[&read_], 5);
  EXPECT_GE(asked[&ledger_], 5);
}

}  // namespace
}  // namespace ernstfall
