// installed_test: what is printed can be pasted, and names pages that are there, however the program was started.
#include "harness/foundation/core/installed.h"

#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

class Installed : public testing::Test {
 protected:
  Installed() : path_(std::getenv("PATH")) {
    fs::remove_all(folder_);
    fs::create_directories(folder_ / "bin");
    fs::create_symlink(own_program(), folder_ / "bin/ernstfall");
  }
  ~Installed() override {
    ::setenv("PATH", path_.c_str(), 1);
    ::unsetenv("ERNSTFALL_DATA");
    remember_how_called("ernstfall", {});
    fs::remove_all(folder_);
  }
  static std::string printed(const std::string& argv0, std::string_view text) {
    remember_how_called(argv0, {"heal", "lab"});
    return as_usable_here(text);
  }
  void add_to_path() { ::setenv("PATH", ((folder_ / "bin").string() + ":" + path_).c_str(), 1); }

  fs::path folder_ =
      fs::temp_directory_path() / ("ernstfall installed " + std::to_string(getpid()));
  std::string path_;
};

TEST_F(Installed, CommandsAreSaidAsTheyWereTyped) {
  EXPECT_EQ(printed("build/ernstfall", "first: ernstfall heal runs/a"),
            "first: build/ernstfall heal runs/a");
  EXPECT_EQ(printed("/opt/my tools/ernstfall", "`ernstfall lab up`, or ernstfall heal."),
            "`'/opt/my tools/ernstfall' lab up`, or '/opt/my tools/ernstfall' heal.");
  // Not where a shell would find it: the whole path.
  EXPECT_EQ(printed("ernstfall", "ernstfall lab up"),
            shell_quote_word(own_program().string()) + " lab up");
}

TEST_F(Installed, InThePathTheNameIsEnough) {
  add_to_path();
  EXPECT_EQ(printed("ernstfall", "ernstfall lab up"), "ernstfall lab up");
  EXPECT_EQ(printed((folder_ / "bin/ernstfall").string(), "ernstfall lab up"), "ernstfall lab up");
  // Another program of that name comes first there.
  fs::create_directories(folder_ / "older");
  ASSERT_TRUE(write_file_atomic(folder_ / "older/ernstfall", "", 0755));
  ::setenv("PATH", ((folder_ / "older").string() + ":" + path_).c_str(), 1);
  EXPECT_EQ(printed("build/ernstfall", "ernstfall lab up"), "build/ernstfall lab up");
}

TEST_F(Installed, OnlyCommandsAreCommands) {
  for (const char* text : {"ernstfall: no such lab", "an ernstfall of its own", "my-ernstfall heal",
                           "ernstfall run=1", "/usr/bin/ernstfall heal", "ernstfall"})
    EXPECT_EQ(printed("build/ernstfall", text), text);
}

TEST_F(Installed, PagesAreNamedWhereTheyAre) {
  // In a checkout as they are; elsewhere by the whole path, and what is no page of ours stays.
  EXPECT_EQ(as_usable_here("see docs/reference/check-rules.md."),
            "see docs/reference/check-rules.md.");
  fs::create_directories(folder_ / "docs/how-to");
  ASSERT_TRUE(write_file_atomic(folder_ / "docs/how-to/only-installed.md", "text"));
  ::setenv("ERNSTFALL_DATA", folder_.c_str(), 1);
  EXPECT_EQ(as_usable_here("docs/how-to/only-installed.md: notify"),
            fs::canonical(folder_).string() + "/docs/how-to/only-installed.md: notify");
  for (const char* text :
       {"https://example.org/docs/how-to/only-installed.md", "docs/mine.yaml: no"})
    EXPECT_EQ(as_usable_here(text), text);
}

TEST_F(Installed, ProgramsOfRootAreFound) {
  ::setenv("PATH", (folder_ / "bin").c_str(), 1);
  EXPECT_EQ(find_program_file("ernstfall"), folder_ / "bin/ernstfall");
  EXPECT_FALSE(find_program_file("ldconfig").empty());
  EXPECT_TRUE(find_program_file("no-such-program").empty());
}

}  // namespace
}  // namespace ernstfall
