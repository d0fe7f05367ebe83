// apply_and_undo_test: an undo is the last word, also when it comes while the apply is still on its
// way or at work: a connection that is stopped ends at once, the script on the node does not.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <thread>

#include "harness/execution/faults/node_script.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using namespace std::chrono_literals;

class ApplyAndUndo : public ::testing::Test {
 protected:
  ApplyAndUndo() { std::filesystem::create_directories(keep()); }
  std::filesystem::path keep() const { return folder_.path() / "0123abcd"; }
  bool has(const char* name) const { return std::filesystem::exists(keep() / name); }

  // A fault that makes a file in two steps, the second of which takes `seconds`.
  FaultPlan plan(const std::string& seconds) {
    Node node;
    node.name = "prod";
    static const std::string kProgram = std::string(embedded::node_sh) + R"sh(
apply() {
  begin
  echo 1 >"$keep/effect"
  sleep "$1"
  echo 2 >"$keep/effect"
}
undo() { rm -f "$keep/effect"; }
)sh";
    return plan_scripts({node, "boot-1", nullptr, "0123abcd"}, {kProgram}, {seconds}, "make a file",
                        "there is a file");
  }
  ProcessResult run(const ScriptAction& action, const Argv& first = {}) {
    std::string text = action.script;
    const std::string from = "keep=/run/ernstfall/$token";
    text.replace(text.find(from), from.size(), "keep=" + keep().string());
    ProcessSpec spec;
    spec.argv = {"sh", "-s", "--"};
    spec.argv.insert(spec.argv.end(), first.begin(), first.end());
    spec.argv.push_back(action.token);
    spec.argv.insert(spec.argv.end(), action.args.begin(), action.args.end());
    spec.stdin_text = text;
    const auto ran = run_process(spec, Deadline::after(1min), {});
    EXPECT_TRUE(ran) << (ran ? "" : to_string(ran.error()));
    return ran ? *ran : ProcessResult{};
  }
  static const ScriptAction& script(const std::vector<Action>& actions) {
    return std::get<ScriptAction>(actions.front());
  }

  testing_support::TempFolder folder_;
};

TEST_F(ApplyAndUndo, AScheduledApplyDoesNotBeginAfterTheUndo) {
  const FaultPlan fault = plan("0");
  // Its moment comes when the undo is over, however long that takes.
  const std::filesystem::path gate = folder_.path() / "gate";
  ScriptAction waiting = script(fault.apply);
  waiting.script.insert(waiting.script.find("left=$((start_at"),
                        "until [ -e " + gate.string() + " ]; do sleep 0.02; done; ");
  ProcessResult applied;
  std::jthread apply(
      [&] { applied = run(waiting, {"at:" + std::to_string(testing_support::wall_ns())}); });
  EXPECT_TRUE(run(script(fault.undo)).ok());
  std::filesystem::create_directory(gate);
  apply.join();
  EXPECT_FALSE(applied.ok());
  EXPECT_THAT(applied.err, HasSubstr("its undo has begun already"));
  EXPECT_FALSE(has("effect"));
}

TEST_F(ApplyAndUndo, AnApplyThatIsAtWorkIsWaitedFor) {
  const FaultPlan fault = plan("2");
  std::jthread apply([&] { run(script(fault.apply)); });
  ASSERT_TRUE(testing_support::eventually([this] { return has("effect"); }));
  EXPECT_TRUE(run(script(fault.undo)).ok());
  apply.join();
  EXPECT_FALSE(has("effect")) << "its second step came after the undo";
}

TEST_F(ApplyAndUndo, AHungApplyIsKilledBeforeTheUndo) {
  const FaultPlan fault = plan("600");
  ProcessResult applied;
  std::jthread apply([&] { applied = run(script(fault.apply)); });
  ASSERT_TRUE(testing_support::eventually([this] { return has("effect"); }));
  EXPECT_TRUE(run(script(fault.undo)).ok());
  apply.join();
  EXPECT_FALSE(applied.ok());
  EXPECT_FALSE(has("effect"));
}

// The program that hangs is often not the script's own child, but that of a `timeout` between them.
TEST_F(ApplyAndUndo, NothingThatAHangingApplyStartedGoesOn) {
  const FaultPlan fault = plan("0");
  ScriptAction apply_action = script(fault.apply);
  const std::string step = "sleep \"$1\"";
  apply_action.script.replace(apply_action.script.find(step), step.size(),
                              "keep=$keep timeout 600 sh -c 'while sleep 0.2; do echo 3 "
                              ">\"$keep/effect\"; done'");
  std::jthread apply([&] { run(apply_action); });
  ASSERT_TRUE(testing_support::eventually([this] { return has("effect"); }));
  EXPECT_TRUE(run(script(fault.undo)).ok());
  apply.join();
  for (int i = 0; i < 10; ++i) {
    EXPECT_FALSE(has("effect"));
    std::this_thread::sleep_for(100ms);
  }
}

// Planted: since the restart the number of the apply's process is that of another one with the
// token.
TEST_F(ApplyAndUndo, APidFromBeforeARestartIsIgnored) {
  ProcessSpec spec;
  spec.argv = {"sh", "-c", "echo $$; sleep 60; :", "0123abcd"};
  const auto other = LocalProcess::start(spec);
  ASSERT_TRUE(other);
  const auto number = (*other)->next_line(testing_support::soon(), {});
  ASSERT_TRUE(number && *number);
  std::ofstream(keep() / "turn") << **number << " 00000000-0000-0000-0000-000000000000\n";
  EXPECT_TRUE(run(script(plan("0").undo)).ok());
  EXPECT_FALSE((*other)->wait(Deadline::after(0s), {})) << "it was ended";
}

TEST_F(ApplyAndUndo, AFaultWhoseDeadManIsGoneIsNotApplied) {
  std::filesystem::remove_all(keep());
  EXPECT_FALSE(run(script(plan("0").apply)).ok());
}

}  // namespace
}  // namespace ernstfall
