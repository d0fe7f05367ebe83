// plan_report: compares the runs before and after a step.
#include "harness/analysis/plan/plan_report.h"

#include <algorithm>
#include <array>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/compare/statistics.h"
#include "harness/foundation/core/lists.h"
#include "probes/catalog.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

// DRBD tries to reconnect every ten seconds by default, so chance decides that much.
constexpr double kSameOneCopyWithinMs = 10'000;
constexpr double kSameOutageWithinMs = 3000;
constexpr double kSameUploadWithinMs = 100;
// Single runs scatter, so a step has to save a twentieth of the minutes.
constexpr double kWorthAStep = 0.95;

Change compare(double before, double after, double same_within) {
  if (std::abs(after - before) < std::max(same_within, std::max(before, after) / 3))
    return Change::same;
  return after < before ? Change::better : Change::worse;
}

// Only the test ended it, or nothing did.
bool is_open(const OutageValue& value) {
  return value.ended_by_test_ms || !value.upper_ms;
}

// Single runs scatter, so less than a third, or less than `same_within_ms`, is the same. So are two
// times whose bounds overlap.
Change change_of(const OutageValue& before, const OutageValue& after, double same_within_ms) {
  if (!before.lower_ms || !after.lower_ms) return Change::unknown;
  if (is_open(before) && !is_open(after))
    return *after.lower_ms <= *before.lower_ms ? Change::better : Change::unknown;
  if (!is_open(before) && is_open(after))
    return *after.lower_ms > *before.lower_ms ? Change::worse : Change::unknown;
  if (!before.upper_ms || !after.upper_ms) return Change::unknown;
  // How long the test held its fault says nothing about the cluster.
  const OutageValue was = before.after_test();
  const OutageValue is = after.after_test();
  if (was.lower_ms <= is.upper_ms && is.lower_ms <= was.upper_ms) return Change::same;
  return compare(was.lower_ms.value_or(0), is.lower_ms.value_or(0), same_within_ms);
}

std::vector<double> sorted_uploads_ms(const std::vector<FaultFigures>& all) {
  std::vector<double> times;
  for (const FaultFigures& figures : all)
    if (figures.upload_ms) times.push_back(*figures.upload_ms);
  std::ranges::sort(times);
  return times;
}

// Upload times scatter from run to run, so even the two closest runs have to differ by a third.
void judge_uploads(PlanStep& planned, const std::vector<double>& before_ms,
                   const std::vector<double>& after_ms) {
  planned.upload_before_ms = median(before_ms);
  planned.upload_ms = median(after_ms);
  planned.upload = Change::unknown;
  if (!planned.upload_before_ms || !planned.upload_ms) return;
  const bool overlap = compare(before_ms.back(), after_ms.front(), 0) !=
                       compare(before_ms.front(), after_ms.back(), 0);
  planned.upload =
      overlap ? Change::same
              : compare(*planned.upload_before_ms, *planned.upload_ms, kSameUploadWithinMs);
}

// A run from before an earlier step would charge this one with what that has cost.
std::vector<double> uploads_before_step_ms(std::vector<FaultFigures> compared,
                                           std::vector<FaultFigures> all) {
  if (compared.empty()) return {};
  const auto step_of = [](const FaultFigures& one) {
    return std::filesystem::path(one.run->folder).parent_path();
  };
  const auto is_older = [&, last = step_of(all.back())](const FaultFigures& one) {
    return step_of(one) != last;
  };
  std::erase_if(compared, is_older);
  std::erase_if(all, is_older);
  return sorted_uploads_ms(compared.empty() ? all : compared);
}

// For each scenario its harmful run, else its newest that counts, else its newest.
std::vector<FaultFigures> one_for_each_scenario(const Rows& runs) {
  std::vector<FaultFigures> all;
  for (const Row& run : runs) {
    FaultFigures figures = figures_of(run);
    const auto known = std::ranges::find_if(all, [&](const FaultFigures& other) {
      return other.run->scenario == figures.run->scenario;
    });
    if (known == all.end())
      all.push_back(std::move(figures));
    else if (!known->is_harmful && (figures.is_harmful || figures.counts || !known->counts))
      *known = std::move(figures);
  }
  return all;
}

