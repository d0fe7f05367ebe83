// test_pod: a pod from the service's template that Kubernetes takes to the brink of its start. Pure.
//
// Each container's last variable comes from a ConfigMap that does not exist. The kubelet makes the
// pod's network, fetches its images and reads its settings, but never creates a container.
// Its labels have other values, so that no Service, controller or step takes it for the real pod.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall::way {

inline constexpr const char* kMarkLabel = "ernstfall-test";  // test_pod.sh deletes by it
inline constexpr const char* kNameLabel = "ernstfall-test-pod";

struct TestPod {
  Hop hop;
  Json real;       // as it runs on the Primary
  Json successor;  // what its controller would create; only for a dry run
  Json object;     // as it is sent, and later as the API shows it

  bool is_elsewhere() const { return object_namespace(object) != object_namespace(real); }
};

std::vector<Json> running_pods(const ApiLists& api, const Hop& hop);
// One for each workload that moves with the volume, the service's first.
std::vector<TestPod> plan_test_pods(const ApiLists& api, const UserPath& path,
                                    const std::string& standby, const std::string& mark);
// For a namespace that takes no further pod, as under a quota that the real one uses up.
void move_elsewhere(TestPod& pod);
// The user as whom Kubernetes creates this pod. Empty for a controller that is not its own.
std::string controller_account(const Json& pod);
// Whether the template differs from the running pod in what the kubelet checks only after the
// point at which the test pod is held.
bool has_late_checks(const TestPod& pod);
// Below every other pod, so a test pod displaces none and makes way for any.
Json test_priority_class(const std::string& mark);
// Copies that treat each test pod as its real one. They change nothing between other pods.
std::vector<Json> test_policies(const ApiLists& api, const std::vector<TestPod>& pods,
                                const std::string& mark);

struct TestPodState {
  bool has_arrived = false;
  std::string reason = {};  // Kubernetes' own, if it has one
};
TestPodState state_of(const Json& pod, const Json& warnings, const std::string& mark);

}  // namespace ernstfall::way
