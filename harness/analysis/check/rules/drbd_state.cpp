// drbd_state: whether every copy is whole now.

#include "harness/analysis/check/rule.h"
#include "harness/analysis/check/rules/drbd_advice.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall {
namespace {

std::string drbdadm(const DrbdFacts& drbd, const std::string& words) {
  return "drbdadm " + words + " " + shell_quote_word(drbd.resource);
}

// Whether every member has told its role.
bool knows_all_roles(const ClusterFacts& facts, Look& look) {
  bool all = !facts.drbd.empty();
  for (const DrbdFacts& drbd : facts.drbd) all = look.at(drbd.node).knows(drbd.running()) && all;
  return all;
}

// Each volume at the other end of a connection, with the name of that node.
std::vector<std::pair<std::string, DrbdPeerVolume>> peer_volumes(const DrbdFacts& drbd,
                                                                 Look& look) {
  std::vector<std::pair<std::string, DrbdPeerVolume>> all;
  for (const auto& [name, connection] : look.each(drbd.running()).connections)
    for (const auto& [number, volume] : connection.volumes)
      all.emplace_back(drbd_peer(drbd.members, drbd.node, name), volume);
  return all;
}

bool is_suspended(const DrbdNodeState& state) {
  return !state.suspended.empty() && state.suspended != "no";
}

FigureValue out_of_sync(const DrbdPeerVolume& volume) {
  return {format_bytes(static_cast<std::uint64_t>(volume.out_of_sync_kib.value_or(0)) * 1024)};
}

// DRBD 8.4 reports no percentage, only what is out of sync. During a verify, that is no progress.
Text progress_of(const DrbdPeerVolume& volume) {
  if (volume.done_percent)
    return {Msg::lint_busy_what, {volume.replication, NumberValue{*volume.done_percent, 0}}};
  if (!volume.out_of_sync_kib || volume.replication.starts_with("Verify"))
    return volume.replication;
  return {Msg::lint_busy_left, {volume.replication, out_of_sync(volume)}};
}

void judge_other_resources(const NodeFacts& host, Look& look) {
  const Cluster& cluster = look.facts.cluster;
  for (const auto& [name, state] :
       look.each(host.text("drbd-resources").and_then(parse_events2_resources))) {
    if (cluster.runs_drbd(host.node) && name == cluster.drbd->resource) continue;
    const std::string command = "drbdsetup status --statistics " + shell_quote_word(name);
    if (!state.fully_redundant())
      look.about(name).found(name + ": " + state.summary(), command);
    else if (is_suspended(state))
      look.about(name).found(name + ": suspended:" + state.suspended, command);
  }
}

void judge_files_astray(const ClusterFacts& facts, Look& look) {
  const auto folder_of = [](const std::string& file) { return file.substr(0, file.rfind('/')); };
  for (const DrbdFacts& drbd : facts.drbd) {
    auto files = look.at(drbd.node).need(drbd.lines("astray"));
    if (!files) continue;
    // LVM on DRBD has no device here; another node has it mounted.
    if (const NodeFacts* host = facts.find(drbd.node))
      for (const std::string& file : look.each(host->lines("perhaps-astray")))
        if (look.replicated_places().contains(folder_of(file))) files->push_back(file);
    for (const std::string& file : *files)
      look.found(file, "ls -la " + shell_quote_word(folder_of(file)));
  }
}

}  // namespace

const std::vector<LintRule> kDrbdStateRules{
    {.id = "drbd.disk",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_disk,
     .source = "drbdsetup(8): disk states",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const auto& [number, volume] : look.each(drbd.running()).volumes)
             if (volume.disk != "UpToDate" && volume.client != true)
               look.found(volume.disk,
                          drbdadm(drbd, volume.disk == "Diskless" ? "attach" : "status"));
         }},
    {.id = "drbd.connection",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_connection,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-resolve-split-brain",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const auto& [name, link] : look.each(drbd.running()).connections)
             if (link.connection != "Connected")
               look.found(
                   {Msg::lint_connection_what,
                    {drbd_peer(drbd.members, drbd.node, name), link.connection}},
                   link.connection == "StandAlone"
                       ? "journalctl -k -g 'Split-Brain|incompatible'; " + drbdadm(drbd, "connect")
                       : drbdadm(drbd, "status"));
         }},
    {.id = "drbd.busy",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_busy,
     .source = "drbdsetup(8): replication states",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const auto& [peer, volume] : peer_volumes(drbd, look))
             if (volume.replication != "Established" && volume.replication != "Off")
               look.about(peer).found(progress_of(volume), drbdadm(drbd, "status"));
         }},
    {.id = "drbd.out-of-sync",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_out_of_sync,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-online-verify",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const auto& [peer, volume] : peer_volumes(drbd, look))
             if (volume.replication == "Established" && volume.out_of_sync_kib > 0)
               look.about(peer).found(
                   {Msg::lint_out_of_sync_what, {out_of_sync(volume), peer}},
                   drbdadm(drbd, "disconnect") + " && " + drbdadm(drbd, "connect"));
         }},
    {.id = "drbd.suspended",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_suspended,
     .source = "drbdsetup(8): suspended",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           if (is_suspended(look.each(drbd.running())))
             look.found("suspended:" + drbd.state->suspended, drbdadm(drbd, "status"));
         }},
    {.id = "drbd.quorum-lost",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_quorum_lost,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           for (const auto& [number, volume] : look.each(drbd.running()).volumes)
             if (volume.quorum == false) look.found("quorum:no", drbdadm(drbd, "status"));
         }},
    {.id = "drbd.two-primaries",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_two_primaries,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-split-brain",
     .judge =
         [](const ClusterFacts& facts, Look& look) {
           knows_all_roles(facts, look);
           if (const Argv names = facts.primaries(); names.size() > 1)
             for (const std::string& name : names) look.found_on(name, "Primary");
         }},
    {.id = "drbd.no-primary",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_no_primary,
     .source = "drbdadm(8): primary",
     .judge =
         [](const ClusterFacts& facts, Look& look) {
           if (knows_all_roles(facts, look) && facts.primaries().empty())
             look.found_on("", {Msg::lint_no_primary_what, {join(facts.cluster.drbd->nodes, ", ")}},
                           promote_drbd(facts.drbd.front()));
         }},
    {.id = "drbd.other-resources",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_other_resources,
     .source = "drbdsetup(8): events2",
     .judge = judge_other_resources},
    {.id = "drbd.read-only",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_read_only,
     .source = "ext4(5): errors=remount-ro",
     .judge =
         [](const NodeFacts& host, Look& look) {
           const auto mounts = look.need(mounts_of(host));
           if (!mounts || !look.knows(host.text("on-drbd"))) return;
           for (const Mount& mount : *mounts) {
             if (!mount.has("ro") && !mount.has_stopped_writing()) continue;
             const std::optional<bool> replicated = lies_on_drbd(host, mount);
             if (!replicated) look.unknown("what " + mount.device + " lies on");
             if (replicated == true) look.found(mount.place, "journalctl -k -p err");
           }
         }},
    {.id = "drbd.files-astray",
     .severity = LintSeverity::error,
     .title = Msg::lint_astray,
     .source = "mount(8)",
     .judge = judge_files_astray},
};

}  // namespace ernstfall
