// line_queue_test: delay, rate, buffer and loss of a line, in simulated time.
#include "lab/lines/line_queue.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

using std::chrono::milliseconds;

int frames_arrived(LineQueue& lane, Nanos now) {
  int count = 0;
  while (lane.receive(now)) ++count;
  return count;
}

// At 8 Mbit/s, 1000 bytes take a millisecond.
TEST(LineQueue, FramesArriveInOrderAfterSendingTimeAndDelay) {
  LineQueue lane({milliseconds(12), 8e6, 0}, 1);
  lane.send(std::string(1000, 'a'), milliseconds(100));
  lane.send(std::string(2000, 'b'), milliseconds(100));
  EXPECT_FALSE(lane.receive(milliseconds(113) - Nanos(1)));
  EXPECT_EQ(lane.receive(milliseconds(113)), std::string(1000, 'a'));
  EXPECT_FALSE(lane.receive(milliseconds(115) - Nanos(1)));
  EXPECT_EQ(lane.receive(milliseconds(115)), std::string(2000, 'b'));
  EXPECT_TRUE(lane.empty());
}

TEST(LineQueue, OverloadIsDroppedOnceTheBufferIsFull) {
  LineQueue lane({Nanos(), 8e6, 0}, 1);
  for (int i = 0; i < 3000; ++i) lane.send(std::string(1000, 'x'), milliseconds(i / 3));
  EXPECT_EQ(frames_arrived(lane, milliseconds(1000)), 1000);
  EXPECT_EQ(frames_arrived(lane, milliseconds(9000)), 50);
}

TEST(LineQueue, LosesTheStatedShare) {
  LineQueue lane({Nanos(), 8e6, 5}, 1);
  for (int i = 0; i < 20'000; ++i) lane.send("x", milliseconds(i));
  EXPECT_NEAR(frames_arrived(lane, milliseconds(20'000)), 19'000, 150);
}

}  // namespace
}  // namespace ernstfall
