// A cluster file from what nodes said, and nothing in it that they did not say.
#include "harness/analysis/init/draft.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/files.h"
#include "tests/mocks/golden.h"
#include "tests/mocks/unknown_sections.h"
#include "tests/unit/analysis/init/survey_testing.h"

namespace ernstfall {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

SurveyedNode surveyed(const std::string& address, const std::string& said) {
  SshAccess ssh;
  ssh.host = address;
  ssh.user = "root";
  ssh.identity_file = "/home/me/.ssh/id_ed25519";
  return surveyed_by(ssh, said + "== end\n");
}

// What survey.sh printed there: tests/golden/init/FOLDER/NODE.txt.
SurveyedNode recorded(const std::string& address, const std::string& path) {
  SshAccess ssh;
  ssh.host = address;
  ssh.user = "root";
  ssh.identity_file = "/home/me/.ssh/id_ed25519";
  const auto text = read_file("tests/golden/init/" + path, 1U << 20U);
  EXPECT_TRUE(text);
  return surveyed_by(ssh, text.value_or(""));
}

Cluster cluster_of(const std::vector<SurveyedNode>& nodes, const DraftChoice& choice) {
  const auto draft = draft_cluster(nodes, choice);
  EXPECT_TRUE(draft) << to_string(draft.error());
  const std::string text = draft_text(*draft, "2026-12-19");
  const auto cluster = parse_cluster(text, "home.yaml");
  EXPECT_TRUE(cluster) << to_string(cluster.error()) << "\n" << text;
  return cluster.value_or(Cluster{});
}

TEST(Draft, DescribesTheRecordedLab) {
  const std::vector<SurveyedNode> nodes{
      recorded("10.77.0.11", "lab/prod.txt"), recorded("10.77.0.12", "lab/mirror.txt"),
      recorded("10.77.0.13", "lab/load.txt"), recorded("10.77.0.14", "lab/dash.txt")};
  const auto draft = draft_cluster(nodes, {.name = "home"});
  ASSERT_TRUE(draft) << to_string(draft.error());
  const std::string text = draft_text(*draft, "2026-12-19");
  EXPECT_TRUE(parse_cluster(text, "home.yaml"));
  mocks::expect_golden("init/lab/cluster.yaml", text);
}

TEST(Draft, SaysInTheFileWhatItWasMadeWithout) {
  const Argv names{"atlas", "borg", "curie"};
  const auto address = [](std::size_t i) { return fmt::format("10.77.0.2{}", i + 1); };
  std::vector<SurveyedNode> whole;
  for (const std::string& name : names)
    whole.push_back(recorded(address(whole.size()), "abc/" + name + ".txt"));
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string printed = read_file("tests/golden/init/abc/" + names[i] + ".txt").value();
    for (const auto& [section, changed] :
         mocks::with_each_section_unknown(printed + "== managers\n== end\n")) {
      SCOPED_TRACE(section + " of " + names[i]);
      std::vector<SurveyedNode> nodes = whole;
      nodes[i] = surveyed_by(whole[i].ssh, changed);
      const auto draft = draft_cluster(nodes, {.name = "abc", .url = "https://cloud.abc.test/"});
      if (!draft) continue;  // it has refused
      const std::string text = draft_text(*draft, "2026-12-19");
      EXPECT_THAT(text, testing::ContainsRegex(std::string("# INCOMPLETE.*") + mocks::kWhyUnknown));
      EXPECT_TRUE(parse_cluster(text, "abc.yaml"));
      if (section == "managers") {
        EXPECT_THAT(draft->cluster.runbook.value().repair, ElementsAre());
      }
    }
  }
}

const char* const kWithData = R"(== addresses
192.0.2.11/24
fd00::11/64
== resources
resource r0 { disk /dev/vg/r0; on one { node-id 0; } on two { node-id 1; } }
== events2
exists resource name:r0 role:Primary suspended:no
exists -
)";

TEST(Draft, ProposesWhatAPersonDoesWhenThePrimaryIsGone) {
  const std::vector<SurveyedNode> nodes{recorded("10.77.0.21", "abc/atlas.txt"),
                                        recorded("10.77.0.22", "abc/borg.txt"),
                                        recorded("10.77.0.23", "abc/curie.txt")};
  const auto draft =
      draft_cluster(nodes, {.name = "abc", .url = "https://cloud.abc.test/", .power = {"./power"}});
  ASSERT_TRUE(draft) << to_string(draft.error());
  const std::string text = draft_text(*draft, "2026-12-24");
  const auto cluster = parse_cluster(text, "abc.yaml");
  ASSERT_TRUE(cluster) << to_string(cluster.error());
  EXPECT_EQ(cluster->drbd->mount, "/srv/cloud");
  EXPECT_EQ(cluster->drbd->disk, "/dev/mapper/data");
  EXPECT_THAT(cluster->nodes[1].power.off, ElementsAre(testing::EndsWith("/power"), "borg", "off"));
  mocks::expect_golden("init/abc/cluster.yaml", text);
}

