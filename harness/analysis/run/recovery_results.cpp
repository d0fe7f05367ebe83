// recovery_results: finds each outage's steps, from them the hops' states, and from those its cause.

#include <algorithm>

#include "harness/analysis/run/path/course.h"
#include "harness/analysis/run/recovery/predict.h"
#include "harness/analysis/run/stages.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace recovery_results {
namespace {

// Each takes a pass over all events, and a soak may have hundreds of outages.
constexpr std::size_t kMostOutagesWithPhases = 40;

// From the recovery steps. The check `converged` covers a loss after the last poll.
std::optional<Bounds> redundancy_in(const RecoverySteps& recovery, const RunFacts& facts,
                                    bool is_whole) {
  const FoundStep* found = find_by(recovery.boundaries, &FoundStep::step, &step::kRedundant);
  if (found == nullptr || !facts.lost_nodes.empty()) return std::nullopt;
  const std::optional<Milestone>& boundary = found->milestone;
  if (!boundary)
    return found->gap.id == Msg::gap_redundancy_kept && is_whole ? std::optional(Bounds{0, 0})
                                                                 : std::nullopt;
  const TimeNs effect = *facts.main_effect_at();
  Bounds restored{to_ms(boundary->lower - effect), to_ms(boundary->upper - effect)};
  // Neither a repair nor the undo of a fault that has ended by itself brings a copy back.
  RunFacts undos;
  std::ranges::copy_if(facts.faults, std::back_inserter(undos.faults), [](const FaultFacts& fault) {
    return !fault.traits.has(FaultTrait::ends_by_itself);
  });
  if (const auto undone = test_stepped_in(undos, effect, boundary->upper))
    restored.ended_by_test = std::min(restored.lower, to_ms(*undone - effect));
  return restored;
}

std::vector<PhaseSpan> phases_of_outage(const std::vector<PhaseSpan>& all) {
  auto begin = std::ranges::find(all, &step::kFirstFailure, &PhaseSpan::until);
  begin = begin == all.end() ? all.begin() : std::next(begin);
  const auto answers = std::ranges::find(begin, all.end(), &step::kAnswers, &PhaseSpan::until);
  return {begin, answers == all.end() ? answers : std::next(answers)};
}

// The phases name only the last promotion, which may be that of a failback.
std::optional<TimeNs> first_promotion(const DrbdTimeline& drbd, TimeNs after, TimeNs before) {
  std::optional<TimeNs> first;
  for (const DrbdNodeTimeline& node : drbd.nodes)
    for (std::size_t i = 1; i < node.stream.size(); ++i)
      if (const DrbdObservation& now = node.stream[i];
          now.state.role == "Primary" && node.stream[i - 1].state.role != "Primary" &&
          now.at > after && now.at <= first.value_or(before))
        first = now.at;
  return first;
}

class Recovery {
 public:
  Recovery(RunReport& report, const CheckContext& run, Environment settings)
      : report_(report), run_(run), settings_(std::move(settings)) {
    settings_.insert(facts_.settings.begin(), facts_.settings.end());
  }

  void take() {
    report_.clocks = run_.times.summaries();
    take_outages();
    take_own_outage();
    if (report_.has_many_faults()) return;
    Timeline timeline = timeline_of(about(main_, &report_.path));
    report_.phases = std::move(timeline.phases);
    report_.recovery = std::move(timeline.recovery);
    take_redundancy();
    // The steps that follow the loss of a node are not those of the fault.
    if (!facts_.lost_nodes.empty()) return;
    report_.predictions = predict(about(main_, &report_.path), report_.recovery);
  }

 private:
  RecoveryInput about(const RtoMeasurement& outage, const PathCause* cause = nullptr) const {
    return {run_, outage, settings_, cause};
  }

  // The main outage's steps begin with the fault, as the run's timeline shows them.
  Timeline steps_of(const RtoMeasurement& outage, const PathCause* cause = nullptr) const {
    if (&outage == &main_ && !report_.has_many_faults()) return timeline_of(about(outage, cause));
    return outage.number <= kMostOutagesWithPhases ? timeline_of_outage(about(outage, cause))
                                                   : Timeline();
  }

