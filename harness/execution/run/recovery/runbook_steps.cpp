// runbook_steps: the failover, the failback and the repair.
#include "harness/execution/run/recovery/runbook_steps.h"

#include <algorithm>

#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/cluster/step.h"
#include "harness/input/cluster/stored_cluster.h"
#include "harness/input/scenario/scenario.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

constexpr Nanos kLookAgain = std::chrono::milliseconds(500);

tl::unexpected<Error> not_current(const std::string& node, const DrbdNodeState* replica) {
  return fail_with(
      Errc::refused,
      Text(Msg::end_not_current, {node, inner(replica != nullptr ? Text(replica->summary())
                                                                 : Text(Msg::end_not_observed))}));
}

bool forces_promotion(const RemoteAction& step) {
  return parse_step(step.argv).is_forced;
}

// DRBD 8.4 calls a disconnected copy UpToDate however much the Primary has written since.
Status check_may_return(const ClusterFacts& state, const std::string& home) {
  const DrbdNodeState* replica = state.replica(home);
  if (replica == nullptr || !(replica->up_to_date() || replica->diskless_on_purpose()))
    return not_current(home, replica);
  const std::string primary = state.primary();
  if (primary == home) return {};
  const bool follows = std::ranges::any_of(
      replica->connections, [](const auto& peer) { return peer.second.peer_role == "Primary"; });
  if (follows || (primary.empty() && state.unreachable().empty())) return {};
  return not_current(home, replica);
}

Status check_all_may_return(const Cluster& cluster, const ClusterFacts& state,
                            const std::string& home) {
  for (const Cluster& view : cluster.each_resource())
    ERNSTFALL_CHECK(check_may_return(seen_for(view, state), home));
  return {};
}

bool holds_all(const Cluster& cluster, const ClusterFacts& state, const std::string& node) {
  return std::ranges::all_of(cluster.each_resource(), [&](const Cluster& view) {
    return seen_for(view, state).primary() == node;
  });
}

// `mount` and `umount` fail if their work is done already: after a lost answer, when the failback
// begins again after a crash, or when the failover never got as far as mounting.
bool is_done_already(const NodeSet& nodes, const RemoteAction& step, const std::stop_token& stop) {
  const ParsedStep parsed = parse_step(step.argv);
  const StepCommand* const command = parsed.only();
  if (command == nullptr || command->is_nested || command->targets.empty()) return false;
  const bool mounts = command->action == StepAction::mount;
  const Argv& places = command->targets;
  if ((!mounts && command->action != StepAction::unmount) || !places.back().starts_with('/'))
    return false;
  Argv find{"findmnt", places.back()};
  if (mounts && places.size() > 1 && places.end()[-2].starts_with("/dev/"))
    find = {"findmnt", "--source", places.end()[-2], "--mountpoint", places.back()};
  const auto found = nodes.remote(step.node)->exec(
      {find}, Deadline::after(nodes.cluster().scaled(step.timeout)), stop);
  return found && found->signal.empty() && found->exit_code == (mounts ? 0 : 1);
}

Status return_step_by_step(const NodeSet& nodes, const UndoEntry& entry, std::string home,
                           Nanos patience, const StepReport& report) {
  const std::set<std::string> members = drbd_nodes(nodes.cluster(), {});
  for (const Action& action : entry.undo) {
    for (const Deadline deadline = Deadline::after(patience); !home.empty();) {
      const ClusterFacts state = observe_replicas(nodes, members, {});
      Status allowed = check_all_may_return(nodes.cluster(), state, home);
      // From here on, the remaining steps only bring users to the good copy.
      if (allowed && holds_all(nodes.cluster(), state, home)) home.clear();
      if (allowed) break;
      if (deadline.expired()) return allowed;
      sleep_until(deadline.at_most(kLookAgain), {});
    }
    const auto* step = std::get_if<RemoteAction>(&action);
    if (step == nullptr) return fail(Errc::corrupt, "no step of a runbook: {}", describe(action));
    RemoteAction owners = *step;
    owners.public_words = public_words_of(nodes.cluster());
    ERNSTFALL_CHECK(take_steps(nodes, {owners}, report, {}));
  }
  return {};
}

bool has_mounted(const nlohmann::json& state, const std::string& node, const std::string& path) {
  return json_text_at(state, {node.c_str(), "mounts"}).find(" " + path + " ") != std::string::npos;
}

