// status_page_test: the page of the mission's four faults, from runs that release 2.0.0 has stored.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "harness/foundation/core/files.h"
#include "tests/mocks/marked_words.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall::status_page_test {
namespace {

namespace fs = std::filesystem;
using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

class StatusPage : public program_testing::Program {
 protected:
  void SetUp() override { unpack("tests/golden/four-faults/owner.tar.xz"); }
  fs::path runs() const { return elsewhere_.path() / "runs"; }
  std::string markdown(const std::string& language) {
    const ProcessResult result = run({"trend", runs().string(), "--lang", language});
    EXPECT_EQ(result.exit_code, 0) << result.err;
    return replace_all(read_file(runs() / "index.md").value_or(""), "\u00a0", " ");
  }
  // The first row that names it.
  static std::string row_of(const std::string& page, const std::string& scenario) {
    for (const std::string& line : split(page, '\n'))
      if (line.starts_with('|') && line.find(scenario) != std::string::npos) return line;
    return {};
  }
};

TEST_F(StatusPage, HasTheFiguresOfTheFourFaultsInBothLanguages) {
  const std::string page = markdown("en");
  EXPECT_THAT(page, AllOf(HasSubstr("This is not HA."), HasSubstr("1. A power cut would lose")));
  EXPECT_THAT(row_of(page, "kill-prod"),
              AllOf(HasSubstr("| does not recover by itself (back 75 s after"),
                    HasSubstr("2 min in all"), HasSubstr("77 of 134 (on a copy)"),
                    HasSubstr("0 of 1,939 blocks lost"), HasSubstr("backup-like")));
  EXPECT_THAT(row_of(page, "partition-load"),
              AllOf(HasSubstr("39 s in all"), HasSubstr("0 of 159"), HasSubstr("0 of 770")));
  EXPECT_THAT(row_of(page, "fill-disk-prod"),
              AllOf(HasSubstr("33 s in all"), HasSubstr("only uploads"), HasSubstr("0 of 145"),
                    HasSubstr("in sync (blocks not tested)")));
  EXPECT_THAT(row_of(page, "throttle-home-link"),
              AllOf(HasSubstr("no outage"), HasSubstr("0 of 395"), Not(HasSubstr("(ha)"))));
  EXPECT_THAT(row_of(markdown("de"), "kill-prod"),
              AllOf(HasSubstr("erholt sich nicht von selbst"), HasSubstr("77 von 134"),
                    HasSubstr("0 von 1.939")));
}

TEST_F(StatusPage, TheClusterFileChoosesGermanAndNoEnglishSentenceIsLeft) {
  const fs::path stored = runs() / "kill-prod/cluster.yaml";
  ASSERT_TRUE(write_file_atomic(stored, read_file(stored).value() + "language: de\n"));
  fs::create_directory_symlink("kill-prod", runs() / "latest");
  for (const Argv& command :
       {Argv{"trend", runs()}, Argv{"report", runs() / "kill-prod"}, Argv{"assess", runs()}}) {
    const std::string said = run(command).out;
    EXPECT_THAT(said, HasSubstr("Strom")) << command.front();
    EXPECT_THAT(mocks::english_passages(said), IsEmpty()) << command.front();
  }
  EXPECT_THAT(run({"trend", runs(), "--lang", "en"}).out, HasSubstr("prod loses power"));
}

TEST_F(StatusPage, NoGermanPageOfTheseRunsHasAnEnglishSentence) {
  for (const char* name : {"kill-prod", "partition-load", "fill-disk-prod", "throttle-home-link"})
    ASSERT_EQ(run({"report", runs() / name, "--lang", "de"}).exit_code, 0);
  run({"assess", runs(), "--lang", "de", "--output", runs() / "assessment"});
  markdown("de");
  std::size_t pages = 0;
  for (const auto& file : fs::recursive_directory_iterator(runs())) {
    if (file.path().extension() != ".html" && file.path().extension() != ".md") continue;
    ++pages;
    EXPECT_THAT(mocks::english_passages(read_file(file).value()), IsEmpty()) << file;
  }
  EXPECT_EQ(pages, 13U);
  EXPECT_GT(mocks::english_passages(markdown("en")).size(), 5U);
}

TEST_F(StatusPage, OnlyLinksToAStagingCopy) {
  const fs::path result = runs() / "kill-prod/result.json";
  const std::string stored = read_file(result).value();
  ASSERT_TRUE(write_file_atomic(result, replace_all(stored, "\"home\"", "\"home-twin\"")));
  const std::string page = markdown("en");
  EXPECT_THAT(page, AllOf(HasSubstr("Status of home:"), HasSubstr("trend-home-twin.html"),
                          Not(HasSubstr("77 of 134"))));
  EXPECT_THAT(read_file(runs() / "trend-home-twin.html").value(), HasSubstr("77 of 134"));
}

TEST_F(StatusPage, LinksToItsRunsAndTheyLinkBack) {
  markdown("en");
  ASSERT_EQ(run({"report", (runs() / "kill-prod").string()}).exit_code, 0);
  EXPECT_THAT(read_file(runs() / "kill-prod/report.html").value(),
              HasSubstr("href=\"../index.html\""));
  markdown("en");
  const std::string html = read_file(runs() / "index.html").value();
  EXPECT_THAT(html, HasSubstr("href=\"kill-prod/report.html\""));
  const std::regex link("href=\"([^\"]+)\"");
  for (std::sregex_iterator at(html.begin(), html.end(), link), end; at != end; ++at)
    EXPECT_TRUE(at->str(1).starts_with("data:") || fs::exists(runs() / at->str(1))) << at->str(1);
}

TEST_F(StatusPage, KeepsTheRisksOfRunsWhoseFoldersAreGone) {
  markdown("en");
  fs::remove_all(runs() / "kill-prod");
  EXPECT_THAT(markdown("en"),
              AllOf(HasSubstr("On a test copy it lost 77 of 134"), Not(HasSubstr("(<kill-prod"))));
}

}  // namespace
}  // namespace ernstfall::status_page_test
