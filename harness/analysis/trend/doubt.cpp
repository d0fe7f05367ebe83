// doubt: the two slow nights themselves are on neither side: they were chosen for being slow.
#include "harness/analysis/trend/doubt.h"

#include <algorithm>

#include "harness/analysis/compare/sides.h"
#include "harness/analysis/compare/statistics.h"
#include "harness/analysis/table/read_rows.h"
#include "harness/analysis/trend/trend.h"

namespace ernstfall {
namespace {

constexpr std::size_t kSlowNights = 2;

ComparedSide side_of(const std::vector<const RunSummary*>& runs, const Catalogue& catalogue) {
  std::vector<std::filesystem::path> folders;
  for (const RunSummary* run : runs)
    if (!run->folder.empty()) folders.emplace_back(run->folder);
  return {rows_of_folders(folders, catalogue)};
}

std::vector<double> worst_outages(const std::vector<const RunSummary*>& runs) {
  std::vector<double> outages;
  for (const RunSummary* run : runs)
    if (const auto outage = worst_outage(*run)) outages.push_back(*outage);
  return outages;
}

}  // namespace

bool is_in_doubt(const std::string& scenario, const std::vector<RunSummary>& runs,
                 const std::vector<NightReport>& nights) {
  const std::vector<RunSummary> same = runs_of_newest_test(runs, scenario);
  const std::vector<const RunSummary*> measured = measured_runs(same);
  if (measured.size() < kDoubtNights) return false;
  const std::vector<double> outages =
      worst_outages({measured.end() - static_cast<std::ptrdiff_t>(kDoubtNights), measured.end()});
  const auto slow = outages.end() - kSlowNights;
  if (*std::min_element(slow, outages.end()) <= *std::max_element(outages.begin(), slow))
    return false;
  const std::string& since = measured[measured.size() - kDoubtNights]->started_utc;
  return std::ranges::none_of(nights, [&](const NightReport& night) {
    return night.started_utc >= since &&
           std::ranges::any_of(night.doubts,
                               [&](const NightDoubt& doubt) { return doubt.scenario == scenario; });
  });
}

Result<Verdict> settle_doubt(const std::string& scenario, const std::vector<RunSummary>& before,
                             const std::vector<RunSummary>& more, const Catalogue& catalogue) {
  const std::vector<RunSummary> same = runs_of_newest_test(before, scenario);
  std::vector<const RunSummary*> base = measured_runs(same);
  base.resize(base.size() - std::min(base.size(), kSlowNights));
  if (base.size() > kDoubtNights)
    base.erase(base.begin(), base.end() - static_cast<std::ptrdiff_t>(kDoubtNights));
  std::vector<const RunSummary*> candidate;
  for (const RunSummary& run : more) candidate.push_back(&run);
  const ComparedSide base_side = side_of(base, catalogue);
  const ComparedSide candidate_side = side_of(candidate, catalogue);
  ERNSTFALL_CHECK(check_sides_differ(base_side, candidate_side));
  const Verdict outcome = compare_runs(base_side.runs, candidate_side.runs, {}).outcome;
  if (outcome != Verdict::fail) return outcome;
  const std::vector<double> nights = worst_outages(base);
  const bool slower_than_each = std::ranges::all_of(
      nights,
      [tonight = median(worst_outages(candidate))](double night) { return tonight > night; });
  return slower_than_each ? outcome : Verdict::unknown;
}

}  // namespace ernstfall
