// reference_pages_test: the tables of keys in the reference pages say what the program knows.
// ERNSTFALL_WRITE_GOLDEN=1 build/test_cli --gtest_filter='*ReferencePage*' writes them anew.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <map>
#include <sstream>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

constexpr std::string_view kTableBegin = "| key | default | meaning |";

// Hands each table of keys in a page to `visit`, with the heading above it, and returns the page
// with what comes back in its place.
std::string replace_tables(
    const std::string& page,
    const std::function<std::string(const std::string& heading, const std::string& table)>& visit) {
  std::string result;
  std::string heading;
  std::string table;
  std::istringstream lines(page);
  for (std::string line; std::getline(lines, line);) {
    if (line == kTableBegin || line == "| variable | by default |" ||
        (!table.empty() && line.starts_with('|'))) {
      table += line + "\n";
      continue;
    }
    if (!table.empty()) result += visit(heading, std::exchange(table, {}));
    if (line.starts_with('#')) heading = line.substr(line.find(' ') + 1);
    result += line + "\n";
  }
  return table.empty() ? result : result + visit(heading, table);
}

std::map<std::string, std::string> tables_of(const std::string& page) {
  std::map<std::string, std::string> tables;
  replace_tables(page, [&tables](const std::string& heading, const std::string& table) {
    tables[heading] = table;
    return table;
  });
  return tables;
}

std::string printed_schema(const std::string& kind) {
  ProcessSpec process;
  process.argv = {ERNSTFALL_PROGRAM, "schema", kind, "--markdown"};
  const auto out = run_process_ok(process, Deadline::after(std::chrono::seconds(60)), {});
  EXPECT_TRUE(out) << to_string(out.error());
  return out.value_or("");
}

class ReferencePage : public ::testing::TestWithParam<const char*> {};

TEST_P(ReferencePage, HasTheTablesOfKeysThatTheProgramPrints) {
  const std::string file = fmt::format("docs/reference/{}-file.md", GetParam());
  const auto printed = tables_of(printed_schema(GetParam()));
  const std::string page = read_file(file).value_or("");
  if (std::getenv("ERNSTFALL_WRITE_GOLDEN") != nullptr) {
    const auto anew = [&printed](const std::string& heading, const std::string& table) {
      const auto found = printed.find(heading);
      return found == printed.end() ? table : found->second;
    };
    ASSERT_TRUE(write_file_atomic(file, replace_tables(page, anew)));
  }
  ASSERT_FALSE(printed.empty());
  // By heading: a table that is missing in the page is named by the heading that it needs.
  EXPECT_EQ(tables_of(read_file(file).value_or("")), printed);
}

INSTANTIATE_TEST_SUITE_P(Kinds, ReferencePage, ::testing::Values("cluster", "scenario"));

// These two pages leave their keys to the program.
TEST(ReferencePages, TopologiesAndRemediesHaveTheirKeysPrinted) {
  using ::testing::HasSubstr;
  EXPECT_THAT(tables_of(printed_schema("topology"))["sites"], HasSubstr("`round_trip`"));
  const std::string remedy = printed_schema("remedy");
  EXPECT_THAT(tables_of(remedy)["parts"], HasSubstr("`script`"));
  EXPECT_THAT(tables_of(remedy)["Variables"], HasSubstr("`service_address`"));
}

TEST(ReferencePages, KeysThatAnEarlierTableExplainsAreOnlyNamed) {
  EXPECT_THAT(tables_of(printed_schema("cluster"))["notify: mail"],
              ::testing::HasSubstr("| `on`, `repeat`, `timeout` | | as under \"notify: url\" |"));
}

TEST(ReferencePages, TheWordsInBracesAreThoseThatTheProgramPrints) {
  const std::string printed = printed_schema("scenario");
  const std::string heading = "## Words in braces\n\n";
  ASSERT_NE(printed.find(heading), std::string::npos);
  const std::string table = printed.substr(printed.find(heading) + heading.size());
  EXPECT_THAT(read_file("docs/reference/scenario-file.md").value_or(""),
              ::testing::HasSubstr(table));
}

// Planted: a page that lacks a key, or has another bound, is not the same.
TEST(ReferencePages, ATableIsEverythingBelowItsHeading) {
  const std::string page =
      "# A\n\n| key | default | meaning |\n|---|---|---|\n| `port` | 22 | 1 to 9 |\n\n## B\n| "
      "other |\n";
  EXPECT_EQ(tables_of(page).size(), 1U);
  EXPECT_NE(tables_of(page), tables_of(std::string(page).replace(page.find("to 9"), 4, "to 8")));
  EXPECT_EQ(replace_tables(page, [](const auto&, const auto& table) { return table; }), page);
}

}  // namespace
}  // namespace ernstfall
