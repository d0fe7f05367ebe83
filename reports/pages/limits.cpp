// limits: the page of `limits`: the tightest first, then the alerts, then what is not known.
#include "reports/pages/limits.h"

#include <cmath>

#include "harness/analysis/limits/exporter.h"
#include "harness/analysis/limits/searches.h"
#include "harness/analysis/verdict/household.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "reports/pages/user_load.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

constexpr std::size_t kLimitsOnConsole = 5;
constexpr std::size_t kLimitBars = 8;

Text days_or_less(double seconds) {
  const double minutes = std::round(seconds / 60);
  if (minutes < 120) return {Msg::lim_minutes, {NumberValue{minutes, 0}}};
  if (minutes < 47.5 * 60) return {Msg::lim_hours, {NumberValue{minutes / 60, 0}}};
  return {Msg::lim_days, {NumberValue{minutes / 1440, 0}}};
}

Text amount_text(const Limit& row, double value) {
  const auto whole = static_cast<std::uint64_t>(std::max(0.0, value));
  switch (type_of(row.resource).unit) {
    case LimitUnit::bytes:
      return FigureValue{format_bytes(whole)};
    case LimitUnit::inodes:
      return CountValue{whole};
    case LimitUnit::percent:
      return FigureValue{fmt::format("{:.0f} %", value)};
    case LimitUnit::processes:
      return {Msg::lim_load, {NumberValue{value, 1}}};
    case LimitUnit::bits_per_s:
      return FigureValue{fmt::format("{:g} Mbit/s", value / 1e6)};
    case LimitUnit::ms:
      break;
  }
  return {Msg::lim_per_write, {DurationValue{value}}};
}

Text level_words(const Limit& row, const std::optional<double>& value) {
  if (!value) return Msg::unknown;
  const Text amount = amount_text(row, *value);
  return type_of(row.resource).unit_name.starts_with("free") ? Text(Msg::lim_free, {inner(amount)})
                                                             : amount;
}

Text works_with_text(const Limit& row) {
  const bool names_limit = row.limit.value_or(0) > 0;
  Text today;
  if (row.today)
    today = {Msg::lim_you_have,
             {inner(names_limit ? amount_text(row, *row.today) : level_words(row, row.today))}};
  if (!names_limit) return today;
  return clauses({row.worse_sign() > 0 ? Msg::works_up_to : Msg::works_down_to,
                  {inner(level_words(row, row.limit))}},
                 today);
}

Text days_left_text(const Limit& row) {
  if (!row.worse_per_day || !row.limit) return {};
  const auto days = row.days_left();
  if (!days) return Msg::lim_not_growing;
  return *days > 365 ? Text(Msg::lim_over_a_year)
                     : Text(Msg::lim_time_left, {inner(days_or_less(*days * 86400))});
}

Text warning_text(const FirstWarning& warning) {
  if (warning.alert.empty()) return Msg::lim_never;
  const Text when(warning.before_s > 0 ? Msg::lim_warns_before : Msg::lim_too_late,
                  {inner(days_or_less(std::abs(warning.before_s)))});
  return warning.delivery == Delivery::nobody ? Text(Msg::lim_reaches_nobody, {inner(when)}) : when;
}

Text peak_text(const Limit& row) {
  if (!row.peak) return {};
  return {
      Msg::lim_peak,
      {inner(level_words(row, row.peak)), inner(days_or_less(std::max(60.0, row.peak_period_s)))}};
}

Text limit_name(const Limit& row) {
  return labelled(row.node, row.name());
}

template <typename Is>
CountValue limits_that(const LimitsReport& report, Is is) {
  return {static_cast<std::uint64_t>(std::ranges::count_if(report.limits, is))};
}

Finding limits_finding(const LimitsReport& report) {
  const CountValue known =
      limits_that(report, [](const Limit& row) { return row.state() != Headroom::unknown; });
  if (known.count == 0) return {Tone::unclear, Msg::lim_word_unknown, Msg::lim_none_known};
  const Limit& first = report.limits.front();
  const Text meaning(
      Msg::lim_tightest,
      {inner(first.name()), first.node,
       inner(with_note({Msg::lim_share_used, {inner(used_text(first))}}, days_left_text(first))),
       known, CountValue{report.limits.size()}});
  const Risks risks = sort_risks({risks_of_limits(report.limits, report.read_utc)},
                                 report.accepted_risks, report.read_utc)
                          .standing;
  const Risk* const alerts = find_by(risks, &Risk::weight, RiskWeight::no_alert);
  if (first.is_short())
    return {Tone::bad,
            first.state() == Headroom::tight ? Msg::lim_word_tight : Msg::lim_word_exceeded,
            sentences(meaning, alerts != nullptr ? alerts->what : Text())};
  if (alerts != nullptr)
    return {Tone::between, Msg::lim_word_no_alert, sentences(alerts->what, meaning)};
  if (!report.unread.empty()) return {Tone::unclear, Msg::lim_word_unknown, meaning};
  return {Tone::good, Msg::lim_word_room, meaning};
}

