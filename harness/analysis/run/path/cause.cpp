// cause: the hop that came back last, or the one that was still missing when the test stepped in.
#include "harness/analysis/run/path/course.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// The API may tell of a Ready pod after users have reached it.
constexpr TimeNs kReportedLate = 2 * kNsPerSecond;
// A hop that failed this long after users were cut off is not what cut them off.
constexpr TimeNs kFailedLate = 10 * kNsPerSecond;
constexpr TimeNs kNotableWait = 4 * kNsPerSecond;
constexpr TimeNs kLongWait = 20 * kNsPerSecond;
constexpr TimeNs kShortestSlowPart = 5 * kNsPerSecond;

class CauseSearch {
 public:
  CauseSearch(const RecoveryInput& run, const std::vector<HopCourse>& hops,
              const Timeline& timeline, PathCause& result)
      : run_(run), hops_(hops), timeline_(timeline), result_(result) {
    for (const HopCourse& course : hops) add_gap(course);
  }

  void judge() {
    if (std::ranges::none_of(gaps_,
                             [this](const Gap& gap) { return gap.begin <= down_ + kFailedLate; }))
      return;
    for (const Gap& gap : gaps_)
      if (gap.hop().has_pods() && gap.end <= up_)
        result_.whole_at = std::max(result_.whole_at.value_or(0), gap.end);
    const Gap* cause = rto_.ended_by_test_at || !rto_.up_at ? still_missing() : nullptr;
    if (cause == nullptr && repair_took_a_hop()) return tell_lost_helpers(nullptr);
    if (cause == nullptr) cause = last_back();
    if (cause == nullptr) return;
    result_.cause = cause->hop();
    if (cause->hop().has_pods()) explain(*cause);
    // Where users cannot even enter, it does not matter what else was on that node.
    if (cause->hop().kind != HopKind::entry) tell_lost_helpers(cause);
  }

 private:
  // From a hop's first failure in the outage to the end of its last one.
  struct Gap {
    const HopCourse* course = nullptr;
    TimeNs begin = 0;
    TimeNs end = 0;

    const Hop& hop() const { return course->hop; }
  };

  // A hop that was up until the repair restarted it comes back last, and is still not the cause.
  bool repair_took_a_hop() const {
    return rto_.recovered_by == RecoveredBy::repair &&
           std::ranges::any_of(gaps_, [this](const Gap& gap) {
             const HopSpan* before = gap.course->at(limit_ - 1);
             return gap.end > limit_ && before != nullptr && before->state == HopSpan::State::up;
           });
  }

  void tell_lost_helpers(const Gap* cause) {
    for (const Gap& gap : gaps_) {
      const Hop& hop = gap.hop();
      if (&gap == cause || !is_lost_helper(gap) ||
          (!hop.is_certain && gap.end > up_ + kReportedLate))
        continue;
      tell(gap.end < limit_ ? Text(Msg::cause_also_back, {inner(hop.title()), hop.nodes.front(),
                                                          after_outage_began(gap.end)})
                            : Text(Msg::cause_also, {inner(hop.title()), hop.nodes.front()}));
      if (!hop.on_volume) result_.further_advice.push_back(advice_for_helper(hop));
    }
  }

  void add_gap(const HopCourse& course) {
    std::optional<Gap> gap;
    for (const HopSpan& span : course.spans)
      if (span.state == HopSpan::State::down && span.end > down_ && span.begin < up_)
        gap = Gap{&course, gap ? gap->begin : span.begin, span.end};
    if (gap && course.hop.kind != HopKind::service) gaps_.push_back(*gap);
  }

  void tell(const Text& sentence) { result_.story = sentences(result_.story, sentence); }
  DurationValue after_outage_began(TimeNs at) const { return duration_value(Nanos(at - down_)); }

  bool is_lost_helper(const Gap& gap) const {
    return gap.hop().has_pods() && gap.hop().kind != HopKind::pod &&
           std::ranges::any_of(run_.facts.faults, [&gap](const FaultFacts& fault) {
             return gap.hop().is_only_on(fault.node);
           });
  }

