// timed_crash_test: when power is cut by a crash, and what its script does to a kernel made of files.
#include "harness/execution/faults/node/timed_crash.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/lists.h"
#include "tests/mocks/script_bench.h"

namespace ernstfall {
namespace timed_crash_test {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

struct Occasion {
  std::string by = "auto";
  bool has_switch = true;
  bool is_unattended = false;
  bool relies = false;
  bool disposable = false;
  std::string fault = "node.power-off";
  Nanos hold = 45s;
};

Result<FaultPlan> plan_for(const Occasion& occasion) {
  Cluster cluster;
  cluster.is_unattended = occasion.is_unattended;
  cluster.disposable = occasion.disposable;
  cluster.guards.rely_on_power_control = occasion.relies;
  Node& node = cluster.nodes.emplace_back();
  node.name = "prod";
  if (occasion.has_switch) node.power.kind = PowerConfig::Kind::command;
  FaultStep step;
  step.fault = occasion.fault;
  step.hold = occasion.hold;
  step.params["by"].text = occasion.by;
  return plan_fault({node, "boot-1", &cluster}, step);
}

std::string way(const Occasion& occasion) {
  const auto plan = plan_for(occasion);
  if (!plan) return plan.error().code == Errc::refused ? "refused" : to_string(plan.error());
  if (!plan->restarts_after) return "switch";
  const Argv& args = std::get<ScriptAction>(plan->apply.front()).args;
  return contains(args, "proven") ? "proven crash" : "crash";
}

TEST(WayToCutPower, IsTheSwitchWhereItMayBeReliedOn) {
  EXPECT_EQ(way({}), "switch");
  EXPECT_EQ(way({.is_unattended = true, .relies = true}), "switch");
  EXPECT_EQ(way({.is_unattended = true, .disposable = true}), "switch");
  EXPECT_EQ(way({.by = "switch", .has_switch = false}), "refused");
}

TEST(WayToCutPower, NobodyIsCrashedForTheFirstTimeUnasked) {
  EXPECT_EQ(way({.has_switch = false}), "proven crash");
  EXPECT_EQ(way({.by = "crash", .has_switch = false}), "crash");
}

TEST(WayToCutPower, NeedsNoHelpAtNight) {
  for (const char* fault : {"node.power-off", "node.power-cycle"}) {
    EXPECT_EQ(way({.is_unattended = true, .fault = fault}), "proven crash");
    EXPECT_EQ(way({.by = "crash", .is_unattended = true, .fault = fault}), "proven crash");
    EXPECT_EQ(way({.by = "switch", .is_unattended = true, .fault = fault}), "refused");
  }
  EXPECT_EQ(way({.by = "crash", .has_switch = false, .is_unattended = true, .relies = true}),
            "proven crash");
  EXPECT_EQ(way({.is_unattended = true, .fault = "node.crash"}), "refused");
  EXPECT_EQ(way({.is_unattended = true, .relies = true, .fault = "node.crash"}), "switch");
}

TEST(WayToCutPower, IsNeverACrashInDocker) {
  FaultStep step;
  step.fault = "node.power-off";
  step.params["by"].text = "crash";
  const auto plan = plan_fault({docker_node("agent", "k3d-agent"), "boot-1"}, step);
  ASSERT_FALSE(plan);
  EXPECT_THAT(plan.error().what, HasSubstr("the host's kernel"));
}

TEST(TimedCrashPlan, AlwaysRestartsAndProvesNoPowerControl) {
  const FaultPlan plan = plan_for({.by = "crash", .hold = 0s}).value();
  EXPECT_EQ(plan.restarts_after, 1s);
  EXPECT_FALSE(plan.traits.has(FaultTrait::power_cut));
  EXPECT_TRUE(plan.traits.has(FaultTrait::peer_silent));
  EXPECT_TRUE(std::holds_alternative<ReviveAction>(plan.undo.front()));
}

// Every path of the kernel in the script leads into the bench's folder.
class TimedCrash : public ::testing::Test {
 protected:
  static constexpr const char* kPanic = "proc/sys/kernel/panic";
  static constexpr const char* kTrigger = "proc/sysrq-trigger";
  static constexpr const char* kKdump = "sys/kernel/kexec_crash_loaded";
  static constexpr const char* kEvents = "sys/bus/pci/drivers/pvpanic-pci/0/events";

