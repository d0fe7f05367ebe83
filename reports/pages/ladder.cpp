// ladder: the page to decide from: what each step brings and costs, and where they end.
#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "reports/pages/ladder_words.h"
#include "reports/pages/ladder_year.h"
#include "reports/pages/run_words.h"
#include "reports/pages/twin.h"
#include "reports/pages/year.h"
#include "reports/render.h"

namespace ernstfall {
namespace ladder_page {
namespace {

Tone tone_of_change(Change change) {
  return change == Change::better ? Tone::good : change == Change::worse ? Tone::bad : Tone::none;
}

Text class_of(const std::optional<Assessment>& assessment) {
  if (!assessment) return {};
  const Text word = class_word(assessment->cluster_class);
  if (assessment->cluster_class != ClusterClass::unknown) return word;
  return with_note(word, {Msg::as_at_most, {class_word(assessment->at_most)}});
}

Text outage_of(const FaultFigures& figures) {
  return figures.outage;
}
Text loss_of(const FaultFigures& figures) {
  if (!figures.loss_window_ms) return Msg::as_not_available;
  if (figures.lost == 0) return Msg::la_none_lost;
  return with_note({Msg::la_last, {DurationValue{*figures.loss_window_ms}}},
                   CountValue{figures.lost});
}
Text one_copy_of(const FaultFigures& figures) {
  if (!figures.one_copy) return Msg::as_not_available;
  return figures.one_copy->upper_ms == 0 ? Text(OutageValue{0, 0}) : Text(*figures.one_copy);
}
Text upload_text(double ms) {
  return {Msg::la_ms, {NumberValue{ms, 0}}};
}

Text need_text(const NeedResult* result) {
  if (result == nullptr) return {};
  const Text outage = result->outcome == NeedOutcome::untested ? need_outcome_text(result->outcome)
                                                               : Text(result->worst);
  if (result->lost == 0) return outage;
  return clauses(outage, labelled(Msg::la_loss_window, CountValue{result->lost}));
}

class LadderPage {
 public:
  LadderPage(const Ladder& ladder, const View& view) : ladder_(ladder), view_(view) {}

  Document page() const {
    Document page;
    page.title = {Msg::la_title, {ladder_.cluster}};
    page.finding = finding();
    page.sections = {lead(), {Msg::la_steps, {overview(), ways_not_open()}}};
    if (view_.brief()) return page;
    for (const Rung& rung : ladder_.rungs)
      if (rung.is_recommended() || !rung.faults.empty()) page.sections.push_back(details(rung));
    if (ladder_.end) page.sections.push_back({Msg::la_compared, {every_fault(*ladder_.end)}});
    if (ladder_.start) page.sections.push_back(year(Msg::la_as_it_is, *ladder_.start));
    if (ladder_.end) page.sections.push_back(year(Msg::la_with_all, *ladder_.end));
    page.sections.push_back(
        {Msg::la_limits,
         {Items{{}, {Msg::la_limit_pairs, Msg::la_limit_site, Msg::la_limit_data}}}});
    if (ladder_.twin) page.sections.push_back(twin_section(*ladder_.twin, ladder_.twin_versions));
    if (is_measured()) page.footer = Msg::la_method;
    return page;
  }

 private:
  bool is_measured() const {
    return ladder_.start || std::ranges::any_of(ladder_.rungs, [](const Rung& rung) {
             return !rung.faults.empty();
           });
  }

  Finding finding() const {
    if (!is_measured()) return {Tone::unclear, Msg::la_unproven_word, Msg::la_unproven_all};
    const Assessment* newest = ladder_.newest();
    if (newest == nullptr) return {Tone::between, Msg::la_measured_word, Msg::la_only_some};
    const std::string word = class_word(newest->cluster_class);
    if (!ladder_.end) return {Tone::unclear, word, Msg::la_so_far};
    return {newest->cluster_class == ClusterClass::ha ? Tone::good : Tone::bad,
            word,
            {Msg::la_reached, {inner(class_of(ladder_.start))}}};
  }

  Section lead() const {
    Section section;
    if (!ladder_.not_asked.empty())
      section.parts.emplace_back(Paragraph{{Msg::la_not_asked, {ladder_.not_asked}}});
    if (ladder_.end) {
      section.parts.emplace_back(Paragraph{best_stop_text(ladder_), Weight::lead});
      if (ladder_.end->cluster_class != ClusterClass::ha)
        section.parts.emplace_back(Paragraph{sentences(ladder_.end->why), Weight::lead});
      if (const NeedResult* worst = worst_single_fault(*ladder_.end))
        section.parts.emplace_back(
            Paragraph{{Msg::la_worst, {inner(worst->need.title()), worst->worst}}, Weight::lead});
    }
    if (!view_.brief()) section.parts.emplace_back(year_picture(ladder_));
    return section;
  }

