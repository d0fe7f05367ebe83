// upgrade_test: the rules for the next version, and the scripts that read their facts.
#include <gmock/gmock.h>

#include "harness/analysis/check/rules/traefik.h"
#include "harness/foundation/core/json.h"
#include "tests/mocks/fake_root.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall::upgrade_test {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::StartsWith;
using testing_support::FakeRoot;
using testing_support::LintWorld;

// The first finding, or else the state.
std::string judged(const LintWorld& world, const std::string& rule, const Argv& to) {
  ClusterFacts facts = world.facts();
  facts.target = parse_upgrade_target(to).value();
  const LintOutcome outcome = lint(facts, {{"upgrade." + rule}}).outcomes.at(0);
  return outcome.found.empty() ? std::string(lint_state_name(outcome.state))
                               : outcome.found.front().what.english();
}

TEST(UpgradeRules, RefuseWhatIsNoVersion) {
  for (const char* bad :
       {"1.32", "k3s=", "k3s=1", "k3s=latest", "k3s=1..2", "k3s=1.99999999999", "opencloud=x"})
    EXPECT_FALSE(parse_upgrade_target({bad})) << bad;
  EXPECT_FALSE(parse_upgrade_target({"k3s=1.32", "kubernetes=1.33"}));
  EXPECT_THAT(parse_upgrade_target({"opncloud=7"}).error().what, HasSubstr("opencloud"));
}

TEST(UpgradeRules, KubernetesGoesOneMinorVersionAtATime) {
  const LintWorld home("home");
  for (const char* to : {"k3s=v1.32.5+k3s1", "K3s = 1.32.x", "kubernetes=1.31", "k3s=v1.31.4-k3s1"})
    EXPECT_EQ(judged(home, "kubernetes-path", {to}), "passed") << to;
  EXPECT_THAT(judged(home, "kubernetes-path", {"k3s=1.33"}), EndsWith("upgrade to 1.32 first"));
  EXPECT_THAT(judged(home, "kubernetes-path", {"k3s=1.30.9"}), HasSubstr("older"));
  EXPECT_EQ(judged(home, "kubernetes-path", {}), "skipped");
  EXPECT_EQ(judged(LintWorld("drbd-8.4"), "kubernetes-path", {"k3s=1.32"}), "unknown");
}

TEST(UpgradeRules, OpenCloud8NeedsANewSearchIndex) {
  const auto index = [](const char* from, const std::string& to) {
    LintWorld home("home");
    home.service().product = "OpenCloud";
    home.service().version = from;
    return judged(home, "search-index", {"opencloud=" + to});
  };
  EXPECT_THAT(index("7.2.0", "9.1"), HasSubstr("rebuild the index"));
  EXPECT_EQ(index("4.0.1", "7.2"), "passed");
  EXPECT_EQ(index("8.0.1", "9.1"), "passed");
}

TEST(UpgradeRules, OpenCloudMaySkipRollingReleasesButNextcloudNoMajorVersion) {
  const auto path = [](const std::string& product, const char* from, const char* to) {
    LintWorld home("home");
    home.service().product = product;
    home.service().version = from;
    return judged(home, "service-path", {product + "=" + to});
  };
  EXPECT_EQ(path("OpenCloud", "7.2.0", "9.1"), "passed");
  EXPECT_EQ(path("OpenCloud", "7.2.3", "7"), "passed");
  EXPECT_THAT(path("OpenCloud", "4.0.1", "9.1"), EndsWith("to 7.2 first"));
  EXPECT_THAT(path("OpenCloud", "7.0.0", "9.1"), EndsWith("to 7.2 first"));
  EXPECT_THAT(path("OpenCloud", "6.2.0", "8.0"), EndsWith("to 7.2 first"));
  EXPECT_EQ(path("OpenCloud", "6.2.0", "7.5"), "passed");
  EXPECT_EQ(path("OpenCloud", "8.1.0", "9.3"), "passed");
  EXPECT_EQ(path("OpenCloud", "9.0.0", "9.2"), "passed");
  EXPECT_EQ(path("OpenCloud", "4.0.1", "7"), "passed");
  EXPECT_EQ(path("OpenCloud", "7.4.0", "8.0"), "passed");
  EXPECT_THAT(path("OpenCloud", "7.2.0", "7.1"), HasSubstr("older"));
  EXPECT_EQ(path("OpenCloud", "9.1.0", "12"), "unknown");
  EXPECT_EQ(path("OpenCloud", "", "7"), "unknown");
  EXPECT_EQ(path("Nextcloud", "30.0.4", "31-apache"), "passed");
  EXPECT_THAT(path("Nextcloud", "30.0.4", "32"), EndsWith("to 31 first"));
}

