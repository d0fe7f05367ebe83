// rule: one thing that `check` looks for. A rule is one entry of a table in rules/, and its two
// sentences in harness/foundation/lang/lint_*.inc:
//
//   {.id = "drbd.flushes",
//    .severity = LintSeverity::warning,
//    .title = Msg::lint_flushes,  // what is wrong; the next sentence, lint_flushes_why, is its cost
//    .source = "drbd.conf(5): disk-flushes",
//    .judge = [](const DrbdFacts& drbd, Look& look) {
//      if (look.each(drbd.options).has("disk-flushes", "no"))
//        look.found("disk-flushes no", set_drbd_option(drbd, "disk { disk-flushes yes; }"));
//    }},
//
// It is pure, and asked for each node that has such facts, or once for the cluster; of Kubernetes once,
// for what the first API says that answers. A fact that it needs and that is not known makes it
// `unknown`, never passed. It asks first for what a node may lack by nature, and ends where that is.
#pragma once

#include <variant>

#include "harness/execution/facts/host_sections.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

// error: data or the service is in danger now. warning: the next fault does more harm than it need.
// notice: good to know, and no reason to be woken up.
enum class LintSeverity { error, warning, notice };

// The damage that a run can measure for this finding. `check` shows it next to the general risk.
enum class LintCost {
  none,
  copies_diverge,    // two nodes wrote apart
  writes_are_lost,   // that DRBD had acknowledged
  pods_move_late,    // users waited until Kubernetes gave a node up
  node_stays_dead,   // users were cut off when a kernel died,
  node_stays_hung,   // or hung,
  disk_errors_pass,  // or when a disk failed
};

// The faults that a finding forbids, because its node would not come back whole.
enum class Forbids : std::uint8_t {
  nothing,
  restart,
  unattended_restart,    // a runbook starts the service by itself
  restart_without_peer,  // while another fault holds a member of DRBD
  restart_of_any_member,
};

// The upgrades whose rollout a finding would turn into an outage. They can be tested all the same.
struct Hinders {
  bool reboot = false;
  bool kubernetes = false;
  bool new_version = false;     // of the service
  bool has_way_around = false;  // the commands of the rollout avoid that outage

  bool any() const { return reboot || kubernetes || new_version; }
  bool applies_to(const UpgradeTarget& target) const {
    return (target.is_unnamed() && (reboot || new_version)) || (kubernetes && target.kubernetes) ||
           (new_version && target.changes_service());
  }
};

// Where it was found, what exactly, and the command to paste there; empty: there is none.
struct LintPlace {
  std::string node;  // empty: the whole cluster
  Text what;
  std::string command = {};
  // What it is about, such as a mount or a pod's controller; none: `what` itself says that.
  std::optional<std::string> subject = {};
};

// Takes down what a rule sees.
class Look {
 public:
  explicit Look(const ClusterFacts& all) : facts(all) {}
  const ClusterFacts& facts;

  // False where it is not known, which is noted, and where a node has no such thing: then there is
  // nothing to judge, unless the rule has had another fact of that node. One of two proves nothing.
  template <typename T>
  bool knows(const Result<T>& fact) {
    has_fact_ = has_fact_ || fact;
    if (!fact) (is_unknown(fact) ? unknown_ : lacking_).push_back({node_, fact.error().what});
    return fact.has_value();
  }
  // The same with the value. Where there is none, the lists are empty.
  template <typename T>
  std::optional<T> need(const Result<T>& fact) {
    return knows(fact) ? std::optional(*fact) : std::nullopt;
  }
  template <typename T>
  T each(const Result<T>& list) {
    return knows(list) ? *list : T();
  }
  // For what a rule can do without where a node has no such thing. Only unknown is noted.
  template <typename T>
  std::optional<T> unless_unknown(const Fact<T>& fact) {
    if (!is_unknown(fact)) return *fact.or_none();
    unknown(fact.error().what);
    return std::nullopt;
  }
  // Where any node has mounted what lies on DRBD. A member that cannot tell is noted.
  std::set<std::string> replicated_places();
  const Json& items(const ApiLists& api, const std::string& section);
  std::string name_of(const Json& node) const;  // as the cluster file calls a node of Kubernetes

