// cut_tally_test: when a series of power cuts ends, and whether its stated confidence holds.
#include "harness/foundation/history/cut_tally.h"

#include <gtest/gtest.h>

#include <functional>
#include <random>

namespace ernstfall::cut_tally_test {
namespace {

constexpr CutGoal kRehearsal{CutGoal::Asks::worst_harm};
constexpr CutGoal kProtectedFault{CutGoal::Asks::any_harm};

CutTally series(const CutGoal& goal, const CutTally& earlier, const std::function<CutEnd()>& cut) {
  CutTally own;
  while (goal.wants_another(own, earlier)) ++own[cut()];
  return own;
}
std::uint64_t cuts_made(const CutGoal& goal, CutEnd always, const CutTally& earlier = {}) {
  return series(goal, earlier, [always] { return always; })[always];
}

TEST(CutEnds, AreReadFromTheEvent) {
  const auto end_of = [](const char* text) { return cut_end_of(Json::parse(text)); };
  EXPECT_EQ(end_of(R"({"bad": [], "takes_uploads": true})"), CutEnd::whole);
  EXPECT_EQ(end_of(R"({"bad": [[1, 2, null]], "takes_uploads": true})"), CutEnd::unknown);
  EXPECT_EQ(end_of(R"({"bad": [[1, 2, null], [1, 3, 5]], "takes_uploads": true})"),
            CutEnd::uploads_lost);
  EXPECT_EQ(end_of(R"({"bad": [], "takes_uploads": false})"), CutEnd::takes_no_uploads);
  EXPECT_EQ(end_of(R"({"no_start": "panic"})"), CutEnd::does_not_start);
  EXPECT_EQ(end_of(R"({"why": "btrfs"})"), CutEnd::unknown);
}

TEST(CutSeries, GoesOnToTwentyWithThoseOfEarlierRuns) {
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::whole), 20U);
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::whole, {.whole = 12, .unknown = 3}), 8U);
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::whole, {.whole = 200}), 3U);
  EXPECT_EQ(cuts_made(kProtectedFault, CutEnd::whole), 20U);
  EXPECT_EQ(cuts_made(kProtectedFault, CutEnd::whole, {.whole = 200}), 1U);
  EXPECT_EQ(cuts_made({CutGoal::Asks::worst_harm, 1}, CutEnd::whole), 1U);
}

TEST(CutSeries, EndsOnceItsQuestionIsAnswered) {
  EXPECT_EQ(cuts_made(kProtectedFault, CutEnd::uploads_lost), 1U);
  EXPECT_EQ(cuts_made(kProtectedFault, CutEnd::whole, {.uploads_lost = 1}), 1U);
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::uploads_lost), 20U) << "a worse harm may follow";
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::does_not_start), 3U);
}

TEST(CutSeries, DoesNotGoOnInVain) {
  EXPECT_EQ(cuts_made(kRehearsal, CutEnd::unknown), 1U);
  int number = 0;
  const CutTally own =
      series(kRehearsal, {}, [&] { return ++number <= 5 ? CutEnd::whole : CutEnd::unknown; });
  EXPECT_EQ(own.unknown, 3U);
  EXPECT_FALSE(own.rules_out_loss());
}

TEST(CutConfidence, IsThatOfTheManual) {
  EXPECT_EQ(rarer_than_one_in(20), 7U);
  EXPECT_EQ(rarer_than_one_in(100), 33U);
}

// How often nights call a service harmless that a cut harms once in `one_in` times.
double share_of_false_claims(std::uint64_t one_in, int nights) {
  constexpr int kClusters = 20'000;
  std::mt19937_64 dice(one_in);
  const auto cut = [&] { return dice() % one_in == 0 ? CutEnd::does_not_start : CutEnd::whole; };
  int false_claims = 0;
  for (int cluster = 0; cluster < kClusters; ++cluster) {
    CutTally all;
    bool has_claimed = false;
    for (int night = 0; night < nights; ++night) {
      all = all + series(kRehearsal, all, cut);
      has_claimed |= all.rules_out_loss() && rarer_than_one_in(all.whole) >= one_in;
    }
    false_claims += has_claimed ? 1 : 0;
  }
  return static_cast<double>(false_claims) / kClusters;
}

TEST(CutConfidence, HoldsInASeededSimulationOfManyNights) {
  for (const std::uint64_t one_in : {2U, 4U, 7U, 10U, 20U})
    EXPECT_LT(share_of_false_claims(one_in, 30), 0.055) << one_in;
  EXPECT_GT(share_of_false_claims(7, 1), 0.035) << "a claim that is never made proves nothing";
}

}  // namespace
}  // namespace ernstfall::cut_tally_test
