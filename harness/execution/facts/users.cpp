// users: decides how users fare. docs/how-to/outage.md has the cases as a table.
#include <algorithm>

#include "harness/execution/facts/users_evidence.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace users_decision {
namespace {

constexpr int kForbidden = 403;
constexpr int kServerError = 500;

using Reason = UsersReason;

struct ReasonRow {
  Reason reason;
  Users state;
  Msg why;
};
constexpr ReasonRow kReasons[] = {
    {Reason::refused_here, Users::only_this_machine, Msg::users_turned_away},
    {Reason::not_reached_from_here, Users::only_this_machine, Msg::users_not_reached},
    {Reason::locked_out_of_node, Users::only_this_machine, Msg::users_locked_out},
    {Reason::locked_out_of_all_nodes, Users::only_this_machine, Msg::users_no_login_anywhere},
    {Reason::maintenance, Users::maintenance, Msg::rec_maintenance},
    {Reason::certificate_expired, Users::certificate_expired, Msg::users_expired},
    {Reason::logins_fail, Users::logins_fail, Msg::users_logins_fail},
    {Reason::uploads_fail, Users::uploads_fail, Msg::end_uploads_fail},
    {Reason::uploads_unreadable, Users::uploads_fail, Msg::uploads_unreadable},
    {Reason::health_fails, Users::cut_off, Msg::end_health_fails},
    {Reason::service_fails, Users::cut_off, Msg::users_service_fails},
    {Reason::no_writes, Users::cut_off, Msg::users_no_writes},
    {Reason::off_volume, Users::cut_off, Msg::rec_off_volume},
    {Reason::nobody_answers, Users::unknown, Msg::users_nobody_answers},
    {Reason::link_was_down, Users::unknown, Msg::users_link_was_down},
    {Reason::login_refused, Users::unknown, Msg::users_login_refused},
    {Reason::turned_away, Users::unknown, Msg::end_turned_away},
    {Reason::maybe_locked_out, Users::unknown, Msg::users_maybe_locked_out},
    {Reason::only_inside, Users::unknown, Msg::users_only_inside},
    {Reason::cannot_ask, Users::unknown, Msg::users_cannot_ask},
    {Reason::cannot_try, Users::unknown, Msg::end_cannot_ask},
    {Reason::client_broke, Users::unknown, Msg::end_client_broke},
    {Reason::provider_unseen, Users::unknown, Msg::users_provider_unseen},
    {Reason::writes_unproven, Users::unknown, Msg::users_writes_unproven},
    {Reason::no_service, Users::unknown, Msg::users_no_service}};

UsersState also_seen_from(UsersState users, const Argv& nodes) {
  if (!nodes.empty()) users.why = {Msg::users_also_from, {inner(users.why), join(nodes, ", ")}};
  return users;
}

// Of a failure here that is in doubt.
class Failure {
 public:
  Failure(const Cluster& cluster, const UsersEvidence& evidence)
      : cluster_(cluster), evidence_(evidence), here_(*evidence.here), others_(evidence.others) {
    for (const Node& node : cluster.nodes)
      if (contains(node.addresses(), others_.address)) entry_ = node.name;
    for (const NodeSight& one : others_.sights) {
      if (one.sight.is_good()) {
        (is_inside(one) ? inside_ : outside_).push_back(one.node);
      } else if (is_failure(one.sight)) {
        failed_.push_back(one.node);
        worst_status_ = std::max(worst_status_, one.sight.status);
      }
    }
  }

  UsersState users() const {
    for (const NodeSight& one : others_.sights)
      if (one.sight.meaning == Meaning::maintenance) return users_because(Reason::maintenance);
    // A ban of this machine does not explain an error that others get.
    if (worst_status_ >= kServerError) return harm();
    if (is_only_here())
      return users_because(here_.status > 0 ? Reason::refused_here : Reason::not_reached_from_here,
                           {flaw(), join(others_.served_nodes(), ", ")});
    if (is_served_inside() && failed_.empty() && !evidence_.follows_fault)
      return users_because(Reason::only_inside, {flaw(), join(inside_, ", ")});
    if (here_.meaning == Meaning::turned_away) return users_because(Reason::turned_away, {flaw()});
    if (others_.no_node_answers && !evidence_.has_node_off && may_be_ban())
      return users_because(Reason::nobody_answers);
    if (may_be_locked_out()) return users_because(Reason::maybe_locked_out, {locked_out()});
    if (!evidence_.shut_primary.empty() && others_.sights.empty() && may_be_ban())
      return users_because(Reason::maybe_locked_out, {evidence_.shut_primary});
    // Nodes that refuse our key leave no second place to ask from.
    if (others_.silent.size() == cluster_.nodes.size() && !evidence_.has_node_off && may_be_ban())
      return users_because(Reason::maybe_locked_out, {join(others_.silent, ", ")});
    if (!is_failure(here_) && failed_.empty() && !evidence_.follows_fault)
      return users_because(Reason::cannot_ask, {flaw()});
    return harm();
  }

 private:
  static bool is_failure(const Sight& sight) {
    return (sight.meaning == Meaning::answered || sight.meaning == Meaning::no_answer) &&
           !sight.is_refused_login();
  }
  bool may_be_ban() const { return here_.status == 0 || here_.is_refusal(); }
  std::string flaw() const { return elide(here_.flaw, 120); }
  std::string locked_out() const { return others_.locked_out.begin()->first; }

  // Its request may not take the users' way: it goes to the node itself, to an address that only
  // the node's name server gives out, or to one that Kubernetes diverts straight to a pod.
  bool is_inside(const NodeSight& one) const {
    const bool is_private = is_private_ipv4(one.to_address);
    return one.from_address == one.to_address || (others_.address.empty() && is_private) ||
           (cluster_.serves_from_pods() && (is_private || !entry_.empty()));
  }
  bool is_served_inside() const {
    return !inside_.empty() &&
           (!contains(others_.silent, entry_) || others_.locked_out.contains(entry_));
  }

