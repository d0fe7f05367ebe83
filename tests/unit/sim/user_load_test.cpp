// user_load_test: a household's uploads, ramps and `limits --measure`, on a volume and a line whose limits are known.
#include <gmock/gmock.h>

#include "harness/commands/limits/limits_measure.h"
#include "harness/commands/limits/limits_page.h"
#include "harness/foundation/core/lists.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim::user_load_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using Answer = mocks::HttpServer::Answer;

constexpr double kFreeBytes = 100e9;

// Uploads land in the page cache at once, and a flush takes them over the line.
class Home : public Simulation {
 public:
  explicit Home(const std::string& more = "") : Simulation({}, more) {
    world.mishaps.longest_command = 5min;
    cluster.drbd.value().line_bits_per_s = line_bits_per_s;
    model.in_front = [this](const Write& request) {
      if (request.connection > 1) use_processor(processor_time.new_connection);
      return request.target.find("-files/") == std::string::npos ? std::nullopt
                                                                 : std::optional(serve(request));
    };
    model.own_script = [this](const Machine& machine, const std::string& order, const Argv& argv) {
      return answer(machine, order, argv);
    };
  }

  RunReport with(const std::string& keys) {
    return run(scenario("load", keys + "\nfaults: []\nprobes: [{probe: webdav.read, rate: 2Hz}, "
                                       "{probe: drbd.state, on: '*'}]"))
        .value();
  }
  std::vector<Verdict> verdicts_of_kinds() {
    return pluck(with("household: {}").household, &KindResult::verdict);
  }

  double line_bits_per_s = 20e6;
  double free_bytes = kFreeBytes;
  int copy_exit_code = 0;
  int clients_max = 1000;
  int refusal_status = 503;
  std::uint64_t loses_bytes = 0;
  double most_unflushed_bytes = 0;
  int requests = 0;
  bool processors_are_full = false;
  std::function<bool(const Write&)> closes_connection = [](const Write&) { return false; };
  struct {
    Nanos upload{};
    Nanos flush{};
    Nanos new_connection{};
  } processor_time;

 private:
  // Returns how long it takes until the server's one processor has done that, too.
  Nanos use_processor(Nanos time) {
    processor_free_at_ = std::max(processor_free_at_, steady_now()) + time;
    return processor_free_at_ - steady_now();
  }

  void cross_line(double bytes) {
    line_free_at_ = std::max(line_free_at_, steady_now()) +
                    Nanos(static_cast<std::int64_t>(8e9 * bytes / line_bits_per_s));
    pass(line_free_at_ - steady_now());
    crossed_bytes_ += bytes;
  }

  Answer serve(const Write& request) {
    ++requests;
    if (request.method == "HEAD")
      return {.headers = {fmt::format("Content-Length: {}", file_bytes_ - loses_bytes)}};
    if (request.method == "DELETE") return {204};
    if (request.method == "MKCOL") return {201};
    if (closes_connection(request)) return {.fault = Answer::Fault::close};
    if (clients_ >= clients_max) return {refusal_status};
    ++clients_;
    pass(std::max<Nanos>(500ms,
                         use_processor(request.method == "PUT" ? processor_time.upload : 0ms)));
    --clients_;
    if (request.method == "GET") {
      if (model.mirror.primary) cross_line(static_cast<double>(file_bytes_));
      return {200, std::string(file_bytes_, 'x')};
    }
    file_bytes_ = std::stoull(request.header("content-length"));
    if (static_cast<double>(file_bytes_) > free_bytes) return {507};
    unflushed_bytes_ += static_cast<double>(file_bytes_);
    most_unflushed_bytes = std::max(most_unflushed_bytes, unflushed_bytes_);
    return {201};
  }

  std::optional<ExecResult> answer(const Machine& machine, const std::string& order,
                                   const Argv& argv) {
    const auto says = [](std::string out, int code = 0) {
      return ExecResult{code, {}, std::move(out), {}};
    };
    const double now_s = to_seconds(steady_now().time_since_epoch().count());
    if (order == "apply fill") free_bytes = std::stod(*(std::ranges::find(argv, "leave") + 1));
    if (order == "undo fill") free_bytes = kFreeBytes;
    if (order == "resources")
      return says(fmt::format("== memory\n2e9 1e9 0\n{}== end\n",
                              machine.primary ? "== volume-0\n200e9 100e9 0 0 0 0 0\n" : ""));
    if (order == "counters")
      return says(fmt::format("time s {0}\nprocessor ticks {0} {2}\ncard eth0 {1} 0 1000\n", now_s,
                              crossed_bytes_, processors_are_full ? 0 : now_s));
    if (order != "flush") return std::nullopt;
    if (argv.at(3) == "free")
      return says(fmt::format("{:.0f}", free_bytes), machine.primary ? 0 : 1);
    use_processor(processor_time.flush);
    cross_line(std::exchange(unflushed_bytes_, 0));
    return says("", copy_exit_code);
  }

