// year: plain tables, with the largest part first.
#include "reports/pages/year.h"

#include <algorithm>
#include <cmath>

#include "harness/analysis/assess/everyday.h"
#include "harness/foundation/core/units.h"
#include "reports/pages/run_words.h"
#include "reports/pages/series.h"

namespace ernstfall {
namespace year_page {
namespace {

constexpr std::size_t kPartsOnConsole = 6;

Cell frequency_cell(const Frequency& frequency, const View& view) {
  const double times = frequency.per_year;
  const Text number =
      FigureValue{times >= 10 ? fmt::format("{:.0f}", times) : fmt::format("{:.2g}", times)};
  if (frequency.source == Frequency::Source::journal)
    return with_note(number, {Msg::year_journal, {NumberValue{frequency.journal_days, 0}}});
  if (frequency.source == Frequency::Source::stated) return with_note(number, Msg::year_stated);
  return view.brief() ? number : with_note(number, Msg::year_assumed);
}

Cell each_cell(const YearPart& part) {
  if (!part.each) return {Msg::assess_not_available, Tone::unclear};
  if (part.needs == YearPart::Needs::repair) return Msg::year_needs_repair;
  if (part.needs == YearPart::Needs::person) return Msg::year_needs_person;
  // This is a mean of likely values, so it must not read like the bounds in the table of faults.
  const double ms = std::max(part.each->downloads_ms, part.each->uploads_ms);
  return ms > 0 ? Text(Msg::year_about, {DurationValue{ms}}) : Text("-");
}

Cell lost_cell(std::uint64_t lost) {
  return lost == 0 ? Cell(Text()) : Cell(CountValue{lost}, Tone::bad);
}

Cell links_cell(const Rows& runs, const View& view) {
  Cell cell{Text()};
  for (const Row& run : runs)
    cell.links.push_back(run_link(run->folder, run->has_page, run->scenario, view));
  return cell;
}

Cell resets_cell(const EverydayResult& result) {
  if (result.runs.empty()) return {Msg::day_not_tested, Tone::unclear};
  const bool is_judged = everyday_entry(result.kind).is_judged;
  const Msg well =
      result.kind == EverydayKind::primary_cuts ? Msg::day_recovers : Msg::day_undisturbed;
  Cell cell = result.harm.empty() ? Cell(well, Tone::good)
                                  : Cell(result.harm, is_judged ? Tone::bad : Tone::between);
  for (const auto& [node, times] : result.resets)
    cell.notes.push_back({Msg::day_resets, {node, CountValue{times}, CountValue{result.steps}}});
  if (!is_judged) cell.notes.emplace_back(Msg::day_not_judged);
  return cell;
}

}  // namespace
}  // namespace year_page

Text minutes_text(double ms) {
  const double minutes = ms / kMsPerMinute;
  return NumberValue{minutes, minutes > 0 && minutes < 10 ? 1 : 0};
}

Text year_text(const Year& year) {
  if (year.unmeasured() == year.parts.size()) return Msg::year_unknown;
  Text text(Msg::year_sum, {inner(minutes_text(year.sum().downloads_ms)),
                            inner(minutes_text(year.sum().uploads_ms))});
  if (year.unmeasured() > 0)
    text = sentences(text, {Msg::year_incomplete, {CountValue{year.unmeasured()}}});
  if (year.with_loss() > 0)
    text = sentences(text, {Msg::year_loses, {CountValue{year.with_loss()}}});
  return text;
}

Text year_method(const Year& year) {
  return {Msg::year_method,
          {FigureValue{format_duration(year.config.reaction)},
           FigureValue{format_duration(year.config.repair)}}};
}

Cell lost_in_year(const Year& year) {
  if (year.with_loss() == 0) return Msg::plan_none_lost;
  return {{Msg::year_lost_in, {CountValue{year.with_loss()}}}, Tone::bad};
}

Table year_table(const Year& year, const View& view) {
  using namespace year_page;
  Table table{{},
              {{Msg::series_event},
               {Msg::year_times, true},
               {Msg::year_each, true, Column::page_only},
               {Msg::year_downloads, true},
               {Msg::year_uploads, true},
               {Msg::year_lost, true},
               {Msg::assess_reports, false, Column::page_only}}};
  table.is_grid = table.shows_titles = true;
  table.caption = year_method(year);
  Downtime rest;
  for (const YearPart& part : year.parts) {
    const Downtime all = part.a_year();
    if (view.brief() && (!part.each || (table.rows.size() >= kPartsOnConsole && part.lost == 0))) {
      rest = {rest.downloads_ms + all.downloads_ms, rest.uploads_ms + all.uploads_ms};
      continue;
    }
    table.rows.push_back({part.title, frequency_cell(part.frequency, view), each_cell(part),
                          part.each ? minutes_text(all.downloads_ms) : Text(),
                          part.each ? minutes_text(all.uploads_ms) : Text(), lost_cell(part.lost),
                          links_cell(part.runs, view)});
  }
  if (rest.downloads_ms + rest.uploads_ms > 0)
    table.rows.push_back({Msg::year_rest, Text(), Text(), minutes_text(rest.downloads_ms),
                          minutes_text(rest.uploads_ms), Text(), Text()});
  // The console wraps only the last column.
  if (view.brief()) {
    std::rotate(table.columns.begin(), table.columns.begin() + 1, table.columns.end());
    for (std::vector<Cell>& row : table.rows) std::rotate(row.begin(), row.begin() + 1, row.end());
  }
  return table;
}

Table everyday_table(const std::vector<EverydayResult>& results, const View& view) {
  using namespace year_page;
  Table table{{},
              {{Msg::series_event},
               {Msg::day_server},
               {Msg::series_downloads},
               {Msg::series_uploads},
               {Msg::assess_reports, false, Column::page_only}}};
  table.caption = Msg::day_caption;
  table.is_main = true;
  for (const EverydayResult& result : results) {
    const auto failed = [&result](const OutageValue& outage) {
      return result.runs.empty() || (!outage.observed && outage.lower_ms) ? Text()
                                                                          : failed_for(outage);
    };
    table.rows.push_back({everyday_entry(result.kind).title, resets_cell(result),
                          failed(result.downloads), failed(result.uploads),
                          links_cell(result.runs, view)});
  }
  return table;
}

}  // namespace ernstfall
