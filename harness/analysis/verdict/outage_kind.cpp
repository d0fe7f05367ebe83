// outage_kind: counts the requests between an outage's first failure and its last.
#include "harness/analysis/verdict/outage_course.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/analysis/verdict/unreadable_uploads.h"
#include "probes/probe.h"

namespace ernstfall {
namespace outage_kind {
namespace {

// Users who get no answer for longer than so many timeouts are cut off.
constexpr TimeNs kMostTimeoutsInARow = 3;
// One or two failures between good answers are no blackout.
constexpr std::size_t kFewFailures = 2;
// Among more failures, at least one request in so many has to succeed.
constexpr std::size_t kRequestsPerSuccess = 5;

struct Tally {
  std::size_t sent = 0;
  std::size_t failed = 0;
  std::size_t timed_out = 0;
  std::size_t unreadable = 0;
  TimeNs longest_failing_ns = 0;  // without a success in between
};

Tally tally_of(const Outage& outage, const ProbeCourse& course) {
  Tally tally;
  std::optional<TimeNs> failing_since;
  for (const Sample* sample : course.samples) {
    if (!was_asked(sample->outcome) || sample->scheduled < outage.first_bad->scheduled) continue;
    if (sample->scheduled > outage.last_bad->scheduled) break;
    ++tally.sent;
    if (is_available(sample->outcome)) {
      failing_since.reset();
      continue;
    }
    ++tally.failed;
    if (ran_into_timeout(*sample, *course.source)) ++tally.timed_out;
    if (is_unreadable_upload(*sample)) ++tally.unreadable;
    failing_since = failing_since.value_or(sample->started);
    tally.longest_failing_ns = std::max(tally.longest_failing_ns, sample->ended - *failing_since);
  }
  return tally;
}

OutageKind kind_of(const Tally& tally, const Source& probe) {
  if (tally.longest_failing_ns > kMostTimeoutsInARow * probe.timeout_ns) return OutageKind::down;
  const bool others_succeed = (tally.sent - tally.failed) * kRequestsPerSuccess >= tally.sent;
  if (tally.timed_out == tally.failed && (others_succeed || tally.failed <= kFewFailures))
    return OutageKind::slow;
  return others_succeed ? OutageKind::intermittent : OutageKind::down;
}

// The page is asked more often than a costly probe, which may send one request into a blackout.
bool page_was_down(const Outage& outage, const std::vector<ProbeCourse>& all) {
  for (const ProbeCourse& page : all)
    for (const Outage& seen : page.found.outages)
      if (page.source->kind == kHttpGet.name && seen.overlaps(outage) &&
          kind_of(tally_of(seen, page), *page.source) == OutageKind::down)
        return true;
  return false;
}

// Other probes were asking too, and none of them failed.
bool is_seen_alone(const Outage& outage, const ProbeCourse& own,
                   const std::vector<ProbeCourse>& all) {
  const auto overlaps = [&outage](const Outage& seen) { return seen.overlaps(outage); };
  return all.size() > 1 && std::ranges::none_of(all, [&](const ProbeCourse& course) {
           return &course != &own && std::ranges::any_of(course.found.outages, overlaps);
         });
}

// Our own requests were given up early, so only the time between two answers bounds a longer wait.
RealClients real_clients_in(const Outage& outage, const ProbeCourse& course) {
  if (outage.last_good == nullptr) return RealClients::unknown;
  TimeNs answered_from = outage.last_good->started;
  TimeNs longest_silence_ns = 0;
  for (const Sample* sample : course.samples) {
    if (!was_asked(sample->outcome) || sample->scheduled < outage.first_bad->scheduled) continue;
    // The web client and the Android app do not try again after an error of the ingress.
    if (!is_available(sample->outcome) && sample->code > 0) return RealClients::get_error;
    if (!is_available(sample->outcome)) continue;
    longest_silence_ns = std::max(longest_silence_ns, sample->ended - answered_from);
    answered_from = sample->started;
    if (sample->scheduled > outage.last_bad->scheduled)
      return longest_silence_ns < kClientsWait.count() ? RealClients::wait
                                                       : RealClients::may_give_up;
  }
  return RealClients::unknown;
}

bool uploads_files(const ProbeCourse& course) {
  return stores_files(*course.source);
}

bool asks_provider(const ProbeCourse& course) {
  return course.source->kind == kLoginProvider.name;
}

bool asks_service(const ProbeCourse& course) {
  return !asks_provider(course);
}

bool reads_files(const ProbeCourse& course) {
  return course.source->kind == kWebdavRead.name;
}

bool answered_during(const Outage& outage, const ProbeCourse& course) {
  return std::ranges::any_of(course.samples, [&outage](const Sample* sample) {
    return is_available(sample->outcome) && sample->started >= outage.first_bad->started &&
           sample->ended <= std::min(outage.last_bad->ended, outage.ended_by.value_or(kForever));
  });
}

// Whether every probe that failed is of the kind `fails`, and one of the kind `works` answered.
bool only(bool (*fails)(const ProbeCourse&), bool (*works)(const ProbeCourse&),
          const Outage& outage, TimeNs until, const std::vector<ProbeCourse>& all) {
  bool has_answered = false;
  for (const ProbeCourse& course : all) {
    const auto overlaps = [&](const Outage& seen) {
      return seen.overlaps(outage) && seen.began_by < until;
    };
    if (!fails(course) && std::ranges::any_of(course.found.outages, overlaps)) return false;
    has_answered = has_answered || (works(course) && answered_during(outage, course));
  }
  return has_answered;
}

}  // namespace
}  // namespace outage_kind

void take_kind(OutageFigures& figures, const Outage& outage, const ProbeCourse& own,
               const std::vector<ProbeCourse>& all) {
  using namespace outage_kind;
  const Tally tally = tally_of(outage, own);
  figures.sent = tally.sent;
  figures.failed = tally.failed;
  figures.unreadable = tally.unreadable;
  figures.kind = page_was_down(outage, all) ? OutageKind::down : kind_of(tally, *own.source);
  if (figures.kind == OutageKind::down && tally.failed <= kFewFailures &&
      is_seen_alone(outage, own, all))
    figures.kind = OutageKind::intermittent;
  // A repair stops the service, which says nothing about the fault.
  const TimeNs until = figures.recovered_by == RecoveredBy::repair
                           ? figures.ended_by_test_at.value_or(kForever)
                           : kForever;
  if (only(uploads_files, reads_files, outage, until, all)) figures.affected = Affected::uploads;
  if (only(reads_files, uploads_files, outage, until, all)) figures.affected = Affected::downloads;
  if (only(asks_provider, asks_service, outage, until, all)) figures.affected = Affected::logins;
  if (tally.unreadable > 0) {
    figures.kind = OutageKind::down;
    // The status page is enough here, because the service did answer the uploads.
    if (tally.unreadable == tally.failed && only(uploads_files, asks_service, outage, until, all))
      figures.affected = Affected::uploads;
  }
  if (figures.kind == OutageKind::slow) figures.real_clients = real_clients_in(outage, own);
}

}  // namespace ernstfall
