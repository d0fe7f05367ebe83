// stop_test: after a stop nothing begins, whatever was being asked when it came. Every fault of the
// catalogue is stopped at every question that is asked on its way, on nodes that answer late, with
// half an answer, or not at all.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <functional>
#include <set>

#include "tests/mocks/fault_samples.h"
#include "tests/mocks/sim_injection.h"

namespace ernstfall {
namespace {

using ::testing::IsEmpty;
using namespace std::chrono_literals;

constexpr std::string_view kHealthy =
    "== events2\n"
    "exists resource name:r0 role:Secondary suspended:no\n"
    "exists connection name:r0 peer-node-id:0 conn-name:peer connection:Connected role:Secondary\n"
    "exists device name:r0 volume:0 minor:0 disk:UpToDate size:262108 read:0 written:0 al-writes:0 "
    "bm-writes:0 upper-pending:0 lower-pending:0 al-suspended:no blocked:no\n"
    "exists peer-device name:r0 peer-node-id:0 conn-name:peer volume:0 replication:Established "
    "peer-disk:UpToDate resync-suspended:no received:0 sent:0 out-of-sync:0 pending:0 unacked:0\n"
    "exists -\n";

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
      sim_[node.name].state_text = kHealthy;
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
    remember_deeds();
  }

  void run() {
    Scenario scenario;
    scenario.faults = {step_};
    scenario.node_back_max = 1s;
    scenario.settle_max = 1s;
    sim::SimInjection injection(sim_);
    injection.service = Outcome::ok;
    if (rehearses(step_)) injection.plan.state.nodes["mirror"].drbd.emplace().role = "Primary";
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
    const std::lock_guard lock(mutex_);
    if (moments_++ == at_) stop_.request_stop();
  }
  Status heard(const sim::SimNode::Question& question, const std::stop_token& asker) {
    if (!question.answered && (deeds_.count(question.order) + deeds_.count(question.script)) > 0) {
      const std::lock_guard lock(mutex_);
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
        std::this_thread::sleep_for(1ms);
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
  std::mutex mutex_;
  int moments_ = 0;
  std::stop_source stop_;
};

// Most of a run is waiting, for the disk under its journal or for a node that should be back.
void in_parallel(std::size_t count, const std::function<void(std::size_t)>& work) {
  constexpr int kThreads = 24;
  std::atomic<std::size_t> next = 0;
  std::vector<std::jthread> threads;
  for (int i = 0; i < kThreads; ++i)
    threads.emplace_back([&] {
      for (std::size_t at = next++; at < count; at = next++) work(at);
    });
}

class Stopped : public ::testing::TestWithParam<Manner> {};

TEST_P(Stopped, NothingBeginsAfterTheStopAtWhateverStepOfWhateverFault) {
  struct Case {
    const FaultType* type = nullptr;
    int stop_at = -1;
    std::unique_ptr<StoppedRun> run = {};
  };
  const auto run_all = [](std::vector<Case>& cases) {
    for (Case& one : cases)
      one.run = std::make_unique<StoppedRun>(*one.type, GetParam(), one.stop_at);
    in_parallel(cases.size(), [&cases](std::size_t i) { cases[i].run->run(); });
  };
  std::vector<Case> whole;
  for (const FaultType* type : all_faults()) whole.push_back({type});
  run_all(whole);
  std::vector<Case> stopped;
  for (const Case& one : whole) {
    EXPECT_GT(one.run->deeds, 0) << one.type->name << ": the test does not know its deed";
    for (int at = 0; at < one.run->moments(); ++at) stopped.push_back({one.type, at});
  }
  run_all(stopped);
  // A slow machine asks more often; one that is faster the second time ends before the last moment.
  std::erase_if(stopped, [](const Case& one) { return !one.run->stopped(); });
  EXPECT_GE(stopped.size(), 250U) << "four manners make a thousand runs";
  for (const Case& one : stopped) {
    SCOPED_TRACE(fmt::format("{} stopped at moment {}", one.type->name, one.stop_at));
    EXPECT_THAT(one.run->late_deeds, IsEmpty());
    if (one.run->deeds == 0) {
      EXPECT_THAT(one.run->warnings, IsEmpty());
      EXPECT_THAT(one.run->reported, IsEmpty()) << "who stopped it knows";
    }
  }
  RecordProperty("runs", static_cast<int>(stopped.size()));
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
