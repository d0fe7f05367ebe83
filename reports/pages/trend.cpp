// trend: what the page of a trend says: how it stands, what changed for good, which nights fell
// short, and each scenario's outages over time.
#include "reports/analysis/trend/trend.h"

#include "harness/lang/messages.h"
#include "reports/pages/acceptance_words.h"
#include "reports/pages/night_words.h"
#include "reports/pages/overview_chart.h"
#include "reports/pages/run_words.h"
#include "reports/pages/trend_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMostBars = 120;
constexpr std::size_t kMostNights = 40;
constexpr std::size_t kMostShifts = 3;  // of a scenario

Section standing(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::tr_col_now},    {Msg::ov_col_scenario}, {Msg::ni_col_since},
                   {Msg::ov_col_outage}, {Msg::ni_col_allowed},  {Msg::rr_latency},
                   {Msg::ov_col_lost},   {Msg::tr_col_trend},    {Msg::tr_col_age}};
  table.caption = Msg::tr_scenarios_caption;
  table.is_main = true;
  for (const TrendScenario& row : trend.scenarios) {
    const RunSummary& shown = row.proof ? *row.proof : row.runs.back();
    Cell lost(Text(Msg::name_only, {CountValue{shown.lost}}));
    if (shown.lost > 0) lost.tone = Tone::bad;
    table.rows.push_back(
        {proof_cell(row), row.scenario,
         row.since_utc.empty() ? Text() : Text(Msg::name_only, {UtcValue{row.since_utc}}),
         outage_text(shown.outage), allowed_text(shown.outage_allowed_ms),
         latency_text(shown.latency_before_ms, shown.latency_during_ms), std::move(lost),
         trend_cell(row), proof_age_cell(row)});
  }
  return {Msg::tr_scenarios, {}, {std::move(table)}};
}

Text or_not_set(const std::string& value) {
  return value.empty() ? Text(Msg::tr_not_set) : recorded(value);
}

void add_shift(const std::string& scenario, const TrendShift& shift, std::vector<Part>& parts) {
  parts.emplace_back(Paragraph{shift_text(scenario, shift), Weight::lead});
  if (shift.changes.empty()) {
    parts.emplace_back(Paragraph{Msg::tr_beside_none});
    return;
  }
  Table table{Msg::tr_beside,
              {{Msg::tr_col_since}, {Msg::ov_setting}, {Msg::ov_before}, {Msg::tr_col_now_is}},
              {}};
  for (const DatedChange& one : shift.changes)
    table.rows.push_back({Text(Msg::name_only, {UtcValue{one.started_utc}}), one.change.what,
                          or_not_set(one.change.before), or_not_set(one.change.now)});
  parts.emplace_back(std::move(table));
}

Section shifts(const TrendReport& trend) {
  Section section{Msg::tr_shifts, {}, {}};
  for (const TrendScenario& row : trend.scenarios)
    for (const auto* of : {&row.shifts, &row.latency_shifts})
      for (std::size_t i = 0; i < std::min(of->size(), kMostShifts); ++i)
        add_shift(row.scenario, (*of)[i], section.parts);
  return section;
}

Section nights_that_fell_short(const TrendReport& trend) {
  Section section{Msg::tr_nights, {}, {}};
  std::size_t whole = 0;
  Table table;
  table.columns = {{Msg::tr_col_night}, {Msg::ov_col_outcome}, {Msg::ni_col_why}};
  table.caption = Msg::tr_nights_caption;
  for (const NightReport& night : trend.nights) {
    if (!fell_short(night)) {
      ++whole;
      continue;
    }
    if (table.rows.size() == kMostNights) continue;
    Cell why(night.ended_utc.empty() ? Text(Msg::ni_not_ended) : night_ended_text(night));
    if (why.text.empty()) why.text = Msg::ni_nothing;
    for (const std::string& line : split(night.why, '\n'))
      if (!trim(line).empty()) why.notes.emplace_back(recorded(std::string(trim(line))));
    table.rows.push_back({Text(Msg::name_only, {UtcValue{night.started_utc}}),
                          Cell(night_outcome_text(night.outcome), tone_of(night.outcome)),
                          std::move(why)});
  }
  if (!trend.nights.empty())
    section.parts.emplace_back(
        Paragraph{{Msg::tr_nights_counted, {CountValue{whole}, CountValue{trend.nights.size()}}}});
  for (const TrendGap& gap : trend.gaps)
    section.parts.emplace_back(
        Paragraph{{Msg::tr_gap, {UtcValue{gap.after_utc}, CountValue{gap.nights}}}});
  section.parts.emplace_back(std::move(table));
  return section;
}

