// gather: the programs of this folder on every node.
#include "harness/analysis/check/gather.h"

#include "embedded/check.h"
#include "harness/analysis/check/dead_nodes.h"
#include "harness/analysis/check/outage_state.h"
#include "harness/execution/inject/ask_sections.h"
#include "harness/execution/path/read_path.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/input/cluster/roles.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// Scaled. For a node that is busy: one that is away is given up after its connect_timeout.
constexpr Nanos kAskMax = std::chrono::seconds(30);
constexpr Nanos kAskBeforeRunMax = std::chrono::minutes(2);
constexpr Nanos kVerifyStepsMax = std::chrono::seconds(90);
constexpr Nanos kAskServiceMax = std::chrono::seconds(10);
// Not scaled. In an outage, only DRBD's answers are worth a longer wait.
constexpr Nanos kAskInOutageMax = std::chrono::seconds(18);
constexpr Nanos kAskChangesMax = std::chrono::seconds(8);

double seconds_since_1970() {
  return std::chrono::duration<double>(wall_now().time_since_epoch()).count();
}

Argv host_arguments(const Cluster& cluster, const Node& node) {
  if (!cluster.service || !cluster.runs_drbd(node.name)) return {};
  Argv arguments{join(cluster.service->units, " ")};
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty()) arguments.push_back(view.drbd->mount);
  return arguments;
}

// Apart from host.sh, because conditions ask Kubernetes and must not use up that script's time.
void verify_steps(const NodeSet& nodes, HostFacts& host, const std::stop_token& stop) {
  if (!host.steps) return;
  const auto found =
      step_findings(ask_sections(nodes, host.node, embedded::verify_steps_sh, {},
                                 Deadline::after(nodes.cluster().scaled(kVerifyStepsMax)), stop));
  if (found)
    host.steps->insert(host.steps->end(), found->begin(), found->end());
  else
    host.steps->push_back({StepFinding::Kind::unknown, {}, found.error().what});
}

// Shows what each side of a split brain has written, where its volume is mounted.
void add_changed_files(const NodeSet& nodes, const LintFacts& facts, Situation& situation,
                       const std::stop_token& stop) {
  for (const DrbdFacts& one : facts.drbd) {
    if (!one.state || one.state->diskless_on_purpose()) continue;
    // Without the time of the split, the newest files of all have to do.
    std::int64_t since_s = 0;
    for (const auto& [peer, lost_s] : one.log.lost_copy_s) since_s = std::max(since_s, lost_s);
    const Argv args{facts.cluster.drbd.value().mount, std::to_string(since_s)};
    const auto files = ask_sections(nodes, one.node, embedded::changed_files_sh, args,
                                    Deadline::after(kAskChangesMax), stop)
                           .lines("changed");
    situation.nodes.push_back(labelled(
        one.node, !files           ? Text(Msg::now_files_unread)
                  : files->empty() ? Text(Msg::now_files_none)
                                   : Text(Msg::now_files, {on_one_line(join(*files, ", "))})));
  }
}

class Gathering {
 public:
  Gathering(const NodeSet& nodes, Deadline deadline, const std::stop_token& stop,
            DeadNodes dead = {})
      : nodes_(nodes), dead_(std::move(dead)), deadline_(deadline), stop_(stop) {
    facts_.today = format_utc(wall_now()).substr(0, 10);
    for (const auto& [name, node] : dead_)
      if (node.is_off) facts_.switched_off.push_back(name);
  }

  const LintFacts& of_nodes() {
    {
      const Thread drbd([this] { ask_drbd(); });
      ask_hosts();
    }
    facts_.cluster = with_primary(cluster_, facts_.primary());
    return facts_;
  }

  const LintFacts& of_everything(const UpgradeTarget& target) {
    facts_.target = target;
    std::map<std::string, Answers> of_api;
    const Argv controls = nodes_with_api_key(cluster_);
    for (const std::string& name : controls) of_api.emplace(name, std::string_view());
    {
      const Argv args{
          target.kubernetes ? "traefik" : "no-traefik",
          cluster_.service && cluster_.service->pods ? cluster_.service->pods->name_space : ""};
      const Thread k8s([&] {
        in_parallel(controls, [&](const std::string& name) {
          of_api.at(name) = ask(name, embedded::k8s_sh, args, soon_);
        });
      });
      const Thread service([this] {
        const Nanos timeout = soon_.at_most(cluster_.scaled(kAskServiceMax)).remaining();
        if (cluster_.service)
          facts_.service = ask_service(*cluster_.service, timeout, stop_, nodes_.world());
      });
      const Thread entry([this] { ask_entry(); });
      of_nodes();
    }
    facts_.k8s = in_parallel(controls, [&](const std::string& name) {
      K8sFacts said = k8s_facts(name, facts_.cluster, of_api.at(name), facts_.primary());
      if (said.path && !dead_.empty())
        said.path = fail(Errc::unreachable, "not followed while a node is down");
      if (said.path && cluster_.serves_from_pods()) complete_path(*said.path, nodes_, stop_);
      return said;
    });
    return facts_;
  }

