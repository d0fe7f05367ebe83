// first_alarm_test: when somebody was told of a fault, and when nobody can say.
#include <gtest/gtest.h>

#include "harness/analysis/run/stages.h"

namespace ernstfall {
namespace {

constexpr TimeNs at(double s) {
  return static_cast<TimeNs>(s * 1e9);
}

// A fault that took effect after 20 s.
std::optional<AlarmResult> found(std::vector<AlarmFact> alarms) {
  RunFacts facts;
  FaultFacts fault;
  fault.confirmed_at = at(21);
  fault.effect_at = at(20);
  facts.faults = {fault};
  facts.alarms = std::move(alarms);
  return first_alarm(facts);
}

TEST(FirstAlarm, IsOneMoreThanThereWere) {
  const auto alarm =
      found({{at(0), at(0), 2, ""}, {at(30), at(29), 1, ""}, {at(51), at(50), 2, ""}});
  ASSERT_TRUE(alarm && alarm->after_ms);
  EXPECT_EQ(alarm->after_ms->lower, 30'000);
  EXPECT_EQ(alarm->after_ms->upper, 31'000);
}

TEST(FirstAlarm, AnAlarmFromBeforeTheFaultDoesNotCount) {
  const auto alarm =
      found({{at(0), at(0), 0, ""}, {at(10), at(9), 1, ""}, {at(80), at(79), 1, ""}});
  ASSERT_TRUE(alarm);
  EXPECT_FALSE(alarm->after_ms);
  EXPECT_EQ(alarm->problem, "");
  EXPECT_EQ(alarm->watched_ms, 60'000);
}

// Who keeps the alarms was away for a while: it came some time since it was last asked.
TEST(FirstAlarm, SilenceMakesTheBoundsWider) {
  const auto alarm =
      found({{at(0), at(0), 0, ""}, {at(25), at(24), {}, "timeout"}, {at(61), at(24), 1, ""}});
  ASSERT_TRUE(alarm && alarm->after_ms);
  EXPECT_EQ(alarm->after_ms->lower, 4'000);
  EXPECT_EQ(alarm->after_ms->upper, 41'000);
}

TEST(FirstAlarm, WhereNobodySaidItIsNotKnown) {
  EXPECT_EQ(found({{at(0), at(0), {}, "refused"}, {at(80), at(0), {}, "refused"}})->problem,
            "refused");
  EXPECT_EQ(found({{at(0), at(0), 0, ""}, {at(30), at(29), {}, "timeout"}, {at(80), at(79), 0, ""}})
                ->problem,
            "timeout");
  EXPECT_FALSE(found({}));  // nobody looked
}

}  // namespace
}  // namespace ernstfall
