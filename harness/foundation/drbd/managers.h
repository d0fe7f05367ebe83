// managers: the programs that promote DRBD by themselves, and their systemd units.
#pragma once

#include <array>
#include <string_view>

namespace ernstfall {

struct DrbdManager {
  std::string_view name;
  std::string_view unit;
};
inline constexpr std::array kDrbdManagers{DrbdManager{"Pacemaker", "pacemaker.service"},
                                          DrbdManager{"drbd-reactor", "drbd-reactor.service"}};
// These promote only through their owner's scripts, which nobody can read for certain.
inline constexpr std::array<std::string_view, 4> kScriptedFailovers{
    "keepalived.service", "heartbeat.service", "ucarp.service", "monit.service"};

}  // namespace ernstfall
