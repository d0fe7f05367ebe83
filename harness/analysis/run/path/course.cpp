// course: a pod on a node that is away is down, however long Kubernetes still calls it Ready.
#include "harness/analysis/run/path/course.h"

#include <set>

#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

using HopState = HopSpan::State;

constexpr int kCouldNotResolve = -6;  // curl's error, as a sample has it

// Older runs recorded pods but no path; the usual names tell which of them are on it.
std::vector<Hop> hops_of_run(const RecoveryInput& run) {
  if (const Json recorded = recorded_path(run.history); !recorded.is_null())
    return json_as<std::vector<Hop>>(json_at(recorded, {"hops"}));
  UserPath path = path_of(run.cluster);
  if (!run.cluster.serves_from_pods()) return path.hops;
  PodStates before;
  for (const Event& event : run.history.events)
    if (event.at < run.facts.effect_at().value_or(run.facts.end)) before.take(event);
  for (Hop hop : {Hop{HopKind::ingress, "Traefik"}, Hop{HopKind::pod, "service"},
                  Hop{HopKind::dns, "CoreDNS"}}) {
    hop.workload = {"deployment/" + lower_case(hop.name), {"kube-system", ""}};
    hop.is_certain = hop.kind != HopKind::dns;
    hop.on_volume = hop.kind == HopKind::pod && path.find(HopKind::volume) != nullptr;
    for (const auto& [uid, pod] : before.by_uid())
      if (pod.is_ready && pod.belongs_to(hop)) hop.nodes.push_back(pod.node);
    if (!hop.nodes.empty()) path.add(std::move(hop));
  }
  return path.hops;
}

class Courses {
 public:
  Courses(const RecoveryInput& run, const std::vector<OutageSteps>& outages)
      : run_(run), outages_(outages) {
    constexpr FaultTraits kAway{FaultTrait::node_dies, FaultTrait::node_restarts,
                                FaultTrait::node_isolated, FaultTrait::node_hangs};
    for (const FaultFacts& fault : run.facts.faults) {
      if (!fault.effect_at || !fault.traits.has_any(kAway)) continue;
      Absence absence{fault.node, *fault.effect_at, fault.undo_begin_at.value_or(end_),
                      loses_memory(fault.node_fate)};
      if (absence.restarts) {
        const auto back = reachable_again(run.history, fault.node, absence.begin);
        absence.end = back ? back->at : fault.undone_at.value_or(end_);
      }
      turns_.insert({absence.begin, absence.end});
      absences_.push_back(std::move(absence));
    }
    for (Hop& hop : hops_of_run(run)) all_.push_back({std::move(hop)});
  }

  std::vector<HopCourse> all() {
    if (run_.cluster.serves_from_pods()) follow_pods();
    for (HopCourse& course : all_) {
      if (course.hop.has_pods() || course.hop.kind == HopKind::service) continue;
      if (course.hop.kind == HopKind::name)
        follow_name(course);
      else
        follow_nodes(course);
    }
    return all_;
  }

 private:
  struct Absence {
    std::string node;
    TimeNs begin = 0;
    TimeNs end = 0;
    bool restarts = false;
  };

  void set(HopCourse& course, TimeNs at, HopState state, const std::string& node = {}) const {
    std::vector<HopSpan>& spans = course.spans;
    if (at >= end_ || (!spans.empty() && spans.back().state == state)) return;
    if (!spans.empty()) at = spans.back().end = std::max(at, spans.back().begin);
    spans.push_back({at, end_, state, node});
  }

  // What ran before a restart is gone until it is heard of again.
  bool is_away(const std::string& node, TimeNs at, TimeNs heard_at) const {
    return std::ranges::any_of(absences_, [&](const Absence& one) {
      return one.node == node && at >= one.begin && (one.restarts ? heard_at : at) < one.end;
    });
  }

  void follow_name(HopCourse& course) const {
    if (run_.rto.probe == nullptr || !run_.cluster.service ||
        !run_.cluster.service->resolve_address.empty())
      return;
    for (const Sample& sample : run_.history.samples)
      if (sample.source == run_.rto.probe->id && was_asked(sample.outcome))
        set(course, sample.ended, sample.code == kCouldNotResolve ? HopState::down : HopState::up);
  }

  HopSpan primary_at(const DrbdTimeline& drbd, TimeNs at) const {
    HopSpan now{.state = drbd.nodes.empty() ? HopState::unknown : HopState::down};
    for (const DrbdNodeTimeline& node : drbd.nodes) {
      if (is_away(node.node, at, at)) continue;
      const auto next = std::ranges::upper_bound(node.segments, at, {}, &RoleSegment::begin);
      if (next == node.segments.begin() ||
          std::prev(next)->knowledge == RoleSegment::Knowledge::blind)
        now.state = HopState::unknown;
      else if (std::prev(next)->primary())
        return {.state = HopState::up, .node = node.node};
    }
    return now;
  }

  // A volume or a unit that the fault took away is back only when it was mounted or started again.
  std::vector<std::pair<TimeNs, TimeNs>> restarts_of(const Hop& hop) const {
    std::vector<std::pair<TimeNs, TimeNs>> restarts;
    const bool is_volume = hop.kind == HopKind::volume;
    if (!is_volume && hop.kind != HopKind::unit && hop.kind != HopKind::container) return restarts;
    for (const auto& [lost, steps] : outages_) {
      const Milestone* back = steps->seen(is_volume ? step::kMounted : step::kStarted);
      if (back == nullptr) continue;
      const auto mounted = is_volume ? first_mount_after(run_, lost) : std::nullopt;
      restarts.emplace_back(lost, mounted.value_or(back->at));
    }
    return restarts;
  }

