// nights_test: weeks of nights, and nights that go wrong. Rehearsals are not simulated.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/night/tell.h"
#include "harness/commands/check/check_until_fit.h"
#include "harness/commands/night/night_look.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/results/remembered.h"
#include "harness/execution/facts/read_users.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "reports/json/night_metrics.h"
#include "reports/pages/night_message.h"
#include "reports/render.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using ::testing::SizeIs;

class Nights : public Simulation {
 public:
  explicit Nights(Traits traits, const std::string& more = "")
      : Simulation(std::move(traits), more) {}

  // The next one, at 3 a.m.; none if it was killed.
  std::optional<NightReport> night(const Argv& names) {
    Scheduler::get().skip(24h - (steady_now() - first_) % 24h);
    model.step();
    std::vector<Scenario> scenarios;
    for (const std::string& name : names) scenarios.push_back(scenario(name));
    for (Scenario& one : scenarios) {
      one.tags = {kNightlyTag};
      one.expect = expect.value_or(one.expect);
    }
    std::optional<NightReport> report;
    auto settings = request<NightSettings>();
    settings.faults = faults;
    if (at_begin) Scheduler::get().start_in(Scheduler::kOutside, std::exchange(at_begin, {}));
    as_harness(
        [&] { report = run_night(cluster, scenarios, settings, stop_source.get_token()).value(); });
    stop_source = {};
    return report;
  }
  // Calls `event` a moment after the next fault.
  void after_the_fault(std::function<void()> event) {
    world.on_order = [once = std::move(event)](const Machine&, const std::string& order) mutable {
      if (!once || (!order.starts_with("apply") && order != "power off")) return;
      Scheduler::get().start_in(Scheduler::kOutside, [now = std::exchange(once, {})] {
        pass(5s);
        now();
      });
    };
  }

  std::optional<Expectations> expect;  // in place of the scenarios' own
  NightsConfig::Faults faults = NightsConfig::Faults::nightly;
  std::function<void()> at_begin;  // of the next night, beside it

 private:
  const SteadyTime first_ = steady_now();
};

TEST(SimulatedNights, ALongerOutageIsToldWithItsCauseAndAFlakyServiceIsNot) {
  in_simulated_time(1, [] {
    Nights nights({.peer_timeout = 4s, .writeback = 0s});
    std::map<std::string, int> first_told;
    for (int number = 1; number <= 30; ++number) {
      nights.model.traits.service_start = number % 5 == 3 ? 6s : 1s;
      if (number == 21) nights.model.traits.peer_timeout = 9s;
      for (const std::string& name :
           slower_scenarios(nights.night({"block-drbd", "kill-service"}).value()))
        first_told.try_emplace(name, number);
    }
    EXPECT_THAT(first_told,
                ElementsAre(::testing::Pair(
                    "block-drbd", ::testing::AllOf(::testing::Ge(21), ::testing::Le(26)))));
    const RunTable known = recall(nights.runs, "home").value();
    const auto trend = nlohmann::json::parse(
        render_json(trend_of({"home", known.runs, known.nights, {}}, format_utc(wall_now()))));
    EXPECT_THAT(trend["missing_nights"], IsEmpty());
    for (const auto& one : trend["scenarios"]) {
      ASSERT_THAT(one["shifts"], SizeIs(one["scenario"] == "block-drbd" ? 1 : 0));
      for (const auto& shift : one["shifts"])
        EXPECT_THAT(shift["changes"].dump(), ::testing::HasSubstr("ping-timeout"));
    }
  });
}

