// night: a night's page: what is new first, then what ran, then what did not.
#include <map>

#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/night_message.h"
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
    commands.items.emplace_back("ernstfall accept " + shell_quote_word(run.run.folder)).is_command =
        true;
  }
  if (!names.empty()) commands.title = {Msg::accept_how, {names, "RUN"}};
  return commands;
}

Section news_section(const NightReport& night, const View& view) {
  const std::vector<Text> news =
      night_news_texts(night, view.brief() ? NewsFor::console : NewsFor::page);
  Section section{Msg::ni_new, {Items{{}, {news.begin(), news.end()}}}};
  if (news.empty() && !night.runs.empty())
    section.parts.emplace_back(Paragraph{Msg::ni_nothing_new});
  section.parts.emplace_back(how_to_accept(night));
  return section;
}

Section ran_section(const NightReport& night) {
  Table table;
  table.columns = {{Msg::col_outcome, false, Column::verdict},
                   {Msg::fact_scenario},
                   {Msg::ni_col_since},
                   {Msg::run_cut_off},
                   {Msg::ni_col_allowed},
                   {Msg::ni_col_before},
                   {Msg::run_latency},
                   {Msg::run_lost},
                   {Msg::col_took},
                   {Msg::fact_run, false, Column::page_only}};
  table.caption = Msg::ni_ran_caption;
  table.is_main = true;
  for (const NightRun& one : night.runs) {
    const RunSummary& run = one.run;
    table.rows.push_back({verdict_cell(run), with_notes(run.scenario, {no_answer_text(run)}),
                          time_text(one.since_utc), outage_cell(run),
                          run.rehearsal ? Text() : allowed_text(run.outage_allowed_ms),
                          one.outage_before ? *one.outage_before : Text(),
                          run.rehearsal ? Text() : latency_text(run), lost_count_text(run),
                          DurationValue{run.duration_s * 1000},
                          Link{"../" + run.run_id + "/report.html", run.run_id}});
  }
  return {Msg::ni_ran, {std::move(table)}};
}

// Most scenarios share one reason, which the console says once.
Items not_run_by_reason(const NightReport& night) {
  std::map<std::pair<NotRun, std::string>, std::vector<std::string>> groups;
  for (const NightPassedOver& one : night.passed_over)
    groups[{one.reason, one.detail}].push_back(one.scenario);
  Items list;
  for (const auto& [why, scenarios] : groups)
    list.items.push_back(with_notes(with_note(words_for(why.first), join(scenarios, ", ")),
                                    recorded_lines(why.second)));
  return list;
}

Table not_run_table(const NightReport& night) {
  Table table{{}, {{Msg::fact_scenario}, {Msg::suite_col_why}}};
  table.caption = Msg::ni_not_run_caption;
  for (const NightPassedOver& one : night.passed_over)
    table.rows.push_back(
        {one.scenario, with_notes(words_for(one.reason), recorded_lines(one.detail))});
  return table;
}

Section not_run_section(const NightReport& night, const View& view) {
  Section section{Msg::ni_not_run,
                  {view.brief() ? Part(not_run_by_reason(night)) : Part(not_run_table(night))}};
  if (night.nights_for_all > 7)
    section.parts.emplace_back(Paragraph{Text(
        Msg::ni_too_many_nights, {CountValue{static_cast<std::uint64_t>(night.nights_for_all)}})});
  return section;
}

}  // namespace

Document page_of(const NightReport& night, const View& view) {
  Document page;
  page.title = night_name(night);
  page.about = {{{}, UtcValue{night.started_utc}}};
  page.finding = night_finding(night);
  Section head;
  if (!night.are_users_harmed()) head.parts.emplace_back(Paragraph{night_users_sentence(night)});
  head.parts.emplace_back(Paragraph{night_users_evidence(night)});
  if (night.are_users_harmed())
    head.parts.emplace_back(Paragraph{night_to_do(night), Weight::lead});
  head.parts.emplace_back(Paragraph{night_rehearsal_text(night)});
  if (const Text ended = night_ended_text(night);
      !ended.empty() && !(ended == night_headline(night)))
    head.parts.emplace_back(Paragraph{ended});
  for (const NightRun& run : night.runs)
    head.parts.emplace_back(Paragraph{standing_acceptance(run)});
  if (!night.users || !(night.why == night.users->why))
    for (const Text& line : recorded_lines(night.why)) head.parts.emplace_back(Paragraph{line});
  for (const Text& line : night_check_texts(night, view.brief()))
    head.parts.emplace_back(Paragraph{line});
  page.sections = {std::move(head), news_section(night, view), ran_section(night),
                   not_run_section(night, view)};
  page.footer = Msg::ni_footer;
  page.wide = true;
  return page;
}

}  // namespace ernstfall
