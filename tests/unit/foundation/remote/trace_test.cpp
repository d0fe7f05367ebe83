// trace_test: a trace has every command with its node and its end, and nothing that went to stdin.
#include "harness/foundation/remote/trace.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

TEST(Trace, HasEachCommandOnALineAndNoInput) {
  const testing_support::TempFolder folder;
  const std::filesystem::path file = folder.path() / "trace";
  ASSERT_TRUE(trace_commands(file));
  SshAccess access;
  access.transport = Transport::local;
  const auto remote = make_remote("prod", access);
  ASSERT_TRUE(remote);
  const Deadline soon = Deadline::after(std::chrono::seconds(30));
  ASSERT_TRUE((*remote)->exec({.argv = {"cat"}, .stdin_text = "a password"}, soon, {}));
  ASSERT_TRUE((*remote)->exec({.argv = {"sh", "-c", "echo why >&2\nexit 3"}}, soon, {}));
  ASSERT_TRUE((*remote)->stream({.argv = {"true"}}, soon, {}));
  const std::string trace = read_file(file).value();
  EXPECT_THAT(trace, testing::MatchesRegex("20[^\n]* prod [0-9.]+ m?s exit 0: cat\n"
                                           "20[^\n]* prod [0-9.]+ m?s exit 3: why: sh -c [^\n]*\n"
                                           "20[^\n]* prod [0-9.]+ m?s goes on: true\n"));
  EXPECT_THAT(trace, testing::Not(testing::HasSubstr("password")));
}

}  // namespace
}  // namespace ernstfall