  TimedCrash() {
    for (const std::string path : {"/proc/", "/sys/class/", "/sys/bus/", "/sys/kernel/kexec",
                                   "/etc/machine-id", "/var/lib/ernstfall-crash-proof"})
      bench_.replace(path, bench_.path(path.substr(1)));
    for (const char* file : {kTrigger, "var/lib/other"}) put(file, "");
    put(kPanic, "0\n");
    put("proc/1/comm", "systemd\n");
    put("etc/machine-id", "one\n");
    boot("boot-1", 500);
    link("proc/self/ns/pid", "pid:[4026531836]");
    bench_.tool("systemctl", R"(case $1 in
      stop) echo 0 >"$W/sys/kernel/kexec_crash_loaded" ;;
      start) echo 1 >"$W/sys/kernel/kexec_crash_loaded" ;;
      *) [ -e "$W/has-unit" ] ;;
    esac)");
    // The crash waits for the test, and says when it has had its turn.
    bench_.tool("sleep",
                R"(for _ in $(seq 600); do [ ! -e "$W/go" ] || exit 0; /bin/sleep 0.1; done)");
    bench_.tool("flock", R"(/usr/bin/flock "$@"; [ ! -e "$W/go" ] || : >"$W/locked")");
  }

  void put(const std::string& file, const std::string& text) {
    std::filesystem::create_directories(std::filesystem::path(bench_.path(file)).parent_path());
    bench_.write(file, text);
  }
  void link(const std::string& file, const std::string& to) {
    put(file, "");
    bench_.remove(file);
    std::filesystem::create_symlink(to, bench_.path(file));
  }
  void boot(const std::string& id, int up_s) {
    put("proc/sys/kernel/random/boot_id", id + "\n");
    put("proc/uptime", std::to_string(up_s) + ".25 1.00\n");
  }
  void add_traps() {
    put(kKdump, "1\n");
    put("has-unit", "");
    put(kEvents, "3\n");
  }
  // Returns what the kernel was told.
  std::string let_crash_come() {
    put("go", "");
    const Deadline deadline = Deadline::after(60s);
    while (!bench_.has("locked") && !deadline.expired()) sleep_until(Deadline::after(10ms), {});
    EXPECT_TRUE(bench_.has("locked"));
    ProcessSpec after_it;
    after_it.argv = {"flock", bench_.path("lib/00000000/lock"), "true"};
    EXPECT_TRUE(run_process_ok(after_it, deadline, {}));
    return bench_.read(kTrigger);
  }
  std::string judge(Nanos since_due, bool is_watched) {
    FaultPlan judging = plan_;
    judging.undo = {judge_return(plan_, since_due, is_watched)};
    return bench_.undo(judging).out;
  }
  bool may_run_at_night() { return bench_.ready(plan_for({.is_unattended = true}).value()).ok; }

  testing_support::ScriptBench bench_;
  const FaultPlan plan_ = plan_for({.by = "crash"}).value();
};

TEST_F(TimedCrash, SetsTheRestartAndRemovesWhatWouldDefeatIt) {
  add_traps();
  EXPECT_THAT(bench_.ready(plan_).out, HasSubstr("never been seen to return"));
  ASSERT_TRUE(bench_.apply(plan_).ok);
  EXPECT_EQ(let_crash_come(), "c\n");
  EXPECT_EQ(bench_.read(kPanic), "45\n");
  EXPECT_EQ(bench_.read(kKdump), "0\n");
  EXPECT_EQ(bench_.read(kEvents), "0\n");
}

