// timeouts: adds up the settings that follow each other, as seen from the start of a fault.
#include "harness/execution/run/timing/timeouts.h"

#include <algorithm>

#include "embedded/run.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace timeouts {
namespace {

using Timeouts = std::vector<ClusterTimeout>;

constexpr const char* kPeerLost = "DRBD ping-int + ping-timeout";

void add(Timeouts& all, std::string name, Nanos after, bool resets = false) {
  const auto same = [&](const ClusterTimeout& one) {
    return one.name == name && one.after == after;
  };
  if (after > Nanos() && std::ranges::none_of(all, same))
    all.push_back({std::move(name), after, resets});
}

// `drbdsetup show` leaves defaults out; these are those of drbd.conf(5).
void add_drbd(Timeouts& all, const DrbdOptions& options) {
  const auto value = [&options](const char* name, int fallback) {
    const std::vector<std::string> values = options.values(name);
    return values.empty() ? fallback : parse_number<int>(values.front()).value_or(fallback);
  };
  constexpr Nanos kTenth = std::chrono::milliseconds(100);
  const Nanos timeout = kTenth * value("timeout", 60);
  add(all, kPeerLost, kTenth * (10 * value("ping-int", 10) + value("ping-timeout", 5)));
  add(all, "DRBD timeout", timeout);
  add(all, "DRBD timeout * ko-count", timeout * value("ko-count", 7));
  // A peer that has sent anything during one interval is pinged only after the next.
  const auto is_on = [](const std::string& quorum) { return quorum != "off"; };
  if (std::ranges::any_of(options.values("quorum"), is_on))
    add(all, "DRBD quorum lost: 2 * ping-int + ping-timeout",
        kTenth * (20 * value("ping-int", 10) + value("ping-timeout", 5)));
}

// A line that returns while the standby sleeps lets the demoted node take the volume again. No
// setting says how long the demotion takes, so the middle of that time stands for it.
void add_promoter(Timeouts& all, Nanos sleep) {
  Nanos lost = Nanos::max();
  for (const ClusterTimeout& one : all)
    if (one.name == kPeerLost) lost = std::min(lost, one.after);
  if (sleep == Nanos() || lost == Nanos::max()) return;
  add(all, "drbd-reactor between demotion and takeover", lost + sleep / 2);
  add(all, std::string(kPeerLost) + " + drbd-reactor sleep-before-promote", lost + sleep);
}

void add_said(Timeouts& all, const std::string& said) {
  std::map<std::string, Nanos> of;
  for (const std::string& line : split(said, '\n')) {
    const std::vector<std::string> words = words_of(line);
    if (words.size() != 2) continue;
    const std::string time = parse_number<int>(words[1]) ? words[1] + "s" : words[1];
    of[words[0]] = parse_duration(time).value_or(Nanos());
  }
  add(all, "HAProxy inter", of["inter"]);
  add(all, "HAProxy timeout server", of["server"]);
  add_promoter(all, of["promote"]);
  if (of["token"] == Nanos()) return;
  const Nanos split_off = of["token"] + of["consensus"];
  add(all, "Corosync knet_ping_timeout", of["knet_ping_timeout"]);
  add(all, "Corosync token", of["token"]);
  add(all, "Corosync token + consensus", split_off);
  add(all, "qdevice timeout", of["timeout"]);
  const auto after_split = [&](const char* key, const std::string& name, bool resets) {
    if (of[key] > Nanos())
      add(all, "Corosync token + consensus + " + name, split_off + of[key], resets);
  };
  after_split("sync_timeout", "sync_timeout", false);
  after_split("watchdog", "SBD_WATCHDOG_TIMEOUT", true);
  after_split("fencing", "stonith-watchdog-timeout", true);
}

}  // namespace
}  // namespace timeouts

std::vector<ClusterTimeout> cluster_timeouts(const PreflightResult& plan,
                                             const std::vector<std::string>& said) {
  using namespace timeouts;
  Timeouts all;
  for (const NodeFacts& node : plan.state.nodes)
    if (plan.state.replica(node.node) != nullptr) add_drbd(all, all_drbd_options(node));
  for (const std::string& of_node : said) add_said(all, of_node);
  if (!plan.kubernetes_nodes().empty()) {
    const KubernetesWaits waits = kubernetes_waits(plan.settings);
    add(all, "Kubernetes node-monitor-grace-period", waits.not_ready);
    add(all, "Kubernetes node-monitor-grace-period + toleration", waits.not_ready + waits.eviction);
  }
  std::ranges::stable_sort(all, {}, &ClusterTimeout::after);
  return all;
}

std::vector<ClusterTimeout> read_timeouts(const NodeSet& nodes, const PreflightResult& plan,
                                          const std::stop_token& stop) {
  const Deadline deadline = Deadline::after(nodes.cluster().scaled(std::chrono::seconds(20)));
  return cluster_timeouts(plan, in_parallel(nodes.cluster().nodes, [&](const Node& node) {
                            const auto said =
                                exec_script(*nodes.remote(node.name), embedded::timing_timeouts_sh,
                                            {}, deadline, stop);
                            return said && said->ok() ? said->out : std::string();
                          }));
}

}  // namespace ernstfall
