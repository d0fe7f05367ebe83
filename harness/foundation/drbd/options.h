// options: what `drbdsetup show` says of the kernel, and `drbdadm dump` of the files, of DRBD 8.4 and 9. Both print DRBD's own
// language, which drbdadm reads again: so one reader does, and 8.4 has no JSON. Pure: no I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

struct DrbdOption {
  std::vector<std::string>
      blocks;  // around it, the outermost first, as printed: resource "r0", net
  std::string key;
  std::string value;    // without quotes; "a address ipv4 192.0.2.11:7789" after `host`
  std::string printed;  // the same with its quotes

  std::string block() const { return blocks.empty() ? std::string() : blocks.back(); }
};

struct DrbdOptions {
  std::vector<DrbdOption> all;

  // The distinct values across all connections and volumes.
  std::vector<std::string> values(std::string_view key) const;
  bool has(std::string_view key, std::string_view value) const;
};

// Errc::protocol: it is cut off, or something else.
Result<DrbdOptions> parse_drbd_options(std::string_view text);

// Whether option `quorum` lets only one part of a cluster that falls apart go on: majority, all, or a number that is more than
// half of the members.
bool is_drbd_quorum(std::string_view option, std::size_t members);
// `allow-remote-read no` takes a peer off the voters, so a node may have the quorum all alone.
inline constexpr std::string_view kRemoteRead = "allow-remote-read";
inline bool drops_voters(const DrbdOptions& options) {
  return options.has(kRemoteRead, "no");
}

}  // namespace ernstfall
