// findings: one stays known until its rule has looked again and no longer finds it.
#include "harness/analysis/night/findings.h"

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {

News NightFinding::news() const {
  return {News::About::finding, fmt::format("{}:{}:{}", rule, node, key)};
}

void carry_findings(NightReport& night, const NightReport& before) {
  night.primary = before.primary;
  night.risks = before.risks;
  night.findings = before.findings;
  for (NightFinding& one : night.findings) {
    one.is_new = false;
    one.is_stale = true;
  }
}

void blame(NightReport& night, NotRun reason, const NightReport& before) {
  night.ended_by = reason;
  for (NightPassedOver& one : night.passed_over)
    if (one.reason == NotRun::unwell) one.reason = reason;
  if (reason == NotRun::unwell || !night.runs.empty()) return;
  const std::string primary = night.primary;
  carry_findings(night, before);
  night.primary = primary;
  night.unknown_rules.clear();
  night.was_checked = false;
}

void take_findings(NightReport& night, const LintReport& report) {
  const std::vector<NightFinding> known = std::exchange(night.findings, {});
  night.was_checked = true;
  for (const LintOutcome& outcome : report.outcomes) {
    const LintRule& rule = *outcome.rule;
    if (rule.severity == LintSeverity::notice) continue;
    if (!outcome.unknown.empty()) night.unknown_rules.emplace_back(rule.id);
    for (const LintPlace& place : outcome.found) {
      NightFinding one{std::string(rule.id), place.node, rule.severity == LintSeverity::error,
                       with_note(rule.title, place.what)};
      one.key = sha256_hex("about " + place.subject.value_or(place.what.english())).substr(0, 8);
      one.is_new = !contains(known, &NightFinding::news, one.news());
      night.findings.push_back(std::move(one));
    }
  }
  for (const NightFinding& one : known)
    if (contains(night.unknown_rules, one.rule) &&
        !contains(night.findings, &NightFinding::news, one.news()))
      night.findings.push_back(one);
}

void note_move(NightReport& night, const Situation& now, const Cluster& cluster) {
  if (now.primary.empty()) return;
  const std::string before = night.primary.empty() ? preferred_primary(cluster) : night.primary;
  night.primary = now.primary;
  if (before.empty() || before == now.primary) return;
  const Text way_back(Msg::now_how_back, {now.moved_from, emergency_page_stem(cluster) + ".html"});
  night.move = sentences(now.move(), now.moved_from.empty() ? Text() : way_back);
}

std::vector<std::string> rules_with_errors(const NightReport& night) {
  Argv rules;
  for (const NightFinding& one : night.findings)
    if (one.is_error && !one.is_stale) add_once(rules, one.rule);
  return rules;
}

}  // namespace ernstfall
