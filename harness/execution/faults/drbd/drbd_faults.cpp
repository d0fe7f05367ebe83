// drbd_faults: faults of a DRBD resource, for DRBD 8.4 and 9.
#include <algorithm>

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/units.h"

namespace ernstfall::faults {
namespace drbd {
namespace {

constexpr ParamSpec kResource{"resource", Kind::text, "", false,
                              "DRBD resource; defaults to the cluster file's"};

// FaultType texts for drbd.split-brain and drbd.force-primary.
constexpr std::string_view kSecondPrimaryNeeds =
    "a disposable cluster; the node is Secondary, its peer Primary, and both are UpToDate";
constexpr std::string_view kSecondPrimaryConfirmedBy =
    "the node is Primary, cut off, and takes a write; its peer is Primary, too, and alone";
constexpr std::string_view kSecondPrimaryUndoneBy =
    "this node's new writes are discarded (--discard-my-data) and synced from its peer; proven "
    "when every disk is UpToDate again";

// The parameter `resource`, or the cluster file's. Errc::usage for none, and for a node that does
// not run it.
Result<std::string> resource_of(const FaultRequest& fault) {
  const ParamValue& value = fault.param("resource");
  const Cluster* cluster = fault.cluster;
  const bool known = cluster != nullptr && cluster->drbd.has_value();
  if (value.text.empty() && !known)
    return fail(Errc::usage, "{}: the cluster file names no DRBD resource; give `resource`",
                fault.type.name);
  const std::string resource = value.text.empty() ? cluster->drbd->resource : value.text;
  if (!is_alphanumeric(resource, "_-.") || resource.starts_with('-') || resource == "all")
    return fail(Errc::usage, "{}: \"{}\" is no name of one resource", fault.type.name, resource);
  if (known && resource == cluster->drbd->resource && !cluster->runs_drbd(fault.node.name))
    return fail(Errc::usage, "{}: {} does not run {}; {} do", fault.type.name, fault.node.name,
                resource, join(cluster->drbd->nodes, ", "));
  return resource;
}

// A Secondary is cut off and promoted while its peer is Primary: from then on there are two
// histories. The undo discards only the named node's history. With `force` its data is outdated
// first.
Result<FaultPlan> plan_second_primary(bool force, const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string res, resource_of(fault));
  const auto& drbd = fault.cluster->drbd;
  if (!drbd || drbd->resource != res || drbd->nodes.size() != 2)
    return fail_at(Errc::refused, fault.node.name,
                   "{}: only for the cluster file's own resource on two nodes", fault.type.name);
  const std::string& node = fault.node.name;
  const std::string& peer = drbd->nodes[drbd->nodes[0] == node ? 1 : 0];
  const NodeProgram program{embedded::drbd_second_primary_sh};
  FaultPlan plan = plan_scripts(fault, program, {res, force ? "yes" : "no"},
                                fmt::format("cut {} off on {} and make it Primary there too{}", res,
                                            node, force ? ", by force on outdated data" : ""),
                                res + " is Primary, cut off from " + peer);
  plan.confirm.emplace_back(ScriptSees{
      res + " is Primary too", peer, fault.token, node_script(program, "peer_is_primary"), {res}});
  plan.undo.emplace_back(
      ScriptAction{"undo", peer, fault.token, node_script(program, "undo_on_peer"), {res}});
  return plan;
}

// drbd.corrupt: bytes on a Secondary's disk change below DRBD, which notices nothing: bit rot, or a
// disk that lies. A verify finds it; a failover serves it.
Result<FaultPlan> plan_corrupt(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string res, resource_of(fault));
  const ParamValue& blocks = fault.param("blocks");
  return plan_scripts(
      fault, {embedded::drbd_corrupt_sh, true}, {res, blocks.text},
      fmt::format("invert {} blocks of 4 KiB below {} on {}", blocks.text, res, fault.node.name),
      "blocks below " + res + " are corrupted");
}

// drbd.rehearse: a standby gets a copy of its data, on which harness/execution/rehearsal tries a failover.
Result<FaultPlan> plan_rehearse(const FaultRequest& fault) {
  const std::string& node = fault.node.name;
  if (fault.cluster == nullptr || !fault.cluster->runs_drbd(node))
    return fail(Errc::usage, "{}: {} is not among the cluster file's `drbd.nodes`", fault.type.name,
                node);
  if (fault.step.on != node)
    return fail(Errc::usage, "{}: `on` is \"{}\"; expected one node's name, or {{each-standby}}",
                fault.type.name, fault.step.on);
  const DrbdConfig& drbd = *fault.cluster->drbd;
  if (drbd.mount.empty())
    return fail(Errc::usage, "{}: a volume that the kubelet mounts cannot be rehearsed",
                fault.type.name);
  // containerd's mount of a pod's image survives a reboot.
  const NodeProgram program{embedded::drbd_rehearse_sh, true};
  FaultPlan plan = plan_scripts(
      fault, program, {drbd.resource, drbd.disk, fmt::format("{:.0f}", fault.param("room").number)},
      fmt::format(
          "copy {} on {}, mount and check the copy, and start the service on it in a private "
          "network",
          drbd.resource, node),
      "a copy of " + drbd.resource + " is there");
  std::get<ScriptAction>(plan.apply.front()).name = fmt::format(
      "take a snapshot of the disk; what is written to it stays in at most {} of memory",
      format_bytes(static_cast<std::uint64_t>(fault.param("room").number)));
  std::get<ScriptAction>(plan.undo.front()).name = "remove the snapshot and all that runs on it";
  for (const std::string& peer : drbd.nodes)
    if (peer != node)
      plan.preconditions.emplace_back(ScriptSees{
          "no upgrade is running", peer, fault.token, node_script(program, "no_upgrade"), {}});
  return plan;
}

}  // namespace
}  // namespace drbd

