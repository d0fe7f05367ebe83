// assessment: assessment.json, schema version 1; docs/reference/json.md describes
// every field. Sentences are English, whatever language other reports have.
#include "reports/json/parts.h"
#include "reports/pages/assessment_words.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

std::string english(const Text& text) {
  return say(Language::english, text);
}

ReportJson outage_json(const OutageValue& outage) {
  return {{"lower_ms", number_or_null(outage.lower_ms)},
          {"upper_ms", number_or_null(outage.upper_ms)},
          {"outage_observed", outage.observed}};
}

ReportJson run_json(const RunRef& run) {
  return {{"run_id", run.run_id}, {"scenario", run.scenario}, {"folder", run.folder}};
}

ReportJson runs_json(const std::vector<RunRef>& runs) {
  ReportJson list = ReportJson::array();
  for (const RunRef& run : runs) list.push_back(run_json(run));
  return list;
}

ReportJson need_json(const NeedResult& result) {
  const bool alone = result.outcome != NeedOutcome::untested;
  return {{"id", result.need.id()},
          {"title", english(result.need.title())},
          {"pair", result.need.is_pair()},
          {"outcome", need_outcome_name(result.outcome)},
          {"attended_outcome", need_outcome_name(result.attended)},
          {"shortest", alone ? outage_json(result.best) : ReportJson(nullptr)},
          {"longest", alone ? outage_json(result.worst) : ReportJson(nullptr)},
          {"attended_longest",
           result.with_operator ? outage_json(*result.with_operator) : ReportJson(nullptr)},
          {"acknowledged", result.acknowledged},
          {"lost", result.lost},
          {"invariants_held", result.runs.empty() ? ReportJson(nullptr) : ReportJson(result.safe)},
          {"runs", runs_json(result.runs)},
          {"left_out", left_out_json(result.left_out)}};
}

ReportJson rule_json(const RuleResult& result, const Assessment& assessment) {
  const RuleEntry& entry = rule_entry(result.rule);
  ReportJson evidence = ReportJson::array();
  for (const Statement& statement : result.statements)
    evidence.push_back(
        {{"state", rule_state_name(statement.state)},
         {"fault", statement.need ? ReportJson(assessment.needs[*statement.need].need.id())
                                  : ReportJson(nullptr)},
         {"text", english(statement.text)},
         {"run", statement.run ? run_json(*statement.run) : ReportJson(nullptr)}});
  return {{"id", entry.id},
          {"title", english({entry.title, {}})},
          {"needed_for", cluster_class_name(entry.needed)},
          {"breaks", entry.breaks},
          {"state", rule_state_name(result.state)},
          {"evidence", std::move(evidence)}};
}

ReportJson next_json(const NextClass& next) {
  ReportJson gaps = ReportJson::array();
  for (const Gap& gap : next.gaps) {
    ReportJson options = ReportJson::array();
    for (const GapOption& option : gap.options)
      options.push_back({{"what", english(option.what)}, {"price", english(option.trade_off)}});
    gaps.push_back({{"rule", rule_entry(gap.rule).id},
                    {"state", rule_state_name(gap.state)},
                    {"missing", english(gap.missing)},
                    {"evidence", gap.evidence},
                    {"options", std::move(options)}});
  }
  return {{"class", cluster_class_name(next.value)}, {"gaps", std::move(gaps)}};
}

}  // namespace

std::string render_assessment_json(const Assessment& assessment) {
  ReportJson needs = ReportJson::array();
  for (const NeedResult& need : assessment.needs) needs.push_back(need_json(need));
  ReportJson rules = ReportJson::array();
  for (const RuleResult& rule : assessment.rules) rules.push_back(rule_json(rule, assessment));
  ReportJson points = ReportJson::array();
  for (const SinglePoint& point : assessment.single_points)
    points.push_back({{"component", point.component},
                      {"fault", assessment.needs[point.need].need.id()},
                      {"text", english(point.why)},
                      {"operator_helps", point.operator_helps},
                      {"run", run_json(point.run)}});
  ReportJson next = ReportJson::array();
  for (const NextClass& value : assessment.next) next.push_back(next_json(value));
  ReportJson differences = ReportJson::array();
  for (const EnvironmentDifference& difference : assessment.differences)
    differences.push_back({{"key", difference.key}, {"values", difference.base}});
  const ReportJson root{{"schema_version", assessment.schema_version},
                        {"cluster", assessment.cluster},
                        {"class", cluster_class_name(assessment.cluster_class)},
                        {"at_most", cluster_class_name(assessment.at_most)},
                        {"why", why_text(assessment).english()},
                        {"target_ms", number_or_null(assessment.settings.target_ms)},
                        {"from", assessment.from_utc},
                        {"to", assessment.to_utc},
                        {"counted", assessment.counted},
                        {"rules", std::move(rules)},
                        {"faults", std::move(needs)},
                        {"single_points_of_failure", std::move(points)},
                        {"next", std::move(next)},
                        {"left_out", left_out_json(assessment.left_out)},
                        {"other_runs", runs_json(assessment.other_runs)},
                        {"differences", std::move(differences)}};
  return root.dump(2, ' ', false, ReportJson::error_handler_t::replace);
}

}  // namespace ernstfall
