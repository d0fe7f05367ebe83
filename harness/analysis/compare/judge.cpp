// judge: what the values of both sides say of one measure, by ranks and not by means.
#include "harness/analysis/compare/judge.h"

#include <algorithm>
#include <cmath>
#include <limits>

#include "harness/analysis/compare/rates.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

// The false-alarm budget: outage, redundancy, loss and latency share nine tenths, the phases the
// rest. Within each part by Holm.
constexpr double kMainShare = 0.9;
constexpr double kLimitP = (1 - kShiftConfidence) / 2;

struct MeasureValues : MeasureId {
  MeasuredValues base;
  MeasuredValues candidate;
};

double typical_width(const std::vector<Bounds>& values) {
  std::vector<double> widths;
  for (const Bounds& value : values)
    if (std::isfinite(value.upper)) widths.push_back(value.upper - value.lower);
  return median(widths).value_or(0);
}

bool enough_for_limits(std::size_t base, std::size_t candidate) {
  return base > 0 && candidate > 0 && smallest_rank_p(base, candidate) <= kLimitP;
}

// The latest time at which the test stepped in, if no value ended without it.
std::optional<double> common_test_limit(const MeasureValues& values) {
  std::optional<double> latest;
  for (const std::vector<Bounds>* side : {&values.base.values, &values.candidate.values})
    for (const Bounds& value : *side) {
      if (!value.ended_by_test && std::isfinite(value.upper)) return std::nullopt;
      latest = std::max(latest, value.ended_by_test);
    }
  return values.is_time() && !values.base.values.empty() ? latest : std::nullopt;
}

// A value that the test limited has no upper end. If the test ended every one of these times, what
// can still be compared is how long the cluster took afterwards.
MeasureValues without_test_limits(MeasureValues values) {
  const std::optional<double> all = common_test_limit(values);
  for (std::vector<Bounds>* side : {&values.base.values, &values.candidate.values})
    for (Bounds& value : *side) {
      if (all) {
        const double limit = value.ended_by_test.value_or(*all);
        value = {value.lower - limit, value.upper - limit};
      } else if (value.ended_by_test) {
        value = {*value.ended_by_test, std::numeric_limits<double>::infinity()};
      }
    }
  return values;
}

// Fills in all but the outcome.
Measure numbers_of(const MeasureValues& values, const CompareSettings& settings) {
  Measure measure{values};
  measure.base = summary_of(values.base);
  measure.candidate = summary_of(values.candidate);
  measure.shift = shift_between(values.base.values, values.candidate.values, kShiftConfidence);
  measure.delta = cliffs_delta(values.base.values, values.candidate.values);
  // If there were no answers during the fault, the outage already shows it.
  measure.decides = values.kind != MeasureKind::phase && values.kind != MeasureKind::latency;
  const double typical = measure.base.median ? measure.base.median->middle() : 0;
  const double scale = std::isfinite(typical) ? typical : measure.base.median->lower;
  if (measure.is_time()) {
    measure.tolerance = settings.tolerance.of(scale);
    measure.rule_out = settings.ruled_out().of(scale);
  } else {
    measure.tolerance = static_cast<double>(settings.lost_tolerance);
    measure.rule_out = std::max({1.0, 3 * measure.tolerance, 0.3 * scale});
  }
  if (measure.base.n > 0 && measure.candidate.n > 0)
    measure.p = rank_test_greater(values.base.values, values.candidate.values);
  return measure;
}

// Too few runs to see a spread: how many would be enough is not known, and not guessed.
void say_that_it_is_too_early(Measure& measure, double width) {
  const std::size_t fewest = fewest_runs();
  if (std::min(measure.base.n, measure.candidate.n) >= fewest) {
    measure.note = Msg::cmp_not_enough;  // of values without an end
    return;
  }
  measure.repeats_least = fewest;
  measure.note = Text(Msg::cmp_at_least, {plain_number(fewest)});
  if (measure.is_time() && width >= measure.rule_out)
    measure.note = Text(Msg::cmp_at_least_wide, {plain_number(fewest), DurationValue{width},
                                                 DurationValue{measure.rule_out}});
}

