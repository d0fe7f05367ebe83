// trial_pod_test: from a manifest and an image to the container that Kubernetes would start.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/rehearsal/trial/container.h"
#include "harness/execution/rehearsal/trial/engine_pod.h"
#include "harness/execution/rehearsal/trial/manifest.h"
#include "harness/input/config/json_value.h"

namespace ernstfall::trial::pod_test {
namespace {

using nlohmann::json;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsSupersetOf;
using ::testing::Not;

json parsed(const std::string& text) {
  return json_of_documents(text, "new.yaml").value().at(0);
}

TEST(ContainerAsPod, KeepsOnlyWhatDoesNotComeFromItsImage) {
  const json image =
      parsed("Config: {Entrypoint: [cloud], Cmd: [server], Env: [VERSION=1], User: cloud}");
  const auto spec = [&image](const char* container) -> json {
    return pod_of_container(parsed(container), image)["spec"]["containers"][0];
  };
  const json plain =
      spec("Config: {Entrypoint: [cloud], Cmd: [server], Env: [VERSION=1, A=$(B)=], User: cloud}");
  EXPECT_EQ(plain["env"], parsed("env: [{name: A, value: $$(B)=}]")["env"]);
  for (const char* key : {"command", "args", "user"}) EXPECT_FALSE(plain.contains(key)) << key;
  for (const char* own :
       {"Config: {Entrypoint: [sh, -c], Cmd: [a b], User: www}",
        "{Path: sh, Args: [-c, a b], Config: {Entrypoint: sh -c, Cmd: [a b], User: www}}"}) {
    EXPECT_EQ(spec(own)["command"], json({"sh", "-c", "a b"})) << own;
    EXPECT_EQ(spec(own)["user"], "www");
  }
}

Pod pod() {
  return {parsed("{metadata: {name: cloud-0, labels: {app: cloud, a.b/c: x}}, spec: "
                 "{securityContext: {fsGroup: 9}}}"),
          [](const std::string& kind, const std::string& name) -> Result<json> {
            if (name != "there") return json();
            return json{{"kind", kind}, {"data", {{"A", "aGk="}}}};
          }};
}

Result<ConfinedContainer> built(const std::string& spec) {
  const auto running =
      confine_container(parsed(R"({annotations: {io.kubernetes.cri.image-name: old},
      process: {env: [OF_OLD_IMAGE=1], args: [old]},
      mounts: [{destination: /old, source: /old}, {destination: /etc/hosts, source: /hosts}]})")
                            .dump(),
                        "m", 0);
  const Image image{"new",
                    "",
                    parsed("{User: cloud, Entrypoint: [run], Cmd: [server], Env: [A=image, "
                           "B=image], WorkingDir: /work}"),
                    {"cloud:x:1000:1001::/:/bin/sh", "video:x:44:cloud"}};
  return build_container({pod(), parsed(spec), image, {{"data", "d"}}, running.value()}, "m", 1);
}

json process(const std::string& spec) {
  return json::parse(built(spec).value().config)["process"];
}

TEST(TrialContainer, HasTheDefaultsOfTheNewImageAndNoneOfTheOld) {
  EXPECT_THAT(built("{}").value().config, Not(HasSubstr("OF_OLD_IMAGE")));
  EXPECT_EQ(process("{}")["args"], parsed("[run, server]"));
  EXPECT_EQ(process("{}")["cwd"], "/work");
  EXPECT_EQ(process("{}")["user"], parsed("{uid: 1000, gid: 1001, additionalGids: [1001, 9, 44]}"));
}

TEST(TrialContainer, ThePodOverridesTheImage) {
  EXPECT_EQ(process("args: [x]")["args"], parsed("[run, x]"));
  EXPECT_EQ(process("{command: ['$(A) $$(A) $(B)'], env: [{name: A, value: a}]}")["args"],
            parsed("['a $(A) $(B)']"));
  EXPECT_EQ(process("securityContext: {runAsUser: 5}")["user"],
            parsed("{uid: 5, gid: 0, additionalGids: [0, 9]}"));
  EXPECT_EQ(process("securityContext: {capabilities: {drop: [ALL], add: [CHOWN]}}")["capabilities"]
                                                                                   ["bounding"],
            parsed("[CAP_CHOWN]"));
  EXPECT_THAT(built("resources: {limits: {memory: 1.5Gi}}").value().config,
              HasSubstr("1610612736"));
}

TEST(TrialContainer, FollowsReferences) {
  const Argv variables = process(
      R"({envFrom: [{configMapRef: {name: there}, prefix: P_}, {secretRef: {name: gone, optional: true}}],
      env: [{name: A, valueFrom: {secretKeyRef: {name: there, key: A}}},
            {name: L, valueFrom: {fieldRef: {fieldPath: "metadata.labels['a.b/c']"}}}]})")["env"];
  EXPECT_THAT(variables, IsSupersetOf({"A=hi", "B=image", "P_A=aGk=", "L=x"}));
  EXPECT_THAT(built("volumeMounts: [{name: data, mountPath: /etc, subPath: e}]").value().sources,
              ElementsAre("volume d/e", "/hosts"));
  EXPECT_THAT(files_of(pod(), parsed("secret: {secretName: there, defaultMode: 0440}")).value(),
              ElementsAre("A", "0440", "aGk="));
  EXPECT_THAT(files_of(pod(), parsed("projected: {sources: [{secret: {name: there, items: [{key: "
                                     "A, path: b/c, mode: 256}]}}]}"))
                  .value(),
              ElementsAre("b/c", "400", "aGk="));
  EXPECT_FALSE(files_of(pod(), parsed("configMap: {name: there, items: [{key: A, path: ../x}]}")));
}