Section limits(const TrendReport& trend) {
  Table table;
  table.columns = {{Msg::ov_col_scenario},
                   {Msg::tr_col_varied},
                   {Msg::tr_col_held},
                   {Msg::tr_col_failed},
                   {Msg::ov_col_started}};
  table.caption = Msg::tr_thresholds_caption;
  for (const PastThreshold& one : trend.thresholds)
    table.rows.push_back({one.scenario, one.vary, one.held, one.failed,
                          Text(Msg::name_only, {UtcValue{one.started_utc}})});
  return {Msg::tr_thresholds, {}, {std::move(table)}};
}

// The newest first.
Table run_table(const TrendScenario& row) {
  Table table{Msg::ov_runs,
              {{Msg::ov_col_run},
               {Msg::ov_col_started},
               {Msg::ov_col_outcome},
               {Msg::ov_col_outage},
               {Msg::rr_latency},
               {Msg::ov_col_lost}},
              {}};
  table.folded = true;
  for (auto run = row.runs.rbegin(); run != row.runs.rend() && table.rows.size() < kMostBars; ++run)
    table.rows.push_back(
        {run->folder.empty() ? Cell(run->run_id)
                             : Cell(Link{run->run_id + "/report.html", run->run_id}),
         Text(Msg::name_only, {UtcValue{run->started_utc}}),
         verdict_cell(run->verdict, run->accepted, run->outage, run->lost),
         outage_text(run->outage), latency_text(run->latency_before_ms, run->latency_during_ms),
         Text(Msg::name_only, {CountValue{run->lost}})});
  return table;
}

// One below the other, so that days stand below days; the first one says how to read them.
Section charts(const TrendReport& trend, Language language) {
  Section section{Msg::tr_charts, {}, {}};
  for (const TrendScenario& row : trend.scenarios) {
    const auto bars = std::span(row.runs).last(std::min(row.runs.size(), kMostBars));
    if (bars.size() < 2) continue;
    std::vector<std::string> changed;
    for (const TrendShift& shift : row.shifts) changed.push_back(shift.since_utc);
    Picture picture = outage_chart(bars, language, changed);
    picture.title = row.scenario;
    picture.caption =
        section.parts.empty() ? sentences(Msg::ov_chart_legend, Msg::tr_chart_lines) : Text();
    section.parts.emplace_back(std::move(picture));
    section.parts.emplace_back(run_table(row));
  }
  return section;
}

Document trend_page(const TrendReport& trend, Language language) {
  Document page;
  page.title = {Msg::tr_title, {trend.cluster}};
  page.about = {{{}, {Msg::name_only, {UtcValue{trend.now_utc}}}}};
  page.finding = trend_finding(trend);
  page.sections = {standing(trend), shifts(trend), nights_that_fell_short(trend), limits(trend),
                   charts(trend, language)};
  page.footer = Msg::tr_footer;
  page.wide = true;
  return page;
}

}  // namespace

std::string render_trend_html(const TrendReport& trend, Language language) {
  return write_html(trend_page(trend, language), language);
}

std::string render_trend_markdown(const TrendReport& trend, Language language) {
  return write_markdown(trend_page(trend, language), language);
}

std::string render_trend_console(const TrendReport& trend, Language language, bool colour) {
  return write_console(trend_page(trend, language), colour, language);
}

}  // namespace ernstfall
