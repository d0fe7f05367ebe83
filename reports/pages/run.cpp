// run: a run's page: answers first, then the evidence, then what was not looked at.
#include <algorithm>

#include "harness/foundation/lang/messages.h"
#include "reports/pages/rehearsal.h"
#include "reports/pages/run_sections.h"
#include "reports/pages/run_words.h"
#include "reports/pages/series.h"
#include "reports/pages/twin.h"
#include "reports/pages/user_load.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

// Unattended and attended recovery: the gap between them is the gap between HA and backup-like.
Section side_by_side(const RunReport& report, const View& view) {
  Section section{Msg::heading_sides};
  if (!report.sibling) return section;
  const RunSummary& sibling = *report.sibling;
  const auto bar = [](bool attended, const OutageValue& outage, RecoveredBy by) -> Bars::Bar {
    return {attended ? Msg::run_attended : Msg::run_unattended,
            outage.upper_ms.value_or(outage.lower_ms.value_or(0)), outage, words_for(by)};
  };
  const Bars::Bar own = bar(report.attended, report.rto.outage(), report.rto.recovered_by);
  const Bars::Bar other = bar(sibling.attended, sibling.outage, sibling.recovered_by);
  Bars bars{{}, {own, other}, report.rto_allowed_ms};
  if (report.attended) std::swap(bars.bars[0], bars.bars[1]);
  // Markdown has no charts.
  const bool is_drawn = view.format != Format::markdown;
  Cards figures;
  for (const Bars::Bar& one : bars.bars)
    figures.cards.push_back({.label = one.who, .value = one.value, .qualifier = one.note});
  section.parts.push_back(is_drawn ? Part(std::move(bars)) : Part(std::move(figures)));
  if (view.brief()) return section;
  Text caption(Msg::sides_caption, {sibling.scenario, sibling.run_id});
  if (report.rto_allowed_ms && is_drawn)
    caption = sentences(caption, {Msg::sides_line, {inner(allowed_text(report.rto_allowed_ms))}});
  section.parts.emplace_back(Paragraph{caption, Weight::small});
  return section;
}

void lead_with_trial(Document& page, const RunReport& report, const TrialResult& trial,
                     const View& view) {
  page.finding.meaning = report.why;
  page.finding.also = {};
  // Only the gate says GO AHEAD, because a trial does not see the rollout.
  if (report.verdict == RunVerdict::pass) {
    page.finding.word = Msg::gate_trial_works;
    add_caveats(page.finding, trial_caveats(trial));
  }
  if (report.verdict == RunVerdict::inconclusive) page.finding.word = Msg::cmp_unknown;
  if (report.verdict == RunVerdict::violated && trial.verdict == Verdict::fail)
    page.finding.word = Msg::gate_shut;
  // Production's figures matter here only if something happened to it.
  const bool is_only_news = report.verdict != RunVerdict::dirty &&
                            std::ranges::all_of(report.checks,
                                                [](const CheckResult& check) {
                                                  return check.verdict == Verdict::pass ||
                                                         check.name == kUpgradeTrial.name;
                                                }) &&
                            (trial.verdict != Verdict::pass || report.verdict == RunVerdict::pass);
  // After a failed first look, production was neither touched nor watched.
  const bool never_began = trial.steps.size() == 1 && trial.steps.front().name == "ahead";
  if (never_began || (view.one_screen && is_only_news)) page.sections.clear();
  page.sections.insert(page.sections.begin(), trial_section(trial));
}

// Only for a soak or a series, which have many.
Section faults(const RunReport& report) {
  Table table;
  table.columns = {
      {Msg::col_at, true}, {Msg::col_fault}, {Msg::col_on}, {Msg::col_outcome}, {Msg::col_proven}};
  if (report.has_many_faults())
    for (const FaultResult& fault : report.faults)
      table.rows.push_back({fault.effect_at ? seconds_text(*fault.effect_at) : Text(), fault.fault,
                            fault.node, words_for(fault.outcome),
                            fault.problem.empty() ? fault.confirmed_by : fault.problem});
  return {Msg::heading_faults, {std::move(table)}};
}

