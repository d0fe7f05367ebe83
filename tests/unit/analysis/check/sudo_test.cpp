// The sudo rules that we publish name every command that the programs of `check` and `init` ask for as root.
#include <gmock/gmock.h>

#include <filesystem>
#include <regex>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

TEST(SudoRules, NameEveryCommandThatIsAskedForAsRoot) {
  const std::string rules = read_file("packaging/sudo/ernstfall-check").value_or("");
  std::size_t commands = 0;
  for (const auto& entry : std::filesystem::directory_iterator("harness/execution/facts")) {
    // Only a twin needs hardening.sh, and it logs in as root.
    if (entry.path().extension() != ".sh" || entry.path().stem() == "hardening") continue;
    // It enters the service's namespaces, which no list of whole commands can allow.
    if (entry.path().stem() == "opencloud_inside") continue;
    const std::string text = read_file(entry.path()).value_or("");
    // Not `$client`, which has a key of its own.
    const std::regex asked(R"(\$sudo ([-a-z0-9]+))");
    for (std::sregex_iterator found(text.begin(), text.end(), asked), end; found != end; ++found) {
      ++commands;
      EXPECT_THAT(rules, testing::HasSubstr("bin/" + (*found)[1].str() + " ")) << entry.path();
    }
  }
  EXPECT_GT(commands, 10U);
}

// sudo-rs refuses the whole file for one pattern in an argument.
TEST(SudoRules, HaveNoPatterns) {
  const std::string rules = read_file("packaging/sudo/ernstfall-check").value_or("");
  std::size_t commands = 0;
  for (const std::string& line : split(rules, '\n')) {
    if (!line.starts_with("  /")) continue;
    ++commands;
    EXPECT_EQ(line.substr(0, line.rfind(',')).find_first_of("^$*?[]()|\\"), std::string::npos)
        << line;
  }
  EXPECT_GT(commands, 10U);
}

}  // namespace
}  // namespace ernstfall
