// markup_test: what stands between backticks becomes code, and never other markup.
#include "reports/writers/markup.h"

#include <gtest/gtest.h>

namespace ernstfall {
namespace {

TEST(Markup, AKeyBetweenBackticksIsCode) {
  EXPECT_EQ(markdown_sentence("set `drbd.line_rate` or a_b"), R"(set `drbd.line_rate` or a\_b)");
  EXPECT_EQ(html_sentence("set `a<b` & go"), "set <code>a&lt;b</code> &amp; go");
}

TEST(Markup, MarkupBetweenBackticksStaysEscapedInMarkdown) {
  for (const char* text : {"`a|b`", "`<b>`", "`[a](b)`", "`a\nb`", "`a\\`", "``", "one ` only"})
    EXPECT_EQ(markdown_sentence(text), escape_markdown(text)) << text;
}

}  // namespace
}  // namespace ernstfall