// How many runs of each side would decide it, and the words for it.
void say_what_is_missing(Measure& measure, const MeasureValues& values) {
  measure.outcome = Verdict::unknown;
  if (measure.base.n == 0 && measure.candidate.n == 0) {
    measure.note = Msg::cmp_nowhere;
    return;
  }
  // The bounds of both sides eat into what can be seen.
  const double width =
      (typical_width(values.base.values) + typical_width(values.candidate.values)) / 2;
  const auto spread = spread_of({pluck(values.base.values, &Bounds::middle),
                                 pluck(values.candidate.values, &Bounds::middle)});
  if (!spread) return say_that_it_is_too_early(measure, width);
  if (measure.is_time() && width >= measure.rule_out) {
    measure.note = Text(Msg::cmp_too_wide, {DurationValue{width}, DurationValue{measure.rule_out}});
    return;
  }
  const auto to_see =
      repeats_to_find(measure.rule_out - width, *spread, std::min(measure.alpha, kLimitP), kPower);
  const auto to_pass_tolerance =
      repeats_to_find(measure.rule_out - measure.tolerance, *spread, 0.5, kPower);
  if (!to_see || !to_pass_tolerance) {
    measure.note = Msg::cmp_never_enough;
    return;
  }
  const std::size_t now = std::min(measure.base.n, measure.candidate.n);
  measure.repeats = std::max({*to_see, *to_pass_tolerance, now + 1});
  measure.note = Text(Msg::cmp_enough, {plain_number(*measure.repeats)});
}

// Cases that a shift of medians misses, yet which rule out "no regression": more runs that
// never came back than the base had, and runs of which nothing is known.
Text hidden_in(const MeasureValues& values) {
  const auto open = [](const std::vector<Bounds>& side) {
    return static_cast<std::size_t>(
        std::ranges::count_if(side, [](const Bounds& value) { return std::isinf(value.upper); }));
  };
  const std::size_t never = open(values.candidate.values);
  const std::size_t known = values.candidate.values.size();
  const std::size_t before = open(values.base.values);
  if (never * values.base.values.size() > before * known)
    return {Msg::cmp_never_back,
            {plain_number(never), plain_number(known), plain_number(before),
             plain_number(values.base.values.size())}};
  if (values.candidate.missing > 0 && values.kind != MeasureKind::phase)
    return {
        Msg::cmp_some_without,
        {plain_number(values.candidate.missing), plain_number(known + values.candidate.missing)}};
  return {};
}

void judge_measure(Measure& measure, const MeasureValues& values, double alpha) {
  measure.alpha = alpha;
  if (measure.shift && measure.p && *measure.p <= alpha &&
      measure.shift->estimate > measure.tolerance) {
    measure.outcome = Verdict::fail;
    measure.note =
        measure.shift->lower > measure.tolerance ? Msg::cmp_certainly_worse : Msg::cmp_worse;
    return;
  }
  if (!measure.shift || !(measure.shift->upper <= measure.rule_out))
    return say_what_is_missing(measure, values);
  measure.note = hidden_in(values);
  if (!measure.note.empty()) return;
  measure.outcome = Verdict::pass;
  measure.better = measure.shift->upper < 0 && measure.shift->estimate < -measure.tolerance;
  if (measure.better) measure.note = Msg::cmp_better_note;
}

// Adjusts the p values of the measures at these places, and judges each.
void judge_family(const std::vector<std::size_t>& family, std::vector<Measure>& measures,
                  const std::vector<MeasureValues>& values, double alpha) {
  const std::vector<double> adjusted =
      holm(pluck(family, [&measures](std::size_t at) { return measures[at].p.value_or(1); }));
  for (std::size_t i = 0; i < family.size(); ++i) {
    Measure& measure = measures[family[i]];
    if (measure.p) measure.p = adjusted[i];
    judge_measure(measure, values[family[i]], alpha);
  }
}

std::vector<MeasureValues> values_of_both(const Rows& base, const Rows& candidate) {
  Rows both = base;
  both.insert(both.end(), candidate.begin(), candidate.end());
  return pluck(measures_in(both), [&](const MeasureId& id) -> MeasureValues {
    if (id.kind != MeasureKind::outage) return {id, {id, base}, {id, candidate}};
    return {id, with_unseen_outages(base), with_unseen_outages(candidate)};
  });
}

// A base that never lost anything makes one lost write a finding, whatever the numbers of runs.
bool judge_loss_by_example(Measure& measure) {
  if (measure.base.n == 0 && measure.candidate.n == 0) {
    measure.decides = false;
    measure.note = Msg::cmp_no_load;
    return true;
  }
  if (measure.base.n == 0 || measure.candidate.n == 0) {
    measure.note = Msg::cmp_one_load;
    return true;
  }
  if (measure.base.max->upper > measure.tolerance) return false;
  measure.p.reset();
  if (measure.candidate.max->lower > measure.tolerance) {
    measure.outcome = Verdict::fail;
    measure.note = Text(Msg::cmp_lost_up_to, {NumberValue{measure.candidate.max->lower, 0},
                                              plain_number(measure.base.n)});
  } else if (measure.candidate.max->upper > measure.tolerance) {
    measure.note = Msg::cmp_not_read;
  } else if (measure.candidate.missing > 0) {
    measure.note = {Msg::cmp_some_without,
                    {plain_number(measure.candidate.missing),
                     plain_number(measure.candidate.n + measure.candidate.missing)}};
  } else if (!enough_for_limits(measure.base.n, measure.candidate.n)) {
    measure.repeats_least = fewest_runs();
    measure.note = Msg::cmp_not_enough;
  } else {
    measure.outcome = Verdict::pass;
    // After n runs without one, 1 - 0.05^(1/n) is the highest rate that would show none as often as
    // once in twenty.
    const double rate = 1 - std::pow(0.05, 1.0 / static_cast<double>(measure.candidate.n));
    measure.note =
        Text(Msg::cmp_none_lost, {plain_number(measure.candidate.n), NumberValue{100 * rate, 0}});
  }
  return true;
}

