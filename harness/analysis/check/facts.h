// facts: what `check` knows of a cluster, as types. What could not be read is an error that says why.
//
// They come from programs that only read, one per family: host.sh, drbd.sh ... A rule gets facts
// and nothing else.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/analysis/check/k8s_facts.h"
#include "harness/analysis/check/service_facts.h"
#include "harness/analysis/check/step_facts.h"
#include "harness/analysis/check/upgrade_target.h"
#include "harness/execution/path/containers.h"
#include "harness/foundation/core/answers.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/drbd/generations.h"
#include "harness/foundation/drbd/options.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// How far a node's clock is ahead of the local one. An interval, because the command takes time.
struct NodeClockFacts {
  double lower_s = 0;
  double upper_s = 0;
};

struct MountFacts {
  std::string device;
  std::string place;
  std::string type;
  std::vector<std::string> options;

  bool has(std::string_view option) const;
  // After an error. Since Linux 6.12, ext4 goes on saying "rw" then.
  bool has_stopped_writing() const { return has("emergency_ro") || has("shutdown"); }
};

// df's columns for a writable file system, in KiB or inodes.
struct SpaceFacts {
  std::string place;
  std::uint64_t free = 0;
  int used_percent = 0;
};

struct ThinPoolFacts {
  std::string name;
  double used_percent = 0;  // of data or of metadata, whichever is fuller
};

inline constexpr int kRenewalDays = 14;  // by then, a certificate should have been renewed

struct ExpiryFacts {
  std::string name;
  std::optional<int> days;  // until it expires; less than 0: it has; none: it cannot be told
};

struct HostFacts {
  std::string node;
  Status answered;  // whether it said anything
  Result<NodeClockFacts> clock;
  Result<std::string> kernel;
  Result<std::string> virtualization;  // "none", "kvm", "lxc", "uml" ...
  Result<bool> time_synchronized;
  Result<std::vector<MountFacts>> mounts;
  Result<std::vector<SpaceFacts>> space;
  Result<std::vector<SpaceFacts>> inodes;
  Result<std::vector<std::string>> fstab;
  // Whether each mount or fstab source is backed by DRBD; omitted if the node cannot tell.
  Result<std::map<std::string, bool>> on_drbd;
  Result<DrbdResources> drbd_resources;  // all that are up, in the cluster file or not
  // Files where something belongs that is not mounted, and of which the node cannot tell whether it lies on DRBD.
  Result<std::vector<std::string>> perhaps_astray;
  Result<std::vector<std::string>> failed_units;
  Result<std::vector<std::string>> running_units;
  Result<std::vector<std::string>> ext4_errors;    // "sda1 3"
  Result<std::vector<std::string>> ours;           // traces of a current or past Ernstfall run
  Result<std::string> panic;                       // seconds until a kernel that panicked restarts
  Result<std::vector<std::string>> memory_errors;  // "FILE COUNT" of each controller
  Result<std::vector<std::string>> watchdogs;      // "active", "inactive" ...; see boot.sh
  Result<bool> journal_kept;
  Result<bool> reboot_required;
  Result<std::vector<std::string>> degraded_raids;
  Result<std::vector<std::string>> dying_disks;
  Result<std::vector<ThinPoolFacts>> thin_pools;
  Result<std::string> automatic_reboot;           // "02:00", "now"; empty: never
  Result<std::string> kubernetes;                 // "k3s", "rke2" or "kubeadm"
  Result<std::vector<ExpiryFacts>> certificates;  // of Kubernetes
  Result<std::string> etcd_snapshot;              // age of the newest in days; "never"
  Result<std::string> datastore_backup;           // the same, of those that the owner made
  // Of what moves the service by itself (ha.sh).
  Result<std::map<std::string, std::string>> ha_units;  // those that are enabled -> "active" ...
  Result<std::vector<std::string>> corosync;            // "crypto_hash sha256" ...
  Result<bool> has_third_vote;
  Result<std::vector<std::string>> ha_holds;  // constraints and switches that forbid a promotion
  Result<std::string> second_ingress;         // its HTTP status; "000": none
  Result<std::string> route_keeper;           // "ok", or what is wrong
  Result<std::string> node_dns;               // the same
  Result<std::vector<ExpiryFacts>> ingress_certificate;
  Result<std::vector<std::string>> old_steps;  // those that have no record
  Result<std::vector<StepFinding>> steps;
  Result<std::vector<std::string>> off_volume;  // mounts of the service that are not on DRBD
  Result<std::vector<NodeContainer>> containers;
  Result<std::vector<std::string>> boot_flaws;        // as next_boot.sh prints them
  Result<std::vector<std::string>> locked_disks;      // that ask for a passphrase
  Result<std::vector<std::string>> disabled_units;    // that the cluster needs
  Result<std::vector<std::string>> disabled_service;  // its units and mounts
  Result<std::vector<std::string>> stopped_service;   // its units that are not active

