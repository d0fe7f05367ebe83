// settings: settings as a run recorded them, in the units that the formulas need.
#pragma once

#include "harness/analysis/run/recovery/steps.h"

namespace ernstfall {

// One setting in the unit that its formula needs.
struct SettingValue {
  double value = 0;  // ms, or KiB/s
  Prediction::Input input;
  bool is_default = false;
};
// A DRBD setting in ms or KiB/s; the maximum over nodes and connections.
SettingValue drbd_setting(const Environment& settings, const Cluster& cluster,
                          std::string_view name);
// Which setting bounds the speed of a resync: without a plan ahead it is a fixed one.
std::string_view resync_speed_setting(const Environment& settings, const Cluster& cluster);
// "ping-int 10 s (default)"; and "DRBD: " with several of them.
Text drbd_setting_text(const RecoveryInput& run, std::string_view name);
Text drbd_governs(const RecoveryInput& run, std::initializer_list<std::string_view> names);

// In ms: until Kubernetes calls a silent node NotReady, and from then until it evicts its pods.
SettingValue node_grace(const Environment& settings,
                        const std::map<std::string, std::string>& versions);
SettingValue pod_toleration(const Environment& settings);
// On any node, judging by recorded versions of K3s or another Kubernetes distribution.
bool runs_kubernetes(const RunFacts& facts);
// "1min 30s", "100ms", "infinity" as systemd prints spans.
std::optional<double> systemd_span_ms(std::string_view text);

}  // namespace ernstfall
