// series: chooses each next step, and waits for its aftermath.
#include "harness/execution/run/series.h"

#include <algorithm>
#include <array>

#include "harness/execution/run/phases.h"
#include "harness/execution/run/timing/timeouts.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace series {
namespace {

// Those that may hand the service over come last.
constexpr std::array kDaemons{"haproxy",
                              "second-ingress",
                              "keepalived",
                              "route-keeper",
                              "node-dns",
                              "flush-rules",
                              "flush-volume",
                              "flush-proxy",
                              "pod-mover",
                              "volume-label",
                              "k3s",
                              "k3s-agent",
                              "rke2-server",
                              "rke2-agent",
                              "k0scontroller",
                              "k0sworker",
                              "kubelet",
                              "linstor-controller",
                              "linstor-satellite",
                              "corosync-qnetd",
                              "corosync-qdevice",
                              "feed-watchdog",
                              "drbd-reactor",
                              "pacemaker",
                              "corosync"};

constexpr Nanos kResetMargin = std::chrono::seconds(5);
// Longer than a start that fails for want of the volume.
constexpr Nanos kOffVolumeMax = std::chrono::seconds(10);
constexpr Nanos kReturnsByItselfMax = std::chrono::minutes(2);  // scaled

bool runs_unit(const ClusterFacts& state, const std::string& node, const std::string& unit) {
  const NodeFacts* found = state.find(node);
  return found != nullptr && contains(fingerprint_lines(*found, "units"), unit + " running");
}

void add_daemons(std::vector<FaultStep>& steps, const FaultStep& on_node, const ClusterFacts& state,
                 const Cluster& cluster) {
  for (const char* daemon : kDaemons) {
    const std::string unit = std::string(daemon) + ".service";
    if (!runs_unit(state, on_node.on, unit)) continue;
    FaultStep& step = steps.emplace_back(on_node);
    step.params["unit"].text = unit;
    // The restart before it may have handed the service over, and this one is meant for who serves.
    const auto has_it_too = [&](const Node& node) {
      return !node.has_copy() || (!node.is_protected && runs_unit(state, node.name, unit));
    };
    if (step.on == state.primary() && std::ranges::all_of(cluster.nodes, has_it_too))
      step.on = "drbd-primary";
  }
}

class Series {
 public:
  Series(RunContext& run, std::stop_source& end) : run_(run), end_(end) {}

  void go() {
    const FaultStep& step = run_.scenario.faults.front();
    const std::size_t count =
        step.sweep ? static_cast<std::size_t>(step.tries) : run_.plan.faults.size();
    announce(count);
    for (std::size_t i = 0; i < count; ++i) {
      PlannedStep planned = run_.plan.faults[step.sweep ? 0 : i];
      Text why_not = take(std::move(planned), fmt::format("{} of {}", i + 1, count));
      if (why_not.empty() && step.sweep && !stop_.stop_requested())
        why_not = come_home(i + 1 == count);
      if (stop_.stop_requested()) return;
      if (why_not.empty()) continue;
      run_.event(kinds::kSeriesEnded, put_message("why", why_not, {}));
      return run_.progress.warn("no further step is tried: " + why_not.english());
    }
  }

 private:
  void announce(std::size_t count) {
    nlohmann::json listed = nlohmann::json::array();
    for (const ClusterTimeout& timeout : run_.plan.timeouts)
      listed.push_back({{"name", timeout.name}, {"ms", to_ms(timeout.after.count())}});
    run_.event(kinds::kSeries, {{"steps", count}, {"timeouts", listed}});
    for (const auto& [step, why] : run_.plan.refused_steps) {
      run_.progress.note("left out: " + why);
      run_.injector->skipped(run_.next_fault_id++, step.fault, step.on, why);
    }
  }

  // Returns why the series must end here; empty if it may go on.
  Text take(PlannedStep planned, const std::string& number) {
    FaultStep& step = planned.step;
    nlohmann::json fields{{"step", run_.next_step.load()}};
    if (step.sweep) {
      step.hold = next_length(step, run_.plan.timeouts, tried_, run_.options.seed);
      fields["length_ns"] = step.hold.count();
    }
    if (step.params.contains("unit")) fields["unit"] = step.params.at("unit").text;
    run_.event(kinds::kSeriesStep, fields);
    run_.progress.note("step " + number);
    planned.planned_for.clear();
    run_step(run_, planned, {}, end_);
    if (stop_.stop_requested()) return {};
    const Text trouble = wait_for_aftermath();
    if (stop_.stop_requested()) return {};
    const std::vector<std::string> reset = nodes_reset(planned);
    tried_.push_back({step.hold, !reset.empty()});
    if (!reset.empty()) run_.progress.warn("reset: " + join(reset, ", "));
    // One outage is proof enough.
    if (run_.scenario.expect.undisturbed && contains(reset, home_))
      return {Msg::rec_series_server_reset, {home_}};
    const Text off = stays_off_volume();
    return off.empty() ? trouble : off;
  }