FaultChange change_between(const FaultFigures* before, const FaultFigures& after) {
  FaultChange change{.before = {}, .after = after};
  if (before != nullptr) change.before = *before;
  if (before == nullptr || !before->counts || !after.counts) return change;
  if (!after.is_pair) {
    change.outage = outage_change({before->outage, before->run->scatter_ms},
                                  {after.outage, after.run->scatter_ms});
    if (change.outage != change_of(before->outage, after.outage, kSameOutageWithinMs))
      change.within_scatter_ms = std::max(before->run->scatter_ms, after.run->scatter_ms);
    change.later_outages =
        change_of(before->later_outages, after.later_outages, kSameOutageWithinMs);
  }
  if (before->one_copy && after.one_copy)
    change.one_copy = change_of(*before->one_copy, *after.one_copy, kSameOneCopyWithinMs);
  if (before->loss_window_ms && after.loss_window_ms)
    change.loss = (before->lost > 0) == (after.lost > 0) ? Change::same
                  : after.lost == 0                      ? Change::better
                                                         : Change::worse;
  return change;
}

StepState state_of(const PlanStep& planned) {
  const auto any = [&planned](const auto& holds) {
    return std::ranges::any_of(planned.faults, holds);
  };
  const auto any_is = [&](Change wanted) {
    return planned.upload == wanted || any([wanted](const FaultChange& fault) {
             return contains(
                 std::array{fault.outage, fault.later_outages, fault.loss, fault.one_copy}, wanted);
           });
  };
  if (any([](const FaultChange& fault) {
        return fault.after.is_harmful && !(fault.before && fault.before->is_harmful);
      }))
    return StepState::harms;
  if (any([](const FaultChange& fault) { return fault.loss == Change::worse; }))
    return StepState::harms;
  if (any_is(Change::better)) return StepState::helps;
  if (planned.faults.empty() || any([](const FaultChange& fault) {
        return fault.loss == Change::unknown ||
               (fault.outage == Change::unknown && !fault.after.is_pair);
      }))
    return StepState::unclear;
  return any_is(Change::worse) ? StepState::worse : StepState::nothing;
}

}  // namespace

FaultFigures figures_of(const Row& run) {
  FaultFigures figures;
  figures.run = run;
  figures.counts = !left_out(run, CountedFor::assessment);
  figures.is_harmful = run->cluster_class == ClusterClass::unsafe ||
                       run->verdict == RunVerdict::dirty || has_disturbed(*run);
  figures.is_pair = run->made_with->scenario.faults.size() > 1;
  figures.outage = run->outage;
  // An everyday event may be many steps, and what counts is the step that cost uploads most.
  if (everyday_kind(*run)) {
    for (const StepCost& step : run->impacts)
      if (likely_ms(step.uploads) > likely_ms(figures.outage)) figures.outage = step.uploads;
    figures.outage.ended_by_test_ms.reset();
  } else {
    figures.later_outages = run->later_outages;
  }
  figures.lost = run->rpo.unusable();
  if (figures.lost > 0)
    figures.loss_window_ms = 1000 * run->rpo.seconds.value_or(0);
  else if (run->rpo.acknowledged > 0 && run->rpo.not_read_back() == 0)
    figures.loss_window_ms = 0;
  if (run->redundancy_ms) figures.one_copy = time_value(*run->redundancy_ms);
  const ProbeLatency* upload = find_by(run->latencies, &ProbeLatency::probe, kWebdavWrite.name);
  if (upload != nullptr && upload->before.p50) figures.upload_ms = upload->before.p50->ms;
  return figures;
}

Change outage_change(const ScatteredOutage& before, const ScatteredOutage& after) {
  const Change seen = change_of(before.value, after.value, kSameOutageWithinMs);
  if (seen == Change::better && after.scatter_ms < before.scatter_ms) return seen;
  if (seen == Change::worse && after.scatter_ms > before.scatter_ms) return seen;
  return change_of(before.value, after.value,
                   std::max({kSameOutageWithinMs, before.scatter_ms, after.scatter_ms}));
}

