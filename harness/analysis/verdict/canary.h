// canary: what happened to a block canary's acknowledged blocks.
//
// A block is acknowledged once the harness has received its acknowledgement. It is lost if a later
// read of the volume does not return it as written. It is lost out of order if a block issued after
// its acknowledgement survived, wholly or in part, which protocol C rules out even after a crash.
// Both are judged from a single read of one node.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

// Its ledger records are about blocks of the volume, not about files of the service.
bool is_canary(const History& history, SourceId source);
bool has_canary(const Cluster& cluster, const Scenario& scenario);  // on a replicated volume

struct LostCanaryBlock {
  std::uint64_t seq = 0;
  TimeNs acknowledged_at = 0;
  std::string found_as;  // empty, torn, wrong, gone
  std::string node;      // where it was looked for
  std::string saw;       // what the first wrong block of that file holds
  SourceId source = 0;
};

struct OrderViolation {
  LostCanaryBlock lost;
  std::uint64_t present = 0;   // the next block that survived
  bool other_stretch = false;  // written by another writer, after a restart
};

struct CanaryMeasurement {
  std::uint64_t stretches = 0;
  std::uint64_t acknowledged = 0;
  std::uint64_t acknowledged_before_effect = 0;
  std::optional<std::uint64_t> fewest_before_effect;  // of any one canary
  std::uint64_t torn = 0;                             // of the lost ones
  std::uint64_t indeterminate = 0;           // present, but no acknowledgement was received
  std::uint64_t unaudited = 0;               // acknowledged, but not covered by any audit
  std::vector<LostCanaryBlock> lost;         // by number
  std::vector<OrderViolation> out_of_order;  // by number of the lost block
  std::optional<TimeNs> last_before_effect;  // arrival of the last acknowledgement before it
  std::optional<double> last_before_ms;      // how long before the effect that was
  double longest_write_ms = 0;               // by the node's clock
  bool cached = false;                       // some file could not be read past the cache
  std::vector<std::string> nodes;            // the audited nodes
  std::string unread_why;                    // from the last failed audit
  std::uint64_t unreadable_events = 0;
};

CanaryMeasurement measure_canary(const History& history, const RunFacts& facts);
// Why there is no verdict, for both checks; empty: enough is known.
Text canary_unknown(const CanaryMeasurement& canary, const RunFacts& facts);

}  // namespace ernstfall
