// residue: differences between two cluster states, except in what other software manages. Pure.
//
// Node output is compared as sets of lines: the order in which rules, chains and units are listed
// changes with every start. What Kubernetes, Docker and libvirt make and remove by themselves is
// left out: their packet filter chains, the interfaces and mounts of pods, containers and guests,
// and the units of those mounts. A replaced pod has new ones, which are not residue.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>
#include <string_view>
#include <vector>

namespace ernstfall {

struct ClusterFacts;
class Footprint;

struct StateDifference {
  std::string node;
  std::string section;  // of the node's state, "nft"; empty: the node itself cannot be observed
  std::string was;      // removed lines; at most three, then a count of the rest
  std::string is;       // lines that are new; or why there is no state
  bool ours = true;     // the run may have caused it

  // "prod: nft: was ..., is ..."
  std::string text() const;
  // Whether it may resolve on its own: a unit may be starting, but a dead file system stays dead.
  bool may_pass() const;
};

// `before` comes from state_to_json(). Without a footprint, every difference is ours.
std::vector<StateDifference> state_differences(const nlohmann::json& before,
                                               const ClusterFacts& now,
                                               const Footprint* footprint = nullptr);

// The relevant lines of one section, sorted; each nftables rule includes its table and chain.
std::vector<std::string> comparable_lines(std::string_view section, std::string_view text);

}  // namespace ernstfall
