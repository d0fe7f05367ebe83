// run: what the page of one run says: answers first, then the evidence, then what was not looked at.
#include <algorithm>

#include "harness/lang/messages.h"
#include "reports/analysis/recovery/steps.h"
#include "reports/document.h"
#include "reports/pages/acceptance_words.h"
#include "reports/pages/run_timeline.h"
#include "reports/pages/run_words.h"
#include "reports/pages/twin.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Text seconds_text(TimeNs at, int decimals = 1) {
  return {Msg::in_seconds, {NumberValue{to_seconds(at), decimals}}};
}
Text time_text(double ms) {
  return {Msg::name_only, {DurationValue{ms}}};
}
Text count_text(std::uint64_t count) {
  return {Msg::name_only, {CountValue{count}}};
}
Text allowed(const std::optional<double>& allowed_ms) {
  if (!allowed_ms) return Msg::no_limit;
  return {Msg::rr_allowed, {inner(allowed_text(allowed_ms))}};
}

// Bounds that lie on both sides of what is allowed say neither.
Tone within(const RtoResult& rto, const std::optional<double>& allowed_ms) {
  if (!allowed_ms) return Tone::none;
  if (!rto.lower_ms) return Tone::unclear;
  if (*rto.lower_ms > *allowed_ms) return Tone::bad;
  return rto.upper_ms && *rto.upper_ms <= *allowed_ms ? Tone::good : Tone::unclear;
}

// The worst of the checks that `wanted` means; none: nobody asked.
template <typename Wanted>
Tone tone_of_checks(const RunReport& report, const Wanted& wanted) {
  std::optional<Verdict> verdict;
  for (const CheckResult& check : report.checks)
    if (wanted(check.name)) verdict = merge(verdict.value_or(check.verdict), check.verdict);
  return verdict ? tone_of(*verdict) : Tone::none;
}

Cards::Card outage_card(const RunReport& report) {
  const RtoResult& rto = report.rto;
  Cards::Card card{Msg::rr_cut_off, outage_text(rto.outage())};
  card.limit = allowed(report.rto_allowed_ms);
  card.tone = within(rto, report.rto_allowed_ms);
  if (!rto.probe.empty())
    card.note = {
        Msg::card_by,
        {rto.probe, DurationValue{rto.probe_period_ms}, inner(how_recovered(rto.recovered_by))}};
  return card;
}

// What is typical: half of the answers came sooner.
Cards::Card latency_card(const RunReport& report, const std::vector<const ProbeLatency*>& named) {
  const ProbeLatency& latency = *named.front();
  LatencyWords words = latency_words(latency);
  Cards::Card card{Msg::rr_answers, std::move(words.value), std::move(words.figures)};
  card.limit = report.latency_allowed_ms
                   ? Text(Msg::lat_allowed, {DurationValue{*report.latency_allowed_ms}})
                   : Text(Msg::no_limit);
  card.tone = tone_of_checks(report, [](const std::string& name) { return name == kLatency.name; });
  card.note = {Msg::card_latency, {latency.probe}};
  for (const ProbeLatency* other : named)
    if (other != &latency)
      card.note = clauses(card.note, {Msg::labelled, {other->probe, inner(latency_text(*other))}});
  return card;
}

Cards::Card loss_card(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  Cards::Card card{Msg::rr_lost, Msg::unknown};
  if (rpo.acknowledged > 0) {
    card.value = count_text(rpo.lost);
    card.unit = {Msg::card_of, {CountValue{rpo.acknowledged}}};
  }
  card.limit = {Msg::rr_allowed, {CountValue{report.lost_allowed}}};
  card.tone = tone_of_checks(report, [](const std::string& name) { return name == kRpo.name; });
  card.note = report.evidence_level == "E5" ? Msg::card_read_back : Msg::card_not_read;
  if (rpo.lost > 0 && rpo.seconds)
    card.note = {Msg::card_oldest, {DurationValue{*rpo.seconds * 1000}}};
  if (rpo.indeterminate > 0)
    card.note = {Msg::card_indeterminate, {inner(card.note), CountValue{rpo.indeterminate}}};
  return card;
}

