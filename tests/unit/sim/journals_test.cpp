// journals_test: what is counted in the nodes' journals, from the script's lines to the counts.
#include "harness/commands/plan/journals.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "tests/mocks/fake_root.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall::journals_test {
namespace {

constexpr const char* kHundredDays = "first 0\nnow 8640000\n";

int count_of(YearEvent event, const std::string& node,
             const std::map<std::string, std::string>& said,
             const std::vector<RunSummary>& runs = {}) {
  for (const JournalCount& count : count_in_journals(mocks::two_node_cluster(), said, runs))
    if (count.event == event && count.node == node && count.days == 100) return count.count;
  return -1;
}

std::string whole(const std::string& lines) {
  return kHundredDays + lines + "end\n";
}

TEST(Journals, TellRebootsFromCrashes) {
  // The journal's own restart, in boot b, is neither.
  const std::string said =
      whole("up 1 a\ndown 5000 a\nup 5060 b\ndown 6000 b\nup 6001 b\nup 9000 c\n");
  EXPECT_EQ(count_of(YearEvent::reboots, "prod", {{"prod", said}}), 1);
  EXPECT_EQ(count_of(YearEvent::crashes, "prod", {{"prod", said}}), 1);
}

TEST(Journals, TellDropsFromOutagesAndCountAResetStandbyOnce) {
  const std::map<std::string, std::string> said{
      {"prod",
       whole(
           "lost 1000 -\nback 1020 -\nlost 2000 -\nlost 2001 -\nback 2090 -\nlost 5000 -\nback "
           "9000 -\n"
           "lost 9500 load\nback 9510 load\nlost 9600 mirror.example\nback 9610 mirror.example\n")},
      {"mirror", whole("up 1 a\nup 2040 b\n")}};
  EXPECT_EQ(count_of(YearEvent::line_drops, "mirror", said), 3);
  EXPECT_EQ(count_of(YearEvent::line_outages, "mirror", said), 1);
  EXPECT_EQ(count_of(YearEvent::crashes, "mirror", said), 0);
}

TEST(Journals, KnowTheStandbyByAnyHostName) {
  for (const char* host : {"Mirror", "nas01"})
    EXPECT_EQ(count_of(YearEvent::line_drops, "mirror",
                       {{"prod", whole(fmt::format("lost 1000 {0}\nback 1020 {0}\n", host))}}),
              1)
        << host;
}

TEST(Journals, CountNoDropsIfTheStandbyCannotBeToldFromAThirdMember) {
  Cluster cluster = mocks::two_node_cluster();
  cluster.drbd->nodes.emplace_back("load");
  const auto has_count = [&cluster](const std::string& lines) {
    return contains(count_in_journals(cluster, {{"prod", whole(lines)}}, {}), &JournalCount::event,
                    YearEvent::line_drops);
  };
  EXPECT_FALSE(has_count("lost 1000 nas01\nback 1020 nas01\n"));
  EXPECT_TRUE(has_count("lost 1000 nas01\nback 1020 mirror\n"));
}

TEST(Journals, LeaveOutWhatOurOwnRunsDid) {
  RunSummary run;
  run.started_utc = "1970-01-01T01:00:00.000Z";
  run.duration_s = 600;
  const std::string said = whole("up 1 a\nup 3700 b\nup 9000 c\nlost 3650 -\nback 3660 -\n");
  EXPECT_EQ(count_of(YearEvent::crashes, "prod", {{"prod", said}}, {run}), 1);
  EXPECT_EQ(count_of(YearEvent::line_drops, "mirror", {{"prod", said}}, {run}), 0);
}

TEST(Journals, AnAnswerThatWasCutOffCountsNothing) {
  EXPECT_EQ(count_of(YearEvent::reboots, "prod", {{"prod", kHundredDays}}), -1);
}

TEST(Journals, TheScriptReadsBothDialectsOfDrbd) {
  testing_support::FakeRoot root;
  root.tool("date", "echo now 99");
  root.tool("journalctl", R"(case $* in
  *export*) printf '__REALTIME_TIMESTAMP=7000000\n_BOOT_ID=a\nMESSAGE_ID=f77379a8\n\n__REALTIME_TIMESTAMP=8000000\n_BOOT_ID=a\nMESSAGE_ID=d93f\n\n' ;;
  *) cat <<END
10.5 prod kernel: drbd r0: peer( Secondary -> Unknown ) conn( Connected -> NetworkFailure ) pdsk( UpToDate -> DUnknown )
11.5 prod kernel: drbd r0: conn( WFConnection -> WFReportParams ) 
12.5 prod kernel: drbd r0 mirror: conn( Connected -> BrokenPipe ) peer( Secondary -> Unknown )
13.5 prod kernel: drbd r0 mirror: conn( Connecting -> Connected ) peer( Unknown -> Secondary ) [connected]
14.5 prod kernel: drbd r0: peer( Secondary -> Unknown ) conn( Connected -> TearDown ) pdsk( UpToDate -> DUnknown )
15.5 prod kernel: drbd other: conn( Connected -> NetworkFailure ) 
END
esac)");
  root.write("/etc/journals.sh",
             testing_support::with_sourced("harness/commands/plan/journals.sh"));
  EXPECT_EQ(root.said("/dev/null", "sh /etc/journals.sh r0"),
            "first 10\nnow 99\nup 7 a\ndown 8 a\nlost 10 -\nback 11 -\nlost 12 mirror\nback 13 "
            "mirror\nend\n");
}

}  // namespace
}  // namespace ernstfall::journals_test
