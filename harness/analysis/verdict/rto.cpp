// rto: joins the outages of all service probes into one list, and holds each against its limits.
#include "harness/analysis/verdict/rto.h"

#include <algorithm>

#include "harness/analysis/verdict/observer.h"
#include "harness/analysis/verdict/outage_course.h"
#include "harness/analysis/verdict/unreadable_uploads.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"

namespace ernstfall {
namespace outage_list {
namespace {

struct Sighting {
  const ProbeCourse* course = nullptr;
  Outage outage;
};

// Beyond what the samples leave open.
bool is_surely_longer(const Outage& one, const Outage& other) {
  const auto at_most = other.upper_ns();
  return at_most && ((!one.ended_by && !one.answers_at_end) || one.lower_ns() > *at_most);
}

// Failures within `stable` of an outage belong to it anyway.
bool sticks_out(const Outage& one, const Outage& known, TimeNs stable_ns) {
  return one.began_by < known.began_after - stable_ns ||
         one.ended_after > known.ended_by.value_or(kForever) + stable_ns;
}

// From the earlier start to the later end.
Outage spanning(const Outage& one, const Outage& other) {
  Outage both = one.began_by <= other.began_by ? one : other;
  const Outage& last = one.ended_after >= other.ended_after ? one : other;
  both.ended_after = last.ended_after;
  both.ended_by = last.ended_by;
  both.last_bad = last.last_bad;
  both.first_good = last.first_good;
  both.answers_at_end = last.answers_at_end;
  both.seen_again_at = std::max(one.seen_again_at, other.seen_again_at);
  // A break in one probe's evidence takes nothing from what the other has proven.
  if (both.seen_again_at) both.longest_before_ns = std::max(one.lower_ns(), other.lower_ns());
  return both;
}

// A probe of lower rank adds the outages that the others missed, replaces those that it saw for
// surely longer, and extends those that it outlasts.
void add_sighting(std::vector<Sighting>& all, Sighting next, TimeNs stable_ns) {
  const auto is_same = [&next](const Sighting& known) {
    return known.course != next.course && known.outage.overlaps(next.outage);
  };
  Sighting joined = next;
  for (const Sighting& known : all) {
    if (!is_same(known)) continue;
    const bool is_longer = is_surely_longer(next.outage, known.outage);
    if (!is_longer && !sticks_out(next.outage, known.outage, stable_ns)) return;
    if (!is_longer) joined.course = known.course;
    if (!is_longer || sticks_out(known.outage, joined.outage, stable_ns))
      joined.outage = spanning(joined.outage, known.outage);
    // Users are back only when the probe that is replaced has been served too.
    if (joined.outage.ended_by && known.outage.ended_by > joined.outage.ended_by) {
      joined.outage.ended_by = known.outage.ended_by;
      joined.outage.first_good = known.outage.first_good;
    }
  }
  std::erase_if(all, is_same);
  all.push_back(joined);
}

std::vector<Sighting> join_sightings(const std::vector<ProbeCourse>& courses, TimeNs stable_ns) {
  std::vector<Sighting> all;
  for (const ProbeCourse& course : courses)
    for (const Outage& outage : course.found.outages)
      add_sighting(all, {&course, outage}, stable_ns);
  std::ranges::stable_sort(all, {}, [](const Sighting& one) { return one.outage.first_bad_at; });
  return all;
}

RtoMeasurement seen_by(const ProbeCourse& course) {
  RtoMeasurement seen;
  seen.probe = course.source;
  seen.probe_period_ms = to_ms(course.source->period_ns);
  seen.timeout_ms = to_ms(course.source->timeout_ns);
  seen.outages = course.found.outages.size();
  seen.observed_until = course.found.observed_until;
  return seen;
}

RtoMeasurement measure(const Sighting& sighting) {
  RtoMeasurement seen = seen_by(*sighting.course);
  const Outage& outage = seen.outage.emplace(sighting.outage);
  seen.outage_observed = true;
  seen.down_at = outage.first_bad_at;
  seen.up_at = outage.ended_by;
  seen.answers_at_end = outage.answers_at_end;
  if (outage.last_good == nullptr) {
    seen.problem = {Msg::rto_no_good_before, {seen.probe->name}};
    return seen;
  }
  seen.lower_ms = to_ms(outage.lower_ns());
  if (const auto upper = outage.upper_ns()) seen.upper_ms = to_ms(*upper);
  return seen;
}

// Slots that a probe left out during an outage say nothing about the time before it.
TimeNs longest_gap_before_outages(const ProbeCourse& lead, const std::vector<Sighting>& sightings) {
  const TimeNs until = sightings.empty() ? kForever : sightings.front().outage.first_bad_at;
  TimeNs longest = 0;
  for (const ProbeOutages::Gap& gap : lead.found.gaps)
    if (gap.after->scheduled <= until) longest = std::max(longest, gap.length_ns());
  return longest;
}

// A gap in or beside an outage is part of that outage's bounds.
TimeNs longest_gap_while_served(const ProbeCourse& lead, const std::vector<Sighting>& sightings,
                                const RunFacts& facts) {
  TimeNs longest = 0;
  for (const ProbeOutages::Gap& gap : lead.found.gaps) {
    const TimeNs from = gap.before->started;
    const auto covers = [&](const Sighting& one) {
      return one.outage.first_bad_at <= gap.after->ended &&
             from < one.outage.ended_by.value_or(kForever) &&
             (one.course != &lead || gap.before != one.outage.first_good);
    };
    if (from < recovery_until(facts) && !facts.is_between_steps(from) &&
        std::ranges::none_of(sightings, covers))
      longest = std::max(longest, std::min(gap.after->ended, recovery_until(facts)) - from);
  }
  return longest;
}

RtoMeasurement measure_none(const ProbeCourse& lead, const std::vector<Sighting>& sightings,
                            const Scenario& scenario, const RunFacts& facts) {
  RtoMeasurement none = seen_by(lead);
  if (!lead.found.good_before) {
    none.problem = Msg::rto_never_good;
    return none;
  }
  none.lower_ms = 0;
  const TimeNs needed = std::max(facts.undone_at().value_or(0),
                                 facts.effect_at().value_or(0) + scenario.stable.count());
  if (lead.found.observed_until < needed) {
    none.problem = {Msg::rto_samples_end, {lead.source->name}};
    return none;
  }
  none.upper_ms = to_ms(longest_gap_before_outages(lead, sightings));
  none.recovered_by = RecoveredBy::itself;
  return none;
}

Verdict held_to(Nanos limit, double lower_ms, std::optional<double> upper_ms) {
  const double limit_ms = to_ms(limit.count());
  if (lower_ms > limit_ms) return Verdict::fail;
  return upper_ms && *upper_ms <= limit_ms ? Verdict::pass : Verdict::unknown;
}

// An outage that outlasts the fault can break `rto_max`, but proves no upper limit. So where the
// scenario limits the time after the undo, `rto_max` is only about the time before it.
void hold_to_limits(RtoMeasurement& one, const Expectations& expect) {
  if (!one.is_judged || !one.lower_ms) return;
  if (!expect.back_after_max || !one.until_undo_ms) {
    if (expect.rto_max) one.within_limit = held_to(*expect.rto_max, *one.lower_ms, one.upper_ms);
    return;
  }
  if (expect.rto_max && held_to(*expect.rto_max, *one.until_undo_ms, {}) == Verdict::fail)
    one.within_limit = Verdict::fail;
  const auto after_ms = [&one](double ms) { return ms - *one.until_undo_ms; };
  one.back_in_time =
      one.recovered_by == RecoveredBy::repair
          ? Verdict::fail
          : held_to(*expect.back_after_max, after_ms(*one.lower_ms),
                    one.upper_ms ? std::optional(after_ms(*one.upper_ms)) : std::nullopt);
}

// Between probes, the one of lower rank decides only if its outage was surely longer.
bool outranks(const RtoMeasurement& one, const RtoMeasurement& other) {
  if (one.probe == other.probe)
    return one.outage->upper_ns().value_or(kForever) > other.outage->upper_ns().value_or(kForever);
  return service_rank(*one.probe) > service_rank(*other.probe)
             ? !is_surely_longer(*other.outage, *one.outage)
             : is_surely_longer(*one.outage, *other.outage);
}

template <typename Wanted>
const RtoMeasurement& longest_of(const RunOutages& outages, const Wanted& wanted) {
  const RtoMeasurement* longest = nullptr;
  for (const RtoMeasurement& one : outages.all)
    if (wanted(one) && (longest == nullptr || outranks(one, *longest))) longest = &one;
  return longest == nullptr ? outages.none : *longest;
}

}  // namespace
}  // namespace outage_list

Text outage_name(std::size_t number, std::size_t outages) {
  return outages > 1 ? Text(Msg::outage_numbered, {plain_number(number)}) : Text(Msg::the_outage);
}

const RtoMeasurement& RunOutages::own() const {
  return outage_list::longest_of(
      *this, [](const RtoMeasurement& one) { return one.followed == OutageOrigin::fault; });
}

const RtoMeasurement& RunOutages::longest() const {
  return outage_list::longest_of(*this, std::mem_fn(&RtoMeasurement::is_judged));
}

const RtoMeasurement& RunOutages::of_failback() const {
  return outage_list::longest_of(
      *this, [](const RtoMeasurement& one) { return one.followed == OutageOrigin::failback; });
}

RunOutages measure_outages(const History& history, const Scenario& scenario,
                           const RunFacts& facts) {
  using namespace outage_list;
  RunOutages outages;
  const auto courses = service_probe_courses(history, facts.effect_at(), scenario);
  if (courses.empty()) {
    outages.none.problem = Msg::rto_no_probe;
    return outages;
  }
  const std::vector<Sighting> sightings = join_sightings(courses, scenario.stable.count());
  outages.none = measure_none(courses.front(), sightings, scenario, facts);
  outages.unseen_ms = to_ms(longest_gap_while_served(courses.front(), sightings, facts));
  OutageCourses course_of(history, scenario, facts);
  for (const Sighting& sighting : sightings) {
    RtoMeasurement& one = outages.all.emplace_back(measure(sighting));
    one.number = outages.all.size();
    course_of.take_next(one, sighting.outage);
    take_kind(one, sighting.outage, *sighting.course, courses);
    hold_to_limits(one, scenario.expect);
  }
  if (outages.all.empty() && !unreadable_stretches(history).empty()) {
    outages.none.lower_ms = outages.none.upper_ms = std::nullopt;
    outages.none.problem = Msg::rto_unreadable;
  }
  return outages;
}

std::optional<OutageValue> failback_outage(const RunOutages& outages, const History& history,
                                           const RunFacts& facts) {
  const auto first = std::ranges::find_if(facts.operator_steps, &OperatorFacts::restore);
  if (first == facts.operator_steps.end()) return std::nullopt;
  const RtoMeasurement& longest = outages.of_failback();
  if (longest.outage_observed) return longest.whole_length();
  // If users were still cut off, or nobody saw them, the failback's own share is unknown.
  const bool was_served = std::ranges::none_of(outages.all, [&](const RtoMeasurement& one) {
    return one.down_at < first->begin && one.up_at.value_or(kForever) > first->begin;
  });
  const bool was_seen =
      longest.observed_until > first->begin && !was_blind(history, first->begin, kForever);
  return was_served && was_seen ? OutageValue{0, 0} : OutageValue();
}

}  // namespace ernstfall