// Where the volume is mounted by hand, and whom the way in passes users to cannot be seen.
TEST(Draft, MountsByHandWhereThereIsNoUnitAndSaysWhatItDidNotSee) {
  const char* const front = "== name\nfront\n== listeners\n443 nginx.service 0.0.0.0\n";
  const auto draft = draft_cluster(
      {surveyed("192.0.2.11",
                std::string("== name\none\n== volumes\n/dev/drbd0 /data\n") + kWithData),
       surveyed("192.0.2.12",
                "== name\ntwo\n== resources\nresource r0 { on one { node-id 0; } on two { node-id "
                "1; } }\n== events2\n"
                "exists resource name:r0 role:Secondary suspended:no\nexists -\n"),
       surveyed("192.0.2.13", front)},
      {.name = "home"});
  ASSERT_TRUE(draft && draft->cluster.runbook);
  EXPECT_THAT(draft->cluster.runbook->steps[1].run, ElementsAre("mount", "/dev/drbd0", "/data"));
  EXPECT_THAT(draft->cluster.runbook->restore[0].run, ElementsAre("umount", "/data"));
  EXPECT_THAT(draft->notes.at("runbook"),
              HasSubstr("not seen, so add it: how users are sent to two"));
}

const char* const kControl = R"(== name
ctl.example.org
== addresses
192.0.2.13/24
fd00::13/64
== ingresses
{"items":[{"metadata":{"name":"cloud","namespace":"apps"},"spec":{"tls":[{"hosts":["cloud.example.org"]}],"rules":[{"host":"cloud.example.org","http":{"paths":[{"path":"/","backend":{"service":{"name":"cloud","port":{"number":80}}}}]}}]}}]}
== services
{"items":[{"metadata":{"name":"cloud","namespace":"apps"},"spec":{"selector":{"app":"cloud"}}}]}
)";

TEST(Draft, WhereKubernetesServesThePodsAreThoseOfTheIngress) {
  const Cluster cluster =
      cluster_of({surveyed("192.0.2.13", kControl),
                  surveyed("192.0.2.11", std::string("== name\none\n") + kWithData),
                  surveyed("192.0.2.12",
                           "== name\ntwo\n== resources\nresource r0 { on one { node-id 0; } on two "
                           "{ node-id 1; } }\n")},
                 {.name = "home"});
  ASSERT_TRUE(cluster.service && cluster.service->pods && cluster.drbd);
  EXPECT_EQ(cluster.service->url, "https://cloud.example.org/");
  EXPECT_EQ(cluster.service->pods->name_space, "apps");
  EXPECT_EQ(cluster.service->pods->selector, "app=cloud");
  EXPECT_THAT(cluster.nodes[0].roles, ElementsAre("control"));
  EXPECT_EQ(cluster.nodes[0].name, "ctl");
  EXPECT_THAT(cluster.nodes[0].more_addresses, ElementsAre("fd00::13"));
  EXPECT_THAT(cluster.nodes[1].roles, ElementsAre("drbd-primary", "service"));
  EXPECT_EQ(cluster.drbd->resource, "r0");
  EXPECT_THAT(cluster.drbd->nodes, ElementsAre("one", "two"));
}

TEST(Draft, TheHostNameFallsBackToTheIngressCertificate) {
  const std::vector<SurveyedNode> nodes{
      surveyed("192.0.2.11", std::string("== name\none\n== listeners\n443 nginx.service *\n"
                                         "== certificate-names\ninside.example.org\n") +
                                 kWithData),
      surveyed("192.0.2.12",
               "== name\ntwo\n== resources\nresource r0 { on one { node-id 0; } on two { node-id "
               "1; } }\n"),
      surveyed("192.0.2.13",
               "== name\nfront\n== listeners\n443 haproxy.service 0.0.0.0\n"
               "== certificate-names\n*.example.org\ncloud.example.org\n")};
  const Cluster cluster = cluster_of(nodes, {.name = "home"});
  ASSERT_TRUE(cluster.service);
  EXPECT_EQ(cluster.service->url, "https://cloud.example.org/");
  EXPECT_THAT(cluster.service->units, ElementsAre("nginx.service"));
  EXPECT_EQ(draft_cluster(nodes, {.name = "home"})->users_reach, "192.0.2.13");
}

