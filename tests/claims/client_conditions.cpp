// client_conditions: what makes the sentences about unreadable uploads, logins and real clients true.
#include <algorithm>

#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

// A trial or the read-back has found a file unreadable that was acknowledged before `until`.
bool saw_unreadable_file(C claim, TimeNs until) {
  const History& history = claim.seen.history;
  const Source* const trials = history.find_source("upload.readable");
  return std::ranges::any_of(history.samples,
                             [&](const Sample& trial) {
                               return trials != nullptr && trial.source == trials->id &&
                                      trial.outcome == Outcome::failed && trial.started <= until;
                             }) ||
         claim.seen.writes.stuck >= 3;
}

// The failed requests of one probe, within the outage.
std::vector<const Sample*> failures_in(C claim, const Failures& one) {
  std::vector<const Sample*> all = claim.seen.requests(*one.probe);
  std::erase_if(all, [&one](const Sample* request) {
    return request->outcome <= Outcome::degraded || request->ended < one.first_sent ||
           request->started > one.last_sent;
  });
  return all;
}

bool was_acknowledged(const Sample* upload) {
  return upload->code / 100 == 2;
}

// From the start of one answered request to the end of the next, around these failures.
double longest_silence_ms(C claim, const Failures& one) {
  TimeNs longest = 0;
  const Sample* before = nullptr;
  for (const Sample* request : claim.seen.requests(*one.probe)) {
    if (request->outcome > Outcome::degraded) continue;
    if (before != nullptr && request->started >= one.first_sent - one.probe->timeout_ns &&
        before->started <= one.last_sent)
      longest = std::max(longest, request->ended - before->started);
    before = request;
  }
  return to_ms(longest);
}

bool got_an_error(C claim, const Failures& one) {
  return std::ranges::any_of(failures_in(claim, one),
                             [](const Sample* request) { return request->code >= 500; });
}

}  // namespace

void add_client_conditions(Conditions& table) {
  table.add({"run_uploads_unreadable", "card_unreadable"}, [](C c) {
    // An outage that was there from the start has no length, by which the screen would find it.
    return std::ranges::any_of(c.seen.outages, [&c](O o) {
      return (c.outage == nullptr || c.outage == &o) && saw_unreadable_file(c, o.ended_after) &&
             std::ranges::all_of(failures_in(c, o.lead()), was_acknowledged);
    });
  });
  table.add({"card_partly_unreadable"}, [](C c, O o) {
    return saw_unreadable_file(c, o.ended_after) &&
           std::ranges::any_of(o.by_probe, [&c](const Failures& one) {
             return std::ranges::any_of(failures_in(c, one), was_acknowledged);
           });
  });
  table.add({"card_from_the_start"}, [](C c) {
    return !c.seen.outages.empty() &&
           c.seen.requests(*c.seen.outages.front().lead().probe).front()->outcome ==
               Outcome::failed;
  });
  table.add({"rto_unreadable"}, [](C c) { return saw_unreadable_file(c, kNever); });
  table.add({"run_logins_failed"}, [](C c, O o) {
    return o.of("login.provider") != nullptr &&
           std::ranges::all_of(o.by_probe, [&](const Failures& one) {
             return one.probe->kind == "login.provider" || one.first_ended >= c.seen.repair_in(o);
           });
  });
  table.add({"clients_wait"}, [](C c, O o) {
    return std::ranges::any_of(o.by_probe, [&c](const Failures& one) {
      return one.answered_again && !got_an_error(c, one) && longest_silence_ms(c, one) < c.ms(0);
    });
  });
  table.add({"clients_may_give_up"}, [](C c, O o) {
    return std::ranges::any_of(
        o.by_probe, [&c](const Failures& one) { return longest_silence_ms(c, one) >= c.ms(0); });
  });
  table.add({"clients_get_error"}, [](C c, O o) {
    return std::ranges::any_of(o.by_probe, std::bind_front(got_an_error, std::cref(c)));
  });
}

}  // namespace ernstfall::claims