Text origin_text(const Limit& row) {
  return named(kLimitOrigins, row.origin).words;
}

Cell state_cell(const Limit& row) {
  return {named(kHeadrooms, row.state()).words, row.is_short()                    ? Tone::bad
                                                : row.state() == Headroom::enough ? Tone::good
                                                                                  : Tone::unclear};
}

std::vector<Text> notes_of_limit(const Limit& row) {
  std::vector<Text> notes;
  notes.reserve(row.kinds.size() + row.notes.size());
  for (const KindLimit& one : row.kinds)
    notes.push_back(labelled(files_text(one.kind, one.file_bytes),
                             {row.worse_sign() > 0 ? Msg::works_up_to : Msg::works_down_to,
                              {inner(level_words(row, one.limit))}}));
  notes.insert(notes.end(), row.notes.begin(), row.notes.end());
  return notes;
}

Section past_capacity_section(const LimitsReport& report) {
  Items ramps;
  for (const PastCapacity& past : report.capacity) {
    const Text twin = past.carries_over() ? Msg::lim_on_twin : Msg::lim_only_twin;
    Cell& cell = ramps.items.emplace_back(
        with_note(capacity_text(past.ramp), past.is_from_twin ? twin : Text()));
    cell.links.push_back({past.run_id + "/report.html", past.run_id});
  }
  return {Msg::cap_title, {std::move(ramps)}};
}

Section limits_in_brief(const LimitsReport& report, bool all) {
  Conclusions list;
  for (const Limit& row : report.limits) {
    if (!all && !row.is_short() && !row.broke_early && row.resource != Resource::data_volume &&
        (!row.limit || list.conclusions.size() >= kLimitsOnConsole))
      continue;
    Conclusion one{state_cell(row).tone, row.used_share() ? used_text(row) : Msg::unknown,
                   limit_name(row), clauses(works_with_text(row), days_left_text(row))};
    if (row.limit)
      one.lines.emplace_back(Text(Msg::lim_then, {inner(origin_text(row)), inner(row.effect)}));
    if (row.alerts)
      one.lines.emplace_back(
          Text(Msg::lim_alert_line,
               {inner(with_note(warning_text(row.alerts->slow), row.alerts->slow.alert)),
                inner(warning_text(row.alerts->fast))}));
    for (const Text& note : notes_of_limit(row)) one.lines.emplace_back(note);
    list.conclusions.push_back(std::move(one));
  }
  const CountValue hidden{report.limits.size() - list.conclusions.size()};
  return {
      Msg::lim_headroom_used,
      {std::move(list), Paragraph{hidden.count > 0 ? Text(Msg::lim_more_rows, {hidden}) : Text()}}};
}

Section limit_bars(const LimitsReport& report) {
  Bars bars{{}, {}, 1, true};
  for (const Limit& row : report.limits)
    if (const auto used = row.used_share();
        used &&
        (row.is_short() || row.resource == Resource::data_volume || bars.bars.size() < kLimitBars))
      bars.bars.push_back({limit_name(row), *used, used_text(row),
                           clauses(works_with_text(row), days_left_text(row))});
  return {Msg::lim_headroom_used, {std::move(bars)}};
}

Cell warning_cell(const FirstWarning& warning) {
  return with_notes({warning_text(warning), warning.is_in_time() ? Tone::good : Tone::bad},
                    {warning.alert});
}

// The way that spares the users comes first.
std::vector<Text> how_to_measure(const LimitsReport& report, const Limit& row) {
  if (row.command.empty()) return {};
  const bool suits_twin = carries_over_from_twin(row.resource) && !report.twin_command.empty();
  return {suits_twin ? labelled(Msg::lim_measure_this_on_twin, report.twin_command) : Text(),
          labelled(Msg::lim_measure_this, row.command)};
}

Section limits_table(const LimitsReport& report) {
  Table table{{},
              {{Msg::lim_col_state, false, Column::verdict},
               {Msg::lim_col_resource},
               {Msg::lim_col_today},
               {Msg::lim_col_limit},
               {Msg::lim_col_headroom},
               {Msg::lim_col_effect}}};
  table.is_main = true;
  for (const Limit& row : report.limits) {
    const auto left = row.headroom();
    table.rows.push_back(
        {state_cell(row), limit_name(row),
         with_notes(level_words(row, row.today), {peak_text(row)}),
         with_notes(level_words(row, row.limit), {row.limit ? origin_text(row) : Text()}),
         with_notes(left ? amount_text(row, std::max(0.0, *left)) : Text(), {days_left_text(row)}),
         with_notes(with_notes(row.effect, notes_of_limit(row)), how_to_measure(report, row))});
  }
  return {Msg::lim_every_resource, {std::move(table)}};
}

