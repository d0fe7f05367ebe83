// summary: the part of a run's row that outlives its folder. Nightly runs, trends and estimates
// need no more than this.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/run/acceptance.h"
#include "harness/analysis/run/environment.h"
#include "harness/analysis/run/run_verdict.h"
#include "harness/analysis/verdict/outage_figures.h"
#include "harness/analysis/verdict/rpo.h"
#include "harness/execution/suite/price.h"
#include "harness/foundation/core/json_fields.h"

namespace ernstfall {

// Of several standbys, the worst value of each figure.
struct PastRehearsal {
  std::optional<bool> could_take_over;  // none: unknown
  std::string summary;                  // in English
  std::optional<double> mounted_ms;
  std::optional<double> service_up_ms;
  std::optional<double> pause_ms;
  std::optional<double> predicted_outage_ms;
  // Of the comparison of the disks, as in DiskCoverage.
  std::optional<double> compared_share;
  std::optional<double> round_ms;
  std::optional<double> differing_bytes;
  // Of a power cut on a copy.
  std::optional<double> cut_acknowledged;
  std::optional<double> cut_lost;
  std::optional<double> cut_window_ms;
};
void json_fields(JsonFields& fields, PastRehearsal& rehearsal);

struct UploadsLost {
  std::uint64_t lost = 0;
  std::uint64_t acknowledged = 0;  // 0: not known
};

// A figure that the run's release did not record keeps its default, which means "unknown".
struct RunSummary {
  std::string run_id;  // the folder's name; in a cluster's table, its path below the folder of runs
  std::string folder;  // empty: deleted since
  std::string cluster;
  std::string scenario;
  std::string started_utc;
  std::string problem;  // why its folder cannot be read; then only the members above are known
  double duration_s = 0;
  bool attended = false;
  SharedSettings settings = make_settings({});

  RunVerdict verdict = RunVerdict::inconclusive;
  bool counts = false;                  // it ran to its end and the checks reached a verdict
  Text aborted;                         // why it ended early
  std::string why;                      // in English
  std::vector<std::string> not_judged;  // checks whose verdict is unknown
  std::vector<std::string> failed;      // checks that have failed
  ClusterClass cluster_class = ClusterClass::unknown;
  std::optional<Acceptance> accepted;

  OutageValue outage;                        // the fault's own
  std::optional<OutageValue> longer_outage;  // the longest that is judged, if that is another
  std::optional<OutageValue> all_outages;    // their sum
  RecoveredBy recovered_by = RecoveredBy::nobody;
  std::optional<bool> survived;       // see RunReport::survived()
  std::optional<double> way_back_ms;  // the second outage of an attended run, at most
  // If another node took over from a killed Primary: the outage without the wait for an operator.
  std::optional<double> takeover_ms;
  std::optional<double> outage_allowed_ms;
  std::optional<double> latency_before_ms;  // median, of the probe that runs are compared by
  std::optional<double> latency_during_ms;
  std::uint64_t acknowledged = 0;  // writes
  std::uint64_t lost = 0;          // acknowledged writes
  std::uint64_t unreadable = 0;    // likewise, and not among the lost
  std::uint64_t not_read = 0;      // likewise; nobody knows whether they are there
  LossSeen loss_seen = LossSeen::on_cluster;
  std::optional<PastRehearsal> rehearsal;
  std::optional<CountedCuts> cuts;  // on copies

  // What the impact of later runs is estimated from.
  std::vector<std::string> targets;  // the node of each fault
  std::optional<double> one_copy_ms;
  double resync_bits_per_s = 0;  // 0: no resync was long enough to show the line's rate
  std::string product;           // as the service names itself
  std::vector<CrashCost> crash_costs;

  std::uint64_t lost_or_unreadable() const { return lost + unreadable; }
  UploadsLost uploads_lost() const;  // for a rehearsal: by its power cuts on copies
  std::vector<std::string> broken_invariants() const;  // among `failed`
  const OutageValue& longest_outage() const { return longer_outage ? *longer_outage : outage; }
  // What the run cost its users at most; none: an outage has no known end.
  std::optional<double> cost_ms() const;
  // Sets `outage` and `longer_outage`. Without `own`, the longest stands for it.
  void set_outages(const OutageValue& longest, const std::optional<OutageValue>& own);
};

// As every published JSON document has a run.
void json_fields(JsonFields& fields, RunSummary& run);
// The same with how it ended, as night.json has it.
void ending_fields(JsonFields& fields, RunSummary& run);
// All but `folder` and `settings`, as memory.sqlite has it.
void kept_fields(JsonFields& fields, RunSummary& run);

// From the result.json of any release, without `folder` and `settings`.
RunSummary summary_of(const Json& result);
// Errors: there is no result (the run has not ended, or was killed), or it is damaged.
Result<RunSummary> read_summary(const std::filesystem::path& run_folder);
// Scenario, cluster and start from meta.json, which even an unfinished run has.
RunSummary read_meta(const std::filesystem::path& run_folder);

}  // namespace ernstfall
