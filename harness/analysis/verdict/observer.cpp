// observer: finds blind stretches, and withholds a pass if one of them hides the fault.
#include "harness/analysis/verdict/observer.h"

#include <algorithm>
#include <limits>
#include <set>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "probes/between_slots.h"
#include "probes/client_engine.h"
#include "probes/http_judgement.h"
#include "probes/probe.h"

namespace ernstfall {
namespace observer {
namespace {

constexpr TimeNs kNever = std::numeric_limits<TimeNs>::max();
// Answers of a rate limit that lie closer together than this are one stretch.
constexpr TimeNs kSameLimitNs = 10 * kNsPerSecond;

// The node was certainly silent from `first_bad` to `last_bad`, and at most from `from` to `until`.
struct Silence {
  std::string node;
  bool is_witness = false;
  TimeNs from = 0;
  TimeNs first_bad = 0;
  TimeNs last_bad = 0;
  TimeNs until = kNever;
};

// One lost packet is no silence, and a node that has never answered tells nothing.
std::vector<Silence> silences_of(const std::string& node, std::vector<const Sample*> samples) {
  std::ranges::stable_sort(samples, {}, &Sample::scheduled);
  std::vector<Silence> found;
  const Sample* last_good = nullptr;
  for (const Sample* sample : samples) {
    if (!was_asked(sample->outcome) && !could_not_be_sent(*sample)) continue;
    const bool is_open = !found.empty() && found.back().until == kNever;
    if (is_available(sample->outcome)) {
      if (is_open) found.back().until = sample->ended;
      last_good = sample;
    } else if (is_open) {
      found.back().last_bad = sample->started;
    } else if (last_good != nullptr) {
      found.push_back({node, false, last_good->started, sample->started, sample->started});
    }
  }
  std::erase_if(found, [](const Silence& one) { return one.first_bad == one.last_bad; });
  return found;
}

// A node that has booted was really down, perhaps because the cluster fenced it.
bool is_witness(const Silence& silence, const RunFacts& facts,
                const std::vector<JournalLine>& journal) {
  const auto touches = [&silence](const FaultFacts& fault) {
    return fault.node == silence.node && fault.intended_at && *fault.intended_at < silence.until &&
           silence.from < fault.undone_at.value_or(kNever);
  };
  return std::ranges::none_of(facts.faults, touches) &&
         std::ranges::none_of(boots_of(silence.node, journal), [](TimeNs at) { return at > 0; });
}

void add_stretch(std::vector<BlindStretch>& stretches, BlindStretch next, TimeNs joins_ns) {
  if (stretches.empty() || next.from > stretches.back().until + joins_ns)
    return stretches.push_back(std::move(next));
  stretches.back().until = std::max(stretches.back().until, next.until);
  for (const std::string& node : next.silent_nodes) add_once(stretches.back().silent_nodes, node);
}

std::vector<BlindStretch> without_witnesses(const History& history) {
  const auto by_source = samples_by_source(history);
  std::vector<Silence> silences;
  std::vector<std::string> nodes;
  for (const Source& source : history.sources) {
    const auto answered = [](const Sample* sample) { return is_available(sample->outcome); };
    if (source.kind != kNodeReach.name || contains(nodes, source.node) ||
        std::ranges::none_of(by_source[source.id], answered))
      continue;
    nodes.push_back(source.node);
    std::ranges::move(silences_of(source.node, by_source[source.id]), std::back_inserter(silences));
  }
  if (silences.empty()) return {};
  const RunFacts facts = read_facts(history);
  const std::vector<JournalLine> journal = journal_lines(history);
  for (Silence& silence : silences) silence.is_witness = is_witness(silence, facts, journal);
  std::ranges::stable_sort(silences, {}, &Silence::first_bad);
  std::vector<BlindStretch> stretches;
  for (const Silence& latest : silences) {
    BlindStretch stretch{latest.from, std::min(latest.until, facts.end), {}};
    std::size_t silent = 0;
    for (const Silence& other : silences) {
      if (other.first_bad > latest.first_bad || other.last_bad < latest.first_bad) continue;
      ++silent;
      if (!other.is_witness) continue;
      stretch.silent_nodes.push_back(other.node);
      stretch.until = std::min(stretch.until, other.until);
    }
    const std::size_t witnesses = stretch.silent_nodes.size();
    if (witnesses > 1 || (witnesses == 1 && silent == nodes.size()))
      add_stretch(stretches, std::move(stretch), 0);
  }
  return stretches;
}

// For each moment at which a node was served and Ernstfall was not: each source's unbroken row of
// requests that failed in the same way.
std::set<const Sample*> failed_only_here(const History& history) {
  std::set<const Sample*> found;
  for (const Event& event : history.events) {
    if (event.kind != kinds::kTurnedAway) continue;
    const std::int64_t status = json_integer_at(event.fields(), {"status"}).value_or(0);
    const auto differs = [status](const Sample* one) {
      return is_available(one->outcome) || (status > 0 ? one->code != status : one->code >= 0);
    };
    for (std::vector<const Sample*> row : samples_by_source(history)) {
      std::erase_if(row, [](const Sample* one) { return !was_asked(one->outcome); });
      std::ranges::stable_sort(row, {}, &Sample::ended);
      const auto next = std::ranges::upper_bound(row, event.at, {}, &Sample::ended);
      found.insert(std::find_if(std::make_reverse_iterator(next), row.rend(), differs).base(),
                   std::find_if(next, row.end(), differs));
    }
  }
  return found;
}

// Those that overlap the fault or the recovery from it.
std::vector<BlindStretch> in_the_way(const CheckContext& context) {
  const RunFacts& facts = context.facts;
  TimeNs until = facts.undone_at().value_or(facts.end);
  for (const RtoMeasurement& one : context.outages.all)
    if (one.is_judged) until = std::max(until, one.up_at.value_or(facts.end));
  until += context.scenario.stable.count();
  std::vector<BlindStretch> found = context.history.blind;
  std::erase_if(found, [&](const BlindStretch& one) {
    return one.until < facts.effect_at().value_or(0) || one.from > until;
  });
  return found;
}

CheckResult judge(const CheckContext& context) {
  if (context.history.samples.empty()) return unknown_because(Msg::rec_nobody_watches);
  const std::vector<BlindStretch> stretches = in_the_way(context);
  CheckResult result =
      stretches.empty() ? pass_because(Msg::obs_saw_fault) : unknown_because(blind_text(stretches));
  for (const BlindStretch& one : context.history.blind)
    result.evidence.push_back({one.from, "run", blind_text({one})});
  return result;
}

}  // namespace
}  // namespace observer

void discount_blind_samples(History& history) {
  history.blind = observer::without_witnesses(history);
  const std::set<const Sample*> only_here = observer::failed_only_here(history);
  std::vector<BlindStretch> limits;
  for (Sample& sample : history.samples) {
    if (sample.source >= history.sources.size() || is_available(sample.outcome) ||
        sample.outcome == Outcome::held_back)
      continue;
    const Source& source = history.sources[sample.source];
    if (service_rank(source) == 0 && source.kind != kBetweenSlots) continue;
    // Older runs recorded a rate limit as a failure.
    const bool turned_away = sample.code == kTooManyRequests ||
                             (sample.outcome == Outcome::missed && sample.code > 0) ||
                             only_here.contains(&sample);
    if (turned_away)
      observer::add_stretch(limits, {sample.started, sample.ended, {}, std::max(sample.code, 0)},
                            observer::kSameLimitNs);
    if (sample.code == -kClientBroke)
      observer::add_stretch(limits, {sample.started, sample.ended, {}, 0, sample.detail},
                            observer::kSameLimitNs);
    if (turned_away || was_blind(history, sample.started, sample.ended))
      sample.outcome = Outcome::missed;
  }
  history.blind.insert(history.blind.end(), limits.begin(), limits.end());
  std::ranges::stable_sort(history.blind, {}, &BlindStretch::from);
}

bool was_blind(const History& history, TimeNs from, TimeNs until) {
  return std::ranges::any_of(history.blind, [&](const BlindStretch& one) {
    return one.from <= until && from <= one.until;
  });
}

Text blind_text(const std::vector<BlindStretch>& stretches) {
  const BlindStretch& first = stretches.front();
  const TextValue span = RunPart{first.from, first.until}.words();
  Text text = first.status > 0 ? Text(Msg::obs_turned_away, {span, std::to_string(first.status)})
                               : Text(Msg::obs_no_node, {span, join(first.silent_nodes, ", ")});
  if (first.status == 0 && first.silent_nodes.empty()) text = {Msg::obs_locked_out, {span}};
  if (!first.client_defect.empty()) text = {Msg::obs_client_broke, {span, first.client_defect}};
  if (stretches.size() == 1) return text;
  return {Msg::obs_more, {inner(text), CountValue{stretches.size() - 1}}};
}

const CheckType kObserver{
    .name = "observer",
    .summary = "Ernstfall could see the service during the fault and the recovery",
    .applies = [](const Cluster& cluster, const Scenario&) { return cluster.service.has_value(); },
    .judge = observer::judge,
    .has_data = [](const CheckContext& run) { return !run.history.blind.empty(); },
};

}  // namespace ernstfall
