// unit_test: which services a fault may touch, what it refuses, and what its undo leaves alone.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/faults/fault.h"
#include "tests/mocks/script_bench.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

Result<FaultPlan> plan_on_prod(const std::string& fault, const std::string& unit,
                               const std::string& every = "") {
  Node node;
  node.name = "prod";
  FaultStep step;
  step.fault = fault;
  step.on = "prod";
  step.params["unit"] = {ParamValue::Kind::text, unit, 0};
  if (!every.empty()) step.params["every"] = *parse_param(ParamValue::Kind::duration, every);
  return plan_fault({node, "boot-1", nullptr, "0123abcd"}, step);
}

Argv unit_args_of(const FaultPlan& plan) {
  return std::get<ScriptAction>(plan.apply.front()).args;
}

class ServiceFault : public ::testing::TestWithParam<const char*> {};

TEST_P(ServiceFault, RefusesEssentialUnits) {
  for (const char* unit : {"ssh", "ssh.service", "sshd.service", "ssh@1.service", "dbus.service",
                           "systemd-journald.service", "ernstfall-0123abcd.service"}) {
    const auto plan = plan_on_prod(GetParam(), unit);
    ASSERT_FALSE(plan) << unit;
    EXPECT_EQ(plan.error().code, Errc::refused) << unit;
    EXPECT_EQ(plan.error().where, "prod");
  }
}

TEST_P(ServiceFault, RefusesAUnitThatIsNotAService) {
  for (const char* unit :
       {"", "-.mount", "--all", "srv-cloud.mount", "a b.service", "apache*.service",
        "$(reboot).service", "x;y", "dev-vdb.device", "init.scope", "user.slice"}) {
    const auto plan = plan_on_prod(GetParam(), unit);
    ASSERT_FALSE(plan) << unit;
    EXPECT_EQ(plan.error().code, Errc::usage) << unit;
  }
}

TEST_P(ServiceFault, KnowsAServiceWithoutItsEnding) {
  for (const char* unit : {"apache2", "apache2.service"}) {
    const auto plan = plan_on_prod(GetParam(), unit);
    ASSERT_TRUE(plan) << to_string(plan.error());
    EXPECT_EQ(unit_args_of(*plan).front(), "apache2.service");
    EXPECT_THAT(plan->intended, HasSubstr("apache2.service"));
  }
}

// A name may belong to one of the spared services on the node (an alias): it is asked there too.
TEST_P(ServiceFault, TheScriptGetsTheListOfProtectedUnits) {
  const auto plan = plan_on_prod(GetParam(), "web.service");
  ASSERT_TRUE(plan);
  EXPECT_THAT(unit_args_of(*plan).at(1), HasSubstr("ssh sshd dbus"));
}

INSTANTIATE_TEST_SUITE_P(All, ServiceFault,
                         ::testing::Values("unit.kill", "unit.pause", "unit.stop",
                                           "unit.crash-loop", "observer.prometheus",
                                           "observer.node-exporter"),
                         [](const auto& instance) {
                           std::string name(instance.param);
                           for (char& c : name)
                             if (c == '.' || c == '-') c = '_';
                           return name;
                         });

TEST(UnitStop, WaitsLongerThanSystemdDoesForAUnitThatHangs) {
  const auto plan = plan_on_prod("unit.stop", "apache2");
  EXPECT_GT(std::get<ScriptAction>(plan->apply.front()).timeout, std::chrono::seconds(90));
}

TEST(UnitKill, MayEndByItself) {
  EXPECT_TRUE(plan_on_prod("unit.kill", "apache2")->ends_by_itself);
  EXPECT_FALSE(plan_on_prod("unit.stop", "apache2")->ends_by_itself);
}

// A second copy of a service that its cluster has moved would be our fault, on real data.
TEST(UnitKill, StartsNothingThatPacemakerHasMoved) {
  testing_support::ScriptBench bench;
  bench.tool("ss", "");
  bench.tool("systemctl",
             "case \"$*\" in\n"
             "  *ActiveState*) cat $W/state ;;\n"
             "  *DropInPaths*) cat $W/files ;;\n"
             "  kill*) echo failed >$W/state ;;\n"
             "  start*) echo \"$*\" >>$W/started ;;\nesac");
  const auto plan = plan_on_prod("unit.kill", "apache2");
  ASSERT_TRUE(plan) << to_string(plan.error());
  bench.write("state", "active\n");
  bench.write("files", "/run/systemd/system/apache2.service.d/50-pacemaker.conf\n");
  const auto applied = bench.apply(*plan);
  ASSERT_TRUE(applied.ok) << applied.err;
  EXPECT_FALSE(bench.undone(*plan).ok) << "it is dead, and Pacemaker has not noticed yet";

  bench.write("files", "\n");
  const auto undo = bench.undo(*plan);
  EXPECT_TRUE(undo.ok) << undo.err;
  EXPECT_FALSE(bench.has("started"));
  const auto undone = bench.undone(*plan);
  EXPECT_TRUE(undone.ok) << undone.err;
  EXPECT_THAT(undone.out, HasSubstr("the cluster's decision"));

  bench.write("files", "/run/systemd/system/apache2.service.d/50-pacemaker.conf\n");
  EXPECT_TRUE(bench.undo(*plan).ok);
  EXPECT_THAT(bench.read("started"), HasSubstr("apache2.service"))
      << "Pacemaker still wants it here";
}

// Somebody else starts the service at the moment when the proof asks for its process.
TEST_P(ServiceFault, IsNotUndoneByAServiceThatDiesAtItsStart) {
  for (const bool lives : {false, true}) {
    testing_support::ScriptBench bench;
    bench.tool("service", lives ? "while [ -e $W/pid ]; do sleep 0.2; done" : "sleep 0.5");
    bench.tool("systemctl", R"(case "$*" in
      *ActiveState*) echo active ;;
      *FreezerState*) echo running ;;
      is-active*) exit 3 ;;
      *MainPID*)
        [ -e $W/pid ] || { : >$W/pid; $W/bin/service >/dev/null 2>&1 & echo $! >$W/pid; }
        cat $W/pid ;;
    esac)");
    const auto plan = plan_on_prod(GetParam(), "apache2");
    ASSERT_TRUE(plan) << to_string(plan.error());
    std::filesystem::create_directories(bench.path("run/0123abcd"));
    bench.write("run/0123abcd/was", "apache2.service\n");
    const auto undone = bench.undone(*plan);
    EXPECT_EQ(undone.ok, lives) << undone.out << undone.err;
    EXPECT_TRUE(bench.has("pid")) << "the proof has asked for the process";
  }
}

TEST(UnitCrashLoop, KillsNotTooOftenAndNotTooSeldom) {
  const auto plan = plan_on_prod("unit.crash-loop", "apache2", "500ms");
  ASSERT_TRUE(plan);
  EXPECT_EQ(unit_args_of(*plan).at(2), "0.500");
  for (const char* every : {"1ms", "61s", "0s"}) {
    const auto refused = plan_on_prod("unit.crash-loop", "apache2", every);
    ASSERT_FALSE(refused) << every;
    EXPECT_EQ(refused.error().code, Errc::usage);
  }
}

TEST(ObserverPrometheus, HasAServiceOfItsOwn) {
  Node node;
  node.name = "dash";
  FaultStep step;
  step.fault = "observer.prometheus";
  const auto plan = plan_fault({node, "boot-1"}, step);
  ASSERT_TRUE(plan) << to_string(plan.error());
  EXPECT_EQ(unit_args_of(*plan).front(), "prometheus.service");
}

}  // namespace
}  // namespace ernstfall
