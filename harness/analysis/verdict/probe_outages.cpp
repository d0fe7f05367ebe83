// probe_outages: turns samples into outages with proven bounds.
#include "harness/analysis/verdict/probe_outages.h"

#include <algorithm>
#include <limits>

#include "harness/analysis/verdict/samples.h"
#include "probes/between_slots.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

// The slowest request that the working service answered in the baseline: how long a request may be
// in flight without telling us anything. Earlier samples count only if there are no others: the
// very first connections are slow for reasons of their own.
TimeNs slowest_good_before(const std::vector<const Sample*>& ordered, std::optional<TimeNs> from,
                           Nanos baseline) {
  TimeNs slowest = -1;
  TimeNs slowest_ever = -1;
  for (const Sample* sample : ordered) {
    if (!from && was_asked(sample->outcome) && !is_available(sample->outcome)) break;
    if ((from && sample->ended > *from) || !is_available(sample->outcome)) continue;
    const TimeNs took = sample->ended - sample->started;
    slowest_ever = std::max(slowest_ever, took);
    if (!from || sample->scheduled >= *from - baseline.count()) slowest = std::max(slowest, took);
  }
  if (slowest < 0) slowest = slowest_ever;
  return slowest < 0 ? kForever : slowest;
}

// Walks one probe's evidence in order of schedule. Good: nothing open. Bad: an outage is open.
// Trial: an outage is open and answers are good again, but not yet for long enough.
class OutageWalk {
 public:
  OutageWalk(const Source& source, std::optional<TimeNs> from, Nanos stable, TimeNs slowest_good)
      : from_(from),
        stable_ns_(stable.count()),
        gap_limit_ns_(std::max<TimeNs>(stable.count() / 2, 3 * source.period_ns)),
        break_ns_(gap_limit_ns_ + stable_ns_ + source.timeout_ns),
        slowest_good_ns_(slowest_good) {}

  void take(const Sample& sample) {
    if (is_available(sample.outcome))
      take_good(sample);
    else
      take_bad(sample);
  }

  void miss() { is_blind_ = true; }

  std::vector<Outage> finish() {
    if (open_) done_.emplace_back(*open_).answers_at_end = trial_begin_ != nullptr;
    return std::move(done_);
  }

 private:
  void take_bad(const Sample& sample) {
    trial_begin_ = nullptr;
    if (!open_) {
      Outage outage;
      outage.last_good = last_good_;
      outage.first_bad = &sample;
      outage.first_bad_at = sample.started;
      const TimeNs floor = from_.value_or(std::numeric_limits<TimeNs>::min());
      outage.began_after = std::max(last_good_ != nullptr ? last_good_->started : floor, floor);
      if (last_good_ == nullptr && !from_) outage.began_after = sample.started;
      const TimeNs sent = std::max(sample.started, floor);
      outage.began_by =
          std::max(std::min(sample.ended, sent + slowest_good_ns_), outage.began_after);
      outage.ended_after = outage.began_by;
      open_ = outage;
    } else if (sample.scheduled - open_->last_bad->scheduled > break_ns_ && is_blind_) {
      open_->longest_before_ns = open_->lower_ns();
      open_->seen_again_at = std::min(sample.ended, sample.started + slowest_good_ns_);
    }
    is_blind_ = false;
    open_->last_bad = &sample;
    open_->ended_after = std::max(open_->ended_after, sample.started);
  }

  void take_good(const Sample& sample) {
    if (last_good_ == nullptr || sample.started > last_good_->started) last_good_ = &sample;
    if (!open_) return;
    // Silence inside the trial may hide a relapse, so the trial starts again after it.
    if (trial_begin_ == nullptr || sample.scheduled - trial_last_answer_ > gap_limit_ns_) {
      trial_begin_ = &sample;
      trial_first_answer_ = &sample;
    }
    trial_last_answer_ = sample.ended;
    if (sample.ended < trial_first_answer_->ended) trial_first_answer_ = &sample;
    if (sample.ended - trial_begin_->ended < stable_ns_) return;
    open_->first_good = trial_first_answer_;
    open_->ended_by = trial_first_answer_->ended;
    done_.push_back(*open_);
    open_.reset();
    trial_begin_ = nullptr;
  }

  std::optional<TimeNs> from_;
  TimeNs stable_ns_;
  TimeNs gap_limit_ns_;
  TimeNs break_ns_;
  TimeNs slowest_good_ns_;
  bool is_blind_ = false;  // a slot was missed since the last bad sample
  std::vector<Outage> done_;
  std::optional<Outage> open_;
  const Sample* last_good_ = nullptr;
  const Sample* trial_begin_ = nullptr;
  const Sample* trial_first_answer_ = nullptr;
  TimeNs trial_last_answer_ = 0;
};

}  // namespace