  std::optional<bool> lies_on_drbd(const MountFacts& mount) const;  // nullopt: it cannot tell
  bool has_flush_proxy() const;                                     // of the step durable-uploads
  bool shares_its_kernel()
      const;  // a container, or a kernel that is a process: no clock of its own
};

struct KernelFacts {
  std::string release;
  std::string drbd;  // version of its module; empty: it has none
};

// What the kernel has logged since the node's boot. Times are in seconds since 1970.
struct DrbdLog {
  std::optional<std::int64_t> promoted_s;
  // When it last saw each peer's copy as current, by the name of the connection.
  std::map<std::string, std::int64_t> lost_copy_s;
  bool has_aborted_journal = false;  // of the file system, since it was last mounted
};

struct DrbdFacts {
  std::string node;
  std::string resource;
  std::vector<std::string> members;  // every node that runs it, by the cluster file
  Result<std::string> version;       // "8.4.11"
  Result<DrbdNodeState> state;
  Result<DrbdOptions> options;        // what the kernel has, defaults included
  Result<DrbdOptions> config;         // what the files say, `common` included
  std::string config_file;            // "/etc/drbd.d/r0.res"
  std::vector<std::string> managers;  // who else looks after it: linstor, pacemaker, drbd-reactor
  Result<std::vector<std::string>> not_applied;  // commands that would make the kernel as the file
  Result<std::vector<KernelFacts>> kernels;      // the last one starts next
  Result<std::vector<std::string>> signature;    // of its module; see secure_boot.sh
  Result<std::vector<std::string>> astray;  // files where the volume belongs and is not mounted
  Result<std::string> boot_service;         // "enabled", "disabled" ...
  bool is_down = false;                     // DRBD says that the resource is not up
  bool waits_at_boot = false;
  std::vector<DrbdGeneration> generations;  // empty: not known
  DrbdLog log;                              // empty for a user who may not read the journal

  bool is_version_8() const { return version && version->starts_with("8"); }
  bool is_managed_by(std::string_view manager) const;
};

// Of the node where users arrive.
struct EntryFacts {
  std::string node;
  Argv named;                          // the addresses in the files of its proxy
  std::map<std::string, bool> pinged;  // by address: whether it answers
};

struct LintFacts {
  Cluster cluster;
  std::string today;  // "2026-12-19"
  std::vector<HostFacts> hosts;
  std::vector<DrbdFacts> drbd;          // of the nodes that run it
  std::vector<DrbdFacts> further_drbd;  // the same, for the resources of `drbd.also`
  std::vector<K8sFacts> k8s;            // of the nodes that were asked for its API
  std::optional<ServiceFacts> service;
  EntryFacts entry;
  UpgradeTarget target;
  Argv switched_off;  // silent nodes, by the word of their power control
  // By node: whether its power control has told its state. Errc::cancelled: nobody waited for it.
  std::map<std::string, Status> power_controls;

  // Where a node has mounted what lies on DRBD.
  std::set<std::string> replicated_places() const;
  // The API to trust: the first that is ready, else the first; nullptr if none was queried.
  const K8sFacts* k8s_that_answers() const;
  std::string primary() const;  // as DRBD says; empty unless exactly one node is
  Result<UserPath> path() const;
};

// `asked` is how long the node had to answer, by our clock.
struct AskedAt {
  double from_s = 0;  // since 1970
  double to_s = 0;
};
HostFacts host_facts(const std::string& node, Answers answers, AskedAt asked);
DrbdFacts drbd_facts(const std::string& node, const DrbdConfig& drbd, Answers answers);
EntryFacts entry_facts(const std::string& node, const Answers& answers);
K8sFacts k8s_facts(const std::string& node, const Cluster& cluster, Answers answers,
                   const std::string& primary = {});

}  // namespace ernstfall
