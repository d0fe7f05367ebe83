// unknown_state_test: each section of a node's state is unknown in turn, and never passes for empty.
#include <gmock/gmock.h>

#include "harness/execution/facts/inventory.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/json.h"
#include "tests/mocks/unknown_sections.h"

namespace ernstfall::unknown_state_test {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

// A quiet node, where most sections are empty: that is what an unknown one could be taken for.
constexpr const char* kProof =
    "== failed-units\n== units\n== unit-list\n== marks\n== nft\n== mounts\n== ext4-errors\n"
    "== refused-writes\n== links\n== qdisc\n== filters\n== dm\n== sysctls\n== masked\n"
    "== drbd-options\n== kubernetes\n== pressure\n== jobs\n== boot\n1\n";
constexpr const char* kOnlyBefore =
    "== kernel\n6.1\n== lock\n== addresses\n== all-drbd-options\n== drbdadm\n== k3s-version\n";
constexpr const char* kInventory =
    "== packages\n== machine-id\n== setting-hashes\n== programs\n== container-images\n";

ClusterFacts state_of(const std::string& printed) {
  ClusterFacts state;
  add_node_state(state, "prod", "", printed);
  return state;
}

ClusterFacts fingerprint_of(const std::string& printed) {
  ClusterFacts state = state_of(printed);
  demand_whole_fingerprint(state.nodes.front());
  return state;
}

TEST(UnknownState, LeavesNoFingerprintForARunToBeginOn) {
  const std::string printed = std::string(kProof) + kOnlyBefore;
  EXPECT_THAT(fingerprint_of(printed).unreachable(), IsEmpty());
  for (const auto& [section, changed] : mocks::with_each_section_unknown(printed))
    EXPECT_THAT(why_unseen(fingerprint_of(changed), "prod"), HasSubstr(mocks::kWhyUnknown))
        << section;
  EXPECT_THAT(fingerprint_of("== all-drbd-options\nresource r0 {\n").unreachable(), Not(IsEmpty()));
}

TEST(UnknownState, ProvesNoNodeToBeAsBefore) {
  const Json before = state_to_json(state_of(kProof));
  EXPECT_THAT(state_differences(before, state_of(kProof)), IsEmpty());
  for (const auto& [section, changed] : mocks::with_each_section_unknown(kProof))
    EXPECT_THAT(pluck(state_differences(before, state_of(changed)), &StateDifference::text),
                Contains(HasSubstr(mocks::kWhyUnknown)))
        << section;
}

TEST(UnknownState, IsNamedInTheInventoryAndForbidsNoRun) {
  EXPECT_THAT(unread_parts(inventory_of(state_of(kInventory), nullptr)), IsEmpty());
  for (const auto& [section, changed] : mocks::with_each_section_unknown(kInventory)) {
    const ClusterFacts state = fingerprint_of(changed);
    EXPECT_THAT(state.unreachable(), IsEmpty()) << section;
    const Inventory stored = parse_inventory(inventory_text(inventory_of(state, nullptr)));
    EXPECT_EQ(unread_parts(stored), Argv{section + "@prod"});
  }
  const NodeFacts silent("load", fail(Errc::unreachable, "no node could ask the API"));
  EXPECT_THAT(unread_parts(inventory_of({}, &silent)), Contains("pods@kubernetes"));
}

}  // namespace
}  // namespace ernstfall::unknown_state_test
