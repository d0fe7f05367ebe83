// marked_output_test: an answer is what stands between our marks, however the bytes come in.
#include <gmock/gmock.h>

#include <regex>

#include "harness/foundation/remote/remote_script.h"
#include "tests/mocks/properties.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using testing_support::cut_anywhere;
using testing_support::text_of;

RC_GTEST_PROP(MarkedOutput, IsTheSameWhateverStandsAroundItAndHoweverItIsCut, ()) {
  const std::string before = *text_of({"MARK ", "MARK 3\n", "MAR", "\n"});
  const std::string answer = *text_of({"MARK\n", "MARK ", "MAR", "\n", "7"});
  const std::string after = *text_of({"MARK\n", "MARK 3\n"});
  const int status = *rc::gen::inRange(0, 256);
  RC_PRE((before + "MARK\n").find("MARK\n") == before.size());
  RC_PRE(!std::regex_search(answer + "MARK", std::regex("MARK [0-9]{1,3}\n")));
  MarkedOutput output("MARK", 100'000);
  for (const std::string& piece :
       cut_anywhere(before + "MARK\n" + answer + fmt::format("MARK {}\n", status) + after))
    output.feed(piece);
  RC_ASSERT(output.status() == status);
  RC_ASSERT(output.text() == answer);
  RC_ASSERT(!output.truncated());
}

// A line is not kept back because more might come: a stream may be silent for hours after it.
RC_GTEST_PROP(MarkedOutput, GivesEachLineWhenItIsThere, ()) {
  MarkedOutput output("MARK", 100'000);
  output.feed("MARK\n");
  for (const std::string& text : *rc::gen::container<std::vector<std::string>>(text_of({"MARK"}))) {
    output.feed(text + "\n");
    RC_ASSERT(output.take() == text + "\n");
  }
}

TEST(MarkedOutput, WithoutAnEndAllBehindTheBeginIsOutput) {
  MarkedOutput output("MARK", 1000);
  output.feed("Welcome!MARK\ntext MARK 1");
  EXPECT_FALSE(output.complete());
  output.end();
  EXPECT_EQ(output.text(), "text MARK 1");
}

TEST(MarkedOutput, WithoutABeginIsWhatWasSaidInstead) {
  MarkedOutput output("MARK", 1000);
  output.feed("This account is currently not available.\n");
  output.end();
  EXPECT_FALSE(output.begun());
  EXPECT_EQ(output.text(), "This account is currently not available.\n");
  ExecResult instead;
  instead.exit_code = 1;
  instead.out = output.take();
  EXPECT_THAT(not_begun(instead), HasSubstr("exit 1: This account is currently not available."));
}

TEST(MarkedOutput, KeepsWatchingForTheMarkBeyondTheCap) {
  MarkedOutput output("MARK", 10);
  output.feed("a greeting that is longer than the cap\nMARK\n");
  for (int i = 0; i < 1000; ++i) output.feed("0123456789");
  EXPECT_TRUE(output.truncated());
  output.feed("MARK 0\n");
  EXPECT_EQ(output.status(), 0);
  EXPECT_EQ(output.text(), "0123456789");
}

TEST(Marks, AreNotGuessable) {
  EXPECT_NE(random_mark(), random_mark());
}

}  // namespace
}  // namespace ernstfall