  SteadyTime line_free_at_;
  SteadyTime processor_free_at_;
  double crossed_bytes_ = 0;
  double unflushed_bytes_ = 0;
  std::uint64_t file_bytes_ = 0;
  int clients_ = 0;
};

TEST(SimulatedHousehold, TimesEachKindUntilItsSecondCopy) {
  in_simulated_time(1, [] {
    Home home("household: {video: 100MB}\n");
    const RunReport report = home.with("household: {}");
    EXPECT_EQ(report.verdict, RunVerdict::pass) << render(report);
    EXPECT_LT(report.household.at(2).stored_ms.value(), 1000);
    EXPECT_NEAR(report.household.at(2).second_copy_ms.value(), 40'500, 500);
    home.line_bits_per_s = 5e6;
    EXPECT_THAT(home.verdicts_of_kinds(), ElementsAre(Verdict::pass, Verdict::pass, Verdict::fail));
  });
}

TEST(SimulatedHousehold, SendsEveryVideoThatIsAskedForUnlessOneFails) {
  in_simulated_time(1, [] {
    Home home("household: {video: 50MB}\n");
    EXPECT_EQ(home.with("household: {videos: 3}").household.at(2).copied, 3U);
    home.loses_bytes = 1;
    EXPECT_EQ(home.with("household: {videos: 3}").household.at(2).uploads, 1U);
  });
}

TEST(SimulatedHousehold, NeverPassesWithoutProof) {
  const std::vector<std::pair<void (*)(Home&), Verdict>> defects{
      {[](Home& home) { home.loses_bytes = 1; }, Verdict::fail},
      {[](Home& home) { home.copy_exit_code = 75; }, Verdict::fail},
      {[](Home& home) { home.clients_max = 0; }, Verdict::fail},
      {[](Home& home) { home.clients_max = 0, home.refusal_status = 429; }, Verdict::unknown},
      {[](Home& home) { home.copy_exit_code = 1; }, Verdict::unknown},
      {[](Home& home) { home.free_bytes = 150e3; }, Verdict::unknown}};
  for (const auto& defect : defects)
    in_simulated_time(1, [&defect] {
      Home home;
      defect.first(home);
      const RunReport report = home.with("household: {}");
      EXPECT_EQ(report.household.at(0).verdict, defect.second);
      EXPECT_EQ(report.verdict,
                defect.second == Verdict::fail ? RunVerdict::violated : RunVerdict::inconclusive);
    });
}

TEST(SimulatedCapacity, UploadsEndAtTheLineAndNotAtThePageCache) {
  in_simulated_time(1, [] {
    Home home;
    const RunReport report = home.with("capacity: {size: 500kB}");
    EXPECT_EQ(report.verdict, RunVerdict::pass) << render(report);
    EXPECT_THAT(report.capacity.at(0).amount().english(), HasSubstr("at least"));
    const CapacityResult& uploads = report.capacity.at(1);
    EXPECT_NEAR(uploads.bits_per_s().value(), 20e6, 2e6);
    EXPECT_TRUE(uploads.is_limited_by_line()) << uploads.reason();
    EXPECT_LE(home.most_unflushed_bytes, 50e6) << "20 s of the line";
  });
}

TEST(SimulatedCapacity, ItsOwnProbesFlushesAndConnectionsTakeLittleFromABusyProcessor) {
  in_simulated_time(1, [] {
    Home home;
    home.line_bits_per_s = 1e9;
    home.processor_time = {.upload = 400ms, .flush = 100ms, .new_connection = 50ms};
    const RunReport report = home.with("capacity: {size: 50kB}");
    const double undisturbed_bits_per_s = 8 * 50e3 / 0.4;
    // Any one of the three at its full rate brings this down to 0.84 or less.
    EXPECT_THAT(report.capacity.at(1).bits_per_s().value() / undisturbed_bits_per_s,
                testing::AllOf(testing::Gt(0.86), testing::Le(1)));
  });
}

TEST(SimulatedCapacity, AFullLineIsNamedBeforeTheProcessorsThatFeedIt) {
  in_simulated_time(1, [] {
    Home home;
    home.processors_are_full = true;
    const std::vector<ResourceUse> found =
        home.with("capacity: {size: 500kB}").capacity.at(1).ran_out();
    EXPECT_EQ(found.at(0).resource, "line");
    EXPECT_LT(found.at(0).share, found.at(1).share);
  });
}

TEST(SimulatedCapacity, EndsAtTheFirstFailureAndBlamesNoIdleNode) {
  in_simulated_time(1, [] {
    Home home;
    home.clients_max = 3;
    const CapacityResult downloads = home.with("capacity: {size: 10kB}").capacity.at(0);
    EXPECT_THAT(pluck(downloads.steps, &CapacityStep::clients), ElementsAre(1, 2, 4));
    EXPECT_THAT(downloads.reason().english(), HasSubstr("(HTTP 503). No node's counter"));
    home.clients_max = 0;
    EXPECT_EQ(home.with("capacity: {}").verdict, RunVerdict::violated);
  });
}

TEST(SimulatedCapacity, AKeptConnectionThatIsClosedIsNoFailureUnlessANewOneIsClosedToo) {
  in_simulated_time(1, [] {
    Home home;
    const auto ends = [&home] {
      return pluck(home.with("capacity: {size: 10kB, clients_max: 4}").capacity,
                   &CapacityResult::end);
    };
    home.closes_connection = [&home](const Write& request) {
      return request.connection == 1 && home.requests % 5 == 0;
    };
    EXPECT_THAT(ends(), ElementsAre("kept-up", "kept-up"));
    home.closes_connection = [](const Write&) { return true; };
    EXPECT_THAT(ends(), ElementsAre("failed", "failed"));
  });
}

TEST(SimulatedCapacity, AfterAFailoverThePageOfLimitsNamesTheLine) {
  in_simulated_time(1, [] {
    Home home;
    const Scenario ramp = home.scenario("capacity-mirror-attended");
    const RunReport report = home.run(ramp).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass) << render(report);
    EXPECT_TRUE(home.model.prod.primary);
    ASSERT_TRUE(write_reports(home.last_run, report, {}, Language::english));
    const LimitsReport page =
        survey_limits(home.cluster, {ramp}, home.request(), {}).value().report;
    EXPECT_THAT(render(page, {Format::markdown}),
                testing::ContainsRegex("downloads on mirror: (19|20)[^\n]*the link of mirror"));
  });
}

