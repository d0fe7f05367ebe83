// restraint_test: how often a service is asked that does not answer.
#include "probes/restraint.h"

#include <gtest/gtest.h>

#include <vector>

namespace ernstfall {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Nanos kEvery = milliseconds(200);
constexpr Nanos kGiveUp = seconds(2);

constexpr TimeNs kFaultAt = Nanos(seconds(5)).count();

HttpResponse answer(TimeNs slot, Nanos took) {
  HttpResponse response;
  response.started = slot;
  response.ended = slot + took.count();
  response.status = 201;
  response.maybe_sent = true;
  return response;
}

// Where TLS hangs as well: nothing is sent, but each connection has to be accepted and answered
// later.
HttpResponse silence(TimeNs slot, bool connected) {
  HttpResponse response = answer(slot, kGiveUp);
  response.status = 0;
  response.curl_error = 28;
  response.timed_out = true;
  response.connected = connected;
  response.maybe_sent = false;
  return response;
}

// Asks in each slot from `from` on, for 30 s; each question ends `took` later, as `end` says.
template <typename End>
std::vector<TimeNs> ask_for_30_s(Restraint& restraint, TimeNs from, Nanos took, End end) {
  std::vector<TimeNs> asked;
  std::size_t ended = 0;
  for (TimeNs slot = from; slot < from + Nanos(seconds(30)).count(); slot += kEvery.count()) {
    for (; ended < asked.size() && asked[ended] + took.count() <= slot; ++ended)
      restraint.take(asked[ended], end(asked[ended]));
    if (restraint.may_ask(slot)) asked.push_back(slot);
  }
  return asked;
}
constexpr std::size_t kAllSlots = 150;

// One that answered after 25 ms until now.
void be_good(Restraint& restraint) {
  for (TimeNs slot = 0; slot < kFaultAt; slot += kEvery.count()) {
    ASSERT_TRUE(restraint.may_ask(slot));
    restraint.take(slot, answer(slot, milliseconds(25)));
  }
}

TEST(Restraint, AsksLessTheLongerAServiceIsSilent) {
  Restraint restraint(kEvery, kGiveUp);
  be_good(restraint);
  const auto asked =
      ask_for_30_s(restraint, kFaultAt, kGiveUp, [](TimeNs slot) { return silence(slot, true); });
  EXPECT_LT(asked.size(), kAllSlots / 3);
  EXPECT_GT(asked.size(), kAllSlots / 10);
  for (std::size_t i = 1; i < asked.size(); ++i)
    EXPECT_LE(asked[i] - asked[i - 1], kGiveUp.count()) << "nobody looks for too long";
}

// As one does in a millisecond while there is nobody to ask.
TEST(Restraint, AnErrorOfTheIngressSaysNothingAboutTheWork) {
  Restraint restraint(kEvery, kGiveUp);
  be_good(restraint);
  HttpResponse unavailable = answer(kFaultAt, milliseconds(1));
  unavailable.status = 503;
  ASSERT_TRUE(restraint.may_ask(kFaultAt));
  restraint.take(kFaultAt, unavailable);
  const auto asked = ask_for_30_s(restraint, kFaultAt + kEvery.count(), kGiveUp,
                                  [](TimeNs slot) { return silence(slot, true); });
  EXPECT_LT(asked.size(), kAllSlots / 3);
}

TEST(Restraint, AsksInEachSlotAgainAfterTheFirstAnswer) {
  Restraint restraint(kEvery, kGiveUp);
  be_good(restraint);
  const auto asked =
      ask_for_30_s(restraint, kFaultAt, kGiveUp, [](TimeNs slot) { return silence(slot, true); });
  restraint.take(asked.back(), answer(asked.back(), milliseconds(100)));
  const TimeNs back = asked.back() + kEvery.count();
  for (TimeNs slot = back; slot < back + 10 * kEvery.count(); slot += kEvery.count()) {
    EXPECT_TRUE(restraint.may_ask(slot));
    restraint.take(slot, answer(slot, milliseconds(25)));
  }
}

TEST(Restraint, AnswersThatComeTooLateSlowItDown) {
  Restraint restraint(kEvery, kGiveUp);
  be_good(restraint);
  const Nanos took = milliseconds(1500);
  const auto asked =
      ask_for_30_s(restraint, kFaultAt, took, [took](TimeNs slot) { return answer(slot, took); });
  EXPECT_LT(asked.size(), kAllSlots * 2 / 3);
  EXPECT_GT(asked.size(), kAllSlots / 4);
}

TEST(Restraint, WhatNeverReachedTheServiceCostsItNothing) {
  Restraint restraint(kEvery, kGiveUp);
  be_good(restraint);
  const Nanos at_once = milliseconds(1);
  const auto asked =
      ask_for_30_s(restraint, kFaultAt, at_once, [](TimeNs slot) { return silence(slot, false); });
  EXPECT_EQ(asked.size(), kAllSlots);
}

TEST(Restraint, ASlowServiceIsAskedInEachSlotOfARateThatFitsIt) {
  const Nanos took = milliseconds(900);
  const Nanos period = seconds(5);
  Restraint restraint(period, kGiveUp);
  for (int i = 0; i < 20; ++i) {
    const TimeNs slot = i * period.count();
    EXPECT_TRUE(restraint.may_ask(slot)) << i;
    restraint.take(slot, answer(slot, took));
  }
}

TEST(Restraint, ACostlyServiceThatStartsGetsOneRequestAtATime) {
  Restraint restraint(kEvery, kGiveUp);
  ASSERT_TRUE(restraint.may_ask(0));
  restraint.take(0, answer(0, milliseconds(150)));
  ASSERT_TRUE(restraint.may_ask(kFaultAt));
  HttpResponse down = answer(kFaultAt, milliseconds(1));
  down.status = 503;
  restraint.take(kFaultAt, down);
  const auto asked = ask_for_30_s(restraint, kFaultAt + kEvery.count(), kGiveUp,
                                  [](TimeNs slot) { return silence(slot, true); });
  ASSERT_GT(asked.size(), 5U);
  EXPECT_EQ(asked.front(), kFaultAt + kEvery.count()) << "a refusal costs it nothing";
  for (std::size_t i = 1; i < asked.size(); ++i) EXPECT_GE(Nanos(asked[i] - asked[i - 1]), kGiveUp);
  EXPECT_EQ(Nanos(asked.back() - asked.end()[-2]), 2 * kGiveUp);
}

}  // namespace
}  // namespace ernstfall
