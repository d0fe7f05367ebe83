// plan_topology: adds to a topology what a plan needs to measure: the line, the volume's size, packages.
#pragma once

#include <set>

#include "lab/topology.h"

namespace ernstfall {

struct TwinWishes {
  std::string name;
  // These three are of the real cluster. A model that copies none keeps its own.
  double line_bits_per_s = 0;
  std::optional<double> round_trip_ms;
  std::optional<std::uint64_t> volume_bytes;
  std::set<std::string> packages;  // that the steps will install
  bool has_long_resyncs = true;
  bool has_hoster = false;  // the service's address is routed, and does not move by ARP
  bool needs_nat = false;   // a step redirects connections
};
Result<std::string> topology_for_plan(const std::filesystem::path& model, const TwinWishes& wishes);

// An address in the lab's network that no machine has, from the top.
std::string spare_address(const Topology& lab);

}  // namespace ernstfall
