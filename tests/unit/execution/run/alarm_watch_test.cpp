// alarm_watch_test: alarms are counted by a text that each of them has.
#include <gtest/gtest.h>

#include <atomic>

#include "harness/analysis/verdict/run_facts.h"
#include "harness/execution/run/watchers/alarm.h"
#include "tests/mocks/http_server.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

constexpr const char* kFiring = R"({"labels":{"instance":"prod:9100"},"state":"firing"},)";

TEST(AlarmWatch, SaysHowManyThereAreWhenThatChangesAndAtTheEnd) {
  std::atomic<int> alarms = 1;
  std::atomic<int> asked = 0;
  mocks::HttpServer server([&](const mocks::HttpServer::Received&) {
    ++asked;
    std::string body;
    for (int i = 0; i < alarms; ++i) body += kFiring;
    return alarms < 0 ? mocks::HttpServer::Answer{503, ""} : mocks::HttpServer::Answer{200, body};
  });
  const auto until_asked_again = [&asked] {
    for (const int before = asked; asked < before + 2;) std::this_thread::sleep_for(1ms);
  };
  const RunClock clock;
  const testing_support::TempFolder folder;
  const auto history = *HistoryWriter::create(folder.path() / "history", "run", clock);
  const SourceId source = *history->define_source({0, "run", "run", "", 0, 0});
  Cluster cluster;
  EXPECT_FALSE(cluster.where_alarms_arrive());
  cluster.prometheus.emplace().url = server.url("/");
  {
    const auto http = *HttpEngine::start(clock);
    const std::jthread watch([&](const std::stop_token& stop) {
      watch_alarms(*http, *cluster.where_alarms_arrive(), *history, source, 2ms, 1min, stop);
    });
    for (const int now : {1, 3, -1, 2}) {
      alarms = now;
      until_asked_again();
    }
  }
  EXPECT_EQ(server.received().front().target, "/api/v1/alerts");
  ASSERT_TRUE(history->close());
  std::vector<std::optional<std::int64_t>> said;
  for (const AlarmFact& fact : read_facts(*read_history(folder.path() / "history")).alarms) {
    said.push_back(fact.alarms);
    EXPECT_LE(fact.since, fact.at);
    EXPECT_EQ(fact.why, fact.alarms ? "" : "HTTP 503, expected 200");
  }
  EXPECT_EQ(said, (std::vector<std::optional<std::int64_t>>{1, 3, std::nullopt, 2, 2}));
}

}  // namespace
}  // namespace ernstfall
