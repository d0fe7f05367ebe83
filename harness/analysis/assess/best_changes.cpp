// best_changes: the few changes to begin with. Data comes before time, a lower class before a higher
// one, and within a rule the fault that costs most minutes a year.
#include "harness/analysis/assess/gaps.h"
#include "harness/analysis/check/lint.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace best_changes {
namespace {

constexpr std::size_t kMostChanges = 3;

double cost_a_year_ms(const Assessment& assessment, std::size_t need) {
  const YearPart* const part =
      find_by(assessment.year.parts, &YearPart::id, assessment.needs[need].need.id());
  return part == nullptr ? 0 : part->a_year().downloads_ms + part->a_year().uploads_ms;
}

Text gain_of(AssessRule rule, const std::vector<Text>& faults) {
  if (rule == AssessRule::service_loss) return Msg::gain_data;
  if (rule == AssessRule::served_again) return {Msg::gain_served, {faults}};
  if (rule == AssessRule::unattended) return {Msg::gain_unattended, {faults}};
  if (rule == AssessRule::target) return {Msg::gain_target, {faults}};
  return {Msg::gain_rule, {std::string(rule_entry(rule).id)}};
}

void add_change(std::vector<BestChange>& changes, BestChange change) {
  if (!contains(changes, &BestChange::what, change.what)) changes.push_back(std::move(change));
}

void add_changes_of(std::vector<BestChange>& changes, const Gap& gap,
                    const Assessment& assessment) {
  std::vector<Gap::FirstOption> firsts = gap.first_options;
  if (firsts.empty() && !gap.options.empty())
    add_change(changes, {gap.options.front().what, gain_of(gap.rule, {})});
  std::ranges::stable_sort(firsts, std::greater(), [&assessment](const Gap::FirstOption& one) {
    return cost_a_year_ms(assessment, one.need);
  });
  for (const Gap::FirstOption& first : firsts) {
    std::vector<Text> faults;
    for (const Gap::FirstOption& other : firsts)
      if (other.what == first.what) faults.push_back(assessment.needs[other.need].need.title());
    add_change(changes, {first.what, gain_of(gap.rule, faults)});
  }
}

// Errors, and then the warnings whose damage a fault could measure.
void add_findings(std::vector<BestChange>& changes, const LintReport& check) {
  for (const LintSeverity severity : {LintSeverity::error, LintSeverity::warning})
    for (const LintOutcome& one : check.outcomes)
      if (one.state == LintOutcome::State::found && one.severity == severity &&
          (severity == LintSeverity::error || one.rule->cost != LintCost::none))
        add_change(
            changes,
            {with_note({Msg::opt_mend_finding, {inner(one.rule->title)}}, one.rule->id), {}});
}

}  // namespace
}  // namespace best_changes

void find_best_changes(Assessment& assessment) {
  using namespace best_changes;
  std::vector<BestChange>& changes = assessment.changes;
  for (const NextClass& next : assessment.next)
    for (const Gap& gap : next.gaps)
      if (gap.state == Verdict::fail) add_changes_of(changes, gap, assessment);
  if (assessment.settings.survey) add_findings(changes, *assessment.settings.survey->check);
  changes.resize(std::min(changes.size(), kMostChanges));
}

}  // namespace ernstfall
