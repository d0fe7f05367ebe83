// runs_program_test: commands about runs that were made: suites, reports, comparisons, assessments.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/process/process.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::kGoodCluster;
using program_testing::Program;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::SizeIs;

TEST_F(Program, AssessNeedsRunsOrAClusterAndALanguageThatThereIs) {
  for (const Argv& arguments :
       {Argv{"assess"}, Argv{"assess", "/nonexistent"}, Argv{"assess", ".", "--lang", "fr"},
        Argv{"assess", ".", "--target", "60"}, Argv{"assess", ".", "--dry-run"},
        Argv{"assess", ".", "--scenario", "all"}})
    EXPECT_EQ(run(arguments).exit_code, 64) << shell_quote(arguments);
}

TEST_F(Program, CompareNeverTakesWhatItCannotReadForAPass) {
  write("base/run/meta.json", R"({"scenario": "kill-prod"})");
  write("candidate/run/meta.json", R"({"scenario": "kill-prod"})");
  const std::string base = (elsewhere_.path() / "base").string();
  const std::string candidate = (elsewhere_.path() / "candidate").string();
  const ProcessResult result = run({"compare", base, candidate, "--json"});
  EXPECT_EQ(result.exit_code, 2) << result.err;
  const Json json = Json::parse(result.out);
  EXPECT_EQ(json["outcome"], "unknown");
  EXPECT_EQ(json["scenarios"][0]["scenario"], "kill-prod");
  EXPECT_THAT(json["scenarios"][0]["candidate_left_out"], SizeIs(1));
  EXPECT_EQ(run({"compare", base, candidate}).exit_code, 2);
  EXPECT_EQ(run({"compare", "--base", base, "--candidate", candidate}).exit_code, 2);
  EXPECT_EQ(run({"compare", base}).exit_code, 64);
  EXPECT_EQ(run({"compare", base, base}).exit_code, 64);
  // The same by another path, and as a copy.
  fs::create_directory_symlink(base, elsewhere_.path() / "link");
  EXPECT_EQ(run({"compare", base, (elsewhere_.path() / "link").string()}).exit_code, 64);
  const char* meta = R"({"scenario": "kill-prod", "cluster": "lab", "started": "2026-11-23"})";
  write("first/run/meta.json", meta);
  write("copy/run-2/meta.json", meta);
  const ProcessResult copy = run(
      {"compare", (elsewhere_.path() / "first").string(), (elsewhere_.path() / "copy").string()});
  EXPECT_EQ(copy.exit_code, 64);
  EXPECT_THAT(copy.err, HasSubstr("this run is on both sides"));
  EXPECT_EQ(run({"compare", base, "no-such-folder"}).exit_code, 64);
  EXPECT_EQ(run({"compare", base, candidate, "--tolerance", "10"}).exit_code, 64);
  // Planted: taken for a very large number, it would accept every loss.
  EXPECT_EQ(run({"compare", base, candidate, "--lost-tolerance", "-1"}).exit_code, 64);
  EXPECT_EQ(run({"compare", base, candidate, "--tolerance", "10%", "--rule-out", "5%"}).exit_code,
            64);
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(Program, SuitesAreRefusedWithAReasonWhenTheyCannotBe) {
  const std::string calm = write("calm.yaml", "title: t\nfaults: []\nprobes: []\n").string();
  const std::string search =
      write("search.yaml",
            "title: t\nfaults:\n  - {fault: net.delay, on: prod, hold: 1s}\nprobes: []\n"
            "threshold: {vary: delay, from: 10ms, to: 1s, resolution: 100ms}\n")
          .string();
  const std::string cluster = kGoodCluster.string();
  const auto refused = [this](const Argv& arguments, const std::string& why) {
    const ProcessResult result = run(arguments);
    EXPECT_EQ(result.exit_code, 64) << result.err;
    EXPECT_THAT(result.err, HasSubstr(why));
  };
  refused({"run", calm, "--cluster", cluster, "--repeat", "20..5"}, "--repeat \"20..5\"");
  refused({"run", search, "--cluster", cluster, "--repeat", "5"}, "a repeat of its own");
  refused({"run"}, "which scenario?");
  refused({"run", "--resume", elsewhere_.path().string()}, "not the folder of a suite");
  refused({"run", calm, "--resume", elsewhere_.path().string()}, "from the suite's own folder");
  EXPECT_EQ(run({"validate", search}).exit_code, 0);
  EXPECT_THAT(created(), IsEmpty());
}

// Reached without a network, and no lab that has to be up.
constexpr const char* kLocalCluster = R"(cluster: two
nodes:
  prod: {address: 192.0.2.11, roles: [drbd-primary, service], ssh: {transport: local}}
  mirror: {address: 192.0.2.12, roles: [drbd-secondary], ssh: {transport: local}}
  dash: {address: 192.0.2.14, ssh: {transport: local}}
drbd: {resource: r0, nodes: [prod, mirror]}
)";

