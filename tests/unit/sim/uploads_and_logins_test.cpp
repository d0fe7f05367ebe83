// uploads_and_logins_test: a service that answers every request, and still fails its users.
#include <gmock/gmock.h>

#include "harness/analysis/table/load.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/facts/read_users.h"
#include "harness/execution/facts/try_an_upload.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/claims/screen.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace uploads_and_logins {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using Answer = mocks::HttpServer::Answer;

constexpr const char* kQuietFault = R"(
baseline: 10s
stable: 5s
faults: [{fault: drbd.disconnect, on: mirror, hold: 150s}]
probes: [{probe: webdav.write}, {probe: http.get}, {probe: drbd.state, on: "*"}]
load: [{load: ledger.webdav}]
expect: {rto_max: 10s}
)";

mocks::FakeWebdav& cloud(Simulation& simulation) {
  return *simulation.model.prod.files;
}

// The first screen of the last run, once every sentence of it has been found true.
std::string true_screen(const Simulation& simulation) {
  const LoadedRun run = load_run(simulation.last_run, catalogue()).value();
  const std::string screen = render(run.report, {.one_screen = true});
  EXPECT_THAT(claims::review_first_screen(run.report, run.history, run.scenario).problems,
              IsEmpty())
      << screen;
  return join(words_of(replace_all(screen, "\n", " ")), " ");
}

// Answers requests with that method, or with that end of their path, in the service's place.
void answer_with(Simulation& simulation, const std::string& wanted, const Answer& answer) {
  simulation.model.in_front = [wanted, answer](const Write& request) {
    return request.method == wanted || request.target.find(wanted) != std::string::npos
               ? std::optional(answer)
               : std::nullopt;
  };
}

UsersState tried(Simulation& simulation, Nanos longest) {
  const SteadyTime began = steady_now();
  UsersState found = try_an_upload(simulation.cluster, simulation.world, {});
  EXPECT_LE(steady_now() - began, longest);
  return found;
}

Argv stuck_folders(Simulation& simulation) {
  return read_service(*simulation.cluster.service, 10s, simulation.world, {}).stuck_folders.value();
}

TEST(TryAnUpload, ReturnsAtOnceAndLeavesNothingIfAllIsWell) {
  for (const bool offers_tus : {true, false})
    in_simulated_time(1, [offers_tus] {
      Simulation simulation;
      cloud(simulation).set_offers_tus(offers_tus);
      EXPECT_EQ(tried(simulation, 1s).state, Users::served);
      EXPECT_EQ(cloud(simulation).acknowledged().size(), 1U);
      EXPECT_FALSE(cloud(simulation).has_folder("ernstfall-upload-check"));
      EXPECT_THAT(cloud(simulation).trash(), IsEmpty());
    });
}

TEST(TryAnUpload, FindsUnreadableUploadsWithinAMinuteAndLeavesASignForCheck) {
  in_simulated_time(1, [] {
    Simulation simulation;
    cloud(simulation).set_processes_uploads(false);
    EXPECT_THAT(stuck_folders(simulation), IsEmpty());
    for (int night = 0; night < 2; ++night) {
      const UsersState found = tried(simulation, 50s);
      EXPECT_EQ(found.state, Users::uploads_fail);
      EXPECT_THAT(found.why.english(), HasSubstr("HTTP 425"));
      EXPECT_EQ(cloud(simulation).files(), 2U);
    }
    EXPECT_THAT(stuck_folders(simulation), testing::ElementsAre("ernstfall-upload-check"));
    cloud(simulation).set_processes_uploads(true);
    EXPECT_THAT(stuck_folders(simulation), IsEmpty());
    EXPECT_EQ(tried(simulation, 1s).state, Users::served);
    EXPECT_EQ(cloud(simulation).files(), 0U);
  });
}

