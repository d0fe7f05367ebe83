// run_facts: what the run recorded about itself: faults, operator steps, phases, decoded from
// events. Every check and the report read these facts and none of them reads the JSON again.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/history/cut_tally.h"
#include "harness/foundation/history/fault_traits.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/history/node_fate.h"
#include "harness/foundation/history/rates.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct FaultFacts {
  std::string fault;
  std::string node;
  int index = 0;
  NodeFate node_fate = NodeFate::stays;
  FaultTraits traits;
  std::optional<TimeNs> intended_at;
  std::optional<TimeNs> applied_at;
  std::optional<TimeNs> confirmed_at;
  std::optional<TimeNs> effect_at;  // earliest time of effect; only with confirmed_at
  std::optional<TimeNs> undo_begin_at;
  std::optional<TimeNs> undone_at;
  // Which targets were meant to begin together, and bounds on this one's start.
  std::optional<int> step;
  std::optional<TimeNs> begun_from;
  std::optional<TimeNs> begun_until;
  bool begun_by_node = false;  // by the node's clock; else between our command and its return
  std::optional<std::int64_t> begun_node_ns;  // what its clock said then, since 1970
  Text intended;
  Text confirmed_by;
  Text undone_by;
  bool not_confirmed = false;
  bool skipped = false;  // skipped; `problem` says why
  bool dirty = false;
  bool undo_moved_pod = false;  // one of the service that had not started
  Text problem;

  // Seen to take effect, and not found to have ended early.
  bool held() const { return confirmed_at.has_value() && !not_confirmed; }
};

// How far apart the targets of one step began.
struct StartSkew {
  int step = 0;
  std::string fault;
  std::vector<std::string> nodes;  // those that began
  TimeNs skew_ns = 0;              // latest minus earliest
  TimeNs uncertainty_ns = 0;       // maximum error of the skew
  bool by_nodes = false;           // all by the nodes' own clocks
};

struct OperatorFacts {
  std::string step;
  std::string node;
  TimeNs begin = 0;
  std::optional<TimeNs> end;
  bool failed = false;
  bool restore = false;  // returns to the starting state, after redundancy is back
  std::string detail;
};

struct PhaseFact {
  std::string name;
  TimeNs at = 0;
};

// A silent node's power control reported off at both ends and at every poll between, leaving no
// time for the machine to start and stop again.
struct PowerOffFact {
  std::string node;
  TimeNs from = 0;
  TimeNs to = 0;
  bool ended = false;  // later seen on
};

// A volume that was writable before the run, but not after.
struct RefusingVolume {
  std::string node;
  std::string what;              // "/srv/cloud: Input/output error", as the node said
  bool journal_aborted = false;  // the node's kernel said so
};

// The alarm count from `at` on; it changed after `since`.
struct AlarmFact {
  TimeNs at = 0;
  TimeNs since = 0;
  std::optional<std::int64_t> alarms;  // none: no answer, see `why`
  std::string why;
};

// What the run cost, and what it found and did at its end.
struct Aftermath {
  struct Note {  // a change that the run cannot have caused
    std::string node;
    std::string section;
    std::string was;
    std::string is;
  };
  std::vector<Note> notes;
  std::vector<OperatorFacts> repairs;
  Text emergency;          // why users were not served; empty if they were
  std::string price_json;  // as predicted before the fault; empty for older runs
  std::optional<double> one_copy_min_ms;
  std::optional<double> one_copy_max_ms;
  std::int64_t resync_bytes = 0;
  TimeNs resync_took_ns = 0;
  std::optional<TimeNs> protection_took_ns;  // the longest; none: users were not held back
  struct FilesAtRisk {
    std::uint64_t count = 0;
    std::vector<std::string> first;
    Text problem;
  };
  std::optional<FilesAtRisk> files_at_risk;
  Text overdue_order;  // to cut the power: it has arrived, or still may; from the journal
};
void json_fields(JsonFields& fields, Aftermath::Note& note);

// See kinds::kCutOnCopy.
struct CutOnCopyFacts {
  std::string node;
  CutEnd end = CutEnd::unknown;
  Text why;  // no file was read: the service did not start, or the end is unknown
  TimeNs from = 0;
  TimeNs cut_at = 0;
  // By source and number; none: it could not be read. All other writes were found.
  std::map<std::pair<SourceId, std::uint64_t>, std::optional<LedgerStep>> bad;
  std::string cluster_state;
  CutTally earlier;
};