  void unknown(const std::string& why) { unknown_.push_back({node_, why}); }
  // Names the subject of the next finding. A nightly run tells findings apart by rule, node and
  // subject, so a rule needs this if its text has figures or names that change by themselves.
  Look& about(std::string subject) {
    subject_ = std::move(subject);
    return *this;
  }
  void found(Text what, std::string command = {}) {
    found_on(node_, std::move(what), std::move(command));
  }
  void found_on(std::string node, Text what, std::string command = {}) {
    judged_ = true;
    if (!resource_.empty()) what = labelled(resource_, what);
    if (!resource_.empty() && subject_) subject_ = resource_ + ": " + *subject_;
    found_.push_back(
        {std::move(node), std::move(what), std::move(command), std::exchange(subject_, {})});
  }
  // `resource` is named in the findings; the first resource never is.
  Look& at(const std::string& node, const std::string& resource = {}) {
    settle();
    resource_ = resource;
    node_ = node;
    return *this;
  }
  void judged() { judged_ = true; }                          // by what the cluster file says
  void remedy_is_in_place() { remedy_is_in_place_ = true; }  // and not enough

 private:
  friend struct LintOutcome;
  void settle();  // what the facts of this node come to

  std::string node_;
  std::string resource_;
  std::optional<std::string> subject_;
  bool has_fact_ = false;           // of this node
  std::vector<LintPlace> lacking_;  // the same
  bool judged_ = false;
  bool remedy_is_in_place_ = false;
  std::vector<LintPlace> found_;
  std::vector<LintPlace> unknown_;
};

// A judge for which each line of a node's section is a finding. "{}" in the command is the line.
struct EachLine {
  const char* section;
  std::string_view command = {};
  bool has_figures = false;  // then only its first word is the subject
  void operator()(const NodeFacts& host, Look& look) const;
};

// A judge for which each of DRBD's options `keys` is a finding if it has a `bad` value.
struct BadOption {
  std::string_view block;  // of the resource's file
  Argv keys;
  Argv bad;
  std::string_view good;
  void operator()(const DrbdFacts& drbd, Look& look) const;
};

struct LintRule {
  template <typename Facts>
  using Of = void (*)(const Facts&, Look&);
  using Judge = std::variant<Of<NodeFacts>, Of<DrbdFacts>, Of<K8sFacts>, Of<ServiceFacts>,
                             Of<ClusterFacts>, EachLine, BadOption>;
  std::string_view id;  // "FAMILY.NAME"
  LintSeverity severity;
  bool blocks_upgrade = false;  // must be fixed before changing the cluster
  Hinders hinders = {};
  Forbids forbids = Forbids::nothing;
  Msg title;
  std::string_view source;
  LintCost cost = LintCost::none;
  std::string_view remedy = {};  // the step of `plan` that mends it
  Judge judge;

  bool concerns_upgrades() const { return blocks_upgrade || hinders.any(); }
  Msg why() const { return static_cast<Msg>(static_cast<int>(title) + 1); }
  Text explanation() const;  // why, and what its remedy changes and costs
};

// By family, in the order of the reference page.
std::vector<const LintRule*> lint_rules();
const LintRule* find_lint_rule(std::string_view id);  // nullptr: there is none

// The tables.
extern const std::vector<LintRule> kHostRules, kHostRecoveryRules, kDrbdStateRules,
    kDrbdOptionRules, kDrbdVersionRules, kHaRules, kK8sNodeRules, kK8sPodRules, kPathRules,
    kServiceRules, kUpgradeRules, kRolloutRules;

// Whether the address is in a range that is not routed on the internet.
bool is_private_address(const std::string& address);

}  // namespace ernstfall
