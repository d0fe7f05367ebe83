// way: a defect needs Kubernetes' own refusal, or a connection that works only on the Primary.
#include "harness/execution/rehearsal/way/way.h"

#include "embedded/rehearsal.h"
#include "harness/execution/path/forecast.h"
#include "harness/execution/rehearsal/way/connections.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::way {
namespace {

constexpr Nanos kArrivalMax = std::chrono::seconds(40);     // scaled
constexpr Nanos kReasonMustLast = std::chrono::seconds(8);  // scaled; Kubernetes tries again
constexpr Nanos kLookAgainAfter = std::chrono::seconds(1);
constexpr std::size_t kLongestReason = 400;
constexpr const char* kDryRun = "--dry-run=server";

Json leaving_out(const std::vector<Text>& parts) {
  return parts.empty() ? Json() : put_message("left_out", {Msg::name_only, {parts}}, {});
}

// Empty if one of them works.
Result<std::string> failure_of(const Site& site, const std::vector<Attempt>& attempts) {
  std::string failure;
  for (const auto& [node, from, kind, host, port, resolver] : attempts) {
    if (site.cluster.find_node(node) == nullptr)
      return fail_at(Errc::unsupported, node, "the cluster file does not have this node");
    ERNSTFALL_TRY(const Argv said,
                  site.on(node)(embedded::way_connect_sh, {"try_connection", from, kind, host,
                                                           std::to_string(port), resolver}));
    if (said.empty()) return fail_at(Errc::protocol, node, "the attempt gave no result");
    if (said.back() == "works") return "";
    failure = said.back();
  }
  return failure;
}

Result<Text> try_connections(const Site& site, const std::vector<Connection>& connections,
                             std::vector<Text>& left_out) {
  std::vector<Text> working;
  bool carries_users = false;
  for (const Connection& one : connections) {
    ERNSTFALL_TRY(const std::string failure, failure_of(site, one.attempts));
    if (failure.empty()) {
      working.push_back(one.what);
      carries_users = carries_users || one.carries_users;
      continue;
    }
    ERNSTFALL_TRY(const std::string today, failure_of(site, one.today));
    if (today.empty()) return fail_with(Errc::corrupt, labelled(one.what, failure));
    left_out.push_back(with_note(one.what, Msg::way_fails_today));
  }
  if (!carries_users) return fail_with(Errc::unsupported, Msg::way_no_entry);
  return Text(Msg::name_only, {working});
}

Result<Text> in_doubt(Result<Text> result, const Text& doubt) {
  if (result || result.error().code != Errc::corrupt || doubt.empty()) return result;
  return fail_with(Errc::unsupported, clauses(message_of(result.error()), doubt));
}

Result<std::vector<Connection>> ways_to_node(const Site& site) {
  Result<Argv> ports = Argv();
  if (const auto containers = site.cluster.service.value_or(ServiceConfig()).containers)
    ports = site.on(site.primary)(
        embedded::way_connect_sh,
        with_more({"published_ports", containers->engine}, containers->names));
  if (ports && ports->empty())
    ports = site.on(site.standby)(embedded::way_connect_sh, {"ports_on_copy"});
  ERNSTFALL_CHECK(ports);
  return node_connections(site.cluster, site.primary, site.standby, *ports);
}

class PodTrial {
 public:
  explicit PodTrial(const Site& site) : site_(site) {}

  void go() {
    const Result<Text> arrived = bring_up();
    site_.record("pod", arrived, leaving_out(std::exchange(left_out_, {})));
    if (!arrived) return;
    const Text doubt = policies_not_copied();
    if (!doubt.empty()) left_out_.push_back(doubt);
    const Result<Text> connected = in_doubt(connect(), doubt);
    site_.record("way", connected, leaving_out(left_out_));
  }

 private:
  // Empty if the API takes them.
  Result<std::string> refusal_of(const std::vector<Json>& objects, const Argv& options) const {
    const Json list{{"apiVersion", "v1"}, {"kind", "List"}, {"items", objects}};
    ERNSTFALL_TRY(const Argv said, site_.control(embedded::way_test_pod_sh,
                                                 with_more({"create", dump_json(list)}, options)));
    return elide(join(said, " "), kLongestReason);
  }

