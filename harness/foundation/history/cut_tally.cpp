// cut_tally: treats the cuts as independent tries, which those of one run are only roughly.
#include "harness/foundation/history/cut_tally.h"

#include <algorithm>
#include <cmath>

namespace ernstfall {
namespace {

constexpr double kChanceOfError = 0.05;
// A change that the inventory does not show would otherwise never be tried.
constexpr std::uint64_t kFewestCutsOfRehearsal = 3;
// The first is proof, and two more give a rough share.
constexpr std::uint64_t kEnoughFailedStarts = 3;
constexpr std::uint64_t kMostUnknownCuts = 3;

}  // namespace

CutEnd cut_end_of(const Json& event) {
  if (event.contains("no_start")) return CutEnd::does_not_start;
  if (event.contains("why")) return CutEnd::unknown;
  if (json_at(event, {"takes_uploads"}) != true) return CutEnd::takes_no_uploads;
  const Json& bad = json_at(event, {"bad"});
  if (bad.empty()) return CutEnd::whole;
  const auto was_read = [](const Json& write) { return !write.at(2).is_null(); };
  return std::any_of(bad.begin(), bad.end(), was_read) ? CutEnd::uploads_lost : CutEnd::unknown;
}

std::uint64_t& CutTally::operator[](CutEnd end) {
  switch (end) {
    case CutEnd::whole:
      return whole;
    case CutEnd::uploads_lost:
      return uploads_lost;
    case CutEnd::takes_no_uploads:
      return takes_no_uploads;
    case CutEnd::does_not_start:
      return does_not_start;
    case CutEnd::unknown:
      break;
  }
  return unknown;
}

CutTally operator+(CutTally one, const CutTally& other) {
  one.whole += other.whole;
  one.unknown += other.unknown;
  one.uploads_lost += other.uploads_lost;
  one.takes_no_uploads += other.takes_no_uploads;
  one.does_not_start += other.does_not_start;
  return one;
}

void json_fields(JsonFields& fields, CutTally& tally) {
  fields("whole", tally.whole);
  fields("uploads_lost", tally.uploads_lost);
  fields("takes_no_uploads", tally.takes_no_uploads);
  fields("does_not_start", tally.does_not_start);
  fields("unknown", tally.unknown);
}

void json_fields(JsonFields& fields, CountedCuts& cuts) {
  fields.or_null("cluster_state", cuts.cluster_state);
  fields("own", cuts.own);
}

std::uint64_t rarer_than_one_in(std::uint64_t whole_cuts) {
  if (whole_cuts == 0) return 1;
  const double highest_share = 1 - std::pow(kChanceOfError, 1 / static_cast<double>(whole_cuts));
  return static_cast<std::uint64_t>(1 / highest_share);
}

bool CutGoal::wants_another(const CutTally& own, const CutTally& earlier) const {
  // If the very first copy tells nothing, the cause is seldom chance.
  if (own.unknown > own.known() || own.unknown >= kMostUnknownCuts) return false;
  if (own.known() == 0) return true;
  const CutTally all = own + earlier;
  if (asks == Asks::any_harm) return all.bad() == 0 && all.known() < cuts;
  if (own.known() < std::min(cuts, kFewestCutsOfRehearsal)) return true;
  return all.does_not_start < kEnoughFailedStarts && all.known() < cuts;
}

}  // namespace ernstfall
