// host_sections: the parsers of those sections of a node that have several users. Pure.
#pragma once

#include <set>

#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

struct Mount {
  std::string device;
  std::string place;
  std::string type;
  Argv options;

  bool has(std::string_view option) const;
  // After an error. Since Linux 6.12, ext4 goes on saying "rw" then.
  bool has_stopped_writing() const { return has("emergency_ro") || has("shutdown"); }
};
// A line of /proc/mounts or fstab; nullopt: it mounts nothing.
std::optional<Mount> parse_mount(const std::string& line);
// A later mount at the same place hides an earlier one.
Fact<std::vector<Mount>> mounts_of(const NodeFacts& host);
std::optional<bool> lies_on_drbd(const NodeFacts& host,
                                 const Mount& mount);  // none: it cannot tell
// Where the node has mounted what lies on DRBD.
Fact<std::set<std::string>> replicated_places(const NodeFacts& host);

// The columns of df, for each writable file system whose end is trouble of the node's.
struct FreeSpace {
  std::string place;
  std::uint64_t free = 0;  // KiB in the section "space", and a count in "inodes"
  std::uint64_t used_percent = 0;
};
Fact<std::vector<FreeSpace>> free_space_of(const NodeFacts& host, const std::string& section);

struct ThinPool {
  std::string name;
  double used_percent = 0;  // of data or of metadata, whichever is fuller
};
Fact<std::vector<ThinPool>> thin_pools_of(const NodeFacts& host);

// The node's clock, since 1970. Dates are judged by it, as Kubernetes judges them.
Fact<double> clock_s_of(const NodeFacts& host);
// By each certificate's name, the days until it expires. Less than 0: it has. None: not known.
using Expiries = std::vector<std::pair<std::string, std::optional<int>>>;
Fact<Expiries> expiries_of(const NodeFacts& host, const std::string& section);
inline constexpr int kRenewalDays = 14;  // by then, a certificate should have been renewed
// The age of the newest backup in days, or "never".
Fact<std::string> backup_age_of(const NodeFacts& host, const std::string& section);

// A run holds the cluster, from whichever machine and cluster file.
struct RunLock {
  std::string owner;  // "RUN-ID on HOST (pid N)"
  Nanos left{};       // until it expires, unless a run that lives renews it
};
// The one that lasts longest. None: no node that answers shows one.
std::optional<RunLock> run_lock_in(const ClusterFacts& facts);

// Of a section with the output of `systemctl list-units`.
Fact<Argv> unit_names(const NodeFacts& host, const std::string& section);
// The lines of a section that have two words.
using Pairs = std::vector<std::pair<std::string, std::string>>;
Fact<Pairs> pairs_of(const NodeFacts& host, const std::string& section);
// The state of an enabled unit that moves the service by itself (ha.sh); empty: it is not enabled.
Fact<std::string> ha_unit_state(const NodeFacts& host, std::string_view unit);
inline constexpr std::string_view kFlushProxy =
    "flush-proxy.service";  // of the step durable-uploads

}  // namespace ernstfall