// What a fresh start refuses, the same folder refuses as well.
TEST_F(Program, ResumeChecksTheScenarioAsAStartDoes) {
  const auto resumed = [this](const std::string& scenario) {
    const fs::path log = write(
        "s/suite.jsonl",
        R"({"kind":"suite-begin","suite":"repeat","scenario":"calm","cluster":"two","seed":3})"
        "\n");
    write("s/scenario.yaml", "title: t\nrepeat: 2\n" + scenario);
    write("s/cluster.yaml", kLocalCluster);
    return run({"run", "--resume", log.parent_path().string(), "--yes"});
  };
  for (const auto& [scenario, why] :
       {std::pair{"faults: [{fault: net.delay, on: nobody, hold: 1s}]\nprobes: []\n", "nobody"},
        {"faults: [{fault: net.delay, on: prod, hold: 1s, with: {delay: 20s, from: mirror}}]\n"
         "probes: []\n",
         "delay is 20s"},
        {"faults: []\nprobes: [{probe: drbd.state, on: dash}]\n", "dash"},
        {"faults: []\nprobes: []\nload: [{load: canary.block, with: {path: srv/cloud}}]\n",
         "is no mount point"}}) {
    const ProcessResult result = resumed(scenario);
    EXPECT_EQ(result.exit_code, 64) << scenario << result.err;
    EXPECT_THAT(result.err, HasSubstr(why));
  }
}

TEST_F(Program, AssessRefusesALoadThatCannotBe) {
  const fs::path file = write("scenarios/s.yaml",
                              "title: t\nfaults: []\nprobes: []\n"
                              "load: [{load: canary.block, with: {path: srv/cloud}}]\n");
  const ProcessResult result = run({"assess", "--cluster", write("c.yaml", kLocalCluster).string(),
                                    "--scenarios", file.parent_path().string(), "--dry-run"});
  EXPECT_EQ(result.exit_code, 64) << result.out;
  EXPECT_THAT(result.err, HasSubstr("is no mount point"));
}

TEST_F(Program, ReportMakesTheFilesOfASuiteAgain) {
  const fs::path log =
      write("s/suite.jsonl",
            R"({"kind":"suite-begin","suite":"repeat","scenario":"calm","cluster":"c","seed":3})"
            "\n"
            R"({"kind":"run-begin","number":1})"
            "\n"
            R"({"kind":"run-end","number":1,"outcome":"unclear","why":"mirror: not UpToDate"})"
            "\n");
  write("s/scenario.yaml", "title: t\nrepeat: 2\nfaults: []\nprobes: []\n");
  const ProcessResult result = run({"report", log.parent_path().string()});
  EXPECT_EQ(result.exit_code, 0) << result.err;
  EXPECT_THAT(result.out, AllOf(HasSubstr("INCONCLUSIVE"), HasSubstr("mirror: not UpToDate")));
  for (const char* name : {"suite.json", "suite.md", "suite.html"})
    EXPECT_TRUE(fs::exists(log.parent_path() / name)) << name;
  EXPECT_EQ(run({"recheck", log.parent_path().string()}).exit_code, 64);
  EXPECT_EQ(run({"report", log.parent_path().string(), "--format", "junit"}).exit_code, 64);
  const ProcessResult german = run({"report", log.parent_path().string(), "--lang", "de"});
  EXPECT_EQ(german.exit_code, 0) << german.err;
  EXPECT_THAT(german.out, AllOf(HasSubstr("OHNE AUSSAGE"), HasSubstr("mirror: not UpToDate"),
                                HasSubstr("Bericht: ")));
  const auto page = read_file(log.parent_path() / "suite.html");
  ASSERT_TRUE(page);
  EXPECT_THAT(*page, HasSubstr("<html lang=\"de\">"));
  for (const char* command : {"report", "run"})
    EXPECT_THAT(run({command, log.parent_path().string(), "--lang", "fr"}).err,
                HasSubstr("expected en or de"))
        << command;
}

// Runs that cannot be read are named, and no error.
TEST_F(Program, ReportOfSeveralRunsIsAnOverview) {
  const fs::path meta = write("n/a/meta.json", R"({"scenario":"calm","cluster":"c"})");
  write("n/b/journal.jsonl", "");
  const fs::path runs = meta.parent_path().parent_path();
  const ProcessResult result = run({"report", runs.string()});
  EXPECT_EQ(result.exit_code, 0) << result.err;
  EXPECT_THAT(result.out, AllOf(HasSubstr("Status of c"), HasSubstr("has no result yet"),
                                HasSubstr("a: not readable"), HasSubstr("b: not readable")));
  for (const char* name : {"overview.html", "overview.md", "overview.json"})
    EXPECT_TRUE(fs::exists(runs / name)) << name;
  const ProcessResult json = run({"report", runs.string(), "--format", "json", "--lang", "de"});
  EXPECT_EQ(Json::parse(json.out).at("schema_version"), 1) << json.err;
  EXPECT_THAT(created(), IsEmpty());
  const std::string a = (runs / "a").string();
  const ProcessResult german =
      run({"report", a, (runs / "b").string(), "--lang", "de", "--output", "out"});
  EXPECT_EQ(german.exit_code, 0) << german.err;
  EXPECT_THAT(german.out, HasSubstr("Läufe, die nicht zählen"));
  EXPECT_TRUE(fs::exists(folder_.path() / "out" / "overview.html"));
  for (const Argv& wrong :
       {Argv{"report", runs.string(), "--format", "junit"}, Argv{"report", runs.string(), a},
        Argv{"report", runs.string(), "--lang", "fr"}, Argv{"report", a, "--lang", "fr"},
        Argv{"report", a, "--output", "out"}})
    EXPECT_EQ(run(wrong).exit_code, 64) << wrong.back();
}

}  // namespace
}  // namespace ernstfall
