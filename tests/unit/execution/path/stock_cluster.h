// stock_cluster: what K3s 1.36 listed in the lab stock-k3s, and ways to plant something in it.
#pragma once

#include <gmock/gmock.h>

#include "harness/execution/path/forecast.h"
#include "harness/execution/path/pod_hops.h"
#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::path_testing {

class StockCluster : public testing::Test {
 protected:
  StockCluster() {
    std::string section;
    for (const std::string& line :
         split(read_file("tests/golden/stock-k3s/lists.txt").value(), '\n')) {
      if (line.starts_with("== ")) section = line.substr(3);
      if (line.starts_with('{')) lists_[section] = Json::parse(line)["items"];
    }
  }

  // Merges `patch` into the first object whose name begins with `name`, or into a new one.
  Json& change(const std::string& section, const std::string& name,
               const std::string& patch = "{}") {
    Json& list = lists_[section];
    auto found = std::find_if(list.begin(), list.end(), [&name](const Json& one) {
      return object_name(one).starts_with(name);
    });
    Json& object =
        found != list.end()
            ? *found
            : list.emplace_back(Json{{"metadata", {{"name", name}, {"namespace", "default"}}}});
    object.merge_patch(Json::parse(patch));
    return object;
  }
  void change_container(const std::string& patch) {
    change("pods", "cloud")["spec"]["containers"][0].merge_patch(Json::parse(patch));
  }
  void move(const std::string& pod, const std::string& node) {
    change("pods", pod)["spec"]["nodeName"] = node;
  }
  // A StatefulSet on prod, and its Service.
  void add_backend(const std::string& name, int port) {
    const Json labels{{"app", name}};
    Json& pod = change("pods", name + "-0", R"({"spec": {"nodeName": "prod"}})");
    pod["metadata"]["labels"] = labels;
    pod["metadata"]["ownerReferences"][0] = {{"kind", "StatefulSet"}, {"name", name}};
    change("statefulsets", name)["spec"]["selector"]["matchLabels"] = labels;
    change("services", name)["spec"] = {{"selector", labels}, {"ports", {{{"port", port}}}}};
  }
  void take_steered_runbook() {
    cluster_.runbook = pods_runbook(cluster_, steering_for(path(), "mirror"));
  }

  Result<UserPath> try_path(std::string said = "== secret-names\nsecret/known\n") const {
    for (const auto& [section, items] : lists_)
      said += fmt::format("== {}\n{}\n", section, Json{{"items", items}}.dump());
    return path_through_pods(cluster_, ApiLists({"load", said + "== end\n"}));
  }
  UserPath path() const { return try_path().value(); }
  Argv findings() const {
    const UserPath now = path();
    Argv all;
    for (const auto& list : {lone_pods(now, cluster_), blocked_pods(now)})
      for (const PathFinding& one : list) all.push_back(one.what.english());
    return all;
  }
  static std::string outline(const std::vector<Hop>& hops) {
    return join(pluck(hops,
                      [](const Hop& hop) {
                        return fmt::format("{}:{}", name_of(hop.kind), join(hop.nodes, ","));
                      }),
                " ");
  }

  std::map<std::string, Json> lists_;
  Cluster cluster_ = parse_cluster(R"(cluster: home
nodes:
  prod: {address: 10.77.0.11, roles: [drbd-primary, service]}
  mirror: {address: 10.77.0.12, roles: [drbd-secondary, service]}
  load: {address: 10.77.0.13, roles: [control, ingress]}
drbd: {resource: r0, nodes: [prod, mirror], mount: /srv/cloud}
service: {url: "https://cloud.lab.test/", pods: {namespace: default, selector: app=cloud}}
workloads: [{name: deployment/cloud, namespace: default, selector: app=cloud}]
)",
                                   "home.yaml")
                         .value();
};

}  // namespace ernstfall::path_testing
