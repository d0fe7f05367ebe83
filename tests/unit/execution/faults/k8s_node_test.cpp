// k8s_node_test: a node whose K3s is stopped, or that does not reach the API server.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <thread>

#include "tests/unit/execution/faults/k8s_testing.h"

namespace ernstfall {
namespace {

using k8s_testing::K8s;
using ::testing::HasSubstr;

TEST_F(K8s, ApiUnreachableIsAFilterToTheControlNodes) {
  const auto cut = plan("k8s.api-unreachable");
  ASSERT_TRUE(cut) << to_string(cut.error());
  const Argv& args = std::get<ScriptAction>(cut->apply.front()).args;
  EXPECT_EQ(args[3], "192.0.2.3");
  EXPECT_EQ(args[4], "6443");
  EXPECT_EQ(args.back(), "yes") << "it has to answer before";
  const auto itself = plan("k8s.api-unreachable", {}, "0123abcd", "load");
  ASSERT_FALSE(itself);
  EXPECT_EQ(itself.error().code, Errc::usage);
  EXPECT_FALSE(plan("k8s.api-unreachable", {{"port", "0"}}));
  EXPECT_FALSE(plan("k8s.api-unreachable", {{"from", "*"}}));
}

// The packet filter is a file, and whether the API server takes connections is another.
class K8sApiUnreachable : public K8s {
 protected:
  K8sApiUnreachable() {
    bench.tool("nft", R"sh(case $* in
      -f*) cp "$2" "$W/table" ;;
      'list tables') [ ! -e "$W/table" ] || sed -n '1s/ {$//p' "$W/table" ;;
      'list table'*) [ -e "$W/table" ] && echo "counter packets $(cat "$W/hits") bytes 1" ;;
      'delete table'*) rm "$W/table" ;;
    esac)sh");
    bench.tool("ping", "exit 1");
    bench.tool("systemctl", "exit 3");
    bench.tool("bash", R"sh(echo "$4 $5" >>"$W/knocked"
      [ -e "$W/open" ] && { [ ! -e "$W/table" ] || [ -e "$W/leaky" ]; })sh");
    bench.write("open", "");
    bench.write("hits", "7");
  }
};

TEST_F(K8sApiUnreachable, IsSeenAndUndone) {
  const auto cut = plan("k8s.api-unreachable");
  ASSERT_TRUE(bench.ready(*cut).ok);
  EXPECT_THAT(bench.read("knocked"), HasSubstr("192.0.2.3 6443"));
  ASSERT_TRUE(bench.apply(*cut).ok);
  EXPECT_THAT(bench.read("table"),
              HasSubstr("ip daddr 192.0.2.3 meta l4proto { tcp, udp } th dport { 6443 }"));
  const auto confirmed = bench.confirm(*cut);
  EXPECT_TRUE(confirmed.ok) << confirmed.err;
  EXPECT_TRUE(bench.fire(*cut).ok);
  EXPECT_FALSE(bench.has("table"));
  EXPECT_TRUE(bench.fire(*cut).ok);
}

TEST_F(K8sApiUnreachable, IsNotConfirmedWhileTheApiTakesConnectionsOrNothingWasHit) {
  const auto cut = plan("k8s.api-unreachable");
  ASSERT_TRUE(bench.apply(*cut).ok);
  bench.write("leaky", "");
  EXPECT_THAT(bench.confirm(*cut).err, HasSubstr("still takes a connection on port 6443"));
  bench.remove("leaky");
  bench.write("hits", "0");
  EXPECT_THAT(bench.confirm(*cut).err, HasSubstr("hit no packet"));
}

TEST_F(K8sApiUnreachable, IsRefusedWhenNobodyAnswersAnyway) {
  bench.remove("open");
  EXPECT_THAT(why_not(*plan("k8s.api-unreachable")), HasSubstr("would change nothing"));
}