  Status create(const std::vector<Json>& objects, const Argv& options = {}) const {
    ERNSTFALL_TRY(const std::string refusal, refusal_of(objects, options));
    if (refusal.empty()) return {};
    return fail_with(Errc::unsupported, {Msg::way_test_refused, {refusal}});
  }

  // Admission policies often treat an administrator and a controller differently.
  Result<std::string> dry_run(const TestPod& pod, Argv& as_controller) {
    if (const std::string account = controller_account(pod.real); !account.empty()) {
      as_controller = {"--as=" + account};
      ERNSTFALL_TRY(const std::string refusal,
                    refusal_of({pod.successor}, {as_controller.front(), kDryRun}));
      if (!matches_glob("*cannot impersonate*", refusal) &&
          !matches_glob("*cannot create resource*", refusal))
        return refusal;
      as_controller.clear();
    }
    left_out_.push_back({Msg::way_own_account, {pod.hop.name}});
    return refusal_of({pod.successor}, {kDryRun});
  }

  Status create_pod(TestPod& pod) {
    Argv as_controller;
    ERNSTFALL_TRY(const std::string refusal, dry_run(pod, as_controller));
    // The quota is asked last, and the old pod frees its share. The step "path" does that sum.
    if (!refusal.empty() && refusal.find("exceeded quota") == std::string::npos)
      return fail_with(Errc::corrupt, labelled(pod.hop.title(), refusal));
    if (has_late_checks(pod)) left_out_.push_back({Msg::way_late_checks, {pod.hop.name}});
    Status created = create({pod.object}, as_controller);
    if (created || created.error().code != Errc::unsupported) return created;
    // Any other refusal may be about the standby, as with a policy on a pod's node.
    if (refusal.empty() && !matches_glob("* usage per *", created.error().what)) return created;
    move_elsewhere(pod);
    left_out_.push_back({Msg::way_elsewhere, {pod.hop.name}});
    return create({pod.object}, as_controller);
  }

  Result<TestPodState> look_at(TestPod& pod, bool with_warnings) const {
    const auto list = [this](const Argv& call) {
      return as_json(site_.control(embedded::way_test_pod_sh, call));
    };
    ERNSTFALL_TRY(const Json pods, list({"list_pods"}));
    const Json* now = find_by(json_at(pods, {"items"}), object_name, object_name(pod.object));
    if (now == nullptr) return fail(Errc::refused, "something has deleted the test pod");
    pod.object = *now;
    Json warnings;
    if (with_warnings) {
      ERNSTFALL_TRY(warnings, list({"list_warnings", object_name(*now)}));
    }
    return state_of(*now, json_at(warnings, {"items"}), site_.mark);
  }

  // Why Kubernetes might start the real pod, although it refuses the test pod.
  Text doubt_about(const TestPod& pod, const std::string& reason) const {
    // Since 1.35, an image that was pulled with a login needs that login again.
    if (pod.is_elsewhere() && json_at(pod.real, {"spec"}).contains("imagePullSecrets") &&
        starts_with_any(reason, {"ErrImage", "ImagePull"}))
      return Msg::way_lacks_login;
    if (!reason.starts_with("Unschedulable")) return {};
    if (json_integer_at(pod.real, {"spec", "priority"}) > 0 &&
        matches_glob("*Insufficient*", reason))
      return Msg::way_may_preempt;
    const Argv commands = unknown_commands(site_.path.failover);
    return commands.empty() ? Text() : Text(Msg::unknown_command, {commands.front()});
  }

  Result<Text> await(TestPod& pod) const {
    const Deadline deadline = Deadline::after(site_.cluster.scaled(kArrivalMax));
    const Nanos patience = site_.cluster.scaled(kReasonMustLast);
    const Deadline late = Deadline::after(patience / 2);
    Deadline stuck = Deadline::after(patience);
    while (sleep_until(Deadline::after(kLookAgainAfter), site_.stop)) {
      ERNSTFALL_TRY(const TestPodState state, look_at(pod, late.expired()));
      if (state.has_arrived) return Text();
      if (state.reason.empty()) stuck = Deadline::after(patience);
      if (stuck.expired())
        return in_doubt(fail_with(Errc::corrupt,
                                  labelled(pod.hop.title(), elide(state.reason, kLongestReason))),
                        doubt_about(pod, state.reason));
      if (deadline.expired() && state.reason.empty())
        return fail_with(Errc::timeout, labelled(pod.hop.title(), Msg::way_still_pending));
    }
    return fail(Errc::cancelled, "stopped");
  }