// Below the service: what DRBD lost, so that nobody accuses it of what the service never flushed.
Cards::Card blocks_card(const RunReport& report) {
  const BlockResult& blocks = *report.blocks;
  Cards::Card card{Msg::rr_blocks, Msg::unknown};
  if (blocks.acknowledged > 0) {
    card.value = count_text(blocks.lost);
    card.unit = {Msg::card_of, {CountValue{blocks.acknowledged}}};
  }
  card.limit = Msg::card_below;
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

Cards::Card redundancy_card(const RunReport& report) {
  Cards::Card card{Msg::rr_redundancy, redundancy_text(report)};
  if (const auto& restored = report.rto.redundancy_ms; restored && restored->upper > 0)
    card.value = outage_text({restored->lower, restored->upper, true});
  card.limit = allowed(report.redundancy_allowed_ms);
  card.note = Msg::card_all_synced;
  card.tone =
      tone_of_checks(report, [](const std::string& name) { return name == kConverged.name; });
  return card;
}

Cards::Card alarm_card(const AlarmResult& alarm) {
  Cards::Card card{Msg::rr_alarm, alarm_text(alarm)};
  if (alarm.after_ms) {
    card.value = outage_text({alarm.after_ms->lower, alarm.after_ms->upper, true});
    card.note = Msg::card_alarm;
  } else if (alarm.problem.empty()) {
    card.value = Msg::card_none;
    card.note = {Msg::card_no_alarm, {DurationValue{alarm.watched_ms}}};
  }
  return card;
}

Section numbers(const RunReport& report) {
  Cards cards{{outage_card(report)}};
  if (const auto named = latencies_to_name(report); !named.empty())
    cards.cards.push_back(latency_card(report, named));
  cards.cards.push_back(loss_card(report));
  if (report.blocks) cards.cards.push_back(blocks_card(report));
  cards.cards.push_back(redundancy_card(report));
  if (report.alarm) cards.cards.push_back(alarm_card(*report.alarm));
  return {{}, {}, {std::move(cards)}};
}

// Unattended and attended recovery: the gap between them is the gap between HA and backup-like.
Section side_by_side(const RunReport& report) {
  Section section{Msg::h_sides, {}, {}};
  if (!report.sibling) return section;
  const RunSummary& sibling = *report.sibling;
  const auto length = [](std::optional<double> lower, std::optional<double> upper) {
    return upper.value_or(lower.value_or(0));
  };
  const Bars::Bar own{attended_text(report.attended),
                      length(report.rto.lower_ms, report.rto.upper_ms),
                      outage_text(report.rto.outage()), recovered_text(report.rto.recovered_by)};
  const Bars::Bar other{attended_text(sibling.attended),
                        length(sibling.outage.lower_ms, sibling.outage.upper_ms),
                        outage_text(sibling.outage), recovered_text(sibling.recovered_by)};
  Bars bars{{}, {own, other}, report.rto_allowed_ms};
  if (report.attended) std::swap(bars.bars[0], bars.bars[1]);
  section.parts.emplace_back(std::move(bars));
  Text caption(Msg::sides_caption, {sibling.scenario, sibling.run_id});
  if (report.rto_allowed_ms)
    caption = sentences(caption, {Msg::sides_line, {inner(allowed_text(report.rto_allowed_ms))}});
  section.parts.emplace_back(Paragraph{caption, Weight::small});
  return section;
}

Section explanation(const RunReport& report) {
  Section section{Msg::h_why, {}, {Paragraph{report.why, Weight::lead}}};
  section.parts.emplace_back(
      Paragraph{acceptance_text(report.accepted, report.rto.outage(), report.rpo.lost)});
  if (!report.journal_problem.empty())
    section.parts.emplace_back(Paragraph{
        sentences({Msg::alarm_broken, {inner(report.journal_problem)}}, Msg::alarm_finish),
        Weight::alarm});
  if (!report.aborted.empty())
    section.parts.emplace_back(
        Paragraph{{Msg::alarm_early, {inner(recorded(report.aborted))}}, Weight::alarm});
  section.parts.emplace_back(
      Items{Msg::h_next, {report.next_steps.begin(), report.next_steps.end()}, true});
  if (!report.effect.empty())
    section.parts.emplace_back(Paragraph{{Msg::expected_by, {report.effect}}, Weight::small});
  return section;
}

Table phase_table(const RunReport& report) {
  Table table{Msg::h_time,
              {{Msg::col_until},
               {Msg::col_took, true},
               {Msg::col_at, true},
               {Msg::col_governed},
               {Msg::col_proven}},
              {}};
  for (const PhaseSpan& phase : report.phases)
    table.rows.push_back({order_text(phase), took_text(phase), seconds_text(phase.end),
                          phase.governed_by, phase.proof});
  return table;
}

Text not_observed(const RunReport& report) {
  Text gaps;
  for (const Boundary& boundary : report.recovery.boundaries)
    if (!boundary.at)
      gaps = clauses(gaps, {Msg::with_note, {inner(boundary.step->words), inner(boundary.gap)}});
  return gaps.empty() ? gaps : Text(Msg::not_observed_list, {inner(gaps)});
}

Table prediction_table(const RunReport& report) {
  Table table{Msg::h_settings,
              {{Msg::col_step}, {Msg::col_predicted}, {Msg::col_formula}, {Msg::col_settings}},
              {}};
  for (const Prediction& prediction : report.predictions) {
    Cell predicted = predicted_text(prediction);
    if (!prediction.finding.empty()) predicted.mark = Msg::finding;
    table.rows.push_back(
        {prediction.name, std::move(predicted), prediction.formula, inputs_text(prediction)});
  }
  return table;
}

Table clock_table(const RunReport& report) {
  Table table{
      Msg::h_clocks,
      {{Msg::col_node}, {Msg::col_against}, {Msg::col_asked, true}, {Msg::col_silent, true}},
      {}};
  table.folded = true;
  for (const NodeClockSummary& clock : report.clocks)
    table.rows.push_back(
        {clock.node, clock_text(clock), count_text(clock.round_trips), count_text(clock.silent)});
  return table;
}

Table event_table(const RunReport& report) {
  Table table{{Msg::all_events, {plain_number(report.marks.size())}},
              {{Msg::col_at, true}, {Msg::col_where}, {Msg::col_what}},
              {}};
  table.folded = true;
  for (const TimelineMark& mark : report.marks) {
    const Tone tone = mark.severity == Severity::bad    ? Tone::bad
                      : mark.severity == Severity::warn ? Tone::unclear
                                                        : Tone::none;
    table.rows.push_back({seconds_text(mark.at, 3), lane_text(mark.lane), {mark.text, tone}});
  }
  return table;
}

Section happened(const RunReport& report, std::string timeline) {
  Section section{Msg::h_happened, {}, {}};
  if (!timeline.empty())
    section.parts.emplace_back(Drawing{Drawing::Kind::timeline, std::move(timeline)});
  if (!report.phases.empty()) {
    section.parts.emplace_back(phase_table(report));
    section.parts.emplace_back(Paragraph{largest_text(report), Weight::small});
    section.parts.emplace_back(Paragraph{not_observed(report), Weight::small});
  }
  section.parts.emplace_back(prediction_table(report));
  section.parts.emplace_back(clock_table(report));
  section.parts.emplace_back(event_table(report));
  return section;
}

// Of a soak, which has many.
Section faults(const RunReport& report) {
  Table table;
  table.columns = {
      {Msg::col_at, true}, {Msg::col_fault}, {Msg::col_on}, {Msg::col_outcome}, {Msg::col_proven}};
  if (report.soak)
    for (const FaultResult& fault : report.faults)
      table.rows.push_back({fault.effect_at ? seconds_text(*fault.effect_at) : Text(), fault.fault,
                            fault.node, held_text(fault.outcome),
                            recorded(fault.problem.empty() ? fault.confirmed_by : fault.problem)});
  return {Msg::h_faults, {}, {std::move(table)}};
}

Section checks(const RunReport& report) {
  Conclusions all;
  for (const CheckResult& check : report.checks) {
    Table evidence;
    evidence.columns = {{{}, true}, {}, {}};
    for (const Evidence& item : check.evidence)
      evidence.rows.push_back({seconds_text(item.at, 3), item.source, item.text});
    all.conclusions.push_back({tone_of(check.verdict), check_text(check.verdict), check.name,
                               check.message, std::move(evidence)});
  }
  return {Msg::h_checks, {}, {std::move(all)}};
}

Section class_section(const RunReport& report) {
  Table table;
  table.columns = {{Msg::col_rule}, {Msg::col_holds}, {Msg::col_evidence}};
  table.is_main = true;
  for (const ClassReason& reason : report.class_reasons) {
    const Tone tone = !reason.known ? Tone::unclear : reason.holds ? Tone::good : Tone::bad;
    table.rows.push_back({reason.rule, {class_holds_text(reason), tone}, reason.evidence});
  }
  return {Msg::h_why_class, {}, {Paragraph{Msg::class_caveat}, std::move(table)}};
}

Cell answers_cell(const Latency& latency) {
  if (!latency.p50) return latency.problem;
  Cell cell(Text(Msg::lat_both, {DurationValue{latency.p50->ms}, DurationValue{latency.p99->ms}}));
  cell.notes = {{Msg::lat_answers, {CountValue{latency.answers}}}};
  return cell;
}

Table latency_table(const RunReport& report) {
  Table table{Msg::h_latency,
              {{Msg::col_probe}, {Msg::col_before}, {Msg::col_during}, {Msg::col_after}},
              {}};
  for (const ProbeLatency& latency : report.latencies)
    table.rows.push_back({latency.probe, answers_cell(latency.before), answers_cell(latency.during),
                          answers_cell(latency.after)});
  return table;
}

Section probes(const RunReport& report) {
  Table table;
  table.columns.push_back({Msg::col_probe});
  for (const Msg title : {Msg::col_every, Msg::col_good, Msg::col_bad, Msg::col_held_back,
                          Msg::col_missed, Msg::col_p50, Msg::col_p99, Msg::col_max})
    table.columns.push_back({title, true});
  for (const ProbeSummary& probe : report.probes)
    table.rows.push_back({probe.name, probe.period_ms > 0 ? time_text(probe.period_ms) : Text("-"),
                          count_text(probe.good), count_text(probe.bad),
                          count_text(probe.held_back), count_text(probe.missed),
                          time_text(probe.p50_ms), time_text(probe.p99_ms),
                          time_text(probe.max_ms)});
  return {
      Msg::h_probes,
      {},
      {std::move(table), latency_table(report), Paragraph{Msg::latency_caption, Weight::small}}};
}

Section limits(const RunReport& report) {
  return {Msg::h_not_measured,
          {},
          {Items{{}, {report.not_measured.begin(), report.not_measured.end()}},
           Paragraph{Msg::quoted_as_said, Weight::small}}};
}

Section about(const RunReport& report) {
  Facts facts{{{Msg::fact_run, report.run_id},
               {Msg::fact_cluster, report.cluster},
               {Msg::fact_scenario, report.scenario},
               {Msg::fact_seed, std::to_string(report.seed)},
               {Msg::fact_started, report.started_utc},
               {Msg::fact_length, time_text(report.duration_s * 1000)}}};
  if (!report.soak)
    for (const FaultResult& fault : report.faults) {
      facts.facts.emplace_back(
          Msg::col_fault, fault.intended.empty() ? Text(Msg::proof_fault, {fault.fault, fault.node})
                                                 : recorded(fault.intended));
      const Text problem = recorded(fault.problem);
      facts.facts.emplace_back(Msg::fact_effect, fault.outcome == FaultOutcome::skipped
                                                     ? Text(Msg::fact_skipped, {inner(problem)})
                                                 : fault.confirmed_at
                                                     ? recorded(fault.confirmed_by)
                                                     : Text(Msg::fact_no, {inner(problem)}));
    }
  for (const StartSkew& skew : report.start_skews)
    facts.facts.emplace_back(Msg::fact_start, skew_text(skew));
  facts.facts.emplace_back(Msg::fact_rates, rates_text(report));
  facts.facts.emplace_back(Msg::fact_power, power_text(report));
  for (const auto& [name, version] : report.versions) facts.facts.emplace_back(name, version);
  return {Msg::h_run, {}, {std::move(facts)}};
}

// `timeline`: see timeline_json(); empty: the page draws none.
Document run_page(const RunReport& report, std::string timeline) {
  Document page;
  page.title = report.title;
  page.about = {{{},
                 {Msg::rr_seed,
                  {report.cluster, UtcValue{report.started_utc}, std::to_string(report.seed)}}}};
  page.finding = {tone_of(report.verdict),
                  verdict_text(report.verdict),
                  class_text(report.cluster_class),
                  {Msg::rr_class, {class_word(report.cluster_class)}}};
  page.sections = {numbers(report),       side_by_side(report),
                   explanation(report),   happened(report, std::move(timeline)),
                   faults(report),        checks(report),
                   class_section(report), probes(report),
                   limits(report),        about(report)};
  if (report.twin)
    page.sections.insert(page.sections.begin(), twin_section(*report.twin, report.versions));
  page.footer = Msg::page_footer;
  return page;
}

}  // namespace

std::string render_markdown(const RunReport& report, Language language) {
  return write_markdown(run_page(report, {}), language);
}

std::string render_html(const RunReport& report, const History& history, Language language) {
  return write_html(run_page(report, timeline_json(report, history, language)), language);
}

}  // namespace ernstfall
