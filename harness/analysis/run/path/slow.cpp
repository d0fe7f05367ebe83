// slow: an overloaded service misses some health checks too, so most of them have to do.
#include "harness/analysis/run/path/slow.h"

#include "harness/analysis/verdict/samples.h"

namespace ernstfall {
namespace {

constexpr TimeNs kShortestSlowPart = 5 * kNsPerSecond;

std::vector<const Sample*> asked_between(const History& history, const Source& source, TimeNs from,
                                         TimeNs to) {
  std::vector<const Sample*> asked = requests_of(history, source);
  std::erase_if(asked, [&](const Sample* sample) {
    return !was_asked(sample->outcome) || sample->scheduled < from || sample->ended > to;
  });
  return asked;
}

}  // namespace

std::optional<TimeNs> only_slow_from(const History& history, const Source& probe, TimeNs down,
                                     TimeNs up) {
  const Source* const page = health_page(history);
  if (page == nullptr || page->id == probe.id) return std::nullopt;
  const std::vector<const Sample*> checks = asked_between(history, *page, down, up);
  // Backwards from the end, to where good answers lead bad ones by the most.
  TimeNs from = up;
  int lead = 0;
  int best = 2;
  for (std::size_t i = checks.size(); i-- > 0;) {
    lead += is_available(checks[i]->outcome) ? 1 : -2;
    if (lead > best) from = checks[i]->ended;
    best = std::max(best, lead);
  }
  int timeouts = 0;
  int errors = 0;
  for (const Sample* sample : asked_between(history, probe, from, up))
    if (!is_available(sample->outcome)) ++(ran_into_timeout(*sample, probe) ? timeouts : errors);
  if (up - from < kShortestSlowPart || timeouts <= 2 * errors) return std::nullopt;
  return from;
}

}  // namespace ernstfall