// A service that starts without its volume would serve an empty folder.
Status check_mounted(const Cluster& cluster, const JournalState& run, const ClusterFacts& state,
                     const std::string& primary) {
  const std::string home = run.former_primary();
  const nlohmann::json before = run.before();
  const nlohmann::json now = state_to_json(state);
  for (const Cluster& view : cluster.each_resource()) {
    const std::string& volume = view.drbd->mount;
    if (!volume.empty() && has_mounted(before, home, volume) && !has_mounted(now, primary, volume))
      return fail_with(Errc::refused, Text(Msg::end_not_mounted, {volume, primary}));
  }
  return {};
}

Result<std::vector<RemoteAction>> repair_on(const Cluster& cluster, const std::string& primary,
                                            const FoundLevels& found) {
  ERNSTFALL_TRY(auto steps, fit_repair(cluster, primary));
  keep_as_found(steps, &OperatorStep::run, found, cluster, Direction::other);
  return runbook_actions(steps, cluster);
}

Result<UndoEntry> failback_of_cluster_file(const Cluster& cluster, const FoundLevels& found) {
  ERNSTFALL_TRY(auto fitted, fit_steps(runbook_of(cluster).restore, cluster, {}));
  keep_as_found(fitted, &OperatorStep::run, found, cluster, Direction::failback);
  return runbook_actions(fitted, cluster).map(failback_undo);
}

std::filesystem::path whole_failback_path(const std::filesystem::path& run_folder) {
  return private_twin(run_folder / "journal.jsonl");
}

bool is_masked(const Action& action) {
  const auto* step = std::get_if<RemoteAction>(&action);
  return step != nullptr && has_stored_mask(step->argv);
}

// From the journal, else from its private twin, else from the cluster file.
Result<std::vector<Action>> whole_failback(const Cluster& cluster, const UndoEntry& entry,
                                           const JournalState& state,
                                           const std::filesystem::path& run_folder) {
  if (!entry.steps_are_lost && std::ranges::none_of(entry.undo, is_masked)) return entry.undo;
  const Json stored = read_json(whole_failback_path(run_folder)).value_or(Json());
  if (std::vector<Action> twin; read_into(json_at(stored, {"undo"}), twin) && !twin.empty())
    return twin;
  ERNSTFALL_TRY(const UndoEntry written, failback_of_cluster_file(cluster, state.found));
  return written.undo;
}

// The failback has to wait for a resync, which may take hours. Steps before the promotion, and those
// on `home`, are meant for a node that has failed.
std::vector<RemoteAction> rest_of_failover(const Cluster& cluster, const std::string& home,
                                           const std::string& primary, const FoundLevels& found) {
  if (!cluster.runbook || primary == home) return {};
  auto fitted = fit_steps(cluster.runbook->steps, cluster, home);
  if (!fitted) return {};
  keep_as_found(*fitted, &OperatorStep::run, found, cluster, Direction::other);
  auto steps = runbook_actions(*fitted, cluster).value_or(std::vector<RemoteAction>());
  steps.erase(steps.begin(), std::ranges::find(steps, primary, &RemoteAction::node));
  std::erase_if(steps, [&home](const RemoteAction& step) { return step.node == home; });
  return steps;
}

}  // namespace

Result<std::vector<RemoteAction>> runbook_actions(const std::vector<OperatorStep>& steps,
                                                  const Cluster& cluster) {
  std::vector<RemoteAction> actions;
  for (const OperatorStep& step : steps) {
    const auto resolved = resolve_targets(step.on, cluster);
    if (!resolved) return fail_at(Errc::usage, step.place, "{}", resolved.error().what);
    const std::vector<std::string>& nodes = *resolved;
    if (nodes.size() != 1)
      return fail(Errc::usage, R"(operator step "{}": "{}" names {} nodes; expected one)",
                  step.name, step.on, nodes.size());
    if (has_stored_mask(step.run))
      return fail_at(Errc::usage, step.place,
                     "step \"{}\" has {} in place of an argument, as in a run folder; expected the "
                     "whole command, as in your own file",
                     step.name, kStoredMask);
    actions.push_back({step.name, nodes.front(), step.run, step.timeout, step.attempts, false,
                       public_words_of(cluster)});
  }
  return actions;
}

UndoEntry failback_undo(const std::vector<RemoteAction>& steps) {
  UndoEntry undo;
  undo.id = kRunbookUndoId;
  undo.stage = UndoEntry::Stage::restore;
  undo.what = "the failback";
  undo.undo.assign(steps.begin(), steps.end());
  return undo;
}

void owe_failback(const Cluster& cluster, Journal& journal) {
  const auto undo = failback_of_cluster_file(cluster, journal.state().found);
  if (undo && !undo->undo.empty()) journal.note(Record::undo_planned, undo_to_json(*undo));
}