TEST(TryAnUpload, BlamesTheServiceOnlyForWhatUsersWouldMeet) {
  const std::vector<std::pair<std::function<void(Simulation&)>, Users>> cases{
      {[](Simulation& s) { cloud(s).set_full(true); }, Users::uploads_fail},
      {[](Simulation& s) { cloud(s).set_read_only(true); }, Users::uploads_fail},
      {[](Simulation& s) { cloud(s).set_frozen(true); }, Users::uploads_fail},
      {[](Simulation& s) { cloud(s).drop_every(1); }, Users::uploads_fail},
      {[](Simulation& s) { cloud(s).corrupt_every(1); }, Users::uploads_fail},
      {[](Simulation& s) { answer_with(s, "POST", {503}); }, Users::uploads_fail},
      {[](Simulation& s) { cloud(s).set_processing("served-", 8); }, Users::served},
      {[](Simulation& s) {
         s.model.in_front = [failures = 1](const Write& request) mutable {
           return request.method == "POST" && failures-- > 0 ? std::optional(Answer{500})
                                                             : std::nullopt;
         };
       },
       Users::served},
      {[](Simulation& s) { cloud(s).set_booting(true); }, Users::unknown},
      {[](Simulation& s) { answer_with(s, "POST", {403}); }, Users::unknown},
      {[](Simulation& s) { answer_with(s, "GET", {429}); }, Users::unknown},
      {[](Simulation& s) { cloud(s).set_gateway(502); }, Users::unknown},
      {[](Simulation& s) { s.cluster.service->user.clear(); }, Users::unknown}};
  for (std::size_t i = 0; i < cases.size(); ++i)
    in_simulated_time(1, [&] {
      Simulation simulation;
      cases[i].first(simulation);
      const UsersState found = tried(simulation, 100s);
      EXPECT_EQ(found.state, cases[i].second) << "case " << i << ": " << found.why;
    });
}

TEST(UnreadableUploads, EndTheBaselineWithinAMinute) {
  in_simulated_time(1, [] {
    Simulation simulation;
    cloud(simulation).set_processes_uploads(false);
    const SteadyTime began = steady_now();
    const RunReport report = simulation.run(simulation.scenario("quiet", kQuietFault)).value();
    EXPECT_THAT(report.faults, IsEmpty());
    EXPECT_EQ(users_named_in(report.aborted).value().state, Users::uploads_fail);
    EXPECT_THAT(report.aborted.english(), HasSubstr("acknowledged, but cannot be read"));
    EXPECT_LE(simulation.phases.at("collect") - began, 70s);
    EXPECT_LE(steady_now() - began, 100s);
    EXPECT_THAT(true_screen(simulation),
                AllOf(HasSubstr("uploads unreadable"), Not(HasSubstr("not at all"))));
    EXPECT_THAT(stuck_folders(simulation), testing::ElementsAre("ernstfall-evidence"));
  });
}

TEST(UnreadableUploads, AreNamedIfAProbeCannotEvenReadItsKnownFile) {
  in_simulated_time(1, [] {
    Simulation simulation;
    cloud(simulation).set_processes_uploads(false);
    const SteadyTime began = steady_now();
    EXPECT_FALSE(simulation.run(simulation.scenario("kill-service")));
    EXPECT_THAT(simulation.refusal, HasSubstr("acknowledged, but cannot be read"));
    EXPECT_LE(steady_now() - began, 70s);
  });
}

TEST(UnreadableUploads, AreAnOutageEvenIfEveryFileComesBackLater) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("hold", 10s, [&] { cloud(simulation).set_processes_uploads(false); });
    simulation.at("hold", 110s, [&] { cloud(simulation).set_processes_uploads(true); });
    const RunReport report = simulation.run(simulation.scenario("quiet", kQuietFault)).value();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(report.rpo.unusable(), 0U);
    EXPECT_EQ(report.rto.affected, Affected::uploads);
    EXPECT_THAT(report.rto.lower_ms.value(), AllOf(testing::Gt(45'000), testing::Le(100'000)));
    EXPECT_THAT(report.rto.upper_ms.value(), AllOf(testing::Ge(100'000), testing::Lt(120'000)));
    EXPECT_THAT(true_screen(simulation), HasSubstr("uploads unreadable"));
  });
}

TEST(UnreadableUploads, AreNoOutageIfProcessingOnlyPausesBriefly) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("hold", 10s, [&] { cloud(simulation).set_processes_uploads(false); });
    simulation.at("hold", 40s, [&] { cloud(simulation).set_processes_uploads(true); });
    const RunReport report = simulation.run(simulation.scenario("quiet", kQuietFault)).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass);
    EXPECT_THAT(report.outages, IsEmpty());
  });
}

TEST(UnreadableUploads, AfterAFaultAreNoRecoveryAndEarnARepair) {
  in_simulated_time(1, [] {
    Simulation simulation({.restart_after = 5s});
    // The first start after the kill is a bad one, and the repair's is good.
    std::optional<SteadyTime> bad_start;
    const auto first_start = simulation.model.prod.serves_from;
    simulation.model.in_front = [&](const Write&) {
      const auto start = simulation.model.prod.serves_from;
      if (start && start != first_start && !bad_start) bad_start = start;
      if (start) cloud(simulation).set_processes_uploads(start != bad_start);
      return std::nullopt;
    };
    const RunReport report = simulation.run(simulation.scenario("kill-service")).value();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(report.rto.recovered_by, RecoveredBy::repair);
    EXPECT_EQ(report.aftermath.emergency, "");
    EXPECT_THAT(true_screen(simulation), HasSubstr("acknowledged but unreadable"));
  });
}

