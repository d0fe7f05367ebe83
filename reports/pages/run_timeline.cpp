// run_timeline: thins samples to buckets and spans, and writes them as JSON.
#include "reports/pages/run_timeline.h"

#include <fmt/format.h>

#include <algorithm>
#include <limits>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "probes/probe.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace {

struct Grid {
  TimeNs begin = 0;
  TimeNs width = 1;
  std::size_t count = 1;

  std::size_t bucket(TimeNs at) const {
    if (at <= begin) return 0;
    return std::min(static_cast<std::size_t>((at - begin) / width), count - 1);
  }
};

struct Span {
  TimeNs begin = 0;
  TimeNs end = 0;
  Outcome outcome = Outcome::ok;
  std::uint32_t samples = 0;
};

struct ProbeData {
  const Source* source = nullptr;
  std::vector<TimeNs> low;  // per bucket, of good answers; max() = none
  std::vector<TimeNs> high;
  std::vector<Span> spans;
  bool spans_merged = false;  // more changes than can be shown
};

constexpr TimeNs kNone = std::numeric_limits<TimeNs>::max();

void add_to_buckets(const Sample& sample, const Grid& grid, ProbeData& data) {
  if (!is_available(sample.outcome)) return;
  const TimeNs latency = sample.ended - sample.scheduled;
  const std::size_t bucket = grid.bucket(sample.scheduled);
  data.low[bucket] = std::min(data.low[bucket], latency);
  data.high[bucket] = std::max(data.high[bucket], latency);
}

// A slot lasts until the next one, so that a strip has no cracks.
std::vector<Span> spans_of(const std::vector<const Sample*>& samples, TimeNs period) {
  std::vector<Span> spans;
  for (const auto& [sample, outcome] : slots_in_order(samples)) {
    const TimeNs end = sample->scheduled + std::max<TimeNs>(period, 1);
    if (!spans.empty() && spans.back().outcome == outcome &&
        sample->scheduled - spans.back().end <= period) {
      spans.back().end = end;
      ++spans.back().samples;
      continue;
    }
    if (!spans.empty()) spans.back().end = std::min(spans.back().end, sample->scheduled);
    spans.push_back({sample->scheduled, end, outcome, 1});
  }
  return spans;
}

// Too many changes to draw: neighbours are joined under the worse of them, so no failure
// disappears.
std::vector<Span> join_spans(std::vector<Span> spans) {
  const auto badness = [](Outcome outcome) {
    using enum Outcome;
    constexpr std::array kBestFirst{ok, missed, degraded, indeterminate, timeout, failed};
    return std::ranges::find(kBestFirst, outcome) - kBestFirst.begin();
  };
  while (spans.size() > kMaxSpansPerProbe) {
    std::vector<Span> joined;
    for (std::size_t i = 0; i < spans.size(); i += 2) {
      Span span = spans[i];
      if (i + 1 < spans.size()) {
        span.end = spans[i + 1].end;
        span.samples += spans[i + 1].samples;
        if (badness(spans[i + 1].outcome) > badness(span.outcome))
          span.outcome = spans[i + 1].outcome;
      }
      joined.push_back(span);
    }
    spans = std::move(joined);
  }
  return spans;
}

Grid grid_for(const History& history) {
  TimeNs end = 1;
  TimeNs period = kNone;
  for (const Sample& sample : history.samples) end = std::max(end, sample.scheduled);
  for (const Source& source : history.sources)
    if (service_rank(source) > 0 && source.period_ns > 0)
      period = std::min(period, source.period_ns);
  Grid grid;
  grid.width = std::max<TimeNs>({end / static_cast<TimeNs>(kMaxBuckets) + 1, 1});
  if (period != kNone) grid.width = std::max(grid.width, period);
  grid.count = static_cast<std::size_t>(end / grid.width) + 1;
  return grid;
}

std::string latency_json(const std::vector<TimeNs>& values) {
  std::vector<std::string> all;
  for (const TimeNs value : values)
    all.push_back(value == kNone || value < 0
                      ? "null"
                      : fmt::format("{:.4g}", std::max(to_ms(value), 0.001)));
  return "[" + join(all, ",") + "]";
}

// [begin ms, end ms, outcome, samples]
std::string spans_json(const std::vector<Span>& spans) {
  std::vector<std::string> all;
  for (const Span& span : spans)
    all.push_back(fmt::format("[{:.1f},{:.1f},{},{}]", to_ms(span.begin), to_ms(span.end),
                              static_cast<int>(span.outcome), span.samples));
  return "[" + join(all, ",") + "]";
}

std::vector<ProbeData> thin(const History& history, const Grid& grid) {
  const auto by_source = samples_by_source(history);
  std::vector<ProbeData> probes;
  for (const Source& source : history.sources) {
    if (source.id >= by_source.size() || by_source[source.id].empty()) continue;
    ProbeData data;
    data.source = &source;
    if (service_rank(source) > 0) {
      data.low.assign(grid.count, kNone);
      data.high.assign(grid.count, -1);
      for (const Sample* sample : by_source[source.id]) add_to_buckets(*sample, grid, data);
    }
    data.spans = spans_of(by_source[source.id], source.period_ns);
    data.spans_merged = data.spans.size() > kMaxSpansPerProbe;
    if (data.spans_merged) data.spans = join_spans(std::move(data.spans));
    probes.push_back(std::move(data));
  }
  return probes;
}

