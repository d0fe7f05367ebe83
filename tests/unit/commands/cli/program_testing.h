// program_testing: starts the program as users do.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::program_testing {

namespace fs = std::filesystem;
using testing_support::TempFolder;

inline const fs::path kBad = fs::absolute("tests/golden/bad");
inline const fs::path kGoodCluster = fs::absolute("tests/golden/good/cluster.yaml");

// Runs in an empty folder that is also its home: whatever it creates is seen.
class Program : public ::testing::Test {
 protected:
  ProcessResult run(const Argv& arguments) {
    ProcessSpec spec;
    spec.argv = {ERNSTFALL_PROGRAM};
    spec.argv.insert(spec.argv.end(), arguments.begin(), arguments.end());
    spec.working_folder = folder_.path().string();
    spec.extra_env = {{"HOME", folder_.path().string()},
                      {"XDG_CACHE_HOME", (folder_.path() / "cache").string()},
                      {"ERNSTFALL_CLUSTER", default_cluster_}};
    spec.max_output_bytes = 16U << 20U;
    auto result = run_process(spec, Deadline::after(std::chrono::seconds(60)), {});
    EXPECT_TRUE(result) << to_string(result.error());
    return result ? *result : ProcessResult{};
  }
  void unpack(const std::string& archive) {
    ProcessSpec tar;
    tar.argv = {"tar", "-xJf", archive, "-C", elsewhere_.path().string()};
    const auto done = run_process_ok(tar, Deadline::after(std::chrono::seconds(60)), {});
    ASSERT_TRUE(done) << to_string(done.error());
  }
  std::vector<std::string> created() const {
    std::vector<std::string> names;
    for (const auto& entry : fs::directory_iterator(folder_.path()))
      names.push_back(entry.path().filename().string());
    return names;
  }
  fs::path write(const std::string& name, const std::string& text) {
    const fs::path path = elsewhere_.path() / name;
    fs::create_directories(path.parent_path());
    EXPECT_TRUE(write_file_atomic(path, text));
    return path;
  }

  std::string default_cluster_;
  TempFolder folder_;
  TempFolder elsewhere_;
};

}  // namespace ernstfall::program_testing
