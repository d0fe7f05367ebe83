// run_words: sentences and numbers shared by all renderers.
#include "reports/pages/run_words.h"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <cstdlib>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

Text worse_text(const Acceptance& accepted, const OutageValue& outage, std::uint64_t lost) {
  std::vector<Text> parts;
  for (const std::string& check : accepted.worse) {
    if (check == kRto.name && accepted.by.rto_max)
      parts.push_back({Msg::accept_cut_off, {outage, duration_value(*accepted.by.rto_max)}});
    else if (check == kRpo.name && accepted.by.lost_max)
      parts.push_back({Msg::accept_lost, {CountValue{lost}, CountValue{*accepted.by.lost_max}}});
    else
      parts.push_back({Msg::accept_check, {check}});
  }
  return parts.empty() ? Text(Msg::accept_unclear) : Text(Msg::accept_worse, {parts});
}

Text list_of(const std::vector<const StepType*>& steps) {
  std::vector<Text> list;
  for (const StepType* step : steps) list.emplace_back(step->words);
  return {Msg::name_only, {std::move(list)}};
}

}  // namespace

Tone tone_of(RunVerdict verdict) {
  return verdict == RunVerdict::pass           ? Tone::good
         : verdict == RunVerdict::violated     ? Tone::bad
         : verdict == RunVerdict::inconclusive ? Tone::unclear
                                               : Tone::alarm;
}

Tone tone_of(Verdict verdict) {
  return verdict == Verdict::pass   ? Tone::good
         : verdict == Verdict::fail ? Tone::bad
                                    : Tone::unclear;
}

std::string class_word(ClusterClass value) {
  std::string word(cluster_class_name(value));
  std::transform(word.begin(), word.end(), word.begin(),
                 [](unsigned char c) { return static_cast<char>(std::toupper(c)); });
  return word;
}

Text allowed_text(const std::optional<double>& allowed_ms) {
  if (!allowed_ms) return Msg::no_limit;
  return DurationValue{*allowed_ms};
}

Text limit_text(const std::optional<double>& allowed_ms) {
  if (allowed_ms == 0) return {Msg::run_allowed, {CountValue{0}}};
  return allowed_ms ? Text(Msg::run_allowed, {DurationValue{*allowed_ms}}) : Text();
}

Text skew_text(const StartSkew& skew) {
  return {skew.by_nodes ? Msg::skew_nodes : Msg::skew_commands,
          {skew.fault, join(skew.nodes, ", "), NumberValue{to_ms(skew.skew_ns), 1},
           NumberValue{to_ms(skew.uncertainty_ns), 1}}};
}

namespace {

// Users do not notice a smaller factor, and chance alone may produce it.
constexpr double kAsLong = 1.25;

// A lower bound: it leaves out Ernstfall's own lag.
double times_as_long(const ProbeLatency& latency) {
  const auto& before = latency.before.p50;
  const auto& during = latency.during.p50;
  return before && during && before->ms > 0 ? during->lower_ms / before->ms : 1;
}

double longer_by_ms(const ProbeLatency& latency) {
  const auto& before = latency.before.p50;
  const auto& during = latency.during.p50;
  return before && during ? during->lower_ms - before->ms : 0;
}

}  // namespace

LatencyWords latency_words(const ProbeLatency& latency) {
  const auto& before = latency.before.p50;
  const auto& during = latency.during.p50;
  if (!during) return {Msg::unknown, {Msg::lat_during, {inner(latency.during.problem)}}};
  if (!before) return {Msg::unknown, {Msg::lat_before, {inner(latency.before.problem)}}};
  const DurationValue from{before->ms};
  const double times = during->ms / std::max(before->ms, 0.001);
  if (times >= kAsLong && times_as_long(latency) < kAsLong)
    return {Msg::lat_late,
            {Msg::overview_phase,
             {from, inner({Msg::from_to,
                           {DurationValue{during->lower_ms}, DurationValue{during->ms}}})}}};
  const Text figures(Msg::overview_phase, {from, DurationValue{during->ms}});
  if (times < kAsLong && times > 1 / kAsLong) return {Msg::lat_as_long, figures};
  return {{Msg::lat_times, {NumberValue{times, times < 10 ? 1 : 0}}}, figures};
}

std::vector<const ProbeLatency*> latencies_to_name(const RunReport& report) {
  std::vector<const ProbeLatency*> named;
  if (report.faults.empty() || report.is_rehearsal()) return named;
  // Without answers there is no latency to show, only the outage.
  const bool is_answered = std::ranges::any_of(
      report.latencies, [](const ProbeLatency& latency) { return latency.during.answers > 0; });
  // A request that waited for the undo was not served during the fault either.
  const bool was_down = report.rto.needed_the_test() && report.rto.kind == OutageKind::down &&
                        report.rto.affected == Affected::users;
  if ((!is_answered || was_down) && !report.latency_allowed_ms) return named;
  for (const ProbeLatency& latency : report.latencies)
    if (named.empty() || (times_as_long(latency) > kAsLong * times_as_long(*named.front()) &&
                          longer_by_ms(latency) > longer_by_ms(*named.front())))
      named.push_back(&latency);
  return named;
}