bool PlanStep::is_recommended() const {
  return contains(std::array{StepState::unproven, StepState::unclear, StepState::nothing,
                             StepState::helps, StepState::worse},
                  state);
}

void judge_plan_step(PlanStep& planned, const Rows& before, const Rows& after) {
  const std::vector<FaultFigures> earlier = one_for_each_scenario(before);
  const std::vector<FaultFigures> now = one_for_each_scenario(after);
  const auto scenario = [](const FaultFigures& one) { return one.run->scenario; };
  std::vector<FaultFigures> compared;
  planned.faults.clear();
  for (const FaultFigures& figures : now) {
    const FaultFigures* was = find_by(earlier, scenario, scenario(figures));
    if (was == nullptr)
      was = find_by(earlier, scenario, figures.run->made_with->scenario.compare_with);
    if (was != nullptr) compared.push_back(*was);
    planned.faults.push_back(change_between(was, figures));
  }
  judge_uploads(planned, uploads_before_step_ms(compared, earlier), sorted_uploads_ms(now));
  planned.state = state_of(planned);
}

const Assessment* PlanReport::newest() const {
  if (end) return &*end;
  const Assessment* found = start ? &*start : nullptr;
  for (const PlanStep& planned : steps)
    if (planned.assessment && planned.is_recommended()) found = &*planned.assessment;
  return found;
}

std::vector<std::string> PlanReport::needed_by(const PlanStep& planned) const {
  std::vector<std::string> names;
  for (const PlanStep& other : steps)
    if (other.is_recommended() && contains(other.step.remedy.needs, planned.step.remedy.name))
      names.push_back(other.step.remedy.name);
  return names;
}

const NeedResult* worst_single_fault(const Assessment& assessment) {
  const auto length = [](const NeedResult* result) {
    return std::pair(is_open(result->worst), result->worst.lower_ms);
  };
  const NeedResult* worst = nullptr;
  for (const NeedResult& result : assessment.needs)
    if (!result.need.is_pair() && result.worst.lower_ms &&
        (worst == nullptr || length(&result) > length(worst)))
      worst = &result;
  return worst;
}

std::vector<Stage> stages_of(const PlanReport& report) {
  if (!report.start) return {};
  std::vector<Stage> stages{{nullptr, &*report.start}};
  for (const PlanStep& planned : report.steps)
    if (planned.assessment && planned.is_recommended())
      stages.push_back({&planned, &*planned.assessment});
  return stages;
}

std::optional<Stage> best_stage(const PlanReport& report) {
  if (!report.end) return std::nullopt;
  // An event that was not measured makes a sum look smaller than it is.
  const auto rank = [](const Stage& stage) {
    const Year& year = stage.assessment->year;
    return std::tuple(stage.assessment->at_most == ClusterClass::unsafe, year.with_loss(),
                      year.unmeasured());
  };
  const auto ms = [](const Stage& stage) {
    const Downtime sum = stage.assessment->year.sum();
    return sum.downloads_ms + sum.uploads_ms;
  };
  std::optional<Stage> best;
  for (const Stage& stage : stages_of(report))
    if (!best || rank(stage) < rank(*best) ||
        (rank(stage) == rank(*best) && ms(stage) < kWorthAStep * ms(*best)))
      best = stage;
  return best;
}

ExitCode exit_code_for(const PlanReport& report) {
  const auto any = [&report](StepState state) {
    return contains(report.steps, &PlanStep::state, state);
  };
  if (any(StepState::harms)) return ExitCode::violated;
  if (any(StepState::failed) || any(StepState::unproven)) return ExitCode::inconclusive;
  if (!report.is_whole) return any(StepState::unclear) ? ExitCode::inconclusive : ExitCode::pass;
  if (!report.end || report.end->cluster_class == ClusterClass::unknown)
    return ExitCode::inconclusive;
  return report.end->cluster_class == ClusterClass::ha ? ExitCode::pass : ExitCode::violated;
}

}  // namespace ernstfall
