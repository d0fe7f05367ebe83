// year: how often things happen to a cluster in a year, as assumed, stated or counted.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <string_view>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

enum class YearEvent : std::uint8_t {
  line_drops,
  line_outages,
  reboots,
  daemon_restarts,
  large_uploads,
  power_losses,
  crashes,
  hangs,
  isolations,
  node_losses,
  link_failures,
  disk_failures,
  service_crashes,
  service_hangs,
  restarts_without_standby,
};

struct YearEventEntry {
  YearEvent event;
  const char* key;  // below `year` in the cluster file
  double assumed;   // times a year
  const char* about;
};
std::span<const YearEventEntry> year_events();
const YearEventEntry& year_event(YearEvent event);

struct YearConfig {
  Nanos reaction = std::chrono::hours(2);
  Nanos repair = std::chrono::hours(2);
  std::map<YearEvent, double> times;  // only those that the owner states
};

// How often a node's journal shows an event.
struct JournalCount {
  YearEvent event = YearEvent::reboots;
  std::string node;
  int count = 0;
  double days = 0;  // that the journal reaches back
};

}  // namespace ernstfall