Text latency_text(const RunSummary& run) {
  if (!run.latency_during_ms) return Msg::unknown;
  const DurationValue during{*run.latency_during_ms};
  if (!run.latency_before_ms) return during;
  return {Msg::lat_with_before, {during, DurationValue{*run.latency_before_ms}}};
}

Text redundancy_text(const RunReport& report) {
  return redundancy_text(report.rto.redundancy_ms,
                         report.has_many_faults() && is_whole_at_end(report));
}

Text redundancy_text(const std::optional<Bounds>& restored, bool whole_at_end) {
  if (whole_at_end) return Msg::whole_at_end;
  if (!restored) return Msg::not_seen;
  if (restored->upper <= 0) return Msg::never_lost;
  return {Msg::after_time, {time_value(*restored)}};
}

Text power_text(const RunReport& report) {
  std::vector<std::string> with;
  std::vector<std::string> without;
  for (const NodePower& power : report.power)
    if (power.kind == "none")
      without.push_back(power.node);
    else
      with.push_back(power.node + " " + power.kind);
  const Text text = join(with, ", ");
  if (without.empty()) return text;
  return clauses(text, {Msg::power_none, {join(without, ", ")}});
}

Text rates_text(const RunReport& report) {
  if (!report.rates || report.rates->rates.empty()) return {};
  std::vector<Text> rates;
  for (const RateFacts::Rate& rate : report.rates->rates) {
    const FigureValue used = short_number(rate.rate_hz);
    if (rate.rate_hz < rate.wanted_hz)
      rates.emplace_back(Msg::rate_lowered,
                         std::vector<TextValue>{rate.source, used, short_number(rate.wanted_hz)});
    else
      rates.emplace_back(rate.fixed ? Msg::rate_fixed : Msg::rate_usual,
                         std::vector<TextValue>{rate.source, used});
  }
  const Text all(Msg::name_only, {std::move(rates)});
  if (!report.rates->known) return {Msg::rates_unknown, {inner(all)}};
  const auto& limit = report.rates->limit;
  if (!limit || !report.rates->lowered()) return all;
  if (!limit->late) return {Msg::rates_failing, {inner(all), limit->source, limit->said}};
  return {Msg::rates_late,
          {inner(all), limit->source, duration_value(Nanos(limit->took_ns)),
           duration_value(Nanos(limit->alone_ns))}};
}

Text took_text(const PhaseSpan& phase) {
  const TimeNs took = phase.end - phase.begin;
  const std::string text = format_duration(Nanos(took));
  // A margin below the last digit is not shown.
  const TimeNs shown = took >= kNsPerSecond ? kNsPerSecond / 10 : kNsPerSecond / 100;
  if (phase.upper_ns - phase.lower_ns <= shown) return FigureValue{text};
  const TimeNs margin = std::max(phase.upper_ns - took, took - phase.lower_ns);
  return FigureValue{fmt::format("{} ± {}", text, format_duration(Nanos(margin)))};
}

Text largest_text(const RunReport& report) {
  const RecoverySteps& recovery = report.recovery;
  if (recovery.largest == nullptr) return {};
  Text text(Msg::largest_phase, {inner(recovery.largest->words)});
  if (!recovery.or_largest.empty())
    text = {Msg::largest_or, {inner(text), inner(list_of(recovery.or_largest))}};
  if (!recovery.largest_governed_by.empty())
    text = {Msg::largest_governed, {inner(text), inner(recovery.largest_governed_by)}};
  return text;
}

Text predicted_text(const Prediction& prediction) {
  const auto range = [](std::optional<double> lower, std::optional<double> upper) -> TextValue {
    const DurationValue from{lower.value_or(0)};
    if (!upper) return inner({Msg::pred_at_least, {from}});
    return inner({Msg::from_to, {from, DurationValue{*upper}}});
  };
  if (!prediction.lower_ms) return {Msg::pred_none, {inner(prediction.why)}};
  const TextValue expected = range(prediction.lower_ms, prediction.upper_ms);
  if (!prediction.measured_upper_ms)
    return {Msg::pred_unmeasured, {expected, inner(prediction.why)}};
  return {Msg::pred_measured,
          {expected, range(prediction.measured_lower_ms, prediction.measured_upper_ms),
           inner(prediction_verdict_text(prediction.verdict))}};
}

Text inputs_text(const Prediction& prediction) {
  Text text;
  for (const Prediction::Input& input : prediction.inputs)
    text = clauses(text, {Msg::pred_input,
                          {inner(input.name),
                           inner(input.value.empty() ? Text(Msg::pred_not_recorded) : input.value),
                           inner(input.from)}});
  return text;
}

