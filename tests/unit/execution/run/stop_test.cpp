// stop_test: after a stop nothing begins, whatever was being asked when it came. Every fault of the
// catalogue is stopped at every question that is asked on its way, on nodes that answer late, with
// half an answer, or not at all.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

#include "tests/mocks/fault_samples.h"
#include "tests/mocks/sim_injection.h"
#include "tests/unit/execution/run/state_testing.h"

namespace ernstfall {
namespace {

using ::testing::IsEmpty;
using namespace std::chrono_literals;

// How a node that is asked something behaves.
enum class Manner { prompt, late, half, never };

// One run of one fault, stopped at its `stop_at`th moment: when a question is asked, when its
// answer is there, or between two questions.
class StoppedRun {
 public:
  StoppedRun(const FaultType& type, Manner manner, int stop_at) : manner_(manner), at_(stop_at) {
    sim_.cluster.disposable = true;
    sim_.cluster.time_scale = 0.01;
    sim_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
    const std::vector<std::vector<std::string>> roles{{"drbd-primary", "service", "monitoring"},
                                                      {"drbd-secondary", "ingress", "control"}};
    for (std::size_t i = 0; i < sim_.cluster.nodes.size(); ++i) {
      Node& node = sim_.cluster.nodes[i];
      node.address = "192.0.2." + std::to_string(i + 1);
      node.roles = roles[i];
      sim_[node.name].state_text = sim::kHealthyReplica;
      // A rehearsal copies only a file system that it knows.
      sim_[node.name].script = [](const RemoteCommand& command) {
        ExecResult result;
        result.exit_code = 0;
        if (command.stdin_text.find("\ndescribe_volume ") != std::string::npos)
          result.out = "ext4\nplain\n/\n";
        return result;
      };
      sim_[node.name].witness = [this](const sim::SimNode::Question& question,
                                       const std::stop_token& asker) {
        return heard(question, asker);
      };
    }
    step_.fault = std::string(type.name);
    step_.on = "prod";
    step_.params = testing_support::required_params(type);
    if (type.traits.has(FaultTrait::large_upload)) add_service();
    remember_deeds();
  }

  void run() {
    Scenario scenario;
    scenario.faults = {step_};
    scenario.node_back_max = 1s;
    scenario.settle_max = 1s;
    sim::SimInjection injection(sim_);
    injection.service = Outcome::ok;
    if (rehearses(step_)) add_replica(injection.plan.state, "mirror").role = "Primary";
    injection.progress.on_phase = [this](std::string_view) { moment(); };
    reported = injection.run(scenario, 1, stop_.get_token());
    warnings = injection.progress.warnings();
  }

  bool stopped() const { return stop_.stop_requested(); }
  int moments() const { return moments_; }
  std::vector<std::string> late_deeds;  // begun although the stop was there
  std::vector<std::string> reported;
  std::vector<std::string> warnings;
  int deeds = 0;

 private:
  // It holds one file, and the deed is the upload.
  void add_service() {
    ServiceConfig& service = sim_.cluster.service.emplace();
    service.url = "https://cloud.example.org/";
    service.user = "tester";
    service.password = {SecretRef::Kind::environment, "PATH"};
    sim_["prod"].answer = [](const RemoteCommand& command) {
      ExecResult result;
      result.exit_code = 0;
      if (command.argv.front() == "stat") result.out = "1000 4096\n";  // the volume's free space
      return result;
    };
    sim_.service_script = [this](const mocks::HttpServer::Received& request, Deadline) {
      mocks::HttpServer::Answer answer;
      answer.status = 404;
      if (request.method == "PUT") {
        ++deeds;
        if (stopped()) late_deeds.push_back(request.method);
        has_file_ = true;
      }
      if (request.method == "DELETE") has_file_ = false;
      if (request.method == "PUT" || request.method == "MKCOL") answer.status = 201;
      if (request.method == "HEAD" && has_file_) answer.status = 200;
      moment();
      return std::optional(answer);
    };
  }
  // The text of an apply script is the same for every use.
  void remember_deeds() {
    const auto plan = plan_fault({sim_.cluster.nodes.front(), "boot-1", &sim_.cluster}, step_);
    ASSERT_TRUE(plan) << to_string(plan.error());
    for (const Action& action : plan->apply) {
      if (const auto* script = std::get_if<ScriptAction>(&action)) deeds_.insert(script->script);
      if (const auto* remote = std::get_if<RemoteAction>(&action))
        deeds_.insert(shell_quote(remote->argv));
      if (std::holds_alternative<SwitchPower>(action)) deeds_.insert("POWER OFF");
    }
  }
  void moment() {
    if (moments_++ == at_) stop_.request_stop();
  }
  Status heard(const sim::SimNode::Question& question, const std::stop_token& asker) {
    if (!question.answered && (deeds_.count(question.order) + deeds_.count(question.script)) > 0) {
      ++deeds;
      if (stopped()) late_deeds.push_back(elide(question.order, 200));
    }
    // Only what may still be stopped counts as a step: an undo is asked for without a stop.
    if (!asker.stop_possible()) return {};
    moment();
    if (!stopped()) return {};
    switch (manner_) {
      case Manner::prompt:
        return {};
      case Manner::late:
        sim::pass(1ms);
        return {};
      case Manner::half:
        if (question.answered) return fail(Errc::protocol, "half an answer");
        return {};
      case Manner::never:
        return fail(Errc::timeout, "no answer");
    }
    return {};
  }

  sim::SimCluster sim_{{"prod", "mirror"}};
  FaultStep step_;
  const Manner manner_;
  const int at_;
  std::set<std::string> deeds_;
  int moments_ = 0;
  bool has_file_ = false;
  std::stop_source stop_;
};

class Stopped : public ::testing::TestWithParam<Manner> {};

TEST_P(Stopped, NothingBeginsAfterTheStopAtWhateverStepOfWhateverFault) {
  sim::Scheduler time;
  int runs = 0;
  for (const FaultType* type : all_faults()) {
    StoppedRun whole(*type, GetParam(), -1);
    whole.run();
    EXPECT_GT(whole.deeds, 0) << type->name << ": the test does not know its deed";
    for (int at = 0; at < whole.moments(); ++at, ++runs) {
      SCOPED_TRACE(fmt::format("{} stopped at moment {}", type->name, at));
      StoppedRun stopped(*type, GetParam(), at);
      stopped.run();
      EXPECT_THAT(stopped.late_deeds, IsEmpty());
      if (stopped.deeds > 0) continue;
      EXPECT_THAT(stopped.warnings, IsEmpty());
      EXPECT_THAT(stopped.reported, IsEmpty()) << "who stopped it knows";
    }
  }
  EXPECT_GE(runs, 250) << "four manners make a thousand runs";
}

std::string name_of(const ::testing::TestParamInfo<Manner>& tested) {
  switch (tested.param) {
    case Manner::prompt:
      return "Prompt";
    case Manner::late:
      return "Late";
    case Manner::half:
      return "Half";
    case Manner::never:
      return "Never";
  }
  return "";
}

INSTANTIATE_TEST_SUITE_P(All, Stopped,
                         ::testing::Values(Manner::prompt, Manner::late, Manner::half,
                                           Manner::never),
                         name_of);

}  // namespace
}  // namespace ernstfall
