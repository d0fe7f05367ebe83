// k8s_facts: what `check` knows about Kubernetes. Nodes are named as in the cluster file.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/execution/path/path.h"
#include "harness/foundation/core/result.h"
#include "harness/input/kubernetes/as_found.h"

namespace ernstfall {

struct K8sNode {
  std::string name;
  std::string in_api;                  // as kubectl has to be told: "kube2.home.example"
  std::string host_name;               // by which volumes are bound to it
  std::string ready;                   // "True", "False", "Unknown"
  std::vector<std::string> pressures;  // "DiskPressure" ...
  bool cordoned = false;
  bool out_of_service = false;  // its pods are ended by force
  bool control = false;
  bool etcd = false;
  std::string version;  // "v1.31.4+k3s1"
};

// A folder of the node that a pod sees: "Directory" must be there, "" and "DirectoryOrCreate" need not.
struct K8sFolder {
  std::string path;
  std::string type;
};

struct K8sPod {
  std::string name;        // "default/cloud-5d9c-x2x"
  std::string controller;  // "deployment/cloud"; empty: none, or none that can be named
  std::string node;
  bool serves = false;  // it answers users, by the cluster file
  bool ended = false;   // and was meant to
  bool ready = false;
  std::string problem;  // "CrashLoopBackOff", "Pending"
  std::string gone_by;  // it was told to end, and should have by then: "2026-12-19T02:00:00Z"
  bool out_of_memory = false;  // why a container of it was ended last
  bool killed_first = false;   // of all pods, when the node's memory is full
  bool follows_volume =
      false;  // by the step pod-follows-volume, which moves it in place of Kubernetes
  bool asked_whether_ready = false;
  std::optional<double>
      stays_s;  // on a node that is gone, before another one is made; none: for ever
  std::vector<std::string> images;
  std::vector<std::string> blind_probes;  // paths that answer 200 whatever the state of the service
  std::vector<std::string> claims;        // "default/cloud-data"
  std::vector<K8sFolder> folders;
};

struct K8sDeployment {
  std::string name;  // "kube-system/coredns"
  int replicas = 1;
  bool rolling = false;  // a new pod begins before the old one has ended
  std::vector<std::string> claims;
};

struct K8sClaim {
  std::string name;
  std::string volume;
  bool one_node = false;  // only one node at a time may use it
};

struct K8sVolume {
  std::string name;
  std::vector<std::string> nodes;  // the only ones that can use it; empty: any
  std::optional<K8sFolder> folder;
};

struct K8sBudget {
  std::string name;
  int pods = 0;
  int may_end = 0;  // how many of them a drain may end now
};

struct K8sFacts {
  std::string node;
  Result<std::string> ready;         // "ok", or what was said instead
  Result<std::string> a_minute_ago;  // by the node's clock
  Result<std::vector<K8sNode>> nodes;
  Result<std::vector<K8sPod>> pods;
  Result<std::vector<K8sDeployment>> deployments;
  Result<std::vector<K8sClaim>> claims;
  Result<std::vector<K8sVolume>> volumes;
  Result<std::vector<K8sBudget>> budgets;
  Result<std::vector<std::string>> outdated_traefik;  // only read before an upgrade
  FoundObjects suspensions;
  Result<UserPath> path;  // only read if pods run the service
  std::vector<Hop> hops;  // of that path, also while a node is down and it cannot be completed
};

}  // namespace ernstfall
