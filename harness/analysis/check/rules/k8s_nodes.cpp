// k8s_nodes: whether Kubernetes itself is in order, and whether it can bear a loss.
#include "harness/analysis/check/rule.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

constexpr int kCertificateDays = 30;

std::string kubectl_node(const char* verb, const Json& node) {
  return fmt::format("kubectl {} {}", verb, shell_quote_word(object_name(node)));
}

// Upstream supports nodes that are up to three minor versions older than the API, and none newer.
void judge_version_skew(const K8sFacts& api, Look& look) {
  constexpr int kMayBeOlder = 3;
  const auto minor_of = [](const Json& node) {
    auto numbers = version_numbers(kubelet_version(node));
    if (numbers) numbers->back() = 0;
    return numbers;
  };
  const Json* oldest = nullptr;
  for (const Json& node : look.items(api, "nodes"))
    if (is_control_node(node) && (oldest == nullptr || minor_of(node) < minor_of(*oldest)))
      oldest = &node;
  const auto of_api = oldest == nullptr ? std::nullopt : minor_of(*oldest);
  for (const Json& node : api.items("nodes"))
    if (const auto own = minor_of(node);
        own && of_api && (*own > *of_api || (*of_api)[1] - (*own)[1] > kMayBeOlder))
      look.about(look.name_of(node))
          .found({Msg::lint_k8s_versions_what,
                  {look.name_of(node), kubelet_version(node), look.name_of(*oldest),
                   kubelet_version(*oldest)}},
                 "kubectl get nodes");
}

void judge_k8s_certificates(const NodeFacts& host, Look& look) {
  std::multimap<int, std::string> by_days;
  for (const auto& [name, days] : look.each(expiries_of(host, "certificates"))) {
    if (days)
      by_days.emplace(*days, name);
    else
      look.unknown(name + ": openssl does not tell when it expires");
  }
  if (by_days.empty() || by_days.begin()->first >= kCertificateDays) return;
  const auto& [days, name] = *by_days.begin();
  const Result<std::string> kind = host.word("kubernetes");
  look.about(name).found({Msg::lint_days_left, {name, std::to_string(days)}},
                         kind == "kubeadm" ? "kubeadm certs renew all"
                         : kind == "rke2"  ? "systemctl restart 'rke2*'"
                                           : "systemctl restart 'k3s*'");
}

void judge_coredns(const K8sFacts& api, Look& look) {
  const std::size_t nodes = look.items(api, "nodes").size();
  look.items(api, "deployments");
  const Json& coredns = api.item("deployments", "kube-system", "coredns");
  const auto is_on_every_node = [](const Hop& hop) {
    return hop.kind == HopKind::dns && hop.is_node_local;
  };
  if (nodes < 2 || (api.path && std::ranges::any_of(api.path->hops, is_on_every_node))) return;
  if (!coredns.is_null() && json_integer_at(coredns, {"spec", "replicas"}).value_or(1) == 1)
    look.found("replicas: 1", "kubectl -n kube-system scale deployment coredns --replicas=2");
}

}  // namespace

const std::vector<LintRule> kK8sNodeRules{
    {.id = "k8s.api",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_api,
     .source = "https://kubernetes.io/docs/reference/using-api/health-checks/",
     .judge =
         [](const ClusterFacts& facts, Look& look) {
           for (const K8sFacts& api : facts.k8s)
             if (const auto ready = look.at(api.node).need(api.word("ready"));
                 ready && ready != "ok")
               look.about({}).found(ready->empty() ? "/readyz" : *ready, "journalctl -u k3s -n 50");
         }},
    {.id = "k8s.node-ready",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_node,
     .source = "https://kubernetes.io/docs/reference/node/node-status/#condition",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& node : look.items(api, "nodes"))
             if (!is_ready(node))
               look.found(look.name_of(node) + ": Ready=" + kubernetes_condition(node, "Ready"),
                          kubectl_node("describe node", node));
         }},
    {.id = "k8s.node-pressure",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_pressure,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/",
     .judge =
         [](const K8sFacts& api, Look& look) {
           for (const Json& node : look.items(api, "nodes"))
             for (const char* pressure : {"MemoryPressure", "DiskPressure", "PIDPressure"})
               if (kubernetes_condition(node, pressure) == "True")
                 look.found(look.name_of(node) + ": " + pressure,
                            kubectl_node("describe node", node));
         }},
    {.id = "k8s.cordoned",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_cordoned,
     .source = "https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration",
     .judge =
         [](const K8sFacts& api, Look& look) {
           // A failover leaves the former Primary cordoned on purpose; path.standby judges that.
           for (const Json& node : look.items(api, "nodes"))
             if (json_at(node, {"spec", "unschedulable"}) == true &&
                 look.name_of(node) != look.facts.cluster.moved_from)
               look.found(look.name_of(node), kubectl_node("uncordon", node));
         }},
    {.id = "k8s.out-of-service",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_taint,
     .source = "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/"
               "#non-graceful-node-shutdown",
     .judge =
         [](const K8sFacts& api, Look& look) {
           const std::string key = "node.kubernetes.io/out-of-service";
           const auto is_that = [&key](const Json& taint) {
             return json_at(taint, {"key"}) == key;
           };
           for (const Json& node : look.items(api, "nodes"))
             if (is_ready(node) && std::ranges::any_of(json_at(node, {"spec", "taints"}), is_that))
               look.found(look.name_of(node), kubectl_node("taint node", node) + " " + key + "-");
         }},
    {.id = "k8s.versions",
     .severity = LintSeverity::warning,
     .hinders = {.kubernetes = true},
     .title = Msg::lint_k8s_versions,
     .source = "https://kubernetes.io/releases/version-skew-policy/",
     .judge = judge_version_skew},
    {.id = "k8s.etcd-even",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_etcd,
     .source = "https://docs.k3s.io/datastore/ha-embedded",
     .judge =
         [](const K8sFacts& api, Look& look) {
           Argv members;
           for (const Json& node : look.items(api, "nodes"))
             if (json_at(node, {"metadata", "labels"}).contains("node-role.kubernetes.io/etcd"))
               members.push_back(look.name_of(node));
           if (!members.empty() && members.size() % 2 == 0)
             look.found(join(members, ", "), "kubectl get nodes -l node-role.kubernetes.io/etcd");
         }},
    {.id = "k8s.etcd-snapshot",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_snapshot,
     .source = "https://docs.k3s.io/cli/etcd-snapshot",
     .judge =
         [](const NodeFacts& host, Look& look) {
           const auto age = look.need(backup_age_of(host, "etcd-snapshot"));
           if (!age || *age == "0" || *age == "1") return;
           look.about({}).found(*age == "never" ? Text(Msg::lint_k8s_snapshot_none)
                                                : Text(Msg::lint_k8s_snapshot_what, {*age}),
                                host.word("kubernetes") == "rke2" ? "rke2 etcd-snapshot save"
                                                                  : "k3s etcd-snapshot save");
         }},
    {.id = "k8s.certificates",
     .severity = LintSeverity::error,
     .title = Msg::lint_k8s_certificates,
     .source = "https://docs.k3s.io/cli/certificate",
     .judge = judge_k8s_certificates},
    {.id = "k8s.coredns",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_dns,
     .source = "https://github.com/k3s-io/k3s/issues/1606",
     .cost = LintCost::pods_move_late,
     .judge = judge_coredns},
};

}  // namespace ernstfall