TEST_F(TimedCrash, AnUndoThatComesFirstRestoresEverythingAndCallsTheCrashOff) {
  add_traps();
  put(kPanic, "45\n");
  ASSERT_TRUE(bench_.apply(plan_).ok);
  EXPECT_TRUE(bench_.fire(plan_).ok);
  EXPECT_EQ(let_crash_come(), "");
  EXPECT_EQ(bench_.read(kKdump), "1\n");
  EXPECT_EQ(bench_.read(kEvents), "3\n");
}

TEST_F(TimedCrash, DoesNotComeIfSomebodyHasTakenTheRestartAway) {
  put(kPanic, "7\n");
  ASSERT_TRUE(bench_.apply(plan_).ok);
  put(kPanic, "0\n");
  EXPECT_EQ(let_crash_come(), "");
  EXPECT_TRUE(bench_.fire(plan_).ok);
  EXPECT_EQ(bench_.read(kPanic), "7\n");
}

TEST_F(TimedCrash, IsRefusedWhereTheKernelIsShared) {
  const auto expect_refused = [this](const char* why) {
    EXPECT_THAT(bench_.ready(plan_).err, HasSubstr(why));
    EXPECT_THAT(bench_.apply(plan_).err, HasSubstr(why));
    EXPECT_EQ(bench_.read(kPanic), "0\n");
  };
  put("proc/1/comm", "sshd\n");
  expect_refused("not a whole machine");
  put("proc/1/comm", "systemd\n");
  link("proc/self/ns/pid", "pid:[4026532201]");
  expect_refused("not a whole machine");
  link("proc/self/ns/pid", "pid:[4026531836]");
  link("proc/self/ns/net", "net:[4026532202]");
  expect_refused("not a whole machine");
  bench_.tool("systemd-detect-virt", "echo lxc");
  expect_refused("container (lxc)");
}

TEST_F(TimedCrash, IsRefusedWhereItWouldNotLastOrCouldNotBeUndone) {
  put("sys/class/watchdog/watchdog0/state", "active\n");
  put("sys/class/watchdog/watchdog0/timeout", "10\n");
  put("sys/class/watchdog/watchdog0/identity", "iTCO_wdt\n");
  EXPECT_THAT(bench_.ready(plan_).err, HasSubstr("after 10 s instead of 45 s"));
  put("sys/class/watchdog/watchdog0/identity", "Software Watchdog\n");
  EXPECT_TRUE(bench_.ready(plan_).ok);
  put(kKdump, "1\n");
  EXPECT_THAT(bench_.ready(plan_).err, HasSubstr("no kdump service"));
}

TEST_F(TimedCrash, IsTrustedOnlyAfterAWatchedAndTimelyReturnOfThisMachine) {
  EXPECT_THAT(bench_.ready(plan_for({.is_unattended = true}).value()).err,
              HasSubstr("ernstfall inject node.power-cycle --on prod --with by=crash"));
  boot("boot-2", 20);
  judge(30s, false);
  EXPECT_FALSE(may_run_at_night());
  EXPECT_THAT(judge(30s, true), HasSubstr("has returned by itself"));
  EXPECT_TRUE(may_run_at_night());
  put("etc/machine-id", "two\n");
  EXPECT_FALSE(may_run_at_night());
  put("etc/machine-id", "one\n");
  EXPECT_THAT(judge(20s + kRestartGrace, true), HasSubstr("did not return by itself"));
  EXPECT_FALSE(may_run_at_night());
}

TEST_F(TimedCrash, ANodeThatBootsLateWithdrawsItsProofWithoutUs) {
  judge(500s, true);
  ASSERT_TRUE(bench_.apply(plan_).ok);
  let_crash_come();
  boot("boot-2", 5);
  put(kPanic, "10\n");
  EXPECT_TRUE(bench_.fire(plan_).ok);
  EXPECT_EQ(bench_.read(kPanic), "10\n") << "the new boot's own setting stays";
  EXPECT_TRUE(may_run_at_night());
  bench_.tool("date", "echo $(($(/bin/date +%s) + 3600))");
  EXPECT_TRUE(bench_.fire(plan_).ok);
  EXPECT_FALSE(may_run_at_night());
}

}  // namespace
}  // namespace timed_crash_test
}  // namespace ernstfall
