// stop_signal_test: the program itself gets SIGINT or SIGTERM while it asks its node something, at
// one question after the other, until it comes too late: the power is never cut after the signal.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// In place of every program that the harness starts for a node. Counts the calls; at call number
// $STOP_AT it sends the signal, waits until the harness has understood it, and only then goes on.
constexpr const char* kTool = R"sh(#!/bin/sh
here=HERE PATH=/usr/sbin:/usr/bin:/sbin:/bin
exec 9>"$here/lock"; flock 9
n=$(($(cat "$here/calls" 2>/dev/null || echo 0) + 1)); echo $n >"$here/calls"
if [ "$n" = "$STOP_AT" ]; then
  cp "$here/power" "$here/power-at-signal"
  kill -s "$STOP_BY" "$PPID"
  i=0; until grep -q stopping "$here/err" || [ $i -gt 600 ]; do sleep 0.05; i=$((i + 1)); done
  sleep 0.1
fi
flock -u 9; exec 9>&-
# The node must look like another machine: the harness never cuts its own power.
[ "$2" != fingerprint ] || { sed 's|random/boot_id|random/uuid|' | /bin/sh "$@"; exit; }
exec /bin/NAME "$@"
)sh";
constexpr const char* kPower = R"sh(#!/bin/sh
[ "$1" = status ] || { echo "$1" >>HERE/power; exit; }
tail -n 1 HERE/power >HERE/answer
exec HERE/bin/cat HERE/answer
)sh";

class StopSignal : public ::testing::Test {
 protected:
  std::string here() const { return folder_.path().string(); }
  void install(const std::string& name, std::string text) {
    for (std::size_t at; (at = text.find("HERE")) != std::string::npos;)
      text.replace(at, 4, here());
    for (std::size_t at; (at = text.find("NAME")) != std::string::npos;) text.replace(at, 4, name);
    const fs::path path = folder_.path() / "bin" / name;
    fs::create_directories(path.parent_path());
    ASSERT_TRUE(write_file_atomic(path, text, 0755));
  }
  std::string read(const char* name) const {
    return read_file(folder_.path() / name).value_or(std::string());
  }

  testing_support::TempFolder folder_;
};

TEST_F(StopSignal, ThePowerIsNeverCutAfterIt) {
  if (::geteuid() != 0) GTEST_SKIP() << "the lock of this machine as a node needs root";
  for (const char* tool : {"sh", "cat", "date"}) install(tool, kTool);
  install("power", kPower);
  const std::string power = here() + "/bin/power";
  ASSERT_TRUE(write_file_atomic(folder_.path() / "cluster.yaml", fmt::format(R"(cluster: here
disposable: true
nodes:
  prod: {{address: 127.0.0.1, ssh: {{transport: local}},
         power: {{kind: command, "on": [{0}, "on"], "off": [{0}, "off"], status: [{0}, status]}}}}
)",
                                                                             power)));
  int too_early = 0;
  for (int at = 1;; ++at) {
    ASSERT_LT(at, 100) << "the fault was never made";
    for (const char* name : {"calls", "err", "power-at-signal"}) fs::remove(folder_.path() / name);
    ASSERT_TRUE(write_file_atomic(folder_.path() / "power", "on\n"));
    const bool by_int = at % 2 == 1;
    ProcessSpec spec;
    spec.argv = {"/bin/sh",
                 "-c",
                 "exec \"$@\" 2>\"$0\"",
                 here() + "/err",
                 ERNSTFALL_PROGRAM,
                 "inject",
                 "node.power-off",
                 "--on",
                 "prod",
                 "--hold",
                 "1s",
                 "--cluster",
                 here() + "/cluster.yaml",
                 "--runs",
                 here() + "/runs",
                 "--yes"};
    spec.extra_env = {{"HOME", here()},
                      {"XDG_CACHE_HOME", here() + "/cache"},
                      {"PATH", here() + "/bin:/usr/sbin:/usr/bin:/sbin:/bin"},
                      {"STOP_AT", std::to_string(at)},
                      {"STOP_BY", by_int ? "INT" : "TERM"}};
    const auto ran = run_process(spec, Deadline::after(std::chrono::minutes(2)), {});
    SCOPED_TRACE(fmt::format("stopped at question {}: {}", at, read("err")));
    ASSERT_TRUE(ran) << to_string(ran.error());
    ASSERT_TRUE(fs::exists(folder_.path() / "power-at-signal")) << "the signal was never sent";
    if (read("power-at-signal") != "on\n") break;  // it was cut already: every step before is tried
    ++too_early;
    EXPECT_EQ(read("power"), "on\n") << "cut after the signal";
    EXPECT_EQ(ran->exit_code, by_int ? 130 : 143) << ran->out;
  }
  EXPECT_GE(too_early, 8) << "questions are asked by other programs now";
}

}  // namespace
}  // namespace ernstfall
