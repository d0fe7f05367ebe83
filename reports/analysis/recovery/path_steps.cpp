// path_steps: the return of the hop that users waited for, and of the path as a whole.
#include "harness/lang/messages.h"
#include "reports/analysis/recovery/kubernetes_steps.h"

namespace ernstfall {
namespace {

std::vector<Milestone> hop_back(const StepSearch& search) {
  const PathResult* path = search.run.path;
  if (path == nullptr || !path->cause || !path->back_at || !path->cause->has_pods() ||
      path->cause->kind == HopKind::pod)
    return {};
  return {told(step::kHopBack, *path->back_at, {Msg::proof_hop_back, {inner(path->cause->title())}},
               {})};
}

std::vector<Milestone> path_whole(const StepSearch& search) {
  const PathResult* path = search.run.path;
  if (path == nullptr || !path->whole_at || !outlasted_its_pods(search)) return {};
  return {told(step::kPathWhole, *path->whole_at, Msg::proof_path_whole, {})};
}

std::vector<Milestone> responds_slowly(const StepSearch& search) {
  const PathResult* path = search.run.path;
  if (path == nullptr || !path->slow_from || !path->cause) return {};
  return {told(step::kResponds, *path->slow_from, Msg::proof_responds, {})};
}

}  // namespace

bool outlasted_its_pods(const StepSearch& search) {
  // An ingress needs a moment to learn of a pod, and a probe to try again.
  constexpr TimeNs kUsualLag = 5 * kNsPerSecond;
  const PathResult* path = search.run.path;
  return path != nullptr && path->whole_at && search.answered_at() > *path->whole_at + kUsualLag;
}

const StepType step::kHopBack{
    .name = "hop back",
    .words = Msg::step_hop_back,
    .happened = hop_back,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_hop; },
};

const StepType step::kPathWhole{
    .name = "pods ready",
    .words = Msg::step_path_whole,
    .waited_for = Msg::wait_start,
    .happened = path_whole,
    .governed_by = [](const RecoveryInput&) -> Text { return Msg::gov_application; },
};

const StepType step::kResponds{
    .name = "health page answers",
    .words = Msg::step_responds,
    .waited_for = Msg::wait_service,
    .happened = responds_slowly,
};

}  // namespace ernstfall
