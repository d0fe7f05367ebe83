// path_steps: the return of the hop that users waited for, and of the path as a whole.
#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// An ingress needs a moment to learn of a pod, and a probe to try again.
constexpr TimeNs kUsualLag = 5 * kNsPerSecond;

std::vector<Milestone> hop_back(const StepSearch& search) {
  const PathCause* path = search.run.path;
  if (path == nullptr || !path->cause || !path->back_at || !path->cause->has_pods() ||
      path->cause->kind == HopKind::pod)
    return {};
  return {told(step::kHopBack, *path->back_at, {Msg::proof_hop_back, {inner(path->cause->title())}},
               {})};
}

std::vector<Milestone> path_whole(const StepSearch& search) {
  const PathCause* path = search.run.path;
  if (path == nullptr || !path->whole_at || !outlasted_its_pods(search)) return {};
  Milestone whole = told(step::kPathWhole, *path->whole_at, Msg::proof_path_whole, {});
  if (const auto page = page_answers_early(search); page && page->at < whole.at)
    whole.governed_by = Msg::gov_unexplained;
  else if (waited_for_undo(search.run) && search.found(step::kStarted) == nullptr)
    whole.governed_by = Msg::gov_fault;
  return {whole};
}

std::vector<Milestone> responds(const StepSearch& search) {
  if (auto early = page_answers_early(search)) return {std::move(*early)};
  const PathCause* path = search.run.path;
  if (path == nullptr || !path->slow_from || !path->cause) return {};
  return {told(step::kResponds, *path->slow_from, Msg::proof_responds, {})};
}

}  // namespace

std::optional<Milestone> page_answers_early(const StepSearch& search) {
  const Source* const page = health_page(search.run.history);
  const Milestone* const started = search.found(step::kStarted);
  const std::optional<Outage>& outage = search.run.rto.outage;
  if (page == nullptr || started == nullptr || !outage) return std::nullopt;
  const Sample* first = nullptr;
  for (const Sample& sample : search.run.history.samples)
    if (sample.source == page->id && is_available(sample.outcome) &&
        sample.started >= std::max(started->at, outage->first_bad_at) &&
        (first == nullptr || sample.ended < first->ended))
      first = &sample;
  // Only a later request that failed shows that the rest of the service was behind its page.
  if (first == nullptr || outage->last_bad->ended < first->ended + kUsualLag) return std::nullopt;
  // A pod that was Ready before has marked the end of the start already.
  if (outlasted_its_pods(search) && search.run.path->whole_at <= first->ended) return std::nullopt;
  Milestone answers =
      told(step::kResponds, first->ended, {Msg::proof_answers_again, {page->name}}, {});
  answers.governed_by = Msg::gov_application;
  return answers;
}

bool outlasted_its_pods(const StepSearch& search) {
  const PathCause* path = search.run.path;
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
    .happened = responds,
};

}  // namespace ernstfall