// A service with a real process; systemctl is ours.
class K8sNodeStop : public K8s {
 protected:
  K8sNodeStop() {
    bench.replace("/sys/fs/cgroup", bench.path("cgroup"));
    std::filesystem::create_directories(bench.path("cgroup/k3s"));
    bench.tool("hostname", "echo k-prod");
    bench.tool("ss", R"sh([ "$(cat "$W/state")" = active ] || [ -e "$W/listens-on" ] || exit 0
      echo "LISTEN 0 1 *:10250 *:* users:((\"k3s\",pid=$(cat "$W/pid"),fd=1))")sh");
    bench.tool("systemctl", R"sh(
      start() {
        sleep 600 >/dev/null 2>&1 9>&- &
        echo $! >"$W/pid"; echo $! >"$W/cgroup/k3s/cgroup.procs"; echo active >"$W/state"
        date >"$W/began"; [ -e "$W/silent" ] || date -u +%FT%T.999999Z >"$W/lease"
      }
      gone() { # as systemd: stopped is who has been waited for
        kill "$1"; i=0
        while [ -d "/proc/$1" ] && [ $i -lt 1000 ]; do sleep 0.01; i=$((i + 1)); done
      }
      case $1 in
        start) [ -e "$W/broken" ] && exit 1; start ;;
        stop) [ -e "$W/deaf-unit" ] && exit 0; echo inactive >"$W/state"; [ -e "$W/lingers" ] || gone "$(cat "$W/pid")" ;;
        show) case $3 in
          LoadState) echo loaded ;; Id) echo k3s-agent.service ;; CanStop) echo yes ;;
          MainPID) cat "$W/pid" ;; ActiveState) cat "$W/state" ;; ControlGroup) echo /k3s ;;
          ActiveEnterTimestamp) cat "$W/began" ;;
        esac ;;
      esac
      exit 0)sh");
    system(bench.path("bin/systemctl start").c_str());
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
  ~K8sNodeStop() override { system(("kill $(cat " + bench.path("pid") + ") 2>/dev/null").c_str()); }
  static void system(const char* command) { EXPECT_GE(std::system(command), 0); }
};

TEST_F(K8sNodeStop, StopsTheAgentAndWaitsForALeaseThatIsNew) {
  const auto stop = plan("k8s.node-stop");
  ASSERT_TRUE(stop) << to_string(stop.error());
  EXPECT_EQ(std::get<ScriptAction>(stop->apply.front()).args.front(), "k3s-agent.service");
  const auto server = plan("k8s.node-stop", {}, "0123abcd", "load");
  EXPECT_EQ(std::get<ScriptAction>(server->apply.front()).args.front(), "k3s.service");
  ASSERT_TRUE(bench.ready(*stop).ok) << bench.ready(*stop).err;
  const auto applied = bench.apply(*stop);
  ASSERT_TRUE(applied.ok) << applied.err;
  const auto confirmed = bench.confirm(*stop);
  EXPECT_TRUE(confirmed.ok) << confirmed.err;
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("is inactive"));
  const auto fired = bench.fire(*stop);
  EXPECT_TRUE(fired.ok) << fired.err;
  EXPECT_THAT(fired.out, HasSubstr("k-prod is Ready"));
  const auto pid = bench.read("pid");
  EXPECT_TRUE(bench.fire(*stop).ok);
  EXPECT_EQ(bench.read("pid"), pid) << "what runs is not started again";
}

TEST_F(K8sNodeStop, IsNotConfirmedWhileItRunsOrListens) {
  const auto stop = plan("k8s.node-stop");
  bench.write("deaf-unit", "");
  ASSERT_TRUE(bench.apply(*stop).ok);
  EXPECT_THAT(bench.confirm(*stop).err, HasSubstr("is active"));
  bench.remove("deaf-unit");
  bench.write("lingers", "");
  ASSERT_TRUE(bench.apply(*stop).ok);
  EXPECT_THAT(bench.confirm(*stop).err, HasSubstr("lives on"));
  bench.remove("lingers");
  ASSERT_TRUE(bench.apply(*stop).ok);
  bench.write("listens-on", "");
  EXPECT_THAT(bench.confirm(*stop).err, HasSubstr("still listens on its port 10250"));
}

TEST_F(K8sNodeStop, IsNotUndoneByAReadyThatIsOld) {
  const auto stop = plan("k8s.node-stop");
  ASSERT_TRUE(bench.apply(*stop).ok);
  bench.write("lease", "2020-01-01T00:00:00.000000Z\n");
  bench.write("silent", "");
  ASSERT_TRUE(bench.undo(*stop).ok);
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("has not reported since"));
  bench.write("lease", "");
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("has not reported since")) << "no midnight";
  const std::string began = bench.read("began");
  bench.write("lease", "2099-01-01T00:00:00.000000Z\n");
  bench.write("began", "");
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("does not tell since when"));
  bench.write("began", began);
  bench.write("nodes", "NAME=k-prod ADDRESSES=192.0.2.1 VERSION=7 READY=Unknown\n");
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("is not Ready"));
  bench.write("down", "");
  EXPECT_THAT(bench.undone(*stop).err, HasSubstr("the API is not ready"));
}

TEST_F(K8sNodeStop, RefusesANodeThatIsNotReady) {
  bench.write("nodes", "NAME=k-prod ADDRESSES=192.0.2.1 VERSION=7 READY=False\n");
  EXPECT_THAT(why_not(*plan("k8s.node-stop")), HasSubstr("not Ready"));
  bench.write("state", "inactive");
  EXPECT_THAT(why_not(*plan("k8s.node-stop")), HasSubstr("not active"));
}

}  // namespace
}  // namespace ernstfall
