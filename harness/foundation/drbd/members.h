// members: who runs a resource and at which addresses, by what `drbdadm dump` says of the files. Pure: no I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/drbd/options.h"

namespace ernstfall {

// A section `on`, `floating` or `stacked-on-top-of`.
struct DrbdHost {
  std::vector<std::string> names;  // as `uname -n` says them; none: DRBD knows it otherwise
  std::string address;             // "192.0.2.11"; empty: only its connections have one
  std::string
      disk;  // of its first volume: "/dev/vg0/data"; "none": it has no copy; empty: not said

  // `name` may have been cut at a dot; of `addresses` each may end with its network: "192.0.2.11/24".
  bool is(const std::string& name, const std::vector<std::string>& addresses) const;
  std::string text() const;  // by which a person knows it
};

struct DrbdMembers {
  std::string resource;
  std::vector<DrbdHost> hosts;
};
std::vector<DrbdMembers> drbd_members(const DrbdOptions& config);  // of each resource there

// Between which replicas talk, each once: "ipv4 192.0.2.11:7789". Also of `drbdsetup show`.
std::vector<std::string> drbd_addresses(const DrbdOptions& options);
std::string drbd_host_of(std::string_view address);  // "192.0.2.11"

}  // namespace ernstfall
