// survey: nodes as survey.sh has found them, which describes each of its sections. Pure.
#pragma once

#include "harness/execution/facts/containers.h"
#include "harness/execution/facts/host_sections.h"
#include "harness/foundation/drbd/members.h"
#include "harness/input/kubernetes/pod_owners.h"
#include "harness/input/kubernetes/routes.h"

namespace ernstfall {

struct Listener {
  int port = 0;
  std::string unit;     // "apache2.service"; empty: none
  std::string address;  // "*", "0.0.0.0", "127.0.0.1" ...

  bool for_others() const;  // not for the node itself alone
};

struct Replicated {
  DrbdMembers members;  // by the node's own files
  DrbdNodeState state;  // not observed() if it is down
};

struct SurveyedNode : ApiLists {
  SshAccess ssh = {};  // how it was reached
  std::vector<Replicated> replicated = {};
  std::vector<Route> routes = {};  // as its API of Kubernetes has them

  bool is_control() const { return has("services"); }  // it has a key for that API
  // The address at which SSH found it; then those of any node that DRBD and Kubernetes know.
  Argv reached() const;
  Result<DrbdResources> running_resources() const;
  std::vector<Listener> listeners() const;
  std::optional<Listener> listener(std::initializer_list<int> ports) const;
  // The further words of a section's line that begins with `first`.
  std::optional<Argv> words_after(const std::string& section, const std::string& first) const;
  // These three are empty also where that is unknown, so a draft has to quote unknown().
  Argv lines_seen(const std::string& section) const;
  Pairs pairs_seen(const std::string& section) const;
  std::vector<NodeContainer> containers_seen() const;
  Argv unknown() const;  // every such section: "listeners: ss ended with 1"
};
std::vector<SurveyedNode> surveyed_nodes(const ClusterFacts& facts);

// For each node, the addresses by which the others reach it. Faults of the network cut it off from
// these; a bridge of its containers, its own DNS or an address that moves is none of them.
std::vector<Argv> own_addresses(const std::vector<SurveyedNode>& nodes);

// "root@192.0.2.11:2222", of which only the host must be there: Errc::usage when it is not like this.
Result<SshAccess> parse_ssh_target(const std::string& text);

}  // namespace ernstfall
