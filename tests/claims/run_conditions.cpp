// run_conditions: what makes the sentences about limits, latency, alarms and the run itself true.
#include <algorithm>
#include <cmath>

#include "tests/claims/claim.h"

namespace ernstfall::claims {
namespace {

Condition needs(std::string_view kind, std::string_view part = "") {
  return [kind, part](C c) { return c.seen.has(kind, part); };
}

bool is_a_limit(C claim) {
  const Expectations& expect = claim.scenario.expect;
  const TextValue& value = claim.text.values.back();
  if (const auto* count = std::get_if<CountValue>(&value))
    return count->count == 0 || count->count == expect.lost_max;
  return std::ranges::any_of(
      std::array{expect.rto_max, expect.back_after_max, expect.redundancy_max, expect.latency_max},
      [&value](const std::optional<Nanos>& limit) {
        return limit && to_ms(limit->count()) == std::get<DurationValue>(value).ms;
      });
}

// Whether some good answer of that time took at most so long, and some at least.
bool is_among_answers(C claim, double ms, TimeNs from, TimeNs until) {
  bool has_quicker = false;
  bool has_slower = false;
  for (const Sample& sample : claim.seen.history.samples) {
    if (sample.outcome > Outcome::degraded || sample.ended < from || sample.scheduled > until)
      continue;
    has_quicker = has_quicker || to_ms(sample.ended - sample.started) <= ms;
    has_slower = has_slower || to_ms(sample.ended - sample.scheduled) >= ms;
  }
  return has_quicker && has_slower;
}

void add_latency_and_alarms(Conditions& table) {
  table.add({"run_allowed", "check_allowed_is", "lat_allowed"}, is_a_limit);
  table.add({"run_answers_of", "card_latency"},
            [](C c) { return c.seen.history.find_source(c.words(0)) != nullptr; });
  table.add({"overview_phase"}, [](C c) {
    const bool is_range = !c.text.parts().empty();
    return is_among_answers(c, c.ms(0), 0, c.seen.effect()) &&
           (is_range || is_among_answers(c, c.ms(1), c.seen.effect(), c.seen.faults.back().undo));
  });
  table.add({"lat_few"}, [](C c) { return c.count(0) < c.count(1); });
  table.add({"run_alarm"}, needs("run.alarms"));
  table.add({"after_time"}, [](C c) {
    return std::ranges::any_of(c.seen.events("run.alarms"), [&c](const Event* event) {
      return std::abs(to_ms(event->at - c.seen.effect()) - c.span(0).upper_ms.value_or(0)) <
             kSlackMs + to_ms(c.seen.effect_slack());
    });
  });
  table.add({"card_none", "card_no_alarm"}, [](C c) {
    int before = 0;
    return std::ranges::none_of(c.seen.events("run.alarms", "since_ns"), [&](const Event* event) {
      const int now = nlohmann::json::parse(event->text).value("alarms", 0);
      return std::exchange(before, now) < now && event->at > c.seen.effect();
    });
  });
  // Their figures stand in the sentence `overview_phase` beside them.
  table.add_without_claim({"run_answers", "lat_times", "lat_as_long", "lat_late", "lat_during",
                           "lat_before", "from_to"});
}

// A journal's line tells how long its node had been running.
bool has_booted_then(C claim) {
  return std::ranges::any_of(claim.seen.events("journal.line"), [&claim](const Event* line) {
    const double running_ms = nlohmann::json::parse(line->text).value("monotonic_us", 0.0) / 1000;
    const double booted_ms = to_ms(line->at - claim.seen.effect()) - running_ms;
    return claim.seen.history.sources.at(line->source).node == claim.words(0) &&
           std::abs(booted_ms - claim.ms(1)) <= kSlackMs + to_ms(claim.seen.effect_slack());
  });
}

// The history does not say to which step a fault belongs, so any two may show it.
template <typename Relation>
Condition some_faults(Relation holds) {
  return [holds](C c) {
    return std::ranges::any_of(c.seen.faults, [&](const SeenFault& one) {
      return std::ranges::any_of(c.seen.faults, [&](const SeenFault& other) {
        return &one != &other && holds(c, one, other);
      });
    });
  };
}

void add_mishaps(Conditions& table) {
  table.add({"why_spoiled"},
            [](C c) { return c.seen.has("run.node-lost") || c.scenario.faults.size() > 1; });
  table.add({"spoiled_overlap"}, some_faults([](C, const SeenFault& one, const SeenFault& other) {
              return one.undo <= other.applied;
            }));
  table.add({"spoiled_time"}, some_faults([](C c, const SeenFault& one, const SeenFault& other) {
              constexpr double kTimeToConfirmMs = 2000;
              return std::abs(to_ms(other.effect - one.effect) - c.ms(1)) < kTimeToConfirmMs;
            }));
  for (const char* name :
       {"end_real_failure", "end_node_restarted", "end_node_is_off", "end_node_is_silent"})
    table.add({name}, [name](C c) { return c.seen.has("run.", name); });
}

void add_course(Conditions& table) {
  const auto is_unconfirmed = [](C c) {
    return c.seen.faults.empty() || !std::ranges::all_of(c.seen.faults, &SeenFault::is_confirmed);
  };
  table.add({"why_no_fault"}, [](C c) { return c.seen.faults.empty(); });
  table.add({"why_not_seen", "why_not_seen_because", "rto_nothing", "rpo_nothing",
             "rpo_when_unknown", "soak_not_seen"},
            is_unconfirmed);
  table.add({"why_not_well"}, needs("run.baseline", R"("ok":false)"));
  table.add({"why_ended_early"}, needs("", "may have ended early"));
  table.add({"why_no_service"},
            [](C c) { return c.seen.history.find_source("webdav.write") == nullptr; });
  table.add({"why_soak", "soak_cut_short"}, [](C c) { return c.scenario.soak.has_value(); });
  table.add({"soak_skipped"}, needs("fault.skipped"));
  table.add({"soak_dirty"}, needs("fault.dirty"));
  table.add({"series_taken", "series_no_reset", "series_node_reset", "series_not_recovered",
             "series_ended"},
            needs("run.series"));
  table.add({"why_node_reset"}, has_booted_then);
  table.add({"series_disturbed"}, [](C c) { return c.scenario.expect.undisturbed; });
  table.add({"alarm_emergency"}, needs("run.emergency"));
  table.add({"end_taken_over"}, [](C c) { return c.seen.has("run.aborted", "end_taken_over"); });
  table.add({"alarm_early"}, needs("run.aborted"));
  table.add({"run_changed", "run_nothing"}, needs("run.residue"));
  table.add({"limit_docker"}, [](C c) { return !c.seen.has("drbd."); });
  // These are read from the journal, and not from the history.
  table.add_without_claim({"alarm_pending", "alarm_broken", "alarm_finish", "run_accepted_residue",
                           "alarm_overdue_order", "end_order_unanswered", "end_late_cut",
                           "end_late_cut_exposed"});
  // These say that something is not known.
  table.add_without_claim({"unknown", "not_seen", "why_unknown", "why_blind", "why_not_judged",
                           "rto_no_probe", "rto_no_good_before", "rto_never_good",
                           "rto_samples_end"});
  table.add_without_claim({"name_only", "joined", "two_sentences", "two_clauses", "labelled",
                           "with_note", "and_last", "why_outage_and_data", "why_lost"});
}

}  // namespace

void add_run_conditions(Conditions& table) {
  add_latency_and_alarms(table);
  add_mishaps(table);
  add_course(table);
}

}  // namespace ernstfall::claims
