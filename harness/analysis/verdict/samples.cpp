// samples: grouping by source, and a sample in words.
#include "harness/analysis/verdict/samples.h"

#include <algorithm>

#include "harness/foundation/lang/messages.h"
#include "probes/between_slots.h"
#include "probes/probe.h"

namespace ernstfall {

const Source* health_page(const History& history) {
  const auto page = std::ranges::find_if(history.sources, [](const Source& source) {
    return source.kind == kHttpGet.name && source.node.empty();
  });
  return page == history.sources.end() ? nullptr : &*page;
}

bool ran_into_timeout(const Sample& sample, const Source& probe) {
  return probe.timeout_ns > 0 && sample.ended - sample.scheduled >= probe.timeout_ns / 10 * 9;
}

bool is_cut(const History& history) {
  return history.truncated || !history.damage.empty();
}

std::vector<std::vector<const Sample*>> samples_by_source(const History& history) {
  std::vector<std::size_t> counts(history.sources.size(), 0);
  for (const Sample& sample : history.samples)
    if (sample.source < counts.size()) ++counts[sample.source];
  std::vector<std::vector<const Sample*>> groups(history.sources.size());
  for (std::size_t i = 0; i < groups.size(); ++i) groups[i].reserve(counts[i]);
  for (const Sample& sample : history.samples)
    if (sample.source < groups.size()) groups[sample.source].push_back(&sample);
  return groups;
}

std::vector<const Sample*> requests_of(const History& history, const Source& probe) {
  std::vector<const Sample*> requests;
  for (const Source* source : {&probe, find_between_slots(history, probe)}) {
    if (source == nullptr) continue;
    for (const Sample& sample : history.samples)
      if (sample.source == source->id) requests.push_back(&sample);
  }
  std::ranges::stable_sort(requests, {}, &Sample::scheduled);
  return requests;
}

std::vector<Slot> slots_in_order(std::vector<const Sample*> samples) {
  std::ranges::stable_sort(samples, {}, &Sample::scheduled);
  std::vector<Slot> slots;
  slots.reserve(samples.size());
  Outcome before = Outcome::missed;
  for (const Sample* sample : samples) {
    if (was_asked(sample->outcome)) before = sample->outcome;
    slots.push_back({sample, sample->outcome == Outcome::held_back ? before : sample->outcome});
  }
  return slots;
}

Text describe_sample(const Sample& sample) {
  // In the order of Outcome.
  constexpr std::array kWords{
      Msg::outcome_ok,     Msg::outcome_degraded,      Msg::outcome_failed,   Msg::outcome_timeout,
      Msg::outcome_missed, Msg::outcome_indeterminate, Msg::outcome_held_back};
  Text text(kWords.at(static_cast<std::size_t>(sample.outcome)));
  if (sample.code > 0) text = {Msg::sample_http, {inner(text), std::to_string(sample.code)}};
  if (sample.code < 0) text = {Msg::sample_curl, {inner(text), std::to_string(-sample.code)}};
  text = {Msg::sample_after, {inner(text), duration_value(Nanos(sample.ended - sample.scheduled))}};
  if (sample.detail.empty()) return text;
  return {Msg::labelled, {inner(text), sample.detail}};
}

std::string source_name(const History& history, SourceId id) {
  return id < history.sources.size() ? history.sources[id].name : "?";
}

}  // namespace ernstfall
