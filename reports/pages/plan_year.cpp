// plan_year: compares the year of each stage with that of the stage before.
#include "reports/pages/plan_year.h"

#include <algorithm>
#include <cmath>

#include "harness/foundation/core/lists.h"
#include "reports/pages/plan_words.h"
#include "reports/pages/run_words.h"
#include "reports/pages/year.h"

namespace ernstfall {
namespace {

constexpr std::size_t kChangesBesideABar = 2;

struct PartChange {
  const YearPart* before = nullptr;  // nullptr: the step has brought this event
  const YearPart* after = nullptr;

  Downtime was() const { return before == nullptr ? Downtime() : before->a_year(); }
  double size_ms() const {
    return std::max(std::abs(after->a_year().uploads_ms - was().uploads_ms),
                    std::abs(after->a_year().downloads_ms - was().downloads_ms));
  }
};

double longer_ms(const Downtime& time) {
  return std::max(time.downloads_ms, time.uploads_ms);
}

// The largest first; without those of less than a minute, or within the scatter of single runs.
std::vector<PartChange> changes_of(const Year& before, const Year& after) {
  std::vector<PartChange> changes;
  for (const YearPart& part : after.parts) {
    const PartChange change{find_by(before.parts, &YearPart::id, part.id), &part};
    if (!part.each || (change.before != nullptr && !change.before->each)) continue;
    if (change.size_ms() >=
        std::max(kMsPerMinute, std::max(longer_ms(change.was()), longer_ms(part.a_year())) / 3))
      changes.push_back(change);
  }
  std::ranges::stable_sort(changes, std::greater(), &PartChange::size_ms);
  return changes;
}

Text from_to(const Text& before, const Text& after) {
  return {Msg::plan_from_to, {inner(before), inner(after)}};
}

// What a step brings that is no minutes.
Text other_gain(const PlanReport& report, const PlanStep& planned, bool is_only_gain) {
  for (const FaultChange& fault : planned.faults)
    if (is_only_gain && fault.outage == Change::better && fault.before)
      return labelled(fault.after.run->title,
                      from_to(DurationValue{likely_ms(fault.before->outage).value_or(0)},
                              DurationValue{likely_ms(fault.after.outage).value_or(0)}));
  for (const FaultChange& fault : planned.faults)
    if (fault.one_copy == Change::better && fault.before && fault.before->one_copy &&
        fault.after.one_copy)
      return labelled(Msg::plan_one_copy,
                      from_to(DurationValue{likely_ms(*fault.before->one_copy).value_or(0)},
                              DurationValue{likely_ms(*fault.after.one_copy).value_or(0)}));
  const std::vector<std::string> later = report.needed_by(planned);
  return later.empty() ? Text() : Text(Msg::plan_needed_by, {join(later, ", ")});
}

Text what_changes(const PlanReport& report, const Stage& before, const Stage& stage) {
  const Year& year = stage.assessment->year;
  Text text;
  if (year.with_loss() != before.assessment->year.with_loss())
    text = labelled(Msg::plan_loss_window,
                    from_to(lost_in_year(before.assessment->year).text, lost_in_year(year).text));
  std::vector<PartChange> changes = changes_of(before.assessment->year, year);
  changes.resize(std::min(changes.size(), kChangesBesideABar));
  for (const PartChange& change : changes)
    text = clauses(text, labelled(change.after->title,
                                  from_to(minutes_text(longer_ms(change.was())),
                                          minutes_text(longer_ms(change.after->a_year())))));
  if (changes.size() < kChangesBesideABar)
    text = clauses(text, other_gain(report, *stage.planned, text.empty()));
  return text.empty() ? Text(Msg::plan_same_minutes) : text;
}

}  // namespace

Bars year_picture(const PlanReport& report) {
  Bars bars{Msg::plan_picture, {}};
  bars.has_long_names = true;
  const std::vector<Stage> stages = stages_of(report);
  const auto best = best_stage(report);
  for (std::size_t i = 0; i < stages.size(); ++i) {
    const Stage& stage = stages[i];
    const double ms = stage.assessment->year.sum().uploads_ms;
    Text who = i == 0 ? Text(Msg::plan_as_it_is) : plan_step_title(report, *stage.planned);
    if (best && best->planned == stage.planned) who = with_note(who, Msg::plan_best_mark);
    bars.bars.push_back({who,
                         ms,
                         {Msg::plan_minutes, {inner(minutes_text(ms))}},
                         i == 0 ? Text() : what_changes(report, stages[i - 1], stage)});
  }
  return bars;
}

Text best_stop_text(const PlanReport& report) {
  const auto best = best_stage(report);
  if (!best || !report.start) return {};
  const Downtime was = report.start->year.sum();
  const Downtime then = best->assessment->year.sum();
  Text text =
      best->planned == nullptr
          ? Text(Msg::plan_best_none)
          : Text(Msg::plan_best,
                 {inner(plan_step_title(report, *best->planned)),
                  inner(minutes_text(then.downloads_ms)), inner(minutes_text(then.uploads_ms)),
                  inner(minutes_text(was.downloads_ms)), inner(minutes_text(was.uploads_ms))});
  if (best->assessment->cluster_class != ClusterClass::ha)
    text =
        sentences(text, best->planned == stages_of(report).back().planned ? Msg::plan_best_not_ha
                                                                          : Msg::plan_best_short);
  return text;
}

Table changed_parts(const PlanReport& report, const PlanStep& planned) {
  Table table{{}, {{Msg::year_title}, {Msg::year_downloads, true}, {Msg::year_uploads, true}}};
  const std::vector<Stage> stages = stages_of(report);
  const auto stage = std::ranges::find(stages, &planned, &Stage::planned);
  if (stage == stages.end()) return table;
  const auto add = [&table](const Text& title, const Downtime& was, const Downtime& now) {
    table.rows.push_back({title,
                          from_to(minutes_text(was.downloads_ms), minutes_text(now.downloads_ms)),
                          from_to(minutes_text(was.uploads_ms), minutes_text(now.uploads_ms))});
  };
  const Year& before = std::prev(stage)->assessment->year;
  for (const PartChange& change : changes_of(before, stage->assessment->year))
    add(change.after->title, change.was(), change.after->a_year());
  add(Msg::year_all, before.sum(), stage->assessment->year.sum());
  return table;
}

}  // namespace ernstfall
