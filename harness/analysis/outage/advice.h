// advice: the one decision of what to do in an outage, as a pure function of the cluster's state.
// docs/how-to/outage.md has the cases as a table.
//
// The advice goes one step at a time: whoever follows it asks again. So every state that a command
// can leave behind, also by failing, needs advice of its own.
#pragma once

#include <string_view>

#include "harness/analysis/outage/state.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall::outage {

enum class Case : std::uint8_t {
  healthy,
  degraded,
  split_brain,
  changing,
  entry_down,
  no_copy,
  drbd_down,
  disconnected,
  suspended,
  no_quorum,
  no_primary,
  failover,
  forced_promotion,
  network,
  not_mounted,
  read_only,
  full,
  kubelet_stopped,
  service_stopped,
  pod_not_ready,
  pods_stranded,
  wrong_backend,
  maintenance,
  certificate_expired,
  out_of_sight,
  new_address,
  held_open,
  service_dies,
  unexplained
};
inline constexpr std::size_t kCases = static_cast<std::size_t>(Case::unexplained) + 1;
constexpr auto enum_names(Case) {
  return std::array{"healthy",          "degraded",      "split-brain",
                    "changing",         "entry-down",    "no-copy",
                    "drbd-down",        "disconnected",  "suspended",
                    "no-quorum",        "no-primary",    "failover",
                    "forced-promotion", "network",       "not-mounted",
                    "read-only",        "full",          "kubelet-stopped",
                    "service-stopped",  "pod-not-ready", "pods-stranded",
                    "wrong-backend",    "maintenance",   "certificate-expired",
                    "out-of-sight",     "new-address",   "held-open",
                    "service-dies",     "unexplained"};
}
static_assert(enum_names(Case{}).size() == kCases);

// From the best to the worst. `only_if`: a person has to do or make sure of something first.
enum class Promotion : std::uint8_t { not_needed, safe, only_if, unsafe, split_brain };
constexpr auto enum_names(Promotion) {
  return std::array{"not-needed", "safe", "only-if", "unsafe", "split-brain"};
}

// commands.cpp says how each is done. A person has to find out how to do the first four.
enum class Act : std::uint8_t {
  reach_node,
  repair_link,
  free_space,
  close_device,
  start_node,
  switch_off,
  show_drbd,
  bring_up,
  restart_drbd,
  attach,
  use_new_disk,
  connect,
  disconnect,
  discard,
  resume,
  end_boot_wait,
  outdate,
  force,
  drop_quorum,
  restore_quorum,
  release,
  serve,
  open_for_reading,
  close_after_reading,
  remount,
  repair_volume,
  start_kubelet,
  start_parts,
  show_pods,
  replace_pods,
  send_users,
  show_log,
  move_aside,
  restart_service
};
inline constexpr std::size_t kActs = static_cast<std::size_t>(Act::restart_service) + 1;
constexpr auto enum_names(Act) {
  return std::array{"reach-node",   "repair-link",    "free-space",       "close-device",
                    "start-node",   "switch-off",     "show-drbd",        "bring-up",
                    "restart-drbd", "attach",         "use-new-disk",     "connect",
                    "disconnect",   "discard",        "resume",           "end-boot-wait",
                    "outdate",      "force",          "drop-quorum",      "restore-quorum",
                    "release",      "serve",          "open-for-reading", "close-after-reading",
                    "remount",      "repair-volume",  "start-kubelet",    "start-parts",
                    "show-pods",    "replace-pods",   "send-users",       "show-log",
                    "move-aside",   "restart-service"};
}
static_assert(enum_names(Act{}).size() == kActs);

struct Action {
  Act act;
  std::string node;
  std::string other = {};  // the peer, or the name of the pods

  bool operator==(const Action&) const = default;
};

struct Option {
  Text title;
  std::vector<Action> actions = {};
  Text may_lose = {};                              // empty: it loses nothing that was flushed
  std::optional<std::int64_t> loses_after_s = {};  // if only later writes are at risk
};

enum class Served : std::uint8_t { unknown, no, yes };

struct Advice {
  Case which = Case::healthy;
  Served users = Served::unknown;
  Promotion promotion = Promotion::not_needed;
  std::string candidate;  // for a promotion
  std::vector<Text> reasons;
  std::vector<Option> options;  // the most harmless first
};

Advice advise(const State& state);

}  // namespace ernstfall::outage
