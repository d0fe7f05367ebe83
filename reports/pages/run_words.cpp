// run_words: sentences and numbers shared by all renderers.
#include "reports/pages/run_words.h"

#include <fmt/core.h>

#include <algorithm>
#include <cctype>
#include <cmath>
#include <cstdlib>

#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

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
  std::string word(name_of(value));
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
  if (!report.rates->known()) return {Msg::rates_unknown, {inner(all)}};
  const auto& limit = report.rates->limit;
  if (!limit || !report.rates->lowered()) return all;
  if (limit->trouble != RateFacts::Trouble::late)
    return {Msg::rates_failing, {inner(all), limit->source, limit->said}};
  return {Msg::rates_late,
          {inner(all), limit->source, duration_value(limit->took), duration_value(limit->alone)}};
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
  return acceptance_text(run.accepted, run.longest_outage(), run.lost_or_unreadable());
}

Cell verdict_cell(const RunSummary& run) {
  if (!run.problem.empty()) return {Msg::overview_verdict_unreadable, Tone::unclear};
  const Tone tone = is_accepted(run.accepted) ? Tone::none : tone_of(run.verdict);
  return with_notes({words_for(run.verdict), tone}, {acceptance_text(run)});
}

Cell outage_cell(const RunSummary& run) {
  Cell cell{Text(run.outage)};
  if (run.longer_outage) cell.notes.push_back({Msg::run_longest_later, {*run.longer_outage}});
  return cell;
}

Text lost_count_text(const RunSummary& run) {
  if (const auto cut = run.uploads_lost(); run.rehearsal && cut.lost > run.lost_or_unreadable())
    return with_note(CountValue{cut.lost}, Msg::loss_on_copy);
  if (run.loss_seen == LossSeen::nowhere) return Msg::unknown;
  const std::uint64_t lost = run.lost_or_unreadable();
  Text notes = run.loss_seen == LossSeen::on_copy ? Text(Msg::loss_on_copy) : Text();
  if (run.unreadable > 0 && notes.empty())
    notes = {Msg::loss_unreadable, {CountValue{run.unreadable}}};
  if (run.not_read > 0) notes = clauses(notes, {Msg::card_unread, {CountValue{run.not_read}}});
  return with_note(lost == 0 && run.not_read > 0 ? Text(Msg::unknown) : CountValue{lost}, notes);
}

Text scenario_words(const std::string& title, const std::string& words, const View& view) {
  const bool is_shipped = scenario_title(title).id != Msg::name_only;
  return is_shipped && view.language != Language::english ? "" : words;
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

Text seconds_text(TimeNs at, int decimals) {
  return {Msg::in_seconds, {NumberValue{to_seconds(at), decimals}}};
}

}  // namespace ernstfall
