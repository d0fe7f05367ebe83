// sweep: a fixed survey, and draws.
#include "harness/execution/suite/sweep.h"

#include <algorithm>
#include <random>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace sweep {
namespace {

using std::chrono::milliseconds;

constexpr Nanos kTenth = milliseconds(100);
constexpr Nanos kJustPast = milliseconds(500);
// Peers find each other again only a while after the line is back, so a silence outlasts its fault.
constexpr Nanos kBefore = milliseconds(1500);
constexpr Nanos kAfter = milliseconds(2500);

std::vector<Nanos> timeouts_within(const NanosRange& range,
                                   const std::vector<ClusterTimeout>& timeouts) {
  std::vector<Nanos> within;
  for (const ClusterTimeout& timeout : timeouts)
    if (timeout.after + kJustPast > range.min && timeout.after + kJustPast < range.max)
      within.push_back(timeout.after);
  std::ranges::sort(within);
  return within;
}

// It gets half of the tries at most; the two nearest lengths are merged until it fits.
std::vector<Nanos> survey(const FaultStep& step, const std::vector<Nanos>& timeouts) {
  std::vector<Nanos> lengths{step.sweep->min};
  for (const Nanos timeout : timeouts) lengths.push_back(timeout + kJustPast);
  lengths.push_back(step.sweep->max);
  while (lengths.size() > 2) {
    std::size_t nearest = 1;
    const auto gap = [&lengths](std::size_t i) { return lengths[i] - lengths[i - 1]; };
    for (std::size_t i = 2; i < lengths.size(); ++i)
      if (gap(i) < gap(nearest)) nearest = i;
    if (gap(nearest) >= kJustPast && 2 * lengths.size() <= static_cast<std::size_t>(step.tries))
      break;
    lengths.erase(lengths.begin() +
                  static_cast<std::ptrdiff_t>(std::max<std::size_t>(nearest - 1, 1)));
  }
  return lengths;
}

// From the longest length that is known to reset nobody until twice the first that does: there a node
// is already doomed, and may yet rejoin before its reset.
std::optional<NanosRange> where_resets_begin(const std::vector<SweepTry>& tried) {
  std::optional<Nanos> first;
  for (const SweepTry& one : tried)
    if (one.caused_reset) first = std::min(first.value_or(one.length), one.length);
  if (!first) return std::nullopt;
  Nanos harmless = *first - kBefore;
  for (const SweepTry& one : tried)
    if (one.length < *first) harmless = std::max(harmless, one.length);
  return NanosRange{harmless, *first + std::max(kAfter, *first)};
}

// The middle third of the widest stretch without a try, so that a few tries cover all of `near`.
NanosRange least_tried(const NanosRange& near, std::vector<Nanos> lengths) {
  lengths.insert(lengths.end(), {near.min, near.max});
  for (Nanos& length : lengths) length = std::clamp(length, near.min, near.max);
  std::ranges::sort(lengths);
  NanosRange widest{near.min, near.min};
  for (std::size_t i = 1; i < lengths.size(); ++i)
    if (lengths[i] - lengths[i - 1] > widest.max - widest.min)
      widest = {lengths[i - 1], lengths[i]};
  const Nanos third = (widest.max - widest.min) / 3 / kTenth * kTenth;
  return {widest.min + third, widest.max - third};
}

}  // namespace
}  // namespace sweep

Nanos next_length(const FaultStep& step, const std::vector<ClusterTimeout>& timeouts,
                  const std::vector<SweepTry>& tried, std::uint64_t seed) {
  using namespace sweep;
  const NanosRange& range = *step.sweep;
  const std::vector<Nanos> within = timeouts_within(range, timeouts);
  std::vector<Nanos> lengths = pluck(tried, &SweepTry::length);
  std::vector<Nanos> due = survey(step, within);
  std::erase_if(due, [&lengths](Nanos length) { return contains(lengths, length); });
  const auto edge = where_resets_begin(tried);
  if (!due.empty() && (!edge || std::cmp_greater_equal(tried.size() + due.size(), step.tries)))
    return due.front();
  std::mt19937_64 random(seed + tried.size());
  NanosRange near = range;
  if (edge) {
    lengths.insert(lengths.end(), due.begin(), due.end());
    near = least_tried({std::max(edge->min, range.min), std::min(edge->max, range.max)}, lengths);
  } else if (!within.empty()) {
    const Nanos timeout = within[random() % within.size()];
    near = {timeout - kBefore, timeout + kAfter};
  }
  const Nanos from = std::clamp(near.min, range.min, range.max);
  const auto tenths =
      static_cast<std::uint64_t>((std::clamp(near.max, from, range.max) - from) / kTenth);
  return from + kTenth * static_cast<std::int64_t>(random() % (tenths + 1));
}

}  // namespace ernstfall
