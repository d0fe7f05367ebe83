// rehearsal: whether a standby could have taken over, from the steps that the run recorded. Pure.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "harness/analysis/verdict/rpo.h"

namespace ernstfall {

// How much of the standby's disk was compared with the Primary's, in this run and earlier ones.
struct DiskCoverage {
  struct Difference {
    std::int64_t offset_bytes = 0;
    std::int64_t bytes = 0;
    std::string file;  // empty: not known
  };
  std::int64_t compared_bytes = 0;  // in this run
  std::int64_t used_bytes = 0;
  double compared_share = 0;
  std::optional<double> round_ms;  // the age of the oldest comparison, once all was compared
  std::vector<Difference> differences;

  std::int64_t differing_bytes() const;
};

struct RehearsalResult {
  struct Step {
    std::string_view name;
    Text title;
    Verdict verdict = Verdict::unknown;
    Text what;         // was proven or found, or why neither
    Text advice = {};  // if it failed
    TimeNs at = 0;
  };
  std::string node;
  Verdict verdict = Verdict::unknown;
  Text summary;
  std::vector<Step> steps;  // all of them, reached or not
  std::vector<Text> tried;
  std::vector<Text> only_read;
  std::vector<Text> not_covered;
  // The highest of E1 to E4 that passed, below any that failed. E4 needs E3.
  int evidence_level = 0;
  std::optional<DiskCoverage> coverage;
  std::optional<RpoResult> power_cut;  // none: it was not tried
  std::optional<double> mounted_ms;
  std::optional<double> service_up_ms;
  std::optional<double> pause_ms;  // all gaps, with their resyncs
  std::optional<std::int64_t> resync_bytes;
  std::optional<double> predicted_outage_ms;  // set by the report, which knows DRBD's settings
  Text predicted_by;                          // what that includes, or why there is none
};

// What the power cuts on copies have lost, or why that is unknown; without failed starts.
Text power_cut_text(const RpoResult& cut);
Text cut_details(const RpoResult& cut);  // what that has beside the count

// What was recorded, by step; what the rehearsal cost is under "".
nlohmann::json rehearsal_steps(const History& history, const FaultFacts& fault);
RehearsalResult::Step rehearsal_step(std::string_view name, const nlohmann::json& fields);

std::vector<RehearsalResult> judge_rehearsals(const History& history, const RunFacts& facts,
                                              const DrbdTimeline& drbd);

}  // namespace ernstfall
