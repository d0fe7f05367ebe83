// past_ingress: compares the same page asked in both ways, over the time of the outage.
#include "harness/analysis/run/past_ingress.h"

#include <algorithm>

#include "harness/analysis/verdict/samples.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

struct Span {
  TimeNs begin = 0;
  TimeNs end = 0;
};

// The spans with good, or with bad, answers. Each answer covers one period; missed slots cover
// none.
std::vector<Span> spans_of(const std::vector<const Sample*>& samples, const Source& source,
                           bool good, const Span& within) {
  std::vector<Span> spans;
  for (const auto& [sample, outcome] : slots_in_order(samples)) {
    if (outcome == Outcome::missed || is_available(outcome) != good) continue;
    const Span span{std::max(sample->scheduled, within.begin),
                    std::min(sample->scheduled + source.period_ns, within.end)};
    if (span.begin < span.end) spans.push_back(span);
  }
  std::ranges::sort(spans, {}, &Span::begin);
  return spans;
}

TimeNs common_time(const std::vector<Span>& a, const std::vector<Span>& b) {
  TimeNs common = 0;
  for (std::size_t i = 0, j = 0; i < a.size() && j < b.size();) {
    common += std::max<TimeNs>(0, std::min(a[i].end, b[j].end) - std::max(a[i].begin, b[j].begin));
    ++(a[i].end < b[j].end ? i : j);
  }
  return common;
}

}  // namespace

std::optional<PastIngress> past_ingress(const History& history, const OutageFigures& rto) {
  if (!rto.down_at || !rto.up_at) return std::nullopt;
  const Span outage{*rto.down_at, *rto.up_at};
  const auto samples = samples_by_source(history);
  const auto page = std::ranges::find_if(history.sources, [](const Source& source) {
    return source.kind == kHttpGet.name && source.node.empty();
  });
  if (page == history.sources.end()) return std::nullopt;
  const std::vector<Span> cut_off = spans_of(samples[page->id], *page, false, outage);
  std::optional<PastIngress> best;
  for (const Source& source : history.sources) {
    if (source.kind != kHttpDirect.name) continue;
    const TimeNs answered =
        common_time(cut_off, spans_of(samples[source.id], source, true, outage));
    if (2 * answered < outage.end - outage.begin) continue;
    if (!best || to_ms(answered) > best->answered_ms)
      best = PastIngress{source.node, to_ms(answered)};
  }
  return best;
}

}  // namespace ernstfall
