// fault_traits: what a fault does, in the terms used to judge a run. Each fault declares it in its
// own file, the history records it, and the checks, the predictions and the assessment read it:
// none of them goes by a fault's name.
#pragma once

#include <array>
#include <cstdint>
#include <initializer_list>
#include <string_view>
#include <vector>

namespace ernstfall {

enum class FaultTrait : std::uint8_t {
  // What fails: `assess` asks for these.
  node_dies,      // no power or kernel; needs intervention
  node_restarts,  // it starts again by itself
  node_isolated,  // running but unreachable
  node_hangs,     // its kernel answers, and nothing else does
  link_cut,       // two nodes lose some or all traffic between them
  disk_fails,
  volume_full,
  process_dies,
  pods_deleted,  // the fault includes terminating pods
  process_hangs,
  // What others notice.
  peer_silent,        // it goes silent without notifying its DRBD peers
  peer_told,          // it notifies its DRBD peers
  quorum_lost,        // it reaches no other member of DRBD's quorum
  replication_alone,  // the cut link carries only replication, no user traffic
  stands_alone,       // its DRBD was told to disconnect: StandAlone until the undo
  // How it ends and what it proves.
  power_cut,       // by the node's power control, which is then known to work
  unit_killed,     // systemd's settings say when the unit starts again
  ends_by_itself,  // in one of its modes at least: its hold is a deadline
  rehearsal,       // nothing fails: a failover is tried on a copy (harness/execution/rehearsal)
  passes,          // it is over before its undo, which only tidies up
  // Everyday events: `assess` asks for these, too.
  unit_restarted,  // in good order
  large_upload,
  timed_crash,  // in place of `power_cut`: the kernel panics, and restarts after a set time
};

inline constexpr std::array<std::string_view, 23> kFaultTraitNames{
    "node-dies",      "node-restarts", "node-isolated",  "node-hangs",        "link-cut",
    "disk-fails",     "volume-full",   "process-dies",   "pods-deleted",      "process-hangs",
    "peer-silent",    "peer-told",     "quorum-lost",    "replication-alone", "stands-alone",
    "power-cut",      "unit-killed",   "ends-by-itself", "rehearsal",         "passes",
    "unit-restarted", "large-upload",  "timed-crash"};

class FaultTraits {
 public:
  constexpr FaultTraits() = default;
  constexpr FaultTraits(std::initializer_list<FaultTrait> traits) {
    for (const FaultTrait trait : traits) add(trait);
  }
  constexpr void add(FaultTrait trait) { bits_ |= bit(trait); }
  constexpr void remove(FaultTrait trait) { bits_ &= ~bit(trait); }
  constexpr bool has(FaultTrait trait) const { return (bits_ & bit(trait)) != 0; }
  constexpr bool has_any(const FaultTraits& traits) const { return (bits_ & traits.bits_) != 0; }

  std::vector<std::string_view> names() const {
    std::vector<std::string_view> names;
    for (std::size_t i = 0; i < kFaultTraitNames.size(); ++i)
      if (has(static_cast<FaultTrait>(i))) names.push_back(kFaultTraitNames[i]);
    return names;
  }
  // Ignores names unknown to this version.
  void add(std::string_view name) {
    for (std::size_t i = 0; i < kFaultTraitNames.size(); ++i)
      if (kFaultTraitNames[i] == name) add(static_cast<FaultTrait>(i));
  }

 private:
  static constexpr std::uint32_t bit(FaultTrait trait) {
    return std::uint32_t{1} << static_cast<unsigned>(trait);
  }
  std::uint32_t bits_ = 0;
};

// What a second copy is there for. Any other fault only strains the cluster.
inline constexpr FaultTraits kFailureTraits{
    FaultTrait::node_dies,    FaultTrait::node_restarts, FaultTrait::node_isolated,
    FaultTrait::node_hangs,   FaultTrait::link_cut,      FaultTrait::disk_fails,
    FaultTrait::process_dies, FaultTrait::process_hangs, FaultTrait::pods_deleted,
    FaultTrait::peer_told,    FaultTrait::quorum_lost,   FaultTrait::unit_restarted};

}  // namespace ernstfall
