// resync: how much DRBD resyncs after its Primary has crashed, and how long that takes. Pure.
//
// A crashed Primary cannot know which of its last writes reached the peer, so it fetches every
// extent of its activity log again. On a volume in use that log is full.
#pragma once

#include <cstdint>
#include <optional>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/drbd/options.h"

namespace ernstfall {

struct CrashResync {
  std::uint64_t bytes = 0;     // with a full activity log
  bool by_checksums = false;   // csums-alg: blocks that are equal do not cross the line
  double max_bytes_per_s = 0;  // DRBD's own limit

  std::uint64_t line_bytes() const;
  // `line_bits_per_s` is 0 if the rate of the line is not known; then there is no longest time.
  Nanos shortest(double line_bits_per_s) const;
  std::optional<Nanos> longest(double line_bits_per_s) const;
};

// `options` may hold several resources; those it leaves out have DRBD's defaults.
CrashResync crash_resync(const std::string& resource, const DrbdNodeState& primary,
                         const DrbdOptions& options);

}  // namespace ernstfall