  const HopCourse* volume() const {
    return find_by(
        hops_, [](const HopCourse& one) { return one.hop.kind; }, HopKind::volume);
  }
  TimeNs volume_back() const {
    if (volume() != nullptr)
      for (const HopSpan& span : volume()->spans)
        if (span.state == HopSpan::State::down && span.end > down_ && span.begin < limit_)
          return span.end;
    return 0;
  }
  // Empty unless the volume was mounted, and on another node than the pod's.
  std::string volume_elsewhere(const Gap& gap, const PodWait& wait) const {
    if (!gap.hop().on_volume || volume() == nullptr) return {};
    const HopSpan* span = volume()->at(std::max(wait.pod.since, volume_back()));
    return span == nullptr || span->state != HopSpan::State::up || span->node == wait.pod.node
               ? ""
               : span->node;
  }

  // Until its volume is back, a pod's own trouble is only a consequence.
  const PodWait* longest_wait(const Gap& gap) const {
    const PodWait* longest = nullptr;
    TimeNs most = kNotableWait;
    for (const PodWait& wait : gap.course->waits) {
      const TimeNs waited = std::min(wait.end, up_) -
                            std::max(wait.pod.since, gap.hop().on_volume ? volume_back() : 0);
      const bool was_cured = wait.became_ready || wait.pod.node.empty();
      if (wait.pod.since < gap.begin - kReportedLate || waited < most ||
          (was_cured && wait.end < limit_ && (wait.pod.reason.empty() || waited < kLongWait)) ||
          (wait.pod.since >= limit_ && was_cured))
        continue;
      longest = &wait;
      most = waited;
    }
    return longest;
  }

  bool could_not_start(const Gap& gap) const {
    const PodWait* wait = longest_wait(gap);
    return wait != nullptr && !wait->pod.reason.empty() && wait->pod.reason != "CrashLoopBackOff" &&
           wait->pod.reason != "FailedCreate";
  }

  // Of several, the one that the others depend on.
  const Gap* still_missing() {
    const auto rank = [this](const Gap& gap) {
      const Hop& hop = gap.hop();
      return std::tuple(
          hop.kind == HopKind::entry, !hop.has_pods(), hop.is_certain && could_not_start(gap),
          hop.is_certain || hop.kind != HopKind::dns, hop.kind != HopKind::pod, hop.kind);
    };
    const Gap* root = nullptr;
    for (const Gap& gap : gaps_)
      if (const HopSpan* span = gap.course->at(limit_ - 1);
          span != nullptr && span->state == HopSpan::State::down &&
          (root == nullptr || rank(gap) > rank(*root)))
        root = &gap;
    if (root != nullptr && is_worth_naming(root->hop()))
      tell({Msg::cause_missing, {inner(root->hop().title())}});
    return root;
  }

  // The phases of the outage already tell of the volume and a unit on it.
  static bool is_worth_naming(const Hop& hop) { return hop.has_pods() || !hop.on_volume; }

  // The last of its needs that came back while the service's pod could otherwise have worked.
  const Gap* awaited_by(const Gap& pod) const {
    TimeNs could_start = volume_back();
    for (const PodWait& wait : pod.course->waits)
      if (wait.pod.since >= pod.begin && wait.pod.since < pod.end) {
        could_start = std::max(could_start, wait.pod.since);
        break;
      }
    const Gap* need = nullptr;
    for (const Gap& gap : gaps_)
      if (gap.hop().is_need() && gap.end <= pod.end &&
          gap.end > could_start + (gap.hop().is_certain ? 0 : kLongWait) &&
          (need == nullptr || gap.end > need->end))
        need = &gap;
    return could_not_start(pod) ? nullptr : need;
  }

