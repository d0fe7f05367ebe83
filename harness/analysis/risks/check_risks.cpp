// check_risks: what a look at the nodes says against a cluster.
#include "harness/analysis/assess/node_cost.h"
#include "harness/analysis/check/lint.h"
#include "harness/analysis/risks/risk.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

Risk risk_of_finding(const LintOutcome& outcome, const std::string& subject) {
  const bool is_error = outcome.severity == LintSeverity::error;
  return {.weight = is_error ? RiskWeight::error : RiskWeight::warning,
          .subject = subject,
          .what = {is_error ? Msg::risk_error : Msg::risk_warning, {inner(outcome.rule->title)}},
          .to_do = {Msg::do_check, {std::string(outcome.rule->id)}},
          .source = Risk::Source::check};
}

// Without a rehearsal, so that only the nodes' own settings speak.
std::optional<Risk> risk_of_losing(const std::string& node, const Survey& survey) {
  const TimeCost cost = predict_time(node, survey.check->path.primary, &survey, {});
  if (!cost.is_single_point()) return std::nullopt;
  const bool needs_person = cost.until == TimeCost::Until::person;
  return Risk{.weight = needs_person ? RiskWeight::needs_person : RiskWeight::stays_down,
              .subject = node_subject(node),
              .what = {needs_person ? Msg::risk_needs_person : Msg::risk_needs_node, {node}},
              .to_do = Msg::do_plan,
              .source = Risk::Source::prediction};
}

}  // namespace

Risks risks_of_check(const Survey& survey, const Risks& before) {
  Risks risks;
  Argv unjudged;
  for (const LintOutcome& outcome : survey.check->outcomes) {
    const std::string subject = "check:" + std::string(outcome.rule->id);
    if (outcome.severity == LintSeverity::notice) continue;
    if (!outcome.found.empty()) risks.push_back(risk_of_finding(outcome, subject));
    if (outcome.found.empty() && !outcome.unknown.empty()) unjudged.push_back(subject);
  }
  // In an outage the path is not the one that users usually take.
  const bool knows_path = !survey.check->path.hops.empty() && !survey.check->situation.is_outage();
  for (const Node& node : survey.cluster.nodes)
    if (!knows_path)
      unjudged.push_back(node_subject(node.name));
    else if (auto risk = risk_of_losing(node.name, survey))
      risks.push_back(std::move(*risk));
  for (Risk& risk : risks) risk.seen_utc = survey.utc;
  for (const Risk& old : before)
    if (contains(unjudged, old.subject)) risks.push_back(old);
  return risks;
}

}  // namespace ernstfall
