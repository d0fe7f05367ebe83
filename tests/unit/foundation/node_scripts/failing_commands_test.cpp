// failing_commands_test: each call of a program by a node's script fails in turn, and then succeeds
// without a word. The script must not report a success, unless harmless.tsv says why it may.
// ERNSTFALL_COURSE='disk.*' tries only the courses with such a title.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <iostream>
#include <set>
#include <thread>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/text.h"
#include "tests/unit/foundation/node_scripts/courses.h"

namespace ernstfall::node_scripts {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// Later rounds of a loop come to the same place of the script.
constexpr int kSameCallMax = 8;

std::size_t count_doubts(const std::string& out) {
  return static_cast<std::size_t>(std::ranges::count_if(split(out, '\n'), [](const auto& line) {
    return starts_with_any(line, {"!! ", "problem "});
  }));
}

// A script admits a failure by its status, by an unknown section or a problem, or by not ending.
bool admits_failure(const ProcessResult& spoiled, const ProcessResult& sound) {
  const bool has_lost_end = sound.out.ends_with("== end\n") && !spoiled.out.ends_with("== end\n");
  return !spoiled.ok() || count_doubts(spoiled.out) > count_doubts(sound.out) || has_lost_end;
}

std::string on_one_line(const std::string& text) {
  return join(words_of(replace_all(text, "\n", " ")), " ");
}

class Sweep {
 public:
  void follow(const Course& course) {
    MadeUpNode node(course.states);
    for (const Step& step : course.steps) {
      const MadeUpNode::Taken sound = node.take(step);
      ASSERT_TRUE(sound.result.ok()) << course.title << ": " << step.name
                                     << " fails although nothing is spoiled: " << sound.result.err;
      for (const Call& call : sound.calls) {
        if (call.nth > kSameCallMax) continue;
        spoil(node, step, sound.result, call, Spoil::fails);
        if (call.has_answered) spoil(node, step, sound.result, call, Spoil::silent);
      }
    }
  }

  void add(const Sweep& other) {
    hidden.insert(other.hidden.begin(), other.hidden.end());
    used_.insert(other.used_.begin(), other.used_.end());
    failed += other.failed;
    silenced += other.silenced;
    excused += other.excused;
  }

  Argv unused_excuses() const {
    Argv unused;
    for (const Argv& row : harmless_)
      if (!used_.contains(row)) unused.push_back(join(row, " "));
    return unused;
  }

  std::set<std::string> hidden;  // "fails fill undo: rm -f ..."
  std::size_t failed = 0;
  std::size_t silenced = 0;
  std::size_t excused = 0;

 private:
  void spoil(MadeUpNode& node, const Step& step, const ProcessResult& sound, const Call& call,
             Spoil how) {
    const std::string line = on_one_line(node.outside(call.line));
    const std::string way = how == Spoil::fails ? "fails" : "silent";
    const std::string place = fmt::format("{} {} {}: {}", way, step.script, step.name, line);
    if (!tried_.emplace(place, call.nth).second) return;
    const auto excuse = std::ranges::find_if(harmless_, [&](const Argv& row) {
      return matches_any(row.at(0), way) && matches_any(row.at(1), step.script) &&
             matches_any(row.at(2), step.name) && matches_any(row.at(3), line);
    });
    ++(how == Spoil::fails ? failed : silenced);
    // Once an excuse has been needed, the outcome of its other calls changes nothing.
    if (excuse != harmless_.end()) ++excused;
    if (excuse != harmless_.end() && used_.contains(*excuse)) return;
    const std::optional<ProcessResult> spoiled = node.retake(call, how);
    if (!spoiled) {
      ADD_FAILURE() << "the second time it was not reached: " << place;
    } else if (admits_failure(*spoiled, sound)) {
      return;
    } else if (excuse == harmless_.end()) {
      hidden.insert(place);
    } else {
      used_.insert(*excuse);
    }
  }

  static bool matches_any(const std::string& patterns, const std::string& text) {
    return std::ranges::any_of(split(patterns, '|'), [&text](const std::string& pattern) {
      return matches_glob(pattern, text);
    });
  }

