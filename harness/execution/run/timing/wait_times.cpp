// wait_times: from the kernel's writeback settings, and from what is set up to take over.
#include "harness/execution/run/timing/wait_times.h"

#include <algorithm>

#include "harness/foundation/core/units.h"
#include "harness/foundation/drbd/managers.h"

namespace ernstfall {
namespace patience {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Nanos kCacheMargin = seconds(5);
// Laptop mode and the like keep writes for hours; the report then calls the loss a lower bound.
constexpr Nanos kCacheMax = std::chrono::minutes(10);
// To notice, fence and promote.
constexpr Nanos kManagerNeeds = seconds(60);
// A service that is about to recover by itself would only be set back by a repair.
constexpr Nanos kRepairAfterLeast = seconds(30);

// The largest number that follows `name` in `text`.
std::optional<int> number_after(const std::string& text, std::string_view name) {
  std::optional<int> largest;
  for (std::size_t at = text.find(name); at != text.npos; at = text.find(name, at + 1)) {
    const std::size_t begin = text.find_first_not_of(":= ", at + name.size());
    if (begin == text.npos) break;
    largest = std::max(largest, parse_number<int>(text.substr(
                                    begin, text.find_first_not_of("0123456789", begin) - begin)));
  }
  return largest;
}

std::string manager_in(const ClusterFacts& state, const Cluster& cluster) {
  for (const NodeFacts& node : state.nodes) {
    if (!cluster.runs_drbd(node.node)) continue;
    for (const std::string& line : fingerprint_lines(node, "units"))
      for (const DrbdManager& manager : kDrbdManagers)
        if (line.starts_with(fmt::format("{} ", manager.unit))) return std::string(manager.name);
  }
  return {};
}

Nanos well_past(Nanos expected) {
  return expected + expected / 4;
}

}  // namespace
}  // namespace patience

// The defaults are those of Kubernetes 1.32.
KubernetesWaits kubernetes_waits(const std::map<std::string, std::string>& settings) {
  using std::chrono::seconds;
  const auto flag = [&settings](std::string_view name, Nanos fallback) {
    for (const auto& [key, value] : settings)
      if (key.starts_with("kubernetes: ") && key.ends_with(name))
        return parse_duration(parse_number<int>(value) ? value + "s" : value).value_or(fallback);
    return fallback;
  };
  return {flag("node-monitor-grace-period", seconds(50)),
          flag("default-unreachable-toleration-seconds", seconds(300))};
}

// A page expires, waits for the flusher's next round, and then for the journal's next commit.
Nanos page_cache_time(const std::string& settings) {
  using namespace patience;
  const Nanos kept =
      milliseconds(10) * number_after(settings, "dirty_expire_centisecs").value_or(3000) +
      milliseconds(10) * number_after(settings, "dirty_writeback_centisecs").value_or(500) +
      seconds(std::max(5, number_after(settings, ",commit").value_or(0)));
  return std::min(kept + kCacheMargin, kCacheMax);
}

Nanos page_cache_time(const PreflightResult& plan) {
  std::set<std::string> names{plan.state.primary()};
  for (const PlannedStep& step : plan.faults)
    for (const FaultPlan& fault : step.plans) names.insert(fault.node);
  Nanos longest{};
  for (const NodeFacts& node : plan.state.nodes)
    if (names.contains(node.node))
      longest = std::max(longest, page_cache_time(join(with_more(fingerprint_lines(node, "sysctls"),
                                                                 fingerprint_lines(node, "mounts")),
                                                       "\n")));
  return longest;
}

Nanos time_to_decide_survival(const Scenario& scenario, const Survival& survival) {
  if (!survival.is_expected || !scenario.expect.rto_max) return {};
  Nanos slowest_answer = std::chrono::seconds(2);
  for (const ProbeSpec& probe : scenario.probes)
    slowest_answer = std::max(slowest_answer, probe.timeout);
  return *scenario.expect.rto_max + scenario.stable + slowest_answer;
}

RepairWaits repair_waits(const Scenario& scenario, const Cluster& cluster) {
  const Nanos usual = cluster.repair_after();
  const bool is_set = cluster.runbook && cluster.runbook->repair_after;
  // A node that has just booted is still starting its services, and a series has many verdicts.
  const bool boots = std::ranges::any_of(scenario.faults, [](const FaultStep& step) {
    const FaultType* const type = find_fault(step.fault);
    return type != nullptr && loses_memory(type->node_fate);
  });
  if (is_set || scenario.soak || scenario.is_series()) return {usual, usual};
  const Nanos least = boots ? usual : cluster.scaled(patience::kRepairAfterLeast);
  const AcceptedOutcome* const accepted = cluster.find_accepted(scenario.name);
  const std::optional<Nanos> accepted_max = accepted != nullptr ? accepted->rto_max : std::nullopt;
  const Nanos later =
      std::clamp(std::max(scenario.expect.rto_max, accepted_max).value_or(usual), least, usual);
  if (!scenario.expect.back_after_max) return {later, later};
  return {std::max(*scenario.expect.back_after_max, boots || accepted_max ? later : Nanos()),
          later};
}

std::optional<Nanos> outage_budget(const Cluster& cluster, std::optional<Nanos> outage_left) {
  const std::optional<Nanos> allowed = cluster.guards.outage_max;
  return allowed && outage_left ? std::min(allowed, outage_left) : allowed ? allowed : outage_left;
}

FailoverWait failover_wait(const PreflightResult& plan, const Cluster& cluster,
                           std::optional<Nanos> outage_left) {
  FailoverWait wait;
  wait.at_most = outage_budget(cluster, outage_left);
  const KubernetesWaits waits = kubernetes_waits(plan.settings);
  const Nanos pod_moves = cluster.serves_from_pods() ? waits.not_ready + waits.eviction : Nanos();
  const Nanos starts = cluster.scaled(kServedAfterRunbookMax);
  wait.after_promotion = pod_moves + starts;
  // A pod cannot follow a volume that nothing promotes and mounts.
  const bool pod_brings_volume = !cluster.drbd || cluster.drbd->mount.empty();
  wait.by = patience::manager_in(plan.state, cluster);
  if (cluster.takeover_after) {
    wait.by = *cluster.takeover_after > Nanos() ? "what `takeover_after` names" : "";
    wait.overdue_after = patience::well_past(*cluster.takeover_after);
  } else if (cluster.serves_from_pods() && pod_brings_volume) {
    wait.by = "Kubernetes";
    wait.overdue_after = patience::well_past(pod_moves) + starts;
  } else if (!wait.by.empty()) {
    wait.overdue_after = patience::well_past(cluster.scaled(patience::kManagerNeeds));
  }
  return wait;
}

}  // namespace ernstfall
