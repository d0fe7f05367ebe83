// validate_program_test: broken files are refused with a reason, and nothing is touched.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/foundation/core/json.h"
#include "harness/foundation/process/process.h"
#include "tests/unit/commands/cli/program_testing.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;
using program_testing::kBad;
using program_testing::kGoodCluster;
using program_testing::Program;
using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Pair;
using ::testing::SizeIs;

std::vector<fs::path> bad_files(const std::string& kind) {
  std::vector<fs::path> files;
  for (const auto& entry : fs::directory_iterator(kBad))
    if (entry.path().extension() == ".yaml" &&
        entry.path().filename().string().rfind(kind + "-", 0) == 0)
      files.push_back(entry.path());
  return files;
}

TEST_F(Program, PlanRefusesARemedyThatCouldNotBeTakenOrTakenBack) {
  const auto refusal = [this](const std::string& scenario, const std::string& script) {
    write("mine/a.sh", script);
    write("mine/remedy.yaml",
          "what: {en: a}\ncost: {en: b}\nparts: [{on: [primary], script: a.sh}]\nproven_by: [" +
              scenario + "]\n");
    const ProcessResult said = run(
        {"plan", "--dry-run", "--cluster", "none.yaml", "--remedies", elsewhere_.path().string()});
    EXPECT_EQ(said.exit_code, 64);
    return said.err;
  };
  const std::string half = "in_place() { :; }\napply () { :; }\n";
  const std::string whole = half + "undo() { :; }\n";
  EXPECT_THAT(refusal("kill-prod", whole), HasSubstr("none.yaml")) << "the remedy is good";
  EXPECT_THAT(refusal("kill-prod", half), AllOf(HasSubstr("a.sh"), HasSubstr("undo()")));
  EXPECT_THAT(refusal("kill-prod", whole + "fi\n"), AllOf(HasSubstr("a.sh"), HasSubstr("4:")));
  EXPECT_THAT(refusal("kill-servce", whole),
              AllOf(HasSubstr("remedy.yaml"), HasSubstr("kill-service")));
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(Program, ValidateKnowsWhereABlockCanaryMayNotWrite) {
  const auto with = [this](const std::string& load) {
    const fs::path file =
        write("s.yaml", "title: t\nfaults: []\nprobes: []\nload:\n  - {" + load + "}\n");
    const ProcessResult result = run({"validate", file.string()});
    return std::pair{result.exit_code, result.out};
  };
  EXPECT_EQ(with("load: canary.block, with: {path: /srv/cloud}").first, 0);
  EXPECT_THAT(with("load: canary.block, with: {path: srv/cloud}"),
              Pair(64, HasSubstr("s.yaml:5:5: path: \"srv/cloud\" is no mount point")));
  EXPECT_THAT(with("load: canary.block, with: {path: /srv/cloud, file_size: 5MB}"),
              Pair(64, HasSubstr("s.yaml:5:5: file_size: expected 1MiB to 256MiB")));
  EXPECT_THAT(with("load: canary.block, size: 8KiB, with: {path: /srv/cloud}"),
              Pair(64, HasSubstr("s.yaml:5:5: size: ")));
  EXPECT_THAT(with("load: canary.block, rate: 200Hz, with: {path: /srv/cloud}"),
              Pair(64, HasSubstr("s.yaml:5:5: rate: expected above 0 and at most 100Hz")));
}

TEST_F(Program, ValidateRefusesEveryBrokenFileAndCreatesNothing) {
  for (const std::string kind : {"cluster", "scenario", "topology"}) {
    const std::vector<fs::path> files = bad_files(kind);
    ASSERT_GE(files.size(), 10U);
    for (const fs::path& file : files) {
      const ProcessResult result =
          run({"validate", file.string(), "--cluster", kGoodCluster.string(), "--as", kind});
      EXPECT_EQ(result.exit_code, 64) << file << result.out << result.err;
      EXPECT_THAT(result.out, ::testing::MatchesRegex("/.*\\.yaml:[0-9]+:[0-9]+: .+\n"));
      EXPECT_EQ(result.err, "");
    }
  }
  EXPECT_THAT(created(), IsEmpty());
}

// "--" ends the options here as everywhere; only `lab ssh` and `lab exec` pass on what is behind
// it.
TEST_F(Program, FilesMayStandBehindTwoDashes) {
  const ProcessResult good = run({"validate", "--", kGoodCluster.string()});
  const ProcessResult plain = run({"validate", kGoodCluster.string()});
  EXPECT_EQ(good.exit_code, plain.exit_code);
  EXPECT_EQ(good.out, plain.out);
  EXPECT_EQ(run({"heal", "--", "no-such-run"}).exit_code, 64);
}

TEST_F(Program, ValidateTellsFilesByTheirKeys) {
  const fs::path scenario = write("calm.yaml", "title: calm\nfaults: []\nprobes: []\n");
  const fs::path topology = write("small.yaml", "lab: small\nnodes:\n  a: {address: 10.77.0.11}\n");
  const ProcessResult result =
      run({"validate", scenario.string(), kGoodCluster.string(), topology.string()});
  EXPECT_EQ(result.exit_code, 0) << result.out << result.err;
  EXPECT_THAT(result.out, AllOf(HasSubstr("calm.yaml: a valid scenario"),
                                HasSubstr("cluster.yaml: a valid cluster"),
                                HasSubstr("small.yaml: a valid topology")));
  const ProcessResult unknown = run({"validate", write("x.yaml", "a: 1\n").string()});
  EXPECT_EQ(unknown.exit_code, 64);
  EXPECT_THAT(unknown.out, HasSubstr("x.yaml:1:1: neither a cluster file"));
  EXPECT_THAT(created(), IsEmpty());
}

TEST_F(Program, ValidateKnowsEveryTopologyWithoutItsName) {
  std::vector<std::string> texts{"nodes:\n  a: {address: 10.77.0.11, memory: 1GiB}\n"};
  for (const auto& entry : fs::directory_iterator("lab/topologies")) {
    if (entry.path().extension() != ".yaml") continue;
    const std::string whole = read_file(entry.path()).value();
    texts.push_back(replace_all(replace_all(whole, "\nlab:", "\n#"), "\nnetwork:", "\n#"));
  }
  for (const std::string& text : texts)
    EXPECT_THAT(run({"validate", write("nameless.yaml", text)}).out,
                AllOf(HasSubstr("the topology"), HasSubstr("\"lab\"")))
        << text;
}

TEST_F(Program, ValidateReadsRemedies) {
  for (const auto& entry : fs::directory_iterator("remedies")) {
    if (!entry.is_directory()) continue;
    const ProcessResult result = run({"validate", fs::absolute(entry.path()).string()});
    EXPECT_THAT(result.out, HasSubstr("remedy.yaml: a valid remedy file")) << entry.path();
  }
  const std::string good = "what: {en: a}\ncost: {en: b}\nproven_by: [kill-prod]\n";
  for (const auto& [more, says] : {std::pair("", "a valid remedy"),
                                   {"ordr: 5\n", "mine.yaml:4:1: "},
                                   {"needs: [third-vot]\n", "third-vote"},
                                   {"order: 1\nneeds: [third-vote]\n", "expected a higher order"},
                                   {"parts: [{on: [primary], script: gone.sh}]\n", "gone.sh"}}) {
    const ProcessResult result = run({"validate", write("mine.yaml", good + more)});
    EXPECT_THAT(result.out, HasSubstr(says));
    EXPECT_EQ(result.exit_code, std::string_view(more).empty() ? 0 : 64) << more;
  }
}

TEST_F(Program, ValidateFitsScenariosToTheClusterBesideThem) {
  const fs::path file = write("s.yaml",
                              "title: t\nfaults:\n  - {fault: node.power-off, on: mirror, "
                              "hold: 5s, with: {by: switch}}\nprobes: []\n");
  EXPECT_EQ(run({"validate", file.string()}).exit_code, 0) << "fits some cluster";
  const ProcessResult beside = run({"validate", kGoodCluster.string(), file.string()});
  EXPECT_EQ(beside.exit_code, 64);
  EXPECT_THAT(beside.out, HasSubstr("s.yaml:3:33: mirror: node.power-off needs a power control"));
  const ProcessResult json =
      run({"validate", "--json", file.string(), "--cluster", kGoodCluster.string()});
  EXPECT_EQ(json.exit_code, 64);
  const Json document = Json::parse(json.out, nullptr, false);
  ASSERT_TRUE(document.is_object()) << json.out;
  EXPECT_EQ(document["files"][0]["valid"], false);
  EXPECT_EQ(document["files"][0]["kind"], "scenario");
  EXPECT_THAT(document["files"][0]["problems"], SizeIs(1));
}

// Who could cut a node's power, and where nobody can.
TEST_F(Program, ValidateSaysHowTheNodesAreSwitched) {
  const fs::path file = write("power.yaml", R"(cluster: home
nodes:
  prod: {address: 192.0.2.11, ssh: {transport: local}, power: {kind: redfish, url: "https://bmc.example", system: "1", user: u, password: {env: ERNSTFALL_NO_SUCH_VARIABLE}}}
  mirror: {address: 192.0.2.12, ssh: {transport: local}}
)");
  const ProcessResult text = run({"validate", file.string()});
  EXPECT_EQ(text.exit_code, 0) << text.out;
  EXPECT_THAT(text.out,
              AllOf(HasSubstr("  prod: power control: redfish at https://bmc.example, system 1\n"),
                    HasSubstr("  mirror: power control: none\n")));
  const Json document = Json::parse(run({"validate", "--json", file.string()}).out, nullptr, false);
  ASSERT_TRUE(document.is_object());
  EXPECT_EQ(document["files"][0]["power"], Json({{"prod", "redfish"}, {"mirror", "none"}}));
}

TEST_F(Program, ValidateRefusesAProbeThatHasNothingToWatch) {
  const auto scenario_on = [&](const std::string& on) {
    return write("s.yaml",
                 "title: t\nfaults: []\nprobes:\n  - {probe: drbd.state, on: " + on + "}\n");
  };
  const Argv fit{"--cluster", kGoodCluster.string()};
  EXPECT_EQ(run({"validate", scenario_on("'*'"), fit[0], fit[1]}).exit_code, 0);
  const ProcessResult refused = run({"validate", scenario_on("dash"), fit[0], fit[1]});
  EXPECT_EQ(refused.exit_code, 64);
  EXPECT_THAT(refused.out, HasSubstr("s.yaml:4:29: drbd.state has nothing to watch on dash"));
}

TEST_F(Program, RunRefusesBrokenScenariosBeforeItCreatesAnything) {
  const fs::path cluster = write("plain.yaml", R"(cluster: plain
nodes:
  prod: {address: 192.0.2.11, ssh: {transport: local}, power: {kind: command, "on": ["false"], "off": ["false"], status: ["false"]}}
  mirror: {address: 192.0.2.12, ssh: {transport: local}}
  dash: {address: 192.0.2.14, ssh: {transport: local}, protected: true}
drbd: {resource: r0, nodes: [prod, mirror]}
)");
  for (const fs::path& file : bad_files("scenario")) {
    const ProcessResult result =
        run({"run", file.string(), "--cluster", cluster.string(), "--yes"});
    EXPECT_EQ(result.exit_code, 64) << file << result.out << result.err;
    EXPECT_THAT(result.err, HasSubstr(file.filename().string() + ":"));
  }
  for (const fs::path& file : bad_files("cluster")) {
    const ProcessResult result = run({"run", "none.yaml", "--cluster", file.string(), "--yes"});
    EXPECT_EQ(result.exit_code, 64) << file << result.out << result.err;
  }
  EXPECT_THAT(created(), IsEmpty());
}

// Beyond what the fault can do, at the harmful end only.
TEST_F(Program, ValidateTriesBothEndsOfAThreshold) {
  const fs::path file =
      write("far.yaml",
            "title: t\nfaults:\n  - {fault: net.delay, on: prod, hold: 1s, with: {from: mirror}}\n"
            "probes: []\nthreshold: {vary: delay, from: 10ms, to: 20s, resolution: 100ms}\n");
  const ProcessResult result = run({"validate", file.string(), "--cluster", kGoodCluster.string()});
  EXPECT_EQ(result.exit_code, 64) << result.out;
  EXPECT_THAT(result.out, HasSubstr("far.yaml:5:12: net.delay: delay is 20s; expected 1ms to 5s"));
}

// What would be told after the baseline, and by a run that waited for it.
TEST_F(Program, AScenarioThatNobodyCanJudgeIsRefusedAtOnce) {
  const std::string cluster =
      write("home.yaml",
            "cluster: home\nnodes:\n  prod: {address: 192.0.2.11, ssh: {transport: local}}\n")
          .string();
  const auto validate = [&](const std::string& rest) {
    const fs::path file = write("s.yaml", "title: t\nfaults: []\n" + rest);
    const ProcessResult result = this->run({"validate", file.string()});
    if (result.exit_code != 0) {
      EXPECT_EQ("ernstfall: " + result.out, run({"run", file.string(), "--cluster", cluster}).err);
    }
    return result.exit_code == 0 ? "" : result.out;
  };
  const std::string reach = "probes:\n  - {probe: node.reach, on: prod}\n";
  EXPECT_THAT(validate(reach + "expect: {rto_max: 5s}\n"),
              AllOf(HasSubstr("s.yaml:4:"), HasSubstr("expect.rto_max needs a probe"),
                    HasSubstr("{probe: http.get}")));
  EXPECT_THAT(validate(reach + "load:\n  - {load: ledger.webdav}\n"), HasSubstr("s.yaml:6:5"));
  EXPECT_THAT(validate("probes: []\nstop_when: {service_down_for: 5s}\n"),
              HasSubstr("stop_when.service_down_for"));
  // A watch alone, a load alone, and a service that is watched.
  EXPECT_EQ(validate(reach), "");
  EXPECT_EQ(validate("probes: []\nload:\n  - {load: ledger.webdav}\n"), "");
  EXPECT_EQ(validate("probes:\n  - {probe: webdav.read}\nexpect: {rto_max: 5s}\n"), "");
  EXPECT_EQ(validate("probes: []\nexpect: {rto_max: 5s}\nchecks: [rpo]\n"), "");
}

}  // namespace
}  // namespace ernstfall
