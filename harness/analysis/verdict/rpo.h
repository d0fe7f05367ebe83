// rpo: which acknowledged writes were lost, counted from the ledger that is kept off the cluster.
#pragma once

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/power_cuts.h"

namespace ernstfall {

// An acknowledged write that is missing or altered.
struct LostWrite {
  SourceId source = 0;
  std::uint64_t seq = 0;
  TimeNs acknowledged_at = 0;
  LedgerStep found_as = LedgerStep::lost;  // lost, unreadable, wrong or empty; or stuck
};

// Where a loss was measured. A fault that users were protected from shows none on the cluster.
// Older results name no place, and saw it on the cluster.
enum class LossSeen { on_cluster, on_copy, nowhere };
constexpr auto enum_names(LossSeen) {
  return std::array{"cluster", "copy", "nowhere"};
}

struct RpoResult {
  LossSeen seen = LossSeen::on_cluster;
  Text unseen_because;
  bool takes_uploads = true;  // on the copy
  PowerCuts cuts;             // on all copies; the other figures are those of the worst one
  std::uint64_t acknowledged = 0;
  std::uint64_t acknowledged_before_effect = 0;
  std::uint64_t indeterminate = 0;  // no answer; may or may not exist
  std::uint64_t refused = 0;
  std::uint64_t lost = 0;               // acknowledged, and lost, unreadable or wrong at the end
  std::uint64_t stuck = 0;              // acknowledged, still 425 at the audit's end
  std::uint64_t unaudited = 0;          // acknowledged, never read back: the result is unknown then
  std::uint64_t broken = 0;             // still listed, but stuck, unreadable, empty or altered
  std::string kept_in;                  // the folder of the service in which those were kept
  std::vector<LostWrite> lost_writes;   // by time of acknowledgement
  std::vector<LostWrite> stuck_writes;  // likewise; not lost yet, and no user can read them
  // When the fault took effect; if several, the one nearest the last lost write.
  std::optional<TimeNs> cut_at;
  // cut_at minus acknowledgement of the oldest lost write, never negative; 0 when nothing is lost and
  // everything was audited; nullopt when that is not known.
  std::optional<double> seconds;
  double rate_hz = 0;  // combined rate of all writers; 0: there is none
  // No older write has survived, so the loss may reach back further than the ledger does.
  bool is_lower_bound = false;
  // Stuck for long, while the service delivered other files: for users these are as good as lost.
  std::uint64_t stuck_for_good = 0;

  std::uint64_t unusable() const { return lost + stuck_for_good; }
  std::uint64_t not_read_back() const { return stuck + unaudited; }  // so possibly lost
  std::vector<LostWrite> broken_writes() const;
};

Text found_text(LedgerStep found_as);  // "lost", "empty" ...
Evidence evidence_for(const History& history, const LostWrite& write, std::optional<TimeNs> effect);

RpoResult measure_on_cluster(const History& history, const RunFacts& facts);
RpoResult measure_on_copies(const History& history, const RunFacts& facts);
// The one that counts for the run. A loss on the cluster always does.
RpoResult measure_rpo(const History& history, const RunFacts& facts);

}  // namespace ernstfall
