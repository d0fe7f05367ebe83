// releases_test: what was written for an earlier release, and what it stored, works unchanged.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/json.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::Program;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Releases : public Program, public ::testing::WithParamInterface<const char*> {
 protected:
  void SetUp() override { unpack(std::string("tests/golden/releases/") + GetParam() + ".tar.xz"); }
  std::string at(const std::string& path) const { return (elsewhere_.path() / path).string(); }
  std::vector<std::string> files(const std::string& folder, const std::string& parent) const {
    std::vector<std::string> found;
    for (const auto& entry : fs::recursive_directory_iterator(elsewhere_.path() / folder))
      if (entry.path().extension() == ".yaml" && entry.path().parent_path().filename() == parent)
        found.push_back(entry.path().string());
    return found;
  }
  // Of one night whose run folders are gone.
  Json remembered_scenarios(const std::string& cluster) {
    const ProcessResult result = run({"trend", at("runs"), "--name", cluster, "--json"});
    EXPECT_EQ(result.exit_code, 0) << result.err;
    const Json trend = Json::parse(result.out);
    EXPECT_EQ(trend["nights"].size(), 1U);
    return trend["scenarios"];
  }
  Json remembered_proof(const std::string& name) {
    for (const Json& scenario : remembered_scenarios("home"))
      if (scenario["scenario"] == name) return scenario["proof"];
    return {};
  }
  std::vector<fs::path> run_folders() const {
    std::vector<fs::path> found;
    for (const auto& entry : fs::directory_iterator(elsewhere_.path() / "runs"))
      if (fs::exists(entry.path() / "result.json")) found.push_back(entry.path());
    return found;
  }
};

TEST_P(Releases, EveryFileIsValidAndEveryFaultCanBePlanned) {
  // The later runs are of a pod, which the scenarios for units do not fit.
  const std::string cluster = at("runs/kill-prod/cluster.yaml");
  const auto expect_valid = [&](Argv arguments, std::size_t at_least) {
    EXPECT_GE(arguments.size(), at_least);
    if (fs::exists(cluster)) arguments.insert(arguments.begin(), {"--cluster", cluster});
    arguments.insert(arguments.begin(), "validate");
    const ProcessResult result = run(arguments);
    EXPECT_EQ(result.exit_code, 0) << result.err;
    for (const std::string& line : split(result.out, '\n'))
      EXPECT_TRUE(line.empty() || line.starts_with("  ") ||
                  line.find(": a valid ") != std::string::npos)
          << line;
  };
  expect_valid(files("scenarios", "scenarios"), 40);
  expect_valid(files("lab/topologies", "scenarios"), 14);
  expect_valid(files("lab/topologies", "topologies"), 2);
  expect_valid(files("tests", "topologies"), 1);
  expect_valid(files("tests", "good"), 1);
}

// What a program that reads results may look for.
void expect_fields(const Json& stored, const Json& now, const std::string& where) {
  if (stored.is_object())
    for (const auto& [key, value] : stored.items()) {
      ASSERT_TRUE(now.is_object() && now.contains(key)) << where << key;
      expect_fields(value, now[key], where + key + ".");
    }
  if (stored.is_array() && !stored.empty() && now.is_array() && !now.empty())
    expect_fields(stored.front(), now.front(), where);
}

std::map<std::string, Json> verdicts(const Json& result) {
  std::map<std::string, Json> found;
  for (const Json& check : result["checks"]) found[check["name"]] = check["verdict"];
  return found;
}

void expect_same_rto(const Json& stored, const Json& now) {
  for (const char* key : {"allowed_ms", "outage_observed", "outages", "recovered_by",
                          "redundancy_restored_ms", "redundancy_lower_ms"})
    EXPECT_EQ(stored[key], now[key]) << key;
  // Of two probes that saw the same outage another one may be believed; both bound the same time.
  if (stored["probe"] == now["probe"]) {
    EXPECT_EQ(stored["lower_ms"], now["lower_ms"]);
    EXPECT_EQ(stored["upper_ms"], now["upper_ms"]);
  } else {
    EXPECT_LT(stored["lower_ms"], now["upper_ms"]);
    EXPECT_LT(now["lower_ms"], stored["upper_ms"]);
  }
}

TEST_P(Releases, EveryRunFolderOpensWithTheSameResult) {
  EXPECT_EQ(run_folders().size(), GetParam() == std::string_view("90ee11b") ? 3U : 2U);
  for (const fs::path& folder : run_folders()) {
    SCOPED_TRACE(folder.filename());
    const auto text = read_file(folder / "result.json", 1U << 20U);
    ASSERT_TRUE(text);
    const Json stored = Json::parse(*text);
    const ProcessResult result = run({"recheck", folder.string(), "--json"});
    EXPECT_EQ(result.exit_code, stored["verdict"] == "violated" ? 1 : 0) << result.err;
    const Json now = Json::parse(result.out)["result"];
    expect_fields(stored, now, "");
    for (const char* key : {"verdict", "class", "run_id", "started", "duration_s", "blocks"})
      EXPECT_EQ(stored[key], now[key]) << key;
    for (const auto& [key, value] : stored["rpo"].items()) EXPECT_EQ(value, now["rpo"][key]) << key;
    std::map<std::string, Json> known = verdicts(now);
    // Earlier releases counted broken files as a part of `rpo`.
    if (!verdicts(stored).contains("broken-files")) known.erase("broken-files");
    EXPECT_EQ(verdicts(stored), known);
    if (stored["rto"].contains("ended_by_test_ms")) {
      EXPECT_EQ(stored["rto"]["ended_by_test_ms"], now["rto"]["ended_by_test_ms"]);
    } else if (stored["rto"]["recovered_by"] == "undo") {
      EXPECT_THAT(result.out, AllOf(HasSubstr("rto.ended_by_test_ms: stored null"),
                                    HasSubstr("rpo.is_lower_bound: stored null")));
    }
    expect_same_rto(stored["rto"], now["rto"]);
  }
}

