// window: a span of the week in which runs may begin: "Sat,Sun 22:00-06:00".
#pragma once

#include <array>
#include <ctime>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

struct Window {
  std::array<bool, 7> days{};  // start days; 0 is Sunday, as in std::tm
  int begin_minute = 0;        // of the day
  int end_minute = 0;          // exclusive; at or before begin: on the next day
};

// "02:00-05:00", "Mon-Fri 01:00-04:00", "Sat,Sun 22:00-06:00". Errc::usage.
Result<Window> parse_window(const std::string& text);
bool contains(const Window& window, const std::tm& local);

// The end of the unbroken allowed period from `now`, at most two weeks ahead; `now` if not allowed.
// Windows may be adjacent.
std::time_t open_until(const std::vector<Window>& windows, std::time_t now);

}  // namespace ernstfall
