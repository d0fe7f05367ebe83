// releases_test: what an earlier release stored works unchanged, and so does what was written for it, unless the error names the upgrade step.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/execution/facts/inventory.h"
#include "harness/execution/inject/journal.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/input/cluster/stored_cluster.h"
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
  Argv topologies = files("lab/topologies", "topologies");
  std::erase_if(topologies, [this](const std::string& file) {
    if (!fs::path(file).filename().string().starts_with("k3s")) return false;
    EXPECT_THAT(run({"validate", file}).out, HasSubstr("use the lab k3d"));
    return true;
  });
  expect_valid(topologies, 2);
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
  const std::string_view release = GetParam();
  EXPECT_EQ(run_folders().size(), release == "90ee11b" || release == "dc4e62c" ? 3U : 2U);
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
                                           "90ee11b", "dc4e62c"),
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

class Release200 : public Releases {};
TEST_P(Release200, ItsMemoryKeepsTheLossOnACopy) {
  for (const fs::path& folder : run_folders()) fs::remove_all(folder);
  Json cut = remembered_proof("rehearsal")["rehearsal"]["power_cut"];
  EXPECT_EQ(cut["acknowledged"], 110);
  EXPECT_EQ(cut["lost"], 73);
}

TEST_P(Release200, ItsInventoryNamesEachPackage) {
  const std::string text =
      read_file(at("runs/20270106T080354Z-kill-service/inventory.txt")).value();
  EXPECT_EQ(parse_inventory(text)["package@atlas"]["zlib1g:amd64"], "1:1.2.13.dfsg-1+deb12u1");
  EXPECT_EQ(inventory_digests(text)["package@atlas"], "f5cc81d385d3") << "as memory.sqlite has it";
}

TEST_P(Release200, ItsUnfinishedRunSaysWhatItOwes) {
  const fs::path folder = at("unfinished/20270106T080618Z-kill-prod-attended");
  ASSERT_TRUE(write_file_atomic(folder / "journal.jsonl", "damaged\n"));
  const JournalState from_copy = read_journal(folder).value();
  Argv open;
  for (const UndoEntry& undo : from_copy.undos)
    if (!undo.clean) open.push_back(undo.what);
  EXPECT_THAT(open, ::testing::IsSupersetOf({"node.power-off on atlas", "the failback"}));
  EXPECT_EQ(load_whole_cluster(folder).value().runbook.value().restore.front().run.back(),
            "--token=made-up-for-the-test");
}

TEST_P(Release200, ItsOutboxStillDeliversItsTitle) {
  const std::string cluster = at("missing.yaml");
  const fs::path outbox = folder_.path() / "cache/ernstfall/outbox";
  fs::create_directories(outbox);
  fs::copy(at("outbox.json"), outbox / (sha256_hex(cluster).substr(0, 16) + ".json"));
  fs::permissions(write("tell", "#!/bin/sh\ncat >\"$0.told\"\n"), fs::perms::owner_all);
  EXPECT_EQ(run({"night", "--cluster", cluster, "--yes"}).exit_code, 64);
  EXPECT_THAT(read_file(at("tell.told")).value_or(""),
              HasSubstr("users are served; warning drbd.unfenced"));
}
INSTANTIATE_TEST_SUITE_P(Of, Release200, ::testing::Values("dc4e62c"));

class RemovedWords : public Releases {
 protected:
  void replace_in(const std::string& file, const std::string& old, const std::string& with) const {
    const std::string text = read_file(at(file)).value();
    ASSERT_THAT(text, HasSubstr(old));
    ASSERT_TRUE(write_file_atomic(at(file), replace_all(text, old, with)));
  }
  Json result_of(const std::string& folder) {
    const ProcessResult result = run({"recheck", at(folder), "--json"});
    EXPECT_THAT(result.err, IsEmpty());
    Json now = Json::parse(result.out)["result"];
    now.erase("environment");  // it quotes the files
    return now;
  }
};

TEST_P(RemovedWords, PauseMaxIsRefusedExceptInAStoredRun) {
  const std::string folder = "runs/20270104T185302Z-rehearsal";
  const Json before = result_of(folder);
  replace_in(folder + "/scenario.yaml", "    hold: \"900s\"\n",
             "    hold: \"900s\"\n    with: {pause_max: 20s}\n");
  EXPECT_EQ(result_of(folder), before);
  EXPECT_THAT(run({"validate", at(folder + "/scenario.yaml")}).out,
              HasSubstr("pause_max is removed; it had no effect, so delete it"));
}

TEST_P(RemovedWords, DirectIsRefusedExceptInAStoredRun) {
  const std::string folder = "runs/20270104T185346Z-kill-service";
  const std::string file = folder + "/scenario.yaml";
  const std::string today = "  - {probe: http.direct, id: past, on: atlas}\n";
  replace_in(file, "probes:\n", "probes:\n" + today);
  const Json before = result_of(folder);
  replace_in(file, today, "  - {probe: http.get, id: past, with: {direct: atlas}}\n");
  EXPECT_EQ(result_of(folder), before);
  EXPECT_THAT(run({"validate", at(file)}).out,
              HasSubstr("direct is removed; use the probe http.direct"));
}

TEST_P(RemovedWords, OpensshStillOpensInAStoredRun) {
  const std::string folder = "runs/20270104T185346Z-kill-service";
  const Json before = result_of(folder);
  replace_in(folder + "/cluster.yaml", "transport: \"auto\"", "transport: \"openssh\"");
  EXPECT_EQ(result_of(folder), before);
}
INSTANTIATE_TEST_SUITE_P(Of, RemovedWords, ::testing::Values("90ee11b"));

TEST_F(Program, NamesOfNodesAreNoRoles) {
  const std::string cluster =
      write("home.yaml", "cluster: home\nnodes:\n  prod: {address: 192.0.2.11}\n").string();
  const std::string scenario =
      write("s.yaml",
            "title: t\nfaults: [{fault: node.reboot, on: \"{primary}\", hold: 1s}]\nprobes: []\n")
          .string();
  EXPECT_THAT(run({"validate", scenario, "--cluster", cluster}).out,
              HasSubstr("has no node with the role `drbd-primary`"));
}

TEST_F(Program, ALabOfARemovedKindCanBeTakenDown) {
  const fs::path lab = folder_.path() / "cache/ernstfall/labs/old";
  fs::create_directories(lab);
  ASSERT_TRUE(write_file_atomic(
      lab / "topology.yaml", "lab: old\nmachines: container\nnodes: {a: {address: 10.77.0.11}}\n"));
  const auto machine = LocalProcess::start(
      {.argv = {"sleep", "60"}, .extra_env = {{"ERNSTFALL_LAB_FOLDER", lab.string()}}});
  ASSERT_TRUE(machine);
  EXPECT_EQ(run({"lab", "down", "--lab", "old", "--purge"}).exit_code, 0);
  EXPECT_FALSE(fs::exists(lab));
  EXPECT_TRUE((*machine)->wait(Deadline::after(std::chrono::seconds(10)), {}));
}

}  // namespace
}  // namespace ernstfall
