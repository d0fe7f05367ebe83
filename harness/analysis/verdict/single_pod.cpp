// single-pod: at no moment did two pods of the service run: they would write to the same data.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/pod_runs.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace single_pod_check {
namespace {

// Maximum arrival skew between two nodes' reports.
constexpr TimeNs kArrivalMax = kNsPerSecond;
// How long a pod may go unreported while another one runs.
constexpr TimeNs kBlindMax = 15 * kNsPerSecond;

Evidence account(const PodRun& run) {
  return {run.begin,
          run.source,
          {Msg::pod_ran, {run.pod, run.node, RunPart{run.begin, run.end}.words()}}};
}

// The pod had the replicated volume, and DRBD is known to have refused its node's writes for the
// whole time from `begin` to `end`.
bool lost_the_volume(const DrbdTimeline& drbd, const PodRun& pod, TimeNs begin, TimeNs end) {
  const DrbdNodeTimeline* node = drbd.find(pod.node);
  if (node == nullptr) return false;
  // The kubelet keeps restarting a container whose volume was taken away. One that then fails is
  // harmless, but one that stays may serve the empty folder.
  const TimeNs since = pod.ended_by - pod.begin <= kFailedStartMax ? pod.pod_begin : pod.begin;
  bool had_it = false;
  for (const RoleSegment& role : node->segments) {
    if (role.end <= begin)
      had_it = had_it || (role.primary() && role.end > since);
    else if (role.begin < end &&
             (role.primary() || role.knowledge == RoleSegment::Knowledge::blind))
      return false;
  }
  return had_it;
}

// `first` began first.
void compare(const DrbdTimeline& drbd, const PodRun& first, const PodRun& second,
             CheckResult& result) {
  if (first.uid == second.uid) return;
  const TimeNs begin = std::max(first.begin, second.begin);
  const TimeNs surely = std::min(first.end, second.end);
  const TimeNs maybe = std::min(first.ended_by, second.ended_by);
  const bool is_proven = surely - begin > kArrivalMax;
  if (!is_proven && maybe - begin <= kBlindMax) return;
  const PodRun& older = second.pod_begin < first.pod_begin ? second : first;
  if (lost_the_volume(drbd, older, begin, maybe)) {
    if (result.verdict == Verdict::pass)
      result.message = {Msg::pod_outvoted, {older.pod, older.node, RunPart{begin, maybe}.words()}};
    return;
  }
  result.worsen(is_proven ? Verdict::fail : Verdict::unknown,
                {is_proven ? Msg::pod_both : Msg::pod_maybe_both,
                 {first.pod, first.node, second.pod, second.node,
                  RunPart{begin, is_proven ? surely : maybe}.words()}});
}

bool applies(const Cluster& cluster, const Scenario&) {
  // In Docker, a service without a volume has no data that two pods could share.
  return cluster.serves_from_pods() && !cluster.has_replicated_pods() &&
         !(cluster.is_in_docker() && cluster.service->volume.empty());
}

CheckResult judge(const CheckContext& context) {
  const PodRuns pods = service_pod_runs(context.history, context.facts);
  if (pods.runs.empty()) return unknown_because(Msg::pod_none_heard);
  CheckResult result = pass_because({Msg::pod_never_two, {plain_number(pods.nodes)}});
  for (std::size_t i = 0; i < pods.runs.size(); ++i)
    for (std::size_t k = i + 1; k < pods.runs.size(); ++k)
      compare(context.drbd, pods.runs[i], pods.runs[k], result);
  for (const PodRun& run : pods.runs) result.evidence.push_back(account(run));
  return result;
}

}  // namespace
}  // namespace single_pod_check

const CheckType kSinglePod{
    .name = "single-pod",
    .summary = "at no moment did two pods of the service run",
    .applies = single_pod_check::applies,
    .judge = single_pod_check::judge,
    .invariant = Invariant::one_writer,
};

}  // namespace ernstfall
