// year_key: the key `year` of the cluster file, and the frequencies that are assumed without it.
#include <array>

#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {
namespace {

constexpr double kMostTimesAYear = 100'000;

// In the order of YearEvent. These are guesses for rented servers and a home line, not statistics.
constexpr std::array<YearEventEntry, 15> kYearEvents{{
    {YearEvent::line_drops, "line_drops", 100, "the standby's link drops for seconds"},
    {YearEvent::line_outages, "line_outages", 6, "it is down for minutes or longer"},
    {YearEvent::reboots, "reboots", 12, "each node reboots in good order"},
    {YearEvent::daemon_restarts, "daemon_restarts", 4, "each cluster daemon is restarted"},
    {YearEvent::large_uploads, "large_uploads", 100, "somebody uploads a large file"},
    {YearEvent::power_losses, "power_losses", 1, "the node that serves goes off and stays off"},
    {YearEvent::crashes, "crashes", 1, "each node with data crashes and starts again"},
    {YearEvent::hangs, "hangs", 0.5, "the node that serves hangs"},
    {YearEvent::isolations, "isolations", 1, "it is cut off from everyone"},
    {YearEvent::node_losses, "node_losses", 1, "each ingress or control node is lost"},
    {YearEvent::link_failures, "link_failures", 0.5, "each link between two nodes fails"},
    {YearEvent::disk_failures, "disk_failures", 0.05, "each disk below DRBD fails"},
    {YearEvent::service_crashes, "service_crashes", 4, "the service dies"},
    {YearEvent::service_hangs, "service_hangs", 1, "the service hangs"},
    {YearEvent::restarts_without_standby, "restarts_without_standby", 0.2,
     "the control node restarts while the standby is away"},
}};

void year_keys(yaml::Keys& keys, YearConfig& year) {
  keys.duration("reaction", year.reaction, Nanos(0),
                "from an outage until a person acts, on average over day and night");
  keys.duration("repair", year.repair, Nanos(0),
                "from then until a failed machine, disk or link works again; a runbook saves this");
  for (const YearEventEntry& entry : kYearEvents) {
    double times = year.times.contains(entry.event) ? year.times.at(entry.event) : -1;
    keys.number(entry.key, times, 0, kMostTimesAYear,
                {fmt::format("times a year that {}", entry.about).c_str(),
                 fmt::format("`{:g}`", entry.assumed)});
    if (times >= 0) year.times[entry.event] = times;
  }
}

}  // namespace

std::span<const YearEventEntry> year_events() {
  return kYearEvents;
}

const YearEventEntry& year_event(YearEvent event) {
  return kYearEvents.at(static_cast<std::size_t>(event));
}

void year_key(yaml::Keys& keys, std::optional<YearConfig>& year) {
  keys.mapping(
      "year", year, year_keys,
      {"how often things happen, for the minutes a year of `assess` and `plan`", "see below"});
}

}  // namespace ernstfall
