// sim_nodes: a cluster of simulated nodes for tests: power, boot ids, and answers by command.
#pragma once

#include <algorithm>
#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/input/cluster/cluster.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/sim_http.h"

namespace ernstfall::sim {

// State of one node, shared by its Remote and its Power.
struct SimNode {
  Mutex mutex;
  std::atomic<bool> on = true;  // a heartbeat asks while a test cuts the power
  int boots = 1;
  bool boots_to_answer = true;     // powered on, it comes up; false: hangs in the firmware
  bool ignores_power_off = false;  // planted defect: the power control lies or is miswired
  bool power_on_fails = false;     // planted defect
  Nanos takes{};  // to answer: a command with less time fails at once, as if it had waited
  SignOfLife sign = SignOfLife::unknown;  // on its SSH port
  std::vector<std::string> log;           // every command and power operation, in order
  std::function<void()> knocked;
  std::string state_text;                                  // what the state script prints
  std::function<ExecResult(const RemoteCommand&)> answer;  // for commands the sim does not know
  // For scripts of ours (`sh -s -- ARG...`): what they find; by default all of them succeed.
  std::function<ExecResult(const RemoteCommand&)> script;
  // Called without the lock when something is asked of the node or of its power control, and again
  // before the answer goes back. An error in place of the answer is what the caller gets.
  struct Question {
    std::string order;   // "POWER OFF", or the command line
    std::string script;  // what travels on stdin
    bool answered = false;
  };
  std::function<Status(const Question&, const std::stop_token&)> witness;
  Status ask(Question question, const std::stop_token& stop) const {
    return witness ? witness(question, stop) : Status{};
  }

  std::string boot_id() const { return "00000000-0000-0000-0000-" + fmt::format("{:012}", boots); }
  bool answers() const { return on && boots_to_answer; }
};

class SimRemote final : public Remote {
 public:
  SimRemote(std::string name, std::shared_ptr<SimNode> node)
      : name_(std::move(name)), node_(std::move(node)) {}

  Result<ExecResult> exec(const RemoteCommand& command, Deadline deadline,
                          const std::stop_token& stop) override {
    if (stop.stop_requested()) return fail_at(Errc::cancelled, name_, "stopped");
    if (deadline.remaining() < node_->takes) return fail_at(Errc::timeout, name_, "too late");
    SimNode::Question question{shell_quote(command.argv), command.stdin_text};
    ERNSTFALL_CHECK(node_->ask(question, stop));
    auto result = run(command);
    question.answered = true;
    ERNSTFALL_CHECK(node_->ask(question, stop));
    return result;
  }
  Result<std::unique_ptr<LineStream>> stream(const RemoteCommand&, Deadline,
                                             const std::stop_token&) override {
    return fail_at(Errc::unsupported, name_, "the simulation has no streams");
  }
  std::string describe() const override { return "sim " + name_; }
  SignOfLife knock(Deadline, const std::stop_token&) override {
    if (node_->knocked) node_->knocked();
    return node_->sign;
  }
  Result<ControlPath> control_path(Deadline, const std::stop_token&) override {
    return ControlPath{"127.0.0.1"};
  }

 private:
  Result<ExecResult> run(const RemoteCommand& command) {
    const std::string line = shell_quote(command.argv);
    const std::lock_guard lock(node_->mutex);
    node_->log.push_back(line);
    if (!node_->answers()) return fail_at(Errc::unreachable, name_, "no route");
    if (line.find("boot_id") != std::string::npos) return said(node_->boot_id() + "\n");
    if (line.find("is-system-running") != std::string::npos) return said("running\n");
    if (line.find("sysrq-trigger") != std::string::npos) {
      ++node_->boots;
      return fail_at(Errc::unreachable, name_, "connection lost");
    }
    if (command.argv.size() > 2 && command.argv[0] == "sh" && command.argv[2] == "--")
      return node_->script ? node_->script(command) : said("");
    if (command.argv.size() > 1 && command.argv[0] == "sh" && command.argv[1] == "-s")
      return said(node_->state_text);
    if (node_->answer) return node_->answer(command);
    return said("");
  }
  static ExecResult said(std::string out) {
    ExecResult result;
    result.exit_code = 0;
    result.out = std::move(out);
    return result;
  }
  std::string name_;
  std::shared_ptr<SimNode> node_;
};

class SimPower final : public Power {
 public:
  SimPower(std::string name, std::shared_ptr<SimNode> node)
      : name_(std::move(name)), node_(std::move(node)) {}

  Status set(bool want_on, Deadline, const std::stop_token& stop) override {
    return want_on ? switch_on(stop) : switch_off(stop);
  }
  Status switch_on(const std::stop_token& stop) {
    ERNSTFALL_CHECK(node_->ask({"POWER ON", "", false}, stop));
    const std::lock_guard lock(node_->mutex);
    node_->log.emplace_back("POWER ON");
    if (node_->power_on_fails)
      return fail_at(Errc::unreachable, name_, "the power control is away");
    if (!node_->on) ++node_->boots;
    node_->on = true;
    return {};
  }
  // Obeys at any time: whoever orders has to look at the stop first.
  Status switch_off(const std::stop_token& stop) {
    ERNSTFALL_CHECK(node_->ask({"POWER OFF", "", false}, stop));
    const std::lock_guard lock(node_->mutex);
    node_->log.emplace_back("POWER OFF");
    if (!node_->ignores_power_off) node_->on = false;
    return {};
  }
  Result<bool> is_on(Deadline, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(node_->ask({"POWER STATUS", "", false}, stop));
    const bool on = node_->on;
    ERNSTFALL_CHECK(node_->ask({"POWER STATUS", "", true}, stop));
    return on;
  }
  std::string describe() const override { return "sim power"; }

 private:
  std::string name_;
  std::shared_ptr<SimNode> node_;
};

// A cluster with the given nodes, all with power control, and its NodeSet.
struct SimCluster : World {
  Cluster cluster;
  std::map<std::string, std::shared_ptr<SimNode>> nodes;
  std::unique_ptr<NodeSet> set;
  mocks::FakeWebdav* service = nullptr;  // in simulated time
  HttpScript service_script;             // in its place

  explicit SimCluster(const std::vector<std::string>& names) {
    cluster.name = "sim";
    for (const std::string& name : names) {
      Node node;
      node.name = name;
      node.power.kind = PowerConfig::Kind::command;
      cluster.nodes.push_back(node);
      nodes[name] = std::make_shared<SimNode>();
    }
    set = *NodeSet::open(cluster, *this);
  }
  Result<std::unique_ptr<Remote>> remote(const Node& node, double) const final {
    return std::make_unique<SimRemote>(node.name, nodes.at(node.name));
  }
  Result<std::unique_ptr<Power>> power(const Node& node, double) const final {
    return std::make_unique<SimPower>(node.name, nodes.at(node.name));
  }
  Result<std::unique_ptr<HttpEngine>> http(const RunClock& clock) const final {
    if (service_script) return simulated_http(clock, service_script);
    if (service == nullptr) return World::http(clock);
    return simulated_http(clock, [this](const auto& request, Deadline) {
      pass(std::chrono::milliseconds(1));
      return service->answer(request);
    });
  }
  Result<std::unique_ptr<ReachEngine>> reach(const RunClock& clock) const final {
    if (service == nullptr) return World::reach(clock);
    return std::make_unique<NoReach>();
  }
  SimNode& operator[](const std::string& name) { return *nodes.at(name); }
};

}  // namespace ernstfall::sim
