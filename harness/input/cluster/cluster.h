// cluster: what is under test: nodes, roles, how to reach and power them, what runs where.
// Plain structs, decoded from a cluster file by load_cluster(); see docs/reference/cluster-file.md.
#pragma once

#include <algorithm>
#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/language.h"
#include "harness/foundation/remote/remote.h"
#include "harness/input/cluster/household.h"
#include "harness/input/cluster/runbook.h"
#include "harness/input/cluster/year.h"
#include "harness/input/config/file_format.h"

namespace ernstfall {

// Where a secret is, never what it is. Files must have mode 0600 (or 0400).
struct SecretRef {
  enum class Kind { none, environment, file };
  Kind kind = Kind::none;
  std::string name;        // variable or path
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};
Result<std::string> read_secret(const SecretRef& secret);

// How a node's power is switched. Each kind confirms the state that it set. A field is the key of
// the same name in the cluster file; the kind determines which apply.
struct PowerConfig {
  enum class Kind { none, lab, command, libvirt, netcup, amt, redfish, ipmi, docker };
  Kind kind = Kind::none;
  std::string lab;  // lab: name of the lab; the node has the same name there
  // command: argv run on this machine; `status` prints "on" or "off" as its first word.
  Argv on;
  Argv off;
  Argv status;
  std::string uri;        // libvirt: connection URI
  std::string domain;     // libvirt
  std::string url;        // netcup, amt, redfish: without the API path
  std::string server;     // netcup: server number
  std::string system;     // redfish: id of the system at its controller
  std::string host;       // ipmi: controller address
  int port = 623;         // ipmi
  int cipher_suite = -1;  // ipmi; -1: ipmitool negotiates it
  std::string user;       // amt, redfish, ipmi
  SecretRef secret;       // "password" (amt, redfish, ipmi) or "refresh_token" (netcup)
  // For https: a CA to trust instead of the system's, or a single pinned certificate, whatever its
  // name and issuer. Both empty: the system's CAs.
  std::string ca_file;
  std::string pinned_certificate_file;
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};
// As in the cluster file: "none", "redfish" ...
std::string_view power_kind_name(PowerConfig::Kind kind);
std::vector<std::string> power_kind_names();  // all of them, in the order of the enum

struct Node {
  std::string name;
  std::string address;                           // for probes (ping, TCP)
  std::vector<std::string> more_addresses = {};  // additional: storage network, IPv6 ...
  std::vector<std::string> roles = {};           // such as drbd-primary, ingress or service
  std::map<std::string, std::string> labels = {};
  SshAccess ssh = {};
  PowerConfig power = {};
  bool is_protected = false;         // never the target of a fault
  std::string place = {};            // "file:line:col"; empty when it comes from no file
  std::string kubernetes_name = {};  // empty: `name`

  bool has_role(std::string_view role) const;
  bool has_copy() const { return has_role("drbd-primary") || has_role("drbd-secondary"); }
  std::vector<std::string> addresses() const;  // all of them, `address` first
  bool is_in_docker() const { return ssh.transport == Transport::docker; }
};
// Its address is the container's name, which is its name in Kubernetes too.
Node docker_node(const std::string& name, const std::string& container);

// A further resource that the service lies on. It runs on the same nodes as the first.
struct FurtherResource {
  std::string resource;
  std::string mount;  // empty: as in DrbdConfig
  std::string disk;
};

struct DrbdConfig {
  std::string resource;              // "r0"
  std::vector<std::string> nodes;    // every node that runs the resource, diskless ones included
  std::string mount = "/srv/cloud";  // where the Primary mounts it; empty: the kubelet does
  std::string disk = "/dev/mapper/data";  // DRBD's backing device on each data node
  double line_bits_per_s = 0;             // of the slowest replication line; 0: not known
  std::vector<FurtherResource> also = {};
  bool is_further = false;  // see Cluster::further_resources()
};

// `productname` on the status page of OpenCloud.
inline constexpr std::string_view kOpenCloudProduct = "OpenCloud";

// The service's health check: a page, and what it must contain.
struct HealthRequest {
  std::string path = "/status.php";            // as in OpenCloud, ownCloud and Nextcloud
  std::string json = R"({"installed":true})";  // members that the answer must have; "{}": none
  std::string contains = {};                   // text that must be in it
};

// Pods by their labels, as kubectl takes them.
struct PodSelection {
  std::string name_space = "default";
  std::string selector;  // "app=cloud"
};

// The owner of pods that serve users or use the volume.
struct Workload {
  std::string name;  // as kubectl takes it: "statefulset/db"
  PodSelection pods;
  int replicas = 1;
  std::string managed_by = {};  // what would undo a change: "application/argocd/home"