  // A node that shares this machine's public address shares its ban, so one good answer is enough.
  // An error that some get and others do not is that of a service which fails now and then.
  bool is_only_here() const {
    if (!outside_.empty()) return may_be_ban() || failed_.empty();
    return is_served_inside() &&
           (here_.is_refusal() || (may_be_ban() && !others_.locked_out.empty()));
  }

  // Many routers do not let a node reach their public address, so its silence there proves nothing.
  bool may_be_locked_out() const {
    if (!may_be_ban() || others_.locked_out.empty() ||
        others_.locked_out.size() < others_.silent.size())
      return false;
    if (entry_.empty()) return worst_status_ == 0;
    return others_.locked_out.contains(entry_) && failed_.empty();
  }

  UsersState harm() const {
    const Sight* seen = &here_;
    for (const NodeSight& one : others_.sights)
      if (here_.status < kServerError && one.sight.status >= kServerError) seen = &one.sight;
    const Reason what = seen->asked == AskedFor::upload   ? Reason::uploads_fail
                        : seen->asked == AskedFor::health ? Reason::health_fails
                                                          : Reason::service_fails;
    return also_seen_from(users_because(what, {elide(seen->flaw, 120)}), failed_);
  }

  const Cluster& cluster_;
  const UsersEvidence& evidence_;
  const Sight& here_;
  const SecondLook& others_;
  std::string entry_;  // the node that has the service's address, if any
  Argv outside_;       // these two are served
  Argv inside_;
  Argv failed_;
  int worst_status_ = 0;  // of those
};

}  // namespace
}  // namespace users_decision

// To an upload, 403 is also what a web server says of a volume that is read-only.
bool Sight::is_refused_login() const {
  return needs_login() && meaning == Meaning::answered &&
         (status == kUnauthorized ||
          (status == users_decision::kForbidden && asked == AskedFor::files));
}

bool Sight::is_refusal() const {
  return meaning == Meaning::turned_away || status == users_decision::kForbidden;
}

bool Sight::is_in_doubt() const {
  return !is_good() && !is_refused_login() && !is_unreadable && meaning != Meaning::maintenance &&
         meaning != Meaning::certificate_expired;
}

Argv SecondLook::served_nodes() const {
  Argv names;
  for (const NodeSight& one : sights)
    if (one.sight.is_good()) names.push_back(one.node);
  return names;
}

bool SecondLook::calls_for_another_try() const {
  return !no_node_answers && (sights.empty() || !served_nodes().empty());
}

std::string LoginEvidence::flaw_inside() const {
  std::string flaw;
  for (const InsideSight& one : inside) {
    if (!one.flaw) continue;
    if (one.flaw->empty()) return {};
    flaw = fmt::format("OpenCloud on {} {}", one.node, *one.flaw);
  }
  return flaw;
}

UsersState logins_state(const LoginEvidence& evidence) {
  const LoginProvider& provider = evidence.provider;
  if (const std::string flaw = evidence.flaw_inside(); !flaw.empty())
    return users_because(UsersReason::logins_fail, {provider.issuer, flaw});
  const auto is_good = [](const NodeSight& one) { return one.sight.is_good(); };
  if (!provider.fails_here() || std::ranges::any_of(evidence.sights, is_good))
    return {Users::served};
  const std::vector<TextValue> seen{provider.issuer, elide(provider.trouble, 120)};
  if (evidence.sights.empty() && provider.state == LoginProvider::State::silent)
    return users_because(UsersReason::provider_unseen, seen);
  return users_decision::also_seen_from(users_because(UsersReason::logins_fail, seen),
                                        pluck(evidence.sights, &NodeSight::node));
}

UsersState users_state(const Cluster& cluster, const UsersEvidence& evidence) {
  using users_decision::Reason;
  const SecondLook& others = evidence.others;
  if (!evidence.here)
    return users_because(others.no_node_answers && !evidence.has_node_off ? Reason::nobody_answers
                                                                          : Reason::no_service);
  const Sight& here = *evidence.here;
  if (here.is_in_doubt()) return users_decision::Failure(cluster, evidence).users();
  if (here.meaning == Meaning::maintenance) return users_because(Reason::maintenance);
  if (here.meaning == Meaning::certificate_expired)
    return users_because(Reason::certificate_expired);
  if (here.is_unreadable) return users_because(Reason::uploads_fail, {here.flaw});
  UsersState logins = evidence.logins ? logins_state(*evidence.logins) : UsersState{Users::served};
  if (logins.are_harmed()) return logins;
  if (here.is_refused_login())
    return users_because(Reason::login_refused, {std::to_string(here.status)});
  if (others.no_node_answers) return users_because(Reason::locked_out_of_all_nodes);
  if (others.locked_out.empty()) return logins;
  const auto& [node, peer] = *others.locked_out.begin();
  return users_because(Reason::locked_out_of_node, {node, peer});
}

UsersState users_because(UsersReason reason, std::vector<TextValue> seen) {
  for (const auto& row : users_decision::kReasons)
    if (row.reason == reason) return {row.state, {row.why, std::move(seen)}, reason};
  return {};
}

std::optional<UsersState> users_named_in(const Text& text) {
  for (const auto& row : users_decision::kReasons)
    if (row.why == text.id) return UsersState{row.state, text, row.reason};
  for (const Text& part : text.parts())
    if (auto named = users_named_in(part)) return named;
  return std::nullopt;
}

}  // namespace ernstfall
