// year_test: a year of nightly runs with every kind of trouble, held against year_oracle.h.
#include <gmock/gmock.h>

#include <cstdlib>
#include <random>

#include "harness/commands/night/night_run.h"
#include "tests/sim/simulation.h"
#include "tests/unit/sim/year_oracle.h"

namespace ernstfall::sim::year_test {
namespace {

using year_oracle::Night;
using Answer = mocks::HttpServer::Answer;

// Short, because the year has to be quick.
constexpr const char* kShortKill = R"(tags: [nightly]
baseline: 3s
stable: 1s
faults: [{fault: unit.kill, on: "{service-node}", hold: 1s}]
probes: [{probe: webdav.write, rate: 1Hz, timeout: 2s}, {probe: drbd.state, on: "*"}]
load: [{load: ledger.webdav, rate: 2Hz, size: 1KiB}]
expect: {rto_max: 60s, lost_max: 0}
)";

// Each trouble comes on its own, and tends to stay. Quiet times between them last for weeks.
class Fate {
 public:
  explicit Fate(std::uint64_t seed) : dice_(seed) {}

  Night next() {
    is_quiet_ = is_quiet_ ? !one_of(12) : one_of(25);
    for (const auto trouble :
         {&Night::is_outage, &Night::loses_files, &Night::secret_has_expired, &Night::is_banned,
          &Night::link_is_dead, &Night::disk_is_full, &Night::phone_fails, &Night::phone_fails})
      last_.*trouble = !is_quiet_ && (last_.*trouble ? one_of(2) : one_of(12));
    Night night = last_;
    night.is_killed = !is_quiet_ && !night.is_untested() && one_of(15);
    return night;
  }
  bool one_of(unsigned many) { return dice_() % many == 0; }

 private:
  std::mt19937_64 dice_;
  Night last_;
  bool is_quiet_ = true;
};

class Year : public Simulation {
 public:
  explicit Year(std::uint64_t seed)
      : Simulation({.service_start = 1s, .writeback = 0s},
                   "ignore:\n"
                   "  - {rule: drbd.unfenced, reason: a plain pair, until: '2030-01-01'}\n"
                   "  - {rule: drbd.long-resync, reason: the defaults, until: '2030-01-01'}\n"
                   "notify: [{kind: ntfy, url: 'https://push.example.org/phone'}]"),
        fate_(seed) {
    world.phone = [this](const Write& request) {
      if (tonight_.phone_fails) return Answer{refusal_};
      tonight_.messages.push_back({request.header("title"), request.body});
      return Answer{200};
    };
    world.on_order = [this](const Machine&, const std::string& order) {
      if (order.starts_with("systemctl restart")) ++tonight_.repairs;
      if (order.starts_with("apply")) at_the_fault();
    };
  }

  const Night& next_night() {
    Scheduler::get().skip(24h - (steady_now() - first_) % 24h);
    tonight_ = fate_.next();
    tonight_.finds_single_points = std::exchange(is_first_night_, false);
    begin_troubles();
    as_harness([this] { (void)run_night(cluster, scenarios_, request<NightSettings>(), {}); });
    wait_for_keepers();
    end_troubles();
    return tonight_;
  }

 private:
  void begin_troubles() {
    if (tonight_.is_outage) model.prod.serves_from.reset();
    if (tonight_.secret_has_expired && fate_.one_of(2))
      ::setenv("SIMULATED_PASSWORD", "expired", 1);
    else if (tonight_.secret_has_expired)
      world.mishaps.key_is_refused = true;
    if (tonight_.is_banned) model.ban = Answer{fate_.one_of(2) ? 403 : 429};
    if (tonight_.link_is_dead) world.mishaps.line_down_until = SteadyTime::max();
    refusal_ = fate_.one_of(2) ? 502 : 401;
    fill_own_disk(tonight_.disk_is_full);
    model.step();
  }

  void at_the_fault() {
    if (tonight_.loses_files)
      model.prod.files->lose(model.prod.files->acknowledged().back().path,
                             mocks::FakeWebdav::Loss::gone);
    if (tonight_.is_killed) Scheduler::get().start_in(Scheduler::kOutside, [this] { kill(); });
  }

