// price: what a run will cost the users of this cluster, from its settings and earlier runs. Pure.
//
//   bytes     a full activity log of each resource whose Primary crashes; 1/32 with checksums
//   rate      drbd.line_rate, capped by c-max-rate; an earlier resync of 30 s or more replaces it
//   resync    those bytes at that rate, up to 2.5 times as long
//   one copy  at least while a node is off, because the activity log may be nearly empty; at most
//             twice (the fault + 1 min), plus a restart and the resync, or an earlier run's time
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/suite/estimate.h"
#include "harness/foundation/core/json_fwd.h"
#include "harness/foundation/drbd/resync.h"
#include "harness/foundation/history/cut_tally.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// What a crash of `node` costs a resource whose Primary it is.
struct CrashCost {
  std::string node;
  std::string resource;
  CrashResync resync;
  std::string defective_versions = {};  // defective_drbd_versions() of that node
};
void json_fields(JsonFields& fields, CrashCost& cost);

struct EarlierRuns {
  // The longest of the scenario's latest runs.
  std::optional<Nanos> outage = {};
  std::optional<Nanos> one_copy = {};
  std::optional<Nanos> took = {};
  std::optional<Nanos> open_outage = {};  // a lower bound: the run ended early, or the outage never
  double resync_bits_per_s = 0;  // of the slowest recent resync of any scenario; 0: none was seen
  std::string product = {};      // as the service's status page names it
  // The newest run in which the cluster recovered during the fault: its date, and the faults' nodes.
  std::string survived_on = {};
  std::vector<std::string> survived_targets = {};
  std::vector<CountedCuts> cuts = {};  // on copies, in the runs of the last five weeks
};

struct Price {
  EarlierRuns earlier;
  Estimate estimate;
  Nanos faults_last{};
  bool is_rehearsal = false;
  // The time without a second copy; no maximum: unknown.
  Nanos one_copy_min{};
  std::optional<Nanos> one_copy_max;
  // Resyncs of activity logs. What users write during the fault comes on top.
  std::uint64_t resync_bytes = 0;
  std::uint64_t line_bytes = 0;
  Nanos resync_min{};
  std::optional<Nanos> resync_max = Nanos();
  std::vector<std::string> resources;
  std::uint64_t user_load_bytes = 0;  // at most, of a `household` or `capacity`
  bool loses_unflushed_writes = false;
  std::vector<std::string> side_effects;
  std::vector<CrashCost> crash_costs;  // what it was computed from
};

// `scenario` is fitted to the cluster.
Price price_of(const Scenario& scenario, const Cluster& cluster,
               const std::vector<CrashCost>& crash_costs, const EarlierRuns& earlier);
// Baseline, faults, operator and stability, without settling.
Nanos shortest_run(const Scenario& scenario);
// What to reserve for a scenario that has never run, without a resync.
Nanos time_by_file(const Scenario& scenario);
// With the time for the scenario's runbook and its users' load.
Nanos longest_hold(const FaultStep& step, const Scenario& scenario, const Cluster& cluster);
bool fills_service_volume(const FaultStep& step, const Cluster& cluster);
// For a cluster whose settings no run has recorded yet.
std::vector<CrashCost> default_crash_costs(const Cluster& cluster);

std::vector<std::string> describe_price(const Price& price);  // line by line
std::string one_copy_words(const Price& price);               // "45 s to 75 min"

nlohmann::json price_to_json(const Price& price);

}  // namespace ernstfall