INSTANTIATE_TEST_SUITE_P(Of, Releases,
                         ::testing::Values("2dfb1ce", "16dba31", "5b6f270", "c6b5179", "3aa5d2a",
                                           "90ee11b"),
                         [](const auto& one) { return std::string(one.param); });

class SecondRelease : public Releases {};
TEST_P(SecondRelease, ItsNightAndItsRunsReadWell) {
  EXPECT_THAT(run({"report", at("runs/20261224T161320Z-night")}).out, HasSubstr("block-drbd"));
  EXPECT_THAT(run({"report", at("lab")}).err, HasSubstr("expected the folder of a run"));
  EXPECT_THAT(run({"report", at("runs/kill-prod"), "--format", "md"}).out,
              HasSubstr("1.9 s waiting for promotion"))
      << "as the peer saw it: prod itself was heard only after the mount";
}

TEST_P(SecondRelease, ItsMemoryStillOpens) {
  Json proof = remembered_proof("kill-atlas");
  EXPECT_EQ(proof["lost"], 54);
  EXPECT_EQ(proof["outage_ms"]["lower"], 50343.918486);
}
INSTANTIATE_TEST_SUITE_P(Of, SecondRelease, ::testing::Values("16dba31"));

class ThirdRelease : public Releases {};
TEST_P(ThirdRelease, ItsMemoryStillOpens) {
  EXPECT_EQ(remembered_scenarios("homelab")[0]["proof"]["outage_ms"]["upper"], 340.037642);
}
INSTANTIATE_TEST_SUITE_P(Of, ThirdRelease, ::testing::Values("5b6f270"));

class Release120 : public Releases {};
TEST_P(Release120, ItsMemoryStillOpens) {
  EXPECT_EQ(remembered_scenarios("homelab")[0]["proof"]["outage_ms"]["upper"], 458.402024);
}
INSTANTIATE_TEST_SUITE_P(Of, Release120, ::testing::Values("c6b5179"));

class Release130 : public Releases {};
TEST_P(Release130, ItsNightKeepsItsFindings) {
  EXPECT_THAT(run({"report", at("runs/20270102T184106Z-night")}).out,
              AllOf(HasSubstr("GOOD"), HasSubstr("drbd.unfenced")));
}

TEST_P(Release130, ItsMemoryStillOpens) {
  for (const fs::path& folder : run_folders()) fs::remove_all(folder);
  const Json scenarios = remembered_scenarios("home");
  ASSERT_FALSE(scenarios.empty());
  EXPECT_EQ(scenarios.back()["proof"]["rehearsal"]["mounted_ms"], 302.285267);
}
INSTANTIATE_TEST_SUITE_P(Of, Release130, ::testing::Values("3aa5d2a"));

class Release140 : public Releases {};
TEST_P(Release140, ItsRunKeepsBothOutages) {
  const std::string folder = at("runs/20270104T185437Z-kill-prod-attended");
  const Json stored = Json::parse(read_file(folder + "/result.json").value())["outages"];
  const Json now = Json::parse(run({"recheck", folder, "--json"}).out)["result"]["outages"];
  ASSERT_EQ(now.size(), 2U);
  for (std::size_t i = 0; i < now.size(); ++i)
    for (const char* key : {"followed", "lower_ms", "upper_ms", "recovered_by"})
      EXPECT_EQ(stored.at(i).at(key), now[i].at(key)) << key;
}

TEST_P(Release140, ItsMemoryKeepsWhatWasSurvived) {
  for (const fs::path& folder : run_folders()) fs::remove_all(folder);
  Json proof = remembered_proof("kill-service");
  EXPECT_EQ(proof["survived"], true);
  EXPECT_EQ(proof["all_outages_ms"]["upper"], 1372.607662);
}
INSTANTIATE_TEST_SUITE_P(Of, Release140, ::testing::Values("90ee11b"));

// 2dfb1ce asked a node past the ingress with a parameter of http.get.
TEST_F(Program, TheOlderWordsForAPageAtANodeAreUnderstood) {
  const std::string cluster =
      write("home.yaml",
            "cluster: home\nnodes:\n  prod: {address: 192.0.2.11}\n  mirror: {address: "
            "192.0.2.12}\nservice:\n  url: http://192.0.2.10/\n"
            "  direct: {prod: \"http://192.0.2.11/\"}\n")
          .string();
  const auto validate = [&](const std::string& node) {
    const std::string probe =
        "{probe: http.get, id: past, rate: 2Hz, with: {path: /x, direct: " + node +
        ", contains: y}}";
    const std::string scenario =
        write("past.yaml", "title: t\nfaults: []\nprobes:\n  - probe: http.get\n  - " + probe)
            .string();
    return run({"validate", scenario, "--cluster", cluster});
  };
  EXPECT_EQ(validate("prod").exit_code, 0) << validate("prod").out;
  const ProcessResult other = validate("mirror");
  EXPECT_EQ(other.exit_code, 64);
  EXPECT_THAT(other.out, HasSubstr("past.yaml:5:"));
  EXPECT_THAT(other.out, HasSubstr("http.direct has nothing to watch on mirror"));
  EXPECT_THAT(created(), IsEmpty());
}

}  // namespace
}  // namespace ernstfall