// It answers while `is_up` says so, whatever becomes of the service.
void add_provider(Simulation& simulation, const bool& is_up) {
  simulation.model.in_front = [&simulation, &is_up](const Write& request) -> std::optional<Answer> {
    cloud(simulation).set_issuer("https://login.example/realms/home");
    if (!request.target.starts_with("/realms/home/")) return std::nullopt;
    EXPECT_EQ(request.header("authorization"), "");
    if (!is_up) return Answer{503};
    return Answer{200, R"({"jwks_uri": "https://login.example/realms/home/certs", "keys": []})"};
  };
}

TEST(LoginProviderInARun, ThatIsDownForAWhileIsAnOutageOfLogins) {
  in_simulated_time(1, [] {
    Simulation simulation;
    bool is_up = true;
    add_provider(simulation, is_up);
    simulation.at("hold", 10s, [&] { is_up = false; });
    simulation.at("hold", 40s, [&] { is_up = true; });
    const RunReport report = simulation.run(simulation.scenario("quiet", kQuietFault)).value();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(report.rto.affected, Affected::logins);
    EXPECT_NEAR(report.rto.upper_ms.value(), 30'000, 2'100);
    EXPECT_THAT(true_screen(simulation), HasSubstr("logins failed"));
  });
}

TEST(LoginProviderInARun, ThatWorksChangesNothing) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const bool is_up = true;
    add_provider(simulation, is_up);
    EXPECT_EQ(simulation.run(simulation.scenario("kill-service")).value().verdict,
              RunVerdict::pass);
    Scenario guarded = simulation.scenario("kill-service");
    guarded.stop_when.service_down_for = 3s;
    EXPECT_THAT(simulation.run(guarded).value().aborted.english(), HasSubstr("service_down_for"));
  });
}

TEST(LoginProviderInARun, ThatIsDownAlreadyGetsNoFault) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const bool is_up = false;
    add_provider(simulation, is_up);
    EXPECT_FALSE(simulation.run(simulation.scenario("kill-service")));
    EXPECT_THAT(simulation.refusal, AllOf(HasSubstr("nobody can log in"), HasSubstr("HTTP 503")));
    EXPECT_THAT(simulation.model.outages, IsEmpty());
  });
}

TEST(LoginProviderInARun, ThatStaysDownReachesTheOwnerAndRestartsNothing) {
  in_simulated_time(1, [] {
    Simulation simulation;
    bool is_up = true;
    add_provider(simulation, is_up);
    simulation.at("hold", 10s, [&] { is_up = false; });
    const RunReport report = simulation.run(simulation.scenario("quiet", kQuietFault)).value();
    EXPECT_THAT(report.aftermath.repairs, IsEmpty());
    EXPECT_THAT(report.aftermath.emergency.english(), HasSubstr("nobody can log in"));
    EXPECT_FALSE(simulation.heal(simulation.last_run).map(&HealReport::clean) == true);
  });
}

TEST(LoginProviderInARun, ThatFailsOnlyThisMachineIsNoOutage) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const bool is_up = true;
    add_provider(simulation, is_up);
    // The simulation numbers only this machine's connections.
    simulation.model.in_front = [others = simulation.model.in_front](const Write& request) {
      const bool is_ours = request.connection != 0;
      return is_ours && request.target.starts_with("/realms/")
                 ? std::optional(Answer{.fault = Answer::Fault::close})
                 : others(request);
    };
    const auto nodes = NodeSet::open(simulation.cluster, simulation.world).value();
    const LoginEvidence seen = look_at_logins(*nodes, {}).value();
    EXPECT_EQ(seen.provider.state, LoginProvider::State::silent);
    EXPECT_EQ(logins_state(seen).state, Users::served);
    EXPECT_EQ(logins_state({seen.provider}).state, Users::unknown) << "if no node can ask";
    EXPECT_EQ(simulation.run(simulation.scenario("kill-service")).value().verdict,
              RunVerdict::pass);
  });
}

}  // namespace
}  // namespace uploads_and_logins
}  // namespace ernstfall::sim