// Whether the figures and the explanation leave nothing to add about this check.
bool is_told(const RunReport& report, const CheckResult& check) {
  if (check.verdict == Verdict::pass || report.why.quotes(check.message)) return true;
  if (check.verdict != Verdict::fail) return false;
  if (check.name == kRpo.name) return report.rpo.lost == 0 && report.rpo.broken > 0;
  // Only the check itself says what should have saved the cluster.
  if (check.name == kSurvives.name) return !check.message.has(Msg::survives_despite);
  const bool has_failed_card = std::ranges::any_of(report.outages, [](const OutageResult& outage) {
    return outage.within_limit == Verdict::fail || outage.back_in_time == Verdict::fail;
  });
  // The figure is of one kind of request, and another kind may never have come back.
  const bool stays_down_unseen =
      report.longest_outage().upper_ms && check.message.has(Msg::av_gap_open);
  return has_failed_card &&
         (check.name == kRto.name || (check.name == kAvailability.name && !stays_down_unseen));
}

Section checks(const RunReport& report, const View& view) {
  Conclusions all;
  for (const CheckResult& check : report.checks) {
    if (view.one_screen && is_told(report, check)) continue;
    Table evidence{{}, {{{}, true}, {}, {}}};
    for (const Evidence& item : check.evidence)
      evidence.rows.push_back({seconds_text(item.at, 3), item.source, item.text});
    all.conclusions.push_back({tone_of(check.verdict), words_for(check.verdict), check.name,
                               check.message, std::move(evidence)});
  }
  return {view.one_screen ? Msg::heading_also_found : Msg::heading_checks, {std::move(all)}};
}

Section class_section(const RunReport& report) {
  if (report.is_rehearsal()) return {};
  Table table{{}, {{Msg::col_rule}, {Msg::col_holds}, {Msg::col_evidence}}};
  table.is_main = true;
  for (const ClassReason& reason : report.class_reasons) {
    const Cell holds(reason.verdict == Verdict::unknown ? Msg::unknown
                     : reason.verdict == Verdict::pass  ? Msg::yes
                                                        : Msg::no,
                     tone_of(reason.verdict));
    table.rows.push_back({reason.rule, holds, reason.evidence});
  }
  return {Msg::heading_why_class, {Paragraph{Msg::class_caveat}, std::move(table)}};
}

Cell answers_cell(const Latency& latency) {
  if (!latency.p50) return latency.problem;
  Cell cell(Text(Msg::lat_both, {DurationValue{latency.p50->ms}, DurationValue{latency.p99->ms}}));
  cell.notes = {{Msg::lat_answers, {CountValue{latency.answers}}}};
  return cell;
}

Table latency_table(const RunReport& report) {
  Table table{Msg::heading_latency,
              {{Msg::col_probe}, {Msg::col_before}, {Msg::col_during}, {Msg::col_after}}};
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
    table.rows.push_back(
        {probe.name, probe.period_ms > 0 ? DurationValue{probe.period_ms} : Text("-"),
         CountValue{probe.good}, CountValue{probe.bad}, CountValue{probe.held_back},
         CountValue{probe.missed}, DurationValue{probe.p50_ms}, DurationValue{probe.p99_ms},
         DurationValue{probe.max_ms}});
  return {Msg::heading_probes,
          {std::move(table), Paragraph{Msg::probes_caption, Weight::small}, latency_table(report),
           Paragraph{Msg::latency_caption, Weight::small}}};
}

Section limits(const RunReport& report) {
  return {Msg::heading_not_measured,
          {Items{{}, {report.not_measured.begin(), report.not_measured.end()}},
           Paragraph{Msg::quoted_as_said, Weight::small}}};
}

Section about(const RunReport& report, const View& view) {
  Facts facts{{{Msg::fact_run, report.run_id},
               {Msg::fact_cluster, report.cluster},
               {Msg::fact_scenario, report.scenario},
               {Msg::fact_seed, std::to_string(report.seed)},
               {Msg::fact_started, report.started_utc},
               {Msg::fact_length, DurationValue{report.duration_s * 1000}}}};
  if (!report.has_many_faults())
    for (const FaultResult& fault : report.faults) {
      // Most faults describe themselves only in English.
      const bool is_said = !fault.intended.empty() && (view.language != Language::german ||
                                                       fault.intended.id != Msg::name_only);
      facts.facts.emplace_back(
          Msg::col_fault,
          is_said ? fault.intended : Text(Msg::proof_fault, {fault.fault, fault.node}));
      const Text problem = fault.problem;
      facts.facts.emplace_back(Msg::fact_effect, fault.outcome == FaultOutcome::skipped
                                                     ? Text(Msg::fact_skipped, {inner(problem)})
                                                 : fault.confirmed_at
                                                     ? fault.confirmed_by
                                                     : Text(Msg::fact_no, {inner(problem)}));
    }
  for (const StartSkew& skew : report.start_skews)
    facts.facts.emplace_back(Msg::fact_start, skew_text(skew));
  facts.facts.emplace_back(Msg::fact_rates, rates_text(report));
  facts.facts.emplace_back(Msg::fact_power, power_text(report));
  for (const auto& [name, version] : report.versions) facts.facts.emplace_back(name, version);
  return {Msg::heading_run, {std::move(facts)}};
}