TEST(SimulatedNights, HeadroomThatRunsOutIsToldOnceAndLeavesTheOutcomeAlone) {
  in_simulated_time(1, [] {
    Nights nights({});
    NotifyConfig owner;
    owner.on = {NotifyConfig::Event::bad};
    NightReport before;
    std::vector<bool> told;
    constexpr int kNotRead = -1;
    nights.model.own_script = [](const Machine& machine, const std::string& order, const Argv&) {
      return order == "resources" && machine.root_free_percent == kNotRead
                 ? std::optional(ExecResult())
                 : std::nullopt;
    };
    for (const int free_percent : {50, 10, kNotRead, 9, 50, 10}) {
      nights.model.mirror.root_free_percent = free_percent;
      NightReport night = nights.night({"kill-service"}).value();
      EXPECT_EQ(night.outcome, NightOutcome::good);
      night.findings.clear();  // a warning about the simulated DRBD would be news too
      std::erase_if(night.risks,
                    [](const Risk& one) { return one.source != Risk::Source::limits; });
      told.push_back(is_told(owner, "owner", night, &before));
      night.told["owner"] = known_after("owner", night, &before, told.back());
      before = night_from(Json::parse(render_json(night)), {});
    }
    EXPECT_THAT(told, ElementsAre(false, true, false, false, false, true));
    EXPECT_THAT(night_text(before, Language::english),
                ::testing::HasSubstr("root disk / on mirror is running out"));
  });
}

TEST(SimulatedNights, AskThePowerControlsAlsoWithoutAFault) {
  in_simulated_time(1, [] {
    Nights nights({});
    const auto refusing = [&nights] {
      Argv nodes;
      const NightReport night = nights.night({}).value();
      for (const NightFinding& finding : night.findings)
        if (finding.rule == "host.power-control") nodes.push_back(finding.node);
      return nodes;
    };
    EXPECT_THAT(refusing(), IsEmpty());
    nights.world.mishaps.power_down_until = SteadyTime::max();
    EXPECT_THAT(refusing(), ElementsAre("load", "prod"));
    nights.world.mishaps.power_hangs = true;
    EXPECT_THAT(refusing(), ElementsAre("load", "prod"));
  });
}

TEST(SimulatedNights, RestartNoNodeOfWhoseNextBootNothingIsKnown) {
  for (const bool is_disposable : {false, true})
    in_simulated_time(1, [is_disposable] {
      Nights nights({});
      nights.cluster.disposable = is_disposable;
      nights.model.own_script = [](const Machine&, const std::string& order, const Argv&) {
        return order == "host" ? std::optional(ExecResult{0, "", "== end\n", ""}) : std::nullopt;
      };
      const int boots = nights.model.prod.boots;
      const std::string told = render_json(nights.night({"kill-prod"}).value());
      EXPECT_EQ(nights.model.prod.boots > boots, is_disposable);
      EXPECT_EQ(told.find("host.next-boot on prod is unknown") == std::string::npos, is_disposable);
    });
}

TEST(SimulatedNights, AnErrorOfCheckMakesTheNightBadAndAWarningIsToldOnce) {
  in_simulated_time(1, [] {
    Nights nights({});
    NotifyConfig owner;
    owner.on = {NotifyConfig::Event::bad};
    NightReport before;
    const auto night_with = [&](const std::string& facts) {
      nights.model.own_script = [facts](const Machine&, const std::string& order, const Argv&) {
        return order == "host" ? std::optional(ExecResult{0, "", facts + "\n== end\n", ""})
                               : std::nullopt;
      };
      NightReport night = nights.night({"kill-service"}).value();
      const bool told = is_told(owner, "owner", night, &before);
      night.told["owner"] = known_after("owner", night, &before, told);
      before = night_from(Json::parse(render_json(night)), {});
      return std::string(name_of(night.outcome)) + (told ? ", told" : "");
    };
    night_with("");
    EXPECT_EQ(night_with("== failed-units\nbackup.service"), "good, told");
    EXPECT_THAT(night_text(before, Language::english), ::testing::HasSubstr("backup.service"));
    EXPECT_EQ(night_with("!! failed-units no answer"), "good");
    EXPECT_EQ(night_with("== failed-units\nbackup.service"), "good");
    EXPECT_EQ(night_with("== failed-units\ne2scrub_all.service"), "good, told");
    EXPECT_EQ(night_with("== failed-units\ne2scrub_all.service\nrestic-s3-backup.service"),
              "good, told")
        << "names with digits are told apart";
    EXPECT_EQ(night_with("== ext4-errors\nsda1 3"), "violated, told");
    EXPECT_EQ(night_with("== ext4-errors\nsda1 4"), "violated");
    EXPECT_EQ(night_with("== ext4-errors\nsda1 4\nsda2 1"), "violated, told");
    EXPECT_THAT(
        render_night_metrics(before, {}, {}),
        ::testing::HasSubstr(R"(check_errors{cluster="home",rule="host.file-system-errors"})"));
    nights.cluster.ignored.push_back({"host.file-system-errors", "", "", "known", "2099-01-01"});
    EXPECT_EQ(night_with("== ext4-errors\nsda1 4"), "good");
  });
}

