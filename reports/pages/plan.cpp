// plan: the page to decide from: what each step brings and costs, and where they end.
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/plan_words.h"
#include "reports/pages/plan_year.h"
#include "reports/pages/run_words.h"
#include "reports/pages/twin.h"
#include "reports/pages/year.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

Tone tone_of_change(Change change) {
  return change == Change::better ? Tone::good : change == Change::worse ? Tone::bad : Tone::none;
}

Text class_of(const std::optional<Assessment>& assessment) {
  if (!assessment) return {};
  const Text word = class_word(assessment->cluster_class);
  if (assessment->cluster_class != ClusterClass::unknown) return word;
  return with_note(word, {Msg::assess_at_most, {class_word(assessment->at_most)}});
}

Text outage_of(const FaultFigures& figures) {
  return figures.outage;
}
// Empty if neither run had any.
Text later_outages_of(const FaultChange& fault) {
  const OutageValue& now = fault.after.later_outages;
  if (!now.observed && !(fault.before && fault.before->later_outages.observed)) return {};
  const Text text = labelled(Msg::run_later_outages, now);
  if (!fault.before) return text;
  return with_note(text, {Msg::plan_before, {fault.before->later_outages}});
}
Text loss_of(const FaultFigures& figures) {
  if (!figures.loss_window_ms) return Msg::assess_not_available;
  if (figures.lost == 0) return Msg::plan_none_lost;
  return with_note({Msg::plan_last, {DurationValue{*figures.loss_window_ms}}},
                   CountValue{figures.lost});
}
Text one_copy_of(const FaultFigures& figures) {
  if (!figures.one_copy) return Msg::assess_not_available;
  return figures.one_copy->upper_ms == 0 ? Text(OutageValue{0, 0}) : Text(*figures.one_copy);
}
Text upload_text(double ms) {
  return {Msg::plan_ms, {NumberValue{ms, 0}}};
}

Text need_text(const NeedResult* result) {
  if (result == nullptr) return {};
  const Text outage =
      result->outcome == NeedOutcome::untested ? words_for(result->outcome) : Text(result->worst);
  if (result->lost == 0) return outage;
  return clauses(outage, labelled(Msg::plan_loss_window, CountValue{result->lost}));
}

class PlanPage {
 public:
  PlanPage(const PlanReport& report, const View& view) : report_(report), view_(view) {}

  Document page() const {
    Document page;
    page.title = {Msg::plan_title, {report_.cluster}};
    page.finding = finding();
    page.sections = {lead(), {Msg::plan_steps, {overview(), ways_not_open(), refusals()}}};
    if (view_.brief()) return page;
    for (const PlanStep& planned : report_.steps)
      if (planned.is_recommended() || !planned.faults.empty())
        page.sections.push_back(details(planned));
    if (report_.end) page.sections.push_back({Msg::plan_compared, {every_fault(*report_.end)}});
    if (report_.start) page.sections.push_back(year(Msg::plan_as_it_is, *report_.start));
    if (report_.end) page.sections.push_back(year(Msg::plan_with_all, *report_.end));
    page.sections.push_back(
        {Msg::plan_limits,
         {Items{{}, {Msg::plan_limit_pairs, Msg::plan_limit_site, Msg::plan_limit_data}}}});
    if (report_.twin) page.sections.push_back(twin_section(*report_.twin, report_.twin_versions));
    if (is_measured()) page.footer = Msg::plan_method;
    return page;
  }

 private:
  bool is_measured() const {
    return report_.start || std::ranges::any_of(report_.steps, [](const PlanStep& planned) {
             return !planned.faults.empty();
           });
  }

  Finding finding() const {
    if (!is_measured()) return {Tone::unclear, Msg::plan_unproven_word, Msg::plan_unproven_all};
    const Assessment* newest = report_.newest();
    if (newest == nullptr) return {Tone::between, Msg::plan_measured_word, Msg::plan_only_some};
    const std::string word = class_word(newest->cluster_class);
    if (!report_.end) return {Tone::unclear, word, Msg::plan_so_far};
    return {newest->cluster_class == ClusterClass::ha ? Tone::good : Tone::bad,
            word,
            {Msg::plan_reached, {inner(class_of(report_.start))}}};
  }

