// cluster_keys: the keys of a cluster file, and the rules between them.
#include "harness/input/cluster/cluster_keys.h"

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/window.h"

namespace ernstfall {
namespace {

using yaml::Format;
using yaml::Keys;
using yaml::required;

void guard_keys(Keys& keys, ClusterGuards& guards, const Cluster& cluster) {
  const auto window_problem = [](std::string_view key, const std::string& text) {
    const auto window = parse_window(text);
    return window ? std::string() : fmt::format("{}: {}", key, window.error().what);
  };
  keys.integer("max_nodes", guards.max_nodes, 1, 1000,
               {"most nodes under a fault at once", "`1`; no limit when `disposable`"});
  keys.words("windows", guards.windows, {yaml::any_text().schema, window_problem},
             {"when runs may begin, in local time: `\"02:00-05:00\"`, `\"Mon-Fri 01:00-04:00\"`, "
              "`\"Sat,Sun 22:00-06:00\"`; a window may span midnight",
              "always"});
  keys.duration(
      "outage_max", guards.outage_max, Nanos(0),
      {"a fault that awaits a failover is undone after this time, or after its own `hold`; users "
       "are not held back for longer before one",
       "no limit"});
  keys.flag(
      "cross_kubelet_limits", guards.cross_kubelet_limits,
      "ignore `spare_kubelet` in scenarios: the kubelet may then evict pods and delete images");
  keys.flag("lose_unflushed_writes", guards.lose_unflushed_writes,
            "begin faults without protecting users first, so that they lose real files");
  keys.flag("rely_on_power_control", guards.rely_on_power_control,
            "let nightly runs cut power by the switch, although the node then stays off if "
            "Ernstfall's machine fails");
  if (!keys.writing() || guards.settle_before_cut != ClusterGuards().settle_before_cut)
    keys.duration("settle_before_cut", guards.settle_before_cut, Nanos(0),
                  "a power cut or crash waits until its node and the service there have been up "
                  "for this long, unless the cluster is `disposable`");
  if (!keys.writing() || !guards.test_pod)
    keys.boolean("test_pod", guards.test_pod, "let a rehearsal create a test pod for the standby");
  if (keys.writing() && guards.harness_needs.empty()) return;
  keys.distinct_words(
      "harness_needs", guards.harness_needs, node_format(cluster),
      {"nodes that Ernstfall depends on in a way it cannot detect, such as the host "
       "of its virtual machine: no fault takes them away",
       "none"});
}

void nights_keys(Keys& keys, NightsConfig& nights) {
  keys.boolean("rehearse", nights.rehearse, "begin every nightly run with the rehearsal");
  keys.choice("faults", nights.faults, {"nightly", "weekly", "monthly", "never"},
              "how often the other scenarios run: `nightly`, `weekly`, `monthly` or `never`");
  keys.distinct_words("scenarios", nights.scenarios, yaml::any_text(),
                      {"names or tags of the scenarios that run; `-word` excludes, and wins",
                       "those tagged `nightly`"});
  keys.refuse_empty("scenarios", "scenarios: the list is empty; to run none, say `faults: never`");
  keys.place(nights.scenarios_place, "scenarios");
  keys.boolean("detach", nights.detach,
               "let the rehearsal detach a standby's disk that is no plain LVM volume; otherwise "
               "it only compares the disks, unless the cluster is `disposable`");
}

void ssh_keys(Keys& keys, SshAccess& ssh) {
  keys.choice("transport", ssh.transport, {"libssh2", "openssh", "local", "auto", "docker"},
              "`auto` uses libssh2 if it can match `ssh`, otherwise `openssh`; `local` is this "
              "machine; `docker` is the container that `host` names");
  keys.text("host", ssh.host, address_format(),
            {"host name, address or ssh_config alias", "`address`"});
  keys.integer("port", ssh.port, 1, 65535, {"", "as `ssh` would; with `identity` alone, `22`"});
  keys.text("user", ssh.user, yaml::free_text(),
            {"", "as `ssh` would; with `identity` alone, `root`"});
  keys.path("identity", ssh.identity_file,
            {"private key file, readable only by you; used alone (no `ssh_config` or `transport: "
             "openssh`), it bypasses your ssh_config",
             "the keys and the agent that `ssh` would use"});
  keys.path("known_hosts", ssh.known_hosts_file,
            {"the host's key must be in this file, or in the system's",
             "as `ssh` would; with `identity` alone, `~/.ssh/known_hosts`"});
  keys.path("ssh_config", ssh.ssh_config_file,
            {"file that replaces both", "yours and the system's"});
  if (ssh.transport == Transport::libssh2 || ssh.transport == Transport::local)
    keys.refuse("ssh_config", "ssh_config: not with transport: libssh2 or local");
  keys.duration("connect_timeout", ssh.connect_timeout, std::chrono::milliseconds(1), "");
}

// A control that does not tell the nodes apart would cut the wrong machine's power.
bool can_be_shared(const PowerConfig& power) {
  using Kind = PowerConfig::Kind;
  if (power.kind != Kind::command)
    return power.kind == Kind::none || power.kind == Kind::lab || power.kind == Kind::docker;
  return std::ranges::all_of(
      std::array{power.on, power.off, power.status},
      [](const Argv& command) { return matches_glob("*{node}*", join(command, " ")); });
}

// A file that Ernstfall stores has these settings under each node.
Node shared_node_keys(Keys& keys) {
  Node shared;
  if (keys.writing()) return shared;
  const auto ssh = [](Keys& inner, SshAccess& access) {
    ssh_keys(inner, access);
    inner.refuse("host", "host: expected it under one node");
  };
  const auto visit = [&ssh](Keys& inner, Node& node) {
    inner.mapping("ssh", node.ssh, ssh, {"a node's own `ssh` overrides single keys", "see below"});
    power_key(inner, node);
    if (!can_be_shared(node.power))
      inner.refuse("power",
                   "power: this would switch the same machine for every node; expected "
                   "{node} in each command, or `power` under each node");
  };
  keys.mapping("all_nodes", shared, visit,
               "`ssh` and `power` of every node that does not set them; in power commands, "
               "`{node}` stands for its name");
  return shared;
}

void take_shared_settings(Keys& keys, Node& node, const Node& shared) {
  node.ssh = shared.ssh;
  node.ssh.host = node.address;
  if (keys.given("power")) return;
  node.power = shared.power;
  for (Argv* command : {&node.power.on, &node.power.off, &node.power.status})
    for (std::string& word : *command) word = replace_all(word, "{node}", node.name);
}

void node_keys(Keys& keys, Node& node, const Node& shared) {
  // Network faults write these into rules, so they are numbers and not names.
  const auto ip_problem = [&node](std::string_view key, const std::string& text) {
    if (!is_ip_address(text))
      return fmt::format("{}: \"{}\" is not an IP address", key, elide(text, 80));
    return text == node.address ? fmt::format("{}: {} is the node's \"address\" already", key, text)
                                : std::string();
  };
  keys.place(node.place);
  keys.text(
      "address", node.address, address_format(),
      required(
          "IP address or host name, for probes; with `transport: docker`, the container's name"));
  keys.words("addresses", node.more_addresses, {yaml::any_text().schema, ip_problem},
             "further IP addresses of the node (a storage network, IPv6): network faults between "
             "nodes hit all of them");
  keys.distinct_words(
      "roles", node.roles, yaml::plain_name(),
      "names; `role:NAME` in scenarios. Usual: `drbd-primary`, `drbd-secondary`, `ingress`, "
      "`control`, `monitoring`, and `service` for the node that runs it (with pods, every node "
      "that may)");
  keys.texts("labels", node.labels, yaml::free_text(), yaml::free_text(),
             "name -> text, for people and for `label:NAME=TEXT` in scenarios");
  keys.boolean("protected", node.is_protected, "never the target of a fault");
  keys.text("kubernetes_name", node.kubernetes_name,
            {"what `{primary}` and `{standby}` become in a runbook's `kubectl`", "its name"});
  if (keys.reading()) take_shared_settings(keys, node, shared);
  keys.mapping("ssh", node.ssh, ssh_keys, {"how to reach it", "see below"});
  power_key(keys, node);
  if (node.power.kind == PowerConfig::Kind::docker && !node.is_in_docker())
    keys.refuse("power", "power: the kind docker needs \"ssh: {transport: docker}\"");
}

void mount_key(Keys& keys, std::string& mount, const yaml::About& about) {
  constexpr const char* kByKubelet = "kubelet";
  if (mount.empty() && keys.writing()) mount = kByKubelet;
  keys.text("mount", mount,
            yaml::like("^(/|kubelet$)", "; expected a path, as /srv/cloud, or kubelet"), about);
  if (mount == kByKubelet) mount.clear();
}

Format disk_format() {
  return yaml::like("^/", "; expected a path, as /dev/vg0/cloud");
}

void further_resource_keys(Keys& keys, FurtherResource& further, const DrbdConfig& first) {
  keys.text("resource", further.resource, required("its name"));
  if (keys.reading() && !further.resource.empty() &&
      (further.resource == first.resource ||
       std::ranges::count(first.also, further.resource, &FurtherResource::resource) > 1))
    keys.refuse("resource", fmt::format("resource: {} is named twice", further.resource));
  mount_key(keys, further.mount, required("where the Primary mounts it, or `kubelet`"));
  keys.text("disk", further.disk, disk_format(), "the device below it");
}

void drbd_keys(Keys& keys, DrbdConfig& drbd, const Cluster& cluster) {
  keys.text("resource", drbd.resource, required("`r0`"));
  keys.distinct_words("nodes", drbd.nodes, node_format(cluster),
                      required("every node that runs it, diskless ones included; at least two"));
  keys.schema("nodes", {{"minItems", 2}});
  if (drbd.nodes.size() == 1)
    keys.refuse("nodes", "nodes: a resource on one node is no replica; expected two or more");
  mount_key(keys, drbd.mount,
            "where the Primary mounts the volume: `{volume}` in scenarios and runbooks; `kubelet` "
            "for a CSI volume");
  keys.text("disk", drbd.disk, disk_format(),
            "the device below DRBD on the nodes with data: `{disk}` in scenarios");
  keys.bitrate("line_rate", drbd.line_bits_per_s,
               {"the slowest replication link in its slower direction, such as `20Mbit`: predicts "
                "how long a resync takes",
                "as measured in earlier runs, or unknown"});
  if (keys.writing() && drbd.also.empty()) return;
  const auto further = [&drbd](Keys& inner, FurtherResource& value) {
    further_resource_keys(inner, value, drbd);
  };
  keys.list("also", drbd.also, "a further resource", further,
            {"further resources that the service lies on, on the same nodes", "none"});
}

void ignore_keys(Keys& keys, IgnoredFinding& ignored, const Cluster& cluster) {
  keys.place(ignored.place);
  keys.text("rule", ignored.rule, yaml::plain_name(),
            required("as `check` names it: `drbd.verify`"));
  keys.text("node", ignored.node, node_format(cluster), {"only findings on this node", "any"});
  keys.text("what", ignored.what, {"only findings that contain this text", "any"});
  for_now_keys(keys, ignored.reason, ignored.until, "expiry date");
}

void cluster_keys(Keys& keys, Cluster& cluster) {
  keys.text("cluster", cluster.name, yaml::plain_name(),
            required("name of the cluster; also names the lock that keeps two runs apart"));
  keys.boolean("disposable", cluster.disposable,
               "may be destroyed; otherwise `run` asks for `--yes`");
  // Runs of earlier releases have no such key, and must not differ from new ones by its default.
  if (!keys.writing() || cluster.language != Language::english)
    keys.choice("language", cluster.language, {"en", "de"}, "of pages and messages");
  keys.number("time_scale", cluster.time_scale, 1, 1000,
              "multiplies deadlines and an upgrade trial's waits, but not expectations");
  keys.mapping("nights", cluster.nights, nights_keys, {"what `ernstfall night` runs", "see below"});
  const Node shared = shared_node_keys(keys);
  const auto node = [&shared](Keys& inner, Node& value) { node_keys(inner, value, shared); };
  keys.named("nodes", cluster.nodes, "node", node, required("name -> node, at least one"));
  keys.refuse_empty("nodes", "the cluster has no nodes");
  const auto guards = [&](Keys& inner, ClusterGuards& value) { guard_keys(inner, value, cluster); };
  keys.mapping("guards", cluster.guards, guards, {"limits on what a run may do", "see below"});
  const auto drbd = [&](Keys& inner, DrbdConfig& value) { drbd_keys(inner, value, cluster); };
  keys.mapping("drbd", cluster.drbd, drbd, "the replicated resource");
  if (cluster.is_in_docker())
    keys.refuse("drbd", "drbd: nodes in Docker have no kernel of their own for it");
  const auto service = [&](Keys& inner, ServiceConfig& value) {
    service_keys(inner, value, cluster);
  };
  keys.mapping("service", cluster.service, service, "the service that users access");
  workloads_key(keys, cluster.workloads);
  keys.duration(
      "takeover_after", cluster.takeover_after, Nanos(0),
      {"how long your own automation needs to move the service; `0s`: nothing does. Faults with "
       "`await_takeover` wait for it",
       "as Pacemaker, drbd-reactor or Kubernetes would need, if one of them can move it"});
  const auto runbook = [](Keys& inner, Runbook& value) {
    yaml::About steps("steps that move the service to the standby",
                      "required, unless there is only `repair`");
    steps.is_required = inner.reading() && (!inner.given("repair") || inner.given("restore"));
    runbook_keys(inner, value, steps);
    restore_after_takeover_key(inner, value);
    inner.schema(
        OrderedJson::parse(R"({"anyOf": [{"required": ["steps"]}, {"required": ["repair"]}]})"));
    if (inner.writing() && value.repair.empty()) return;
    inner.list("repair", value.repair, "an operator step", runbook_step_keys,
               {"steps that a run may take if users are not served after its undo, such as a "
                "restart; here `{primary}` and `{service-node}` mean the node that is Primary then",
                "none: the run ends as an emergency"});
    inner.duration("repair_after", value.repair_after, std::chrono::milliseconds(1),
                   {"how long the service gets to recover by itself first; scaled",
                    "until the scenario's limit has passed, and `2min` in `heal`"});
  };
  keys.mapping("runbook", cluster.runbook, runbook,
               {"manual failover steps, for attended scenarios; `ernstfall init` proposes one",
                "the lab's, with its mount unit and `point-ingress`"});
  monitoring_keys(keys, cluster);
  const auto ignored = [&](Keys& inner, IgnoredFinding& value) {
    ignore_keys(inner, value, cluster);
  };
  keys.list("ignore", cluster.ignored, "an ignored finding", ignored,
            {"`check` findings to ignore for now", "none"});
  accept_key(keys, cluster.accepted);
  accept_risks_key(keys, cluster);
  notify_key(keys, cluster.notify);
  keys.mapping("household", cluster.household, household_keys,
               {"the files that users upload, for searches and capacity", "see below"});
  year_key(keys, cluster.year);
  twin_key(keys, cluster.twin);
}

}  // namespace

yaml::Format node_format(const Cluster& cluster) {
  return {yaml::plain_name().schema, [&cluster](std::string_view, const std::string& name) {
            if (cluster.find_node(name) != nullptr) return std::string();
            std::vector<std::string> names = pluck(cluster.nodes, &Node::name);
            return fmt::format("there is no node \"{}\"{}", name, yaml::suggestion(name, names));
          }};
}

Result<Cluster> parse_cluster(std::string_view text, const std::filesystem::path& path) {
  Cluster cluster;
  cluster.source = path;
  const auto visit = [&cluster](Keys& keys) { cluster_keys(keys, cluster); };
  ERNSTFALL_CHECK(yaml::read_keys(text, path, "the cluster file", visit));
  return cluster;
}

Result<Cluster> load_cluster(const std::filesystem::path& path) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(path));
  return parse_cluster(text, path);
}

