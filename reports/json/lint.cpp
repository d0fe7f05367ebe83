// lint: the findings of `check` as JSON; docs/reference/json.md describes the fields.
#include "harness/analysis/check/lint.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

// `what` is the key of a place's text.
auto place_fields(const char* what) {
  return [what](JsonFields& fields, const LintPlace& place) {
    fields.or_null("node", place.node);
    fields(what, place.what);
    fields.if_set("command", place.command);
  };
}

void rule_outcome_fields(JsonFields& fields, const LintOutcome& outcome) {
  fields("rule", outcome.rule->id);
  fields("severity", lint_severity_name(outcome.severity));
  fields("state", lint_state_name(outcome.state));
  fields("title", Text(outcome.rule->title));
  fields("why", Text(outcome.explanation()));
  fields("source", outcome.rule->source);
  fields.if_set("found", outcome.found, place_fields("what"));
  fields.if_set("unknown", outcome.unknown, place_fields("why"));
  fields.if_set("ignored", outcome.ignored, [](JsonFields& of_ignored, const auto& ignored) {
    const auto& [place, by] = ignored;
    of_ignored.or_null("node", place.node);
    of_ignored("what", place.what);
    of_ignored("until", by.until);
    of_ignored("reason", by.reason);
  });
  if (const auto& cost = outcome.measured)
    fields("measured", OrderedJson{{"what", cost->what},
                                   {"scenario", cost->scenario},
                                   {"started", cost->started_utc},
                                   {"run", cost->folder}});
}

void hop_loss_fields(JsonFields& fields, const HopLoss& loss) {
  fields("kind", loss.hop.kind);
  fields("name", loss.hop.name);
  fields("until", loss.until_name());
  fields.or_null("why", loss.why);
  fields.or_null("wait_ms", loss.wait_ms);
}

void node_loss_fields(JsonFields& fields, const NodeLoss& loss) {
  fields("node", loss.node);
  fields("hops", loss.hops, hop_loss_fields);
  fields("only_here", loss.only_here);
}

void findings_fields(JsonFields& fields, const LintReport& report) {
  fields("schema_version", 1);
  fields("cluster", report.cluster);
  fields("for_upgrade", report.for_upgrade);
  fields("verdict", lint_state_name(report.verdict()));
  fields("took_ms", std::chrono::duration_cast<Millis>(report.took));
  fields("nodes", report.nodes);
  fields.only_if(report.outcomes.size() == lint_rules().size(), "situation", report.situation,
                 situation_fields);
  fields("path", Json(json_of(report.path.hops)));  // with sorted keys, as a history has them
  fields("unrecognised", report.path.unrecognised);
  fields("losses", report.losses, node_loss_fields);
  fields.only_if(!report.rollout.empty(), "rollout", report.rollout);
  fields("rules", report.outcomes, rule_outcome_fields);
}

}  // namespace

std::string render_json(const LintReport& report, const View& /*view*/) {
  return dump_json(json_of(report, findings_fields), 2);
}

}  // namespace ernstfall
