// exposure: follows from a fault's traits, and from what in the cluster would react to it.
#include "harness/execution/run/protection/exposure.h"

#include <algorithm>

#include "harness/execution/run/timing/recovery_settings.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace exposure {
namespace {

using Kind = Exposure::Kind;

// From here on, a cluster manager may take a bad link for a dead one.
constexpr double kSevereLossPercent = 20;
constexpr Nanos kSevereDelay = std::chrono::seconds(1);

bool runs_any(const NodeFacts& node, std::initializer_list<std::string_view> units) {
  return std::ranges::any_of(fingerprint_lines(node, "units"),
                             [&](const std::string& line) { return starts_with_any(line, units); });
}

class Exposed {
 public:
  Exposed(const std::string& name, const FaultStep& step, const PreflightResult& plan,
          const Cluster& cluster)
      : name_(name), node_(*plan.state.find(name)), step_(step), plan_(plan), cluster_(cluster) {}

  Kind by(const FaultPlan& fault) const {
    const bool is_target = fault.node == name_;
    if (is_target && reach_of(step_).crashes) return Kind::node_dies;
    if (is_target && breaks_disk()) return Kind::volume_fails;
    const bool is_cut_off = (is_target && cuts_off_own_node(fault)) || takes_needed_vote(fault);
    const bool passes = fault.traits.has(FaultTrait::passes) || value("down").duration() > Nanos();
    if (is_cut_off && fails_without_quorum() && !fault.traits.has(FaultTrait::node_hangs))
      return passes ? Kind::may_be_reset : Kind::volume_fails;
    if (is_cut_off && may_be_given_up())
      return passes || ends_before_reset() ? Kind::may_be_reset : Kind::may_be_given_up;
    if (is_target && is_reset_on_trouble() && troubles_manager()) return Kind::may_be_reset;
    // Pacemaker fences either end of a broken link. Without a quorum, so may the owner's script.
    const bool either_end = runs_any(node_, {"pacemaker.service"}) || is_attended() ||
                            (has_own_takeover() && !has_quorum_rule());
    if (either_end && breaks_link(fault) && cluster_.runs_drbd(fault.node) &&
        (is_target || contains(other_ends(), name_)))
      return Kind::may_be_reset;
    return Kind::none;
  }

  Nanos reset_within() const {
    return is_reset_on_trouble() || has_own_takeover() ? failover().overdue_after : Nanos();
  }

 private:
  FailoverWait failover() const { return failover_wait(plan_, cluster_, std::nullopt); }
  bool has_own_takeover() const { return cluster_.takeover_after > Nanos(); }
  // Users would be served again while the node's reset is on its way.
  bool ends_before_reset() const {
    const Nanos held = step_.await_takeover
                           ? std::max(step_.hold, failover().limited(reset_within()))
                           : step_.hold;
    return !is_attended() && held < reset_within();
  }
  ParamValue value(std::string_view param) const {
    return param_of(type_, step_, param).value_or(ParamValue());
  }
  bool is_attended() const { return !plan_.operator_steps.empty(); }
  bool is_reset_on_trouble() const {
    return fences_itself(node_) || runs_any(node_, {"pacemaker.service"});
  }
  bool may_be_given_up() const {
    return is_attended() || is_reset_on_trouble() || !failover().by.empty();
  }
  bool has_quorum_rule() const {
    return std::ranges::any_of(options_.values("quorum"),
                               [](const std::string& rule) { return rule != "off"; });
  }
  bool fails_without_quorum() const {
    return has_quorum_rule() && options_.has("on-no-quorum", "io-error");
  }

  // DRBD hides the errors of its own disk, unless it was told to pass them on.
  bool breaks_disk() const {
    const bool is_hidden = plan_.state.replica(name_) != nullptr &&
                           !options_.has("on-io-error", "pass_on") &&
                           !options_.has("on-io-error", "call-local-io-error");
    const std::string device = value("device").text;
    return type_.strain == Strain::disk_errors &&
           !(is_hidden && (device.empty() || device == cluster_.drbd->disk));
  }

  bool breaks_link(const FaultPlan& fault) const {
    if (fault.traits.has_any({FaultTrait::link_cut, FaultTrait::node_isolated})) return true;
    const bool loses = type_.strain == Strain::loses_packets &&
                       std::max(value("share").number, value("loss").number) >= kSevereLossPercent;
    return reach_of(step_).disturbs_links &&
           (loses || std::max(value("delay").duration(), value("down").duration()) >= kSevereDelay);
  }