  bool is_cron_job() const { return name.starts_with("cronjob/"); }
};

// Containers that run without Kubernetes.
struct ServiceContainers {
  std::string engine = "docker";  // or "podman"
  std::vector<std::string> names = {};
};

// A web server, and how to get in.
struct WebAccess {
  std::string url = {};
  std::string resolve_address = {};  // connect there instead of asking DNS; empty: DNS
  std::string ca_file = {};          // pinned CA; empty: the system's
  std::string user = {};
  SecretRef password = {};
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};

// Its `url` is the one that users have: https://cloud.example/
struct ServiceConfig : WebAccess {
  // WebDAV path of the user's files, percent-encoded: "/dav/spaces/ID"; empty: the default shared
  // by OpenCloud, ownCloud and Nextcloud.
  std::string files_path = {};
  // The same service without the ingress: node name -> base URL. Optional.
  std::map<std::string, std::string> direct_urls;
  // systemd units whose processes answer users, as "apache2.service"; empty: not known.
  std::vector<std::string> units = {};
  // Instead, where Kubernetes runs it: the pods that answer users, one at a time.
  std::optional<PodSelection> pods = {};
  HealthRequest health = {};
  std::optional<Nanos> timeout = {};  // how long users wait for an answer
  Argv client = {};                   // instead of `url`: a program that stores and reads values
  std::optional<ServiceContainers> containers = {};  // instead of `units` and `pods`
  std::string volume = {};  // the mount point of its data, where there is no DRBD

