// test_policies: NetworkPolicies only add to each other, so a copy allows just what it names anew.
#include "harness/execution/rehearsal/way/test_pod.h"
#include "harness/input/kubernetes/selectors.h"

namespace ernstfall::way {
namespace {

// Of a policy's specification or of a peer, which keeps its choice of namespaces.
Json for_test_pod(Json holder, const TestPod& pod) {
  holder["podSelector"] = {{"matchLabels", {{kNameLabel, object_name(pod.object)}}}};
  return holder;
}

bool means_real_pod(const Json& holder, const TestPod& pod) {
  return holder.contains("podSelector") && matches_labels(holder["podSelector"], pod.real);
}

void add_test_peers(Json& rule, const std::vector<TestPod>& pods) {
  for (const char* peers : {"from", "to"})
    for (const Json& peer : objects_of(rule, peers))
      for (const TestPod& pod : pods)
        if (means_real_pod(peer, pod) && !matches_labels(peer["podSelector"], pod.object))
          rule[peers].push_back(for_test_pod(peer, pod));
}

}  // namespace

std::vector<Json> test_policies(const ApiLists& api, const std::vector<TestPod>& pods,
                                const std::string& mark) {
  std::vector<Json> copies;
  for (const Json& policy : api.items("network-policies")) {
    const auto add = [&](const Json& spec) {
      copies.push_back({{"apiVersion", "networking.k8s.io/v1"},
                        {"kind", "NetworkPolicy"},
                        {"metadata",
                         {{"name", fmt::format("{}-{}", mark, copies.size())},
                          {"namespace", object_namespace(policy)},
                          {"labels", {{kMarkLabel, mark}}}}},
                        {"spec", spec}});
    };
    Json spec = json_at(policy, {"spec"});
    for (const char* direction : {"ingress", "egress"})
      if (spec.contains(direction))
        for (Json& rule : spec[direction]) add_test_peers(rule, pods);
    if (spec != json_at(policy, {"spec"})) add(spec);
    for (const TestPod& pod : pods)
      if (object_namespace(policy) == object_namespace(pod.real) && means_real_pod(spec, pod))
        add(for_test_pod(spec, pod));
  }
  return copies;
}

}  // namespace ernstfall::way
