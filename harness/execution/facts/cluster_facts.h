// cluster_facts: all that is known of a cluster at one moment. Pure; read_facts.h asks for it.
//
// Each node answers a script in named sections (NodeFacts). A command reads only the scripts that it
// needs, and the rest stays empty. host_sections.h and containers.h parse the sections that have
// several users; any other is parsed by its only user.
#pragma once

#include <optional>

#include "harness/execution/facts/upgrade_target.h"
#include "harness/execution/facts/users_evidence.h"
#include "harness/execution/path/path.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/drbd/options.h"
#include "harness/input/kubernetes/api_lists.h"
#include "probes/http_judgement.h"
#include "probes/login_provider.h"

namespace ernstfall {

// What the kernel has logged since the node's boot. Times are in seconds since 1970.
struct DrbdLog {
  std::optional<std::int64_t> promoted_s;
  // When it last saw each peer's copy as current, by the name of the connection.
  std::map<std::string, std::int64_t> lost_copy_s;
  bool has_aborted_journal = false;  // of the file system, since it was last mounted
  std::string held_open_by = {};     // the program that DRBD has last named as being in its way
};

// One DRBD resource on one node; drbd.sh has its sections.
struct DrbdFacts : NodeFacts {
  std::string resource = {};
  Argv members = {};  // every node that runs it, by the cluster file

  // Of a resource that is down, the state is not observed().
  Result<DrbdNodeState> state = fail(Errc::unsupported, "not asked for");
  // What the kernel has, defaults included; and what the files say, `common` included.
  Result<DrbdOptions> options = fail(Errc::unsupported, "not asked for");
  Result<DrbdOptions> config = fail(Errc::unsupported, "not asked for");

  Result<DrbdNodeState> running() const;  // the state, or an error if the resource is down
  bool is_down() const;
  bool is_primary() const { return state && state->role == "Primary"; }
  Fact<std::string> config_file() const;  // "/etc/drbd.d/r0.res"
  Fact<std::string> version() const;      // "8.4.11"
  bool is_version_8() const;              // false also if version() is unknown
  Fact<std::string> manager() const;      // "pacemaker" or "drbd-reactor"; empty: neither
  Fact<DrbdLog> log() const;              // empty for a user who may not read the journal
  Argv unlisted_peers() const;            // its connections to nodes that are not among `members`
};

// The API of Kubernetes, as one node sees it; k8s.sh has its sections.
struct K8sFacts : ApiLists {
  Result<UserPath> path = {};  // only followed if pods run the service
  std::vector<Hop> hops = {};  // of that path, also while a node is down and it cannot be completed
};

// What a user would get who came now. Of the errors, only Errc::unreachable shows that the service
// failed to answer, and Errc::busy that it has turned this machine away.
struct ServiceFacts {
  ServiceConfig config;
  Result<int> page;              // the status of its first page
  Result<int> login;             // the status of the user's own files, by WebDAV
  Result<int> certificate_days;  // until it expires
  Result<bool> maintenance;      // OpenCloud says so of itself
  Result<int> health;            // the status of the page that says how it is
  std::string unhealthy = {};    // what that page lacks, by `service.health`; empty: nothing
  std::string product = {};      // as its status page names it
  std::string version = {};
  Nanos login_took = {};
  bool passed_flush_proxy = false;      // by a header of the health page
  Meaning meaning = Meaning::answered;  // of the status page's answer
  Result<LoginProvider> provider = fail(Errc::unsupported, "the service is no OpenCloud");
  // Those of Ernstfall's folders in which no upload has ever become readable.
  Result<Argv> stuck_folders = fail(Errc::unsupported, "the service is no OpenCloud");
  bool page_timed_out = false;

  Sight sight() const;  // the first of these answers that would stop a user
};

struct ClusterFacts {
  Cluster cluster;
  std::string read_utc = format_utc(wall_now());
  std::vector<NodeFacts> nodes = {};         // the silent ones too
  std::vector<DrbdFacts> drbd = {};          // the cluster file's resource, on each of its members
  std::vector<DrbdFacts> other_drbd = {};    // the further resources that were asked for
  std::vector<K8sFacts> k8s = {};            // from each node that may have a key for the API
  std::optional<ServiceFacts> service = {};  // as seen from this machine
  NodeFacts entry = {};                      // entry.sh, on the separate_entry_point()
  NodeFacts dying = {};                      // dying.sh, on the Primary while the service fails
  SecondLook second_look = {};               // empty unless the service or a node failed from here
  std::vector<NodeSight> provider_sights = {};  // likewise, of the login provider
  std::vector<InsideSight> provider_inside = {};
  UpgradeTarget target = {};
  Argv switched_off = {};  // silent nodes, by the word of their power control
  // By node: whether its power control has told its state. Errc::cancelled: nobody waited for it.
  std::map<std::string, Status> power_controls = {};

  const NodeFacts* find(const std::string& node) const;  // nullptr: it was not asked
  // Why each silent node is, by its name.
  std::map<std::string, std::string> unreachable() const;
  // The cluster file's resource on a node; nullptr: it does not run it, or has not told.
  const DrbdNodeState* replica(const std::string& node) const;
  // Every resource on one node, or on all. The cluster file's comes first.
  std::vector<const DrbdFacts*> resources(const std::string& node = {}) const;
  Argv primaries() const;       // of the cluster file's resource
  std::string primary() const;  // empty unless exactly one node is
  // The API to trust: the first that is ready, else the first; nullptr if none was asked.
  const K8sFacts* k8s_that_answers() const;
  Result<UserPath> path() const;  // with what else each node runs
  UsersState users() const;       // by the service's answers; the advice adds what DRBD proves
  std::optional<LoginEvidence> logins() const;  // none: no provider is known
  // The node is silent, but others see that it runs.
  bool is_locked_out_of(const std::string& node) const;
};

// From what host.sh, drbd.sh and k8s.sh have said.
NodeFacts host_facts(NodeFacts said);
DrbdFacts drbd_facts(NodeFacts said, const DrbdConfig& drbd);
K8sFacts k8s_facts(NodeFacts said, const Cluster& cluster, const std::string& primary = {});
// Adds a node that has answered survey.sh, under the name that it gives itself.
void add_surveyed_node(ClusterFacts& facts, const SshAccess& ssh, NodeFacts said);

// The only node where users arrive, if it has no copy of the data. Otherwise empty.
std::string separate_entry_point(const Cluster& cluster);
// Where each DRBD resource belongs; empty where the kubelet mounts it.
Argv volume_mounts(const Cluster& cluster);

}  // namespace ernstfall