TEST(UpgradeRules, OpenCloud7And9NeedNewSettings) {
  const auto settings = [](const char* from, const std::string& to) {
    LintWorld home("home");
    home.service().version = from;
    return judged(home, "service-settings", {"opencloud=" + to});
  };
  for (const char* from : {"4.0.11", "6.2.0"})
    EXPECT_THAT(settings(from, "7.2.7"), HasSubstr("service account")) << from;
  EXPECT_THAT(settings("7.2.7", "9.1"), StartsWith("OpenCloud 9"));
  EXPECT_EQ(settings("7.2.0", "8.1"), "passed");
  EXPECT_EQ(settings("9.0.0", "9.3"), "passed");
  EXPECT_EQ(settings("", "9.1"), "unknown");
}

TEST(UpgradeRules, OnlyTheTagOfAnOfficialImageIsAVersion) {
  const auto tag = [](const char* image) {
    const auto version = version_in_image_name(image);
    return version ? version->text : std::string();
  };
  EXPECT_EQ(tag("opencloudeu/opencloud:9.1.2"), "9.1.2");
  EXPECT_EQ(tag("mirror.example:5000/opencloudeu/opencloud-rolling:9.3@sha256:aa"), "9.3");
  EXPECT_EQ(tag("nextcloud:31-apache"), "31-apache");
  for (const char* image :
       {"", "lab/cloud:2", "mine/opencloud:2", "opencloudeu/opencloud:latest",
        "opencloudeu/opencloud@sha256:12", "mirror.example:5000/opencloudeu/opencloud"})
    EXPECT_EQ(tag(image), "") << image;
}

TEST(UpgradeRules, TheNewImageNamesTheVersionUnlessTheOwnerDoes) {
  LintWorld home("home");
  home.service().version = "4.0.11";
  ClusterFacts facts = home.facts();
  const auto found = [&facts] {
    return lint(facts, {.rules = {"upgrade.service-path", "upgrade.search-index"}}).found_rules();
  };
  const Argv both{"upgrade.service-path", "upgrade.search-index"};
  facts.target.image = "opencloudeu/opencloud:9.1.2";
  EXPECT_EQ(found(), Argv()) << "--to says 7.2";
  facts.target.service.reset();
  EXPECT_EQ(found(), both);
  facts.target.image.clear();
  EXPECT_EQ(found(), Argv());
  facts.target.manifest_json = R"([{"kind": "Deployment", "metadata": {"name": "cloud"}, "spec": {
      "selector": {"matchLabels": {"app": "cloud"}},
      "template": {"metadata": {"labels": {"app": "cloud"}}, "spec": {
        "containers": [{"name": "cloud", "image": "opencloudeu/opencloud:9.1.2"}]}}}}])";
  EXPECT_EQ(found(), both);
}

TEST(UpgradeRules, ABackupAndTraefikMatterOnlyForTheVersionsThatNeedThem) {
  LintWorld home("home");
  ASSERT_TRUE(home.plant("load", "k8s", "traefik.io/", "traefik.containo.us/"));
  EXPECT_EQ(judged(home, "traefik", {"k3s=1.32.1"}), "passed");
  EXPECT_THAT(judged(home, "traefik", {"k3s=1.32"}), HasSubstr("default/web"));
  ASSERT_TRUE(home.plant("load", "host", "== etcd-snapshot", "== datastore-backup"));
  EXPECT_EQ(judged(home, "datastore-backup", {"k3s=1.32"}), "passed");
  ASSERT_TRUE(home.plant("load", "host", "1970-01-01 00:10:00.000000000 +0000", "never"));
  EXPECT_THAT(judged(home, "datastore-backup", {"k3s=1.31.5"}), StartsWith("no file"));
  EXPECT_EQ(judged(home, "datastore-backup", {"k3s=1.31.4"}), "passed");
}

