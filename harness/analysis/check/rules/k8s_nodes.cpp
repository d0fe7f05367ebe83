// k8s_nodes: whether Kubernetes itself is in order, and whether it can bear a loss.

#include "harness/analysis/check/rule.h"
#include "harness/foundation/drbd/version.h"

namespace ernstfall {
namespace {

constexpr int kCertificateDays = 30;

// Major and minor: between these nodes may differ only so far.
std::optional<VersionNumbers> k8s_minor(const K8sNode& node) {
  auto numbers = version_numbers(node.version);
  if (numbers) numbers->back() = 0;
  return numbers;
}

const K8sNode* oldest_control(const std::vector<K8sNode>& nodes) {
  const K8sNode* oldest = nullptr;
  for (const K8sNode& node : nodes)
    if (node.control && (oldest == nullptr || k8s_minor(node) < k8s_minor(*oldest))) oldest = &node;
  return oldest;
}

// Upstream supports nodes that are up to three minor versions older than the API, and none newer.
bool too_far_apart(const K8sNode& node, const K8sNode& api) {
  constexpr int kMayBeOlder = 3;
  const auto node_minor = k8s_minor(node);
  const auto api_minor = k8s_minor(api);
  if (!node_minor || !api_minor) return false;
  return *node_minor > *api_minor || (*api_minor)[1] - (*node_minor)[1] > kMayBeOlder;
}

std::string kubectl_node(const char* verb, const K8sNode& node) {
  return fmt::format("kubectl {} {}", verb, shell_quote_word(node.in_api));
}

const LintRule kK8sRules[] = {
    {.id = "k8s.api",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_api,
     .why = Msg::lint_k8s_api_why,
     .source = "https://kubernetes.io/docs/reference/using-api/health-checks/",
     .judge =
         [](const LintFacts& facts, Look& look) {
           for (const K8sFacts& k8s : facts.k8s) {
             look.at(k8s.node);
             const std::string* ready = look.need(k8s.ready);
             if (ready != nullptr && *ready != "ok")
               look.about({}).found(ready->empty() ? "/readyz" : *ready, "journalctl -u k3s -n 50");
           }
         }},
    {.id = "k8s.node-ready",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_node,
     .why = Msg::lint_k8s_node_why,
     .source = "https://kubernetes.io/docs/reference/node/node-status/#condition",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           if (nodes == nullptr) return;
           for (const K8sNode& node : *nodes)
             if (node.ready != "True")
               look.found(node.name + ": Ready=" + node.ready, kubectl_node("describe node", node));
         }},
    {.id = "k8s.node-pressure",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_pressure,
     .why = Msg::lint_k8s_pressure_why,
     .source = "https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           if (nodes == nullptr) return;
           for (const K8sNode& node : *nodes)
             for (const std::string& pressure : node.pressures)
               look.found(node.name + ": " + pressure, kubectl_node("describe node", node));
         }},
    {.id = "k8s.cordoned",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_cordoned,
     .why = Msg::lint_k8s_cordoned_why,
     .source = "https://kubernetes.io/docs/concepts/nodes/node/#manual-node-administration",
     .judge =
         [](const LintFacts& facts, Look& look) {
           const K8sFacts* k8s = facts.k8s_that_answers();
           if (k8s == nullptr) return;
           look.at(k8s->node);
           const auto* nodes = look.need(k8s->nodes);
           if (nodes == nullptr) return;
           // A failover leaves the former Primary cordoned on purpose; path.standby judges that.
           for (const K8sNode& node : *nodes)
             if (node.cordoned && node.name != facts.cluster.moved_from)
               look.found(node.name, kubectl_node("uncordon", node));
         }},
    {.id = "k8s.out-of-service",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_k8s_taint,
     .why = Msg::lint_k8s_taint_why,
     .source = "https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/"
               "#non-graceful-node-shutdown",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           if (nodes == nullptr) return;
           for (const K8sNode& node : *nodes)
             if (node.out_of_service && node.ready == "True")
               look.found(node.name,
                          kubectl_node("taint node", node) + " node.kubernetes.io/out-of-service-");
         }},
    {.id = "k8s.versions",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_versions,
     .why = Msg::lint_k8s_versions_why,
     .source = "https://kubernetes.io/releases/version-skew-policy/",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           const K8sNode* api = nodes == nullptr ? nullptr : oldest_control(*nodes);
           if (api == nullptr) return;
           for (const K8sNode& node : *nodes)
             if (too_far_apart(node, *api))
               look.about(node.name).found({Msg::lint_k8s_versions_what,
                                            {node.name, node.version, api->name, api->version}},
                                           "kubectl get nodes");
         }},
    {.id = "k8s.etcd-even",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_etcd,
     .why = Msg::lint_k8s_etcd_why,
     .source = "https://docs.k3s.io/datastore/ha-embedded",
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           if (nodes == nullptr) return;
           std::vector<std::string> members;
           for (const K8sNode& node : *nodes)
             if (node.etcd) members.push_back(node.name);
           if (!members.empty() && members.size() % 2 == 0)
             look.found(join(members, ", "), "kubectl get nodes -l node-role.kubernetes.io/etcd");
         }},
    {.id = "k8s.etcd-snapshot",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_snapshot,
     .why = Msg::lint_k8s_snapshot_why,
     .source = "https://docs.k3s.io/cli/etcd-snapshot",
     .judge =
         [](const HostFacts& host, Look& look) {
           const std::string* age = look.need(host.etcd_snapshot);
           if (age == nullptr || *age == "0" || *age == "1") return;
           look.about({}).found(
               *age == "never" ? Text(Msg::lint_k8s_snapshot_none)
                               : Text(Msg::lint_k8s_snapshot_what, {*age}),
               host.kubernetes == "rke2" ? "rke2 etcd-snapshot save" : "k3s etcd-snapshot save");
         }},
    {.id = "k8s.certificates",
     .severity = LintSeverity::error,
     .title = Msg::lint_k8s_certificates,
     .why = Msg::lint_k8s_certificates_why,
     .source = "https://docs.k3s.io/cli/certificate",
     .judge =
         [](const HostFacts& host, Look& look) {
           const auto* certificates = look.need(host.certificates);
           if (certificates == nullptr) return;
           const ExpiryFacts* first = nullptr;
           for (const ExpiryFacts& one : *certificates)
             if (!one.days)
               look.unknown(one.name + ": openssl does not tell when it expires");
             else if (first == nullptr || *one.days < *first->days)
               first = &one;
           if (first != nullptr && *first->days < kCertificateDays)
             look.about(first->name)
                 .found({Msg::lint_days_left, {first->name, std::to_string(*first->days)}},
                        host.kubernetes == "kubeadm" ? "kubeadm certs renew all"
                        : host.kubernetes == "rke2"  ? "systemctl restart 'rke2*'"
                                                     : "systemctl restart 'k3s*'");
         }},
    {.id = "k8s.coredns",
     .severity = LintSeverity::warning,
     .title = Msg::lint_k8s_dns,
     .why = Msg::lint_k8s_dns_why,
     .source = "https://github.com/k3s-io/k3s/issues/1606",
     .cost = LintCost::pods_move_late,
     .judge =
         [](const K8sFacts& k8s, Look& look) {
           const auto* nodes = look.need(k8s.nodes);
           const auto* deployments = look.need(k8s.deployments);
           if (nodes == nullptr || deployments == nullptr || nodes->size() < 2) return;
           const auto is_on_every_node = [](const Hop& hop) {
             return hop.kind == HopKind::dns && hop.is_node_local;
           };
           if (k8s.path && std::ranges::any_of(k8s.path->hops, is_on_every_node)) return;
           for (const K8sDeployment& deployment : *deployments)
             if (deployment.name == "kube-system/coredns" && deployment.replicas == 1)
               look.found("replicas: 1",
                          "kubectl -n kube-system scale deployment coredns --replicas=2");
         }},
};

}  // namespace

std::span<const LintRule> k8s_rules() {
  return kK8sRules;
}

}  // namespace ernstfall