  Result<Text> bring_up() {
    if (pods_.empty() || pods_.front().hop.kind != HopKind::pod)
      return fail_with(Errc::unsupported, Msg::way_no_template);
    ERNSTFALL_CHECK(api_.text("network-policies"));
    std::vector<Json> first = test_policies(api_, pods_, site_.mark);
    has_policies_ = !first.empty();
    first.push_back(test_priority_class(site_.mark));
    ERNSTFALL_CHECK(create(first));
    for (TestPod& pod : pods_) ERNSTFALL_CHECK(create_pod(pod));
    for (TestPod& pod : pods_) ERNSTFALL_CHECK(await(pod));
    return Text(Msg::way_arrived,
                {join(pluck(pods_, [](const TestPod& pod) { return pod.hop.name; }), ", ")});
  }

  Text policies_not_copied() const {
    const Fact<std::string> groups = api_.text("groups").or_none();
    if (!groups) return {Msg::path_unread, {"groups"}};
    for (const std::string group : {"cilium.io", "projectcalico.org", "policy.networking.k8s.io"})
      if (groups->find(group) != std::string::npos) return {Msg::way_other_policies, {group}};
    for (const TestPod& pod : pods_)
      if (pod.is_elsewhere() && !api_.items("network-policies").empty())
        return {Msg::way_other_policies, {object_namespace(pod.real)}};
    return {};
  }

  Result<Text> connect() {
    std::vector<Connection> connections = pod_connections(site_.cluster, api_, site_.path, pods_);
    // A pod in its node's network need not declare its port.
    if (!contains(connections, &Connection::carries_users, true) &&
        json_at(pods_.front().real, {"spec", "hostNetwork"}) == true) {
      ERNSTFALL_TRY(const auto direct, ways_to_node(site_));
      connections.insert(connections.begin(), direct.begin(), direct.end());
    }
    std::map<std::string, Argv> ports;
    for (const Connection& one : connections)
      for (const Attempt& attempt : one.attempts)
        if (attempt.kind == "echo") add_once(ports[attempt.host], std::to_string(attempt.port));
    const NodeCall standby = site_.on(site_.standby);
    for (const auto& [address, numbers] : ports) {
      ERNSTFALL_CHECK(
          standby(embedded::way_connect_sh, with_more({"listen_in_pod", address}, numbers)));
      if (has_policies_)
        ERNSTFALL_CHECK(standby(embedded::way_connect_sh, {"await_policies", address}));
    }
    return try_connections(site_, connections, left_out_);
  }

  const Site& site_;
  const ApiLists api_{*site_.path.lists};
  std::vector<TestPod> pods_ = plan_test_pods(api_, site_.path, site_.standby, site_.mark);
  std::vector<Text> left_out_;
  bool has_policies_ = false;
};

}  // namespace

void read_way(const Site& site) {
  const UserPath& path = site.path;
  if (!path.lists)
    return site.record("path", fail_with(Errc::unsupported, join(path.unread, ", ")), {});
  const PodFailover failover = forecast_failover(path, site.cluster);
  if (!failover.blocked.empty())
    return site.record("path", fail_with(Errc::corrupt, failover.blocked), {});
  if (!failover.perhaps_blocked.empty())
    return site.record("path", fail_with(Errc::unsupported, failover.perhaps_blocked), {});
  site.record("path", Text(Msg::way_read),
              failover.unknown.empty() ? Json() : leaving_out({failover.unknown}));
}

void try_way_to_pods(const Site& site) {
  PodTrial(site).go();
}

void try_way_to_node(const Site& site) {
  const auto connections = ways_to_node(site);
  if (!connections) return site.record("way", tl::unexpected(connections.error()), {});
  std::vector<Text> left_out{Msg::way_no_full_size};
  const Result<Text> result =
      in_doubt(try_connections(site, *connections, left_out),
               site.cluster.serves_from_containers() ? Msg::way_engine_opens : Text());
  const bool cannot_tell = !result && result.error().code == Errc::unsupported;
  site.record("way", result, cannot_tell ? Json{{"wanted", false}} : leaving_out(left_out));
}

}  // namespace ernstfall::way
