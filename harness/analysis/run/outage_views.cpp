// outage_views: what a report's list of outages says as a whole.
#include <algorithm>

#include "harness/analysis/run/run_report.h"

namespace ernstfall {
namespace outage_views {
namespace {

RecoveredBy help_needed(const OutageResult& outage) {
  return outage.outage_observed ? outage.recovered_by : RecoveredBy::itself;
}

void add(OutageValue& sum, const OutageResult& outage) {
  const auto plus = [](std::optional<double> a, std::optional<double> b) {
    return a && b ? std::optional(*a + *b) : std::nullopt;
  };
  sum = {plus(sum.lower_ms, outage.lower_ms), plus(sum.upper_ms, outage.upper_ms), true};
}

}  // namespace
}  // namespace outage_views

const OutageResult& RunReport::longest_outage() const {
  if (longest_number == 0 || longest_number == rto.number) return rto;
  return outages.at(longest_number - 1);
}

const OutageResult& RunReport::worst_ended_outage() const {
  using outage_views::help_needed;
  const OutageResult* worst = &rto;
  for (const OutageResult& outage : outages)
    if (rto.lower_ms && outage.is_judged && help_needed(outage) > help_needed(*worst))
      worst = &outage;
  return *worst;
}

std::optional<bool> RunReport::survived() const {
  const auto held = [](const FaultResult& fault) { return fault.outcome == FaultOutcome::held; };
  if (!rto.lower_ms || (!rto.upper_ms && !rto.outage_observed) || faults.empty() ||
      !std::ranges::all_of(faults, held) || is_rehearsal() || was_blind_in_fault(*this))
    return std::nullopt;
  bool has_recovered = true;
  for (const OutageResult& outage : outages) {
    if (outage.followed != OutageOrigin::fault || !outage.needed_the_test()) continue;
    // Without an undo, the samples may just have ended too soon.
    if (!outage.undo_at && !outage.up_at && history_truncated) return std::nullopt;
    has_recovered = false;
  }
  return has_recovered && !rto.needed_the_test();
}

OutageValue RunReport::all_outages() const {
  if (outages.empty()) return rto.whole_length();
  OutageValue sum{0, 0};
  for (const OutageResult& outage : outages) outage_views::add(sum, outage);
  return sum;
}

OutageValue RunReport::later_outages() const {
  if (!rto.lower_ms || (!rto.upper_ms && !rto.outage_observed)) return {};
  OutageValue sum{0, 0};
  for (const OutageResult& outage : outages)
    if (outage.is_judged && outage.number != rto.number) outage_views::add(sum, outage);
  return sum;
}

}  // namespace ernstfall
