// findings: one stays known until its rule has looked again and no longer finds it.
#include "reports/analysis/night/findings.h"

#include "harness/cluster/roles.h"
#include "harness/core/hash.h"
#include "harness/core/lists.h"

namespace ernstfall {

// Figures change every night, and so do the names of pods, which nearly always hold a digit.
std::string NightFinding::news() const {
  Argv words = words_of(what.english());
  std::erase_if(words, [](const std::string& word) {
    return word.find_first_of("0123456789") != std::string::npos;
  });
  return fmt::format("{}{}:{}:{}", kFindingNews, rule, node,
                     sha256_hex(join(words, " ")).substr(0, 8));
}

void carry_findings(NightReport& night, const NightReport& before) {
  night.primary = before.primary;
  night.findings = before.findings;
  for (NightFinding& one : night.findings) {
    one.is_new = false;
    one.is_stale = true;
  }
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
