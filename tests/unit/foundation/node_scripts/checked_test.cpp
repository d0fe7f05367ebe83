// checked_test: what checked.sh takes for a failure, in each shell that a node may have as sh.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/sourced_script.h"

namespace ernstfall::node_scripts {
namespace {

using ::testing::EndsWith;

class Checked : public ::testing::TestWithParam<const char*> {
 protected:
  static ProcessResult run(const std::string& lines) {
    const ProcessSpec spec{
        .argv = with_more(words_of(GetParam()), {"-s"}),
        .stdin_text = testing_support::with_sourced("harness/foundation/node_scripts/checked.sh") +
                      lines + "\n"};
    return run_process(spec, Deadline::after(std::chrono::minutes(1)), {}).value();
  }
};

TEST_P(Checked, AFailureEndsTheScriptWithOneWhereverItStands) {
  for (const char* line :
       {"must false | cat", "[ -z \"$(must false)\" ]", "must false || true", "! must false",
        "echo | while read -r _; do left=$(must false | sort); done", "must false; exit 3",
        "sed --no-such-option </dev/null | cat", "echo a | grep '['", "must_say true | cat",
        "must_unless gone sh -c 'echo broken >&2; exit 1'", "must_unless '' sh -c 'kill -9 $$'",
        "must_unless 'not found' no-such-program", "answers_up_to 1 sh -c 'exit 2'",
        "echo a | cat >/dev/full"}) {
    const ProcessResult ran = run(std::string(line) + "\necho goes on");
    EXPECT_EQ(ran.exit_code, 1) << line;
  }
}

TEST_P(Checked, TheScriptGoesOnAndTheLastWordsNameTheCommand) {
  const ProcessResult ran = run("must sh -c 'exit 7' >/dev/null\necho goes on");
  EXPECT_EQ(ran.out, "goes on\n");
  EXPECT_THAT(ran.summary(), EndsWith("failed with status 7: sh -c exit 7"));
}

TEST_P(Checked, AnAnswerIsNoFailure) {
  for (const char* line :
       {"echo a | grep b", "echo a | awk '{exit 1}'", "cat /no/such/file", "stat /no/such/file",
        "seq 1 1000000 | head -n 1", "trap '' PIPE; seq 1 1000000 | sort | head -n 1",
        "must_unless 'lost|gone' sh -c 'echo it is gone >&2; exit 1'", "must_unless '' false",
        "answers_up_to 1 false"}) {
    const ProcessResult ran = run(std::string(line) + "\nexit 0");
    EXPECT_EQ(ran.exit_code, 0) << line << ": " << ran.err;
  }
  EXPECT_EQ(run("exit 75").exit_code, 75);
}

INSTANTIATE_TEST_SUITE_P(Shells, Checked, ::testing::Values("dash", "bash --posix", "busybox sh"));

}  // namespace
}  // namespace ernstfall::node_scripts
