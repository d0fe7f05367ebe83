// heal_cluster: recovery without a journal, from the power controls and the marks on the nodes.
#include <nlohmann/json.hpp>

#include "embedded/run.h"
#include "harness/execution/inject/cluster_lock.h"
#include "harness/execution/inject/undo.h"
#include "harness/execution/run/recovery/healing.h"
#include "harness/execution/run/run_folder.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskSwitchMax = std::chrono::minutes(1);  // scaled
constexpr Nanos kSweepMax = std::chrono::minutes(2);      // scaled

// Once every node answers and none has a mark, the faults of an older run are proven undone. Only
// `heal RUN` can prove its other undos.
Status close_faults(const std::filesystem::path& run, HealReport& report) {
  ERNSTFALL_TRY(const auto lock, FileLock::try_lock(run_lock_path(run)));
  if (!lock) return fail(Errc::refused, "somebody is at work on this run");
  ERNSTFALL_TRY(const JournalState state, read_journal(run));
  ERNSTFALL_TRY(Journal journal, Journal::open(run));
  std::vector<std::string> closed;
  std::vector<std::string> left;
  for (const UndoEntry& entry : state.undos) {
    if (entry.clean) continue;
    if (entry.stage != UndoEntry::Stage::fault) {
      left.emplace_back(entry.stage == UndoEntry::Stage::restore
                            ? "its failback"
                            : "that the cluster is as it was before it");
      continue;
    }
    ERNSTFALL_CHECK(
        journal.record(Record::clean, {{"id", entry.id}, {"healed_by", "heal --cluster"}}));
    closed.push_back(entry.what);
  }
  if (!closed.empty())
    report.done.push_back(
        fmt::format("{}: closed in its journal: {}", run.string(), join(closed, ", ")));
  if (!left.empty())
    report.problems.push_back(fmt::format("{}: this does not prove {}; first: ernstfall heal {}",
                                          run.string(), join(left, ", nor "),
                                          shell_quote_word(run.string())));
  return {};
}

// A run whose process is gone holds the nodes' lock until that runs out.
void release_lock_if_dead(NodeSet& nodes, const std::filesystem::path& run) {
  const auto lock = FileLock::try_lock(run_lock_path(run));
  const auto state = read_journal(run);
  if (lock && *lock && state && !state->lock_owner.empty())
    ClusterLock(nodes, state->lock_owner).release();
}

}  // namespace

void Healing::switch_all_on() {
  const Cluster& cluster = nodes.cluster();
  Executor executor(nodes);
  for (const Node& node : cluster.nodes) {
    Power* power = nodes.power(node.name);
    if (power == nullptr) continue;
    const auto on = power->is_on(Deadline::after(cluster.scaled(kAskSwitchMax)), stop);
    if (!on) problem(node.name + ": " + to_string(on.error()));
    if (!on || *on) continue;
    UndoEntry entry;
    entry.node = node.name;
    entry.undo = {SwitchPower{node.name, SwitchPower::Operation::on, {}}};
    entry.undone = {NodeIsBack{node.name, "", false}};
    const auto back =
        carry_out_undo(executor, entry, Deadline::after(cluster.scaled(options.node_back_max)),
                       stop, {.done = [this](std::string_view text) { done(std::string(text)); }});
    if (!back) problem(to_string(back.error()));
  }
}

// Undoes every fault whose dead-man files are on a node, whoever left them. Marks without such files
// (nft tables, tc filters, links, units, files) are removed by name.
void Healing::sweep_all() {
  for (const Node& node : nodes.cluster().nodes) {
    const Deadline deadline = Deadline::after(nodes.cluster().scaled(kSweepMax));
    const auto swept =
        exec_script(*nodes.remote(node.name), embedded::recovery_sweep_sh, {}, deadline, stop);
    if (!swept || !swept->ok()) {
      problem(
          node.name + ": " +
          (swept ? "the marks cannot be swept: " + swept->summary() : to_string(swept.error())));
      continue;
    }
    for (const std::string& line : split(swept->out, '\n')) {
      if (line.starts_with("done ")) done(node.name + ": " + line.substr(5));
      if (line.starts_with("problem ")) problem(node.name + ": " + line.substr(8));
    }
  }
}

Result<HealReport> heal_cluster(const Cluster& cluster, const HealOptions& options,
                                const std::stop_token& stop) {
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(cluster, *options.world, Sudo::required));
  Healing healer{*nodes, options, stop};
  healer.switch_all_on();
  const std::vector<std::filesystem::path> older =
      options.runs_root.empty() ? std::vector<std::filesystem::path>()
                                : unhealed_runs(options.runs_root, cluster.name);
  for (const auto& run : older) release_lock_if_dead(*nodes, run);
  // Leave a live harness's marks alone.
  ClusterLock lock(*nodes, lock_owner("heal"));
  if (const auto taken = lock.acquire(stop); !taken && taken.error().code != Errc::unreachable)
    return tl::unexpected(taken.error());
  healer.sweep_all();
  healer.report.was_clean = healer.report.done.empty() && healer.report.problems.empty();
  healer.wait_for_redundancy();
  const std::size_t done = healer.report.done.size();
  if (healer.report.clean())
    for (const auto& run : older)
      if (const auto closed = close_faults(run, healer.report); !closed)
        healer.report.problems.push_back(run.string() + ": " + to_string(closed.error()));
  if (healer.report.done.size() > done || !healer.report.clean()) healer.report.was_clean = false;
  lock.release();
  return healer.report;
}

}  // namespace ernstfall
