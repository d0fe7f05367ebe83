// results: the stored result of a run or a threshold search, read without recomputing it.
#pragma once

#include <filesystem>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/run/run_report.h"
#include "harness/execution/suite/search.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

struct PastThreshold {
  std::string suite_id;  // the folder's name
  std::string folder;    // empty: it was deleted since
  std::string cluster;
  std::string scenario;
  std::string started_utc;
  std::string vary;    // "net.delay on mirror: delay"
  std::string end;     // "found", "never-broke" ...
  std::string held;    // last level that held; empty: none
  std::string failed;  // first one that failed; empty: none

  bool ended_as(SearchEnd how) const { return end == name_of(how); }
  bool is_finished() const {
    return !ended_as(SearchEnd::open) && !ended_as(SearchEnd::incomplete);
  }
};

// Scenario, cluster and start from meta.json, which even an unfinished run has.
RunSummary read_meta(const std::filesystem::path& run_folder);

// Errors: there is no result (the run has not ended, or was killed), or it is damaged.
Result<RunSummary> read_summary(const std::filesystem::path& run_folder);
// From SUITE/threshold.json. The same errors.
Result<PastThreshold> read_past_threshold(const std::filesystem::path& suite_folder);

// As stored in night.json, the trend and memory.sqlite; null means none.
nlohmann::ordered_json past_rehearsal_json(const std::optional<PastRehearsal>& rehearsal);
std::optional<PastRehearsal> past_rehearsal_from(const nlohmann::json& json);

// Bounds as JSON has them.
OutageValue outage_from(const nlohmann::json& json);
// Takes `fault_outage_ms`, `all_outages_ms`, `survived` and `unreadable`, as result.json, night.json and
// memory.sqlite have them. `run.outage` is the longest outage before, and the fault's own after.
void take_outages(RunSummary& run, const nlohmann::json& json);
// From result.json of any release; none: not known.
std::optional<bool> survived_in_result(const nlohmann::json& result);

// By the cluster file that the run has stored; empty if that has no roles.
std::string primary_of_run(const RunSummary& run);
// A run or a cluster without roles fits either direction.
bool had_primary(const RunSummary& run, const std::string& primary);

// The newest that counts; nullptr: there is none.
const RunSummary* newest_proof(const std::vector<RunSummary>& runs, const std::string& scenario);

// Finds the run that a scenario's `compare_with` names. Each folder is read once, however many
// reports ask.
class Siblings {
 public:
  // The newest run of `scenario` on `cluster` that is next to `run_folder` and has a result.
  std::optional<RunSummary> newest(const std::filesystem::path& run_folder,
                                   const std::string& scenario, const std::string& cluster);

 private:
  std::map<std::filesystem::path, std::vector<RunSummary>> listed_;  // newest first
  std::map<std::string, Result<RunSummary>> results_;                // by run folder
};

}  // namespace ernstfall
