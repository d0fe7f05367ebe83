// answers: counts the samples between the fault and its undo.
#include "harness/analysis/table/answers.h"

#include <algorithm>

#include "harness/analysis/verdict/samples.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

struct Window {
  TimeNs begin = 0;
  TimeNs end = 0;
};

// Excludes apply and undo: on a slow node they take as long as the hold, and answers under a
// partial fault would dilute those that count.
std::optional<Window> effect_of(const RunReport& report) {
  std::optional<Window> window;
  for (const FaultResult& fault : report.faults) {
    const auto begin = fault.confirmed_at ? fault.confirmed_at : fault.effect_at;
    const auto end = fault.undo_begin_at ? fault.undo_begin_at : fault.undone_at;
    if (!begin || !end) continue;
    if (!window) window = Window{*begin, *end};
    window->begin = std::min(window->begin, *begin);
    window->end = std::max(window->end, *end);
  }
  return window;
}

}  // namespace

std::optional<double> AnswersDuringFault::error_rate_percent() const {
  if (good + bad == 0) return std::nullopt;
  return 100 * static_cast<double>(bad) / static_cast<double>(good + bad);
}

AnswersDuringFault answers_during_fault(const RunReport& report, const History& history) {
  AnswersDuringFault answers;
  const auto window = effect_of(report);
  for (const ProbeLatency& probe : report.latencies)
    if (const auto& p99 = probe.during.p99)
      answers.p99_ms = std::max(answers.p99_ms.value_or(0), p99->ms);
  if (!window) return answers;
  const auto by_source = samples_by_source(history);
  for (const Source& source : history.sources) {
    if (service_rank(source) == 0) continue;
    for (const auto& [sample, outcome] : slots_in_order(by_source[source.id])) {
      if (outcome == Outcome::missed) continue;
      if (sample->scheduled < window->begin || sample->scheduled > window->end) continue;
      ++(is_available(outcome) ? answers.good : answers.bad);
      answers.answered = answers.answered || is_available(sample->outcome);
    }
  }
  return answers;
}

}  // namespace ernstfall