  // A hop that came back after users did was not needed.
  const Gap* last_back() {
    // Pods that were replaced together come back together, so a need has to be clearly the last.
    const auto lateness = [this](const Gap& gap) {
      return gap.hop().is_need() ? std::min(gap.end, up_) - kReportedLate : gap.end;
    };
    const Gap* last = nullptr;
    for (const Gap& gap : gaps_)
      if (gap.end <= up_ + kReportedLate && (last == nullptr || lateness(gap) > lateness(*last)))
        last = &gap;
    if (last == nullptr || !is_worth_naming(last->hop())) return last;
    const Gap* need = last->hop().kind == HopKind::pod ? awaited_by(*last) : nullptr;
    const Gap* cause = need != nullptr ? need : last;
    result_.back_at = std::min(cause->end, up_);
    tell({need != nullptr ? Msg::cause_need : Msg::cause_last,
          {inner(cause->hop().title()), after_outage_began(std::min(cause->end, up_))}});
    return cause;
  }

  static Text advice_for_helper(const Hop& hop) {
    if (hop.on_volume) return {Msg::next_replace_pod, {inner(hop.title())}};
    return {hop.kind == HopKind::dependency ? Msg::next_move_dependency : Msg::next_spread_hop,
            {inner(hop.title()), hop.nodes.front()}};
  }

  void explain(const Gap& gap) {
    const Hop& hop = gap.hop();
    // A span that is down names a node only for a lost replica that still got requests.
    if (const std::string& lost = gap.course->at(gap.begin)->node;
        !lost.empty() && !hop.is_only_on(lost))
      tell({Msg::cause_lost_replica, {lost}});
    if (is_lost_helper(gap)) {
      const HopSpan* back = gap.course->at(gap.end);
      const bool has_moved = gap.end <= up_ + kReportedLate && back != nullptr &&
                             !back->node.empty() && back->node != hop.nodes.front();
      tell(has_moved ? Text(Msg::cause_replaced, {hop.nodes.front(), back->node})
                     : Text(Msg::cause_only_on, {hop.nodes.front()}));
      result_.first_advice = advice_for_helper(hop);
    }
    if (const PodWait* wait = longest_wait(gap))
      explain_wait(gap, *wait);
    else if (hop.kind == HopKind::pod && hop.on_volume && waited_for_eviction())
      result_.first_advice = advice_for_helper(hop);
    if (hop.spares.empty() && !hop.obstacles.empty() && gap.end >= limit_ &&
        (result_.reason.empty() || result_.reason == "Unschedulable"))
      tell({Msg::cause_obstacle, {hop.obstacles.back().node, inner(hop.obstacles.back().what)}});
  }

  bool waited_for_eviction() const {
    const Milestone* evicted = timeline_.recovery.seen(step::kEvicted);
    // The timeline of a later outage lists only the steps that were found in it.
    const bool was_sought =
        contains(timeline_.recovery.boundaries, &FoundStep::step, &step::kEvicted);
    if (volume_back() <= 0 || !was_sought) return false;
    if (evicted == nullptr) return rto_.ended_by_test_at && limit_ > volume_back() + kLongWait;
    return evicted->proof.id != Msg::proof_pod_forced &&
           std::min(evicted->at, limit_) > volume_back() + kLongWait;
  }

  void explain_wait(const Gap& gap, const PodWait& wait) {
    const PodState& pod = wait.pod;
    const TextValue title = inner(gap.hop().title());
    const DurationValue waited = duration_value(Nanos(std::min(wait.end, up_) - pod.since));
    const std::string volume_on = volume_elsewhere(gap, wait);
    const std::string name = split(pod.name, '/').back();
    result_.reason = pod.reason;
    Text what(Msg::cause_waited, {name, waited, pod.node});
    result_.first_advice = {pod.lacks_image() ? Msg::next_import_image : Msg::next_start_pod,
                            {title, pod.node}};
    if (pod.node.empty()) {
      what = {name.empty() ? Msg::cause_not_created : Msg::cause_no_node, {name, waited}};
      const bool volume_stayed = !name.empty() && !volume_on.empty() && volume_back() == 0;
      result_.first_advice = {volume_stayed ? Msg::next_move_volume : Msg::next_unblock_pod,
                              {title}};
    } else if (!volume_on.empty()) {
      what = {Msg::cause_stranded, {name, waited, pod.node, volume_on}};
      result_.first_advice = {Msg::next_tie_pod, {title}};
    }
    tell(with_note(what, pod.reason_text()) += ".");
  }

