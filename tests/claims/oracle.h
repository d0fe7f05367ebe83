// oracle: what a history shows, worked out a second time. It reads raw samples and events, and
// shares no code with harness/analysis/verdict, so that a mistake there is not repeated here.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/history/history.h"

namespace ernstfall::claims {

inline constexpr TimeNs kNever = 1'000'000'000 * kNsPerSecond;

// One probe's failures, until it has had good answers for long enough.
struct Failures {
  const Source* probe = nullptr;
  TimeNs last_good_sent = 0;
  TimeNs first_sent = 0;
  TimeNs first_ended = 0;
  TimeNs last_sent = 0;
  TimeNs last_ended = 0;
  TimeNs answered_at = kNever;  // the first answer of the lasting recovery
  bool answered_again = false;  // lasting or not
  std::size_t sent = 0;
  std::size_t failed = 0;
  std::size_t timed_out = 0;
  TimeNs proven = 0;  // the longest stretch of it in which no missed slots could hide a recovery
  bool is_unbroken = true;
  TimeNs longest_run = 0;  // of failures without a good answer in between
};

// The failures of all probes that overlap. It began in [began_after, began_by], and ended in
// [ended_after, ended_by].
struct SeenOutage {
  std::vector<Failures> by_probe;
  TimeNs began_after = kNever;
  TimeNs began_by = kNever;
  TimeNs ended_after = 0;
  TimeNs ended_by = 0;

  const Failures* of(std::string_view probe_kind) const;
  // Uploads matter most, then downloads.
  const Failures& lead() const;
  bool is_unbroken() const;
  bool may_include(TimeNs at) const { return began_after <= at && at <= ended_by; }
  bool surely_includes(TimeNs at) const { return began_by <= at && at <= ended_after; }
};

struct SeenFault {
  std::string name;
  std::string node;
  TimeNs effect = kNever;  // at the earliest
  TimeNs applied = kNever;
  TimeNs undo = kNever;
  bool is_confirmed = false;
  bool needs_undo = true;  // false for a restart, which ends by itself
};

struct Writes {
  std::uint64_t acknowledged = 0;
  std::uint64_t lost = 0;
  std::uint64_t stuck = 0;
  std::uint64_t unread = 0;
  TimeNs oldest_lost = kNever;
  std::optional<TimeNs> copied_at;  // these are the writes on a copy of that moment
};

class Oracle {
 public:
  Oracle(const History& history, Nanos stable, bool late_cut = false);

  // The events of a kind whose text has `part`.
  std::vector<const Event*> events(std::string_view kind, std::string_view part = "") const;
  bool has(std::string_view kind, std::string_view part = "") const {
    return !events(kind, part).empty();
  }
  // kNever if there is none.
  TimeNs first(std::string_view kind, std::string_view part = "", TimeNs from = 0) const;
  // A probe's requests, with those that it sent between its slots.
  std::vector<const Sample*> requests(const Source& probe) const;

  TimeNs effect() const { return faults.empty() ? kNever : faults.front().effect; }
  // How much later the fault may have taken effect.
  TimeNs effect_slack() const;
  TimeNs inspection() const;  // when Ernstfall began to compare the nodes and to read files back
  // The harness died before the failback or the inspection began.
  bool ends_early() const;
  bool may_begin_in_fault(const SeenOutage& outage) const;
  bool surely_begins_in_fault(const SeenOutage& outage) const;
  // Whether an undo or a repair began while it lasted.
  bool may_need_undo(const SeenOutage& outage) const;
  bool surely_needs_undo(const SeenOutage& outage) const;
  TimeNs repair_in(const SeenOutage& outage) const;
  TimeNs undo_in(const SeenOutage& outage) const;

  const History& history;
  bool had_late_cut;
  std::vector<SeenFault> faults;
  std::vector<SeenOutage> outages;
  Writes writes;

 private:
  void read_faults();
  using AcknowledgedWrites =
      std::map<std::pair<SourceId, std::uint64_t>, std::pair<TimeNs, LedgerStep>>;
  void read_writes();
  void read_copy(const AcknowledgedWrites& acknowledged);
  std::vector<Failures> failures_of(const Source& probe, Nanos stable) const;
};

}  // namespace ernstfall::claims
