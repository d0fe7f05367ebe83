// cut_tally: how power cuts on copies have ended, how many more to try, and what they prove. Pure.
#pragma once

#include <cstdint>
#include <string>

#include "harness/foundation/core/json_fields.h"

namespace ernstfall {

// From the best to the worst.
enum class CutEnd : std::uint8_t { whole, unknown, uploads_lost, takes_no_uploads, does_not_start };
constexpr auto enum_names(CutEnd) {
  return std::array{"whole", "unknown", "uploads-lost", "takes-no-uploads", "does-not-start"};
}
CutEnd cut_end_of(const Json& event);  // from the fields of kinds::kCutOnCopy

// With fewer, a harm that comes with one cut in five is missed more than once in a hundred.
inline constexpr std::uint64_t kCutsForNoLoss = 20;

struct CutTally {
  std::uint64_t whole = 0;
  std::uint64_t unknown = 0;
  std::uint64_t uploads_lost = 0;
  std::uint64_t takes_no_uploads = 0;
  std::uint64_t does_not_start = 0;

  std::uint64_t& operator[](CutEnd end);
  std::uint64_t bad() const { return uploads_lost + takes_no_uploads + does_not_start; }
  std::uint64_t known() const { return whole + bad(); }
  bool rules_out_loss() const { return bad() == 0 && whole >= kCutsForNoLoss; }
};
CutTally operator+(CutTally one, const CutTally& other);
void json_fields(JsonFields& fields, CutTally& tally);

// The cuts of one run. Those of runs with the same `cluster_state` add up.
struct CountedCuts {
  std::string cluster_state;  // a digest; empty: the run has counted none
  CutTally own;
};
void json_fields(JsonFields& fields, CountedCuts& cuts);

// If all of so many cuts were harmless, fewer than one in how many does harm, with 95 % confidence.
std::uint64_t rarer_than_one_in(std::uint64_t whole_cuts);

// When a run has cut the power often enough.
struct CutGoal {
  // A protected fault only asks whether any write is lost. A rehearsal also asks for the worst harm.
  enum class Asks : std::uint8_t { any_harm, worst_harm };
  Asks asks = Asks::worst_harm;
  std::uint64_t cuts = kCutsForNoLoss;  // with those of earlier runs

  bool wants_another(const CutTally& own, const CutTally& earlier) const;
};

}  // namespace ernstfall