  bool has_client() const { return !client.empty(); }
  // An own `files_path` may be open to everybody.
  bool can_store() const { return has_client() || !user.empty() || !files_path.empty(); }
};

// `client`, with the path of a shipped one in place of its name.
Argv client_command(const ServiceConfig& service);

// Its `url` is without /api/v1: http://10.77.0.14:9090
struct PrometheusConfig : WebAccess {
  // "alerts": http://10.77.0.14:9090/api/v1/alerts
  std::string api_url(std::string_view what) const;
};

// `limits` reads its alert rules.
struct GrafanaConfig : WebAccess {
  SecretRef token = {};  // of a service account, instead of a user and a password
};

// Where alarms show up; a run measures how long they take. Its `url` returns all of them.
struct AlarmConfig : WebAccess {
  std::string marker = R"("state":"firing")";  // appears once per alarm
};

// A `check` finding that the owner has accepted for now.
struct IgnoredFinding {
  std::string rule;  // "drbd.verify"
  std::string node;  // empty: any
  std::string what;  // part of the finding's text; empty: any
  std::string reason;
  std::string until;       // "2027-03-01": the first day it is reported again
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};

// A scenario outcome that the owner has accepted for now: these limits replace the scenario's. They
// never change a run's verdict, only whether it is reported as news.
struct AcceptedOutcome {
  std::string scenario = {};
  std::optional<Nanos> rto_max = {};           // none: the scenario's limit
  std::optional<std::uint64_t> lost_max = {};  // the same
  std::optional<Nanos> redundancy_max = {};    // the same
  std::string reason = {};
  std::string until = {};  // "2027-03-01": the first day on which it is news again
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};

// A standing risk that the owner lives with for now.
struct AcceptedRisk {
  std::string subject;  // as the status page names it: "node:load"
  std::string reason = {};
  std::string until = {};  // "2027-03-01": the first day on which it is a risk again
  std::string place = {};  // "file:line:col"; empty when it comes from no file
};

// A recipient of night results. Fields match the cluster file's keys; the kind determines which
// apply. Never stored in a run folder.
struct NotifyConfig {
  enum class Kind {
    url,
    command,
    healthchecks,
    ntfy,
    gotify,
    uptime_kuma,
    apprise,
    mail,
    alertmanager,
    silence,
    grafana
  };
  enum class Event { start, run, good, bad, changed, dirty, weekly };
  Kind kind = Kind::url;
  std::vector<Event> on;  // subscribed events
  bool repeat = false;    // also resend bad news from an earlier night
  std::string url;        // may hold {secret}, like headers and body
  std::string method = "POST";
  std::map<std::string, std::string> headers;
  std::string body;
  Argv command;             // gets the text on its stdin
  std::string to;           // mail
  std::string config_file;  // apprise; empty: its own
  std::string ca_file;      // empty: the system's
  std::map<std::string, std::string>
      match;  // silence: label -> regular expression; empty: the cluster's nodes
  SecretRef secret;
  Nanos timeout = std::chrono::seconds(10);  // per try
  std::string place = {};                    // "file:line:col"; empty when it comes from no file
};
// As in the cluster file: "uptime-kuma", "changed" ...
std::string_view notify_kind_name(NotifyConfig::Kind kind);
std::string_view notify_event_name(NotifyConfig::Event event);

// For a lab: the cluster that it copies, and what it lacks. Shown at the top of reports.
struct TwinOf {
  std::string name;                             // "home"
  std::map<std::string, std::string> versions;  // there: "drbd@prod": "9.2.4"
  std::vector<std::string> lacks;               // see twin_lacks()
};
// What a copy may lack, as in the files: "kubernetes", "quorum" ...
const std::vector<std::string>& twin_lacks();

// Limits of what a run may do to this cluster.
struct ClusterGuards {
  int max_nodes =
      0;  // nodes that faults may hold at the same time; 0: no limit if disposable, else 1
  // When runs may begin, in local time: "02:00-05:00", "Sat,Sun 22:00-06:00", "Mon-Fri
  // 01:00-04:00"; none: always.
  std::vector<std::string> windows;
  std::vector<std::string> harness_needs = {};  // nodes without which it cannot undo a fault
  std::optional<Nanos> outage_max = {};         // of a fault that awaits a failover
  bool cross_kubelet_limits = false;
  bool test_pod = true;
  bool lose_unflushed_writes = false;  // of real users: faults begin without protection
  bool rely_on_power_control = false;  // to bring a node back, even if nobody watches
  Nanos settle_before_cut = std::chrono::minutes(3);
};

struct NightsConfig {
  enum class Faults { nightly, weekly, monthly, never };
  bool rehearse = true;
  Faults faults = Faults::never;            // how often scenarios other than the rehearsal run
  std::vector<std::string> scenarios = {};  // names or tags; "-word" excludes
  std::string scenarios_place = {};         // "file:line:col"
  bool detach = false;                      // the rehearsal may detach the standby's disk
};

struct Cluster {
  std::string name;
  std::filesystem::path source;  // the file it came from
  bool disposable = false;       // may be destroyed; a lab is, a real cluster is not
  Language language = Language::english;
  double time_scale = 1.0;  // deadlines (never expectations) are multiplied by this
  ClusterGuards guards;
  bool destruction_confirmed = false;  // by the user who started this run; never in a file
  bool is_unattended = false;          // nobody watches this run; never in a file
  bool from_environment = false;       // only $ERNSTFALL_CLUSTER named its file
  std::vector<Node> nodes;             // in file order
  // The file's Primary, while another node has its role: see with_primary(). Never in a file.
  std::string moved_from;
  std::optional<DrbdConfig> drbd;
  std::optional<ServiceConfig> service;
  std::vector<Workload> workloads;  // the service's own comes first
  // How long something unknown to Ernstfall needs to take over; 0: nothing does. None: detected.
  std::optional<Nanos> takeover_after;
  std::optional<Runbook> runbook;  // none: usual_runbook()
  std::optional<PrometheusConfig> prometheus;
  std::optional<GrafanaConfig> grafana;
  std::optional<AlarmConfig> alarm;
  std::vector<IgnoredFinding> ignored;
  std::vector<AcceptedRisk> accepted_risks;
  std::vector<AcceptedOutcome> accepted;  // one per scenario
  std::vector<NotifyConfig> notify;
  std::optional<NightsConfig> nights;
  std::optional<YearConfig> year;
  std::optional<TwinOf> twin;
  std::optional<Household> household;

