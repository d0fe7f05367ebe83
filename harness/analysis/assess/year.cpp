// year: what one event costs, from the steps of its runs.
#include "harness/analysis/assess/year.h"

#include <algorithm>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/rules.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace year {
namespace {

constexpr double kDaysPerYear = 365.25;
constexpr double kShortestJournalDays = 30;
constexpr int kEnoughToCount = 3;

using Needs = YearPart::Needs;

std::optional<YearEvent> event_of(const FaultNeed& need, const Cluster& cluster) {
  const Node* node = cluster.find_node(need.node);
  const bool is_standby = node != nullptr && node->has_role("drbd-secondary");
  switch (need.kind) {
    case NeedKind::node_lost:
      return YearEvent::node_losses;
    case NeedKind::data_power:
      return YearEvent::power_losses;
    case NeedKind::data_isolated:
      return is_standby ? YearEvent::line_outages : YearEvent::isolations;
    case NeedKind::data_hang:
      return YearEvent::hangs;
    case NeedKind::restart:
      return YearEvent::crashes;
    case NeedKind::link:
      return YearEvent::link_failures;
    case NeedKind::disk:
      return YearEvent::disk_failures;
    case NeedKind::process_dies:
      return YearEvent::service_crashes;
    case NeedKind::process_hangs:
      return YearEvent::service_hangs;
    case NeedKind::stale_failover:
    case NeedKind::quorum_pair:
      break;
  }
  return std::nullopt;
}

// A person ends these with a restart; the others wait for a hoster or a spare part.
bool needs_repair(YearEvent event) {
  return !contains(std::array{YearEvent::crashes, YearEvent::hangs, YearEvent::service_crashes,
                              YearEvent::service_hangs},
                   event);
}

Downtime& operator+=(Downtime& sum, const Downtime& more) {
  sum.downloads_ms += more.downloads_ms;
  sum.uploads_ms += more.uploads_ms;
  return sum;
}

Downtime times(const Downtime& one, double factor) {
  return {one.downloads_ms * factor, one.uploads_ms * factor};
}

std::optional<Downtime> mean(const std::vector<Downtime>& all) {
  if (all.empty()) return std::nullopt;
  Downtime sum;
  for (const Downtime& one : all) sum += one;
  return times(sum, 1 / static_cast<double>(all.size()));
}

// Moving the service back is a second outage, and part of what the event costs.
Downtime failback(const RunRow& run) {
  const double ms = run.failback ? likely_ms(*run.failback).value_or(0) : 0;
  return {ms, ms};
}

class Costing {
 public:
  Costing(const Assessment& assessment, const Cluster& cluster)
      : assessment_(assessment), cluster_(cluster) {
    year_.config = assessment.settings.year.value_or(cluster.year.value_or(YearConfig()));
  }

  Year all() && {
    for (const NeedResult& result : assessment_.needs)
      if (const auto event = event_of(result.need, cluster_))
        add_fault(
            begin(*event, result.need.id(), result.need.node, result.need.title(), result.runs));
    for (const EverydayResult& result : assessment_.everyday) add_everyday(result);
    std::ranges::stable_sort(year_.parts, std::greater(), [](const YearPart& part) {
      return std::pair(part.each.has_value(),
                       part.a_year().downloads_ms + part.a_year().uploads_ms);
    });
    return std::move(year_);
  }

 private:
  YearPart& begin(YearEvent event, std::string id, const std::string& node, Text title,
                  const Rows& runs) {
    YearPart part{std::move(id), event, std::move(title),
                  frequency_of(event, node, year_.config, assessment_.settings.journals)};
    part.runs = runs;
    for (const Row& run : part.runs) part.lost += run->rpo.unusable();
    return year_.parts.emplace_back(std::move(part));
  }

  // An outage that only the test or the operator ended is charged the wait in place of the test's.
  std::optional<Downtime> cost(const StepCost& step, const RunRow& run, Needs needs, bool may_wait,
                               bool& waited) const {
    const double wait_ms = to_ms(
        (year_.config.reaction + (needs == Needs::repair ? year_.config.repair : Nanos())).count());
    const auto of = [&](const OutageValue& outage) {
      const double ms = likely_ms(outage).value_or(0);
      if (!outage.observed) return ms;
      if (run.attended && run.recovered_by == RecoveredBy::operator_steps) {
        waited = true;
        return wait_ms + std::max(0.0, ms - run.reaction_ms.value_or(0));
      }
      if (outage.upper_ms && !(may_wait && outage.ended_by_test_ms)) return ms;
      waited = true;
      return wait_ms + (outage.upper_ms ? likely_ms(outage.after_test()).value_or(0) : 0);
    };
    if (!step.downloads.lower_ms || !step.uploads.lower_ms) return std::nullopt;
    return Downtime{of(step.downloads), of(step.uploads)};
  }

