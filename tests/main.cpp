// main: of every unit test program. `test_run` runs the tests in tests/unit/execution/run; it may hold those of
// other folders as well, which were compiled together with them (cmake/modules.cmake).
#include <gmock/gmock.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>

int main(int argc, char** argv) {
  // Properties are tried with the same values each time; RC_PARAMS="seed=7 max_success=10000" tries others.
  ::setenv("RC_PARAMS", "seed=1", 0);
  ::testing::InitGoogleMock(&argc, argv);
  const std::string program = ::program_invocation_short_name;
  const std::string folder = program.substr(program.find('_') + 1);
  const ::testing::UnitTest& tests = *::testing::UnitTest::GetInstance();
  std::string filter = GTEST_FLAG_GET(filter);
  bool has_own = false;
  for (int i = 0; i < tests.total_test_suite_count(); ++i) {
    const ::testing::TestSuite& suite = *tests.GetTestSuite(i);
    const auto home = std::filesystem::path(suite.GetTestInfo(0)->file()).parent_path();
    if (home.filename() == folder || home.parent_path().filename() == folder) {
      has_own = true;
      continue;
    }
    filter += filter.find('-') == std::string::npos ? "-" : ":";
    filter += std::string(suite.name()) + ".*";
  }
  if (!has_own) {
    std::cerr << program << " holds no test of " << folder << '\n';
    return 70;
  }
  GTEST_FLAG_SET(filter, filter);
  return RUN_ALL_TESTS();
}
