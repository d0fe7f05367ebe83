// markup_test: what stands between backticks becomes code, and never other markup.
#include "reports/writers/markup.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

TEST(Markup, AKeyBetweenBackticksIsCode) {
  EXPECT_EQ(markdown_sentence("set `drbd.line_rate` or a_b"), R"(set `drbd.line_rate` or a\_b)");
  EXPECT_EQ(html_sentence("set `a<b` & go"), "set <code>a&lt;b</code> &amp; go");
}

TEST(Markup, NoSentenceOpensAListInMarkdown) {
  EXPECT_EQ(markdown_sentence("12. users cut off"), R"(12\. users cut off)");
  EXPECT_EQ(markdown_sentence("2) b"), R"(2\) b)");
  EXPECT_EQ(markdown_sentence("- b"), R"(\- b)");
  for (const char* text : {"1.5 s", "-5 s", "12", "", "after 1. January"})
    EXPECT_EQ(markdown_sentence(text), text);
}

TEST(Markup, MarkupBetweenBackticksStaysEscapedInMarkdown) {
  for (const char* text : {"`a|b`", "`<b>`", "`[a](b)`", "`a\nb`", "`a\\`", "``", "one ` only"})
    EXPECT_EQ(markdown_sentence(text), escape_markdown(text)) << text;
}

}  // namespace
}  // namespace ernstfall
