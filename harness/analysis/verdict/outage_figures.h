// outage_figures: what is known about one outage, apart from its samples. Checks judge these
// figures and every format shows them, so they are worked out once, in rto.cpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include "harness/analysis/verdict/verdict.h"

namespace ernstfall {

// `slow`: requests timed out among others that succeeded. `intermittent`: the same with errors.
enum class OutageKind : std::uint8_t { down, slow, intermittent };
constexpr auto enum_names(OutageKind) {
  return std::array{"down", "slow", "intermittent"};
}

// `uploads` and `downloads`: requests of the other kind were seen to succeed, and none failed.
// `logins`: only the login provider failed.
enum class Affected : std::uint8_t { users, uploads, downloads, logins };
constexpr auto enum_names(Affected) {
  return std::array{"users", "uploads", "downloads", "logins"};
}

// The least that OpenCloud's and Nextcloud's clients wait for an answer: their apps on phones.
inline constexpr Nanos kClientsWait = std::chrono::seconds(60);
// What would have become of a real client's request in a slow stretch.
enum class RealClients : std::uint8_t { unknown, wait, may_give_up, get_error };

// What happened last before the outage began. `own_load`: Ernstfall was inspecting the nodes,
// reading files back, or loading the service without a fault. `node_lost`: see kinds::kNodeLost.
enum class OutageOrigin : std::uint8_t {
  nothing,
  fault,
  undo,
  resync,
  failback,
  own_load,
  node_lost
};

// What ended the outage, from the least help to the most. `undo`: the service came back only after
// the fault was undone. `repair`: not even then, but after the cluster file's repair steps.
enum class RecoveredBy : std::uint8_t { itself, operator_steps, undo, repair, nobody };
NameTable<RecoveredBy> enum_names(RecoveredBy);

struct OutageFigures {
  std::size_t number = 0;      // from 1, in order of time; 0: there was no such outage
  double probe_period_ms = 0;  // of the probe that decided
  std::size_t outages = 0;     // that this probe saw in the whole run

  // Both none: unknown. Without `upper_ms`, the end was not seen.
  std::optional<double> lower_ms;
  std::optional<double> upper_ms;
  bool outage_observed = false;   // false with bounds: there was none, as far as the probes saw
  Text problem;                   // why the bounds are unknown; empty when they are not
  std::optional<TimeNs> down_at;  // start of the first bad request
  std::optional<TimeNs> up_at;    // start of stable recovery

  OutageKind kind = OutageKind::down;
  Affected affected = Affected::users;
  std::size_t sent = 0;  // requests, from the first that failed to the last
  std::size_t failed = 0;
  std::size_t unreadable = 0;  // of those: uploads that were acknowledged, and could not be read
  double timeout_ms = 0;
  RealClients real_clients = RealClients::unknown;

  OutageOrigin followed = OutageOrigin::fault;
  TimeNs followed_at = 0;
  // False after the recovery: the scenario's limits are not about the failback or our own load.
  bool is_judged = true;

  RecoveredBy recovered_by = RecoveredBy::nobody;
  bool answers_at_end = false;  // it has no end, but only because the samples stop too soon
  // The undo began while it lasted: when, and how long it had lasted by then.
  std::optional<TimeNs> undo_at;
  std::optional<double> until_undo_ms;
  // The same for the undo or the repair that ended it.
  std::optional<TimeNs> ended_by_test_at;
  std::optional<double> ended_by_test_ms;

  // None: that limit is not set, or says nothing about this outage.
  std::optional<Verdict> within_limit;  // expect.rto_max
  std::optional<Verdict> back_in_time;  // expect.back_after_max

  bool is_only_unreadable() const {
    return unreadable > 0 && unreadable == failed && affected == Affected::uploads;
  }
  OutageValue outage() const { return {lower_ms, upper_ms, outage_observed, ended_by_test_ms}; }
  // From the first failure to the recovery, whoever ended it.
  OutageValue whole_length() const { return {lower_ms, upper_ms, outage_observed}; }
  OutageValue outage_after_test() const { return outage().after_test(); }
  bool needed_the_test() const {
    return outage_observed && recovered_by != RecoveredBy::itself &&
           recovered_by != RecoveredBy::operator_steps;
  }
};

// "the outage", or "outage 2" in a run that has several. `number` counts from 1.
Text outage_name(std::size_t number, std::size_t outages);

}  // namespace ernstfall