 private:
  Answers ask(const std::string& node, std::string_view program, const Argv& args,
              Deadline deadline) const {
    if (dead_.contains(node)) return Answers(dead_.at(node).why);
    return ask_sections(nodes_, node, program, args, deadline, stop_);
  }

  void ask_drbd() {
    std::vector<std::string> names;  // in the order of the cluster file's nodes
    for (const Node& node : cluster_.nodes)
      if (cluster_.runs_drbd(node.name)) names.push_back(node.name);
    for (const Cluster& view : cluster_.each_resource()) {
      if (!view.drbd) continue;
      const auto ask_member = [this, &drbd = *view.drbd](const std::string& name) {
        return drbd_facts(name, drbd, ask(name, embedded::drbd_sh, {drbd.resource}, deadline_));
      };
      std::ranges::move(
          in_parallel(names, ask_member),
          std::back_inserter(view.drbd->is_further ? facts_.further_drbd : facts_.drbd));
    }
  }

  void ask_entry() {
    const std::string entry = separate_entry_point(cluster_);
    if (entry.empty() || !cluster_.drbd) return;
    Argv addresses;
    for (const Node& node : cluster_.nodes)
      if (cluster_.runs_drbd(node.name) && node.name != entry)
        std::ranges::copy(node.addresses(), std::back_inserter(addresses));
    facts_.entry = entry_facts(entry, ask(entry, embedded::entry_sh, addresses, soon_));
  }

  void ask_hosts() {
    // A container would report the host's disks, clock and kernel.
    std::vector<Node> machines = cluster_.nodes;
    std::erase_if(machines, [](const Node& node) { return node.is_in_docker(); });
    facts_.hosts = in_parallel(machines, [this](const Node& node) {
      const double from = seconds_since_1970();
      const Answers said = ask(node.name, embedded::host_sh, host_arguments(cluster_, node), soon_);
      HostFacts host = host_facts(node.name, said, {from, seconds_since_1970()});
      // A node that only our hurry has cut short is not unreachable. Its facts stay unknown.
      if (!dead_.empty() && !dead_.contains(node.name) && soon_.expired()) host.answered = {};
      return host;
    });
  }

  const NodeSet& nodes_;
  const Cluster& cluster_ = nodes_.cluster();
  const DeadNodes dead_;
  const Deadline deadline_;
  const Deadline soon_ = dead_.empty() ? deadline_ : deadline_.at_most(kAskInOutageMax);
  const std::stop_token& stop_;
  LintFacts facts_;
};

}  // namespace

LintFacts gather_facts(const NodeSet& nodes, Deadline deadline, const std::stop_token& stop,
                       const UpgradeTarget& target) {
  return Gathering(nodes, deadline, stop).of_everything(target);
}

LintFacts gather_node_facts(const NodeSet& nodes, const std::stop_token& stop) {
  return Gathering(nodes, Deadline::after(nodes.cluster().scaled(kAskBeforeRunMax)), stop)
      .of_nodes();
}

LintReport check_cluster_now(const NodeSet& nodes, const LintChoice& choice,
                             const std::stop_token& stop) {
  const SteadyTime begun = steady_now();
  const DeadNodes dead = choice.hurries && !nodes.cluster().is_in_docker()
                             ? find_dead_nodes(nodes, stop)
                             : DeadNodes();
  Task power_controls([&] {
    return choice.takes(*find_lint_rule("host.power-control"))
               ? try_power_controls(nodes, !dead.empty(), stop)
               : std::map<std::string, Status>();
  });
  LintFacts facts = Gathering(nodes, Deadline::after(nodes.cluster().scaled(kAskMax)), stop, dead)
                        .of_everything(choice.target);
  facts.power_controls = power_controls.get();
  in_parallel(facts.hosts, [&](HostFacts& host) {
    if (dead.empty())
      verify_steps(nodes, host, stop);
    else if (host.steps)
      host.steps->push_back({StepFinding::Kind::unknown, {}, "not verified while a node is down"});
  });
  LintReport report = lint(facts, choice);
  if (report.situation.advice.promotion == outage::Promotion::split_brain)
    add_changed_files(nodes, facts, report.situation, stop);
  report.took = steady_now() - begun;
  return report;
}

}  // namespace ernstfall
