// trial_inventory_test: whose files a trial counts, and what counts as lost.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/rehearsal/trial/inventory.h"

namespace ernstfall::trial::inventory_test {
namespace {

using ::testing::HasSubstr;
using Answers = std::map<std::string, std::string>;  // by login and path

constexpr const char* kMembers = "1/graph/v1beta1/drives/team/root/permissions";

std::string after(const Answers& changes) {
  Answers answers{
      {"1/graph/v1.0/users", R"({"value": [{"id": "a", "onPremisesSamAccountName": "admin"},
          {"id": "b", "onPremisesSamAccountName": "second"}, {"id": "c", "accountEnabled": false}]})"},
      {"1/graph/v1.0/me/drives", R"({"value": [{"id": "team", "driveType": "project"},
          {"id": "off", "driveType": "project", "root": {"deleted": {}}}]})"},
      {"2/graph/v1.0/me/drives", R"({"value": [{"id": "team", "driveType": "project"},
          {"id": "own", "driveType": "personal"}, {"id": "share", "driveType": "mountpoint"}]})"},
      {kMembers, R"({"value": [{"id": "u:b", "grantedToV2": {"user": {"id": "b"}}}]})"},
      {"1/dav/spaces/team", "3 30 3 0 0"},
      {"2/dav/spaces/own", "4 40 2 0 0"}};
  const NodeCall standby = [&answers](std::string_view, const Argv& call) {
    return call[0] == "get_json" || call[0] == "count_files" ? Argv{answers.at(call[2] + call[3])}
                                                             : Argv();
  };
  const Cluster cluster;
  TrialRequest request;
  request.all_users = true;
  const Site site{cluster, request, standby, {}, {}, {}, {}, {}, {}, {}, {}};
  Inventory inventory(site);
  EXPECT_EQ(inventory.take().value().found(), "7 files (70 B) in 2 spaces of 2 users");
  for (const auto& [question, answer] : changes) answers.at(question) = answer;
  const auto result =
      inventory.compare().and_then([](const Counts& counts) { return counts.judge(); });
  if (result) return "same";
  return result.error().code == Errc::corrupt ? result.error().what : "unknown";
}

TEST(TrialStock, FindsTheLossOfOneUsersFiles) {
  EXPECT_EQ(after({}), "same");
  EXPECT_EQ(after({{"2/dav/spaces/own", "4 40 2 4 0"}}),
            "4 files or folders are missing and 0 changed, in 1 of 2 spaces");
  EXPECT_EQ(after({{"2/dav/spaces/own", "4 40"}}), "unknown");
}

TEST(TrialStock, FindsLostSpacesAndMembers) {
  EXPECT_THAT(after({{"2/graph/v1.0/me/drives", R"({"value": [{"id": "own"}]})"}}),
              HasSubstr("2 entries are gone"));
  EXPECT_THAT(after({{kMembers, "{}"}}), HasSubstr("1 entry is gone"));
  EXPECT_EQ(
      after({{kMembers, R"({"value": [{"id": "new", "grantedToV2": {"user": {"id": "b"}}}]})"}}),
      "same");
}

}  // namespace
}  // namespace ernstfall::trial::inventory_test