namespace {

// From 10 % on as a factor, "2.90 ± 0.01 times as fast"; below in ppm.
Text rate_text(const ClockRate& rate, const Text& before) {
  constexpr double kAsFactorPpm = 100'000;
  const double middle = (rate.lower_ppm + rate.upper_ppm) / 2;
  const double uncertainty = (rate.upper_ppm - rate.lower_ppm) / 2;
  const NumberValue from = seconds_value(rate.from);
  const NumberValue until = seconds_value(rate.until);
  if (std::abs(middle) < kAsFactorPpm)
    return {middle < 0 ? Msg::clock_slow : Msg::clock_fast,
            {inner(before), NumberValue{std::abs(middle), 0},
             NumberValue{std::ceil(uncertainty + 0.5), 0}, from, until}};
  const int decimals = uncertainty < 2'000 ? 4 : uncertainty < 20'000 ? 3 : 2;
  const double ulp = std::pow(10, -decimals);
  return {Msg::clock_factor,
          {inner(before), NumberValue{1 + middle / 1e6, decimals},
           NumberValue{std::ceil(uncertainty / 1e6 / ulp + 0.5) * ulp, decimals}, from, until}};
}

}  // namespace

Text clock_text(const NodeClockSummary& clock) {
  if (!clock.offset) return clock.silent > 0 ? Msg::clock_never_answered : Msg::clock_not_asked;
  const std::int64_t middle = clock.offset->middle_ns();
  Text text = FigureValue{fmt::format("{}{} ± {}", middle < 0 ? "-" : "+",
                                      format_duration(Nanos(std::abs(middle))),
                                      format_duration(Nanos(clock.offset->uncertainty_ns())))};
  for (const ClockRate& rate : clock.rates) text = rate_text(rate, text);
  if (clock.drift && clock.rates.empty())
    text = {Msg::clock_drift,
            {inner(text), NumberValue{clock.drift->lower_ppm, 0},
             NumberValue{clock.drift->upper_ppm, 0}}};
  for (const ClockStep& step : clock.steps) {
    const std::int64_t by = step.by.middle_ns();
    text = {by < 0 ? Msg::clock_set_back : Msg::clock_set_forward,
            {inner(text),
             FigureValue{fmt::format("{} ± {}", format_duration(Nanos(std::abs(by))),
                                     format_duration(Nanos(step.by.uncertainty_ns())))},
             seconds_value(step.from), seconds_value(step.until)}};
  }
  return text;
}

Text acceptance_text(const std::optional<Acceptance>& accepted, const OutageValue& outage,
                     std::uint64_t lost) {
  if (!accepted) return {};
  switch (accepted->state) {
    case Acceptance::State::holds:
      return {Msg::accept_holds, {accepted->by.until, accepted->by.reason}};
    case Acceptance::State::ended:
      return {Msg::accept_ended, {accepted->by.until, accepted->by.reason}};
    case Acceptance::State::worse:
      break;
  }
  return worse_text(*accepted, outage, lost);
}

Text acceptance_text(const RunSummary& run) {
  return acceptance_text(run.accepted, run.longest_outage(), run.lost + run.unreadable);
}

Cell verdict_cell(const RunSummary& run) {
  if (!run.readable) return {Msg::overview_verdict_unreadable, Tone::unclear};
  const Tone tone = is_accepted(run.accepted) ? Tone::none : tone_of(run.verdict);
  return with_notes({verdict_text(run.verdict), tone}, {acceptance_text(run)});
}

Cell outage_cell(const RunSummary& run) {
  Cell cell{Text(run.outage)};
  if (run.longer_outage) cell.notes.push_back({Msg::run_longest_later, {*run.longer_outage}});
  return cell;
}

Text lost_count_text(const RunSummary& run) {
  if (run.loss_seen == LossSeen::nowhere) return Msg::unknown;
  if (run.loss_seen == LossSeen::on_copy)
    return with_note(CountValue{run.lost + run.unreadable}, Msg::loss_on_copy);
  if (run.unreadable == 0) return CountValue{run.lost};
  return with_note(CountValue{run.lost + run.unreadable},
                   {Msg::loss_unreadable, {CountValue{run.unreadable}}});
}

Text time_text(const std::string& utc) {
  return utc.empty() ? Text() : UtcValue{utc};
}

Link run_link(const std::filesystem::path& folder, bool has_page, Text label, const View& view) {
  return {relative_link(has_page ? folder / "report.html" : folder, view.folder),
          view.brief() ? Text(folder.string()) : std::move(label)};
}

Text class_meaning(ClusterClass value) {
  return value == ClusterClass::ha            ? Msg::class_ha_meaning
         : value == ClusterClass::data_ha     ? Msg::class_data_ha_meaning
         : value == ClusterClass::backup_like ? Msg::class_backup_like_meaning
         : value == ClusterClass::unsafe      ? Msg::class_unsafe_meaning
                                              : Msg::class_unknown_meaning;
}

}  // namespace ernstfall
