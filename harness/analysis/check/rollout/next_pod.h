// next_pod: the service's pod as an upgrade would make it, for the rules and the commands. Pure.
#pragma once

#include "harness/execution/facts/cluster_facts.h"
#include "harness/execution/path/obstacles.h"

namespace ernstfall {

// An image that the kubelet may have to get before the new pod starts.
struct NextImage {
  std::string name;       // as the owner gave it
  std::string reference;  // that the commands use: the tried digest, wherever that is possible
  std::string policy;
  bool is_missing = false;   // on the node that serves
  bool is_stale = false;     // that node has another image under this name than the tried one
  bool is_imported = false;  // that node knows no digest of it
};

struct NextPod {
  const ClusterFacts& facts;
  const K8sFacts& api;
  OwnedPod now;
  Json manifest = {};  // null: there is none
  Json pod = {};
  std::size_t container = 0;  // that is upgraded

  const Hop& hop() const;
  std::string node() const;  // that serves
  const Json& node_object(const std::string& name) const;
  const Json& live_workload() const;  // null unless it is a Deployment or a StatefulSet
  const Json& next_workload() const;

  bool is_deployment() const { return now.owner.name.starts_with("deployment/"); }
  // Whether the new pod would start before the old one has let go of a volume for one writer.
  bool overlaps() const;
  std::vector<Obstacle> obstacles(const std::string& name) const;
  Argv stray_nodes() const;  // without the volume, and open to the new pod
  std::vector<NextImage> images() const;
};

// Errc::unsupported if no pod runs the service.
Result<NextPod> next_pod_of(const ClusterFacts& facts);

}  // namespace ernstfall