// A policy that has been removed leaves no trace on the node, so only earlier nights can tell.
TEST(SimulatedNights, AFaultThatIsNoLongerSurvivedIsBadNews) {
  for (const bool is_own : {false, true})
    in_simulated_time(1, [is_own] {
      Nights nights({.restart_after = 1s});
      if (is_own) nights.expect.emplace().rto_max = 60s;
      NotifyConfig owner;
      owner.on = {NotifyConfig::Event::bad};
      NightReport before = nights.night({"kill-service"}).value();
      ASSERT_EQ(before.outcome, NightOutcome::good);
      before.told["owner"] = known_after("owner", before, nullptr, true);
      nights.model.traits.restart_after.reset();
      const NightReport night = nights.night({"kill-service"}).value();
      // A user's own scenario keeps its exit code.
      EXPECT_EQ(night.outcome, is_own ? NightOutcome::slower : NightOutcome::violated);
      EXPECT_TRUE(is_told(owner, "owner", night, &before));
      EXPECT_THAT(night_text(night, Language::english),
                  ::testing::HasSubstr("No longer survived: kill-service"));
      nights.model.traits.restart_after = 1s;
      EXPECT_THAT(no_longer_survived(nights.night({"kill-service"}).value()), IsEmpty());
    });
}

TEST(SimulatedNights, ASickOrUnreachableClusterIsNotTested) {
  in_simulated_time(1, [] {
    Nights nights({});
    nights.world.on_order = [](const Machine&, const std::string& order) {
      EXPECT_FALSE(order.starts_with("arm"));
    };
    nights.model.mirror.stands_alone = true;
    EXPECT_EQ(nights.night({"kill-service"}).value().ended_by, NotRun::unwell);
    nights.world.mishaps.line_down_until = SteadyTime::max();
    EXPECT_EQ(nights.night({"kill-service"}).value().ended_by, NotRun::unreachable);
  });
}

TEST(SimulatedNights, NothingBeginsAfterAStop) {
  in_simulated_time(1, [] {
    Nights nights({});
    nights.after_the_fault([&] { nights.stop(); });
    const NightReport night = nights.night({"kill-service", "partition-load"}).value();
    EXPECT_THAT(night.runs, SizeIs(1));
    EXPECT_THAT(pluck(night.passed_over, &NightPassedOver::reason), ElementsAre(NotRun::stopped));
    EXPECT_THAT(nights.model.leftovers(), IsEmpty());
  });
}

std::string message_of(const NightReport& night) {
  return night_title(night, Language::english) + "\n" + night_text(night, Language::english);
}

TEST(SimulatedNights, NothingIsConcludedFromALookThatWasStopped) {
  in_simulated_time(1, [] {
    Nights nights({});
    const auto nodes = NodeSet::open(nights.cluster, nights.world).value();
    std::stop_source stopped;
    stopped.request_stop();
    const std::stop_token stop = stopped.get_token();
    nights.as_harness([&] {
      EXPECT_NE(whose_trouble({}, {}, nights.cluster, nights.world, stop), NotRun::unreachable);
      const auto report = check_until_fit(nights.cluster, {}, {}, stop, nights.world);
      EXPECT_TRUE(!report && report.error().code == Errc::cancelled);
      const Sight refused{"refused", Meaning::no_answer};
      EXPECT_EQ(
          look_at_users(*nodes, reading_needs(nights.cluster), LookWhen::after_fault, stop, refused)
              .users.state,
          Users::unknown);
    });
  });
}

