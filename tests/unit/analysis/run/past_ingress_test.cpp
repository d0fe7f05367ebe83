// past_ingress_test: a service that is down, and a way to it that is cut, look the same to users.
#include <gtest/gtest.h>

#include "harness/analysis/run/stages.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using mocks::seconds_ns;

constexpr double kDown = 10;
constexpr double kUp = 40;

// One question each half second; bad in [from, to).
void add_answers(HistoryBuilder& out, const std::string& kind, const std::string& node, double from,
                 double to) {
  const SourceId id = out.source(kind, node, 2, 2);
  for (double at = 0; at < 60; at += 0.5)
    out.sample(id, seconds_ns(at), seconds_ns(0.01),
               at >= from && at < to ? Outcome::failed : Outcome::ok);
}

std::optional<PastIngress> found(HistoryBuilder& out) {
  RtoResult rto;
  rto.down_at = seconds_ns(kDown);
  rto.up_at = seconds_ns(kUp);
  return past_ingress(out.finish(), rto);
}

TEST(PastIngress, TheNodeAnsweredAllTheTime) {
  HistoryBuilder out;
  add_answers(out, "http.get", "", kDown, kUp);
  add_answers(out, "http.direct", "mirror", 0, 60);  // it does not serve
  add_answers(out, "http.direct", "prod", 0, 0);
  const auto answers = found(out);
  ASSERT_TRUE(answers);
  EXPECT_EQ(answers->node, "prod");
  EXPECT_NEAR(answers->answered_ms, 30'000, 1);
}

TEST(PastIngress, NothingIsSaidOfAServiceThatWasDownItself) {
  HistoryBuilder out;
  add_answers(out, "http.get", "", kDown, kUp);
  add_answers(out, "http.direct", "prod", kDown, kUp - 10);  // 10 of 30 s are not most of it
  EXPECT_FALSE(found(out));
}

TEST(PastIngress, NothingIsSaidWhereUsersGotToThePageAndOnlyWritesFailed) {
  HistoryBuilder out;
  add_answers(out, "http.get", "", 0, 0);
  add_answers(out, "http.direct", "prod", 0, 0);
  EXPECT_FALSE(found(out));
}

TEST(PastIngress, NothingIsSaidWhenNobodyAsked) {
  HistoryBuilder out;
  add_answers(out, "http.get", "", kDown, kUp);
  EXPECT_FALSE(found(out));
}

}  // namespace
}  // namespace ernstfall
