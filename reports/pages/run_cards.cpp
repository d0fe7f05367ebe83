// run_cards: one card for each figure. Every format shows the same value and qualifier.

#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"

namespace ernstfall {
namespace {

Tone tone_of_check(const RunReport& report, const CheckType& type) {
  const CheckResult* check = check_of(report, type);
  return check == nullptr ? Tone::none : tone_of(check->verdict);
}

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

// Typical answers before the fault and during it: "3.1 times as long" and "31 ms → 96 ms".
std::pair<Text, Text> latency_words(const ProbeLatency& latency) {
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

// The probe by which runs are compared, and others that became clearly slower than it did.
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

// Shows the median. None if there is nothing to compare, and no limit to answer for.
std::optional<Cards::Card> latency_card(const RunReport& report, const ProbeLatency& latency) {
  const bool is_main = &latency == &report.latencies.front();
  if ((!latency.before.p50 || !latency.during.p50) && !(is_main && report.latency_allowed_ms))
    return std::nullopt;
  Cards::Card card{is_main ? Text(Msg::run_answers) : Text(Msg::run_answers_of, {latency.probe}),
                   {}};
  std::tie(card.value, card.qualifier) = latency_words(latency);
  card.note = {Msg::card_latency, {latency.probe}};
  if (!is_main) return card;
  if (report.latency_allowed_ms)
    card.limit = {Msg::lat_allowed, {DurationValue{*report.latency_allowed_ms}}};
  card.tone = tone_of_check(report, kLatency);
  return card;
}

Text loss_qualifier(const RpoResult& rpo) {
  Text text;
  if (rpo.lost > 0 && rpo.seconds > 0)
    text = {rpo.is_lower_bound ? Msg::loss_window_limited : Msg::loss_window,
            {DurationValue{*rpo.seconds * 1000}}};
  if (rpo.lost > 0 && rpo.stuck > 0)
    text = clauses(text, {Msg::loss_some_unreadable, {CountValue{rpo.stuck}}});
  if (rpo.unaudited > 0) text = clauses(text, {Msg::card_unread, {CountValue{rpo.unaudited}}});
  return text;
}

// Empty if the range is so wide that any result would fit it.
Text predicted_one_copy(const Aftermath& price) {
  constexpr double kWidestFactor = 5;
  const double least_ms = price.one_copy_min_ms.value_or(0);
  const double most_ms = price.one_copy_max_ms.value_or(0);
  if (most_ms <= 0 || most_ms > kWidestFactor * least_ms) return {};
  const auto roughly = [](double ms) {
    return FigureValue{format_roughly(Millis(static_cast<std::int64_t>(ms)))};
  };
  return {Msg::run_predicted, {roughly(least_ms), roughly(most_ms)}};
}

// Without a replica, only the nodes of Kubernetes have to come back.
Cards::Card redundancy_card(const RunReport& report) {
  Cards::Card card{report.has_replica ? Msg::run_redundancy : Msg::run_nodes_ready,
                   redundancy_text(report)};
  card.limit = limit_text(report.redundancy_allowed_ms);
  card.tone = tone_of_check(report, kConverged);
  const std::optional<Bounds>& restored = report.rto.redundancy_ms;
  if (!restored || restored->upper <= 0) return card;
  card.value = OutageValue{restored->lower, restored->upper, true};
  card.note = report.has_replica ? Msg::card_all_synced : Msg::card_all_ready;
  if (card.limit.empty()) card.limit = predicted_one_copy(report.aftermath);
  if (const OutageValue time = time_value(*restored); time.has_bound()) {
    card.qualifier = {Msg::card_after_test_end, {time.after_test()}};
    // The cluster gets no credit for what the test gave back.
    if (card.tone == Tone::good) card.tone = Tone::none;
  }
  return card;
}

Cards::Card alarm_card(const AlarmResult& alarm) {
  Cards::Card card{Msg::run_alarm, Msg::unknown};
  if (alarm.after_ms) {
    card.value = {Msg::after_time, {time_value(*alarm.after_ms)}};
  } else if (alarm.problem.empty()) {
    card.value = Msg::card_none;
    card.unit = {Msg::card_no_alarm, {DurationValue{alarm.watched_ms}}};
  } else {
    card.qualifier = alarm.problem;
  }
  return card;
}

}  // namespace

Cards::Card loss_card(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  Cards::Card card{rpo.seen == LossSeen::on_cluster ? Msg::run_lost : Msg::run_would_lose,
                   Msg::unknown};
  if (rpo.seen == LossSeen::nowhere) {
    card.qualifier = rpo.unseen_because;
    return card;
  }
  if (rpo.acknowledged > 0) {
    const bool is_open = rpo.lost + rpo.stuck == 0 && rpo.unaudited > 0;
    if (!is_open) card.value = CountValue{rpo.lost + rpo.stuck};
    if (!is_open)
      card.unit = {rpo.lost == 0 && rpo.stuck > 0 ? Msg::card_of_unreadable : Msg::card_of,
                   {CountValue{rpo.acknowledged}}};
  }
  card.qualifier = loss_qualifier(rpo);
  if (rpo.seen == LossSeen::on_copy)
    card.qualifier = clauses(Msg::loss_on_copy, card.qualifier);
  else if (rpo.acknowledged > 0)
    card.qualifier = clauses(card.qualifier, report.gentle_cut);
  card.limit = {Msg::run_allowed, {CountValue{report.lost_allowed}}};
  card.tone = tone_of_check(report, kRpo);
  if (report.evidence_level != "E5")
    card.note = Msg::card_not_read;
  else if (rpo.unaudited + rpo.stuck + rpo.lost == 0)
    card.note = Msg::card_read_back;
  if (rpo.indeterminate > 0)
    card.note = clauses(card.note, {Msg::card_indeterminate, {CountValue{rpo.indeterminate}}});
  if (report.in_docker && card.tone == Tone::good) {
    card.tone = Tone::none;
    card.note = Msg::limit_docker;
  }
  return card;
}

// Measured below the service, so that DRBD is not blamed for what the service never flushed.
Cards::Card blocks_card(const RunReport& report) {
  const CanaryMeasurement& blocks = *report.blocks;
  Cards::Card card{Msg::run_blocks, Msg::unknown};
  if (blocks.acknowledged > 0) {
    if (!blocks.lost.empty() || blocks.unaudited == 0) {
      card.value = CountValue{blocks.lost.size()};
      card.unit = {Msg::card_of, {CountValue{blocks.acknowledged}}};
    }
    card.qualifier = blocks.unaudited > 0 ? Text(Msg::card_unread, {CountValue{blocks.unaudited}})
                     : !blocks.out_of_order.empty() ? Msg::card_order_broken
                                                    : Msg::card_order_kept;
  }
  if (blocks.torn > 0)
    card.qualifier = {Msg::card_torn, {inner(card.qualifier), CountValue{blocks.torn}}};
  card.limit = Msg::run_below;
  if (const CheckResult* worst = worst_check(report, Invariant::data))
    card.tone = tone_of(worst->verdict);
  if (blocks.indeterminate > 0)
    card.note = {Msg::card_indeterminate, {CountValue{blocks.indeterminate}}};
  if (blocks.last_before_ms)
    card.note =
        clauses(card.note, {Msg::card_last_before, {DurationValue{*blocks.last_before_ms}}});
  return card;
}

Section run_figures(const RunReport& report, const View& view) {
  Cards cards{outage_cards(report)};
  for (const ProbeLatency* latency : latencies_to_name(report))
    if (auto card = latency_card(report, *latency)) cards.cards.push_back(std::move(*card));
  cards.cards.push_back(loss_card(report));
  if (report.blocks)
    if (Cards::Card card = blocks_card(report);
        !view.one_screen || card.tone != Tone::good || report.rpo.acknowledged == 0)
      cards.cards.push_back(std::move(card));
  if (report.has_replica || report.rto.redundancy_ms)
    cards.cards.push_back(redundancy_card(report));
  if (report.alarm) cards.cards.push_back(alarm_card(*report.alarm));
  return {report.is_rehearsal() ? Msg::heading_production : Text(), {std::move(cards)}};
}

}  // namespace ernstfall