std::string dump_cluster(const Cluster& cluster) {
  Cluster copy = cluster;
  return yaml::write_keys([&copy](Keys& keys) { cluster_keys(keys, copy); });
}

FileFormat cluster_format() {
  return yaml::describe_file(
      "cluster file",
      "What is under test: nodes, roles, how to reach and power them, what runs where.",
      [](Keys& keys) {
        Cluster cluster;
        cluster_keys(keys, cluster);
      });
}

std::vector<std::string> Node::addresses() const {
  return with_more({address}, more_addresses);
}

Node docker_node(const std::string& name, const std::string& container) {
  Node node;
  node.name = name;
  node.address = node.ssh.host = container;
  node.ssh.transport = Transport::docker;
  node.power.kind = PowerConfig::Kind::docker;
  return node;
}

bool Cluster::is_in_docker() const {
  return std::ranges::any_of(nodes, &Node::is_in_docker);
}

bool Node::has_role(std::string_view role) const {
  return contains(roles, role);
}

const Node* Cluster::find_node(std::string_view wanted) const {
  return find_by(nodes, &Node::name, wanted);
}

std::vector<Cluster> Cluster::further_resources() const {
  std::vector<Cluster> views;
  if (drbd)
    for (const FurtherResource& further : drbd->also)
      views.emplace_back(*this).drbd = {
          further.resource,      drbd->nodes, further.mount, further.disk,
          drbd->line_bits_per_s, {},          true};
  return views;
}

std::vector<Cluster> Cluster::each_resource() const {
  std::vector<Cluster> views = further_resources();
  views.insert(views.begin(), *this);
  return views;
}

bool Cluster::runs_drbd(std::string_view node) const {
  return drbd && contains(drbd->nodes, node);
}

}  // namespace ernstfall