  Text stays_off_volume() const {
    if (off_volume_now(run_.nodes, stop_).empty() ||
        !sleep_until(Deadline::after(kOffVolumeMax), stop_))
      return {};
    return off_volume_now(run_.nodes, stop_);
  }

  // Every try is meant for the same roles. After the last one, the run's own failback follows.
  Text come_home(bool is_last) {
    if (is_home() || is_last) return {};
    if (!run_.owes_failback || run_.scenario.expect.undisturbed || stop_.stop_requested())
      return {Msg::rec_series_moved, {home_}};
    // Steps that have failed halfway are still owed, wherever the Primary is now.
    if (!fail_back(run_)) run_.runbook_failed = run_.runbook_begun = true;
    if (run_.runbook_failed || !plan_failback(run_) || has_moved(run_) || !is_stable_anew())
      return {Msg::rec_series_no_failback, {home_}};
    run_.traffic->resume_canary();
    return {};
  }

  Text wait_for_aftermath() {
    Nanos quiet = run_.scenario.stable;
    for (const ClusterTimeout& timeout : run_.plan.timeouts)
      if (timeout.resets) quiet = std::max(quiet, timeout.after + kResetMargin);
    run_.phase("aftermath", fmt::format("watching for {}, then until the cluster is whole",
                                        format_duration(quiet)));
    sleep_until(Deadline::after(quiet), stop_);
    const Nanos patience = run_.cluster.scaled(run_.scenario.settle_max);
    const Redundancy copies =
        wait_until_redundant(run_.nodes, {.patience = patience, .say = run_.say}, stop_);
    if (!copies.trouble.empty()) return {Msg::rec_redundancy_late, {inner(copies.trouble)}};
    // The repair steps must not wait for longer than after any other fault.
    return run_.wait_until_stable(Deadline::after(std::min(patience, run_.care->grace())), stop_)
               ? Text()
               : Text(Msg::rec_not_stable_again);
  }

  std::vector<std::string> nodes_reset(const PlannedStep& planned) {
    const std::map<std::string, std::string> before = run_.boots;
    note_boots(run_, stop_);
    std::vector<std::string> reset;
    for (const auto& [node, boot] : run_.boots) {
      const FaultPlan* plan = find_by(planned.plans, &FaultPlan::node, node);
      if (before.contains(node) && before.at(node) != boot &&
          (plan == nullptr || !loses_memory(plan->node_fate)))
        reset.push_back(node);
    }
    return reset;
  }

  // Right after a quick failback, the probes still show the service as it was before.
  bool is_stable_anew() const {
    return sleep_until(Deadline::after(run_.scenario.stable), stop_) &&
           run_.wait_until_stable(run_.within(kReturnsByItselfMax), stop_);
  }

  bool is_home() const {
    if (home_.empty()) return true;
    const bool stays_away = run_.cluster.runbook && run_.cluster.runbook->restore_after_takeover;
    const Deadline deadline = run_.within(stays_away ? Nanos() : kReturnsByItselfMax);
    if (!has_moved(run_)) return true;
    while (has_moved(run_))
      if (deadline.expired() || !sleep_until(Deadline::after(std::chrono::seconds(1)), stop_))
        return false;
    return run_.wait_until_stable(run_.within(kReturnsByItselfMax), stop_);
  }

  RunContext& run_;
  std::stop_source& end_;
  const std::stop_token stop_ = end_.get_token();
  const std::string home_ = run_.plan.state.primary();
  std::vector<SweepTry> tried_;
};

}  // namespace
}  // namespace series

std::vector<FaultStep> single_steps(const FaultStep& step, const ClusterFacts& state,
                                    const Cluster& cluster) {
  const auto selector = parse_selector(step.on, cluster);
  if (step.for_each == ForEach::none || !selector) return {step};
  std::vector<std::string> nodes = selector->candidates;
  const std::string primary = state.primary();
  std::stable_partition(nodes.begin(), nodes.end(),
                        [&](const std::string& node) { return node != primary; });
  std::vector<FaultStep> steps;
  for (const std::string& node : nodes) {
    FaultStep one = step;
    one.on = node;
    if (step.for_each == ForEach::daemon)
      series::add_daemons(steps, one, state, cluster);
    else
      steps.push_back(std::move(one));
  }
  return steps;
}

void run_series(RunContext& run, std::stop_source& end) {
  series::Series(run, end).go();
}

void note_boots(RunContext& run, const std::stop_token& stop) {
  const Deadline deadline = run.within(run.scenario.node_back_max);
  const auto ids = in_parallel(run.cluster.nodes, [&](const Node& node) {
    Result<std::string> id = run.executor.boot_id(node.name, deadline, stop);
    while (!id && !deadline.expired() &&
           sleep_until(Deadline::after(std::chrono::seconds(1)), stop))
      id = run.executor.boot_id(node.name, deadline, stop);
    return id.value_or("");
  });
  run.boots.clear();
  for (std::size_t i = 0; i < ids.size(); ++i)
    if (!ids[i].empty()) run.boots[run.cluster.nodes[i].name] = ids[i];
  run.event(kinds::kBoots, run.boots);
}

}  // namespace ernstfall