TEST(SimulatedNights, AStopAtAnyMomentBlamesNeitherTheNetworkNorTheCluster) {
  for (Nanos after = 0s; after < 60s; after += after < 1s ? Nanos(40ms) : Nanos(4s))
    in_simulated_time(1, [after] {
      Nights nights({});
      nights.at_begin = [&] {
        pass(after);
        nights.stop();
      };
      const NightReport night = nights.night({"kill-prod"}).value();
      EXPECT_THAT(night.ended_by, ::testing::AnyOf(NotRun::stopped, std::nullopt))
          << format_duration(after) << "\n"
          << message_of(night);
      EXPECT_FALSE(night.are_users_harmed()) << message_of(night);
      EXPECT_THAT(rules_with_errors(night), IsEmpty()) << message_of(night);
      pass(60s);
      nights.wait_for_keepers();
    });
}

// The other run has cut the Primary's power. `lives`: it renews its lock.
NightReport night_beside_a_run(Nights& nights, bool lives) {
  std::optional<SteadyTime> expires;
  nights.model.own_script = [&](const Machine&, const std::string& order, const Argv&) {
    if (order != "host") return std::optional<ExecResult>();
    if (!expires || lives) expires = steady_now() + 100s;
    const auto left_s = (*expires - steady_now()) / 1s;
    const std::string lock =
        left_s > 0 ? fmt::format("lock {} a-run on desk (pid 7)\n", left_s) : "";
    return std::optional(ExecResult{0, "", "== ours\n" + lock + "== end\n", ""});
  };
  nights.model.power(nights.model.prod, false);
  const NightReport night = nights.night({"kill-service"}).value();
  nights.model.own_script = {};
  return night;
}

TEST(SimulatedNights, TheFaultOfARunFromAnotherClusterFileIsNoOutage) {
  in_simulated_time(1, [] {
    Nights nights({});
    const NightReport night = night_beside_a_run(nights, true);
    EXPECT_EQ(night.ended_by, NotRun::busy);
    EXPECT_EQ(event_of(night), NotifyConfig::Event::bad);
    EXPECT_THAT(night.findings, IsEmpty());
    EXPECT_THAT(message_of(night), AllOf(HasSubstr("a-run on desk"), Not(HasSubstr("cut off")),
                                         HasSubstr("To do: see whether the other run hangs")));
  });
}

TEST(SimulatedNights, TheLockOfADeadRunHidesNoOutage) {
  in_simulated_time(1, [] {
    Nights nights({});
    const NightReport night = night_beside_a_run(nights, false);
    EXPECT_EQ(event_of(night), NotifyConfig::Event::dirty);
    EXPECT_THAT(message_of(night), AllOf(HasSubstr("users are cut off"), Not(HasSubstr("a-run"))));
    EXPECT_LT(parse_utc(night.ended_utc).value() - parse_utc(night.started_utc).value(), 300);
  });
}

TEST(SimulatedNights, ANightFromTheFuturePostponesNoFault) {
  in_simulated_time(1, [] {
    Nights nights({});
    nights.faults = NightsConfig::Faults::weekly;
    NightReport ahead = nights.night({"kill-service"}).value();
    ahead.night_before = ahead.night_id;
    ahead.started_utc = format_utc(wall_now() + 40 * 24h);
    ASSERT_TRUE(make_directories(nights.runs / "ahead-night"));
    ASSERT_TRUE(write_report(nights.runs / "ahead-night", "night", ahead, Language::english));
    std::vector<std::size_t> runs;
    for (int day = 1; day <= 8; ++day)
      runs.push_back(nights.night({"kill-service"}).value().runs.size());
    EXPECT_THAT(runs, ElementsAre(0, 0, 0, 0, 0, 0, 1, 0));
  });
}

TEST(SimulatedNights, AFullDiskIsNamedWithWhatWasDoneToTheCluster) {
  in_simulated_time(1, [] {
    Nights nights({.writeback = 0s});
    nights.after_the_fault([&] { nights.fill_own_disk(true); });
    const NightReport night = nights.night({"kill-prod-attended", "kill-service"}).value();
    nights.fill_own_disk(false);
    EXPECT_THAT(night.runs, SizeIs(1));
    EXPECT_THAT(message_of(night),
                AllOf(HasSubstr("home: users are served; Ernstfall's disk is full"),
                      HasSubstr("node.power-off on prod"), HasSubstr("a failover and its failback"),
                      HasSubstr("To do: free space"), Not(HasSubstr("nothing was tested")),
                      Not(HasSubstr("No such file"))));
    nights.wait_for_keepers();
  });
}