std::vector<FaultType> drbd_faults() {
  using namespace drbd;
  return {
      {.name = "drbd.corrupt",
       .summary = "corrupt blocks of a Secondary's disk below DRBD",
       .params = {kResource,
                  {"blocks", Kind::integer, "16", false,
                   "how many blocks of 4 KiB, spread over the disk, 1 to 256",
                   between("1", "256")}},
       .precondition =
           "a disposable cluster; the node is Secondary; the resource is connected and UpToDate",
       .confirmed_by =
           "the blocks are read from the disk, bypassing all caches, and DRBD still says UpToDate",
       .undone_by = "sectors that are still corrupt are restored while DRBD is detached; proven by "
                    "reading them, and by disks that are UpToDate",
       .plan = plan_corrupt,
       .takes = Takes::copy,
       .destructive = true},

      {.name = "drbd.detach",
       .summary = "take the backing disk from a DRBD resource",
       .params = {kResource},
       .precondition = "the resource is connected and UpToDate, here and on a peer, and matches "
                       "its configuration file",
       .confirmed_by = "DRBD says Diskless, and the disk is not in use",
       .undone_by = "attached again; proven when every disk is UpToDate or in its resync",
       .plan = script_on(resource_of, embedded::drbd_detach_sh, "detach the disk of {0} on {1}",
                         "{0} has no disk here"),
       .takes = Takes::copy,
       .traits = {FaultTrait::disk_fails}},

      {.name = "drbd.disconnect",
       .summary = "disconnect a DRBD resource from its peers by command",
       .params = {kResource},
       .precondition = "the resource is connected and UpToDate, and matches its configuration file",
       .confirmed_by = "the connection is StandAlone, and the resource has no TCP connection",
       .undone_by = "connected again; proven when every disk is UpToDate or in its resync",
       .plan = script_on(resource_of, embedded::drbd_disconnect_sh, "disconnect {0} on {1}",
                         "{0} is cut from its peers"),
       .traits = {FaultTrait::link_cut, FaultTrait::replication_alone, FaultTrait::peer_told,
                  FaultTrait::stands_alone}},

      {.name = "drbd.down",
       .summary = "switch a DRBD replica off on its node",
       .params = {kResource},
       .precondition = "the node is Secondary; the resource is connected and UpToDate, and matches "
                       "its configuration file",
       .confirmed_by = "DRBD does not know the resource, it has no TCP connection, and its disks "
                       "are not in use",
       .undone_by = "switched on again; proven when every disk is UpToDate or in its resync",
       .plan =
           script_on(resource_of, embedded::drbd_down_sh, "switch {0} off on {1}", "{0} is down"),
       .takes = Takes::copy,
       .traits = {FaultTrait::peer_told}},

      {.name = "drbd.force-primary",
       .summary = "cut a Secondary off, outdate it, and force it to be Primary",
       .params = {kResource},
       .precondition = kSecondPrimaryNeeds,
       .confirmed_by = kSecondPrimaryConfirmedBy,
       .undone_by = kSecondPrimaryUndoneBy,
       .plan = std::bind_front(plan_second_primary, true),
       .takes = Takes::copy,
       .destructive = true},

      {.name = "drbd.outdate",
       .summary = "disconnect a Secondary and mark its data as outdated",
       .params = {kResource},
       .precondition = "the node is Secondary and its peer Primary; connected and UpToDate, "
                       "matches its configuration file",
       .confirmed_by = "the disk is Outdated, and a promotion without force is refused",
       .undone_by = "connected again; proven when every disk is UpToDate or in its resync",
       .plan = script_on(resource_of, embedded::drbd_outdate_sh,
                         "cut {0} off and outdate it on {1}", "{0} refuses to become Primary"),
       .takes = Takes::copy,
       .traits = {FaultTrait::stands_alone}},

      {.name = "drbd.pause-sync",
       .summary = "pause current and future resyncs of a DRBD resource",
       .params = {kResource},
       .precondition = "the resource is connected and UpToDate, and its resync is not paused",
       .confirmed_by = "DRBD says that the resync is suspended by the user",
       .undone_by = "resumed, unless it was paused before; proven by the flag, and by disks that "
                    "are UpToDate",
       .plan = script_on(resource_of, embedded::drbd_pause_sync_sh,
                         "pause every resync of {0} on {1}", "a resync of {0} cannot run")},

      {.name = "drbd.quorum-loss",
       .summary = "cut a node's DRBD off from every member of its quorum",
       .params = {kResource},
       .precondition =
           "DRBD 9 (the kernel module; 8.4 has no quorum) with quorum on, and not 1; connected and "
           "UpToDate, matches its configuration file; a Primary with on-no-quorum io-error loses "
           "its file system until it is remounted, so add an operator step",
       .confirmed_by = "DRBD says quorum:no, the resource has no TCP connection, and with "
                       "on-no-quorum suspend-io the I/O of a Primary is suspended",
       .undone_by = "connected again; proven when every disk is UpToDate or in its resync, "
                    "quorum is back, and no I/O is suspended or failed",
       // Only DRBD's own connections are cut, all of them: the network, SSH and Kubernetes stay whole.
       // Two things decide whether DRBD then says `quorum:no`, and both are here:
       //   * without --force a disconnect is agreed on: the peer outdates itself, and a node that knows
       //     all others to be outdated keeps its quorum (the last man standing);
       //   * of a Primary that still has quorum through others, a peer with a disk that goes away is
       //     outdated as well. So the diskless members, whose votes only break ties, go first.
       .plan = script_on(resource_of, embedded::drbd_quorum_loss_sh,
                         "cut {0} on {1} off from every member of its quorum",
                         "{0} has no quorum on {1}"),
       .takes = Takes::copy,
       .traits = {FaultTrait::quorum_lost, FaultTrait::stands_alone}},

      {.name = "drbd.rehearse",
       .summary = "try a failover on a copy of a standby's data, without an outage",
       .params = {{"room", Kind::bytes, "1GiB", false,
                   "memory for changes to the copy and for what users overwrite meanwhile",
                   between("4KiB", "64GiB")},
                  {"compare_time", Kind::duration, "5min", false,
                   "how long both disks are compared afterwards; 0s: not at all",
                   between("0s", "24h")},
                  {"compare", Kind::bytes, "", false, "and how much at most; 0B: nothing"},
                  {"key_file", Kind::text, "", false,
                   "LUKS key on the standby; defaults to the one in /etc/crypttab"},
                  {"service", Kind::boolean, "true", false, "start the service on the copy"},
                  {"start_max", Kind::duration, "60s", false, "how long that may take",
                   between("1s", "1h")},
                  {"cuts", Kind::integer, "20", false,
                   "how many power cuts on copies are wanted, with those of earlier runs",
                   between("1", "1000")},
                  {"clients", Kind::integer, "3", false, "how many upload busily before each",
                   between("0", "8")},
                  {"port", Kind::integer, "0", false, "where it answers users; 0: find out",
                   between("0", "65535")}},
       .precondition = "the node is Secondary, every replica is UpToDate, and no node is upgrading",
       .confirmed_by = "device-mapper has a valid snapshot",
       .undone_by = "service, mounts and snapshot are removed, and DRBD has its disk as before",
       .plan = plan_rehearse,
       .takes = Takes::copy,
       .only_by_name = true,
       .traits = {FaultTrait::rehearsal}},

      {.name = "drbd.split-brain",
       .summary = "cut a Secondary off and make it a second Primary",
       .params = {kResource},
       .precondition = kSecondPrimaryNeeds,
       .confirmed_by = kSecondPrimaryConfirmedBy,
       .undone_by = kSecondPrimaryUndoneBy,
       .plan = std::bind_front(plan_second_primary, false),
       .takes = Takes::copy,
       .destructive = true},
  };
}

}  // namespace ernstfall::faults