  // The mean of `runs`; each is the sum of the steps that `is_meant`, and the failback.
  template <typename IsMeant>
  void charge(YearPart& part, const Rows& runs, Needs needs, bool may_wait,
              IsMeant is_meant) const {
    std::vector<Downtime> costs;
    bool waited = false;
    for (const Row& run : runs) {
      std::vector<Downtime> steps;
      bool is_whole = true;
      bool has_moved = !run->is_series;
      for (const StepCost& step : run->impacts) {
        if (!is_meant(step)) continue;
        const auto one = cost(step, *run, needs, may_wait, waited);
        is_whole = is_whole && one;
        if (one) steps.push_back(*one);
        has_moved = has_moved || step.was_taken_over;
      }
      if (steps.empty() || (!is_whole && part.event != YearEvent::line_drops)) continue;
      Downtime sum = has_moved ? failback(*run) : Downtime();
      for (const Downtime& one : steps) sum += one;
      // The steps of a sweep are so many events; those of another run are one.
      costs.push_back(part.event == YearEvent::line_drops
                          ? times(sum, 1 / static_cast<double>(steps.size()))
                          : sum);
    }
    part.each = mean(costs);
    part.needs = waited ? needs : Needs::nobody;
  }

  void add_fault(YearPart& part) const {
    Rows alone;
    Rows by_runbook;
    for (const Row& run : part.runs) {
      if (!run->attended)
        alone.push_back(run);
      else if (run->recovered_by == RecoveredBy::operator_steps)
        by_runbook.push_back(run);
    }
    // A fault that is repeated is still charged once.
    const auto is_first = [](const StepCost& step) { return step.is_first; };
    charge(part, alone, needs_repair(part.event) ? Needs::repair : Needs::person, true, is_first);
    if (by_runbook.empty() || (part.each && part.needs == Needs::nobody)) return;
    YearPart attended = part;
    charge(attended, by_runbook, Needs::person, true, is_first);
    if (attended.each) part = std::move(attended);
  }

  void add_everyday(const EverydayResult& result) {
    const EverydayEntry& entry = everyday_entry(result.kind);
    const auto add = [&](YearEvent event, const std::string& node) {
      YearPart& part = begin(event, std::string(entry.id), node, entry.title, result.runs);
      charge(part, part.runs, Needs::person, false, [](const StepCost&) { return true; });
    };
    switch (result.kind) {
      case EverydayKind::line_drops: {
        const auto is_standby = [](const Node& node) { return node.has_role("drbd-secondary"); };
        const Node* standby = find_by(cluster_.nodes, is_standby, true);
        return add(YearEvent::line_drops, standby == nullptr ? "" : standby->name);
      }
      case EverydayKind::daemon_restarts:
        return add(YearEvent::daemon_restarts, {});
      case EverydayKind::large_upload:
        return add(YearEvent::large_uploads, {});
      // Nothing says how often these happen.
      case EverydayKind::primary_cuts:
      case EverydayKind::third_member_cuts:
        return;
      case EverydayKind::standby_away:
        return add(YearEvent::restarts_without_standby, {});
      case EverydayKind::reboots:
        break;
    }
    for (const Node& node : cluster_.nodes) {
      YearPart& part = begin(YearEvent::reboots, "reboots:" + node.name, node.name,
                             {Msg::year_reboots, {node.name}}, result.runs);
      // A run does not tell at which node's turn an upload was lost.
      if (!node.has_copy()) part.lost = 0;
      charge(part, part.runs, Needs::person, false,
             [&node](const StepCost& step) { return step.node == node.name; });
    }
  }

  const Assessment& assessment_;
  const Cluster& cluster_;
  Year year_;
};

}  // namespace
}  // namespace year

Frequency frequency_of(YearEvent event, const std::string& node, const YearConfig& config,
                       const std::vector<JournalCount>& journals) {
  using namespace year;
  if (config.times.contains(event)) return {config.times.at(event), Frequency::Source::stated};
  const double assumed = year_event(event).assumed;
  for (const JournalCount& seen : journals) {
    if (seen.event != event || seen.node != node || seen.days < kShortestJournalDays) continue;
    // Two months without a crash do not show that there are none.
    if (seen.count >= kEnoughToCount || assumed * seen.days >= kDaysPerYear)
      return {seen.count * kDaysPerYear / seen.days, Frequency::Source::journal, seen.days};
  }
  return {assumed, Frequency::Source::assumed};
}

Downtime YearPart::a_year() const {
  return year::times(each.value_or(Downtime()), frequency.per_year);
}

Downtime Year::sum() const {
  using year::operator+=;
  Downtime all;
  for (const YearPart& part : parts) all += part.a_year();
  return all;
}

std::size_t Year::unmeasured() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(parts, [](const YearPart& part) { return !part.each; }));
}

std::size_t Year::with_loss() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(parts, [](const YearPart& part) { return part.lost > 0; }));
}

Year year_of(const Assessment& assessment, const Cluster& cluster) {
  return year::Costing(assessment, cluster).all();
}

}  // namespace ernstfall
