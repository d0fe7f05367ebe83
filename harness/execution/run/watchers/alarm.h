// alarm: polls the alarm count once a second, so a report can say how long after the fault an alarm
// was raised.
#pragma once

#include <string>

#include "harness/foundation/history/history.h"
#include "harness/foundation/http/engine.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

constexpr Nanos kAskAlarmsMax = std::chrono::seconds(5);  // for one answer; scaled by the cluster

// Records kinds::kAlarms until it is stopped.
void watch_alarms(HttpEngine& http, const AlarmConfig& alarm, HistoryWriter& history,
                  SourceId source, Nanos period, Nanos longest, const std::stop_token& stop);

}  // namespace ernstfall
