// run_parts: takes each stretch from the moments that the run recorded.
#include "harness/analysis/verdict/run_parts.h"

#include <algorithm>
#include <limits>

#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {

TextValue RunPart::words() const {
  return inner({Msg::check_span, {seconds_value(from), seconds_value(until)}});
}

RunPart baseline_part(const RunFacts& facts, Nanos baseline, TimeNs period_ns) {
  const TimeNs effect = facts.effect_at().value_or(facts.watched_until);
  const TimeNs until = std::min(facts.baseline_until.value_or(effect), effect);
  const TimeNs at_least = static_cast<TimeNs>(2 * kFewestAnswers) * period_ns;
  return {facts.baseline_since.value_or(until - std::max<TimeNs>(baseline.count(), at_least)),
          until};
}

std::vector<RunPart> fault_parts(const RunFacts& facts) {
  std::vector<RunPart> parts;
  for (const FaultFacts& fault : facts.faults)
    if (fault.held()) {
      const auto end = fault.undo_begin_at ? fault.undo_begin_at : fault.undone_at;
      parts.push_back({*fault.confirmed_at, end.value_or(facts.watched_until)});
    }
  return parts;
}

TimeNs recovery_until(const RunFacts& facts) {
  return std::min(facts.first_restore_at().value_or(facts.watched_until),
                  facts.judged_until().value_or(facts.watched_until));
}

std::vector<RunPart> resync_parts(const History& history) {
  std::vector<RunPart> all;
  std::map<SourceId, std::map<std::string, std::size_t>> running;  // the index in `all`
  for (const Event& event : history.events) {
    // Nothing is known of a node whose stream has closed.
    if (event.kind == kinds::kDrbdStreamClosed) {
      for (const auto& [volume, index] : running[event.source]) all[index].until = event.at;
      running.erase(event.source);
    }
    if (event.kind != kinds::kDrbdLine) continue;
    const auto line = parse_events2_line(event.text);
    if (!line || line->field("replication").empty()) continue;
    const std::string volume = fmt::format("{} {} {}", line->field("name"),
                                           line->field("conn-name"), line->field("volume"));
    auto& own = running[event.source];
    if (starts_with_any(line->field("replication"), {"Sync", "WFBitMap", "WFSyncUUID"})) {
      if (own.try_emplace(volume, all.size()).second)
        all.push_back({event.at, std::numeric_limits<TimeNs>::max()});
    } else if (const auto ended = own.extract(volume)) {
      all[ended.mapped()].until = event.at;
    }
  }
  return all;
}

bool ends_without_undo(const FaultFacts& fault) {
  // A controller replaces killed pods, whenever the undo comes.
  const bool only_kills_pods = fault.traits.has(FaultTrait::pods_deleted) &&
                               fault.traits.has(FaultTrait::process_dies) && !fault.undo_moved_pod;
  return only_kills_pods || fault.traits.has_any({FaultTrait::node_restarts, FaultTrait::rehearsal,
                                                  FaultTrait::passes});
}

const FaultFacts* undone_between(const RunFacts& facts, TimeNs after, TimeNs before) {
  const FaultFacts* latest = nullptr;
  for (const FaultFacts& fault : facts.faults)
    if (fault.undo_begin_at > after && fault.undo_begin_at < before && !ends_without_undo(fault) &&
        (latest == nullptr || fault.undo_begin_at > latest->undo_begin_at))
      latest = &fault;
  return latest;
}

std::optional<TimeNs> repaired_between(const RunFacts& facts, TimeNs after, TimeNs before) {
  for (const OperatorFacts& step : facts.aftermath.repairs)
    if (step.begin < before && step.end.value_or(before) > after)
      return std::max(step.begin, after);
  return std::nullopt;
}

std::optional<TimeNs> test_stepped_in(const RunFacts& facts, TimeNs after, TimeNs before) {
  if (const auto repair = repaired_between(facts, after, before)) return repair;
  const FaultFacts* const undone = undone_between(facts, after, before);
  return undone == nullptr ? std::nullopt : undone->undo_begin_at;
}

}  // namespace ernstfall