  const RecoveryInput& run_;
  const RtoMeasurement& rto_ = run_.rto;
  const std::vector<HopCourse>& hops_;
  const Timeline& timeline_;
  PathCause& result_;
  const TimeNs down_ = rto_.down_at.value_or(0);
  const TimeNs up_ = rto_.up_at.value_or(run_.facts.watched_until);
  const TimeNs limit_ = rto_.ended_by_test_at.value_or(up_);  // of the cluster's own time
  std::vector<Gap> gaps_;
};

std::vector<const Sample*> asked_between(const History& history, const Source& source, TimeNs from,
                                         TimeNs to) {
  std::vector<const Sample*> asked = requests_of(history, source);
  std::erase_if(asked, [&](const Sample* sample) {
    return !was_asked(sample->outcome) || sample->scheduled < from || sample->ended > to;
  });
  return asked;
}

// The start of the last part of an outage, in which the health page answered while the requests of
// `probe` ran into their timeout. None if that part is too short to tell. An overloaded service
// misses some health checks too, so most of them have to do.
std::optional<TimeNs> only_slow_from(const History& history, const Source& probe, TimeNs down,
                                     TimeNs up) {
  const Source* const page = health_page(history);
  if (page == nullptr || page->id == probe.id) return std::nullopt;
  const std::vector<const Sample*> checks = asked_between(history, *page, down, up);
  // Backwards from the end, to where good answers lead bad ones by the most.
  TimeNs from = up;
  int lead = 0;
  int best = 2;
  for (std::size_t i = checks.size(); i-- > 0;) {
    lead += is_available(checks[i]->outcome) ? 1 : -2;
    if (lead > best) from = checks[i]->ended;
    best = std::max(best, lead);
  }
  int timeouts = 0;
  int errors = 0;
  for (const Sample* sample : asked_between(history, probe, from, up))
    if (!is_available(sample->outcome)) ++(ran_into_timeout(*sample, probe) ? timeouts : errors);
  if (up - from < kShortestSlowPart || timeouts <= 2 * errors) return std::nullopt;
  return from;
}

// A service that hangs behind a good health page has no lost hop to show for it.
void tell_hang_until_repair(const RecoveryInput& run, PathCause& result) {
  const RtoMeasurement& rto = run.rto;
  if (rto.recovered_by != RecoveredBy::repair || !rto.ended_by_test_at || result.cause) return;
  const TimeNs repair = *rto.ended_by_test_at;
  const auto from = only_slow_from(run.history, *rto.probe, rto.down_at.value_or(0), repair);
  if (!from) return;
  const Text hang(Msg::cause_hang, {duration_value(Nanos(repair - *from)), rto.probe->name,
                                    DurationValue{rto.timeout_ms}});
  result.story = sentences(hang, result.story);
  result.first_advice = Msg::next_hang;
}

}  // namespace

PathCause cause_of(const RecoveryInput& run, const std::vector<HopCourse>& hops,
                   const Timeline& timeline) {
  PathCause result;
  const RtoMeasurement& rto = run.rto;
  if (!rto.down_at || rto.probe == nullptr || timeline.phases.empty()) return result;
  CauseSearch(run, hops, timeline, result).judge();
  tell_hang_until_repair(run, result);
  const TimeNs up = rto.up_at.value_or(run.facts.watched_until);
  result.slow_from = only_slow_from(run.history, *rto.probe, *rto.down_at, up);
  if (!result.slow_from) return result;
  // The outage's own line says it already if the page never failed.
  if (rto.kind == OutageKind::down && rto.affected == Affected::users)
    result.story = sentences(result.story, {Msg::cause_slow,
                                            {duration_value(Nanos(up - *result.slow_from)),
                                             rto.probe->name, DurationValue{rto.timeout_ms}}});
  // Without a lost hop, the advice for the fault itself says more.
  if (result.cause && up - *result.slow_from > *result.slow_from - *rto.down_at) {
    if (!result.first_advice.empty()) result.further_advice.push_back(result.first_advice);
    result.first_advice = Msg::next_slow;
  }
  return result;
}

}  // namespace ernstfall
