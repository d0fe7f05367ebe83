// run_cards: one card for each figure. A figure that the test limited says so.
#include "reports/pages/run_cards.h"

#include "harness/core/units.h"
#include "harness/lang/messages.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

Text allowed(const std::optional<double>& allowed_ms) {
  if (allowed_ms == 0) return {Msg::run_allowed, {CountValue{0}}};
  return allowed_ms ? Text(Msg::run_allowed, {DurationValue{*allowed_ms}}) : Text();
}

// Bounds that straddle the limit are inconclusive.
Tone within(const RtoResult& rto, const std::optional<double>& allowed_ms) {
  if (!allowed_ms) return Tone::none;
  if (!rto.lower_ms) return Tone::unclear;
  if (rto.exceeds(allowed_ms)) return Tone::bad;
  return rto.upper_ms && *rto.upper_ms <= *allowed_ms ? Tone::good : Tone::unclear;
}

// The worst of the checks that `wanted` selects; none if there are none.
template <typename Wanted>
Tone tone_of_checks(const RunReport& report, const Wanted& wanted) {
  std::optional<Verdict> verdict;
  for (const CheckResult& check : report.checks)
    if (wanted(check.name)) verdict = merge(verdict.value_or(check.verdict), check.verdict);
  return verdict ? tone_of(*verdict) : Tone::none;
}

// A card has no room for the whole sentence in large letters.
void show_bound(const OutageValue& time, const View& view, Cards::Card& card) {
  if (!time.has_bound()) return;
  card.value = {Msg::card_more_than, {DurationValue{*time.ended_by_test_ms}}};
  card.line = view.one_screen ? with_note(card.value, Msg::card_until_test_end) : Text(time);
  card.note = {Msg::card_ended_by_test, {time.after_test()}};
}

Cards::Card outage_card(const RunReport& report, const View& view) {
  const RtoResult& rto = report.rto;
  Cards::Card card{Msg::run_cut_off, rto.outage()};
  card.limit = allowed(report.rto_allowed_ms);
  card.tone = within(rto, report.rto_allowed_ms);
  if (!rto.probe.empty())
    card.note = clauses({Msg::card_by, {rto.probe, DurationValue{rto.probe_period_ms}}},
                        rto.outage_observed ? how_recovered(rto.recovered_by) : Text());
  if (rto.reaction_ms) {
    const Text assumed(Msg::card_reaction, {DurationValue{*rto.reaction_ms}});
    card.line = with_note(card.value, assumed);
    card.note = clauses(card.note, assumed);
  }
  if (rto.outage().has_bound() && rto.exceeds(report.rto_allowed_ms) &&
      rto.ended_by_test_ms <= report.rto_allowed_ms) {
    // Only the whole outage breaks the limit, so that figure must stand beside it.
    card.value = OutageValue{rto.lower_ms, rto.upper_ms, rto.outage_observed};
    card.note = {Msg::card_undone_after, {DurationValue{*rto.ended_by_test_ms}}};
    card.line = view.one_screen ? card.value : with_note(card.value, card.note);
    return card;
  }
  show_bound(rto.outage(), view, card);
  return card;
}

Cards::Card failback_card(const OutageValue& outage) {
  return {.label = Msg::run_failback, .value = outage, .note = Msg::card_failback};
}

// Shows the median.
Cards::Card latency_card(const RunReport& report, const ProbeLatency& latency) {
  LatencyWords words = latency_words(latency);
  Cards::Card card{Msg::run_answers, std::move(words.value), std::move(words.figures)};
  card.line = latency_text(latency);
  card.note = {Msg::card_latency, {latency.probe}};
  if (&latency != &report.latencies.front()) {
    card.label = "… " + latency.probe;
    return card;
  }
  if (report.latency_allowed_ms)
    card.limit = {Msg::lat_allowed, {DurationValue{*report.latency_allowed_ms}}};
  card.tone = tone_of_checks(report, [](const std::string& name) { return name == kLatency.name; });
  return card;
}

Cards::Card loss_card(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  Cards::Card card{Msg::run_lost, Msg::unknown};
  if (rpo.acknowledged > 0) {
    card.value = CountValue{rpo.lost};
    card.unit = {Msg::card_of, {CountValue{rpo.acknowledged}}};
  }
  card.line = loss_text(rpo);
  card.limit = {Msg::run_allowed, {CountValue{report.lost_allowed}}};
  card.tone = tone_of_checks(report, [](const std::string& name) { return name == kRpo.name; });
  card.note = report.evidence_level == "E5" ? Msg::card_read_back : Msg::card_not_read;
  if (rpo.lost > 0 && rpo.seconds > 0) {
    const DurationValue window{*rpo.seconds * 1000};
    card.value = rpo.is_lower_bound ? Text(Msg::card_more_than, {window}) : Text(window);
    card.unit = Msg::card_of_uploads;
    card.note = {rpo.is_lower_bound ? Msg::card_window_limited : Msg::card_window,
                 {CountValue{rpo.lost}, CountValue{rpo.acknowledged}}};
  }
  if (rpo.indeterminate > 0)
    card.note = {Msg::card_indeterminate, {inner(card.note), CountValue{rpo.indeterminate}}};
  if (report.in_docker && card.tone == Tone::good) {
    card.tone = Tone::none;
    card.note = Msg::limit_docker;
  }
  return card;
}

