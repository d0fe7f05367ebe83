// generations_test: lines that `drbdadm get-gi` printed on DRBD 9.3.3 and 8.4.11.
#include "harness/foundation/drbd/generations.h"

#include <gmock/gmock.h>

#include "tests/mocks/properties.h"

namespace ernstfall::generations_test {
namespace {

constexpr const char* kCutOffPrimary =
    "6AAAD03CD68D5486:0000000000000000:A8001472DCBED97E:0000000000000000:1:1:1:1:0:0:1:0:0:0:0:1\n"
    "6AAAD03CD68D5486:0000000000000000:A8001472DCBED97E:0000000000000000:1:1:1:1:0:0:1:0:0:0:0:0\n";
constexpr const char* kPromotedStandby =
    "AC0E9B54ED788801:6AAAD03CD68D5486:0000000000000000:0000000000000000:1:1:1:1:0:0:0:0:0:0:0:1\n"
    "AC0E9B54ED788801:0000000000000000:0000000000000000:0000000000000000:1:1:1:1:0:0:0:0:0:0:0:0\n";
constexpr const char* kAfterTheResync =
    "AC0E9B54ED788800:0000000000000000:A8001472DCBED97E:0000000000000000:1:1:1:0:0:1:0:1:0:0:0:1\n";
constexpr const char* kVersion8 =
    "3D777629559FCA53:0000000000000000:0000000000000000:0000000000000000:1:1:1:1:0:0:0\n";

DataAge age(const std::string& one, const std::string& other) {
  return compare_generations(parse_generations(one).value(), parse_generations(other).value());
}

TEST(Generations, TellWhichCopyIsNewerWhateverItsRole) {
  EXPECT_EQ(age(kPromotedStandby, kCutOffPrimary), DataAge::newer);
  EXPECT_EQ(age(kCutOffPrimary, kPromotedStandby), DataAge::older);
  EXPECT_EQ(age(kPromotedStandby, kAfterTheResync), DataAge::same);
  EXPECT_EQ(age(kPromotedStandby, kVersion8), DataAge::diverged);
}

TEST(Generations, OfSeveralVolumesHaveToAgree) {
  const std::string newer = kPromotedStandby;
  EXPECT_EQ(age(newer + kVersion8, std::string(kCutOffPrimary) + kVersion8), DataAge::newer);
  EXPECT_EQ(age(newer + kCutOffPrimary, kCutOffPrimary + newer), DataAge::diverged);
  EXPECT_EQ(age(newer + kVersion8, newer), DataAge::unknown);
}

TEST(Generations, AreNotMadeUpFromOtherText) {
  for (const char* text : {"", "Device has no disk", "6AAAD03CD68D5486:0", "zAAAD03CD68D5486:::"})
    EXPECT_FALSE(parse_generations(text)) << text;
}

RC_GTEST_PROP(Generations, AreTheSameAsThemselves, ()) {
  const auto read =
      parse_generations(*testing_support::text_of({kVersion8, kPromotedStandby, ":", "\n"}));
  if (read) RC_ASSERT(compare_generations(*read, *read) == DataAge::same);
}

}  // namespace
}  // namespace ernstfall::generations_test
