// twin_test: what a laboratory takes over from a cluster, and what it says it has not.
#include "harness/analysis/twin/twin.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/twin/plan_topology.h"
#include "harness/foundation/core/files.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using testing::ElementsAre;
using testing::Pair;
using testing_support::TempFolder;

constexpr const char* kHome = R"(cluster: home
nodes:
  mirror: {address: 192.0.2.12, ssh: {transport: local}, roles: [drbd-secondary]}
  prod: {address: 192.0.2.11, ssh: {transport: local}, roles: [drbd-primary, service]}
  load: {address: 192.0.2.13, ssh: {transport: local}, roles: [ingress, control], labels: {where: "rack 2"}}
drbd: {resource: data, nodes: [mirror, prod, load]}
service: {url: "https://cloud.example.org:8443/", pods: {selector: app=opencloud}}
)";

constexpr const char* kOptions = R"(resource data {
    options {
        quorum      	majority;
        on-no-quorum	io-error;
    }
    connection {
        net {
            protocol    	A;
            ping-int    	10; # default
            timeout     	40; # 1/10 seconds
            ping-timeout	5; # default
            cram-hmac-alg	"sha256";
            fencing     	resource-and-stonith;
        }
    }
    disk {
        c-max-rate  	51200k; # bytes/second
    }
}
)";

constexpr const char* kFiles = R"(resource data {
    disk /dev/vg/data;
    on mirror { node-id 0; }
    on prod { node-id 1; }
    on load { node-id 2; disk none; }
}
)";

std::vector<DrbdFacts> facts(const std::string& version) {
  std::vector<DrbdFacts> all;
  for (const char* node : {"mirror", "prod", "load"}) {
    DrbdFacts one;
    one.node = node;
    one.sections["version"] = "version: " + version;
    one.options = parse_drbd_options(kOptions);
    one.config = parse_drbd_options(kFiles);
    all.push_back(std::move(one));
  }
  return all;
}

Result<Topology> twin(const GivenPrograms& programs) {
  const auto home = parse_cluster(kHome, "home.yaml");
  EXPECT_TRUE(home) << to_string(home.error());
  return twin_of(*home, facts("9.2.4"), {{"drbd@prod", "9.2.4"}}, programs);
}

TEST(Twin, HasEachNodesFirewallOrSaysThatItIsNotKnown) {
  Topology lab = twin({}).value();
  copy_hardening({"prod", "== firewall\nufw\n== needrestart\n== end\n"}, 0, lab);
  copy_hardening({"prod", "== firewall\nnone\n== end\n"}, 1, lab);
  copy_hardening({"prod", "!! firewall a password is required\n== end\n"}, 2, lab);
  EXPECT_EQ(lab.nodes[1].firewall, LabFirewall::none);
  for (const char* part : {"firewall: ufw", "needrestart: true", ", firewall]"})
    EXPECT_THAT(topology_text(lab), testing::HasSubstr(part));
}

TEST(Twin, HasNamesThatAMachineOfALabCanHave) {
  std::string home = kHome;
  for (const auto& [from, to] :
       {std::pair<std::string, std::string>{"prod", "Cloud.berlin.example"},
        {"load", "cloud.hamburg_2"}})
    for (std::size_t at = 0; (at = home.find(from, at)) != std::string::npos; at += to.size())
      home.replace(at, from.size(), to);
  const auto cluster = parse_cluster(home, "home.yaml");
  ASSERT_TRUE(cluster) << to_string(cluster.error());
  const auto lab = twin_of(*cluster, facts("9.2.4"), {}, {});
  ASSERT_TRUE(lab);
  EXPECT_EQ(lab->nodes[1].name, "cloud-berlin-example");
  EXPECT_EQ(lab->ingress, "cloud-hamburg-2");
  EXPECT_NE(lab->find(lab->drbd_primary), nullptr);
  EXPECT_NE(lab->find(lab->drbd_secondary), nullptr);
}