ProbeOutages find_outages(const std::vector<const Sample*>& samples, const Source& source,
                          std::optional<TimeNs> from, const Scenario& scenario) {
  ProbeOutages result;
  result.source = source.id;
  std::vector<const Sample*> ordered;
  ordered.reserve(samples.size());
  for (const Sample* sample : samples) {
    if (sample->outcome != Outcome::held_back) ordered.push_back(sample);
    if (sample->outcome == Outcome::missed && (!from || sample->scheduled >= *from))
      ++result.missed;
  }
  std::ranges::stable_sort(ordered, {}, &Sample::scheduled);
  OutageWalk walk(source, from, scenario.stable,
                  slowest_good_before(ordered, from, scenario.baseline));
  const Sample* previous = nullptr;
  bool seen_bad = false;
  for (const Sample* sample : ordered) {
    if (sample->outcome == Outcome::missed) {
      walk.miss();
      continue;
    }
    const bool good = is_available(sample->outcome);
    if (from && sample->ended <= *from) {
      if (good) walk.take(*sample), result.good_before = true;
      previous = sample;
      continue;
    }
    ++result.observed;
    if (good && !seen_bad) result.good_before = true;
    seen_bad = seen_bad || !good;
    result.observed_until = std::max(result.observed_until, sample->ended);
    const bool slots_missing = previous != nullptr && source.period_ns > 0 &&
                               sample->scheduled - previous->scheduled > source.period_ns * 3 / 2;
    if (slots_missing) result.gaps.push_back({previous, sample});
    walk.take(*sample);
    previous = sample;
  }
  result.outages = walk.finish();
  return result;
}

namespace {

// The start of the page's latest request that had waited longer than a working service takes, when
// the first answer came. TCP repeats a lost connection attempt, so such a request may yet succeed.
TimeNs last_kept_waiting(const std::vector<const Sample*>& page, const Outage& outage,
                         TimeNs slowest_good) {
  // The first answer itself waits behind the requests that were held with it.
  const TimeNs too_long = std::max(slowest_good, kNsPerSecond);
  TimeNs latest = outage.ended_after;
  for (const Sample* sample : page)
    if (is_available(sample->outcome) && outage.ended_by && sample->ended >= *outage.ended_by &&
        sample->started + too_long < *outage.ended_by)
      latest = std::max(latest, sample->started);
  return latest;
}

// Users are also cut off while the health page fails, and it is asked more often than a costly probe.
void narrow_by_page(std::vector<Outage>& outages, const Source& page,
                    const std::vector<const Sample*>& samples, std::optional<TimeNs> from,
                    const Scenario& scenario) {
  const TimeNs slowest_good = slowest_good_before(samples, from, scenario.baseline);
  for (const Outage& seen : find_outages(samples, page, from, scenario).outages) {
    if (seen.seen_again_at) continue;
    const TimeNs down_at = last_kept_waiting(samples, seen, slowest_good);
    for (Outage& outage : outages) {
      const bool is_same =
          seen.first_bad_at <= outage.last_bad->ended && down_at >= outage.first_bad_at;
      if (!is_same || outage.seen_again_at) continue;
      if (seen.began_by >= outage.began_after)
        outage.began_by = std::min(outage.began_by, seen.began_by);
      if (outage.ended_by ? down_at < *outage.ended_by : !seen.ended_by)
        outage.ended_after = std::max(outage.ended_after, down_at);
    }
  }
}

}  // namespace

std::vector<ProbeCourse> service_probe_courses(const History& history, std::optional<TimeNs> from,
                                               const Scenario& scenario) {
  const Source* const page = health_page(history);
  std::vector<ProbeCourse> courses;
  for (const Source& source : history.sources) {
    if (service_rank(source) == 0) continue;
    ProbeCourse course{&source, requests_of(history, source), {}};
    course.found = find_outages(course.samples, source, from, scenario);
    // A probe that asks between its slots has left the watch to the page while its requests hung.
    if (find_between_slots(history, source) != nullptr && page != nullptr)
      narrow_by_page(course.found.outages, *page, requests_of(history, *page), from, scenario);
    if (course.found.observed > 0) courses.push_back(std::move(course));
  }
  std::ranges::stable_sort(courses, std::greater(),
                           [](const ProbeCourse& course) { return service_rank(*course.source); });
  return courses;
}

}  // namespace ernstfall
