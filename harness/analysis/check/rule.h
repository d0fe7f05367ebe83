// rule: one thing that `check` looks for. A rule is one entry of a table in rules/, and its two
// sentences in harness/foundation/lang/lint_*.inc:
//
//   {.id = "drbd.flushes",
//    .severity = LintSeverity::warning,
//    .title = Msg::lint_flushes,      // what is wrong, whoever it is about
//    .why = Msg::lint_flushes_why,    // what it costs
//    .source = "drbd.conf(5): disk-flushes",
//    .judge = [](const DrbdFacts& drbd, Look& look) {
//      const DrbdOptions* options = look.need(drbd.options);
//      if (options != nullptr && options->has("disk-flushes", "no"))
//        look.found("disk-flushes no", set_drbd_option(drbd, "disk { disk-flushes yes; }"));
//    }},
//
// It is pure, and asked for each node that has such facts, or once for the cluster; of Kubernetes once,
// for what the first API says that answers. A fact that it needs and that is not known makes it
// `unknown`, never passed. It asks first for what a node may lack by nature, and ends where that is.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <variant>
#include <vector>

#include "harness/analysis/check/facts.h"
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
  // nullptr where it is not known, which is noted, and where a node has no such thing: then there is
  // nothing to judge, unless the rule has had another fact of that node. One of two proves nothing.
  template <typename T>
  const T* need(const Result<T>& fact) {
    if (fact) {
      has_fact_ = true;
      return &*fact;
    }
    (fact.error().code == Errc::unsupported ? lacking_ : unknown_)
        .push_back({node_, fact.error().what});
    return nullptr;
  }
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
  void at(const std::string& node, const std::string& resource = {}) {
    settle();
    resource_ = resource;
    node_ = node;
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

struct LintRule {
  using Judge = std::variant<void (*)(const HostFacts&, Look&), void (*)(const DrbdFacts&, Look&),
                             void (*)(const K8sFacts&, Look&), void (*)(const ServiceFacts&, Look&),
                             void (*)(const LintFacts&, Look&)>;
  std::string_view id;  // "FAMILY.NAME"
  LintSeverity severity;
  bool blocks_upgrade = false;  // must be fixed before changing the cluster
  Forbids forbids = Forbids::nothing;
  Msg title;
  Msg why;
  std::string_view source;
  LintCost cost = LintCost::none;
  std::string_view remedy = {};  // the step of `plan` that mends it
  Judge judge;

  Text explanation() const;  // why, and what its remedy changes and costs
};

// By family, in the order of the reference page.
std::vector<const LintRule*> lint_rules();
const LintRule* find_lint_rule(std::string_view id);  // nullptr: there is none

// The tables.
std::span<const LintRule> host_rules();
std::span<const LintRule> host_recovery_rules();
std::span<const LintRule> host_boot_rules();
std::span<const LintRule> drbd_state_rules();
std::span<const LintRule> drbd_option_rules();
std::span<const LintRule> drbd_version_rules();
std::span<const LintRule> ha_lint_rules();
std::span<const LintRule> k8s_rules();
std::span<const LintRule> k8s_pod_rules();
std::span<const LintRule> k8s_service_rules();
std::span<const LintRule> path_rules();
std::span<const LintRule> service_rules();
std::span<const LintRule> upgrade_lint_rules();

// Commands that edit and apply a DRBD option; `option` is spelled as in the file.
std::string set_drbd_option(const DrbdFacts& drbd, std::string_view option);
// The pod's controller, as kubectl arguments: "-n default deployment/cloud".
std::string controller_in_namespace(const K8sPod& pod);
// What stays the same when the pod is replaced.
std::string pod_subject(const K8sPod& pod);
// Whether the address is in a range that is not routed on the internet.
bool is_private_address(const std::string& address);

}  // namespace ernstfall
