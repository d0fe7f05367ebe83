// volume_test: the write that shows whether a volume takes one, on this machine.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

TEST(RefusedWrite, LeavesTheFolderAsItWas) {
  char pattern[] = "/tmp/ernstfall-volume.XXXXXX";
  const std::filesystem::path folder = ::mkdtemp(pattern);
  std::ofstream(folder / ".ernstfall-write-1") << "its writer was killed";
  const auto long_ago = std::filesystem::last_write_time(folder) - std::chrono::hours(24);
  std::filesystem::last_write_time(folder, long_ago);
  ProcessSpec spec;
  spec.argv = {"sh", "-c", ". harness/foundation/node_scripts/volume.sh; refused_write \"$1\" 10",
               "sh", folder};
  const auto said = run_process_ok(spec, Deadline::after(std::chrono::seconds(30)), {});
  ASSERT_TRUE(said) << to_string(said.error());
  EXPECT_EQ(*said, "");
  EXPECT_TRUE(std::filesystem::is_empty(folder));
  EXPECT_EQ(std::filesystem::last_write_time(folder), long_ago);
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace ernstfall
