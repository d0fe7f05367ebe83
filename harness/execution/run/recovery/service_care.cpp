// service_care: the health page and an upload; if either keeps failing, the repair and first aid.
#include "harness/execution/run/recovery/service_care.h"

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/repair_steps.h"
#include "harness/execution/run/recovery/steer_pods.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

// All scaled.
constexpr Nanos kAskServiceEvery = std::chrono::seconds(2);
constexpr Nanos kStartAfterRepairMax = std::chrono::minutes(3);
constexpr Nanos kLookForStrandedEvery = std::chrono::seconds(8);
// A node that is still booting, or a person at work, would change the advice within this time.
constexpr Nanos kAdviceHoldsFor = std::chrono::seconds(10);
// One failed request is no broken service.
constexpr int kLeastRequests = 3;
// The advice goes one step at a time: DRBD up, connect, serve.
constexpr int kFirstAidsMax = 5;

UsersState not_asked(const Error& error) {
  return users_because(
      error.code == Errc::unsupported ? UsersReason::client_broke : UsersReason::cannot_try,
      {inner(message_of(error))});
}

// A restart would break off an upgrade, and renews no certificate.
bool may_be_repaired(const UsersState& users) {
  return users.state == Users::cut_off || users.state == Users::uploads_fail;
}

// Served, unless there is trouble that no request of the test user shows.
UsersState beyond_requests(const NodeSet& nodes, const std::stop_token& stop) {
  // A service on an empty folder may answer, and even take uploads.
  if (Text off = off_volume_now(nodes, stop); !off.empty())
    return {Users::cut_off, std::move(off), UsersReason::off_volume};
  const UsersState logins = look_at_logins(nodes, stop).map(logins_state).value_or(UsersState());
  return logins.are_harmed() ? logins : UsersState{Users::served};
}

bool has_same_steps(const FirstAid& one, const FirstAid& other) {
  return pluck(one.safe_steps, &OperatorStep::on) == pluck(other.safe_steps, &OperatorStep::on) &&
         pluck(one.safe_steps, &OperatorStep::run) == pluck(other.safe_steps, &OperatorStep::run);
}

}  // namespace

UserNeeds needs_of(ServiceProof wanted, const std::string& run_id, const Cluster& cluster) {
  return {.health = wanted.health,
          .upload_of_run = wanted.uploads ? run_id : "",
          .timeout = patient_timeout(cluster)};
}

ServiceProof prove_service(const NodeSet& nodes, const std::string& run_id, ServiceProof wanted,
                           const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.service) return {};
  // A hiccup now must not switch off the check at the end.
  const auto works = [&](ServiceProof one) {
    const UserNeeds needs = needs_of(one, run_id, cluster);
    const Result<Sight> first = ask_from_here(nodes, needs, stop);
    if (first && (first->is_good() || first->is_refused_login() || first->is_unreadable))
      return first->is_good();
    return ask_from_here(nodes, needs, stop).map(&Sight::is_good) == true;
  };
  return {wanted.health && works({true, false}), wanted.uploads && works({false, true})};
}

std::string ask_status_page(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const auto http = nodes.world().http(RunClock{});
  if (!cluster.has_web_service() || !http) return {};
  HttpRequest request = service_request(*cluster.service, "status.php");
  request.timeout = patient_timeout(cluster);
  const auto page = (*http)->perform(std::move(request), stop);
  return page ? page->body : "";
}

nlohmann::json ask_product(const NodeSet& nodes, const std::stop_token& stop) {
  const auto status = nlohmann::json::parse(ask_status_page(nodes, stop), nullptr, false);
  const std::string name = json_text_at(status, {"productname"});
  if (name.empty()) return nlohmann::json::object();
  return {{"name", elide(name, 80)},
          {"version", elide(json_text_at(status, {"productversion"}), 80)}};
}

Nanos ServiceCare::grace() const {
  return nodes_.cluster().allows_repair() ? std::min(patience_, repair_after_) : patience_;
}

bool ServiceCare::rescue_pods(const std::stop_token& stop) {
  if (rescues_left_ == 0 || !next_rescue_.expired()) return false;
  const bool moved = bring_pods_to_volume(nodes_, journal_, helpers_.report, stop);
  next_rescue_ = Deadline::after(nodes_.cluster().scaled(kLookForStrandedEvery));
  if (moved) --rescues_left_;
  return moved;
}

UsersState ServiceCare::wait_until_served(Deadline deadline, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  // Nothing is demanded of a service that the run has not disturbed, or that failed before.
  if (!run_.service.health && !run_.service.uploads) return {Users::served};
  const UserNeeds needs = needs_of(run_.service, run_.run_id, cluster);
  std::optional<Deadline> link_back_by;
  for (int asked = 1;; ++asked) {
    const Result<Sight> here = ask_from_here(nodes_, needs, stop);
    const bool fails = here && !here->is_good();
    UsersState users = !here   ? not_asked(here.error())
                       : fails ? users_state(cluster, {.here = *here, .follows_fault = true})
                               : beyond_requests(nodes_, stop);
    if (users.state == Users::served) return users;
    // That verdict already rests on many requests.
    if (fails && here->is_unreadable) asked = std::max(asked, kLeastRequests);
    if (asked >= kLeastRequests && rescue_pods(stop)) deadline = Deadline::after(grace());
    if (asked >= kLeastRequests && deadline.expired()) {
      if (fails) users = ask_nodes_too(needs, *here, stop);
      if (users.reason != UsersReason::nobody_answers) return users;
      link_back_by = link_back_by.value_or(Deadline::after(patience_));
      if (link_back_by->expired()) return users;
      deadline = link_back_by->at_most(grace());
    }
    if (asked == kLeastRequests)
      helpers_.say(fmt::format("{}; waiting for up to {}", users.why.english(),
                               format_roughly(deadline.remaining())));
    // Services ban an address that keeps sending a refused password.
    const Nanos pause = cluster.scaled(kAskServiceEvery);
    const bool refused =
        fails && (here->is_refused_login() || here->meaning == Meaning::turned_away);
    if (!sleep_until(refused ? deadline.at_most(10 * asked * pause) : Deadline::after(pause), stop))
      return users;
  }
}

