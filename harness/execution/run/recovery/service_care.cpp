// service_care: the health page, an upload, and the repair steps if either keeps failing.
#include "harness/execution/run/recovery/service_care.h"

#include <nlohmann/json.hpp>

#include "harness/execution/run/recovery/repair_steps.h"
#include "harness/execution/run/recovery/steer_pods.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/stored.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

// All scaled.
constexpr Nanos kAskServiceEvery = std::chrono::seconds(2);
constexpr Nanos kStartAfterRepairMax = std::chrono::minutes(3);
constexpr Nanos kLookForStrandedEvery = std::chrono::seconds(8);
// One failed request is no broken service.
constexpr int kLeastRequests = 3;

Text why_not_asked(const Error& error) {
  return {error.code == Errc::unsupported ? Msg::end_client_broke : Msg::end_cannot_ask,
          {inner(message_of(error))}};
}

// A restart would break off an upgrade, and renews no certificate.
bool may_be_repaired(const Text& trouble) {
  const Users state = users_named_in(trouble).value_or(UsersState{Users::cut_off}).state;
  return state == Users::cut_off || state == Users::uploads_fail;
}

// What no request of the test user shows.
Text hidden_trouble(const NodeSet& nodes, const std::stop_token& stop) {
  // A service on an empty folder may answer, and even take uploads.
  if (Text off = off_volume_now(nodes, stop); !off.empty()) return off;
  const UsersState logins = look_at_logins(nodes, stop).map(logins_state).value_or(UsersState());
  return logins.are_harmed() ? logins.why : Text();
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
  const bool moved = bring_pods_to_volume(nodes_, journal_, report_, stop);
  next_rescue_ = Deadline::after(nodes_.cluster().scaled(kLookForStrandedEvery));
  if (moved) --rescues_left_;
  return moved;
}

Text ServiceCare::wait_until_served(Deadline deadline, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  // Nothing is demanded of a service that the run has not disturbed, or that failed before.
  if (!run_.service.health && !run_.service.uploads) return {};
  const UserNeeds needs = needs_of(run_.service, run_.run_id, cluster);
  std::optional<Deadline> link_back_by;
  for (int asked = 1;; ++asked) {
    const Result<Sight> here = ask_from_here(nodes_, needs, stop);
    const bool fails = here && !here->is_good();
    Text trouble = !here   ? why_not_asked(here.error())
                   : fails ? users_state(cluster, {.here = *here, .follows_fault = true}).why
                           : hidden_trouble(nodes_, stop);
    if (trouble.empty()) return {};
    // That verdict already rests on many requests.
    if (fails && here->is_unreadable) asked = std::max(asked, kLeastRequests);
    if (asked >= kLeastRequests && rescue_pods(stop)) deadline = Deadline::after(grace());
    if (asked >= kLeastRequests && deadline.expired()) {
      if (fails) trouble = ask_nodes_too(needs, *here, stop);
      if (trouble.id != Msg::users_nobody_answers) return trouble;
      link_back_by = link_back_by.value_or(Deadline::after(patience_));
      if (link_back_by->expired()) return trouble;
      deadline = link_back_by->at_most(grace());
    }
    if (asked == kLeastRequests)
      say_(fmt::format("{}; waiting for up to {}", trouble.english(),
                       format_roughly(deadline.remaining())));
    // Services ban an address that keeps sending a refused password.
    const Nanos pause = cluster.scaled(kAskServiceEvery);
    const bool refused =
        fails && (here->is_refused_login() || here->meaning == Meaning::turned_away);
    if (!sleep_until(refused ? deadline.at_most(10 * asked * pause) : Deadline::after(pause), stop))
      return trouble;
  }
}

Text ServiceCare::ask_nodes_too(const UserNeeds& needs, const Sight& here,
                                const std::stop_token& stop) {
  const UsersSeen seen = look_at_users(nodes_, needs, LookWhen::after_fault, stop, here);
  if (seen.is_turned_away() && on_turned_away_) on_turned_away_(seen.here);
  if (!seen.users.are_served()) return seen.users.why;
  const Text off = hidden_trouble(nodes_, stop);
  return off.empty() && seen.is_turned_away() ? seen.users.why : off;
}

Text ServiceCare::ensure_served(Deadline left_alone, const std::stop_token& stop) {
  const Cluster& cluster = nodes_.cluster();
  if (!cluster.service) return {};
  // Without the password nothing is known, and that is no reason for a restart.
  if (const auto secret = read_secret(cluster.service->password); run_.service.uploads && !secret)
    return {Msg::end_cannot_ask, {to_string(secret.error())}};
  Text trouble = wait_until_served(left_alone, stop);
  if (trouble.empty() || !may_be_repaired(trouble) || stop.stop_requested()) return trouble;
  if (!cluster.allows_repair()) return clauses(trouble, Msg::end_no_repair);
  if (repaired_) return clauses(trouble, Msg::end_repair_in_vain);
  say_(trouble.english() + "; taking the cluster file's repair steps");
  const Status repaired = plan_repair(nodes_, run_, stop).and_then([&](const auto& steps) {
    repaired_ = true;
    return with_pods_steered(
        nodes_, journal_, [&] { return take_repair(nodes_, journal_, steps, report_, stop); },
        stop);
  });
  if (!repaired)
    return clauses(trouble, {Msg::end_repair_failed, {inner(message_of(repaired.error()))}});
  trouble = wait_until_served(
      Deadline::after(std::min(patience_, cluster.scaled(kStartAfterRepairMax))), stop);
  return trouble.empty() || hides_the_service(trouble) ? trouble
                                                       : clauses(trouble, Msg::end_repair_in_vain);
}

bool needs_another_look(const Text& trouble) {
  return trouble.id == Msg::users_nobody_answers || trouble.id == Msg::end_cannot_ask;
}

}  // namespace ernstfall