  OutageResult result_of(const RtoMeasurement& outage) const {
    OutageResult result;
    static_cast<OutageFigures&>(result) = outage;
    result.probe = outage.probe == nullptr ? "" : outage.probe->name;
    if (outage.outage)
      result.promoted_at =
          first_promotion(run_.drbd, outage.outage->began_after, outage.up_at.value_or(kForever));
    const auto& attended = run_.scenario.attended;
    if (attended && outage.recovered_by == RecoveredBy::operator_steps &&
        outage.down_at < facts_.first_operator_step_at())
      result.reaction_ms = to_ms(attended->reaction.count());
    return result;
  }

  void take_outages() {
    std::vector<Timeline> without_path;
    for (const RtoMeasurement& outage : outages_.all) without_path.push_back(steps_of(outage));
    std::vector<OutageSteps> steps;
    for (std::size_t i = 0; i < without_path.size(); ++i)
      steps.push_back({outages_.all[i].down_at.value_or(0), &without_path[i].recovery});
    report_.path.hops = courses_of(about(main_), steps);
    for (std::size_t i = 0; i < without_path.size(); ++i) {
      const RtoMeasurement& outage = outages_.all[i];
      OutageResult& result = report_.outages.emplace_back(result_of(outage));
      result.cause = cause_of(about(outage), report_.path.hops, without_path[i]);
      result.phases = phases_of_outage(steps_of(outage, &result.cause).phases);
      if (i < kMostOutagesWithPhases) result.past_ingress = past_ingress(run_.history, outage);
      if (&outage != &main_ || report_.has_many_faults()) continue;
      static_cast<PathCause&>(report_.path) = result.cause;
      report_.past_ingress = result.past_ingress;
    }
  }

  void take_own_outage() {
    RtoResult& rto = report_.rto;
    const std::size_t own = outages_.own().number;
    static_cast<OutageResult&>(rto) = own > 0 ? report_.outages[own - 1] : result_of(outages_.none);
    rto.failback = failback_outage(outages_, run_.history, facts_);
    if (!report_.soak && facts_.effect_at()) {
      report_.longest_number = outages_.longest().number;
      return;
    }
    // In a soak, no outage stands for the run; and one without a fault, on a cluster that was
    // already unhealthy, is not a recovery time.
    static_cast<OutageResult&>(rto) = result_of(outages_.longest());
    rto.number = 0;
    rto.lower_ms = rto.upper_ms = rto.ended_by_test_ms = rto.until_undo_ms = std::nullopt;
    rto.within_limit = rto.back_in_time = std::nullopt;
    rto.recovered_by = RecoveredBy::nobody;
    rto.problem = report_.soak ? Msg::rto_soak : Msg::rto_nothing;
  }

  void take_redundancy() {
    const bool is_whole = is_whole_at_end(report_);
    std::optional<Bounds>& restored = report_.rto.redundancy_ms;
    restored = redundancy_in(report_.recovery, facts_, is_whole);
    for (const Cluster& view : run_.cluster.further_resources()) {
      const CheckContext its{run_.history, view, run_.scenario};
      const Timeline timeline = timeline_of({its, main_, settings_});
      const auto other = redundancy_in(timeline.recovery, facts_, is_whole);
      if (!other || (restored && other->upper > restored->upper)) restored = other;
    }
  }

  RunReport& report_;
  const CheckContext& run_;
  Environment settings_;
  const RunFacts& facts_ = run_.facts;
  const RunOutages& outages_ = run_.outages;
  const RtoMeasurement& main_ = outages_.own().outage ? outages_.own() : outages_.longest();
};

}  // namespace
}  // namespace recovery_results

void take_recovery(RunReport& report, const CheckContext& run, const Environment& settings) {
  recovery_results::Recovery(report, run, settings).take();
}

}  // namespace ernstfall