std::string probes_json(const std::vector<ProbeData>& probes) {
  std::string text = "[";
  for (const ProbeData& probe : probes) {
    if (text.size() > 1) text += ',';
    const OrderedJson head{{"name", probe.source->name},
                           {"node", probe.source->node},
                           {"service", service_rank(*probe.source) > 0},
                           {"period", to_ms(probe.source->period_ns)},
                           {"merged", probe.spans_merged}};
    std::string object = script_json(dump_json(head));
    object.pop_back();
    text += object + ",\"spans\":" + spans_json(probe.spans);
    if (!probe.low.empty())
      text += ",\"low\":" + latency_json(probe.low) + ",\"high\":" + latency_json(probe.high);
    text += '}';
  }
  return text + "]";
}

constexpr std::size_t kMaxMarkBytes = 160;

// In the shape of a probe's strip.
OrderedJson hop_strip(const HopCourse& course, Language language) {
  OrderedJson strip{{"name", say(language, course.hop.title())}};
  std::vector<Span> spans;
  for (const HopSpan& span : course.spans)
    spans.push_back({span.begin, span.end,
                     span.state == HopSpan::State::up     ? Outcome::ok
                     : span.state == HopSpan::State::down ? Outcome::failed
                                                          : Outcome::missed});
  strip["spans"] = OrderedJson::parse(spans_json(join_spans(std::move(spans))));
  return strip;
}

// The timeline leaves out the cleanup, during which nothing is observed.
double end_ms(const RunReport& report) {
  double end = report.watched_s * 1000;
  for (const TimelineMark& mark : report.marks) end = std::max(end, to_ms(mark.at));
  return end;
}

}  // namespace

std::map<std::string, std::string> script_words(Language language) {
  std::map<std::string, std::string> words;
#define MESSAGE(id, english, german) words[english] = say(language, Msg::id);
#include "harness/foundation/lang/page.inc"
#undef MESSAGE
  return words;
}

std::string timeline_json(const RunReport& report, const History& history, Language language) {
  const Grid grid = grid_for(history);
  OrderedJson head{
      {"duration", end_ms(report)},
      {"bucket", to_ms(grid.width)},
      {"buckets", grid.count},
      {"down", report.rto.down_at ? OrderedJson(to_ms(*report.rto.down_at)) : OrderedJson(nullptr)},
      {"up", report.rto.up_at ? OrderedJson(to_ms(*report.rto.up_at)) : OrderedJson(nullptr)}};
  for (const OutageResult& outage : report.outages)
    head["outages"].push_back({{"number", outage.number},
                               {"name", say(language, outage_label(report, outage))},
                               {"begin", to_ms(outage.down_at.value_or(0))},
                               {"end", outage.up_at ? to_ms(*outage.up_at) : end_ms(report)},
                               {"is_down", outage.kind == OutageKind::down}});
  for (const FaultResult& fault : report.faults) {
    const auto begin = fault.effect_at ? fault.effect_at : fault.applied_at;
    if (!begin) continue;
    head["faults"].push_back(
        {{"name", say(language, {Msg::proof_fault, {fault.fault, fault.node}})},
         {"begin", to_ms(*begin)},
         {"end", fault.undone_at ? to_ms(*fault.undone_at) : end_ms(report)}});
  }
  for (const PhaseSpan& phase : report.phases)
    head["phases"].push_back({{"name", say(language, phase.until->words)},
                              {"is_baseline", phase.until == &step::kBaseline},
                              {"begin", to_ms(phase.begin)},
                              {"end", to_ms(phase.end)},
                              {"proof", say(language, phase.proof)}});
  for (const TimelineMark& mark : report.marks)
    head["marks"].push_back({{"at", to_ms(mark.at)},
                             {"lane", mark.lane.name()},
                             {"text", elide(say(language, mark.text), kMaxMarkBytes)},
                             {"severity", name_of(mark.severity)}});
  for (const HopCourse& course : report.path.hops)
    if (!course.spans.empty()) head["hops"].push_back(hop_strip(course, language));
  if (language != Language::english) head["words"] = script_words(language);
  // A rehearsal breaks nothing, so its span is neither red nor called a fault.
  if (report.is_rehearsal()) {
    head["is_harmless"] = true;
    head["words"]["fault"] = say(language, Msg::reh_step_copy);
    head["words"]["before the fault"] = say(language, Msg::reh_before_copy);
    head["words"]["after the fault"] = say(language, Msg::reh_after_copy);
  }
  std::string text = script_json(dump_json(head));
  text.pop_back();
  return text + ",\"probes\":" + probes_json(thin(history, grid)) + "}";
}

}  // namespace ernstfall
