// series: a table of the steps and, for a sweep, a plot in percent across and pixels up.
#include "reports/pages/series.h"

#include <algorithm>
#include <cmath>

#include "harness/foundation/lang/messages.h"
#include "reports/writers/markup.h"

namespace ernstfall {
namespace series_page {
namespace {

constexpr double kFloorPx = 232;
constexpr double kHeightPx = 190;
constexpr double kLeftPercent = 9;
constexpr double kWidthPercent = 87;

// 1, 2 or 5 times a power of ten, for about six lines.
double tick_step(double largest) {
  const double power = std::pow(10, std::floor(std::log10(largest / 6)));
  for (const double times : {1, 2, 5})
    if (power * times * 6 >= largest) return power * times;
  return power * 10;
}

class SweepPlot {
 public:
  SweepPlot(const RunReport& report, Language language) : report_(report), language_(language) {
    for (const Impact& step : report.impacts) {
      longest_ms_ = std::max(longest_ms_, step.length_ms.value_or(0));
      for (const OutageValue& outage : {step.uploads, step.downloads})
        worst_ms_ = std::max(worst_ms_, likely_ms(outage).value_or(0));
    }
  }

  Picture picture() const {
    std::string marks = axes();
    for (const SeriesFacts::Timeout& timeout : report_.series.timeouts)
      if (timeout.ms <= longest_ms_)
        marks += fmt::format(
            R"(<line class="timeout" x1="{0:.2f}%" x2="{0:.2f}%" y1="24" y2="{1}"><title>{2}</title></line>)",
            x(timeout.ms), kFloorPx, escape_html(timeout.name));
    for (const Impact& step : report_.impacts) marks += points(step);
    return {
        Msg::series_plot,
        fmt::format(R"(<div class="chart sweep"><svg role="img" aria-label="{}">{}</svg></div>)",
                    words(Msg::series_plot), marks),
        Msg::series_plot_caption};
  }

 private:
  double x(double ms) const { return kLeftPercent + kWidthPercent * ms / longest_ms_; }
  double y(double ms) const { return kFloorPx - kHeightPx * ms / worst_ms_; }
  std::string words(const Text& text) const { return escape_html(say(language_, text)); }
  std::string seconds(double ms) const {
    return words({Msg::in_seconds, {short_number(ms / 1000)}});
  }

  std::string axes() const {
    std::string marks;
    const double up_ms = tick_step(worst_ms_);
    for (int i = 0; i * up_ms <= worst_ms_; ++i)
      marks += fmt::format(
          R"(<line class="axis" x1="{0}%" x2="100%" y1="{1:.1f}" y2="{1:.1f}"/><text x="8" y="{1:.1f}" dy="4">{2}</text>)",
          kLeftPercent, y(i * up_ms), seconds(i * up_ms));
    const double across_ms = tick_step(longest_ms_);
    for (int i = 0; i * across_ms <= longest_ms_; ++i)
      marks += fmt::format(R"(<text x="{:.2f}%" y="{}" text-anchor="middle">{}</text>)",
                           x(i * across_ms), kFloorPx + 20, seconds(i * across_ms));
    return marks;
  }

  std::string points(const Impact& step) const {
    const double at = x(step.length_ms.value_or(0));
    std::string marks;
    if (const auto ms = likely_ms(step.downloads))
      marks += fmt::format(
          R"svg(<rect class="downloads" x="{:.2f}%" y="{:.1f}" width="10" height="10" transform="translate(-5 -5)"/>)svg",
          at, y(*ms));
    if (const auto ms = likely_ms(step.uploads))
      marks +=
          fmt::format(R"(<circle class="pass" cx="{:.2f}%" cy="{:.1f}" r="3.5"/>)", at, y(*ms));
    if (!step.reset.empty())
      marks += fmt::format(R"(<text class="reset{}" x="{:.2f}%" y="18">✕</text>)",
                           step.server_was_reset() ? " of-server" : "", at);
    return fmt::format("<g><title>{}</title>{}</g>",
                       words(clauses(step.title(), nodes_cell(step).text)), marks);
  }

  const RunReport& report_;
  const Language language_;
  double longest_ms_ = 1000;
  double worst_ms_ = 5000;
};

}  // namespace
}  // namespace series_page

Text failed_for(const OutageValue& outage) {
  if (!outage.lower_ms) return Msg::unknown;
  return outage.observed ? Text(outage) : Text("-");
}

Cell nodes_cell(const Impact& step) {
  Text text = step.reset.empty() ? Text() : Text(Msg::series_reset, {join(step.reset, ", ")});
  if (step.verdict() == Verdict::fail && !step.server_was_reset())
    text = clauses(text, step.harm());
  if (!step.taken_over_by.empty())
    text = clauses(text, {Msg::series_handover, {step.taken_over_by}});
  return {text, step.verdict() == Verdict::fail ? Tone::bad : Tone::none};
}

Section series_section(const RunReport& report, const View& view) {
  if (!report.is_series() || report.impacts.empty()) return {};
  const bool is_sweep = report.impacts.front().length_ms.has_value();
  std::vector<Impact> steps = report.impacts;
  std::ranges::stable_sort(steps, {}, &Impact::length_ms);
  Table table{{},
              {{is_sweep ? Msg::series_length : Msg::series_event, is_sweep},
               {Msg::series_downloads},
               {Msg::series_uploads},
               {Msg::series_nodes}}};
  table.is_grid = table.shows_titles = is_sweep;
  table.caption = Msg::series_caption;
  const auto failed = [&](const OutageValue& outage) {
    return view.brief() && !is_sweep && outage.lower_ms && !outage.observed ? Text()
                                                                            : failed_for(outage);
  };
  for (const Impact& step : steps)
    table.rows.push_back({step.length_ms ? Text(DurationValue{*step.length_ms}) : step.title(),
                          failed(step.downloads), failed(step.uploads), nodes_cell(step)});
  Section section{Msg::series_title};
  if (is_sweep) section.parts.emplace_back(series_page::SweepPlot(report, view.language).picture());
  section.parts.emplace_back(std::move(table));
  Table timeouts{Msg::series_timeouts, {{Msg::col_at, true}, {Msg::col_settings}}};
  if (is_sweep && !view.brief())
    for (const SeriesFacts::Timeout& timeout : report.series.timeouts)
      timeouts.rows.push_back({DurationValue{timeout.ms}, timeout.name});
  section.parts.emplace_back(std::move(timeouts));
  return section;
}

}  // namespace ernstfall