Text alerts_summary(const LimitsReport& report) {
  const CountValue judged =
      limits_that(report, [](const Limit& row) { return row.alerts.has_value(); });
  const Text late = late_alerts_text(report.limits);
  const CountValue unknown = limits_that(report, [](const Limit& row) {
    return !row.alerts && row.limit && !row.is_bound && !metrics_of(row.resource).empty();
  });
  Text summary = late;
  if (late.empty() && judged.count > 0)
    summary = {unknown.count == 0 ? Msg::lim_all_in_time : Msg::lim_some_in_time, {judged}};
  if (unknown.count > 0 && (judged.count > 0 || !report.rules.empty()))
    summary = sentences(summary, {Msg::lim_some_unknown, {unknown}});
  if (report.rules.empty() || (late.empty() && unknown.count == 0)) return summary;
  return sentences(summary,
                   {Msg::lim_rules_written,
                    {report.rules_file(), report.rules_test_file(), report.grafana_rules_file()}});
}

Section alerts_section(const LimitsReport& report, const View& view) {
  Table table{{}, {{Msg::lim_col_resource}, {Msg::lim_col_slow}, {Msg::lim_col_fast}}};
  for (const Limit& row : report.limits)
    if (row.alerts)
      table.rows.push_back(
          {limit_name(row), warning_cell(row.alerts->slow), warning_cell(row.alerts->fast)});
  Section section{Msg::lim_alerts, {Paragraph{alerts_summary(report)}}};
  for (const Text& note : report.alert_notes) section.parts.emplace_back(Paragraph{note});
  if (!view.brief()) section.parts.emplace_back(std::move(table));
  return section;
}

Section limits_to_measure(const LimitsReport& report, const View& view) {
  Section section{view.brief() ? Text() : Msg::lim_to_measure};
  const auto add = [&section](const Text& title, const Argv& commands) {
    Items list{title, {}};
    for (const std::string& command : commands)
      if (!command.empty()) list.items.emplace_back(command).is_command = true;
    section.parts.emplace_back(std::move(list));
  };
  add(Msg::lim_measure_twin, {report.twin_command});
  add(Msg::lim_measure_in_place, {report.in_place_command});
  if (view.brief() && view.all) add(Msg::lim_measure_one, pluck(report.limits, &Limit::command));
  if ((!view.brief() || view.all) &&
      std::ranges::any_of(report.limits, [](const Limit& row) { return !row.command.empty(); }))
    section.parts.emplace_back(Paragraph{Msg::lim_names, Weight::small});
  return section;
}

Section what_is_missing(const LimitsReport& report) {
  Items gaps{{}, {report.unread.begin(), report.unread.end()}};
  std::vector<Resource> seen;
  std::vector<Text> without_limit;
  for (const Limit& row : report.limits) {
    if (row.limit || contains(seen, row.resource)) continue;
    seen.push_back(row.resource);
    without_limit.push_back(row.name());
  }
  if (!seen.empty())
    gaps.items.emplace_back(Text(Msg::lim_without_limit, {std::move(without_limit)}));
  gaps.items.insert(gaps.items.end(), report.missing.begin(), report.missing.end());
  return {Msg::lim_missing, {std::move(gaps)}};
}

}  // namespace

Text used_text(const Limit& row) {
  const auto used = row.used_share();
  return used ? FigureValue{fmt::format("{}{:.0f} %", row.is_bound ? "≤ " : "",
                                        std::floor(*used * 100))}
              : Text();
}

Table headroom_table(const std::vector<Limit>& limits) {
  Table table{{},
              {{Msg::lim_col_resource},
               {Msg::lim_col_state, false, Column::verdict},
               {Msg::lim_col_today},
               {Msg::lim_col_limit},
               {Msg::status_col_used},
               {Msg::status_col_alert}}};
  table.is_main = true;
  for (const Limit& row : limits) {
    if (!row.limit || (table.rows.size() >= kLimitBars && !row.is_short())) continue;
    const bool is_late = row.has_late_alert();
    table.rows.push_back(
        {limit_name(row), state_cell(row), level_words(row, row.today), level_words(row, row.limit),
         with_notes(used_text(row), {days_left_text(row)}),
         row.alerts ? Cell(is_late ? Msg::status_alert_late : Msg::status_alert_in_time,
                           is_late ? Tone::bad : Tone::good)
                    : Cell(Text(Msg::unknown))});
  }
  return table;
}

Document page_of(const LimitsReport& report, const View& view) {
  Document page;
  page.title = {Msg::lim_title, {report.cluster}};
  page.about = {{{}, UtcValue{report.read_utc}}};
  page.finding = limits_finding(report);
  page.sections = {view.brief() ? limits_in_brief(report, view.all) : limit_bars(report),
                   what_is_missing(report)};
  page.sections.push_back(past_capacity_section(report));
  page.sections.push_back(alerts_section(report, view));
  if (!view.brief()) page.sections.push_back(limits_table(report));
  page.sections.push_back(limits_to_measure(report, view));
  page.footer = Msg::lim_footer;
  page.wide = true;
  return page;
}

}  // namespace ernstfall
