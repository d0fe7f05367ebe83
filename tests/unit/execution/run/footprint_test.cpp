// footprint_test: which changes on a node make a run dirty, and which are notes.
#include "harness/execution/run/state/footprint.h"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {
namespace {

struct PlantedChange {
  std::string fault;  // on prod
  std::string node;
  std::string section;
  std::string was;
  std::string is;
  bool restarted = false;
};

std::vector<StateDifference> differences_by(const PlantedChange& change) {
  Cluster cluster;
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  cluster.service.emplace().units = {"cloud.service"};
  UndoEntry undo;
  undo.what = change.fault + " on prod";
  undo.node = "prod";
  ClusterFacts state;
  auto& sections = state.nodes.emplace_back(change.node, "== end").sections;
  sections = {{"boot", "first\n"},
              {"units", "haproxy.service running\n"},
              {"jobs", "timer backup.service\ntimer mnt-backup.mount\ntransient tunnel.service\n"}};
  sections[change.section] = change.was;
  const nlohmann::json before = state_to_json(state);
  sections[change.section] = change.is;
  if (change.restarted) sections["boot"] = "second\n";
  const Footprint footprint(cluster, {undo});
  return state_differences(before, state, &footprint);
}

bool makes_dirty(const PlantedChange& change) {
  const std::vector<StateDifference> found = differences_by(change);
  EXPECT_FALSE(found.empty()) << "not even a note: " << change.was << " -> " << change.is;
  return std::ranges::any_of(found, &StateDifference::ours);
}

TEST(RunFootprint, WhatNoFaultCanHaveCausedIsANote) {
  for (const PlantedChange& change : std::vector<PlantedChange>{
           {"drbd.rehearse", "load", "units", "", "dump.service running\nmnt-usb.mount mounted"},
           {"drbd.rehearse", "prod", "units", "", "dump.service running"},
           {"drbd.rehearse", "prod", "failed-units", "", "certbot.service"},
           {"drbd.rehearse", "prod", "dm", "", "vg-snap: 0 8 snapshot 253:1 253:2 P 8"},
           {"drbd.rehearse", "mirror", "dm", "data: 0 8 linear 8:1 0", "data: 0 16 linear 8:1 0"},
           {"drbd.rehearse", "prod", "other-drbd", "db Primary healthy", "db Secondary healthy"},
           {"drbd.rehearse", "load", "kubernetes", "", "Deployment a/b has 0 of 1 replicas"},
           {"net.delay", "prod", "mounts", "", "/dev/sdb1 /mnt/usb ext4 rw"},
           {"net.delay", "prod", "mounts", "/dev/sdb1 /mnt/usb ext4 rw", ""},
           {"net.delay", "dash", "links", "", "wg0: <UP> mtu 1420"},
           {"net.delay", "prod", "other-drbd", "", "pvc-1 Primary healthy"},
           {"net.delay", "prod", "other-drbd", "db Secondary not-UpToDate", "db Secondary healthy"},
           {"node.power-off", "dash", "failed-units", "", "certbot.service"},
           {"node.power-off", "prod", "units", "backup.service running", "", true},
           {"node.power-off", "prod", "mounts", "/dev/sdb1 /mnt/backup ext4 rw", "", true}})
    EXPECT_FALSE(makes_dirty(change)) << change.fault << ": " << change.was << " -> " << change.is;
}

TEST(RunFootprint, TheUnitThatAPromoterStartsOnDemandCountsOnlyIfItFails) {
  EXPECT_TRUE(
      differences_by({"node.reboot", "prod", "units", "drbd@r0.service exited", "", true}).empty());
  EXPECT_TRUE(makes_dirty({"node.reboot", "prod", "failed-units", "", "drbd@r0.service", true}));
}

TEST(RunFootprint, OurMarksAreDirtyOnEveryNode) {
  for (const PlantedChange& change : std::vector<PlantedChange>{
           {"drbd.rehearse", "dash", "marks", "", "a filter of tc on eth0 ingress: 3031"},
           {"drbd.rehearse", "dash", "links", "", "ef0123abcdi: <UP> mtu 1500"},
           {"drbd.rehearse", "dash", "dm", "", "ernstfall-0123abcd: 0 8 snapshot 8:1 7:0 N 8"},
           {"drbd.rehearse", "dash", "mounts", "",
            "/dev/sdb1 /mnt/usb ext4 rw\n/dev/mapper/ernstfall-0123abcd /mnt ext4 rw"}})
    EXPECT_TRUE(makes_dirty(change)) << change.is;
}

TEST(RunFootprint, WhatAFaultMayHaveCausedIsDirty) {
  for (const PlantedChange& change : std::vector<PlantedChange>{
           {"net.delay", "prod", "qdisc", "", "qdisc netem 8001: dev eth0 root delay 100ms"},
           {"net.isolate", "prod", "nft", "",
            "table inet filter {\n\tchain in {\n\t\tdrop\n\t}\n}"},
           {"net.isolate", "load", "failed-units", "", "haproxy.service"},
           {"net.isolate", "load", "kubernetes", "", "node prod is not Ready"},
           {"net.isolate", "mirror", "other-drbd", "db Primary healthy", "db Primary disconnected"},
           {"net.isolate", "mirror", "units", "", "cloud.service running"},
           {"net.isolate", "mirror", "units", "mail.service running", "", true},
           {"disk.slow", "prod", "dm", "data: 0 8 linear 8:1 0", "data: 0 8 delay 8:1 0 200"},
           {"disk.error", "prod", "mounts", "/dev/sdb1 /data ext4 rw", "/dev/sdb1 /data ext4 ro"},
           {"disk.error", "prod", "ext4-errors", "", "3 errors"},
           {"disk.fill", "prod", "failed-units", "", "backup.service"},
           {"unit.stop", "prod", "masked", "", "/run/systemd/system/web.service"},
           {"resource.memory", "prod", "units", "mail.service running", ""},
           {"drbd.rehearse", "mirror", "drbd", "Secondary UpToDate", "Secondary Outdated"},
           {"drbd.rehearse", "mirror", "refused-writes", "", "/srv/cloud: Input/output error"},
           {"node.reboot", "prod", "units", "tunnel.service running", "", true},
           {"node.reboot", "prod", "mounts", "/dev/mapper/vault /vault ext4 rw", "", true},
           {"node.reboot", "prod", "sysctls", "/proc/sys/net/ipv4/ip_forward:1",
            "/proc/sys/net/ipv4/ip_forward:0", true}})
    EXPECT_TRUE(makes_dirty(change)) << change.fault << ": " << change.was << " -> " << change.is;
}

}  // namespace
}  // namespace ernstfall