// What programs have until somebody gives them a certificate, and who a node is to itself.
TEST(Draft, ADefaultCertificateGivesNoHostName) {
  for (const char* name :
       {"4f1a9be2.6e3b5d8f.traefik.default", "localhost", "localhost.localdomain", "ingress.local",
        "one.home.example", "one", "kubernetes.default.svc.cluster.local"}) {
    const auto draft = draft_cluster(
        {surveyed("192.0.2.11",
                  std::string("== name\none.home.example\n== listeners\n443 traefik.service *\n"
                              "== certificate-names\n") +
                      name + "\n")},
        {.name = "home"});
    ASSERT_TRUE(draft);
    EXPECT_FALSE(draft->cluster.service) << name;
  }
}

TEST(Draft, NodesHaveTheirNamesInShortWhereThatIsEnough) {
  const auto member = [](const char* address, const std::string& name) {
    return surveyed(address,
                    "== name\n" + name + "\n== addresses\n" + address +
                        "/24\n== resources\nresource r0 { on cloud.berlin.example { node-id "
                        "0; } on cloud.hamburg.example { node-id 1; } on curie.example { "
                        "node-id 2; } }\n");
  };
  const Cluster cluster = cluster_of(
      {member("192.0.2.11", "cloud.berlin.example"), member("192.0.2.12", "cloud.hamburg.example"),
       member("192.0.2.13", "curie.example")},
      {.name = "home"});
  ASSERT_TRUE(cluster.drbd);
  EXPECT_THAT(cluster.drbd->nodes,
              ElementsAre("cloud.berlin.example", "cloud.hamburg.example", "curie"));
  EXPECT_EQ(cluster.nodes[2].name, "curie");
}

// Typed by a name that ssh_config knows, and in Kubernetes by a network of its own.
TEST(Draft, ANodeIsWhereTheOthersReachIt) {
  const Cluster cluster = cluster_of(
      {surveyed("atlas",
                "== name\natlas\n== addresses\n10.88.0.1/16\n10.0.0.2/32\n192.0.2.11/24\n"
                "== reached\n192.0.2.11\n== ingresses\n{}\n== services\n{}\n== nodes\n"
                R"({"items":[{"status":{"addresses":[{"type":"InternalIP","address":"10.0.0.2"},)"
                R"({"type":"ExternalIP","address":"10.88.0.1"}]}}]})"
                "\n"),
       surveyed("192.0.2.12", "== name\nborg\n== addresses\n192.0.2.12/24\n10.88.0.1/16\n")},
      {.name = "home"});
  EXPECT_EQ(cluster.nodes[0].address, "192.0.2.11");
  EXPECT_THAT(cluster.nodes[0].more_addresses, ElementsAre("10.0.0.2"));
  EXPECT_THAT(cluster.nodes[1].more_addresses, testing::IsEmpty());
}

TEST(Draft, SaysWhatItLeftOut) {
  const auto draft = draft_cluster(
      {surveyed("192.0.2.11", std::string("== name\none\n") + kWithData)}, {.name = "x"});
  ASSERT_TRUE(draft) << to_string(draft.error());
  EXPECT_FALSE(draft->cluster.drbd);
  EXPECT_THAT(draft_text(*draft, "2026-12-19"),
              HasSubstr("# drbd:  # r0 also runs on two: name every node to `ernstfall init`"));
}

// Linstor's tiebreaker, DRBD's own names, and peers that it knows by their addresses alone.
SurveyedNode member(const std::string& address, const std::string& name, const std::string& file,
                    const std::string& role, const std::string& device) {
  return surveyed(address, "== name\n" + name + "\n== addresses\n" + address + "\n== resources\n" +
                               file + "\n== events2\nexists resource name:r0 role:" + role +
                               "\nexists device name:r0 volume:0 " + device + "\nexists -\n");
}

TEST(Draft, ATiebreakerIsNoStandby) {
  const std::string file =
      "resource r0 { on a { disk /dev/vg/a; } on b { disk /dev/drbd/not/used; } on c { disk none; "
      "} }";
  const Cluster cluster =
      cluster_of({member("192.0.2.11", "a", file, "Primary", "disk:UpToDate client:no"),
                  member("192.0.2.12", "b", file, "Secondary", "disk:Diskless client:no"),
                  member("192.0.2.13", "c", file, "Secondary", "disk:Diskless client:yes")},
                 {.name = "home"});
  ASSERT_TRUE(cluster.drbd);
  EXPECT_THAT(cluster.drbd->nodes, ElementsAre("a", "b", "c"));
  EXPECT_THAT(cluster.nodes[0].roles, ElementsAre("drbd-primary"));
  EXPECT_THAT(cluster.nodes[1].roles, ElementsAre("drbd-secondary")) << "its disk has failed";
  EXPECT_THAT(cluster.nodes[2].roles, testing::IsEmpty());
}