TEST(SimulatedNights, TheKeeperHealsAKilledNightAndTheNextOneSaysSo) {
  in_simulated_time(1, [] {
    Nights nights({});
    nights.after_the_fault([&] { nights.kill(); });
    EXPECT_FALSE(nights.night({"kill-prod"}));
    nights.wait_for_keepers();
    EXPECT_THAT(nights.model.leftovers(), IsEmpty());
    const NightReport next = nights.night({"kill-prod"}).value();
    EXPECT_TRUE(next.night_before_cut);
    EXPECT_THAT(next.runs, SizeIs(1));
  });
}

TEST(SimulatedNights, AFailbackThatMissesTheWindowIsTakenInTheNextOne) {
  in_simulated_time(1, [] {
    Nights nights({.crash_resync = 48min}, "guards: {windows: [\"02:55-03:20\"]}");
    nights.cluster.drbd->line_bits_per_s = 1e9;  // the price is far too low
    EXPECT_EQ(nights.night({"kill-prod-attended"}).value().ended_by, NotRun::left_dirty);
    EXPECT_TRUE(nights.model.mirror.primary);
    nights.wait_for_keepers();
    EXPECT_THAT(nights.night({"kill-service"}).value().finished, SizeIs(1));
    EXPECT_THAT(nights.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedNights, ArePostponedByMaintenanceModeAndByALongUpgrade) {
  in_simulated_time(1, [] {
    Nights nights({});
    const auto expect_postponed = [&](const std::string& why) {
      const NightReport night = nights.night({"kill-prod"}).value();
      EXPECT_EQ(night.ended_by, NotRun::postponed);
      EXPECT_EQ(night.outcome, NightOutcome::unwell);
      EXPECT_EQ(exit_code_for(night), ExitCode::unreachable);
      EXPECT_THAT(night.why.english(), ::testing::HasSubstr(why));
      EXPECT_EQ(nights.model.prod.boots, 1);
    };
    nights.model.in_front = [](const Write&) {
      mocks::HttpServer::Answer page{200};
      page.body = R"({"installed": true, "maintenance": true})";
      return std::optional(page);
    };
    expect_postponed("maintenance mode");
    nights.model.in_front = {};
    nights.model.prod.upgrades_until = SteadyTime::max();
    expect_postponed("on prod (dpkg is running)");
  });
}

TEST(BadMoment, AShortUpgradeIsWaitedForAndOneThatBeginsInTheBaselineEndsTheRun) {
  in_simulated_time(1, [] {
    Simulation home;
    home.model.prod.upgrades_until = steady_now() + 3min;
    EXPECT_TRUE(home.run(home.scenario("kill-prod")).value().aborted.empty());
    EXPECT_GT(home.phases.at("baseline"), home.model.prod.upgrades_until);
  });
  in_simulated_time(1, [] {
    Simulation home;
    home.at("baseline", 5s, [&] { home.model.prod.upgrades_until = SteadyTime::max(); });
    EXPECT_EQ(home.run(home.scenario("kill-prod")).value().aborted.id, Msg::rec_postponed);
    EXPECT_EQ(home.model.prod.boots, 1);
  });
}

TEST(BadMoment, AFaultOnOneOfTwoIngressesWaitsUntilTheAddressMayMoveAgain) {
  const auto expect_wait = [](bool must_wait, const std::vector<std::string>& ingresses) {
    in_simulated_time(1, [&] {
      Simulation home;
      for (Node& node : home.cluster.nodes) {
        std::erase(node.roles, "ingress");
        if (contains(ingresses, node.name)) node.roles.emplace_back("ingress");
      }
      home.model.mirror.moved_until = steady_now() + 3min;
      EXPECT_TRUE(home.run(home.scenario("kill-prod")).value().aborted.empty());
      EXPECT_EQ(home.phases.at("baseline") > home.model.mirror.moved_until, must_wait);
    });
  };
  expect_wait(true, {"prod", "mirror"});
  expect_wait(false, {"mirror", "load"});  // the fault is on no ingress
  expect_wait(false, {"mirror"});
}

}  // namespace
}  // namespace ernstfall::sim
