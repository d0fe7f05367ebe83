// day_after_test: what nights, trends and the emergency page make of a service that has moved.
#include <gmock/gmock.h>

#include "harness/analysis/night/findings.h"
#include "harness/analysis/trend/trend.h"
#include "reports/json/night_metrics.h"
#include "reports/pages/emergency.h"
#include "reports/pages/situation.h"
#include "reports/render.h"

namespace ernstfall::day_after_test {
namespace {

using testing::ContainsRegex;
using testing::HasSubstr;
using testing::Not;

Cluster pair_of_nodes() {
  Cluster cluster = usual_cluster();
  cluster.nodes[0].roles = {"drbd-primary"};
  cluster.nodes[1].roles = {"drbd-secondary"};
  cluster.runbook = usual_runbook();
  return cluster;
}

RunSummary failover_from(const std::string& primary, double took_ms) {
  RunSummary run;
  run.scenario = "kill";
  run.started_utc = "2027-01-02T03:00:00.000Z";
  run.takeover_ms = took_ms;
  run.way_back_ms = took_ms + 1000;
  run.settings = make_settings({{"cluster: nodes." + primary + ".roles.0", "drbd-primary"}});
  return run;
}

TEST(DayAfter, EachMoveIsNewsForOneNight) {
  NightReport before;
  std::vector<bool> told;
  for (const char* primary : {"prod", "mirror", "mirror", "", "mirror", "prod"}) {
    NightReport night;
    carry_findings(night, before);
    Situation now;
    now.primary = primary;
    note_move(night, now, pair_of_nodes());
    before = night_from(Json::parse(render_json(night)), "night");
    told.push_back(!bad_news(before).empty());
  }
  EXPECT_EQ(told, std::vector({false, true, false, false, false, true}));
}

TEST(DayAfter, ATrendHasOneDirection) {
  const std::vector runs{failover_from("prod", 1), failover_from("mirror", 2),
                         failover_from("prod", 3)};
  EXPECT_EQ(runs_of_newest_test(runs, "kill").size(), 2U);
}

TEST(DayAfter, ThePageTakesNoProofFromTheOtherDirection) {
  const auto page_with = [](const char* primary) {
    LintReport check;
    check.situation.primary = primary;
    const RunSummary run = failover_from("prod", 21'000);
    return write_markdown(emergency_page(pair_of_nodes(), check, {run}, run.started_utc),
                          Language::english);
  };
  EXPECT_THAT(
      page_with("prod"),
      ContainsRegex("service to mirror.*21.0 s. The runbook has changed.*move back.*22.0 s"));
  EXPECT_THAT(page_with("mirror"),
              ContainsRegex("service to prod.*No run has proven.*move back.*22.0 s"));
}

TEST(DayAfter, ThePageResumesNothingThatIsSuspendedAndSaysIfThatIsNotKnown) {
  Cluster cluster = pair_of_nodes();
  cluster.runbook->restore.push_back({"resume", "load", {"flux", "resume", "kustomization", "a"}});
  const auto page_with = [&cluster](const FoundObjects& found) {
    LintReport check;
    check.situation.primary = "prod";
    check.situation.suspensions = found;
    return write_markdown(emergency_page(cluster, check, {}, {}), Language::english);
  };
  const std::string target = "kustomization/flux-system/a";
  EXPECT_THAT(page_with({{{target, 0}}, {"kustomization"}}),
              testing::AllOf(Not(HasSubstr("flux resume")), HasSubstr("suspended already")));
  EXPECT_THAT(page_with({{{target, 1}}, {"kustomization"}}),
              testing::AllOf(HasSubstr("flux resume"), Not(HasSubstr("suspended"))));
  EXPECT_THAT(page_with({}),
              testing::AllOf(HasSubstr("flux resume"), HasSubstr("If you have suspended")));
}

TEST(DayAfter, PagesHideWhatMayBeASecretAndSayWhereItIs) {
  const auto page_with = [](const Argv& run, Format format) {
    LintReport check;
    check.situation.procedures = {{"To move", {{"dns", "prod", run, {}, 1, "home.yaml:7:9"}}}};
    EXPECT_THAT(render_json(check), Not(HasSubstr("hush")));
    return render(check, {.format = format});
  };
  for (const Argv& run :
       {Argv{"curl", "-H", "Authorization: Bearer hush"}, Argv{"curl", "-u", "me:hush"},
        Argv{"curl", "https://me:hush@dns.example/?token=hush&a=b"},
        Argv{"env", "PGPASSWORD=hush", "psql"}, Argv{"tool", "--password", "hush"},
        Argv{"mysqladmin", "-phush"}}) {
    EXPECT_THAT(page_with(run, Format::markdown),
                testing::AllOf(Not(HasSubstr("hush")), HasSubstr("home.yaml:7:9")));
    EXPECT_THAT(page_with(run, Format::console),
                testing::AllOf(HasSubstr("hush"), Not(HasSubstr("***"))));
  }
  for (const Argv& run : {Argv{"kubectl", "scale", "--replicas=0"},
                          Argv{"sh", "-c", "curl -H \"Authorization: Bearer $(cat key)\""}})
    EXPECT_THAT(page_with(run, Format::markdown), Not(HasSubstr("***")));
}

}  // namespace
}  // namespace ernstfall::day_after_test
