// trial_kubelet_test: the trial does with a pod as the kubelet does, on a standby that only answers.
#include <gmock/gmock.h>

#include <atomic>

#include "harness/execution/rehearsal/trial/kubelet_probes.h"
#include "harness/execution/rehearsal/trial/pod_fields.h"
#include "harness/execution/rehearsal/trial/versions.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/config/json_value.h"
#include "tests/mocks/fake_root.h"
#include "tests/mocks/http_server.h"
#include "tests/unit/analysis/remedy/remedy_testing.h"

namespace ernstfall::trial::kubelet_test {
namespace {

using nlohmann::json;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

json parsed(const std::string& text) {
  return json_of_documents(text, "new.yaml").value().at(0);
}

// Empty: the kubelet lets it live. `looks` are "KIND MILLISECONDS ANSWER".
std::string objection(const std::string& container, const Argv& looks, int serving_s = 1) {
  const Argv said = pluck(looks, [](const std::string& look) { return "probe 7-" + look; });
  const Status judged = judge_probes(parsed(container), 7, {said, std::chrono::seconds(serving_s)});
  return judged ? "" : message_of(judged.error()).english();
}

constexpr const char* kLive = "livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 10}\n";

TEST(KubeletProbes, ALivenessProbeKillsAStartThatOutlastsItsDelayAndFailures) {
  EXPECT_EQ(objection(kLive, {"livenessProbe 200 no", "livenessProbe 29000 pass"}, 95), "");
  EXPECT_THAT(objection(kLive, {"livenessProbe 200 no", "livenessProbe 31000 pass"}),
              AllOf(HasSubstr("livenessProbe"), HasSubstr("after 30.0 s"),
                    HasSubstr("add a startupProbe")));
  EXPECT_THAT(objection("livenessProbe: {grpc: {port: 80}}", {}, 95),
              HasSubstr("fails for 1 min 35"));
}

TEST(KubeletProbes, AStartupProbeHoldsItBackButHasALimitOfItsOwn) {
  const std::string both =
      std::string(kLive) + "startupProbe: {tcpSocket: {port: 80}, failureThreshold: 11}";
  EXPECT_EQ(objection(both, {"startupProbe 0 no", "startupProbe 95000 pass"}), "");
  EXPECT_THAT(objection(both, {"startupProbe 0 no", "startupProbe 105000 pass"}),
              HasSubstr("the startupProbe"));
  EXPECT_EQ(split(probe_commands(parsed(both), 7), '\n').size(), 1U) << "both ask the same";
}

TEST(KubeletProbes, AServiceThatStopsAnsweringWhileItMigratesIsKilledToo) {
  const auto back_at = [](const std::string& ms) {
    return objection(kLive, {"livenessProbe 1000 pass", "livenessProbe 40000 HTTP 503",
                             "livenessProbe " + ms + " pass"});
  };
  EXPECT_EQ(back_at("55000"), "");
  EXPECT_THAT(back_at("65000"), HasSubstr("raise its failureThreshold"));
  EXPECT_THAT(objection(kLive, {"livenessProbe 1000 pass", "livenessProbe 40000 HTTP 503"}),
              HasSubstr("HTTP 503"));
}

TEST(KubeletProbes, AReadinessProbeMayBeLateButMustPass) {
  const char* ready =
      "{ports: [{name: web, containerPort: 81}], readinessProbe: {httpGet: {port: web, path: "
      "gone}}}";
  EXPECT_THAT(probe_commands(parsed(ready), 7), HasSubstr("http '' 81 gone"));
  EXPECT_EQ(objection(ready, {"readinessProbe 0 no", "readinessProbe 900000 pass"}), "");
  EXPECT_THAT(objection(ready, {"readinessProbe 0 no", "readinessProbe 900 HTTP 404"}),
              HasSubstr("never passes: HTTP 404"));
}

// Runs `commands` with the standby's script. Its clock goes on by a second at each reading.
std::string on_standby(const testing_support::FakeRoot& node, const std::string& commands) {
  return node.said("harness/execution/rehearsal/supervision.sh", R"sh(
    room=$(mktemp -d) time_scale=20 mark=ernstfall-abc now_ms=0
    keep=$room
    echo 127.0.0.1 >"$room/pod-address"
    trap 'rm -r "$room"' EXIT
    say() { printf '%s\n' "$*"; }
    no() { say "unknown: $*"; exit; }
    defect() { say "defect: $*"; exit; }
    inside() { "$@"; }
    read_clock() { now_ms=$((now_ms + 1000)); }
    )sh" + commands);
}

TEST(Supervision, AsksAsTheProbeSaysAndNotesOnlyChanges) {
  std::atomic<int> asked = 0;
  const mocks::HttpServer service([&asked](const mocks::HttpServer::Received& request) {
    const bool is_as_written =
        request.target == "/up?a=[1]" && request.header("host") == "it's \"cloud\"";
    return mocks::HttpServer::Answer{!is_as_written ? 400 : ++asked > 2 ? 302 : 503};
  });
  json container = parsed(
      R"(livenessProbe: {httpGet: {path: "/up?a=[1]", httpHeaders: [{name: Host, value: "it's \"cloud\""}]}})");
  container["livenessProbe"]["httpGet"]["port"] = service.port();
  EXPECT_EQ(
      on_standby(
          {},
          "say " + shell_quote_word(probe_commands(container, 7)) +
              R"( >"$room/probes"; begin_probing; for _ in 1 2 3 4; do look_at_probes; done; say_probes)"),
      "probe 7-livenessProbe 1000 HTTP 503, expected 200 to 399\nprobe 7-livenessProbe 2000 "
      "pass\n");
}

TEST(Supervision, ProbesThePodsAddressAndFollowsRedirectsThere) {
  const mocks::HttpServer service([](const mocks::HttpServer::Received& request) {
    if (request.target == "/error") return mocks::HttpServer::Answer{500};
    const char* next = request.target == "/near" ? "/error" : "http://localhost:1/";
    return mocks::HttpServer::Answer{.status = 302, .headers = {fmt::format("Location: {}", next)}};
  });
  const auto probed = [&service](const char* address, const char* path) {
    return on_standby(
        {}, fmt::format("note_pod_address {0}; probe_http 1 http '' {1} {2} ''; probe_tcp '' {1}",
                        address, service.port(), path));
  };
  EXPECT_EQ(probed("127.0.0.1", "/far"), "");
  EXPECT_THAT(probed("127.0.0.1", "/near"), HasSubstr("HTTP 500"));
  EXPECT_THAT(probed("127.0.0.2", "/far"),
              AllOf(HasSubstr("no answer"), HasSubstr("nothing listens")));
}

TEST(KubeletProbes, ASidecarIsAwaitedAndItsCommandGetsItsVariables) {
  const json sidecar = parsed(R"yaml({env: [{name: WHO, value: cloud}],
    startupProbe: {failureThreshold: 6, exec: {command: [pg_isready, -U, "$(WHO)"]}}})yaml");
  EXPECT_THAT(probe_commands(sidecar, 7), HasSubstr("pg_isready -U cloud"));
  EXPECT_EQ(await_startup_call(sidecar, 7), (Argv{"await_sidecar", "60", "7-startupProbe"}));
  EXPECT_THAT(await_startup_call(parsed(kLive), 7), IsEmpty());
}

TEST(Supervision, OnlyAKillAtOurContainersOwnLimitIsADefect) {
  const auto after_kill = [](const char* cgroup, int own_mib, int files_mib) {
    testing_support::FakeRoot node;
    node.tool(
        "dmesg",
        fmt::format(
            "printf '[ 1145.49] %s\\n' 'memory: usage 65536kB, limit 65536kB, failcnt 38' "
            "'swap: usage 0kB, limit 9007199254740988kB, failcnt 0' 'Memory cgroup stats for /{}:' "
            "'anon {}' 'file 53248' 'shmem {}' 'inactive_anon 1'",
            cgroup, own_mib * 1048576, files_mib * 1048576));
    return on_standby(node, R"(: >"$keep/runc"; keeps_memory_limit)");
  };
  EXPECT_THAT(after_kill("ernstfall-abc-3", 63, 0),
              testing::StartsWith("defect: it outgrows its memory limit of 64 MiB"));
  EXPECT_THAT(after_kill("ernstfall-abc-3", 20, 43),
              AllOf(testing::StartsWith("unknown"), HasSubstr("43 MiB")));
  EXPECT_EQ(after_kill("kubepods/other", 63, 0), "");
}

TEST(PodFields, WhatIsNeitherHonouredNorProvenByTheRunningPodIsNamed) {
  const json running = parsed(
      R"(spec: {nodeSelector: {volume: cloud}, tolerations: [{key: a}, {key: added-by-kubernetes}],
    containers: [{image: old, resources: {requests: {memory: 1Gi}}, terminationMessagePath: /x}]})");
  EXPECT_THAT(untried_fields(running, running), IsEmpty());
  EXPECT_THAT(
      untried_fields(
          parsed(
              R"(spec: {nodeSelector: {volume: cloud}, tolerations: [{key: a}], affinity: {}, fieldOfTomorrow: 1,
    containers: [{image: new, lifecycle: {postStart: {exec: {}}}, livenessProbe: {grpc: {port: 1}, periodSeconds: 3},
                  resources: {requests: {memory: 9Gi}, limits: {memory: 9Gi, cpu: 1}}}]})"),
          running),
      ElementsAre("fieldOfTomorrow", "lifecycle", "livenessProbe.grpc", "resources.limits.cpu",
                  "resources.requests"));
}