TEST(Draft, FloatingPeersAreFoundByTheirAddresses) {
  const std::string file =
      "resource r0 { floating ipv4 192.0.2.12:7789 { node-id 0; disk /dev/vg/b; }"
      " floating ipv4 192.0.2.11:7789 { node-id 1; disk /dev/vg/a; }"
      " floating ipv6 [2001:db8::13]:7789 { node-id 2; } }";
  const auto draft =
      draft_cluster({member("192.0.2.11", "one", file, "Primary", "disk:UpToDate client:no"),
                     member("192.0.2.12", "two", file, "Secondary", "disk:UpToDate client:no")},
                    {.name = "home"});
  ASSERT_TRUE(draft && draft->cluster.drbd);
  EXPECT_THAT(draft->cluster.drbd->nodes, ElementsAre("two", "one"));
  EXPECT_EQ(draft->notes.at("drbd"),
            "r0 also runs on 2001:db8::13: name every node to `ernstfall init`");
}

TEST(Draft, ProposesARestartUnlessThatWouldHitOthers) {
  const auto repair = [](const std::string& said) {
    const Cluster cluster = cluster_of({surveyed("192.0.2.11", "== name\none\n" + said)},
                                       {.name = "home", .url = "https://cloud.example.org/"});
    return cluster.runbook ? join(cluster.runbook->repair.at(0).run, " ") : "";
  };
  const std::string nginx = "== listeners\n443 nginx.service *\n";
  EXPECT_THAT(repair(nginx), HasSubstr("systemctl restart"));
  EXPECT_THAT(repair(kControl), HasSubstr("--replicas=0")) << "never two pods at once";
  EXPECT_EQ(repair(nginx + "== managers\npacemaker\n"), "");
  EXPECT_EQ(repair("== listeners\n443 docker.service *\n"), "");
}

TEST(Draft, ProposesATimeScaleForSlowNodes) {
  SurveyedNode node = surveyed("192.0.2.11", "== name\none\n");
  EXPECT_EQ(cluster_of({node}, {.name = "home"}).time_scale, 1);
  node.sections["survey-ns"] = "25000000000";
  EXPECT_EQ(cluster_of({node}, {.name = "home"}).time_scale, 3);
  node.sections["round-trip-ns"] = "4000000000";
  EXPECT_EQ(cluster_of({node}, {.name = "home"}).time_scale, 4);
  EXPECT_EQ(cluster_of({node}, {.name = "home", .time_scale = 6}).time_scale, 6);
}

TEST(Draft, TwoNodesOfOneNameAreRefused) {
  const auto draft = draft_cluster(
      {surveyed("192.0.2.11", "== name\ndebian\n"), surveyed("192.0.2.12", "== name\ndebian\n")},
      {.name = "home"});
  ASSERT_FALSE(draft);
  EXPECT_EQ(draft.error().code, Errc::usage);
  EXPECT_THAT(draft.error().what, HasSubstr("both call themselves debian"));
}

TEST(Draft, WhatANodeCouldNotSayIsNamed) {
  EXPECT_THAT(surveyed("192.0.2.11", "== name\none\n!! listeners ss is not there\n").unknown(),
              ElementsAre("listeners: ss is not there"));
}

TEST(SshTarget, IsReadAsSshReadsIt) {
  const auto read = [](const char* text) {
    const auto ssh = parse_ssh_target(text);
    return ssh ? fmt::format("{} {} {}", ssh->user, ssh->host, ssh->port) : ssh.error().what;
  };
  EXPECT_EQ(read("root@192.0.2.11"), "root 192.0.2.11 0");
  EXPECT_EQ(read("mirror"), " mirror 0");
  EXPECT_EQ(read("me@mirror:2222"), "me mirror 2222");
  EXPECT_EQ(read("root@fd00::11"), "root fd00::11 0");
  EXPECT_EQ(read("root@[fd00::11]:2222"), "root fd00::11 2222");
  EXPECT_EQ(read("ssh://me@mirror:2222"), "me mirror 2222");
  for (const char* wrong : {"", "root@", "@mirror", "root@mirror:x", "root@mirror:99999", "["})
    EXPECT_THAT(read(wrong), HasSubstr("expected a node as ssh takes it")) << wrong;
}

}  // namespace
}  // namespace ernstfall
