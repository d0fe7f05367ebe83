// situation_test: "safe to promote" needs every proof, and each missing one takes it away.
#include <gmock/gmock.h>

#include "harness/cluster/roles.h"
#include "tests/unit/lint/lint_worlds.h"

namespace ernstfall::situation_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing_support::LintWorld;

class RealOutage : public testing::Test {
 public:
  RealOutage() {
    Cluster& cluster = world.cluster();
    cluster.nodes[0].roles = {"drbd-primary"};
    cluster.nodes[1].roles = {"drbd-secondary"};
    cluster.runbook = Runbook{{{"promote", "{standby}", {"drbdadm", "primary", "r0"}}}, {}};
    world.service().page = 503;
    part("mirror", "prod");
    part("load", "prod");
  }

  void plant(const char* node, const std::string& from, const std::string& to) {
    ASSERT_TRUE(world.plant(node, "drbd", from, to)) << from;
  }
  void part(const char* node, const std::string& peer) {
    plant(node, peer + " connection:Connected", peer + " connection:Connecting");
  }
  void log(const char* node, const std::string& lines) {
    plant(node, "== end", "== log\n" + lines + "\n== end");
  }
  Situation now(const Argv& off = {}) const {
    LintFacts facts = world.facts();
    facts.switched_off = off;
    facts.cluster = with_primary(facts.cluster, facts.primary());
    return situation_of(facts);
  }
  Situation without_prod(const Argv& off = {"prod"}) {
    world.lose("prod", {Errc::unreachable, "no route", {}});
    return now(off);
  }
  static void expect(const Situation& seen, const char* verdict, const char* first_reason) {
    EXPECT_EQ(seen.promotion_name(), verdict);
    EXPECT_THAT(seen.reasons.at(0).english(), HasSubstr(first_reason));
    EXPECT_TRUE(seen.promotion != Situation::Promotion::unsafe || seen.procedures.empty());
  }

  LintWorld world{"home"};
};

TEST_F(RealOutage, IsSafeWithThePowerOffAndAQuorum) {
  const Situation seen = without_prod();
  expect(seen, "safe", "prod cannot write");
  EXPECT_EQ(seen.users_served, false);
  EXPECT_EQ(seen.procedures.at(0).steps.at(0).on, "mirror");
}

TEST_F(RealOutage, ASilentPrimaryMayStillWrite) {
  expect(without_prod({}), "only-if", "Switch it off first");
  plant("load", "prod connection:Connecting", "prod connection:Connected");
  expect(without_prod({}), "unsafe", "prod is still Primary");
}

TEST_F(RealOutage, APrimaryThatAnswersKeepsItsRole) {
  part("prod", "mirror");
  expect(now(), "unsafe", "prod is still Primary");
}

TEST_F(RealOutage, EachSignOfAStaleCopyComesFirst) {
  const LintWorld before = world;
  for (const auto& [from, to, verdict, reason] : std::vector<std::array<const char*, 4>>{
           {" disk:UpToDate", " disk:Outdated", "unsafe", "is behind"},
           {" disk:UpToDate", " disk:Inconsistent", "unsafe", "is behind"},
           {" disk:UpToDate", " disk:Consistent", "only-if", "no data from prod"},
           {"quorum:yes", "quorum:no", "unsafe", "no quorum"},
           {":Connecting", ":StandAlone", "unsafe", "far behind"},
           {"\tmajority", "\toff", "only-if", "no data from prod"},
           {"protocol        \tC", "protocol A", "only-if", "no data from prod"},
           {"exists -", "", "unsafe", "is unknown"}}) {
    world = before;
    plant("mirror", from, to);
    expect(without_prod(), verdict, reason);
  }
}

TEST_F(RealOutage, AMemberThatSawThePrimaryLongerCastsDoubt) {
  log("mirror", "1000.5 mirror kernel: drbd r0 prod: peer( Primary -> Unknown )");
  log("load", "1900.5 load kernel: drbd r0 prod: peer( Primary -> Unknown )");
  expect(without_prod(), "unsafe", "another member still saw prod");
}

TEST_F(RealOutage, AMoveHasTheTimeOfTheLastPromotion) {
  plant("mirror", "r0 role:Secondary", "r0 role:Primary");
  log("mirror",
      "7200.1 drbd r0: role( Secondary -> Primary )\n60.1 drbd r0: role( Secondary -> Primary )");
  const Situation seen = without_prod();
  expect(seen, "not-needed", "mirror is Primary");
  EXPECT_THAT(seen.move().english(), HasSubstr("1970-01-01 02:00"));
}

TEST_F(RealOutage, ASplitBrainOffersBothSidesUntilItIsMended) {
  part("prod", "mirror");
  log("mirror", "60.1 drbd r0/0 drbd0: Split-Brain detected but unresolved");
  expect(now(), "split-brain", "only you can choose");
  EXPECT_EQ(now().procedures.size(), 2U);
  plant("mirror", "== log\n", "== log\n90.1 drbd r0/0 drbd0 prod: pdsk( DUnknown -> UpToDate )\n");
  EXPECT_EQ(now().promotion_name(), "unsafe");
}

TEST(RestartFindings, ForbidOnlyTheRestartsThatWouldGoWrong) {
  LintWorld world("home");
  world.plant("prod", "host", "== disabled-service\n", "== disabled-service\ncloud.service\n");
  world.plant("mirror", "drbd", "wfc-timeout      120", "wfc-timeout 0");
  const auto against = [&world](const Restarts& restarts) {
    return findings_against(restarts, world.facts());
  };
  EXPECT_THAT(against({{"prod"}}), ElementsAre(HasSubstr("host.manual-start on prod")));
  EXPECT_THAT(against({.nodes = {"prod"}, .is_attended = true}), IsEmpty());
  EXPECT_THAT(against({{"mirror"}}), IsEmpty());
  EXPECT_THAT(against({.nodes = {"mirror"}, .peer_is_away = true}),
              ElementsAre(HasSubstr("drbd.boot-wait")));
  world.cluster().ignored = {{"host.manual-start", "", "", "on purpose", "2099-01-01"}};
  EXPECT_THAT(against({{"prod"}}), IsEmpty());
}

}  // namespace
}  // namespace ernstfall::situation_test
