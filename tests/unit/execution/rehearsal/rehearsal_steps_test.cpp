// rehearsal_steps_test: the generations of two disks, the files that a copy owes, and confined pods.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/load/ledger.h"
#include "harness/execution/rehearsal/companions.h"
#include "harness/execution/rehearsal/owed_files.h"
#include "harness/execution/rehearsal/pod.h"
#include "harness/execution/rehearsal/replicas.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/json.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::rehearsal_steps_test {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

std::string outcome(const Result<Text>& result) {
  if (result) return "pass: " + result->english();
  return (result.error().code == Errc::corrupt ? "fail: " : "unknown: ") + result.error().what;
}

NodeCall answering(const Argv& lines) {
  return [lines](std::string_view, const Argv&) { return lines; };
}

TEST(Generations, MustAgreeAndBeKnown) {
  const auto with_standby = [](const Argv& lines) {
    return outcome(compare_generations({answering({"a"}), answering(lines), {}}));
  };
  EXPECT_THAT(with_standby({"a"}), StartsWith("pass"));
  EXPECT_EQ(with_standby({"b"}), "fail: b on the standby, a on the Primary");
  EXPECT_THAT(with_standby({}), StartsWith("unknown"));
}

// File and version N were acknowledged at N ns, and the Primary was flushed at 2 ns.
OwedFiles owed_with(std::initializer_list<unsigned> files, unsigned version) {
  History history;
  history.sources = {{0, "ledger.webdav", "ledger.webdav", "", 0, 0},
                     {1, "ledger.webdav.versions", "ledger.versions", "", 0, 0}};
  for (unsigned seq = 1; seq <= 3; ++seq)
    for (const Source& source : history.sources)
      history.ledger.push_back({source.id, seq, LedgerStep::acknowledged, seq, 201, ""});
  history.ledger.push_back({0, 4, LedgerStep::indeterminate, 1, 0, ""});
  history.ledger.push_back({1, 0, LedgerStep::indeterminate, 1, 0, ""});
  Scenario scenario;
  scenario.loads.emplace_back().size_bytes = 512;
  OwedFiles owed(history, scenario, 2);
  for (const unsigned seq : files)
    owed.found({sha256_hex(ledger_body("", "ledger.webdav", seq, 512))});
  owed.found({sha256_hex(ledger_body("", "ledger.webdav.versions", version, 512))});
  return owed;
}

std::string copy_with(std::initializer_list<unsigned> files, unsigned version) {
  return outcome(owed_with(files, version).judge(3));
}

TEST(CopyOfLedger, ExcusesMissingFilesOnlyForAClientThatMayKeepNone) {
  ServiceConfig service;
  EXPECT_TRUE(owed_with({}, 2).can_be_found(service));
  service.client = {"folder", "/mnt/share"};
  EXPECT_TRUE(owed_with({}, 2).can_be_found(service));
  service.client = {"./own"};
  EXPECT_FALSE(owed_with({}, 2).can_be_found(service));
  EXPECT_TRUE(owed_with({1}, 2).can_be_found(service)) << "one is a file, so the other is lost";
}

TEST(CopyOfLedger, OwesWhatWasAcknowledgedBeforeTheFlush) {
  EXPECT_THAT(copy_with({1, 2}, 2), StartsWith("pass: all 2 test files"));
  EXPECT_THAT(copy_with({1, 2, 3}, 3), StartsWith("pass: all 2 test files"));
  EXPECT_THAT(copy_with({1, 3}, 2), StartsWith("fail: 1 of 2 acknowledged files is missing"));
  EXPECT_THAT(copy_with({1, 2}, 1), StartsWith("fail: the overwritten file is at version 1"));
  EXPECT_THAT(copy_with({1, 2}, 0), StartsWith("pass")) << "a write that timed out may land late";
  EXPECT_THAT(outcome(OwedFiles({}, {}, 0).judge(0)), StartsWith("unknown"));
}

nlohmann::json running_container() {
  return nlohmann::json::parse(R"({
    "annotations": {"io.kubernetes.cri.image-name": "cloud:1"},
    "process": {"user": {"uid": 1000}, "env": ["HOME=/", "ADMIN_PASSWORD=a=b"]},
    "hooks": {"prestart": [{"path": "/real/hook"}]},
    "linux": {"cgroupsPath": "/real/pod", "namespaces": [{"type": "ipc", "path": "/real/ipc"}]},
    "mounts": [{"destination": "/proc", "source": "proc"},
               {"destination": "/var/run/secrets/kubernetes.io/serviceaccount", "source": "/real/key"},
               {"destination": "/data", "source": "/real/volume"}]})");
}

