// past_ingress: compares the same page asked in both ways, over the time of the outage.
#include <algorithm>

#include "harness/analysis/run/stages.h"
#include "harness/analysis/verdict/samples.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

// The spans with good, or with bad, answers. Each answer covers one period; missed slots cover
// none.
std::vector<RunPart> spans_of(const std::vector<const Sample*>& samples, const Source& source,
                              bool good, const RunPart& within) {
  std::vector<RunPart> spans;
  for (const auto& [sample, outcome] : slots_in_order(samples)) {
    if (outcome == Outcome::missed || is_available(outcome) != good) continue;
    const RunPart span{std::max(sample->scheduled, within.from),
                       std::min(sample->scheduled + source.period_ns, within.until)};
    if (span.from < span.until) spans.push_back(span);
  }
  std::ranges::sort(spans, {}, &RunPart::from);
  return spans;
}

TimeNs common_time(const std::vector<RunPart>& a, const std::vector<RunPart>& b) {
  TimeNs common = 0;
  for (std::size_t i = 0, j = 0; i < a.size() && j < b.size();) {
    common +=
        std::max<TimeNs>(0, std::min(a[i].until, b[j].until) - std::max(a[i].from, b[j].from));
    ++(a[i].until < b[j].until ? i : j);
  }
  return common;
}

}  // namespace

std::optional<PastIngress> past_ingress(const History& history, const OutageFigures& rto) {
  if (!rto.down_at || !rto.up_at) return std::nullopt;
  const RunPart outage{*rto.down_at, *rto.up_at};
  const auto samples = samples_by_source(history);
  const Source* const page = health_page(history);
  if (page == nullptr) return std::nullopt;
  const std::vector<RunPart> cut_off = spans_of(samples[page->id], *page, false, outage);
  std::optional<PastIngress> best;
  for (const Source& source : history.sources) {
    if (source.kind != kHttpDirect.name) continue;
    const TimeNs answered =
        common_time(cut_off, spans_of(samples[source.id], source, true, outage));
    if (2 * answered < outage.until - outage.from) continue;
    if (!best || to_ms(answered) > best->answered_ms)
      best = PastIngress{source.node, to_ms(answered)};
  }
  return best;
}

}  // namespace ernstfall