  const Node* find_node(std::string_view name) const;
  const AcceptedOutcome* find_accepted(std::string_view scenario) const;
  bool runs_drbd(std::string_view node) const;
  // The cluster once for each resource of `drbd.also`, with that one in the place of the first.
  std::vector<Cluster> further_resources() const;
  std::vector<Cluster> each_resource() const;  // the cluster itself, then those
  bool serves_from_pods() const { return service && service->pods; }
  bool serves_from_containers() const { return service && service->containers; }
  bool is_in_docker() const;  // whether any node is
  // Several pods of the service are meant to run at once.
  bool has_replicated_pods() const {
    return !drbd && !workloads.empty() && workloads.front().replicas > 1;
  }
  bool has_web_service() const { return service && !service->has_client(); }
  std::vector<std::string> ingress_nodes() const {
    std::vector<std::string> names;
    for (const Node& node : nodes)
      if (node.has_role("ingress")) names.push_back(node.name);
    return names;
  }
  bool has_second_ingress() const { return ingress_nodes().size() > 1; }
  bool allows_repair() const { return runbook && !runbook->repair.empty(); }
  // Scaled. A run that knows its verdict sooner repairs sooner, unless the file sets this.
  Nanos repair_after() const {
    const Nanos usual = std::chrono::minutes(2);
    return scaled(runbook ? runbook->repair_after.value_or(usual) : usual);
  }
  // From the cluster file; defaults to the alerts of its Prometheus.
  std::optional<AlarmConfig> where_alarms_arrive() const;
  bool may_be_destroyed() const { return disposable || destruction_confirmed; }
  int max_nodes() const {
    return guards.max_nodes > 0 ? guards.max_nodes
           : disposable         ? static_cast<int>(nodes.size())
                                : 1;
  }
  Nanos scaled(Nanos duration) const {
    return Nanos(static_cast<std::int64_t>(static_cast<double>(duration.count()) * time_scale));
  }
};

// Errors are Errc::usage with "file:line:col" as place, what was expected, and the nearest valid
// name. Several problems are joined with newlines, one per line, each starting with its place.
Result<Cluster> load_cluster(const std::filesystem::path& path);
Result<Cluster> parse_cluster(std::string_view text, const std::filesystem::path& path);
// Finds problems that block a run although the file parses: missing or invalid keys, known hosts,
// secrets (mode 0600) or CA; two nodes that are the same machine. Checks this machine only. Not
// part of load_cluster(): a run folder must stay readable for heal and recheck. Errors as for
// load_cluster().
Status check_cluster(const Cluster& cluster);
// Keeps the cluster's secrets in memory, for a process that outlives their files: systemd removes a
// unit's credentials when the unit ends. Call it while the process has one thread.
void remember_secrets(const Cluster& cluster);
// YAML that load_cluster() reads back to the same value. Secrets stay references.
std::string dump_cluster(const Cluster& cluster);
FileFormat cluster_format();

}  // namespace ernstfall