// Single-writer checks come first, because the other failures follow from them.
std::vector<std::string_view> invariant_checks() {
  std::vector<std::string_view> names;
  for (const Invariant invariant : {Invariant::one_writer, Invariant::data})
    for (const CheckType* check : all_checks())
      if (check->invariant == invariant) names.push_back(check->name);
  return names;
}

}  // namespace

std::size_t fewest_runs() {
  std::size_t fewest = 1;
  while (!enough_for_limits(fewest, fewest)) ++fewest;
  return fewest;
}

std::vector<Measure> invariants_of(const Rows& base, const Rows& candidate) {
  std::vector<Measure> found;
  for (const std::string_view name : invariant_checks()) {
    const auto count = [name](const Rows& runs, SampleSummary& summary) {
      std::size_t broken = 0;
      for (const Row& run : runs)
        for (const CheckResult& check : run->checks) {
          if (check.name != name || check.verdict == Verdict::unknown) continue;
          ++summary.n;
          if (check.verdict == Verdict::fail) ++broken;
        }
      return broken;
    };
    Measure measure{MeasureId{.kind = MeasureKind::invariant, .check = name}};
    const std::size_t before = count(base, measure.base);
    const std::size_t after = count(candidate, measure.candidate);
    if (measure.base.n == 0 && measure.candidate.n == 0) continue;  // no DRBD, or not asked for
    measure.note = Text(Msg::cmp_broken_in, {plain_number(after), plain_number(measure.candidate.n),
                                             plain_number(before), plain_number(measure.base.n)});
    if (after > 0 && before == 0 && measure.base.n > 0)
      measure.outcome = Verdict::fail;
    else if (after == 0 && measure.candidate.n > 0)
      measure.outcome = Verdict::pass;
    found.push_back(std::move(measure));
  }
  return found;
}

std::vector<Measure> judge_measures(const Rows& base, const Rows& candidate,
                                    const CompareSettings& settings, double alpha) {
  const std::vector<MeasureValues> measured = values_of_both(base, candidate);
  const std::vector<MeasureValues> values = pluck(measured, without_test_limits);
  std::vector<Measure> measures =
      pluck(values, [&settings](const MeasureValues& one) { return numbers_of(one, settings); });
  std::vector<std::size_t> main;
  std::vector<std::size_t> phases;
  for (std::size_t i = 0; i < measures.size(); ++i) {
    if (measures[i].kind == MeasureKind::loss && judge_loss_by_example(measures[i])) continue;
    const bool phase = measures[i].kind == MeasureKind::phase;
    if (!measures[i].decides && (measures[i].base.n == 0 || measures[i].candidate.n == 0)) {
      measures[i].note = !phase                    ? Msg::cmp_one_answered
                         : measures[i].base.n == 0 ? Msg::cmp_not_in_base
                                                   : Msg::cmp_not_in_candidate;
      continue;
    }
    (phase ? phases : main).push_back(i);
  }
  judge_family(main, measures, values, alpha * kMainShare);
  judge_family(phases, measures, values, alpha * (1 - kMainShare));
  for (std::size_t i = 0; i < measures.size(); ++i) {
    Measure& measure = measures[i];
    measure.base = summary_of(measured[i].base);
    measure.candidate = summary_of(measured[i].candidate);
    measure.after_test = common_test_limit(measured[i]).has_value();
    if (measure.after_test) measure.note = clauses(measure.note, Msg::cmp_after_test);
    // Like latency, a loss of unknown size can only add a regression.
    if (measure.kind == MeasureKind::loss && measure.outcome == Verdict::unknown &&
        measure.base.max && measure.base.max->ended_by_test) {
      measure.decides = false;
      measure.note = Msg::cmp_loss_limited;
    }
    if (measure.kind == MeasureKind::loss) weigh_write_rates(measure, base, candidate);
  }
  return measures;
}

}  // namespace ernstfall