// What a sweep or a `for_each` recorded; see harness/execution/run/series.h.
struct SeriesFacts {
  struct Timeout {
    std::string name;
    double ms = 0;
  };
  struct Step {
    std::optional<double> length_ms;
    std::string unit;
  };
  std::size_t planned = 0;  // steps; 0: the run is no series
  std::vector<Timeout> timeouts;
  std::map<int, Step> steps;  // by FaultFacts::step
  Text ended_because;         // empty if every step ended well
};
void json_fields(JsonFields& fields, SeriesFacts::Timeout& timeout);

// See kinds::kNodeLost.
struct LostNode {
  TimeNs after = 0;
  TimeNs by = 0;
  Text what;
};

struct BootsFact {
  TimeNs at = 0;
  std::map<std::string, std::string> ids;  // by node; one that was silent is missing
};

struct RunFacts {
  std::vector<FaultFacts> faults;             // by index
  std::vector<OperatorFacts> operator_steps;  // recovery and restore, in order
  std::vector<PhaseFact> phases;
  std::vector<PowerOffFact> powers_off;
  std::vector<RefusingVolume> refusing_volumes;
  Aftermath aftermath;
  std::vector<CutOnCopyFacts> cuts_on_copy;
  bool protection_hid_loss = false;  // see kinds::kDiscarded
  SeriesFacts series;
  std::vector<BootsFact> boots;
  std::vector<LostNode> lost_nodes;
  std::optional<Survival> survival;  // none: the scenario does not ask for it
  std::map<std::string, std::string> versions;
  std::map<std::string, std::string> settings;  // of units and Kubernetes: kinds::kSettings
  std::optional<RateFacts> rates;               // none: no service requests, or an older run
  std::string product;                          // as the service names itself
  std::string evidence_folder;
  std::optional<bool> baseline_ok;
  std::optional<TimeNs> baseline_since;  // the last one's; unknown for older runs
  std::optional<TimeNs> baseline_until;
  Text baseline_why;
  std::optional<TimeNs> redundancy_at;
  std::optional<Text> aborted;
  bool was_taken_over = false;    // by the supervisor: nobody watched the faults to their end
  std::vector<AlarmFact> alarms;  // the last one marks the end of watching
  // How often the stop condition "metric" had no value, and the last reason.
  int metric_unknown = 0;
  std::string metric_unknown_why;
  TimeNs end = 0;  // time of the last thing recorded
  // When the probes were deliberately stopped, or `end` if they were not. Any gap before this time
  // is missing data.
  TimeNs watched_until = 0;
  int unreadable_events = 0;

  // When the first fault took effect; before a confirmation, the moment it was intended. nullopt:
  // nothing was injected.
  std::optional<TimeNs> effect_at() const;
  // When the fault took effect from which the recovery counts; see main_fault().
  std::optional<TimeNs> main_effect_at() const;
  // At least one fault, and each was seen to take effect and not found to have ended early.
  bool all_confirmed() const;
  // The same for the first step, and no later one is known to have missed: what the run showed
  // stands, although it ended before it had confirmed them.
  bool is_confirmed_so_far() const;
  // When the first undo began.
  std::optional<TimeNs> undo_begin_at() const;
  std::optional<TimeNs> undone_at() const;  // all of them; nullopt: not all
  std::optional<TimeNs> first_operator_step_at() const;
  // Of the failback after the last fault.
  std::optional<TimeNs> first_restore_at() const;
  // Whether `at` lies between the start of a sweep's failback and its next fault.
  bool is_between_steps(TimeNs at) const;
  // When everything had recovered. After that the harness only compares nodes and reads writes
  // back.
  std::optional<TimeNs> judged_until() const;
};

// The fault that a report is about: the first, unless that only strains the cluster while a later one
// is a failure, as with a power cut behind a throttled link. `faults` is not empty.
template <typename Fault>
const Fault& main_fault(const std::vector<Fault>& faults) {
  for (const Fault& fault : faults)
    if (fault.traits.has_any(kFailureTraits) && (fault.effect_at || &fault == &faults.front()))
      return fault;
  return faults.front();
}

// One entry per step with at least two targets, in order.
std::vector<StartSkew> start_skews(const RunFacts& facts);

RunFacts read_facts(const History& history);

}  // namespace ernstfall