TEST(Twin, HasTheSameNodesAndSettings) {
  const auto lab = twin({});
  ASSERT_TRUE(lab);
  EXPECT_EQ(lab->name, "home-twin");
  EXPECT_EQ(lab->drbd_primary, "prod") << "by its role, not by its place in the file";
  EXPECT_EQ(lab->drbd_secondary, "mirror");
  EXPECT_EQ(lab->drbd_protocol, "A");
  EXPECT_THAT(lab->drbd_net, ElementsAre(Pair("ping-int", "10"), Pair("timeout", "40")));
  EXPECT_THAT(lab->drbd_disk, ElementsAre(Pair("c-max-rate", "51200k")));
  EXPECT_EQ(lab->ingress, "load");
  EXPECT_EQ(lab->service_name, "cloud.example.org");
}

TEST(Twin, SaysWhatItHasNot) {
  EXPECT_THAT(twin({})->twin->lacks,
              ElementsAre("members", "quorum", "fencing", "kubernetes", "service"));
  const auto whole = twin({.drbd_nine = true, .opencloud = true});
  EXPECT_THAT(whole->twin->lacks, ElementsAre("fencing", "kubernetes"));
  EXPECT_THAT(whole->drbd_diskless, ElementsAre("load"));
  EXPECT_EQ(whole->drbd_quorum, "majority");
  EXPECT_EQ(whole->drbd_on_no_quorum, "io-error");
}

TEST(Twin, ItsFileIsATopologyFile) {
  const TempFolder folder;
  const auto path = folder.path() / "twin.yaml";
  const auto made = twin({});
  ASSERT_TRUE(write_file_atomic(path, topology_text(*made)));
  const auto read = load_topology(path);
  ASSERT_TRUE(read) << to_string(read.error()) << topology_text(*made);
  EXPECT_EQ(topology_text(*read), topology_text(*made));
  ASSERT_TRUE(read->twin);
  EXPECT_EQ(read->twin->versions.at("drbd@prod"), "9.2.4");
  EXPECT_EQ(read->find("load")->labels.at("where"), "rack 2");
}

Result<Topology> read_back(const Topology& lab, GivenPrograms given = {}) {
  const TempFolder folder;
  EXPECT_TRUE(write_file_atomic(folder.path() / "twin.yaml", topology_text(lab)));
  return load_topology(folder.path() / "twin.yaml", given);
}

TEST(Twin, RunsKubernetesWithTheClustersTimeouts) {
  auto home = parse_cluster(kHome, "home.yaml");
  home->nodes[1].roles.emplace_back("control");
  LabK3s timeouts;
  timeouts.node_grace = std::chrono::seconds(50);
  timeouts.pod_toleration = std::chrono::minutes(5);
  const auto lab = read_back(*twin_of(*home, facts("9.2.4"), {}, {}, timeouts));
  ASSERT_TRUE(lab) << to_string(lab.error());
  ASSERT_TRUE(lab->k3s);
  EXPECT_EQ(lab->k3s->server, "prod");
  EXPECT_THAT(lab->k3s->agents, ElementsAre("mirror", "load"));
  EXPECT_THAT(lab->find("load")->roles, ElementsAre("ingress"));
  EXPECT_EQ(lab->k3s->node_grace, timeouts.node_grace);
  EXPECT_EQ(lab->k3s->pod_toleration, timeouts.pod_toleration);
  EXPECT_THAT(lab->twin->lacks,
              ElementsAre("members", "quorum", "fencing", "manifests", "control-plane", "service"));
  const auto owner = load_topology(*named_topology("owner"));
  EXPECT_EQ(lab->packages, owner->packages) << "both labs share one image";
  EXPECT_EQ(lab->overlays, owner->overlays);
}

