// names: the words for states, cases, verdicts and actions in `check --json`.
#include <array>

#include "harness/analysis/outage/advice.h"

namespace ernstfall::outage {

std::string_view name_of(Presence presence) {
  constexpr std::array kNames{"off", "silent", "unread", "drbd-down", "drbd-up"};
  return kNames.at(static_cast<std::size_t>(presence));
}

std::string_view name_of(Disk disk) {
  constexpr std::array kNames{"unknown",  "diskless",   "inconsistent",
                              "outdated", "consistent", "up-to-date"};
  return kNames.at(static_cast<std::size_t>(disk));
}

std::string_view name_of(Connection connection) {
  constexpr std::array kNames{"stand-alone", "connecting", "connected"};
  return kNames.at(static_cast<std::size_t>(connection));
}

std::string_view name_of(Volume volume) {
  constexpr std::array kNames{"unknown", "unmounted", "failed", "read-only", "full", "writable"};
  return kNames.at(static_cast<std::size_t>(volume));
}

std::string_view name_of(Service service) {
  constexpr std::array kNames{"unknown", "stopped", "starting", "running"};
  return kNames.at(static_cast<std::size_t>(service));
}

std::string_view name_of(Kubelet kubelet) {
  constexpr std::array kNames{"fine", "stopped", "not-ready", "disk-pressure"};
  return kNames.at(static_cast<std::size_t>(kubelet));
}

std::string_view name_of(Case which) {
  constexpr std::array kNames{"healthy",          "degraded",      "split-brain",
                              "changing",         "entry-down",    "no-copy",
                              "drbd-down",        "disconnected",  "suspended",
                              "no-quorum",        "no-primary",    "failover",
                              "forced-promotion", "network",       "not-mounted",
                              "read-only",        "full",          "kubelet-stopped",
                              "service-stopped",  "pod-not-ready", "pods-stranded",
                              "wrong-backend",    "maintenance",   "certificate-expired",
                              "unexplained"};
  static_assert(kNames.size() == kCases);
  return kNames.at(static_cast<std::size_t>(which));
}

std::string_view name_of(Promotion promotion) {
  constexpr std::array kNames{"not-needed", "safe", "only-if", "unsafe", "split-brain"};
  return kNames.at(static_cast<std::size_t>(promotion));
}

std::string_view name_of(Act act) {
  constexpr std::array kNames{"reach-node",
                              "repair-link",
                              "free-space",
                              "start-node",
                              "switch-off",
                              "show-drbd",
                              "bring-up",
                              "restart-drbd",
                              "attach",
                              "use-new-disk",
                              "connect",
                              "disconnect",
                              "discard",
                              "resume",
                              "end-boot-wait",
                              "outdate",
                              "force",
                              "drop-quorum",
                              "restore-quorum",
                              "release",
                              "serve",
                              "open-for-reading",
                              "close-after-reading",
                              "remount",
                              "repair-volume",
                              "start-kubelet",
                              "start-parts",
                              "show-pods",
                              "replace-pods",
                              "send-users",
                              "restart-service"};
  static_assert(kNames.size() == kActs);
  return kNames.at(static_cast<std::size_t>(act));
}

}  // namespace ernstfall::outage
