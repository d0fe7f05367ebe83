// dying_service: Kubernetes counts the restarts of pods, and dying.sh tells the rest.
#include "harness/analysis/check/dying_service.h"

#include "harness/execution/facts/host_sections.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall {
namespace dying_service {
namespace {

using outage::DyingPart;

// One restart may be the end of a fault, and the service on its way back.
constexpr std::int64_t kFewestRestarts = 2;
constexpr double kSteadyAfterSeconds = 120;
constexpr std::size_t kMostQuotedBytes = 400;

std::string last_words(const NodeFacts& told, const std::string& part, Unknowns& unknown) {
  return elide(trim(unknown.take("last-words", told.text("last-words-" + part))), kMostQuotedBytes);
}

std::optional<DyingPart> on_node(const NodeFacts& told, Unknowns& unknown) {
  for (const auto& [name, count] : unknown.take("restarts", pairs_of(told, "restarts"))) {
    const std::int64_t restarts = parse_number<std::int64_t>(count).value_or(0);
    if (restarts >= kFewestRestarts)
      return DyingPart{name, restarts, last_words(told, name, unknown)};
  }
  return std::nullopt;
}

// A container that was killed, as for its memory, logs nothing about it, so both are told.
std::string why_it_ended(const Json& status, const NodeFacts& told, Unknowns& unknown) {
  Argv parts{last_words(told, id_of_last_end(status), unknown)};
  const Json& end = last_end_of(status);
  if (const auto code = json_integer_at(end, {"exitCode"}))
    parts.push_back(fmt::format("{}, exit code {}", text_of(end, "reason"), *code));
  std::erase(parts, "");
  return join(parts, " | ");
}

// A pod's count of restarts includes each boot of its node, after which the reason is "Unknown".
bool has_just_crashed(const Json& status, const std::string& now_utc) {
  if (json_text_at(status, {"state", "waiting", "reason"}) == "CrashLoopBackOff") return true;
  const Json& end = last_end_of(status);
  const auto began_s = parse_utc(text_of(end, "startedAt"));
  const auto now_s = parse_utc(now_utc);
  return began_s && now_s && *now_s - *began_s < kSteadyAfterSeconds &&
         !text_of(end, "reason").ends_with("Unknown");
}

std::optional<DyingPart> in_pod(const Json& pod, const ClusterFacts& facts, Unknowns& unknown) {
  for (const Json* status : failing_containers(pod)) {
    const std::int64_t restarts = json_integer_at(*status, {"restartCount"}).value_or(0);
    if (restarts >= kFewestRestarts && has_just_crashed(*status, facts.read_utc))
      return DyingPart{json_text_at(pod, {"metadata", "name"}) + "/" + text_of(*status, "name"),
                       restarts, why_it_ended(*status, facts.dying, unknown)};
  }
  return std::nullopt;
}

std::optional<DyingPart> in_pods(const ClusterFacts& facts, const std::string& node,
                                 Unknowns& unknown) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr || !api->check_list("pods") || !api->check_list("nodes")) return std::nullopt;
  for (const Json& pod : api->items("pods"))
    if (serves_users(facts.cluster, pod) && node_of_pod(facts.cluster, *api, pod) == node)
      if (auto part = in_pod(pod, facts, unknown)) return part;
  return std::nullopt;
}

}  // namespace
}  // namespace dying_service

std::optional<outage::DyingPart> dying_part_of(const ClusterFacts& facts, const std::string& node,
                                               Unknowns& unknown) {
  using namespace dying_service;
  if (facts.dying.node != node) return std::nullopt;
  auto part = facts.cluster.serves_from_pods() ? in_pods(facts, node, unknown)
                                               : on_node(facts.dying, unknown);
  if (part) part->damaged_files = unknown.take("damaged-files", facts.dying.lines("damaged-files"));
  return part;
}

}  // namespace ernstfall
