// precompiled: the library headers that most tests include.
#pragma once

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rapidcheck.h>

#include <fstream>
#include <regex>

#include "cmake/precompiled.h"

namespace ernstfall::precompiled {

// Never called. The templates that it uses are instantiated here, instead of in every test.
inline void use_test_templates(const std::string& text) {
  const std::regex pattern(text);
  std::smatch match;
  EXPECT_TRUE(std::regex_search(text, match, pattern) || std::regex_match(text, match, pattern));
  EXPECT_EQ(std::regex_replace(text, pattern, ""), text);
  EXPECT_THAT(text, testing::AllOf(testing::HasSubstr(""), testing::Not(testing::HasSubstr(""))));
  const std::vector<std::string> list;
  EXPECT_THAT(list, testing::ElementsAre("", testing::StartsWith("")));
  EXPECT_THAT(list, testing::Contains(testing::HasSubstr("")));
  EXPECT_THAT(list, testing::IsEmpty());
}

}  // namespace ernstfall::precompiled