TEST(ConfinedPod, KeepsItsUserAndNothingOfTheRealNode) {
  const auto container = confine_container(running_container().dump(), "mark", 0);
  ASSERT_TRUE(container);
  EXPECT_THAT(container->config, Not(HasSubstr("/real")));
  EXPECT_THAT(container->config, HasSubstr(R"({"path":"/run/mark/net","type":"network"})"));
  EXPECT_THAT(container->config, HasSubstr(R"("uid":1000)"));
  EXPECT_THAT(container->sources, ElementsAre("/real/volume"));
  EXPECT_THAT(container->secrets, ElementsAre("a=b"));
}

TEST(SeveralContainers, TheTrialsTargetIsKnownByItsNameOrImage) {
  const NodeCall docker = [](std::string_view, const Argv& call) {
    return Argv{R"([{"Config": {"Image": "lab/)" + call.back() + R"(:1"}}])"};
  };
  const auto first_for = [&docker](const char* wanted) {
    const auto ordered = with_target_first(docker, {"docker", {"db", "web"}}, wanted);
    return ordered ? ordered->names.front() : ordered.error().what;
  };
  EXPECT_EQ(first_for("web"), "web");
  EXPECT_EQ(first_for("lab/web:2"), "web");
  EXPECT_THAT(first_for("lab/other:2"), HasSubstr("db, web"));
}

TEST(ConfinedPod, ExpectsNoFolderOnTheStandbyForAVolumeOfItsImage) {
  for (const bool read_only : {false, true}) {
    nlohmann::json config = running_container();
    config["root"]["readonly"] = read_only;
    config["mounts"].push_back(
        {{"destination", "/etc/cloud"},
         {"source", "/data/containerd/io.containerd.grpc.v1.cri/containers/1f/volumes/2e"}});
    const ConfinedContainer container = confine_container(config.dump(), "mark", 0).value();
    EXPECT_THAT(container.sources, ElementsAre("/real/volume"));
    EXPECT_EQ(container.config.find("tmpcopyup") != std::string::npos, read_only);
  }
}

TEST(ConfinedPod, NamesItsImageAsContainerdListsIt) {
  const std::map<std::string, std::string> names{
      {"cloud", "docker.io/library/cloud:latest"},
      {"team/cloud:6.2", "docker.io/team/cloud:6.2"},
      {"index.docker.io/cloud:1", "docker.io/library/cloud:1"},
      {"localhost/cloud", "localhost/cloud:latest"},
      {"store:5000/a/cloud", "store:5000/a/cloud:latest"},
      {"store.example/cloud:1@sha256:ab", "store.example/cloud@sha256:ab"},
      {"sha256:ab", "sha256:ab"}};
  for (const auto& [written, listed] : names) {
    nlohmann::json config = running_container();
    config["annotations"]["io.kubernetes.cri.image-name"] = written;
    EXPECT_EQ(confine_container(config.dump(), "mark", 0).value().image, listed);
    EXPECT_EQ(full_image_name(listed), listed);
  }
}

TEST(ConfinedPod, IsRefusedIfItCouldReachDrbd) {
  for (const char* patch : {R"({"process": {"capabilities": {"bounding": ["CAP_NET_ADMIN"]}}})",
                            R"({"linux": {"devices": [{"path": "/dev/drbd0"}]}})"}) {
    nlohmann::json config = running_container();
    config.merge_patch(nlohmann::json::parse(patch));
    EXPECT_FALSE(confine_container(config.dump(), "mark", 0)) << patch;
  }
  EXPECT_FALSE(confine_container("not json", "mark", 0));
}

TEST(EachStandby, GetsAStepOfItsOwn) {
  Cluster cluster = usual_cluster();
  cluster.nodes[1].roles = cluster.nodes[3].roles = {"drbd-secondary"};
  Scenario scenario;
  scenario.faults.emplace_back().on = "{each-standby}";
  const auto fitted = fit_scenario(scenario, cluster);
  ASSERT_TRUE(fitted);
  EXPECT_THAT(fitted->faults, ElementsAre(::testing::Field(&FaultStep::on, "mirror"),
                                          ::testing::Field(&FaultStep::on, "dash")));
}

}  // namespace
}  // namespace ernstfall::rehearsal_steps_test
