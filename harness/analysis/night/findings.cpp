// findings: one stays known until its rule has looked again and no longer finds it.
#include "harness/analysis/night/findings.h"

#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {

namespace night_findings {
namespace {

std::string key_of(const std::string& subject) {
  return sha256_hex(subject).substr(0, 8);
}

// Releases up to 1.3.0 told findings apart by their words without digits.
std::string key_of_old_release(const Text& what) {
  Argv words = words_of(what.english());
  std::erase_if(words, [](const std::string& word) {
    return word.find_first_of("0123456789") != std::string::npos;
  });
  return key_of(join(words, " "));
}

// Each finding of such a release stands for one of today, which takes it from the list.
bool was_known_to_old_release(const NightFinding& one, const LintPlace& place,
                              std::vector<NightFinding>& old) {
  const auto same = std::ranges::find_if(old, [&](const NightFinding& known) {
    return known.rule == one.rule && known.node == one.node &&
           (place.subject ? key_of_old_release(known.what) == key_of_old_release(one.what)
                          : known.what == one.what);
  });
  if (same == old.end()) return false;
  old.erase(same);
  return true;
}

}  // namespace
}  // namespace night_findings

News NightFinding::news() const {
  return {News::About::finding,
          fmt::format("{}:{}:{}", rule, node,
                      key.empty() ? night_findings::key_of_old_release(what) : key)};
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
  std::vector<NightFinding> old = known;
  std::erase_if(old, [](const NightFinding& one) { return !one.key.empty(); });
  night.was_checked = true;
  for (const LintOutcome& outcome : report.outcomes) {
    const LintRule& rule = *outcome.rule;
    if (rule.severity == LintSeverity::notice) continue;
    if (!outcome.unknown.empty()) night.unknown_rules.emplace_back(rule.id);
    for (const LintPlace& place : outcome.found) {
      NightFinding one{std::string(rule.id), place.node, rule.severity == LintSeverity::error,
                       with_note(rule.title, place.what)};
      one.key = night_findings::key_of("about " + place.subject.value_or(place.what.english()));
      one.is_new = !contains(known, &NightFinding::news, one.news()) &&
                   !night_findings::was_known_to_old_release(one, place, old);
      night.findings.push_back(std::move(one));
    }
  }
  for (const NightFinding& one : known)
    if (contains(night.unknown_rules, one.rule) &&
        (!one.key.empty() || contains(old, &NightFinding::what, one.what)) &&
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
