// verdicts: holds the oracle's outages against the scenario's limits, from both sides. Between
// "surely" and "maybe", any verdict is right.
#include "tests/claims/verdicts.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

class Limits {
 public:
  Limits(const History& history, const Scenario& scenario)
      : seen(history, scenario.stable),
        limit_(scenario.expect.rto_max.value().count()),
        after_undo_(scenario.expect.back_after_max.value_or(Nanos(kNever)).count()),
        judged_until_(std::min(seen.first("operator.restore"), seen.inspection())) {}

  bool is_surely_broken(O o) const {
    const Failures& lead = o.lead();
    if (lead.first_ended >= judged_until_) return false;
    const TimeNs undo = split_at(o);
    if (undo == kNever) return lead.proven > limit_;
    return o.is_unbroken() && seen.surely_needs_undo(o) &&
           (undo - lead.first_ended > limit_ || lead.last_sent - undo > after_undo_);
  }
  bool may_be_broken(O o) const {
    const TimeNs undo = split_at(o);
    const TimeNs until = seen.surely_needs_undo(o) ? undo : kNever;
    const bool is_late =
        undo != kNever && (o.ended_after - undo > after_undo_ || seen.repair_in(o) != kNever);
    return o.began_after < judged_until_ &&
           (std::min(until, o.ended_after) - o.began_after > limit_ || is_late || may_stay_down(o));
  }
  bool may_be_kept(O o) const {
    const Failures& lead = o.lead();
    const TimeNs undo = split_at(o);
    return lead.first_ended >= judged_until_ || lead.answered_at - lead.first_sent <= limit_ ||
           (undo != kNever && lead.answered_at != kNever && lead.answered_at - undo <= after_undo_);
  }
  bool is_surely_kept(O o) const {
    const TimeNs unsure = o.lead().first_ended - o.began_after;
    return o.began_after >= judged_until_ ||
           (o.ended_by - o.began_after <= limit_ && seen.repair_in(o) == kNever &&
            (split_at(o) == kNever || o.ended_by - split_at(o) + unsure <= after_undo_));
  }
  // For `availability`, which leaves an outage that outlasts the fault to `rto`.
  bool has_sure_gap(O o) const {
    return split_at(o) == kNever && std::ranges::any_of(o.by_probe, [this](const Failures& one) {
             return one.first_ended < judged_until_ && one.proven > limit_;
           });
  }
  bool may_have_gap(O o) const {
    return o.began_after < judged_until_ &&
           (o.ended_after - o.began_after > limit_ || may_stay_down(o));
  }

  // Nobody tried an upload for longer than the limit, at a time when users seemed to be served.
  bool has_unseen_time() const {
    TimeNs previous = kNever;
    for (const Sample* request : seen.requests(*seen.history.find_source("webdav.write"))) {
      const TimeNs from = std::max(std::exchange(previous, request->started), seen.effect());
      const TimeNs until = std::min(request->started, judged_until_);
      if (until - from > limit_ && std::ranges::none_of(seen.outages, [&](O o) {
            return o.began_after <= request->ended && from <= o.ended_by;
          }))
        return true;
    }
    return false;
  }

  const Oracle seen;

 private:
  // With a limit for the time after the undo, an outage has two parts.
  TimeNs split_at(O o) const { return after_undo_ == kNever ? kNever : seen.undo_in(o); }
  bool may_stay_down(O o) const {
    const TimeNs patience = seen.has("run.aborted") ? 30 * kNsPerSecond : 0;
    return o.ended_by == kNever && !seen.ends_early() &&
           std::ranges::all_of(seen.faults, [&](const SeenFault& fault) {
             return fault.undo + patience < o.ended_after;
           });
  }

  TimeNs limit_;
  TimeNs after_undo_;
  TimeNs judged_until_;
};

}  // namespace

std::vector<std::string> review_verdicts(const RunReport& report, const History& history,
                                         const Scenario& scenario) {
  const Limits limits(history, scenario);
  const Oracle& seen = limits.seen;
  const auto any = [&](auto is) {
    return std::ranges::any_of(seen.outages, [&](O o) { return (limits.*is)(o); });
  };
  const auto all = [&](auto is) {
    return std::ranges::all_of(seen.outages, [&](O o) { return (limits.*is)(o); });
  };
  std::vector<std::string> problems;
  const auto demand = [&problems](bool holds, std::string_view rule) {
    if (!holds) problems.emplace_back(rule);
  };
  const Verdict rto = find_by(report.checks, &CheckResult::name, "rto")->verdict;
  const Verdict gaps = find_by(report.checks, &CheckResult::name, "availability")->verdict;
  const bool is_interrupted = history.truncated || seen.has("run.aborted");
  const bool saw_all =
      !is_interrupted && !contains(history.samples, &Sample::outcome, Outcome::missed);
  demand(rto == Verdict::fail || !any(&Limits::is_surely_broken), "rto hides a proven failure");
  demand(rto != Verdict::fail || any(&Limits::may_be_broken), "rto fails without proof");
  demand(rto != Verdict::pass || (all(&Limits::may_be_kept) && !limits.has_unseen_time()),
         "rto passes without proof");
  demand(rto == Verdict::pass || !saw_all || !all(&Limits::is_surely_kept), "rto withholds a pass");
  demand(gaps == Verdict::fail || !any(&Limits::has_sure_gap),
         "availability hides a proven failure");
  demand(gaps != Verdict::fail || any(&Limits::may_have_gap), "availability fails without proof");
  for (const CheckResult& check : report.checks)
    demand(check.verdict != Verdict::pass || !seen.ends_early(),
           fmt::format("{} passes, although the record ends early", check.name));
  demand(report.verdict != RunVerdict::pass || !is_interrupted, "an interrupted run passes");
  demand(rto != Verdict::fail || report.verdict == RunVerdict::violated ||
             !seen.faults.front().is_confirmed || seen.has("run.aborted", "end_taken_over"),
         "the run hides the failure of rto");
  return problems;
}

}  // namespace ernstfall::claims