  void follow_nodes(HopCourse& course) const {
    const Hop& hop = course.hop;
    std::optional<DrbdTimeline> further;
    for (const Cluster& view : run_.cluster.further_resources())
      if (view.drbd && (view.drbd->resource == hop.name || view.drbd->mount == hop.name))
        further = fold_drbd(run_.history, view, run_.facts);
    const DrbdTimeline& drbd = further ? *further : run_.drbd;
    const auto restarts = restarts_of(hop);
    std::set<TimeNs> turns = turns_;
    turns.insert(0);
    for (const auto& [lost, back] : restarts) turns.insert({lost, back});
    for (const DrbdNodeTimeline& node : drbd.nodes)
      for (const RoleSegment& segment : node.segments) turns.insert(segment.begin);
    for (const TimeNs at : turns) {
      HopSpan now{.state = hop.nodes.empty() ? HopState::unknown : HopState::down};
      for (const std::string& node : hop.nodes)
        if (!is_away(node, at, at)) now = {.state = HopState::up, .node = node};
      if (hop.on_volume) now = primary_at(drbd, at);
      for (const auto& [lost, back] : restarts)
        if (at >= lost && at < back) now.state = HopState::down;
      set(course, at, now.state, now.node);
    }
  }

  // A Service sends users to whichever pod Kubernetes calls Ready.
  void look_at_pods(HopCourse& course, TimeNs at) {
    const bool is_service = course.hop.kind == HopKind::service;
    if (!course.hop.has_pods() && !is_service) return;
    if (course.hop.kind == HopKind::pod && run_.cluster.has_replicated_pods())
      for (const auto& [uid, pod] : pods_.by_uid())
        if (pod.is_ready && pod.is_service && is_away(pod.node, at, heard_at_[uid]))
          return set(course, at, HopState::down, pod.node);
    bool is_lost = false;
    for (const auto& [uid, pod] : pods_.by_uid()) {
      if (!pod.is_ready || !(is_service ? pod.is_service : pod.belongs_to(course.hop))) continue;
      is_lost = !is_service && is_away(pod.node, at, heard_at_[uid]);
      if (!is_lost) return set(course, at, is_blind_ ? HopState::unknown : HopState::up, pod.node);
    }
    if (!course.spans.empty())
      set(course, at, is_blind_ && !is_lost ? HopState::unknown : HopState::down);
  }

  void note_waits(HopCourse& course, const std::string& uid, TimeNs at) const {
    const auto found = pods_.by_uid().find(uid);
    const PodState* now = found == pods_.by_uid().end() ? nullptr : &found->second;
    bool is_known = false;
    for (PodWait& wait : course.waits) {
      const auto same = std::ranges::find_if(pods_.by_uid(), [&wait](const auto& one) {
        return one.second.name == wait.pod.name && one.second.since == wait.pod.since;
      });
      const PodState* pod = same == pods_.by_uid().end() ? nullptr : &same->second;
      is_known = is_known || pod == now;
      if (wait.end != end_) continue;
      wait.became_ready = pod != nullptr && pod->is_ready;
      if (pod == nullptr || !pod->is_waiting())
        wait.end = at;
      else if (!pod->reason.empty())
        wait.pod = *pod;
    }
    if (now != nullptr && !is_known && now->is_waiting() && now->since == at &&
        now->belongs_to(course.hop))
      course.waits.push_back({*now, end_});
  }

  void follow_pods() {
    auto turn = turns_.begin();
    for (const Event& event : run_.history.events) {
      for (; turn != turns_.end() && *turn <= event.at; ++turn)
        for (HopCourse& course : all_) look_at_pods(course, *turn);
      std::string uid = pods_.take(event);
      if (event.kind == kinds::kContainer) uid = text_of(event.fields(), "pod_uid");
      // A watch that begins anew lists the nodes again, but only the pods that have changed.
      if (event.kind == kinds::kKubernetesNode || event.kind == kinds::kKubernetesPod)
        is_blind_ = false;
      else if (event.kind == kinds::kKubernetesClosed &&
               source_name(run_.history, event.source) == "k8s.nodes")
        is_blind_ = true;
      else if (uid.empty())
        continue;
      heard_at_[uid] = event.at;
      for (HopCourse& course : all_) {
        look_at_pods(course, event.at);
        note_waits(course, uid, event.at);
      }
    }
  }

  const RecoveryInput& run_;
  const std::vector<OutageSteps>& outages_;
  const TimeNs end_ = run_.facts.watched_until;
  std::vector<Absence> absences_;
  std::set<TimeNs> turns_;
  std::vector<HopCourse> all_;
  PodStates pods_;
  std::map<std::string, TimeNs> heard_at_;  // by uid
  bool is_blind_ = false;
};

}  // namespace

const HopSpan* HopCourse::at(TimeNs time) const {
  const auto next = std::ranges::upper_bound(spans, time, {}, &HopSpan::begin);
  return next == spans.begin() ? nullptr : &*std::prev(next);
}

Json recorded_path(const History& history) {
  const Event* event = find_by(history.events, &Event::kind, kinds::kPath);
  return event == nullptr ? Json() : event->fields();
}

std::vector<HopCourse> courses_of(const RecoveryInput& run,
                                  const std::vector<OutageSteps>& outages) {
  return Courses(run, outages).all();
}

}  // namespace ernstfall
