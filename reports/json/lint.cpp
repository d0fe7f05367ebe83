// lint: the findings of `check` as JSON; docs/reference/json.md describes the fields.

#include "harness/analysis/check/lint.h"

#include "reports/json/parts.h"
#include "reports/json/situation.h"

namespace ernstfall {
namespace {

OrderedJson json_places(const std::vector<LintPlace>& places, const char* what) {
  OrderedJson all = OrderedJson::array();
  for (const LintPlace& place : places) {
    OrderedJson one{{"node", or_null(place.node)}, {what, place.what}};
    if (!place.command.empty()) one["command"] = place.command;
    all.push_back(std::move(one));
  }
  return all;
}

OrderedJson json_loss(const NodeLoss& loss) {
  const auto of_hop = [](const HopLoss& one) -> OrderedJson {
    return {{"kind", hop_kind_name(one.hop.kind)},
            {"name", one.hop.name},
            {"until", one.until_name()},
            {"why", or_null(one.why.english())},
            {"wait_ms", one.wait_ms > 0 ? OrderedJson(one.wait_ms) : OrderedJson()}};
  };
  return {
      {"node", loss.node}, {"hops", json_list(loss.hops, of_hop)}, {"only_here", loss.only_here}};
}

}  // namespace

std::string render_json(const LintReport& report, const View& /*view*/) {
  OrderedJson rules = OrderedJson::array();
  for (const LintOutcome& outcome : report.outcomes) {
    const LintRule& rule = *outcome.rule;
    OrderedJson one{{"rule", rule.id},
                    {"severity", lint_severity_name(rule.severity)},
                    {"state", lint_state_name(outcome.state)},
                    {"title", say(Language::english, rule.title)},
                    {"why", say(Language::english, outcome.explanation())},
                    {"source", rule.source}};
    if (!outcome.found.empty()) one["found"] = json_places(outcome.found, "what");
    if (!outcome.unknown.empty()) one["unknown"] = json_places(outcome.unknown, "why");
    for (const auto& [place, by] : outcome.ignored)
      one["ignored"].push_back({{"node", or_null(place.node)},
                                {"what", place.what},
                                {"until", by.until},
                                {"reason", by.reason}});
    if (const auto& cost = outcome.measured)
      one["measured"] = {{"what", cost->what},
                         {"scenario", cost->scenario},
                         {"started", cost->started_utc},
                         {"run", cost->folder}};
    rules.push_back(std::move(one));
  }
  const OrderedJson document{
      {"schema_version", 1},
      {"cluster", report.cluster},
      {"for_upgrade", report.for_upgrade},
      {"verdict", lint_state_name(report.verdict())},
      {"took_ms", std::chrono::duration_cast<Millis>(report.took).count()},
      {"nodes", report.nodes},
      {"situation", report.outcomes.size() == lint_rules().size() ? json_situation(report.situation)
                                                                  : OrderedJson()},
      {"path", OrderedJson::parse(dump_json(hops_to_json(report.path.hops)))},
      {"unrecognised", report.path.unrecognised},
      {"losses", json_list(report.losses, json_loss)},
      {"rules", rules}};
  return dump_json(document, 2);
}

}  // namespace ernstfall
