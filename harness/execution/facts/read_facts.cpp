// read_facts: sends the scripts of this folder to the nodes, and does not wait for a dead one.
#include "harness/execution/facts/read_facts.h"

#include "embedded/facts.h"
#include "harness/execution/facts/read_users.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace fact_reader {
namespace {

// Scaled. For a node that is busy: one that is away is given up after its connect_timeout.
constexpr Nanos kAskMax = std::chrono::seconds(30);
constexpr Nanos kAskBeforeRunMax = std::chrono::minutes(2);
constexpr Nanos kVerifyStepsMax = std::chrono::seconds(90);
constexpr Nanos kAskServiceMax = std::chrono::seconds(10);
// Not scaled. In an outage, only DRBD's answers are worth a longer wait.
constexpr Nanos kAskInOutageMax = std::chrono::seconds(18);
constexpr Nanos kAskAgainInOutageMax = std::chrono::seconds(4);
constexpr Nanos kAskChangesMax = std::chrono::seconds(8);
constexpr Nanos kPowerInOutageMax = std::chrono::seconds(6);
// Not scaled, because a kernel answers a knock however busy its node is.
constexpr Nanos kFirstAnswerMax = std::chrono::seconds(4);
constexpr Nanos kKnockMax = std::chrono::seconds(3);

double seconds_since_1970() {
  return std::chrono::duration<double>(wall_now().time_since_epoch()).count();
}

class Reader {
 public:
  Reader(const NodeSet& nodes, const std::stop_token& stop) : nodes_(nodes), stop_(stop) {}

  ClusterFacts boot_facts() {
    deadline_ = soon_ = within(kAskBeforeRunMax);
    ask_machines_and_drbd();
    return facts_;
  }

  ClusterFacts everything(const WantedFacts& wanted) {
    if (wanted.hurries && !cluster_.is_in_docker()) find_dead_nodes();
    deadline_ = within(kAskMax);
    soon_ = dead_.empty() ? deadline_ : deadline_.at_most(kAskInOutageMax);
    facts_.target = wanted.target;
    {
      const Thread power([&] {
        if (wanted.power_controls) try_power_controls();
      });
      const Thread service(
          [this] { ask_service(soon_.at_most(cluster_.scaled(kAskServiceMax)).remaining()); });
      const Thread entry([this] { ask_entry(); });
      Task lists([this] { return ask_kubernetes(); });
      ask_machines_and_drbd();
      const std::vector<NodeFacts> said = lists.get();
      facts_.k8s = in_parallel(said, [this](const NodeFacts& one) { return follow_path(one); });
    }
    ask_from_nodes();
    ask_why_service_fails();
    if (wanted.verified_steps)
      in_parallel(facts_.nodes, [this](NodeFacts& host) { verify_steps(host); });
    return facts_;
  }

  // `args_of` gives the script's arguments for a node.
  ClusterFacts of_each_node(std::string_view script,
                            const std::function<Argv(const Node&)>& args_of) {
    const Deadline deadline = within(kAskMax);
    facts_.nodes = in_parallel(cluster_.nodes, [&](const Node& node) {
      return ask(node.name, script, args_of(node), deadline);
    });
    return facts_;
  }

 private:
  Deadline within(Nanos unscaled) const { return Deadline::after(cluster_.scaled(unscaled)); }

  NodeFacts ask(const std::string& node, std::string_view script, const Argv& args,
                Deadline deadline) const {
    if (dead_.contains(node)) return {node, tl::unexpected(dead_.at(node))};
    return ask_node(nodes_, node, script, args, deadline, stop_);
  }

  // A login first, and for a node that is late, its SSH port and its power control. A node that is
  // only slow is not dead.
  void find_dead_nodes() {
    Mutex mutex;
    in_parallel(cluster_.nodes, [&](const Node& node) {
      const auto said =
          Executor(nodes_).boot_id(node.name, Deadline::after(kFirstAnswerMax), stop_);
      if (said || (said.error().code != Errc::timeout && said.error().code != Errc::unreachable))
        return;
      Task power_is_off([&] {
        Power* power = nodes_.power(node.name);
        return power != nullptr && power->is_on(Deadline::after(kPowerInOutageMax), stop_) == false;
      });
      const SignOfLife sign = nodes_.remote(node.name)->knock(Deadline::after(kKnockMax), stop_);
      const bool is_off = power_is_off.get();
      if (sign == SignOfLife::greeting || (sign != SignOfLife::none && !is_off)) return;
      const std::lock_guard lock(mutex);
      dead_.emplace(node.name, said.error());
      if (is_off) facts_.switched_off.push_back(node.name);
    });
  }