// The verdict is explained in place, so that the screen needs no manual.
void finish_screen(Document& page, const RunReport& report) {
  page.finding.also = {};
  page.finding.meaning = report.is_rehearsal() ? report.why : run_headline(report);
}

}  // namespace

Document page_of(const RunReport& report, const View& view) {
  Document page;
  page.title = scenario_title(report.title);
  page.about = {{{},
                 {Msg::run_seed,
                  {report.cluster, UtcValue{report.started_utc}, std::to_string(report.seed)}}}};
  if (view.one_screen)
    page.about = {{{}, {Msg::run_where_and_when, {report.cluster, UtcValue{report.started_utc}}}}};
  page.finding = {tone_of(report.verdict),
                  words_for(report.verdict),
                  run_headline(report),
                  {Msg::run_class, {class_word(report.cluster_class)}}};
  page.sections = {run_figures(report, view),     side_by_side(report, view),
                   run_explanation(report, view), series_section(report, view),
                   run_course(report, view),      checks(report, view)};
  if (!report.household.empty())
    page.sections.insert(page.sections.begin() + 1, household_section(report));
  if (!report.capacity.empty()) {
    // Without a fault there is no recovery to show.
    if (report.faults.empty() && report.verdict == RunVerdict::pass)
      page.sections = {run_course(report, view), checks(report, view)};
    page.sections.insert(page.sections.begin(), capacity_section(report, view));
  }
  if (report.household.size() + report.capacity.size() > 0 &&
      report.cluster_class == ClusterClass::unknown)
    page.finding.meaning = page.finding.also = {};
  if (report.trial) {
    lead_with_trial(page, report, *report.trial, view);
    if (view.brief()) return page;
  } else if (report.is_rehearsal()) {
    const int level =
        std::ranges::min(report.rehearsals, {}, &RehearsalResult::evidence_level).evidence_level;
    page.finding.meaning = report.why;
    page.finding.also = {Msg::reh_level, {std::to_string(level)}};
  }
  std::ranges::transform(report.rehearsals, std::inserter(page.sections, page.sections.begin()),
                         [&view](const auto& one) { return rehearsal_section(one, view); });
  if (view.one_screen) {
    finish_screen(page, report);
    return page;
  }
  if (view.brief()) {
    if (!report.is_rehearsal()) page.finding.also = {};
    if (report.is_rehearsal())
      page.sections.insert(page.sections.begin(), {{}, {Paragraph{report.why}}});
    page.sections.push_back(
        {{}, {Paragraph{report.is_rehearsal() ? Msg::reh_limits : Msg::class_caveat}}});
    return page;
  }
  for (const auto section : {faults, class_section, probes, limits})
    page.sections.push_back(section(report));
  page.sections.push_back(about(report, view));
  if (report.twin)
    page.sections.insert(page.sections.begin(), twin_section(*report.twin, report.versions));
  page.footer = Msg::page_footer;
  return page;
}

Status write_reports(const std::filesystem::path& run_folder, const RunReport& report,
                     const History& history, Language language,
                     const std::filesystem::path& status_page) {
  std::error_code ec;
  const std::filesystem::path real = std::filesystem::canonical(run_folder, ec);
  ERNSTFALL_CHECK(write_file_atomic(run_folder / "result.json", render_json(report) + "\n"));
  ERNSTFALL_CHECK(write_file_atomic(run_folder / "junit.xml", render_junit(report)));
  ERNSTFALL_CHECK(
      write_file_atomic(run_folder / "report.md", render(report, {Format::markdown, language})));
  return write_file_atomic(run_folder / "report.html",
                           render(report, {.format = Format::html,
                                           .language = language,
                                           .folder = real,
                                           .history = &history,
                                           .status_page = status_page}));
}

}  // namespace ernstfall
