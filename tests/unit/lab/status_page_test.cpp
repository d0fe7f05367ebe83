// status_page_test: the lab's service describes itself as a real OpenCloud does.
#include <gtest/gtest.h>

#include <regex>

#include "harness/foundation/core/files.h"
#include "lab/guest.h"

namespace ernstfall {
namespace {

// Everything but the values: `    "installed": ?,`
std::string shape_of(const std::string& page) {
  return std::regex_replace(page, std::regex(": (\"[^\"]*\"|true|false)"), ": ?");
}

TEST(LabStatusPage, HasTheShapeOfTheRecordedOne) {
  const std::string answer = *read_file("tests/golden/opencloud-2025-02/status.http");
  const std::string recorded = answer.substr(answer.find("\r\n\r\n") + 4);
  EXPECT_EQ(shape_of(lab_status_page()), shape_of(recorded));
  EXPECT_NE(shape_of(recorded).find("\"installed\": ?,"), std::string::npos);
  EXPECT_NE(lab_status_page().find("\"installed\": true"), std::string::npos);
}

}  // namespace
}  // namespace ernstfall
