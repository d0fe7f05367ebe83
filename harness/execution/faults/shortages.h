// shortages: the faults that use up one resource. Their catalogue entries and `limits` share these names.
#pragma once

#include <string_view>

namespace ernstfall {

struct ShortageFault {
  std::string_view name;
  std::string_view level;  // the parameter that says how much
};

inline constexpr ShortageFault kSpaceShortage{.name = "disk.fill", .level = "leave"};
inline constexpr ShortageFault kDiskSpeedShortage{.name = "disk.slow", .level = "by"};
inline constexpr ShortageFault kBandwidthShortage{.name = "net.throttle", .level = "rate"};
inline constexpr ShortageFault kProcessorShortage{.name = "resource.cpu", .level = "workers"};
inline constexpr ShortageFault kMemoryShortage{.name = "resource.memory", .level = "to"};

}  // namespace ernstfall
