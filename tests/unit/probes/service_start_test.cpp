// service_start_test: what a probe asks of a service before anything is measured, of one that is
// slow, and of one as OpenCloud is.
#include <gmock/gmock.h>

#include <filesystem>
#include <set>

#include "harness/foundation/core/files.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/patient_engine.h"
#include "tests/mocks/shipped_catalogue.h"
#include "tests/unit/probes/probe_testing.h"

namespace ernstfall {
namespace {

using mocks::HttpServer;
using probe_testing::ProbeBench;
using std::chrono::seconds;
using ::testing::AllOf;
using ::testing::Each;
using ::testing::Ge;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::SizeIs;

class ServiceStart : public ProbeBench {};

class RefusedStart : sim::Scheduler, public ProbeBench {
 protected:
  Result<std::unique_ptr<ProbeRunner>> start_refused_for(Nanos time) {
    cluster_.service->url = "https://cloud.example.org/";
    http_ =
        sim::simulated_http(clock_, [this, until = Deadline::after(time)](const auto&, Deadline) {
          if (until.expired()) return HttpServer::Answer{201};
          ++refused_;
          return HttpServer::Answer{401};
        });
    return start({spec("webdav.write", 20, seconds(30))});
  }
  int refused_ = 0;
};

TEST_F(ServiceStart, ASlowServiceHasAsLongAsTheClusterAndTheProbeSay) {
  struct Case {
    double time_scale;
    Nanos timeout;
    Nanos at_least;
  };
  for (const Case& slow : {Case{10, seconds(2), seconds(50)}, Case{1, seconds(30), seconds(30)}})
    for (const char* probe : {"webdav.write", "webdav.read"}) {
      auto engine = std::make_unique<mocks::PatientEngine>();
      const std::vector<Nanos>& timeouts = engine->timeouts;
      http_ = std::move(engine);
      cluster_.time_scale = slow.time_scale;
      const auto runner = start({spec(probe, 20, slow.timeout)});
      ASSERT_TRUE(runner) << to_string(runner.error());
      (*runner)->stop();
      EXPECT_THAT(timeouts, AllOf(SizeIs(Ge(2U)), Each(Ge(slow.at_least)))) << probe;
    }
}

TEST_F(RefusedStart, NamesTheSourceOfThePasswordButNotThePassword) {
  const auto runner = start_refused_for(seconds(600));
  ASSERT_FALSE(runner);
  const std::string said = to_string(runner.error());
  EXPECT_THAT(said, HasSubstr("HTTP 401: the credentials were refused"));
  EXPECT_THAT(said, HasSubstr("the same answer every time"));
  EXPECT_THAT(said, HasSubstr("environment variable ERNSTFALL_TEST_SECRET"));
  EXPECT_THAT(said, Not(HasSubstr("hunter2")));
}

// It knows its users only after a while, longer than anything else of a start may take.
TEST_F(RefusedStart, IsWaitedOutForAMinute) {
  const auto runner = start_refused_for(seconds(60));
  EXPECT_TRUE(runner) << to_string(runner.error());
  EXPECT_GE(refused_, 2);
}

// Every scenario that ships, against the page that a real OpenCloud gave.
TEST_F(ServiceStart, TheShippedScenariosTakeARealServiceAsInstalled) {
  const std::string answer = *read_file("tests/golden/opencloud-2025-02/status.http");
  const std::string body = answer.substr(answer.find("\r\n\r\n") + 4);
  const HttpServer server([&body](const HttpServer::Received&) {
    return HttpServer::Answer{200, body};
  });
  cluster_.service->url = server.url();
  std::vector<ProbeSpec> pages;
  std::set<std::string> known;
  for (const char* folder : {"scenarios", "lab/topologies/failover/scenarios"})
    for (const auto& entry : std::filesystem::directory_iterator(folder)) {
      const auto loaded = load_scenario(entry.path(), testing_support::shipped_catalogue());
      ASSERT_TRUE(loaded) << to_string(loaded.error());
      const auto scenario = fit_scenario(*loaded, usual_cluster());
      ASSERT_TRUE(scenario) << to_string(scenario.error());
      for (ProbeSpec probe : scenario->probes) {
        if (probe.probe != "http.get") continue;
        std::string asked;
        for (const auto& [name, value] : probe.params) asked += name + "=" + value.text + " ";
        if (!known.insert(asked).second) continue;
        probe.id = probe.probe + std::to_string(pages.size());
        probe.timeout = seconds(30);
        pages.push_back(std::move(probe));
      }
    }
  ASSERT_THAT(pages, SizeIs(Ge(1U)));
  const auto runner = start(pages);
  ASSERT_TRUE(runner) << to_string(runner.error());
  EXPECT_TRUE(history_.wait_for([&](const std::vector<Sample>& samples) {
    std::set<SourceId> seen;
    for (const Sample& sample : samples)
      if (was_asked(sample.outcome)) seen.insert(sample.source);
    return seen.size() == pages.size();
  }));
  (*runner)->stop();
  const History history = this->recorded();
  for (const Sample& sample : history.samples)
    if (was_asked(sample.outcome)) {
      EXPECT_EQ(sample.outcome, Outcome::ok) << sample.detail;
    }
}

}  // namespace
}  // namespace ernstfall
