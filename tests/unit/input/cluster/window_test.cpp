// window_test: hours and days in which runs may begin.
#include "harness/input/cluster/window.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

std::tm at(int day, int hour, int minute) {  // 0 is Sunday
  std::tm local{};
  local.tm_wday = day;
  local.tm_hour = hour;
  local.tm_min = minute;
  return local;
}

TEST(Window, WithoutDaysIsEveryDay) {
  const Window window = *parse_window("02:00-05:00");
  EXPECT_TRUE(contains(window, at(3, 2, 0)));
  EXPECT_TRUE(contains(window, at(0, 4, 59)));
  EXPECT_FALSE(contains(window, at(3, 5, 0)));
  EXPECT_FALSE(contains(window, at(3, 1, 59)));
}

TEST(Window, OverMidnightBelongsToTheDayOfItsBegin) {
  const Window window = *parse_window("Sat 22:00-06:00");
  EXPECT_TRUE(contains(window, at(6, 23, 0)));
  EXPECT_TRUE(contains(window, at(0, 5, 59)));
  EXPECT_FALSE(contains(window, at(6, 5, 0)));
  EXPECT_FALSE(contains(window, at(0, 23, 0)));
}

TEST(Window, DaysAreRangesAndLists) {
  const Window window = *parse_window("Fri-Mon,Wed 01:00-02:00");
  for (const int day : {5, 6, 0, 1, 3}) EXPECT_TRUE(contains(window, at(day, 1, 30))) << day;
  for (const int day : {2, 4}) EXPECT_FALSE(contains(window, at(day, 1, 30))) << day;
}

std::time_t on_the_23rd(int hour, int minute) {  // November 2026, a Monday; local time
  std::tm local{};
  local.tm_year = 126;
  local.tm_mon = 10;
  local.tm_mday = 23;
  local.tm_hour = hour;
  local.tm_min = minute;
  local.tm_isdst = -1;
  return std::mktime(&local);
}

TEST(Window, OpenUntilItsEnd) {
  const Window night = *parse_window("Mon 22:00-06:00");
  EXPECT_EQ(open_until({night}, on_the_23rd(23, 30)), on_the_23rd(30, 0));
  EXPECT_EQ(open_until({night}, on_the_23rd(24 + 5, 59)), on_the_23rd(30, 0));
  EXPECT_EQ(open_until({night}, on_the_23rd(21, 59)), on_the_23rd(21, 59)) << "not open at all";
}

TEST(Window, AdjacentWindowsJoin) {
  const std::vector<Window> windows{*parse_window("Tue 00:00-03:00"), *parse_window("22:00-00:00")};
  EXPECT_EQ(open_until(windows, on_the_23rd(23, 0)), on_the_23rd(27, 0));
  const Window always = *parse_window("00:00-00:00");
  EXPECT_GE(open_until({always}, on_the_23rd(1, 0)) - on_the_23rd(1, 0), 13 * 24 * 3600);
}

TEST(Window, WhatCannotBeReadIsAnError) {
  for (const char* text : {"", "always", "02:00", "2:00-3:00", "25:00-26:00", "Sam 01:00-02:00",
                           "Mon Tue 01:00-02:00", "01:00-02:00x"})
    EXPECT_FALSE(parse_window(text)) << text;
}

}  // namespace
}  // namespace ernstfall