// Measured below the service, so that DRBD is not blamed for what the service never flushed.
Cards::Card blocks_card(const RunReport& report) {
  const BlockResult& blocks = *report.blocks;
  Cards::Card card{Msg::run_blocks, Msg::unknown};
  if (blocks.acknowledged > 0) {
    card.value = CountValue{blocks.lost};
    card.unit = {Msg::card_of, {CountValue{blocks.acknowledged}}};
  }
  card.line = loss_text(blocks);
  card.limit = Msg::run_below;
  card.tone = tone_of_checks(
      report, [](const std::string& name) { return invariant_of(name) == Invariant::data; });
  card.note = blocks.out_of_order > 0 ? Msg::card_order_broken : Msg::card_order_kept;
  if (blocks.unaudited > 0) card.note = {Msg::card_unread, {CountValue{blocks.unaudited}}};
  if (blocks.torn > 0) card.note = {Msg::card_torn, {inner(card.note), CountValue{blocks.torn}}};
  if (blocks.indeterminate > 0)
    card.note = {Msg::card_indeterminate, {inner(card.note), CountValue{blocks.indeterminate}}};
  if (blocks.last_before_ms)
    card.note = {Msg::card_last_before, {inner(card.note), DurationValue{*blocks.last_before_ms}}};
  return card;
}

Cards::Card redundancy_card(const RunReport& report, const View& view) {
  Cards::Card card{Msg::run_redundancy, redundancy_text(report)};
  card.line = card.value;
  if (const auto& restored = report.rto.redundancy_ms; restored && restored->upper > 0)
    card.value = time_value(*restored);
  card.limit = allowed(report.redundancy_allowed_ms);
  const auto roughly = [](const std::optional<double>& ms) {
    return FigureValue{format_roughly(Millis(static_cast<std::int64_t>(ms.value_or(0))))};
  };
  if (const Aftermath& price = report.aftermath;
      card.limit.empty() && price.one_copy_max_ms > 0 && card.value.id != Msg::never_lost)
    card.limit = {Msg::run_predicted,
                  {roughly(price.one_copy_min_ms), roughly(price.one_copy_max_ms)}};
  card.note = Msg::card_all_synced;
  card.tone =
      tone_of_checks(report, [](const std::string& name) { return name == kConverged.name; });
  if (!report.rto.redundancy_ms) return card;
  const OutageValue time = time_value(*report.rto.redundancy_ms);
  if (!time.has_bound()) return card;
  show_bound(time, view, card);
  if (view.one_screen) card.line = {Msg::card_after_test_end, {time.after_test()}};
  // The cluster gets no credit for what the test gave back.
  if (card.tone == Tone::good) card.tone = Tone::none;
  return card;
}

Cards::Card alarm_card(const AlarmResult& alarm) {
  Cards::Card card{Msg::run_alarm, alarm_text(alarm)};
  card.line = card.value;
  if (alarm.after_ms) {
    card.value = time_value(*alarm.after_ms);
    card.note = Msg::card_alarm;
  } else if (alarm.problem.empty()) {
    card.value = Msg::card_none;
    card.note = {Msg::card_no_alarm, {DurationValue{alarm.watched_ms}}};
  }
  return card;
}

}  // namespace

Section run_figures(const RunReport& report, const View& view) {
  Cards cards{{outage_card(report, view)}};
  if (report.rto.failback) cards.cards.push_back(failback_card(*report.rto.failback));
  for (const ProbeLatency* latency : latencies_to_name(report))
    cards.cards.push_back(latency_card(report, *latency));
  cards.cards.push_back(loss_card(report));
  if (report.blocks)
    if (Cards::Card card = blocks_card(report);
        !view.one_screen || card.tone != Tone::good || report.rpo.acknowledged == 0)
      cards.cards.push_back(std::move(card));
  cards.cards.push_back(redundancy_card(report, view));
  if (report.alarm) cards.cards.push_back(alarm_card(*report.alarm));
  return {report.is_rehearsal() ? Msg::heading_production : Text(), {std::move(cards)}};
}

}  // namespace ernstfall