Status store_whole_failback(const std::filesystem::path& run_folder,
                            std::vector<RemoteAction> steps) {
  if (std::ranges::all_of(steps, [](const auto& step) { return step.masked().secrets.empty(); }))
    return {};
  for (RemoteAction& step : steps) step.public_words.reset();
  const Json stored{{"undo", Json(json_of(std::vector<Action>(steps.begin(), steps.end())))}};
  return write_file_atomic(whole_failback_path(run_folder), dump_json(stored) + "\n", kPrivateMode);
}

Status take_steps(const NodeSet& nodes, const std::vector<RemoteAction>& steps,
                  const StepReport& report, const std::stop_token& stop) {
  Executor executor(nodes);
  for (const RemoteAction& step : steps) {
    report(step, "begin", "");
    auto status = executor.perform(step, stop);
    if (!status && is_done_already(nodes, step, stop)) status = "";
    report(step, status ? "done" : "failed", status ? std::string() : to_string(status.error()));
    ERNSTFALL_CHECK(status);
  }
  return {};
}

Status check_failover(const NodeSet& nodes, const std::vector<RemoteAction>& steps,
                      const std::set<std::string>& except, const std::stop_token& stop) {
  std::set<std::string> standbys;
  for (const RemoteAction& step : steps)
    if (nodes.cluster().runs_drbd(step.node) && !except.contains(step.node))
      standbys.insert(step.node);
  // With fencing, a standby is Consistent until its promotion has fenced the peer.
  const bool drbd_decides = std::ranges::none_of(steps, forces_promotion);
  const auto is_good = [drbd_decides](const auto& volume) {
    const std::string& disk = volume.second.disk;
    return disk == "UpToDate" || volume.second.client == true ||
           (drbd_decides && disk == "Consistent");
  };
  const ClusterFacts all = observe_replicas(nodes, standbys, stop);
  for (const Cluster& view : nodes.cluster().each_resource()) {
    const ClusterFacts state = seen_for(view, all);
    for (const std::string& node : standbys) {
      const DrbdNodeState* replica = state.replica(node);
      if (replica == nullptr || !replica->observed() ||
          !std::ranges::all_of(replica->volumes, is_good))
        return not_current(node + resource_suffix(*view.drbd), replica);
    }
  }
  return {};
}

Status take_failback(const NodeSet& nodes, Journal& journal, Nanos patience,
                     const StepReport& report, const std::stop_token& stop) {
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped before it was begun");
  const JournalState state = journal.state();
  const UndoEntry* owed = state.open(UndoEntry::Stage::restore);
  if (owed == nullptr) return {};
  UndoEntry entry = *owed;
  const auto steps = whole_failback(nodes.cluster(), entry, state, journal.run_folder());
  if (steps) entry.undo = *steps;
  std::string home = state.former_primary();
  if (home.empty() && !state.damaged_lines.empty()) home = preferred_primary(nodes.cluster());
  const ClusterFacts replicas = observe_replicas(nodes, drbd_nodes(nodes.cluster(), {}), {});
  if (const std::string trouble = redundancy_trouble(replicas, nodes.cluster()); !trouble.empty()) {
    const Text why(Msg::end_no_way_back, {trouble});
    journal.leave_open(entry, Open::waits_for_redundancy, why);
    return fail_with(Errc::refused, why);
  }
  journal.note(Record::undoing, {{"id", entry.id}});
  Status back = steps ? return_step_by_step(nodes, entry, home, patience, report)
                      : Status(tl::unexpected(steps.error()));
  if (back)
    journal.note(Record::clean, {{"id", entry.id}});
  else
    journal.leave_open(entry, Open::failed, message_of(back.error()));
  return back;
}

Result<std::vector<RemoteAction>> plan_repair(const NodeSet& nodes, const JournalState& run,
                                              const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.drbd) return repair_on(cluster, {}, run.found);
  const ClusterFacts state = observe_cluster(nodes, StateDepth::proof, stop);
  const std::string primary = state.primary();
  if (primary.empty()) return fail_with(Errc::refused, Msg::end_no_primary);
  ERNSTFALL_CHECK(check_all_may_return(cluster, state, primary));
  const Status mounted = check_mounted(cluster, run, state, primary);
  if (!mounted && run.open(UndoEntry::Stage::restore) != nullptr)
    if (auto rest = rest_of_failover(cluster, run.former_primary(), primary, run.found);
        !rest.empty())
      return rest;
  ERNSTFALL_CHECK(mounted);
  return repair_on(cluster, primary, run.found);
}

}  // namespace ernstfall