class PodOnStandby : public testing::Test {
 protected:
  PodOnStandby() {
    cluster_.service.value().pods = PodSelection{"default", "app=cloud"};
    request_.image = "cloud:2";
  }

  Site site() {
    const NodeCall node = [this](std::string_view, const Argv& call) { return answer(call); };
    const json running{{"annotations", {{"io.kubernetes.cri.image-name", "cloud:1"}}},
                       {"process", {{"env", json::array()}}}};
    return {cluster_, request_,
            node,     node,
            node,     "m",
            {},       {confine_container(running.dump(), "m", 0).value()},
            {},       [](const std::string&) {},
            {}};
  }
  Argv calls_of(const std::string& function) const {
    Argv found;
    for (const Argv& call : calls_)
      if (call.front() == function) found.push_back(join(call, " "));
    return found;
  }
  void upgrade_to(const json& spec) {
    request_.image.clear();
    request_.manifest_json =
        json::array({{{"kind", "Pod"}, {"metadata", pod_["metadata"]}, {"spec", spec}}}).dump();
  }

  Cluster cluster_ = remedy_test::four_nodes();
  TrialRequest request_;
  json pod_ = parsed(R"({metadata: {name: cloud}, spec: {securityContext: {fsGroup: 5},
    containers: [{name: cloud, image: "cloud:1", volumeMounts: [{name: data, mountPath: /data}]}],
    volumes: [{name: data, persistentVolumeClaim: {claimName: data}}, {name: unused, configMap: {name: gone}}]}})");

 private:
  Result<Argv> answer(const Argv& call) {
    calls_.push_back(call);
    if (call.front() == "fetch_image" && call[1].ends_with(":typo"))
      return fail(Errc::refused, "not found");
    if (call.front() == "fetch_image") return Argv{call[1], call[1], "amd64"};
    if (call.front() == "image_blob") return Argv{R"({"config": {}})"};
    if (contains(call, "pods")) return Argv{json{{"items", json::array({pod_})}}.dump()};
    if (contains(call, "PersistentVolumeClaim")) return Argv{R"({"spec": {"volumeName": "v"}})"};
    return contains(call, "PersistentVolume") ? Argv{R"({"spec": {"local": {}}})"} : Argv();
  }

  std::vector<Argv> calls_;
};