  Section lead() const {
    Section section;
    if (!report_.not_asked.empty())
      section.parts.emplace_back(Paragraph{{Msg::plan_not_asked, {report_.not_asked}}});
    if (!report_.entry_assumed.empty())
      section.parts.emplace_back(Paragraph{{Msg::plan_entry_assumed, {report_.entry_assumed}}});
    for (const PlanStep& planned : report_.steps)
      if (!planned.twin_needs.empty())
        section.parts.emplace_back(Paragraph{
            {Msg::plan_twin_needs, {planned.step.remedy.name, join(planned.twin_needs, ", ")}}});
    section.parts.emplace_back(
        Items{Msg::path_mend_first, {report_.path_findings.begin(), report_.path_findings.end()}});
    if (report_.end) {
      section.parts.emplace_back(Paragraph{best_stop_text(report_), Weight::lead});
      if (report_.end->cluster_class != ClusterClass::ha)
        section.parts.emplace_back(Paragraph{sentences(report_.end->why), Weight::lead});
      if (const NeedResult* worst = worst_single_fault(*report_.end))
        section.parts.emplace_back(
            Paragraph{{Msg::plan_worst, {inner(worst->need.title()), worst->worst}}, Weight::lead});
    }
    if (!view_.brief()) section.parts.emplace_back(year_picture(report_));
    return section;
  }

  Table overview() const {
    Table table{{}, {{Msg::plan_step}, {Msg::plan_downtime}, {Msg::plan_result}}};
    table.is_grid = true;
    table.shows_titles = true;
    if (report_.start) {
      table.columns.insert(table.columns.begin() + 1,
                           {{Msg::plan_class},
                            {Msg::year_downloads, true},
                            {Msg::year_uploads, true},
                            {Msg::plan_loss_window, false, Column::page_only}});
      table.caption = Msg::plan_class_about;
    }
    const auto best = best_stage(report_);
    const auto add = [&](const Text& step, const PlanStep* planned, Cell result) {
      if (best && best->planned == planned) result.text = clauses(Msg::plan_best_mark, result.text);
      const std::optional<Assessment>& assessment =
          planned == nullptr ? report_.start : planned->assessment;
      std::vector<Cell>& row = table.rows.emplace_back(std::vector<Cell>{step});
      if (assessment)
        row.insert(
            row.end(),
            {class_of(assessment), minutes_text(assessment->year.sum().downloads_ms),
             minutes_text(assessment->year.sum().uploads_ms), lost_in_year(assessment->year)});
      row.resize(table.columns.size() - 2, Text());
      row.emplace_back(planned == nullptr ? Text() : plan_step_downtime(*planned));
      if (assessment && assessment->year.unmeasured() > 0)
        result.notes.push_back({Msg::year_incomplete, {CountValue{assessment->year.unmeasured()}}});
      row.push_back(std::move(result));
    };
    if (report_.start) add(Msg::plan_as_it_is, nullptr, Text());
    for (const PlanStep& planned : report_.steps) {
      const Text title = with_note(plan_step_title(report_, planned), planned.step.remedy.name);
      add(view_.brief() ? Text(planned.folder) : title, &planned,
          plan_step_result(report_, planned));
    }
    return table;
  }

  Items ways_not_open() const {
    Items items;
    for (const PlanStep& planned : report_.steps)
      if (!planned.step.lacks.empty() && !planned.step.remedy.to_fit.english.empty())
        items.items.emplace_back(labelled(planned.step.remedy.name, planned.step.remedy.to_fit));
    return items;
  }

  Items refusals() const {
    Items items{Msg::plan_refusals, {}};
    for (const PlanStep& planned : report_.steps)
      if (planned.state != StepState::left_out)
        for (Cell& one : plan_step_refusals(planned)) items.items.push_back(std::move(one));
    return items;
  }

  Link link(const Row& run, const Text& label) const {
    return run_link(run->folder, run->has_page, label, view_);
  }