TEST(Twin, OfAStockK3sHasItsPodsOnTheSameNodes) {
  const Cluster home = parse_cluster(kHome, "home.yaml").value();
  UserPath path = path_of(home);
  path.add({HopKind::ingress, "Traefik", {"prod"}});
  path.add({HopKind::dns, "CoreDNS", {"mirror", "load"}});
  path.kubernetes = {{"prod", {.in_api = {}, .memory_bytes = 8e9}},
                     {"mirror", {.in_api = {}, .memory_bytes = 32e9}}};
  const auto lab = read_back(*twin_of(home, facts("9.2.4"), {}, {}, LabK3s(), path));
  ASSERT_TRUE(lab) << to_string(lab.error());
  EXPECT_THAT(topology_text(*lab),
              testing::HasSubstr("stock: {traefik: [prod], coredns: [load, mirror]}"));
  EXPECT_GT(lab->find("mirror")->memory_bytes, lab->find("prod")->memory_bytes);
  EXPECT_EQ(lab->overlays, load_topology(*named_topology("stock-k3s"))->overlays);
}

TEST(Twin, RunsKubernetesOnEveryNodeThatTheApiLists) {
  Cluster home = parse_cluster(kHome, "home.yaml").value();
  home.nodes.emplace_back().name = "edge";
  UserPath path = path_of(home);
  const auto runs_on_edge = [&] {
    return twin_of(home, facts("9.2.4"), {}, {}, LabK3s(), path).value().runs_k3s("edge");
  };
  EXPECT_FALSE(runs_on_edge());
  path.kubernetes["edge"] = {};
  EXPECT_TRUE(runs_on_edge());
}

TEST(Twin, OfAPlanGetsAHosterAndAddressTranslationOnlyIfItsStepsNeedThem) {
  const TempFolder folder;
  const auto lab_for = [&folder](bool needs_both) {
    TwinWishes wishes;
    wishes.name = "home-plan";
    wishes.has_hoster = wishes.needs_nat = needs_both;
    const std::filesystem::path file = folder.path() / "twin.yaml";
    EXPECT_TRUE(
        write_file_atomic(file, topology_for_plan(*named_topology("owner"), wishes).value()));
    return load_topology(file).value();
  };
  EXPECT_FALSE(lab_for(false).hoster || lab_for(false).nat);
  EXPECT_TRUE(lab_for(true).hoster && lab_for(true).nat);
}

TEST(Twin, HasWhatOpenCloudNeedsToStart) {
  const auto lab = read_back(*twin({.opencloud = true}));  // without the environment variable
  ASSERT_TRUE(lab) << to_string(lab.error());
  const auto shipped = load_topology(*named_topology("opencloud"));
  EXPECT_TRUE(lab->runs_opencloud);
  EXPECT_EQ(lab->overlays, shipped->overlays);
  EXPECT_EQ(lab->drbd_bytes, shipped->drbd_bytes);
  EXPECT_EQ(lab->find("mirror")->memory_bytes, shipped->find("mirror")->memory_bytes);
}

TEST(Twin, RunsOpenCloudInAPodEvenOnTheControlNode) {
  auto home = parse_cluster(kHome, "home.yaml");
  home->nodes[1].roles.emplace_back("control");
  const auto lab = read_back(*twin_of(*home, facts("9.2.4"), {}, {.opencloud = true}, LabK3s()));
  ASSERT_TRUE(lab) << to_string(lab.error());
  const auto owner = load_topology(*named_topology("owner"), {.opencloud = true});
  EXPECT_TRUE(lab->runs_opencloud);
  EXPECT_EQ(lab->overlays, owner->overlays);
  EXPECT_EQ(lab->find("prod")->memory_bytes, 2ULL << 30U);
}

TEST(Twin, NeedsAPair) {
  auto home = parse_cluster(kHome, "home.yaml");
  home->drbd.reset();
  const auto lab = twin_of(*home, {}, {}, {});
  ASSERT_FALSE(lab);
  EXPECT_EQ(lab.error().code, Errc::unsupported);
}

}  // namespace
}  // namespace ernstfall
