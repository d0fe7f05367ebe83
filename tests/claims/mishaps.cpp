// mishaps: takes records out of a finished history, and adds those that an interruption leaves.
#include "tests/claims/mishaps.h"

#include <algorithm>
#include <random>

#include "harness/foundation/core/json.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall::claims {
namespace mishaps {
namespace {

enum class Interruption { killed, taken_over, stopped };

template <typename Misses>
void miss_slots(History& history, Misses misses) {
  for (Sample& sample : history.samples) {
    if (!history.sources.at(sample.source).node.empty() || !misses(sample)) continue;
    sample.outcome = Outcome::missed;
    sample.code = 0;
    sample.ended = sample.started;
  }
}

// The undo of every fault that still needs one.
void undo_faults(History& history, TimeNs at) {
  const std::vector<Event> before = history.events;
  for (const Event& intended : before) {
    if (intended.kind != kinds::kFaultIntended) continue;
    for (const std::string_view kind : {kinds::kFaultUndoBegin, kinds::kFaultUndone})
      if (std::ranges::none_of(before, [&](const Event& event) {
            return event.kind == kind && event.text == intended.text;
          }))
        history.events.push_back({intended.source, ++at, std::string(kind), intended.text});
  }
}

// A run that is stopped watches a little longer. The supervisor comes much later.
void interrupt(History& history, TimeNs at, Interruption how) {
  const TimeNs end = how == Interruption::stopped ? at + (3 * kNsPerSecond) : at;
  std::erase_if(history.events, [at](const Event& event) { return event.at > at; });
  std::erase_if(history.ledger, [at](const LedgerRecord& record) { return record.at > at; });
  std::erase_if(history.samples, [end](const Sample& sample) { return sample.ended > end; });
  history.truncated = history.unfinished = how == Interruption::killed;
  if (how == Interruption::killed) return;
  const SourceId run = history.find_source("run")->id;
  const bool is_stopped = how == Interruption::stopped;
  const TimeNs noticed = is_stopped ? at : at + (40 * kNsPerSecond);
  const Msg why = is_stopped ? Msg::rec_stopped_by_user : Msg::end_taken_over;
  history.events.push_back(
      {run, noticed, std::string(kinds::kAborted), put_message("why", why, {}).dump()});
  undo_faults(history, noticed);
  if (is_stopped) history.events.push_back({run, end, std::string(kinds::kWatchEnded), "{}"});
}

}  // namespace
}  // namespace mishaps

void add_mishaps(History& history, std::uint64_t seed) {
  using namespace mishaps;
  std::mt19937_64 random(~seed);
  const auto moment_of = [&history](std::string_view kind) {
    return std::ranges::find(history.events, kind, &Event::kind)->at;
  };
  const auto between = [&random](TimeNs from, TimeNs until) {
    return from + static_cast<TimeNs>(random() % static_cast<std::uint64_t>(until - from));
  };
  const TimeNs first = moment_of(kinds::kFaultIntended);
  const TimeNs last = moment_of(kinds::kWatchEnded);
  if (random() % 8 == 0)
    miss_slots(history,
               [&](const Sample& one) { return one.started > first && random() % 12 == 0; });
  if (random() % 5 == 0) {
    const TimeNs from = between(first, last);
    const TimeNs until = from + between(2 * kNsPerSecond, 60 * kNsPerSecond);
    miss_slots(history,
               [=](const Sample& one) { return one.started > from && one.started < until; });
  }
  if (random() % 3 == 0) {
    const TimeNs at = between(first, last);
    interrupt(history, at, static_cast<Interruption>(random() % 3));
  }
}

}  // namespace ernstfall::claims
