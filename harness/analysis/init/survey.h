// survey: nodes as they were found, to be described in a cluster file.
#pragma once

#include <map>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/path/containers.h"
#include "harness/foundation/core/answers.h"
#include "harness/foundation/drbd/members.h"
#include "harness/input/cluster/cluster.h"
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
  DrbdMembers members;    // by the node's own files
  std::string role;       // of the node that said this: "Primary"; empty: it is not up
  bool diskless = false;  // on purpose: it has no copy
  std::vector<std::string> devices = {};  // "drbd0"
  std::int64_t size_kib = 0;
};

// What a node knows by two words: a device and where it is mounted.
using Pairs = std::vector<std::pair<std::string, std::string>>;

struct SurveyedNode {
  SshAccess ssh;                       // how it was reached
  std::string name;                    // `uname -n`, in full
  std::vector<std::string> addresses;  // on its interfaces: "192.0.2.11/24"
  // At which SSH found it; then those of any node that DRBD and Kubernetes know.
  std::vector<std::string> reached;
  std::vector<Replicated> replicated;
  bool drbd_unread = false;           // DRBD is there, and its state could not be read
  std::vector<std::string> managers;  // "pacemaker", "drbd-reactor"
  std::string lacks_root;             // why; empty: the user is root, or may become it
  Nanos survey_took{};
  Nanos round_trip{};   // of a command that does nothing
  Pairs volumes;        // device -> where it is mounted, of those that lie on DRBD
  Pairs devices_below;  // such a device -> "drbd0"
  Pairs volume_users;   // such a place -> a unit that uses it
  Pairs promoters;      // drbd-reactor's configuration -> its resource
  std::map<std::string, std::vector<std::string>> needs;   // a listener's unit -> units and paths
  std::map<std::string, std::vector<std::string>> mounts;  // mount unit -> services that it starts
  Pairs backends;  // configuration file -> an address in it, of programs that pass users on
  std::vector<Listener> listeners;
  std::vector<std::string> certificate_names;  // "cloud.example.org", of its port 443
  bool control = false;                        // it has a key for the API of Kubernetes
  std::vector<Route> routes;                   // as that API has them
  std::vector<OwnedPod> pods;
  std::vector<NodeContainer> containers;
  Answers answers{std::string_view()};
  std::vector<std::string> unknown;  // "listeners: ss ended with 1"

  const Listener* listener(
      std::initializer_list<int> ports) const;  // nullptr: no process listens there
};

SurveyedNode read_survey(const SshAccess& ssh, const Answers& answers);

// "root@192.0.2.11:2222", of which only the host must be there: Errc::usage when it is not like this.
Result<SshAccess> parse_ssh_target(const std::string& text);
// Asks every node at once, by a program that only reads. Errors are joined, a line for each node.
Result<std::vector<SurveyedNode>> survey_nodes(const std::vector<SshAccess>& nodes,
                                               const std::stop_token& stop, double time_scale = 1);

}  // namespace ernstfall