TEST(SimulatedCapacity, NothingIsSentAfterAStop) {
  in_simulated_time(1, [] {
    Home home;
    int sent = 0;
    home.at("baseline", 40s, [&] {
      home.stop();
      pass(100ms);  // for what is on its way
      sent = home.requests;
    });
    EXPECT_EQ(home.with("capacity: {size: 10kB}").verdict, RunVerdict::inconclusive);
    EXPECT_GT(sent, 0);
    EXPECT_EQ(home.requests, sent);
  });
}

TEST(SimulatedLimits, MeasureFindsTheRoomForEachKindAndGoesOnAfterAStop) {
  in_simulated_time(1, [] {
    Home home;
    const std::vector searches{home.scenario("threshold-data-space-prod"),
                               home.scenario("threshold-data-space-prod-photos")};
    auto request = home.request<LimitsRequest>();
    request.consent.yes = true;
    int trials = 0;
    home.world.on_order = [&](const Machine&, const std::string& order) {
      if (order == "apply fill" && ++trials == 3) home.stop();
    };
    for (const bool finishes : {false, true}) {
      home.as_harness([&] {
        EXPECT_EQ(measure_limits(home.cluster, searches, request, home.stop_source.get_token()) ==
                      ExitCode::pass,
                  finishes);
      });
      home.stop_source = {};
    }
    const auto is_suite = [](const auto& entry) {
      return entry.path().string().ends_with("-suite");
    };
    EXPECT_EQ(std::ranges::count_if(std::filesystem::directory_iterator(home.runs), is_suite), 2);
    const LimitsSurvey survey = survey_limits(home.cluster, searches, request, {}).value();
    EXPECT_TRUE(survey.missing.empty());
    const Limit* volume = find_by(survey.report.limits, &Limit::resource, Resource::data_volume);
    ASSERT_EQ(volume->kinds.size(), 2U);
    for (const KindLimit& one : volume->kinds)
      EXPECT_NEAR(one.limit / static_cast<double>(one.file_bytes), 1.13, 0.13);
    EXPECT_EQ(volume->limit, volume->kinds.back().limit);
  });
}

TEST(SimulatedLimits, ASearchPausesWhenTheWindowClosesAndEndsInLaterOnes) {
  in_simulated_time(1, [] {
    Home home("guards: {windows: [\"02:55-03:10\"]}\n");
    const std::vector searches{home.scenario("threshold-data-space-prod")};
    auto request = home.request<LimitsRequest>();
    request.consent.yes = request.output.json = true;
    std::vector<ExitCode> ends;
    testing::internal::CaptureStdout();
    while (ends.size() < 5 && !contains(ends, ExitCode::pass)) {
      const Deadline next_night = Deadline::after(24h);
      home.as_harness(
          [&] { ends.push_back(measure_limits(home.cluster, searches, request, {}).value()); });
      pass(next_night.remaining());
    }
    EXPECT_EQ(testing::internal::GetCapturedStdout(), "") << "with --json only the page goes there";
    EXPECT_EQ(ends.front(), ExitCode::inconclusive);
    EXPECT_EQ(ends.back(), ExitCode::pass);
  });
}

}  // namespace
}  // namespace ernstfall::sim::user_load_test
