// claims_test: every sentence of a run's first screen is true of its history; see tests/claims.
// ERNSTFALL_HISTORIES=17 or 1000-5000 tries other seeds, and ERNSTFALL_RUNS a folder of real runs.
#include <gmock/gmock.h>

#include <regex>

#include "harness/analysis/table/load.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/process/process.h"
#include "reports/render.h"
#include "tests/claims/claim.h"
#include "tests/claims/generate.h"
#include "tests/claims/screen.h"
#include "tests/claims/verdicts.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::claims {
namespace {

namespace fs = std::filesystem;
using ::testing::IsEmpty;

TEST(Claims, HoldForGeneratedHistories) {
  const char* const wanted = std::getenv("ERNSTFALL_HISTORIES");
  const Argv range = split(wanted != nullptr ? wanted : "1-300", '-');
  std::set<std::string> sentences;
  std::set<std::size_t> outages;
  int failures = 0;
  for (auto seed = std::stoull(range.front()); seed <= std::stoull(range.back()); ++seed) {
    const mocks::SyntheticRun run = generate_run(seed);
    const RunReport report =
        assemble({run.history, run.cluster, run.scenario, seed, false, {}, {}});
    ScreenReview review = review_first_screen(report, run.history, run.scenario);
    for (std::string& problem : review_verdicts(report, run.history, run.scenario))
      review.problems.push_back(std::move(problem));
    EXPECT_THAT(review.problems, IsEmpty())
        << render(report, {.one_screen = true}) << "to repeat it: ERNSTFALL_HISTORIES=" << seed;
    if (!review.problems.empty() && ++failures == (wanted != nullptr ? 25 : 1)) return;
    sentences.merge(review.sentences);
    outages.insert(review.outages);
  }
  if (wanted != nullptr) return;
  // Histories in which little happens would pass too.
  EXPECT_THAT(outages, ::testing::IsSupersetOf({0U, 1U, 2U, 3U, 4U}));
  EXPECT_THAT(sentences,
              ::testing::IsSupersetOf({"run_means_pass", "run_has_no_means", "run_relapsed",
                                       "run_uploads_slow", "card_until_repair", "followed_resync",
                                       "followed_failback", "followed_own_load",
                                       "card_of_unreadable", "run_class_ha", "check_record_ends"}));
}

// The number of runs below `folder` that have a fault, and are no rehearsals.
std::size_t review_runs_in(const fs::path& folder) {
  std::size_t runs = 0;
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(folder)) {
    if (!fs::is_directory(entry.path() / "history") || entry.is_symlink()) continue;
    const auto run = load_run(entry.path(), catalogue());
    EXPECT_TRUE(run) << entry.path();
    if (!run || run->report.is_rehearsal() || run->scenario.has_user_load()) continue;
    EXPECT_THAT(review_first_screen(run->report, run->history, run->scenario).problems, IsEmpty())
        << entry.path() << "\n"
        << render(run->report, {.one_screen = true});
    ++runs;
  }
  return runs;
}

TEST(Claims, HoldForStoredRunsOfRealPrograms) {
  if (const char* const own = std::getenv("ERNSTFALL_RUNS")) {
    EXPECT_GT(review_runs_in(own), 0U);
    return;
  }
  const testing_support::TempFolder folder;
  for (const char* archive : {"four-faults/runs", "four-faults/booting-nodes",
                              "four-faults/stranded-pod", "four-faults/missed-overlap", "k3d/runs",
                              "stock-k3s/drain-on-real-k3s", "stock-k3s/runs"}) {
    ProcessSpec tar;
    tar.argv = {"tar", "-xJf", fmt::format("tests/golden/{}.tar.xz", archive), "-C", folder.path()};
    ASSERT_TRUE(run_process_ok(tar, Deadline::after(std::chrono::seconds(60)), {}));
  }
  EXPECT_GE(review_runs_in(folder.path()), 10U);
}

// The generated histories cannot reach every sentence, so the code that writes them is read too.
TEST(Claims, EverySentenceOfAFirstScreenHasACondition) {
  const std::regex sentence(R"([^!=] Msg::(\w+)|[({]Msg::(\w+))");
  for (const char* file :
       {"reports/pages/run_headline.cpp", "reports/pages/outages.cpp",
        "reports/pages/run_cards.cpp", "reports/pages/run_explanation.cpp",
        "harness/analysis/run/outage_story.cpp", "harness/analysis/run/explain.cpp",
        "harness/analysis/run/path/cause.cpp", "harness/analysis/verdict/survives.cpp"}) {
    const std::string code = read_file(file).value();
    for (std::sregex_iterator it(code.begin(), code.end(), sentence), end; it != end; ++it) {
      const std::string name = it->str(1) + it->str(2);
      // Advice and headings state no facts, and the method's limits stand at the end of the report.
      // The rates and the scenario's own expectation are not on the first screen.
      EXPECT_TRUE(conditions().find(name) != nullptr ||
                  starts_with_any(name, {"next_", "run_against_", "run_more", "heading_", "col_",
                                         "limit_", "run_rates", "expected_by"}))
          << file << ": add a condition for " << name << " in tests/claims";
    }
  }
}

TEST(Claims, EveryConditionHasItsSentence) {
  for (const auto& [name, condition] : conditions().all())
    EXPECT_TRUE(contains(all_messages(), &MessageEntry::name, name)) << name;
}

}  // namespace
}  // namespace ernstfall::claims
