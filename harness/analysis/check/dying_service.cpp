// dying_service: Kubernetes tells of pods, and dying.sh of the rest.
#include "harness/analysis/check/dying_service.h"

#include "harness/execution/facts/host_sections.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall {
namespace dying_service {
namespace {

using outage::DyingPart;

// One restart may be the end of a fault, and the service on its way back.
constexpr std::int64_t kFewestRestarts = 2;
constexpr std::size_t kMostQuotedBytes = 400;

std::optional<DyingPart> on_node(const NodeFacts& told, Unknowns& unknown) {
  for (const auto& [name, count] : unknown.take("restarts", pairs_of(told, "restarts"))) {
    const std::int64_t restarts = parse_number<std::int64_t>(count).value_or(0);
    if (restarts < kFewestRestarts) continue;
    const std::string words = unknown.take("last-words", told.text("last-words-" + name));
    return DyingPart{name, restarts, elide(trim(words), kMostQuotedBytes)};
  }
  return std::nullopt;
}

// A pod's log is not quoted, because its Secrets are not read, and so could not be masked.
std::optional<DyingPart> in_pod(const Json& pod) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const Json& container : json_at(pod, {"status", list})) {
      const std::int64_t restarts = json_integer_at(container, {"restartCount"}).value_or(0);
      if (restarts < kFewestRestarts || json_at(container, {"ready"}) == true) continue;
      const Json& end = json_at(container, {"lastState", "terminated"});
      const auto code = json_integer_at(end, {"exitCode"});
      return DyingPart{
          json_text_at(pod, {"metadata", "name"}) + "/" + text_of(container, "name"), restarts,
          code ? fmt::format("{}, exit code {}", text_of(end, "reason"), *code) : std::string()};
    }
  return std::nullopt;
}

std::optional<DyingPart> in_pods(const ClusterFacts& facts, const std::string& node) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr || !api->check_list("pods") || !api->check_list("nodes")) return std::nullopt;
  for (const Json& pod : api->items("pods"))
    if (serves_users(facts.cluster, pod) && node_of_pod(facts.cluster, *api, pod) == node)
      if (auto part = in_pod(pod)) return part;
  return std::nullopt;
}

}  // namespace
}  // namespace dying_service

std::optional<outage::DyingPart> dying_part_of(const ClusterFacts& facts, const std::string& node,
                                               Unknowns& unknown) {
  using namespace dying_service;
  if (facts.dying.node != node) return std::nullopt;
  auto part =
      facts.cluster.serves_from_pods() ? in_pods(facts, node) : on_node(facts.dying, unknown);
  if (part) part->damaged_files = unknown.take("damaged-files", facts.dying.lines("damaged-files"));
  return part;
}

}  // namespace ernstfall
