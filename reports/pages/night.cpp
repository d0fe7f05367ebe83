// night: what the page of a night says: what is new first, then what ran, then what did not.
#include "harness/lang/messages.h"
#include "reports/pages/acceptance_words.h"
#include "reports/pages/night_words.h"
#include "reports/pages/run_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

// Each command on a line of its own, so that it can be pasted.
Items how_to_accept(const NightReport& night) {
  std::vector<Text> names;
  Items commands;
  for (const NightRun& run : night.runs) {
    if (!run.can_be_accepted) continue;
    names.emplace_back(run.run.scenario);
    commands.items.emplace_back("ernstfall accept " + shell_quote_word(run.run.folder));
  }
  if (!names.empty()) commands.title = {Msg::ac_how, {names, "RUN"}};
  return commands;
}

Section news_section(const NightReport& night) {
  const std::vector<Text> news = night_news_texts(night);
  Section section{Msg::ni_new, {}, {Items{{}, {news.begin(), news.end()}}}};
  if (news.empty() && !night.runs.empty())
    section.parts.emplace_back(Paragraph{Msg::ni_nothing_new});
  section.parts.emplace_back(how_to_accept(night));
  return section;
}

Section ran_section(const NightReport& night) {
  Table table;
  table.columns = {{Msg::ov_col_outcome}, {Msg::ov_col_scenario},
                   {Msg::ni_col_since},   {Msg::ov_col_outage},
                   {Msg::ni_col_allowed}, {Msg::ni_col_before},
                   {Msg::rr_latency},     {Msg::ov_col_lost},
                   {Msg::ni_col_took},    {Msg::ni_col_run, false, true}};
  table.caption = Msg::ni_ran_caption;
  table.is_main = true;
  for (const NightRun& one : night.runs) {
    const RunSummary& run = one.run;
    Cell name(run.scenario);
    if (Text why = no_answer_text(run); !why.empty()) name.notes = {std::move(why)};
    table.rows.push_back(
        {verdict_cell(run.verdict, run.accepted, run.outage, run.lost), std::move(name),
         one.since_utc.empty() ? Text() : Text(Msg::name_only, {UtcValue{one.since_utc}}),
         outage_text(run.outage), allowed_text(run.outage_allowed_ms),
         one.outage_before ? outage_text(*one.outage_before) : Text(),
         latency_text(run.latency_before_ms, run.latency_during_ms),
         Text(Msg::name_only, {CountValue{run.lost}}),
         Text(Msg::name_only, {DurationValue{run.duration_s * 1000}}),
         Link{"../" + run.run_id + "/report.html", run.run_id}});
  }
  Section section{Msg::ni_ran, {}, {std::move(table)}};
  if (!night.runs.empty())
    section.parts.emplace_back(
        Paragraph{{}, Weight::small, Link{"overview.html", Msg::ni_all_details}});
  section.parts.emplace_back(
      Paragraph{{}, Weight::small, Link{"../trend-" + night.cluster + ".html", Msg::ni_trend}});
  return section;
}

Section not_run_section(const NightReport& night) {
  Table table;
  table.columns = {{Msg::ov_col_scenario}, {Msg::ni_col_why}};
  table.caption = Msg::ni_not_run_caption;
  for (const NightPassedOver& one : night.passed_over) {
    Cell why(not_run_text(one.reason));
    // Several lines of a node stay several notes.
    for (const std::string& line : split(one.detail, '\n'))
      if (!trim(line).empty()) why.notes.emplace_back(recorded(std::string(trim(line))));
    table.rows.push_back({one.scenario, std::move(why)});
  }
  Section section{Msg::ni_not_run, {}, {std::move(table)}};
  if (night.nights_for_all > 7)
    section.parts.emplace_back(Paragraph{Text(
        Msg::ni_too_many_nights, {CountValue{static_cast<std::uint64_t>(night.nights_for_all)}})});
  return section;
}

Document night_page(const NightReport& night) {
  Document page;
  page.title = night_name(night);
  page.about = {{{}, {Msg::name_only, {UtcValue{night.started_utc}}}}};
  page.finding = {tone_of(night.outcome), night_outcome_text(night.outcome), night_headline(night)};
  Section head;
  if (const Text ended = night_ended_text(night);
      !ended.empty() && !(ended == night_headline(night)))
    head.parts.emplace_back(Paragraph{ended});
  for (const NightRun& run : night.runs)
    if (Text accepted = standing_acceptance(run); !accepted.empty())
      head.parts.emplace_back(Paragraph{std::move(accepted)});
  for (const std::string& line : split(night.why, '\n'))
    if (!trim(line).empty()) head.parts.emplace_back(Paragraph{recorded(std::string(trim(line)))});
  page.sections = {std::move(head), news_section(night), ran_section(night),
                   not_run_section(night)};
  page.footer = Msg::ni_footer;
  page.wide = true;
  return page;
}

}  // namespace

std::string render_night_html(const NightReport& night, Language language) {
  return write_html(night_page(night), language);
}

std::string render_night_markdown(const NightReport& night, Language language) {
  return write_markdown(night_page(night), language);
}

std::string render_night_console(const NightReport& night, Language language, bool colour) {
  return write_console(night_page(night), colour, language);
}

}  // namespace ernstfall