  Table overview() const {
    Table table{{}, {{Msg::la_step}, {Msg::la_result}}};
    table.is_grid = true;
    if (ladder_.start) {
      table.columns.insert(table.columns.begin() + 1,
                           {{Msg::la_class},
                            {Msg::year_downloads, true},
                            {Msg::year_uploads, true},
                            {Msg::la_loss_window, false, Column::page_only}});
      table.caption = Msg::la_class_about;
      table.shows_titles = true;
    }
    const auto best = best_stage(ladder_);
    const auto add = [&](const Text& step, const Rung* rung, Cell result) {
      if (best && best->rung == rung) result.text = clauses(Msg::la_best_mark, result.text);
      const std::optional<Assessment>& assessment =
          rung == nullptr ? ladder_.start : rung->assessment;
      std::vector<Cell>& row = table.rows.emplace_back(std::vector<Cell>{step});
      if (assessment)
        row.insert(
            row.end(),
            {class_of(assessment), minutes_text(assessment->year.sum().downloads_ms),
             minutes_text(assessment->year.sum().uploads_ms), lost_in_year(assessment->year)});
      row.resize(table.columns.size() - 1, Text());
      if (assessment && assessment->year.unmeasured() > 0)
        result.notes.push_back({Msg::year_incomplete, {CountValue{assessment->year.unmeasured()}}});
      row.push_back(std::move(result));
    };
    if (ladder_.start) add(Msg::la_as_it_is, nullptr, Text());
    for (const Rung& rung : ladder_.rungs) {
      const Text title = with_note(rung_title(ladder_, rung), rung.step.remedy.name);
      add(view_.brief() ? Text(rung.folder) : title, &rung, rung_result(ladder_, rung));
    }
    return table;
  }

  Items ways_not_open() const {
    Items items;
    for (const Rung& rung : ladder_.rungs)
      if (!rung.step.lacks.empty() && !rung.step.remedy.to_fit.english.empty())
        items.items.emplace_back(labelled(rung.step.remedy.name, rung.step.remedy.to_fit));
    return items;
  }

  Link link(const RunRef& run, const Text& label) const {
    return run_link(run.folder, run.has_page, label, view_);
  }

  std::vector<Cell> row(const FaultChange& fault) const {
    const auto cell = [&fault](Text (*text)(const FaultFigures&), Change change) {
      Cell made(text(fault.after), tone_of_change(change));
      if (fault.before) made.notes.push_back({Msg::la_before, {inner(text(*fault.before))}});
      return made;
    };
    Cell name(fault.after.title);
    if (fault.after.is_harmful)
      name = with_notes({fault.after.title, Tone::alarm}, {Msg::la_broken_run});
    else if (!fault.after.counts)
      name = with_notes({fault.after.title, Tone::unclear}, {Msg::la_uncounted_run});
    Cell runs(link(fault.after.run, Msg::la_after_link));
    if (fault.before)
      runs.links.insert(runs.links.begin(), link(fault.before->run, Msg::la_before_link));
    return {name, cell(outage_of, fault.outage), cell(loss_of, fault.loss),
            cell(one_copy_of, fault.one_copy), runs};
  }

  Section details(const Rung& rung) const {
    Table table{{},
                {{Msg::as_fault},
                 {Msg::as_cut_off},
                 {Msg::la_loss_window},
                 {Msg::la_one_copy},
                 {Msg::as_reports}}};
    table.is_main = true;
    for (const FaultChange& fault : rung.faults) table.rows.push_back(row(fault));
    Items notes;
    if (rung.upload_ms && rung.upload_before_ms)
      notes.items.emplace_back(
          labelled(Msg::la_upload,
                   with_note(upload_text(*rung.upload_ms),
                             {Msg::la_before, {inner(upload_text(*rung.upload_before_ms))}})),
          tone_of_change(rung.upload));
    const Remedy& remedy = rung.step.remedy;
    if (!remedy.change.english.empty())
      notes.items.emplace_back(labelled(Msg::la_change, remedy.change));
    notes.items.emplace_back(labelled(Msg::la_cost, remedy.cost));
    if (!remedy.unproven.english.empty())
      notes.items.emplace_back(labelled(Msg::la_not_provable, remedy.unproven), Tone::unclear);
    if (rung.is_recommended()) notes.items.emplace_back(Link{"files/README.md", Msg::la_files});
    return {rung_title(ladder_, rung),
            {std::move(table), changed_parts(ladder_, rung), std::move(notes)}};
  }

  Section year(Msg stage, const Assessment& assessment) const {
    return {labelled(Msg::year_title, stage),
            {Paragraph{year_text(assessment.year)}, year_table(assessment.year, view_),
             everyday_table(assessment.everyday, view_)}};
  }

  Table every_fault(const Assessment& end) const {
    Table table{{}, {{Msg::as_fault}, {Msg::la_as_it_is}, {Msg::la_with_all}}};
    const auto id = [](const NeedResult& result) { return result.need.id(); };
    const auto cell = [this](const NeedResult* result) {
      Cell made(need_text(result));
      if (result != nullptr && !result->runs.empty())
        made.links.push_back(link(result->runs.back(), Msg::as_reports));
      return made;
    };
    for (const NeedResult& result : end.needs) {
      const NeedResult* before =
          ladder_.start ? find_by(ladder_.start->needs, id, id(result)) : nullptr;
      table.rows.push_back({result.need.title(), cell(before), cell(&result)});
      if (before != nullptr && !result.need.is_pair())
        table.rows.back().back().tone = tone_of_change(change_of(before->worst, result.worst));
    }
    return table;
  }

  const Ladder& ladder_;
  const View& view_;
};

}  // namespace
}  // namespace ladder_page

Document page_of(const Ladder& ladder, const View& view) {
  return ladder_page::LadderPage(ladder, view).page();
}

}  // namespace ernstfall