Errc refusal(const std::string& spec) {
  const auto container = built(spec);
  return container ? Errc::internal : container.error().code;
}

TEST(TrialContainer, WhatKubernetesRefusesIsADefect) {
  for (const char* spec :
       {"envFrom: [{secretRef: {name: gone}}]", "env: [{name: A, value: true}]",
        "env: [{name: A, valueFrom: {secretKeyRef: {name: there, key: B}}}]",
        "volumeMounts: [{name: other, mountPath: /x}]", "securityContext: {runAsNonRoot: true}"})
    EXPECT_EQ(refusal(spec), Errc::corrupt) << spec;
}

TEST(TrialContainer, WhatCouldReachTheNodeIsNotStarted) {
  for (const std::string context :
       {"privileged: true", "capabilities: {add: [ALL]}", "capabilities: {add: [SYS_TIME]}"})
    EXPECT_EQ(refusal("securityContext: {" + context + "}"), Errc::unsupported) << context;
}

TEST(TrialManifest, TheWorkloadIsTheOneThatSelectsTheRunningPod) {
  json objects = json_of_documents(R"(---
# Source: empty.yaml
---
spec: {selector: {matchLabels: {app: office}}, template: {spec: {containers: [{image: office}]}}}
---
usual: &usual {image: cloud, name: first}
spec:
  selector: {matchLabels: {app: cloud, app: cloud}}
  template: {spec: {containers: [{<<: *usual, name: second}]}}
  volumeClaimTemplates: [{metadata: {name: data}}]
)",
                                   "new.yaml")
                     .value();
  json spec = pod_in_manifest(objects, pod().object).value()["spec"];
  EXPECT_EQ(spec["containers"], parsed("[{image: cloud, name: second}]"));
  EXPECT_EQ(spec["volumes"][0]["persistentVolumeClaim"]["claimName"], "data-cloud-0");
  objects.erase(objects.size() - 1);
  EXPECT_FALSE(pod_in_manifest(objects, pod().object));
}

TEST(TrialManifest, BadYamlIsRefusedWithItsPlace) {
  const auto broken = json_of_documents("a: 1\n---\nb: [}\n", "new.yaml");
  ASSERT_FALSE(broken);
  EXPECT_THAT(broken.error().what, HasSubstr("new.yaml:3:"));
  EXPECT_FALSE(json_of_documents("&a [*a]", "new.yaml"));
}

TEST(TrialImage, ItsDefaultsAreThoseForTheStandbysProcessor) {
  const Settings blobs{{"index",
                        "manifests: [{digest: intel, platform: {os: linux, architecture: amd64}}, "
                        "{digest: arm, platform: {os: linux, architecture: arm64}}]"},
                       {"arm", "config: {digest: config}"},
                       {"config", "config: {User: arm}"}};
  const NodeCall standby = [&blobs](std::string_view, const Argv& call) {
    if (call[0] == "image_blob") return Argv{parsed(blobs.at(call[2])).dump()};
    return call[0] == "fetch_image" ? Argv{"local", "index", "arm64"} : Argv();
  };
  const Image image = fetch_image(standby, "host:5000/cloud:7", Pull::if_missing).value();
  EXPECT_EQ(image.pinned, "host:5000/cloud@index");
  EXPECT_EQ(image.defaults, parsed("User: arm"));
}

}  // namespace
}  // namespace ernstfall::trial::pod_test
