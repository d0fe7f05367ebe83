// Which lines of a service's log a failed rehearsal or upgrade trial quotes.
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::log_reason_test {
namespace {

std::string reason_in(const std::string& log, const std::string& while_it_worked = "",
                      const std::string& first = "") {
  const testing_support::TempFolder folder;
  EXPECT_TRUE(write_file_atomic(folder.path() / "log", log));
  EXPECT_TRUE(write_file_atomic(folder.path() / "harmless", while_it_worked));
  ProcessSpec spec;
  spec.argv = {"perl", "harness/foundation/node_scripts/reason.pl", folder.path() / "log",
               folder.path() / "harmless", first};
  return run_process(spec, Deadline::after(std::chrono::seconds(60)), {}).value().out;
}

TEST(LogReason, IsAFatalLineOrTheFirstErrorsOrTheEnd) {
  EXPECT_EQ(reason_in("error: a\npanic: b\nc\n"), "panic: b\n");
  EXPECT_EQ(reason_in("a\nerror: b\ncannot c\nd failed\n"), "error: b\ncannot c\n");
  EXPECT_EQ(reason_in("12:01 panic: b\n12:02 panic: b\n"), "12:01 panic: b\n");
  EXPECT_EQ(reason_in("a\nb\n\nc"), "b\nc\n");
}

TEST(LogReason, IsNothingThatTheWorkingVersionLoggedToo) {
  EXPECT_EQ(reason_in("12:07 error: no mail for 4fe2\n12:08 unknown setting\n",
                      "11:59 error: no mail for a71c\n"),
            "12:08 unknown setting\n");
}

TEST(LogReason, AfterACutIsTheFirstNewError) {
  const std::string log = "error: no mail\nerror: bad state\npanic: nil\n";
  EXPECT_EQ(reason_in(log, "error: no mail\n", "first"), "error: bad state\n");
  EXPECT_EQ(reason_in("a\n{\"level\":\"warn\",\"message\":\"index errored\"}\n", "", "first"), "");
  const std::string warning = "{\"level\":\"warn\",\"message\":\"  Error adding a part\"}\n";
  EXPECT_EQ(reason_in(warning + "panic: nil\n", "", "first"), warning);
}

TEST(LogReason, IsQuotedOnceIfTwoPartsLogIt) {
  const testing_support::TempFolder folder;
  ProcessSpec spec;
  spec.argv = {"perl", "harness/foundation/node_scripts/quotable.pl", folder.path()};
  spec.stdin_text = R"({"part":"a","error":"no store"}
{"part":"b","error":"no store"}
it ends
)";
  const auto quoted = run_process(spec, Deadline::after(std::chrono::seconds(60)), {});
  EXPECT_EQ(quoted.value().out, "no store | it ends\n");
}

TEST(LogReason, IsThePlainEndOfAJsonLog) {
  const std::string info = "{\"level\":\"info\",\"message\":\"panic handler is set\"}\n";
  const std::string error = "{\"level\":\"error\",\"message\":\"retrying\"}\n";
  EXPECT_EQ(reason_in("banner\n" + info + error + "No account is set.\n"), "No account is set.\n");
  EXPECT_EQ(reason_in(info + "banner\n" + error + info), error);
}

}  // namespace
}  // namespace ernstfall::log_reason_test