TEST_F(PodOnStandby, AVolumeThatNobodyMountsMayBeMissingButNoOther) {
  EXPECT_TRUE(look_ahead(site()));
  EXPECT_THAT(calls_of("attach_volume"), IsEmpty()) << "there is no copy yet";
  json spec = pod_["spec"];
  spec["containers"][0]["volumeMounts"].push_back({{"name", "unused"}, {"mountPath", "/x"}});
  upgrade_to(spec);
  EXPECT_EQ(look_ahead(site()).error().code, Errc::corrupt);
}

TEST_F(PodOnStandby, AMistypedImageFailsAtTheFirstLook) {
  request_.image = "cloud:typo";
  EXPECT_FALSE(look_ahead(site()));
  EXPECT_THAT(calls_of("fetch_image"), ElementsAre(testing::EndsWith("if-missing look")));
}

TEST_F(PodOnStandby, NothingIsPulledIfThePolicyIsNever) {
  pod_["spec"]["containers"][0]["imagePullPolicy"] = "Never";
  for (const char* image : {"cloud:1", "cloud:latest"}) {
    request_.image = image;
    EXPECT_TRUE(look_ahead(site()));
    EXPECT_THAT(calls_of("fetch_image").back(), HasSubstr(" never "));
  }
}

TEST_F(PodOnStandby, AVolumeIsGivenToAnotherFsGroupAndBack) {
  json spec = pod_["spec"];
  spec["securityContext"]["fsGroup"] = 6;
  upgrade_to(spec);
  const Site here = site();
  const auto versions = pod_versions(here);
  ASSERT_TRUE(versions->fetch());
  for (const Version version : {Version::running, Version::next, Version::running})
    ASSERT_TRUE(versions->choose(version));
  EXPECT_THAT(calls_of("attach_volume"),
              ElementsAre(testing::EndsWith("Directory "), testing::EndsWith("Directory 6"),
                          testing::EndsWith("Directory 5")));
}

}  // namespace
}  // namespace ernstfall::trial::kubelet_test