  // Asking for the state also keeps alive a token that expires when it is not used.
  void try_power_controls() {
    const Deadline deadline = dead_.empty() ? deadline_ : Deadline::after(kPowerInOutageMax);
    for (const Node& node : cluster_.nodes)
      if (nodes_.power(node.name) != nullptr && !node.is_in_docker())
        facts_.power_controls[node.name] = {};
    in_parallel(facts_.power_controls, [&](auto& answer) {
      Result<bool> is_on = nodes_.power(answer.first)->is_on(deadline, stop_);
      if (is_on) return;
      if (!dead_.empty() && is_on.error().code == Errc::timeout)
        is_on.error().code = Errc::cancelled;
      answer.second = tl::unexpected(is_on.error());
    });
  }

  void ask_machines_and_drbd() {
    // A container would report the host's disks, clock and kernel.
    std::vector<Node> machines = cluster_.nodes;
    std::erase_if(machines, [](const Node& node) { return node.is_in_docker(); });
    {
      const Thread drbd([this] { ask_drbd(); });
      facts_.nodes = in_parallel(machines, [this](const Node& node) { return ask_machine(node); });
    }
    facts_.cluster = with_primary(cluster_, facts_.primary());
  }

  NodeFacts ask_machine(const Node& node) const {
    Argv args;
    if (cluster_.service && cluster_.runs_drbd(node.name)) {
      args = volume_mounts(cluster_);
      std::erase(args, "");
      args.insert(args.begin(), join(cluster_.service->units, " "));
    }
    NodeFacts host = host_facts(ask(node.name, embedded::host_sh, args, soon_));
    host.was_hurried = !dead_.empty() && !dead_.contains(node.name) && soon_.expired();
    return host;
  }

  void ask_drbd() {
    Argv names = pluck(cluster_.nodes, &Node::name);
    std::erase_if(names, [this](const std::string& name) { return !cluster_.runs_drbd(name); });
    for (const Cluster& view : cluster_.each_resource()) {
      if (!view.drbd) continue;
      const auto ask_member = [this, &drbd = *view.drbd](const std::string& name) {
        return drbd_facts(ask(name, embedded::drbd_sh, {drbd.resource}, deadline_), drbd);
      };
      auto& list = view.drbd->is_further ? facts_.other_drbd : facts_.drbd;
      std::ranges::move(in_parallel(names, ask_member), std::back_inserter(list));
    }
  }

  std::vector<NodeFacts> ask_kubernetes() const {
    const Argv controls = nodes_with_api_key(cluster_);
    const Argv args{facts_.target.kubernetes ? "traefik" : "no-traefik",
                    cluster_.serves_from_pods() ? cluster_.service->pods->name_space : ""};
    return in_parallel(controls, [&](const std::string& name) {
      return ask(name, embedded::k8s_sh, args, soon_);
    });
  }

  K8sFacts follow_path(const NodeFacts& lists) const {
    K8sFacts api = k8s_facts(lists, facts_.cluster, facts_.primary());
    if (api.path && !dead_.empty())
      api.path = fail(Errc::unreachable, "not followed while a node is down");
    if (api.path && cluster_.serves_from_pods()) complete_path(*api.path, nodes_, stop_);
    return api;
  }

  void ask_service(Nanos timeout) {
    if (cluster_.service)
      facts_.service = read_service(*cluster_.service, timeout, nodes_.world(), stop_);
  }

  void ask_from_nodes() {
    Argv silent;
    for (const NodeFacts& host : facts_.nodes)
      if (host.is_silent() && is_missed_answer(host.whole.error())) silent.push_back(host.node);
    const auto here = facts_.service ? std::optional(facts_.service->sight()) : std::nullopt;
    const bool is_in_doubt = here && here->is_in_doubt();
    const Nanos timeout = dead_.empty() ? cluster_.scaled(kAskServiceMax) : kAskAgainInOutageMax;
    if (const auto logins = facts_.logins()) {
      LoginEvidence seen =
          ask_provider_from_nodes(nodes_, logins->provider, timeout, silent, stop_);
      facts_.provider_sights = std::move(seen.sights);
      facts_.provider_inside = std::move(seen.inside);
    }
    if (!is_in_doubt && silent.empty()) return;
    UserNeeds needs = reading_needs(cluster_);
    needs.first_page = needs.health;
    needs.timeout = timeout;
    facts_.second_look = take_second_look(nodes_, here, needs, false, silent, stop_);
    if (is_in_doubt && !facts_.second_look.served_nodes().empty()) ask_service(needs.timeout);
  }

  Argv ended_containers() const {
    const K8sFacts* const api = facts_.k8s_that_answers();
    if (api == nullptr || !api->check_list("pods")) return {};
    Argv ids;
    for (const Json& pod : api->items("pods")) {
      if (!serves_users(cluster_, pod)) continue;
      for (const Json* status : failing_containers(pod)) ids.push_back(id_of_last_end(*status));
    }
    std::erase(ids, "");
    return ids;
  }

