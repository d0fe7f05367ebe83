// preflight: plans the faults, and refuses to start on a sick cluster.
#include "harness/execution/run/preflight.h"

#include <algorithm>

#include "harness/execution/facts/read_facts.h"
#include "harness/execution/run/guards/bad_moment.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/guards/in_progress.h"
#include "harness/execution/run/protection/protection.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/execution/run/run_folder.h"
#include "harness/execution/run/series.h"
#include "harness/execution/run/state/footprint.h"
#include "harness/execution/run/state/targets.h"
#include "harness/execution/run/timing/recovery_settings.h"
#include "harness/execution/run/timing/timeouts.h"
#include "harness/execution/run/traffic/traffic.h"
#include "harness/execution/suite/timetable.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/drbd/version.h"

namespace ernstfall {
namespace {

constexpr std::uintmax_t kMinFreeBytes = 256ULL << 20U;

Status check_free_space(const std::filesystem::path& runs_root) {
  ERNSTFALL_CHECK(make_directories(runs_root));
  std::error_code ec;
  const auto space = std::filesystem::space(runs_root, ec);
  if (ec)
    return fail_at(Errc::io, runs_root.string(), "cannot ask for free space: {}", ec.message());
  if (space.available < kMinFreeBytes)
    return fail_at(Errc::io, runs_root.string(), "only {} free; a run needs {}",
                   format_bytes(space.available), format_bytes(kMinFreeBytes));
  return {};
}

// While starting, Kubernetes changes kernel settings, rules and mounts, which would later look like
// a fault's changes. Empty: none is starting.
std::string starting_kubernetes(const NodeFacts& node) {
  for (const std::string& line : fingerprint_lines(node, "units"))
    if (line.ends_with(kStartingUnit) && starts_with_any(line, {"k3s", "rke2", "k0s", "kubelet"}))
      return line.substr(0, line.find(' '));
  return {};
}

// Empty: it answers, if only that this key may not ask.
std::string silent_api(const NodeFacts& node) {
  const std::string said = node.word("kubernetes").value_or("");
  if (!said.starts_with(kSilentApi) || said.find("orbidden") != std::string::npos) return {};
  return std::string(trim(said.substr(kSilentApi.size())));
}

bool awaits_order(const std::string& units) {
  return units.find(kFlushUnit) != std::string::npos;
}

Status check_health(const ClusterFacts& state, const Cluster& cluster) {
  for (const NodeFacts& node : state.nodes)
    if (const std::string owner = node.word("lock").value_or(""); !owner.empty())
      return tl::unexpected(run_from_elsewhere(cluster.name, owner));
  std::string trouble;
  const std::string by_heal =
      " (ernstfall heal --cluster " + shell_quote_word(cluster.source.string()) + ")";
  for (const auto& [node, why] : state.unreachable()) trouble += "\n  " + node + ": " + why;
  for (const char* section : {"marks", "canaries"})
    for (const NodeFacts& node : state.nodes)
      if (const std::string left = node.word(section).value_or(""); !left.empty())
        trouble += "\n  " + node.node + ": left by an earlier run: " + left + by_heal;
  for (const NodeFacts& node : state.nodes)
    if (node.text("units").map(awaits_order) == true)
      trouble += fmt::format(
          "\n  {}: an earlier run's order to cut a node's power may still arrive; wait for up to "
          "{}, or if it cannot: ernstfall heal RUN --accept REASON",
          node.node, format_roughly(kLateOrderMax));
  for (const NodeFacts& node : state.nodes)
    if (const std::string unit = starting_kubernetes(node); !unit.empty())
      trouble += "\n  " + node.node + ": Kubernetes is still starting (" + unit + ")";
    else if (const std::string how = silent_api(node); !how.empty())
      trouble += fmt::format("\n  {}: the Kubernetes API does not answer{}", node.node,
                             how.starts_with(':') ? how : " " + how + kIfOnlySlow);
  if (trouble.empty())
    if (const std::string why = redundancy_trouble(state, cluster); !why.empty())
      trouble += "\n  not every replica is up to date: " + why;
  if (trouble.empty()) return {};
  return fail(Errc::unreachable, "the cluster is not fit for a test now:{}", trouble);
}

// A rehearsal that cannot begin for lack of a replica has its answer already.
std::string unfit_standbys(const NodeSet& nodes, const Scenario& scenario,
                           const std::stop_token& stop) {
  std::string lines;
  for (const FaultStep& step : scenario.faults)
    if (rehearses(step))
      if (const auto planned = plan_step(nodes, step, 0, stop); !planned)
        lines += fmt::format("\n  {} may not be able to take over now: {}", step.on,
                             planned.error().what);
  return lines;
}

// What aims at "the Primary" must not hit the node that was the Primary when the cluster file was written.
Status check_primary(const ClusterFacts& state, const Scenario& scenario, const Cluster& cluster) {
  if (scenario.primary.empty()) return {};
  for (const std::string& name : state.primaries())
    if (name != scenario.primary)
      return fail_at(Errc::unreachable, cluster.source.string(),
                     "the DRBD Primary is {} now, not {}: with these roles, {} would hit the wrong "
                     "node. `ernstfall check` prints how to move back",
                     name, scenario.primary, scenario.name);
  return {};
}

// The first word of what a fault's `ready` has said tells whether the rest belongs to the price.
void take_price_note(PlannedStep& planned, const std::string& node, const std::string& said) {
  const bool crosses = said.starts_with("beyond-kubelet-limit ");
  const bool replicates = said.starts_with("keeps-replicating ");
  if (!crosses && !replicates && !said.starts_with("price ")) return;
  planned.keeps_replicating = planned.keeps_replicating || replicates;
  planned.crosses_kubelet_limit = planned.crosses_kubelet_limit || crosses;
  add_once(planned.price_notes,
           fmt::format("{} on {}:{}", planned.step.fault, node, said.substr(said.find(' '))));
}

}  // namespace

Status update_plan(const NodeSet& nodes, PlannedStep& planned, std::uint64_t seed,
                   const std::stop_token& stop) {
  Executor executor(nodes);
  const Cluster& cluster = nodes.cluster();
  const FaultStep& step = planned.step;
  ERNSTFALL_TRY(const std::vector<std::string> targets, choose_targets(nodes, step, seed, stop));
  const DockerAddresses addresses = docker_addresses(nodes, stop);
  planned.plans.resize(targets.size());
  planned.planned_for.resize(targets.size());
  for (std::size_t i = 0; i < targets.size(); ++i) {
    const std::string& target = targets[i];
    const Deadline deadline = Deadline::after(cluster.scaled(std::chrono::seconds(20)));
    ERNSTFALL_TRY(const std::string boot_id, executor.boot_id(target, deadline, stop));
    const auto control = nodes.remote(target)->control_path(deadline, stop);
    if (!control && control.error().code != Errc::unsupported)
      return tl::unexpected(control.error());
    const PlannedStep::Target now{target, boot_id, control.value_or(ControlPath{}), addresses,
                                  planned.longest_hold};
    FaultPlan& plan = planned.plans[i];
    if (planned.planned_for[i] != now) {
      const FaultTarget facts{*cluster.find_node(target),
                              boot_id,
                              &cluster,
                              make_token(),
                              now.control,
                              addresses,
                              now.longest_hold};
      ERNSTFALL_TRY(plan, plan_fault(facts, step));
      planned.planned_for[i] = now;
    }
    for (const Observation& wanted : plan.preconditions) {
      const auto yes = executor.look(wanted, deadline, stop);
      if (!yes)
        return fail_at(Errc::refused, step.on_place.empty() ? step.fault : step.on_place,
                       "{} cannot be applied: {}", step.fault, to_string(yes.error()));
      take_price_note(planned, target, yes->english());
    }
    if (Power* power = nodes.power(target); power != nullptr) {
      ERNSTFALL_TRY(const bool on, power->is_on(deadline, stop));
      if (!on)
        return fail_at(Errc::unreachable, target,
                       "the node answers over SSH, but its power control says that it is off: "
                       "they speak of different machines");
    }
  }
  return {};
}

Result<PlannedStep> plan_step(const NodeSet& nodes, const FaultStep& step, std::uint64_t seed,
                              const std::stop_token& stop) {
  PlannedStep planned{step, {}};
  ERNSTFALL_CHECK(update_plan(nodes, planned, seed, stop));
  return planned;
}

namespace {

Result<PlannedStep> plan_guarded(const NodeSet& nodes, const FaultStep& step,
                                 const PreflightResult& result, const std::stop_token& stop) {
  ERNSTFALL_TRY(PlannedStep planned, plan_step(nodes, step, result.seed, stop));
  ERNSTFALL_CHECK(check_standpoint(planned, result.standpoint));
  ERNSTFALL_CHECK(check_last_copy(planned, result.state, nodes.cluster()));
  ERNSTFALL_CHECK(check_no_empty_start(planned, result.path));
  ERNSTFALL_CHECK(check_protection(nodes, planned, result, stop));
  return planned;
}

// A `for_each` goes on without a node that must be spared, such as the one that the harness needs.
Status plan_steps(const NodeSet& nodes, const FaultStep& written, PreflightResult& result,
                  const std::stop_token& stop) {
  for (const FaultStep& step : single_steps(written, result.state, nodes.cluster())) {
    auto planned = plan_guarded(nodes, step, result, stop);
    if (planned)
      result.faults.push_back(std::move(*planned));
    else if (step.for_each != ForEach::none && planned.error().code == Errc::refused)
      result.refused_steps.emplace_back(step, to_string(planned.error()));
    else
      return tl::unexpected(planned.error());
  }
  if (!result.faults.empty()) return {};
  if (result.refused_steps.empty())
    return fail(Errc::refused, "no cluster daemon runs on {}", written.on);
  return fail(Errc::refused, "{}", result.refused_steps.front().second);
}

// The schedule, and each of its faults planned once. A refusal now does not block the run: the
// fault is checked again when it is due.
Status plan_soak(const NodeSet& nodes, const Soak& soak, PreflightResult& result,
                 const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  ERNSTFALL_TRY(const std::vector<SoakEntry> schedule, soak_schedule(soak, cluster, result.seed));
  std::map<std::string, std::string> known;  // fault, nodes and parameters -> why it is refused
  bool any = false;
  for (const SoakEntry& entry : schedule) {
    std::string key = entry.step.fault + "\n" + entry.step.on;
    for (const auto& [name, value] : entry.step.params) key += "\n" + name + "=" + value.text;
    auto it = known.find(key);
    if (it == known.end()) {
      auto planned = plan_guarded(nodes, entry.step, result, stop);
      Status allowed =
          planned ? check_blast_radius({*planned}, cluster) : tl::unexpected(planned.error());
      if (!allowed && !is_skip(allowed.error())) return allowed;
      if (allowed) result.faults.push_back(std::move(*planned));
      it = known.emplace(key, allowed ? "" : to_string(allowed.error())).first;
    }
    any = any || it->second.empty();
    result.soak.push_back({entry, it->second});
  }
  if (any) return {};
  return fail(Errc::refused, "no fault of the soak's schedule for seed {} can be made now{}",
              result.seed, schedule.empty() ? "" : ": " + result.soak.front().refused);
}

}  // namespace

std::set<std::string> PreflightResult::nodes_with(std::string_view what) const {
  std::set<std::string> names;
  for (const auto& [known, version] : versions)
    if (const auto at = known.find('@'); at != known.npos && known.substr(0, at) == what)
      names.insert(known.substr(at + 1));
  return names;
}

std::set<std::string> PreflightResult::kubernetes_nodes() const {
  std::set<std::string> names = nodes_with("k3s");
  names.merge(nodes_with("kubernetes"));
  return names;
}

Result<PreflightResult> preflight(const NodeSet& nodes, const Scenario& scenario,
                                  const std::filesystem::path& runs_root, std::uint64_t seed,
                                  const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  PreflightResult result;
  ERNSTFALL_CHECK(check_scenario_against_cluster(scenario, cluster));
  if (scenario.attended) {
    ERNSTFALL_TRY(result.operator_steps, runbook_actions(scenario.attended->steps, cluster));
    ERNSTFALL_TRY(result.restore_steps, runbook_actions(scenario.attended->restore, cluster));
  } else if (cluster.runbook && cluster.runbook->restore_after_takeover &&
             !is_rehearsal(scenario)) {
    ERNSTFALL_TRY(const auto restore, fit_steps(cluster.runbook->restore, cluster, {}));
    ERNSTFALL_TRY(result.restore_steps, runbook_actions(restore, cluster));
  }
  ERNSTFALL_TRY(const auto repair, fit_repair(cluster, {}));
  ERNSTFALL_TRY(result.repair_steps, runbook_actions(repair, cluster));
  ERNSTFALL_CHECK(check_window_now(cluster));
  ERNSTFALL_CHECK(check_free_space(runs_root));
  ERNSTFALL_CHECK(check_nobody_runs(cluster));
  ERNSTFALL_CHECK(check_healed(runs_root, cluster.name));
  result.state = observe_cluster(nodes, StateDepth::fingerprint, stop);
  if (Status healthy = check_health(result.state, cluster); !healthy) {
    if (healthy.error().code == Errc::unreachable &&
        !redundancy_trouble(result.state, cluster).empty())
      healthy.error().what += unfit_standbys(nodes, scenario, stop);
    return tl::unexpected(healthy.error());
  }
  ERNSTFALL_CHECK(check_primary(result.state, scenario, cluster));
  result.versions = versions_of(result.state);
  result.settings = read_settings(nodes, scenario, result.kubernetes_nodes(),
                                  Deadline::after(cluster.scaled(std::chrono::seconds(20))), stop);
  if (auto path = read_path(nodes, result.state.primary(), stop))
    result.path = std::move(*path);
  else
    result.path.unread = {to_string(path.error())};
  result.inventory = read_inventory(nodes, result.state, result.path, stop);
  if (scenario.attended) ERNSTFALL_CHECK(check_failback(result.path, cluster, *scenario.attended));
  result.standpoint = find_standpoint(nodes, scenario, result.state,
                                      own_machine(nodes.world(), runs_root, stop), stop);
  for (const LoadSpec& load : scenario.loads) {
    if (!load.on_volume) continue;
    ERNSTFALL_TRY(std::string canary, check_canary(canary_nodes(nodes), load,
                                                   cluster.scaled(std::chrono::seconds(20)), stop));
    result.canaries.push_back(std::move(canary));
  }
  result.seed = seed;
  for (const FaultStep& step : scenario.faults)
    ERNSTFALL_CHECK(plan_steps(nodes, step, result, stop));
  ERNSTFALL_CHECK(check_blast_radius(result.faults, cluster));
  ERNSTFALL_CHECK(fit_runbook_to_faults(nodes, scenario, result, stop));
  if (scenario.may_disturb()) ERNSTFALL_CHECK(fit_steps_to_found(nodes, result, stop));
  if (scenario.may_disturb()) ERNSTFALL_CHECK(check_no_maintenance(nodes, stop));
  if (!result.faults.empty()) {
    ERNSTFALL_CHECK(check_no_package_manager(nodes, result.faults.front(), stop));
    ERNSTFALL_CHECK(check_address_may_move(nodes, result.faults.front(), stop));
  }
  if (scenario.is_series()) result.timeouts = read_timeouts(nodes, result, stop);
  if (scenario.soak) ERNSTFALL_CHECK(plan_soak(nodes, *scenario.soak, result, stop));
  return result;
}

std::vector<CrashCost> crash_costs(const ClusterFacts& state) {
  std::vector<CrashCost> costs;
  for (const DrbdFacts* one : state.resources()) {
    if (!one->is_primary()) continue;
    const NodeFacts& node = *state.find(one->node);
    costs.push_back({one->node, one->resource,
                     crash_resync(one->resource, *one->state, all_drbd_options(node)),
                     defective_drbd_versions(node.word("drbd-version").value_or(""),
                                             node.word("drbd-utils").value_or(""))});
  }
  std::ranges::sort(costs, {},
                    [](const CrashCost& cost) { return std::tie(cost.node, cost.resource); });
  return costs;
}

std::string describe_plan(const PreflightResult& result, const Scenario& scenario, Nanos dead_man) {
  std::string text;
  const auto add = [&text](std::string_view label, const std::string& line) {
    text += fmt::format("  {:<10}{}\n", label, line);
  };
  for (const std::string& canary : result.canaries) text += canary + "\n";
  if (!result.soak.empty())
    text += fmt::format("soak with seed {}: {} faults (moments as if only waiting took time)\n",
                        result.seed, result.soak.size());
  for (const PlannedEntry& planned : result.soak) {
    text += "  " + describe_entry(planned.entry) + "\n";
    if (!planned.refused.empty()) add("", "would be skipped now: " + planned.refused);
  }
  if (scenario.is_series() && scenario.faults.front().sweep) {
    const FaultStep& step = scenario.faults.front();
    text += fmt::format(
        "sweep: {} lengths from {} to {}, most of them near these timeouts; the longest is shown "
        "below\n",
        step.tries, format_duration(step.sweep->min), format_duration(step.sweep->max));
    for (const ClusterTimeout& timeout : result.timeouts)
      add(format_duration(timeout.after), " " + timeout.name);
  }
  for (const auto& [step, why] : result.refused_steps) text += "left out: " + why + "\n";
  for (const PlannedStep& planned : result.faults)
    for (const FaultPlan& plan : planned.plans) {
      const FaultStep& step = planned.step;
      text += fmt::format("{} on {}, {} {}{}{}{}: {}\n", plan.fault, plan.node,
                          rehearses(step) ? "for at most" : "held for", format_duration(step.hold),
                          step.await_takeover ? " or until a failover" : "",
                          step.at ? ", at " + format_duration(*step.at) : "",
                          step.repeat > 1 ? fmt::format(", {} times with {} between", step.repeat,
                                                        format_duration(step.pause))
                                          : "",
                          plan.intended.english());
      for (const Action& action : plan.apply) add("apply", describe(action));
      for (const Observation& seen : plan.confirm) add("confirm", describe(seen).english());
      for (const Action& action : plan.undo) add("undo", describe(action));
      for (const Observation& seen : plan.undone) add("prove", describe(seen).english());
      if (plan.dead_man)
        add("rollback",
            fmt::format("timer ernstfall-{} on {}, fires after {} without a heartbeat "
                        "from Ernstfall{}",
                        plan.dead_man->token, plan.dead_man->node, format_duration(dead_man),
                        plan.dead_man->survives_reboot ? ", and at every boot" : ""));
      add("rollback", fmt::format("supervisor, fires after {} without a heartbeat from Ernstfall",
                                  format_duration(dead_man)));
    }
  if (scenario.attended) {
    text += fmt::format("operator, {} after {}:\n", format_duration(scenario.attended->reaction),
                        scenario.faults.size() > 1
                            ? scenario.faults[attended_step(scenario, result.state.cluster)].fault
                            : "the fault");
    for (const RemoteAction& step : result.operator_steps) add("run", describe(Action(step)));
    text += "operator, when redundancy is back:\n";
  } else if (!result.restore_steps.empty()) {
    text += "only if the service has failed over, when redundancy is back:\n";
  }
  for (const RemoteAction& step : result.restore_steps) add("restore", describe(Action(step)));
  if (!result.repair_steps.empty()) text += "only if users are not served after the undo:\n";
  for (const RemoteAction& step : result.repair_steps) add("repair", describe(Action(step)));
  if (!result.left_paused.empty())
    text += "stays paused, as it is now: " + join(result.left_paused, ", ") + "\n";
  return text;
}

}  // namespace ernstfall