  // The owner mends everything by day.
  void end_troubles() {
    if (!model.prod.serves_from) model.start_service(model.prod);
    ::setenv("SIMULATED_PASSWORD", mocks::FakeWebdav::kPassword, 1);
    model.ban.reset();
    world.mishaps = {};
    fill_own_disk(false);
    pass(5s);
  }

  Fate fate_;
  Night tonight_;
  bool is_first_night_ = true;
  int refusal_ = 0;
  const std::vector<Scenario> scenarios_{scenario("kill-service", kShortKill)};
  const SteadyTime first_ = steady_now();
};

std::string story_of(const Night& night) {
  std::string story =
      fmt::format("outage {}, loss {}, secret {}, ban {}, link {}, disk {}, killed {}, phone {}\n",
                  night.is_outage, night.loses_files, night.secret_has_expired, night.is_banned,
                  night.link_is_dead, night.disk_is_full, night.is_killed, night.phone_fails);
  for (const auto& message : night.messages) story += message.title + "\n" + message.text;
  return story;
}

TEST(SimulatedYear, EveryTroubleIsToldUnderATrueTitle) {
  const char* const named = std::getenv("ERNSTFALL_YEAR");
  const std::uint64_t seed = named != nullptr ? std::stoull(named) : 1;
  in_simulated_time(seed, [seed] {
    Year year(seed);
    year_oracle::Oracle oracle;
    std::map<std::string, int> titles;
    for (int day = 1; day <= 365; ++day) {
      year.model.trace.clear();
      const Night& night = year.next_night();
      EXPECT_THAT(oracle.judge(night), testing::IsEmpty()) << day << ": " << story_of(night);
      for (const auto& message : night.messages) ++titles[message.title];
    }
    for (const auto& [title, count] : titles) fmt::print("{:>4} {}\n", count, title);
    for (const char* words : {"cut off", "lost", "nothing was tested", "keep users out"})
      EXPECT_THAT(titles, testing::Contains(testing::Key(testing::HasSubstr(words))));
    EXPECT_THAT(titles, testing::Each(testing::Key(testing::Not(testing::HasSubstr("is well")))))
        << "nothing can replace a node of this cluster";
  });
}

// The oracle has to find each planted defect of a messenger.
TEST(YearOracle, FindsSilenceLiesAndNeedlessRepairs) {
  const auto says = [](Night night, const std::string& title, const std::string& text = "To do") {
    night.messages = {{"home: " + title, text}};
    return night;
  };
  const Night outage{.is_outage = true};
  const Night ban{.is_banned = true};
  const Night unheard{.loses_files = true, .phone_fails = true};
  const auto holds = [](const std::vector<Night>& nights) {
    year_oracle::Oracle oracle;
    return std::ranges::all_of(nights, [&](const Night& one) { return oracle.judge(one).empty(); });
  };
  const char* const well = "users are served; all is well";
  EXPECT_TRUE(holds({says(outage, "users are cut off"), says({}, well), {}}));
  const char* const at_risk = "users are served; uploads can be lost";
  EXPECT_TRUE(holds({unheard, says({}, at_risk, "1 file lost there. To do")}));
  EXPECT_FALSE(holds({unheard, says({}, well, "1 file lost there. Nothing to do")}));
  EXPECT_FALSE(holds({says(outage, "users are cut off"), outage}));
  EXPECT_FALSE(holds({says(outage, "users are served; nothing was tested")}));
  EXPECT_FALSE(holds({says(ban, "users are cut off; nothing was tested")}));
  EXPECT_FALSE(holds({says(ban, "users are served; nothing was tested", "unhealthy. To do")}));
  EXPECT_FALSE(holds({unheard, says({}, at_risk)}));
  EXPECT_FALSE(holds({says({}, well)}));
  EXPECT_FALSE(holds({{.repairs = 1}}));
  EXPECT_FALSE(holds(std::vector<Night>(9)));
}

}  // namespace
}  // namespace ernstfall::sim::year_test