  // The nodes from which a fault on a link separates its target.
  Argv other_ends() const {
    const std::string from = value("from").text;
    if (from.empty() || from == "*") return pluck(cluster_.nodes, &Node::name);
    return resolve_targets(from, cluster_).value_or(Argv());
  }

  bool cuts_off_own_node(const FaultPlan& fault) const {
    if (fault.traits.has_any(
            {FaultTrait::node_isolated, FaultTrait::node_hangs, FaultTrait::quorum_lost}))
      return true;
    if (!breaks_link(fault) || !cluster_.drbd || !has_quorum_rule()) return false;
    const Argv ends = other_ends();
    return std::ranges::all_of(cluster_.drbd->nodes, [&](const std::string& member) {
      return member == name_ || contains(ends, member);
    });
  }

  // Whether a rule such as "majority" or "2" holds only while all of so many are there.
  bool needs_all(std::string_view option, std::size_t count) const {
    return std::ranges::any_of(options_.values(option), [count](const std::string& rule) {
      return rule == "all" || (rule == "majority" && count <= 2) ||
             parse_number<std::size_t>(rule) >= std::max<std::size_t>(count, 2);
    });
  }

  // A fault elsewhere costs this node its quorum if it has no vote or copy to spare.
  bool takes_needed_vote(const FaultPlan& fault) const {
    if (!has_quorum_rule() || !cluster_.runs_drbd(fault.node)) return false;
    const auto copies = std::ranges::count_if(cluster_.nodes, &Node::has_copy);
    const bool needs_copy =
        needs_all("quorum-minimum-redundancy", static_cast<std::size_t>(copies));
    const bool needs_vote = needs_all("quorum", cluster_.drbd->nodes.size());
    const auto is_needed = [&](const std::string& member) {
      return member != name_ && cluster_.runs_drbd(member) &&
             (needs_vote || (needs_copy && cluster_.find_node(member)->has_copy()));
    };
    if (fault.node == name_)
      return breaks_link(fault) && std::ranges::any_of(other_ends(), is_needed);
    // A member that leaves in an orderly way gives up its vote, but not the need for its copy.
    const FaultReach reach = reach_of(step_);
    return is_needed(fault.node) && !fault.traits.has(FaultTrait::rehearsal) &&
           (reach.crashes || (needs_copy && reach.takes_copies) ||
            fault.traits.has_any({FaultTrait::node_hangs, FaultTrait::quorum_lost}) ||
            (breaks_link(fault) && contains(other_ends(), name_)));
  }

  bool troubles_manager() const {
    // Memory that is only taken up to a level, or from one unit, stalls nothing else.
    if (type_.strain == Strain::stalls_node)
      return value("until").text != "level" && value("unit").text.empty();
    return std::ranges::any_of(units_hit(step_, cluster_), [](const std::string& unit) {
      return starts_with_any(unit, {"corosync", "pacemaker", "sbd", "drbd-reactor"}) ||
             unit.find("watchdog") != std::string::npos;
    });
  }

  const std::string& name_;
  const NodeFacts& node_;
  const DrbdOptions options_ = all_drbd_options(node_);
  const FaultStep& step_;
  const FaultType& type_ = *find_fault(step_.fault);
  const PreflightResult& plan_;
  const Cluster& cluster_;
};

}  // namespace
}  // namespace exposure

bool fences_itself(const NodeFacts& node) {
  return exposure::runs_any(node, {"sbd.service", "drbd-reactor.service"});
}

bool holds_data(const std::string& node, const ClusterFacts& state, const Cluster& cluster) {
  if (!cluster.drbd && cluster.find_node(node)->has_role("service")) return true;
  return std::ranges::any_of(state.resources(node), &DrbdFacts::is_primary);
}

std::vector<Exposure> exposures_of(const PlannedStep& planned, const PreflightResult& plan,
                                   const Cluster& cluster) {
  std::vector<Exposure> all;
  for (const std::string& name : pluck(plan.state.nodes, &NodeFacts::node)) {
    // A container's writes stay in the page cache of its host.
    if (cluster.find_node(name)->is_in_docker()) continue;
    const exposure::Exposed exposed(name, planned.step, plan, cluster);
    Exposure worst{name};
    for (const FaultPlan& fault : planned.plans)
      worst.kind = std::max(worst.kind, exposed.by(fault));
    if (worst.kind == Exposure::Kind::may_be_given_up) worst.reset_within = exposed.reset_within();
    if (worst.kind != Exposure::Kind::none) all.push_back(std::move(worst));
  }
  return all;
}

}  // namespace ernstfall
