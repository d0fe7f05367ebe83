// redundancy: waits until the data is on every replica again, and follows the resync on the way.
#pragma once

#include <functional>
#include <optional>
#include <set>
#include <string>

#include "harness/execution/inject/journal_state.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

// From then on the probes ask less often, to spare the nodes and the history.
inline constexpr Nanos kLongTransfer = std::chrono::seconds(15);  // scaled

// How far a resync or a comparison is, from successive looks at what is left. Pure.
class ResyncProgress {
 public:
  // Whether less is left than ever since its peak: a line that drops again and again gets nowhere.
  bool take(SteadyTime at, std::uint64_t left_bytes);

  std::uint64_t done_bytes() const { return total_bytes_ - left_bytes_; }
  Nanos elapsed() const { return began_ ? last_ - *began_ : Nanos(); }
  std::optional<Nanos> time_left() const;
  Text text() const;  // "32 % of 4.8 GiB, about 33 min left"

 private:
  std::optional<SteadyTime> began_;
  SteadyTime last_;
  std::uint64_t total_bytes_ = 0;
  std::uint64_t left_bytes_ = 0;
  std::uint64_t least_bytes_ = 0;
};

struct RedundancyWait {
  Nanos patience{};  // without any progress
  // While a resync makes progress, the wait lasts this long instead; none: `patience` is final.
  std::optional<Nanos> resync_max = {};
  // Further nodes and resources: their resyncs are waited for, but nothing else about them.
  std::set<std::string> other_nodes = {};
  std::set<std::string> other_resources = {};
  // Called at each look once a resync turns out to be long; false ends the wait.
  std::function<bool()> during_long_resync = [] { return true; };
  // The same once the wait is long, and no resync is running.
  std::function<bool()> while_stuck = [] { return true; };
  Say say = [](std::string_view) {};

  // Adds the resources that were healthy in `before` (from state_to_json()).
  void add_other_resources(const nlohmann::json& before);
};

struct Redundancy {
  Text trouble;          // empty: restored
  bool pending = false;  // a resync is still making progress
  ResyncProgress resync;

  Open state() const { return pending ? Open::waits_for_resync : Open::waits_for_redundancy; }
};

// Gives up early if DRBD is StandAlone.
Redundancy wait_until_redundant(const NodeSet& nodes, const RedundancyWait& wait,
                                const std::stop_token& stop);

}  // namespace ernstfall
