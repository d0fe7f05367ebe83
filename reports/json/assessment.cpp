// assessment: assessment.json, schema version 1; docs/reference/json.md describes
// every field. Sentences are English, whatever language other reports have.
#include "harness/analysis/assess/assessment.h"

#include "harness/analysis/assess/everyday.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson outage_json(const OutageValue& outage) {
  return {{"lower_ms", or_null(outage.lower_ms)},
          {"upper_ms", or_null(outage.upper_ms)},
          {"outage_observed", outage.observed},
          {"ended_by_test_ms", or_null(outage.ended_by_test_ms)}};
}

OrderedJson run_ref_json(const RunRef& run) {
  return {{"run_id", run.run_id}, {"scenario", run.scenario}, {"folder", run.folder}};
}

OrderedJson need_json(const NeedResult& result) {
  const bool alone = result.outcome != NeedOutcome::untested;
  return {{"id", result.need.id()},
          {"title", result.need.title()},
          {"pair", result.need.is_pair()},
          {"outcome", need_outcome_name(result.outcome)},
          {"attended_outcome", need_outcome_name(result.attended)},
          {"shortest", alone ? outage_json(result.best) : OrderedJson()},
          {"longest", alone ? outage_json(result.worst) : OrderedJson()},
          {"attended_longest",
           result.with_operator ? outage_json(*result.with_operator) : OrderedJson()},
          {"acknowledged", result.acknowledged},
          {"lost", result.lost},
          {"invariants_held", result.runs.empty() ? OrderedJson() : OrderedJson(result.safe)},
          {"runs", json_list(result.runs, run_ref_json)},
          {"left_out", result.left_out}};
}

OrderedJson everyday_json(const EverydayResult& result) {
  const EverydayEntry& entry = everyday_entry(result.kind);
  const bool tested = !result.runs.empty();
  return {{"id", entry.id},
          {"title", Text(entry.title)},
          {"judged", entry.is_judged},
          {"steps", json_of(result.steps)},
          {"downloads_longest", only_if(tested, outage_json(result.downloads))},
          {"uploads_longest", only_if(tested, outage_json(result.uploads))},
          {"resets", result.resets},
          {"disturbed", only_if(tested, !result.harm.empty())},
          {"lost", result.lost},
          {"runs", json_list(result.runs, run_ref_json)}};
}

OrderedJson year_part_json(const YearPart& part) {
  static constexpr std::array<std::string_view, 3> kSources{"assumed", "stated", "journal"};
  static constexpr std::array<std::string_view, 3> kNeeds{"nobody", "person", "repair"};
  const bool known = part.each.has_value();
  const Downtime each = part.each.value_or(Downtime());
  return {{"id", part.id},
          {"title", part.title},
          {"key", year_event(part.event).key},
          {"per_year", part.frequency.per_year},
          {"source", kSources.at(static_cast<std::size_t>(part.frequency.source))},
          {"needs", only_if(known, kNeeds.at(static_cast<std::size_t>(part.needs)))},
          {"downloads_each_ms", only_if(known, each.downloads_ms)},
          {"uploads_each_ms", only_if(known, each.uploads_ms)},
          {"downloads_min", only_if(known, part.a_year().downloads_ms / kMsPerMinute)},
          {"uploads_min", only_if(known, part.a_year().uploads_ms / kMsPerMinute)},
          {"lost", part.lost}};
}

OrderedJson rule_json(const RuleResult& result, const Assessment& assessment) {
  const RuleEntry& entry = rule_entry(result.rule);
  OrderedJson evidence = OrderedJson::array();
  for (const Statement& statement : result.statements)
    evidence.push_back(
        {{"state", rule_state_name(statement.state)},
         {"fault", statement.need ? OrderedJson(assessment.needs[*statement.need].need.id())
                                  : OrderedJson()},
         {"text", statement.text},
         {"run", statement.run ? run_ref_json(*statement.run) : OrderedJson()}});
  return {{"id", entry.id},
          {"title", Text(entry.title)},
          {"needed_for", name_of(entry.needed)},
          {"breaks", entry.breaks},
          {"state", rule_state_name(result.state)},
          {"waived", false},  // no rule is, but the key is promised
          {"evidence", std::move(evidence)}};
}

OrderedJson next_json(const NextClass& next) {
  OrderedJson gaps = OrderedJson::array();
  for (const Gap& gap : next.gaps) {
    OrderedJson options = OrderedJson::array();
    for (const GapOption& option : gap.options)
      options.push_back({{"what", option.what}, {"price", option.trade_off}});
    gaps.push_back({{"rule", rule_entry(gap.rule).id},
                    {"state", rule_state_name(gap.state)},
                    {"missing", gap.missing},
                    {"evidence", gap.evidence},
                    {"options", std::move(options)}});
  }
  return {{"class", name_of(next.value)}, {"gaps", std::move(gaps)}};
}

}  // namespace

OrderedJson year_json(const Year& year) {
  return {{"downloads_min", year.sum().downloads_ms / kMsPerMinute},
          {"uploads_min", year.sum().uploads_ms / kMsPerMinute},
          {"unmeasured", year.unmeasured()},
          {"with_loss", year.with_loss()},
          {"reaction_ms", to_ms(year.config.reaction.count())},
          {"repair_ms", to_ms(year.config.repair.count())},
          {"parts", json_list(year.parts, year_part_json)}};
}

std::string render_json(const Assessment& assessment, const View& /*view*/) {
  OrderedJson rules = OrderedJson::array();
  for (const RuleResult& rule : assessment.rules) rules.push_back(rule_json(rule, assessment));
  OrderedJson points = OrderedJson::array();
  for (const SinglePoint& point : assessment.single_points)
    points.push_back({{"component", point.component},
                      {"fault", assessment.needs[point.need].need.id()},
                      {"text", point.why},
                      {"operator_helps", point.operator_helps},
                      {"run", run_ref_json(point.run)}});
  const OrderedJson root{{"schema_version", assessment.schema_version},
                         {"cluster", assessment.cluster},
                         {"class", name_of(assessment.cluster_class)},
                         {"at_most", name_of(assessment.at_most)},
                         {"why", sentences(assessment.why)},
                         {"target_ms", or_null(assessment.settings.target_ms)},
                         {"from", assessment.from_utc},
                         {"to", assessment.to_utc},
                         {"counted", assessment.counted},
                         {"rules", std::move(rules)},
                         {"faults", json_list(assessment.needs, need_json)},
                         {"everyday", json_list(assessment.everyday, everyday_json)},
                         {"year", year_json(assessment.year)},
                         {"single_points_of_failure", std::move(points)},
                         {"next", json_list(assessment.next, next_json)},
                         {"left_out", assessment.left_out},
                         {"other_runs", json_list(assessment.other_runs, run_ref_json)},
                         {"differences", differences_json(assessment.differences)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