UsersState ServiceCare::ask_nodes_too(const UserNeeds& needs, const Sight& here,
                                      const std::stop_token& stop) {
  const UsersSeen seen = look_at_users(nodes_, needs, LookWhen::after_fault, stop, here);
  if (seen.is_turned_away() && on_turned_away_) on_turned_away_(seen.here);
  if (!seen.users.are_served()) return seen.users;
  const UsersState beyond = beyond_requests(nodes_, stop);
  return beyond.are_served() && seen.is_turned_away() ? seen.users : beyond;
}

Deadline ServiceCare::until_started() const {
  return Deadline::after(std::min(patience_, nodes_.cluster().scaled(kStartAfterRepairMax)));
}

bool ServiceCare::repair(const std::vector<RemoteAction>& steps, UsersOutcome& outcome,
                         const std::stop_token& stop) {
  helpers_.say(outcome.users.why.english() + "; taking the cluster file's repair steps");
  so_far_.has_repaired = true;
  const Status repaired = with_pods_steered(
      nodes_, journal_, [&] { return take_repair(nodes_, journal_, steps, helpers_.report, stop); },
      stop);
  if (repaired) outcome.users = wait_until_served(until_started(), stop);
  outcome.tried = repaired ? Text(Msg::end_repair_in_vain)
                           : Text(Msg::end_repair_failed, {inner(message_of(repaired.error()))});
  return true;
}

bool ServiceCare::give_first_aid(bool is_allowed, UsersOutcome& outcome,
                                 const std::stop_token& stop) {
  const FirstAid first = outcome.aid = helpers_.advise(nodes_, stop);
  if (!is_allowed || first.safe_steps.empty() || so_far_.first_aids == kFirstAidsMax) return false;
  const Nanos pause = nodes_.cluster().scaled(kAdviceHoldsFor);
  outcome.users = wait_until_served(Deadline::after(pause), stop);
  if (!may_be_repaired(outcome.users) || stop.stop_requested()) return false;
  const FirstAid& aid = outcome.aid = helpers_.advise(nodes_, stop);
  ++so_far_.first_aids;
  if (!has_same_steps(first, aid)) return true;
  helpers_.say(fmt::format("{}; as `ernstfall check` advises: {}", outcome.users.why.english(),
                           aid.to_do.english()));
  const Status taken = take_first_aid(nodes_, journal_, aid, helpers_.report, stop);
  outcome.tried = taken ? Text(Msg::end_first_aid_in_vain)
                        : Text(Msg::end_first_aid_failed, {inner(message_of(taken.error()))});
  const bool may_start = taken && aid.starts_service;
  outcome.users = wait_until_served(may_start ? until_started() : Deadline::after({}), stop);
  // The service may need its repair where it is now.
  if (taken && !aid.serves_from.empty()) so_far_.has_repaired = false;
  // Starting the service once more would only prolong the wait for a person.
  if (may_start && aid.serves_from.empty()) so_far_.first_aids = kFirstAidsMax;
  return true;
}

UsersOutcome ServiceCare::ensure_served(Deadline left_alone, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  if (!cluster.service) return {};
  // Without the password nothing is known, and that is no reason for a restart.
  if (const auto secret = read_secret(cluster.service->password); run_.service.uploads && !secret)
    return {users_because(UsersReason::cannot_try, {to_string(secret.error())})};
  UsersOutcome outcome{wait_until_served(left_alone, stop)};
  for (bool goes_on = true; goes_on && may_be_repaired(outcome.users) && !stop.stop_requested();) {
    const auto steps = plan_repair(nodes_, run_, stop);
    if (outcome.tried.empty())
      outcome.tried = !steps ? Text(Msg::end_repair_failed, {inner(message_of(steps.error()))})
                      : cluster.allows_repair() ? Text(Msg::end_repair_in_vain)
                                                : Text(Msg::end_no_repair);
    const bool may_repair = cluster.allows_repair() && !so_far_.has_given_up;
    // Without a Primary that has the volume, the runbook's own steps are what brings it back.
    const bool may_aid = steps ? may_repair : cluster.runbook && !so_far_.has_given_up;
    goes_on = steps && may_repair && !so_far_.has_repaired ? repair(*steps, outcome, stop)
                                                           : give_first_aid(may_aid, outcome, stop);
  }
  if (!may_be_repaired(outcome.users) || stop.stop_requested()) return {outcome.users};
  if (!outcome.aid.absent.empty())
    outcome.tried = {Msg::end_nothing_safe, {inner(absence_text(outcome.aid.absent))}};
  so_far_.has_given_up = so_far_.has_given_up || (!outcome.aid.may_pass && so_far_.has_tried());
  return outcome;
}

Text absence_text(const std::vector<AbsentNode>& nodes) {
  Text all;
  for (const AbsentNode& node : nodes)
    all = clauses(all, {node.is_off ? Msg::end_node_is_off : Msg::end_node_is_silent, {node.name}});
  return all;
}

}  // namespace ernstfall
