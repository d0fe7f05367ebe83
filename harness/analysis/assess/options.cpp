// options: what would close a gap. Each option states its cost.
#include "harness/analysis/assess/options.h"

#include <algorithm>

#include "harness/analysis/assess/rules.h"
#include "harness/analysis/remedy/advice.h"
#include "harness/analysis/run/drbd_quorum.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

using Values = std::vector<TextValue>;

std::string other_data_node(const Cluster& cluster, const std::string& node) {
  for (const Node& other : cluster.nodes)
    if (other.name != node && other.has_copy()) return other.name;
  return {};
}

GapOption option(Msg what, Msg trade_off, const Values& values = {}) {
  return {{what, values}, {trade_off, values}};
}

GapOption remedy(std::string_view name) {
  const RemedyAdvice advice = advice_of(name);
  return {advice.change, advice.cost};
}

std::vector<GapOption> take_over(AssessRule rule, const std::string& lost, const Cluster& cluster,
                                 bool drbd_nine) {
  std::vector<GapOption> options;
  const GapOption reactor = remedy("drbd-reactor");
  if (drbd_nine && cluster.drbd && cluster.drbd->nodes.size() >= kQuorumMembers)
    options.push_back(reactor);
  else
    options.push_back({{Msg::opt_promoter, {inner(reactor.what)}},
                       {Msg::opt_promoter_cost, {lost, inner(reactor.trade_off)}}});
  if (!drbd_nine) options.push_back(remedy("automatic-promotion"));
  options.push_back(
      option(Msg::opt_pacemaker, Msg::opt_pacemaker_cost, {other_data_node(cluster, lost), lost}));
  if (rule != AssessRule::served_again) return options;
  options.push_back(remedy("runbook"));
  if (has_runbook(cluster)) options.back().what = Msg::next_try_runbook;
  return options;
}

std::vector<GapOption> for_node(const Node& node, const Cluster& cluster) {
  std::vector<GapOption> options;
  if (node.has_role("ingress") && cluster.has_second_ingress()) {
    options.push_back(option(Msg::next_second_unused, Msg::opt_reading_cost));
  } else if (node.has_role("ingress")) {
    options.push_back(remedy("second-ingress"));
    options.push_back(option(Msg::opt_dns, Msg::opt_dns_cost, {node.name}));
  }
  if (node.has_role("control"))
    options.push_back(option(Msg::opt_control, Msg::opt_control_cost, {node.name}));
  return options;
}

bool same(const Text& a, const Text& b) {
  return say(Language::english, a) == say(Language::english, b);
}

}  // namespace

std::vector<GapOption> options_for(AssessRule rule, const FaultNeed& need, const Cluster& cluster,
                                   bool drbd_nine) {
  if (rule == AssessRule::redundancy) return {option(Msg::opt_resync, Msg::opt_resync_cost)};
  if (rule == AssessRule::target && !is_moving_pod(cluster)) return {remedy("faster-detection")};
  const Node* node = cluster.find_node(need.node);
  if (need.node == kServiceNode) return {option(Msg::opt_move_sooner, Msg::opt_move_sooner_cost)};
  switch (need.kind) {
    case NeedKind::data_power:
    case NeedKind::data_isolated:
    case NeedKind::data_hang:
    case NeedKind::restart:
      return take_over(rule, need.node, cluster, drbd_nine);
    case NeedKind::node_lost:
      return node == nullptr ? std::vector<GapOption>{} : for_node(*node, cluster);
    case NeedKind::link:
      if (need.peer == kServiceNode) return for_node(*node, cluster);
      return {option(Msg::opt_link, Msg::opt_link_cost, {need.node, need.peer})};
    case NeedKind::disk:
      return {option(Msg::opt_disk, Msg::opt_disk_cost)};
    case NeedKind::process_dies:
      // Kubernetes replaces a pod by itself, and the run's own advice says what kept it from that.
      if (cluster.serves_from_pods()) return {};
      return {option(Msg::opt_restart, Msg::opt_restart_cost)};
    case NeedKind::process_hangs:
      return {option(Msg::opt_watchdog_service, Msg::opt_watchdog_service_cost)};
    case NeedKind::stale_failover:
    case NeedKind::quorum_pair:
      break;
  }
  return {};
}

std::vector<GapOption> fencing_options(const Node& node, const Cluster& cluster, bool quorum_on,
                                       bool drbd_nine) {
  const GapOption quorum =
      quorum_on ? option(Msg::opt_prove_quorum, Msg::opt_prove_quorum_cost,
                         {node.name, join(faults_with({FaultTrait::quorum_lost}), ", ")})
                : option(Msg::opt_quorum, Msg::opt_quorum_cost, {node.name});
  std::vector<GapOption> options;
  if (!is_moving_pod(cluster)) options.push_back(quorum);
  if (can_be_fenced(node)) {
    options.insert(options.begin(),
                   option(Msg::opt_prove_power, Msg::opt_prove_power_cost,
                          {node.name, join(faults_with({FaultTrait::power_cut}), ", ")}));
    return options;
  }
  options.push_back(option(Msg::opt_amt, Msg::opt_amt_cost, {node.name}));
  if (!drbd_nine) options.push_back(remedy("automatic-promotion"));
  options.push_back(option(Msg::opt_plug, Msg::opt_plug_cost, {node.name}));
  return options;
}

std::vector<GapOption> data_options(AssessRule rule, const Cluster& cluster) {
  if (rule == AssessRule::everyday) return {option(Msg::series_advice, Msg::opt_everyday_cost)};
  if (rule == AssessRule::service_loss)
    return {cluster.has_web_service() ? remedy("durable-uploads")
                                      : option(Msg::opt_flush_first, Msg::opt_flush_first_cost)};
  if (is_moving_pod(cluster) && rule_entry(rule).breaks)
    return {option(Msg::opt_fence_pods, Msg::opt_fence_pods_cost),
            option(Msg::opt_one_node_volume, Msg::opt_one_node_volume_cost)};
  if (rule_entry(rule).breaks) return {option(Msg::opt_compare, Msg::opt_compare_cost)};
  return {};
}

void add_options(std::vector<GapOption>& to, const std::vector<GapOption>& more) {
  for (const GapOption& added : more) {
    const bool known =
        std::ranges::any_of(to, [&](const GapOption& have) { return same(have.what, added.what); });
    if (!known) to.push_back(added);
  }
}

}  // namespace ernstfall
