// topology_life_test: sites, timings, further resources and neighbours in a topology.
#include <gmock/gmock.h>

#include "lab/identity.h"
#include "lab/lines/lines.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using testing::HasSubstr;
using testing::Not;

Result<Topology> pair_lab_with(const std::string& rest, const std::string& in_drbd = "") {
  const testing_support::TempFolder folder;
  ERNSTFALL_CHECK(write_file_atomic(folder.path() / "lab.yaml", R"(lab: l
nodes: {a: {address: 10.77.0.11}, b: {address: 10.77.0.12}, c: {address: 10.77.0.13}}
drbd: {resource: r0, primary: a, secondary: b)" + in_drbd + "}\n" + rest));
  return load_topology(folder.path() / "lab.yaml");
}

TEST(LivedInTopology, TheOwnersClusterHasDefaultTimingsAndAHomeLine) {
  const Topology lab = load_topology(*named_topology("owner-lived-in")).value();
  EXPECT_EQ(lab.k3s->node_grace, std::chrono::seconds(40));
  EXPECT_EQ(lab.k3s->pod_toleration, std::chrono::minutes(5));
  EXPECT_GE(lab.extents_to_touch(), 1237U);
  EXPECT_EQ(lab.replication_bits_per_s(), 20e6);
  EXPECT_NE(bridge_name(lab, "mirror"), bridge_name(lab, "prod"));
  for (const char* option : {"ping-", "al-extents", "-rate", "wfc-"})
    EXPECT_THAT(drbd_configuration(lab), Not(HasSubstr(option)));
}

TEST(LivedInTopology, StatedValuesWinOverDefaultTimings) {
  const Topology lab = pair_lab_with("timings: default\nk3s: {server: c, node_grace: 9s}",
                                     ", net: {csums-alg: sha1}")
                           .value();
  EXPECT_EQ(lab.k3s->node_grace, std::chrono::seconds(9));
  EXPECT_THAT(drbd_configuration(lab), HasSubstr("csums-alg sha1;"));
}

TEST(LivedInTopology, OnlyLinesBetweenThePairLimitReplication) {
  const auto rate = [](const char* slow, const char* fast) {
    return pair_lab_with(fmt::format("sites: {{x: {{nodes: [{}], out: 2Mbit, in: 1Mbit}},\n"
                                     "        y: {{nodes: [{}], out: 3Mbit, in: 4Mbit}}}}",
                                     slow, fast))
        .value()
        .replication_bits_per_s();
  };
  EXPECT_EQ(rate("a", "b"), 1e6);
  EXPECT_EQ(rate("c", "b"), 3e6);
  EXPECT_EQ(rate("a, b", "c"), std::nullopt);
}

TEST(LivedInTopology, AFurtherResourceHasItsOwnDeviceDiskAndPort) {
  const Topology lab = pair_lab_with("", ", others: {db: {primary: b, size: 64MiB}}").value();
  EXPECT_EQ(lab.data_disk_bytes(), 320U << 20U);
  for (const char* part : {"resource db", "/dev/drbd1;", "/dev/mapper/db;", "10.77.0.12:7790;"})
    EXPECT_THAT(drbd_configuration(lab, 1), HasSubstr(part));
}

TEST(LivedInTopology, RefusesWhatTheRestOfTheLabCannotCarry) {
  const auto refusal = [](const std::string& rest, const std::string& in_drbd = "") {
    const auto lab = pair_lab_with(rest, in_drbd);
    return !lab && lab.error().code == Errc::usage ? to_string(lab.error()) : "not refused";
  };
  const std::string full = "volume: {full_activity_log: true}\n";
  const std::string managed =
      "service: {name: s, user: u, address: 10.77.0.20, manager: m.service}";
  EXPECT_THAT(refusal("machines: libvirt\nsites: {x: {nodes: [b], out: 1Mbit, in: 1Mbit}}"),
              HasSubstr("sites: not with"));
  EXPECT_THAT(refusal(full + "timings: default\nservice: {name: s, user: u, ingress: c}"),
              HasSubstr("this needs 6.4 GiB"));
  EXPECT_THAT(refusal(full), HasSubstr("volume: needs"));
  EXPECT_THAT(refusal(full + managed), HasSubstr("full_activity_log: not with"));
  EXPECT_THAT(refusal(managed, ", others: {db: {primary: a}}"), HasSubstr("no \"others\""));
  EXPECT_THAT(refusal("neighbours: {users: [c]}"), HasSubstr("users: there is no"));
  EXPECT_THAT(refusal("neighbours: {pods: true}"), HasSubstr("pods: needs"));
}

}  // namespace
}  // namespace ernstfall