  std::vector<Argv> harmless_ = rows_of("harmless.tsv");
  std::set<Argv> used_;
  std::set<std::pair<std::string, int>> tried_;
};

// Each script has a sweep of its own, so that what is tried does not depend on the threads' pace.
Sweep sweep_each_script(const std::vector<Course>& courses) {
  Argv scripts;
  for (const Course& course : courses) add_once(scripts, course.steps.front().script);
  std::vector<Sweep> sweeps(scripts.size());
  std::atomic<std::size_t> next = 0;
  const std::vector<int> processors(std::max(1U, std::thread::hardware_concurrency()));
  in_parallel(processors, [&](int /*processor*/) {
    for (std::size_t at = next++; at < scripts.size(); at = next++)
      for (const Course& course : courses)
        if (course.steps.front().script == scripts[at]) sweeps[at].follow(course);
  });
  Sweep all;
  for (const Sweep& sweep : sweeps) all.add(sweep);
  return all;
}

TEST(FailingCommands, NoScriptReportsASuccessThatItHasNotSeen) {
  const char* const only = std::getenv("ERNSTFALL_COURSE");  // NOLINT(concurrency-mt-unsafe)
  std::vector<Course> courses = all_courses();
  std::erase_if(courses, [only](const Course& course) {
    return course.steps.empty() || (only != nullptr && !matches_glob(only, course.title));
  });
  const Sweep sweep = sweep_each_script(courses);
  std::cout << fmt::format("{} calls fail and {} are silent; {} are excused; {} places hide it\n",
                           sweep.failed, sweep.silenced, sweep.excused, sweep.hidden.size());
  EXPECT_GT(sweep.failed, 0U);
  EXPECT_TRUE(sweep.hidden.empty()) << join(Argv(sweep.hidden.begin(), sweep.hidden.end()), "\n");
  if (only != nullptr) return;
  EXPECT_THAT(sweep.unused_excuses(), IsEmpty());
}

struct Plant {
  const char* title;
  const char* sound;
  const char* planted;
  const char* found;
};
void PrintTo(const Plant& plant, std::ostream* out) {
  *out << plant.planted;
}

class PlantedOrTrue : public ::testing::TestWithParam<Plant> {};

TEST_P(PlantedOrTrue, IsFound) {
  const std::vector<Course> courses = all_courses();
  Course course = *find_by(courses, &Course::title, GetParam().title);
  for (Step& step : course.steps)
    step.text = replace_all(step.text, GetParam().sound, GetParam().planted);
  Sweep sweep;
  sweep.follow(course);
  EXPECT_THAT(sweep.hidden, ElementsAre(HasSubstr(GetParam().found)));
}

INSTANTIATE_TEST_SUITE_P(
    In, PlantedOrTrue,
    ::testing::Values(
        Plant{"drbd.disconnect", R"(|| no "drbdadm adjust $res failed")", "|| true",
              "undo: drbdadm adjust"},
        Plant{"drbd.disconnect", R"(must ss -Htn state established "( sport = :$port)",
              R"(ss -Htn state established || true; : "( sport = :$port)", "confirm: ss -Htn"},
        Plant{"execution/load/flush.sh -", R"(sync -f "$2" || exit 1)",
              R"([ "$1" = copy ] || command sync -f "$2" || true)", "flush: sync -f"}));

// Each script begins with a comment that names it.
TEST(FailingCommands, EveryScriptIsTriedOrNamedAsUntried) {
  std::string tried;
  for (const Course& course : all_courses())
    for (const Step& step : course.steps) tried += step.text;
  Argv untried;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("harness")) {
    if (entry.path().extension() != ".sh") continue;
    const Argv lines = split(read_file(entry.path()).value(), '\n');
    const std::string title = "# " + entry.path().stem().string();
    const auto line =
        std::ranges::find_if(lines, [&](auto& one) { return one.starts_with(title); });
    if (line == lines.end() || tried.find(*line) == std::string::npos)
      untried.push_back(entry.path().lexically_relative("harness"));
  }
  EXPECT_THAT(untried, ::testing::UnorderedElementsAreArray(pluck(
                           rows_of("untried.tsv"), [](const Argv& row) { return row.front(); })));
}

}  // namespace
}  // namespace ernstfall::node_scripts