  void ask_why_service_fails() {
    const std::string primary = facts_.primary();
    if (primary.empty() || !facts_.service || !facts_.service->sight().is_in_doubt()) return;
    const ServiceConfig& service = cluster_.service.value();
    const std::string& volume = cluster_.drbd.value().mount;
    const Argv args =
        cluster_.serves_from_pods() ? with_more({"pods", volume}, ended_containers())
        : cluster_.serves_from_containers()
            ? with_more({service.containers->engine, volume}, service.containers->names)
            : with_more({"systemd", volume}, service.units);
    facts_.dying = ask(primary, embedded::dying_sh, args, Deadline::after(kAskInOutageMax));
  }

  void ask_entry() {
    const std::string entry = separate_entry_point(cluster_);
    if (entry.empty() || !cluster_.drbd) return;
    Argv addresses;
    for (const Node& node : cluster_.nodes)
      if (cluster_.runs_drbd(node.name) && node.name != entry)
        std::ranges::copy(node.addresses(), std::back_inserter(addresses));
    facts_.entry = ask(entry, embedded::entry_sh, addresses, soon_);
  }

  // Apart from host.sh, because conditions ask Kubernetes and must not use up that script's time.
  void verify_steps(NodeFacts& host) const {
    if (!host.text("steps")) return;
    Result<std::string>& verified = host.sections["verified-steps"];
    verified = fail(Errc::cancelled, "not verified while a node is down");
    if (!dead_.empty()) return;
    NodeFacts said = ask(host.node, embedded::verify_steps_sh, {}, within(kVerifyStepsMax));
    said.must_have({"steps"});
    verified = said.text("steps");
  }

  const NodeSet& nodes_;
  const std::stop_token& stop_;
  const Cluster& cluster_ = nodes_.cluster();
  ClusterFacts facts_{cluster_};
  std::map<std::string, Error> dead_;
  Deadline deadline_ = Deadline::after({});
  Deadline soon_ = deadline_;  // for all but DRBD
};

}  // namespace
}  // namespace fact_reader

NodeFacts ask_node(const NodeSet& nodes, const std::string& node, std::string_view script,
                   const Argv& args, Deadline deadline, const std::stop_token& stop) {
  Remote* remote = nodes.remote(node);
  if (remote == nullptr) return {node, fail(Errc::unreachable, "nobody can reach it")};
  RemoteCommand command{.argv = {"sh", "-s"},
                        .stdin_text = with_time_scale(script, nodes.cluster().time_scale),
                        .max_output_bytes = 16U << 20U};
  command.argv.insert(command.argv.end(), args.begin(), args.end());
  const double asked_s = fact_reader::seconds_since_1970();
  const auto result = remote->exec(command, deadline, stop);
  NodeFacts said(node, result.map([](const ExecResult& ran) { return ran.out; }));
  said.asked_s = asked_s;
  said.answered_s = fact_reader::seconds_since_1970();
  return said;
}

ClusterFacts read_facts(const NodeSet& nodes, const WantedFacts& wanted,
                        const std::stop_token& stop) {
  return fact_reader::Reader(nodes, stop).everything(wanted);
}

ClusterFacts read_boot_facts(const NodeSet& nodes, const std::stop_token& stop) {
  return fact_reader::Reader(nodes, stop).boot_facts();
}

ClusterFacts read_resources(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const auto args_of = [&cluster](const Node& node) {
    Argv args{cluster.drbd && node.has_copy() ? cluster.drbd->disk : "",
              cluster.service ? join(cluster.service->units, " ") : ""};
    if (cluster.runs_drbd(node.name))
      std::ranges::copy(volume_mounts(cluster), std::back_inserter(args));
    return args;
  };
  return fact_reader::Reader(nodes, stop).of_each_node(embedded::resources_sh, args_of);
}

ClusterFacts read_hardening(const NodeSet& nodes, const std::stop_token& stop) {
  return fact_reader::Reader(nodes, stop).of_each_node(embedded::hardening_sh, [](const Node&) {
    return Argv();
  });
}

Result<Argv> read_changed_files(const NodeSet& nodes, const DrbdFacts& member,
                                const std::stop_token& stop) {
  // Without the time of the split, the newest files of all have to do.
  std::int64_t since_s = 0;
  if (const Fact<DrbdLog> log = member.log())
    for (const auto& [peer, lost_s] : log->lost_copy_s) since_s = std::max(since_s, lost_s);
  const Argv args{nodes.cluster().drbd.value().mount, std::to_string(since_s)};
  const Deadline deadline = Deadline::after(fact_reader::kAskChangesMax);
  return ask_node(nodes, member.node, embedded::changed_files_sh, args, deadline, stop)
      .lines("changed");
}

}  // namespace ernstfall
