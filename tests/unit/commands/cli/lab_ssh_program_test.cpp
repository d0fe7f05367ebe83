// lab_ssh_program_test: what `lab ssh` hands to ssh, and where the programs that the lab needs are
// looked for.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include "harness/foundation/core/text.h"
#include "harness/foundation/process/process.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::Program;

// The node's shell, without the way there: a line is all that ssh hands over.
constexpr const char* kSsh = R"(#!/bin/sh
while [ "$1" != root@10.77.0.11 ]; do shift; done
shift
exec sh -c "$*"
)";

class LabSsh : public Program {
 protected:
  void SetUp() override {
    const fs::path lab = folder_.path() / "cache/ernstfall/labs/l";
    fs::create_directories(lab);
    ASSERT_TRUE(
        write_file_atomic(lab / "topology.yaml", "lab: l\nnodes:\n  a: {address: 10.77.0.11}\n"));
    // The lab's network is the one that we are in.
    ASSERT_TRUE(write_file_atomic(
        lab / "namespace.process",
        fmt::format("{} {}\n", ::getpid(), process_start_ticks(::getpid()).value())));
    ASSERT_TRUE(write_file_atomic(elsewhere_.path() / "ssh", kSsh, 0755));
  }

  std::string said_by(Argv words) {
    ProcessSpec spec;
    spec.argv = {ERNSTFALL_PROGRAM, "lab", "ssh", "--lab", "l", "a"};
    spec.argv.insert(spec.argv.end(), words.begin(), words.end());
    // As an ordinary user has it.
    spec.extra_env = {{"PATH", elsewhere_.path().string() + ":/usr/bin:/bin"},
                      {"XDG_CACHE_HOME", (folder_.path() / "cache").string()}};
    const auto result = run_process(spec, Deadline::after(std::chrono::seconds(60)), {});
    return result ? result->out + result->err : to_string(result.error());
  }
};

TEST_F(LabSsh, OneWordIsALineForTheNodesShell) {
  EXPECT_EQ(said_by({"echo a; echo b"}), "a\nb\n");
  EXPECT_EQ(said_by({"--", "echo a; echo b"}), "a\nb\n");
  EXPECT_EQ(said_by({"cd /; ls -d et*"}), "etc\n");
}

TEST_F(LabSsh, SeveralWordsArriveAsTheyWereTyped) {
  EXPECT_EQ(said_by({"--", "printf", "%s|", "an argument", "$HOME", "it's; *"}),
            "an argument|$HOME|it's; *|");
  EXPECT_EQ(said_by({"printf", "%s|", "an argument"}), "an argument|");
  EXPECT_EQ(said_by({"sh", "--", "-c", "echo a; echo b"}), "a\nb\n");
}

TEST_F(LabSsh, ProgramsOfTheSystemAreFoundByAnOrdinaryUser) {
  const std::string path(trim(said_by({"echo $PATH"})));
  EXPECT_THAT(split(path, ':'), ::testing::IsSupersetOf({"/usr/bin", "/usr/sbin", "/sbin"}));
}

}  // namespace
}  // namespace ernstfall
