// drbd_state: whether every copy is whole now.

#include "harness/analysis/check/drbd_advice.h"
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall {
namespace {

std::string drbdadm(const DrbdFacts& drbd, const std::string& words) {
  return "drbdadm " + words + " " + shell_quote_word(drbd.resource);
}

// The members that are Primary; nullopt if an unseen member might be one.
std::optional<std::vector<std::string>> primaries(const LintFacts& facts, Look& look) {
  std::vector<std::string> names;
  bool all = true;
  for (const DrbdFacts& drbd : facts.drbd) {
    look.at(drbd.node);
    const DrbdNodeState* state = look.need(drbd.state);
    all = all && state != nullptr;
    if (state != nullptr && state->role == "Primary") names.push_back(drbd.node);
  }
  if (!all && names.size() < 2) return std::nullopt;
  return names;
}

// What a node's DRBD says of each volume, of each connection, and of each volume at its other end.
template <typename Judge>
void each_volume(const DrbdFacts& drbd, Look& look, Judge judge) {
  if (const DrbdNodeState* state = look.need(drbd.state))
    for (const auto& [number, volume] : state->volumes) judge(volume);
}
template <typename Judge>
void each_connection(const DrbdFacts& drbd, Look& look, Judge judge) {
  if (const DrbdNodeState* state = look.need(drbd.state))
    for (const auto& [name, connection] : state->connections)
      judge(drbd_peer(drbd.members, drbd.node, name), connection);
}
template <typename Judge>
void each_peer_volume(const DrbdFacts& drbd, Look& look, Judge judge) {
  each_connection(drbd, look, [&judge](const std::string& peer, const auto& connection) {
    for (const auto& [number, volume] : connection.volumes) judge(peer, volume);
  });
}

// DRBD 8.4 reports no percentage, only what is out of sync. During a verify, that is no progress.
Text progress_of(const DrbdPeerVolume& volume) {
  if (volume.done_percent)
    return {Msg::lint_busy_what, {volume.replication, NumberValue{*volume.done_percent, 0}}};
  if (!volume.out_of_sync_kib || volume.replication.starts_with("Verify"))
    return volume.replication;
  const auto bytes = static_cast<std::uint64_t>(*volume.out_of_sync_kib) * 1024;
  return {Msg::lint_busy_left, {volume.replication, FigureValue{format_bytes(bytes)}}};
}

void judge_other_resources(const LintFacts& facts, Look& look) {
  for (const HostFacts& host : facts.hosts) {
    look.at(host.node);
    const DrbdResources* resources = look.need(host.drbd_resources);
    if (resources == nullptr) continue;
    for (const auto& [name, state] : *resources) {
      if (facts.cluster.runs_drbd(host.node) && name == facts.cluster.drbd->resource) continue;
      const std::string command = "drbdsetup status --statistics " + shell_quote_word(name);
      if (!state.fully_redundant())
        look.about(name).found(name + ": " + state.summary(), command);
      else if (!state.suspended.empty() && state.suspended != "no")
        look.about(name).found(name + ": suspended:" + state.suspended, command);
    }
  }
}

const LintRule kDrbdStateRules[] = {
    {.id = "drbd.disk",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_disk,
     .why = Msg::lint_disk_why,
     .source = "drbdsetup(8): disk states",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           each_volume(drbd, look, [&](const auto& volume) {
             if (volume.disk != "UpToDate" && volume.client != true)
               look.found(volume.disk,
                          drbdadm(drbd, volume.disk == "Diskless" ? "attach" : "status"));
           });
         }},
    {.id = "drbd.connection",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_connection,
     .why = Msg::lint_connection_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-resolve-split-brain",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           each_connection(drbd, look, [&](const std::string& peer, const auto& connection) {
             if (connection.connection != "Connected")
               look.found(
                   {Msg::lint_connection_what, {peer, connection.connection}},
                   connection.connection == "StandAlone"
                       ? "journalctl -k -g 'Split-Brain|incompatible'; " + drbdadm(drbd, "connect")
                       : drbdadm(drbd, "status"));
           });
         }},
    {.id = "drbd.busy",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_busy,
     .why = Msg::lint_busy_why,
     .source = "drbdsetup(8): replication states",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           each_peer_volume(drbd, look, [&](const std::string& peer, const auto& volume) {
             if (volume.replication != "Established" && volume.replication != "Off")
               look.about(peer).found(progress_of(volume), drbdadm(drbd, "status"));
           });
         }},
    {.id = "drbd.out-of-sync",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_out_of_sync,
     .why = Msg::lint_out_of_sync_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-online-verify",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           each_peer_volume(drbd, look, [&](const std::string& peer, const auto& volume) {
             if (volume.replication == "Established" && volume.out_of_sync_kib.value_or(0) > 0)
               look.about(peer).found(
                   {Msg::lint_out_of_sync_what,
                    {FigureValue{
                         format_bytes(static_cast<std::uint64_t>(*volume.out_of_sync_kib) * 1024)},
                     peer}},
                   drbdadm(drbd, "disconnect") + " && " + drbdadm(drbd, "connect"));
           });
         }},
    {.id = "drbd.suspended",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_suspended,
     .why = Msg::lint_suspended_why,
     .source = "drbdsetup(8): suspended",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           const DrbdNodeState* state = look.need(drbd.state);
           if (state != nullptr && !state->suspended.empty() && state->suspended != "no")
             look.found("suspended:" + state->suspended, drbdadm(drbd, "status"));
         }},
    {.id = "drbd.quorum-lost",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_quorum_lost,
     .why = Msg::lint_quorum_lost_why,
     .source = "https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/#s-feature-quorum",
     .judge =
         [](const DrbdFacts& drbd, Look& look) {
           each_volume(drbd, look, [&](const auto& volume) {
             if (volume.quorum == false) look.found("quorum:no", drbdadm(drbd, "status"));
           });
         }},
    {.id = "drbd.two-primaries",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_two_primaries,
     .why = Msg::lint_two_primaries_why,
     .source = "https://linbit.com/drbd-user-guide/users-guide-drbd-8-4/#s-split-brain",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const auto names = primaries(facts, look);
           if (!names || names->size() < 2) return;
           for (const std::string& name : *names) look.found_on(name, "Primary");
         }},
    {.id = "drbd.no-primary",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_no_primary,
     .why = Msg::lint_no_primary_why,
     .source = "drbdadm(8): primary",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const auto names = primaries(facts, look);
           if (names && names->empty() && !facts.drbd.empty())
             look.found_on("", {Msg::lint_no_primary_what, {join(facts.cluster.drbd->nodes, ", ")}},
                           promote_drbd(facts.drbd.front()));
         }},
    {.id = "drbd.other-resources",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_other_resources,
     .why = Msg::lint_other_resources_why,
     .source = "drbdsetup(8): events2",
     .judge = judge_other_resources},
    {.id = "drbd.read-only",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_read_only,
     .why = Msg::lint_read_only_why,
     .source = "ext4(5): errors=remount-ro",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* mounts = look.need(host.mounts);
           if (mounts == nullptr || look.need(host.on_drbd) == nullptr) return;
           for (const MountFacts& mount : *mounts) {
             if (!mount.has("ro") && !mount.has_stopped_writing()) continue;
             const std::optional<bool> replicated = host.lies_on_drbd(mount);
             if (!replicated)
               look.unknown("what " + mount.device + " lies on");
             else if (*replicated)
               look.found(mount.place, "journalctl -k -p err");
           }
         }},
    {.id = "drbd.files-astray",
     .severity = LintSeverity::error,
     .title = Msg::lint_astray,
     .why = Msg::lint_astray_why,
     .source = "mount(8)",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const std::set<std::string> places = facts.replicated_places();
           for (const DrbdFacts& drbd : facts.drbd) {
             look.at(drbd.node);
             const auto found = [&look](const std::string& file) {
               look.found(file, "ls -la " + shell_quote_word(file.substr(0, file.rfind('/'))));
             };
             const auto* files = look.need(drbd.astray);
             if (files == nullptr) continue;
             for (const std::string& file : *files) found(file);
             // LVM on DRBD has no device here; another node has it mounted.
             for (const HostFacts& host : facts.hosts)
               if (const auto* more =
                       host.node == drbd.node ? look.need(host.perhaps_astray) : nullptr)
                 for (const std::string& file : *more)
                   if (places.contains(file.substr(0, file.rfind('/')))) found(file);
           }
         }},
};

}  // namespace

std::span<const LintRule> drbd_state_rules() {
  return kDrbdStateRules;
}

}  // namespace ernstfall