TEST(Traefik, OnlyMatchersOfTheOldSyntaxAreNamedAndNeverTheirValues) {
  const auto outdated = [](const char* rule) {
    nlohmann::json list;
    list["items"][0]["spec"]["routes"][0]["match"] = rule;
    return join(outdated_for_traefik_3({list.dump()}).value(), "");
  };
  for (const char* rule :
       {"Host(`a`, `b`)", R"(Host("a") && (PathPrefix("/","/b")))", "Path(`/{id}`)",
        "HostRegexp(`{any:.+}`)", "HostHeader(`a`)", "Query(`a=b`)"})
    EXPECT_THAT(outdated(rule), EndsWith("(...)")) << rule;
  for (const char* rule : {"Host(`a`) || !Host(`b`)", "Path(`/a,Headers(b)`)", "Header(`a`, `b`)",
                           "HostRegexp(`a{2}`)", "Host(`", ""})
    EXPECT_EQ(outdated(rule), "") << rule;
  EXPECT_THAT(outdated("Headers(`Token`, `secret`)"), EndsWith(": Headers(...)"));
  EXPECT_FALSE(outdated_for_traefik_3({R"({"items":[)"}));
}

TEST(Traefik, AKindThatDoesNotExistIsEmptyButOneThatIsForbiddenIsUnknown) {
  const auto objects = [](const std::string& image, const std::string& error) {
    FakeRoot root;
    root.tool("api", "case $1 in *deployments) echo " + image +
                         " ;; *middlewares) echo Warning >&2; echo {} ;; *) echo " + error +
                         " >&2; exit 1 ;; esac");
    return root.said("harness/execution/facts/traefik.sh", "traefik_objects");
  };
  EXPECT_EQ(objects("rancher/mirrored-library-traefik:2.11.10", "NotFound"), "{}\n");
  EXPECT_EQ(objects("rancher/mirrored-library-traefik:2.11.10", "Forbidden"),
            "failed: Forbidden\n");
  EXPECT_EQ(objects("traefik:v2.11", "Forbidden"), "");
}

TEST(SecureBoot, TrustsTheKernelsOwnKeyAndEnrolledOnes) {
  FakeRoot root;
  root.tool("next_kernel", "echo 6.1 9.2.12");
  root.write("/lib/modules/6.1/modules.dep", "kernel/fs/a.ko:\nupdates/drbd.ko:\n");
  root.tool(
      "mokutil",
      R"(printf '  Serial Number:\n    1a:2b:3c\n  Serial Number: 123 (0x7b)\n  Modulus:\n    ff:ee\n')");
  const auto signed_with = [&root](const std::string& key) {
    root.tool("modinfo", "case $5 in drbd) echo " + key + " ;; *a.ko) echo 99:AA ;; esac");
    return root.said("harness/execution/facts/secure_boot.sh",
                     "! needs_signed_modules || module_signature");
  };
  root.write("/sys/kernel/security/lockdown", "[none] integrity confidentiality\n");
  EXPECT_EQ(signed_with(""), "");
  root.write("/sys/kernel/security/lockdown", "none [integrity] confidentiality\n");
  EXPECT_EQ(signed_with(""), "6.1 unsigned\n");
  for (const char* key : {"99:AA", "1A:2B:3C", "00:7B"})
    EXPECT_EQ(signed_with(key), "6.1 trusted\n") << key;
  for (const char* key : {"FF:EE", "1A:2B"})
    EXPECT_EQ(signed_with(key), "6.1 not-enrolled\n") << key;
  root.tool("mokutil", "exit 1");
  EXPECT_THAT(signed_with("1A:2B:3C"), StartsWith("failed"));
  EXPECT_EQ(signed_with("99:AA"), "6.1 trusted\n");
}

}  // namespace
}  // namespace ernstfall::upgrade_test