  std::vector<Cell> row(const FaultChange& fault) const {
    const auto cell = [&fault](Text (*text)(const FaultFigures&), Change change) {
      Cell made(text(fault.after), tone_of_change(change));
      if (fault.before) made.notes.push_back({Msg::plan_before, {inner(text(*fault.before))}});
      return made;
    };
    Cell name(fault.after.run->title);
    if (fault.after.is_harmful)
      name = with_notes({fault.after.run->title, Tone::alarm}, {Msg::plan_broken_run});
    else if (!fault.after.counts)
      name = with_notes({fault.after.run->title, Tone::unclear}, {Msg::plan_uncounted_run});
    Cell runs(link(fault.after.run, Msg::plan_after_link));
    if (fault.before)
      runs.links.insert(runs.links.begin(), link(fault.before->run, Msg::plan_before_link));
    Cell outage = cell(outage_of, fault.outage);
    if (fault.within_scatter_ms)
      outage.notes.push_back({Msg::plan_within_scatter, {DurationValue{*fault.within_scatter_ms}}});
    if (const Text later = later_outages_of(fault); !later.empty()) outage.notes.push_back(later);
    return {name, outage, cell(loss_of, fault.loss), cell(one_copy_of, fault.one_copy), runs};
  }

  Section details(const PlanStep& planned) const {
    Table table{{},
                {{Msg::assess_fault},
                 {Msg::assess_cut_off},
                 {Msg::plan_loss_window},
                 {Msg::plan_one_copy},
                 {Msg::assess_reports}}};
    table.is_main = true;
    for (const FaultChange& fault : planned.faults) table.rows.push_back(row(fault));
    Items notes;
    if (planned.upload_ms && planned.upload_before_ms)
      notes.items.emplace_back(
          labelled(Msg::plan_upload,
                   with_note(upload_text(*planned.upload_ms),
                             {Msg::plan_before, {inner(upload_text(*planned.upload_before_ms))}})),
          tone_of_change(planned.upload));
    const Remedy& remedy = planned.step.remedy;
    if (!remedy.change.english.empty())
      notes.items.emplace_back(labelled(Msg::plan_change, remedy.change));
    notes.items.emplace_back(plan_step_downtime_in_full(planned));
    notes.items.emplace_back(labelled(Msg::plan_cost, remedy.cost));
    if (!remedy.unproven.english.empty())
      notes.items.emplace_back(labelled(Msg::plan_not_provable, remedy.unproven), Tone::unclear);
    if (planned.is_recommended())
      notes.items.emplace_back(Link{"files/README.md", Msg::plan_files});
    return {plan_step_title(report_, planned),
            {std::move(table), changed_parts(report_, planned), std::move(notes)}};
  }

  Section year(Msg stage, const Assessment& assessment) const {
    return {labelled(Msg::year_title, stage),
            {Paragraph{year_text(assessment.year)}, year_table(assessment.year, view_),
             everyday_table(assessment.everyday, view_)}};
  }

  Table every_fault(const Assessment& end) const {
    Table table{{}, {{Msg::assess_fault}, {Msg::plan_as_it_is}, {Msg::plan_with_all}}};
    const auto id = [](const NeedResult& result) { return result.need.id(); };
    const auto cell = [this](const NeedResult* result) {
      Cell made(need_text(result));
      if (result != nullptr && !result->runs.empty())
        made.links.push_back(link(result->runs.back(), Msg::assess_reports));
      return made;
    };
    for (const NeedResult& result : end.needs) {
      const NeedResult* before =
          report_.start ? find_by(report_.start->needs, id, id(result)) : nullptr;
      table.rows.push_back({result.need.title(), cell(before), cell(&result)});
      if (before != nullptr && !result.need.is_pair())
        table.rows.back().back().tone = tone_of_change(outage_change(
            {before->worst, before->worst_scatter_ms}, {result.worst, result.worst_scatter_ms}));
    }
    return table;
  }

  const PlanReport& report_;
  const View& view_;
};

}  // namespace

Document page_of(const PlanReport& report, const View& view) {
  return PlanPage(report, view).page();
}

}  // namespace ernstfall
