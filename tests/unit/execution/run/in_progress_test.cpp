// in_progress_test: a second run is told about the first, and a dead one is none.
#include "harness/execution/run/guards/in_progress.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <cstdlib>

#include "harness/foundation/core/exit_code.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;

TEST(InProgress, NamesTheRunAndHowToStopIt) {
  const testing_support::TempFolder cache;
  const char* before = std::getenv("XDG_CACHE_HOME");
  const std::string was = before != nullptr ? before : "";
  ASSERT_EQ(::setenv("XDG_CACHE_HOME", cache.path().c_str(), 1), 0);
  Cluster home;
  home.name = "home";
  home.nodes.emplace_back().address = "10.0.0.1";
  Cluster away = home;
  away.nodes[0].address = "10.9.0.1";
  EXPECT_TRUE(check_nobody_runs(home));
  {
    const auto lock = FileLock::try_lock(*cluster_lock_path(home));
    ASSERT_TRUE(lock && *lock);
    const Status begun = check_nobody_runs(home);
    ASSERT_FALSE(begun);
    EXPECT_EQ(begun.error().code, Errc::busy);
    ASSERT_TRUE(note_run(**lock, "/r/a run/20261224T172003Z-kill-prod"));
    const Status going_on = check_nobody_runs(home);
    ASSERT_FALSE(going_on);
    EXPECT_EQ(going_on.error().code, Errc::busy);
    EXPECT_EQ(exit_code_for(going_on.error()), ExitCode::unreachable);
    EXPECT_THAT(going_on.error().what,
                AllOf(HasSubstr("20261224T172003Z-kill-prod, since 17:20:03 UTC"),
                      HasSubstr("tail -f '/r/a run/20261224T172003Z-kill-prod/journal.jsonl'"),
                      HasSubstr("kill -INT " + std::to_string(::getpid()))));
    EXPECT_TRUE(check_nobody_runs(away)) << "another cluster of the same name";
  }
  EXPECT_TRUE(check_nobody_runs(home)) << "its process is gone";
  if (before != nullptr)
    ::setenv("XDG_CACHE_HOME", was.c_str(), 1);
  else
    ::unsetenv("XDG_CACHE_HOME");
}

TEST(InProgress, ARunFromAnotherMachineIsNotALeftover) {
  const Error error = run_from_elsewhere("home", "20261224T172003Z-kill on laptop (pid 7)");
  EXPECT_EQ(error.code, Errc::busy);
  EXPECT_THAT(error.what, HasSubstr("kill on laptop (pid 7), since 17:20:03 UTC"));
}

}  // namespace
}  // namespace ernstfall
