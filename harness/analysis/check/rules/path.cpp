// path: whether the pods on the user's path would outlast a failover, and the failback.
#include "harness/analysis/check/rule.h"
#include "harness/execution/path/forecast.h"
#include "harness/execution/path/runbook_effects.h"

namespace ernstfall {
namespace {

const UserPath* path_to_judge(const LintFacts& facts, Look& look) {
  const K8sFacts* k8s = facts.k8s_that_answers();
  if (k8s == nullptr || !facts.cluster.serves_from_pods()) return nullptr;
  look.at(k8s->node);
  return look.need(k8s->path);
}

void judge_lone_pods(const LintFacts& facts, Look& look) {
  if (const UserPath* path = path_to_judge(facts, look))
    for (const PathFinding& one : lone_pods(*path, facts.cluster))
      look.about(one.hop->name + " " + one.hop->nodes.front()).found_on({}, one.what);
}

void judge_standby(const LintFacts& facts, Look& look) {
  if (const UserPath* path = path_to_judge(facts, look))
    for (const PathFinding& one : blocked_pods(*path)) look.found_on({}, one.what);
}

void judge_stray_pods(const LintFacts& facts, Look& look) {
  const UserPath* path = path_to_judge(facts, look);
  if (path == nullptr) return;
  for (const Hop& hop : path->hops)
    if (hop.on_volume && !hop.schedulable.empty())
      look.found_on({}, {Msg::path_stray_what, {inner(hop.title()), join(hop.schedulable, ", ")}});
}

void judge_pods_off_primary(const LintFacts& facts, Look& look) {
  const UserPath* path = path_to_judge(facts, look);
  if (path == nullptr || facts.drbd.empty()) return;
  if (facts.primary().empty()) return look.unknown("DRBD does not name one Primary");
  for (const Hop& hop : path->hops)
    for (const std::string& node : hop.nodes)
      if (hop.moves_with_volume() && node != path->primary)
        look.found_on({}, {Msg::path_off_what, {inner(hop.title()), node, path->primary}});
}

void judge_failback(const LintFacts& facts, Look& look) {
  const UserPath* path = path_to_judge(facts, look);
  if (path == nullptr || !facts.cluster.runbook) return;
  const Argv unknown = unknown_commands(parse_commands(facts.cluster.runbook->restore));
  const auto may_stray = [](const Hop& hop) { return hop.on_volume && !hop.schedulable.empty(); };
  if (!unknown.empty() && std::ranges::any_of(path->hops, may_stray))
    return look.unknown(Text(Msg::unknown_command, {unknown.front()}).english());
  if (const auto defect = failback_defect(*path, facts.cluster, *facts.cluster.runbook))
    look.found_on({}, defect->what,
                  "ernstfall run kill-prod-attended --dry-run --cluster " +
                      shell_quote_word(facts.cluster.source.string()));
}

constexpr std::string_view kPathManual = "docs/how-to/k3s.md";
constexpr std::array<LintRule, 5> kPathRules{{
    {.id = "path.off-primary",
     .severity = LintSeverity::error,
     .title = Msg::path_off,
     .why = Msg::path_off_why,
     .source = kPathManual,
     .judge = judge_pods_off_primary},
    {.id = "path.one-node",
     .severity = LintSeverity::warning,
     .title = Msg::path_lone,
     .why = Msg::path_lone_why,
     .source = kPathManual,
     .judge = judge_lone_pods},
    {.id = "path.standby",
     .severity = LintSeverity::warning,
     .title = Msg::path_blocked,
     .why = Msg::path_blocked_why,
     .source = kPathManual,
     .judge = judge_standby},
    {.id = "path.stray-pod",
     .severity = LintSeverity::warning,
     .title = Msg::path_stray,
     .why = Msg::path_stray_why,
     .source = kPathManual,
     .judge = judge_stray_pods},
    {.id = "path.failback",
     .severity = LintSeverity::warning,
     .title = Msg::path_failback,
     .why = Msg::path_failback_why,
     .source = kPathManual,
     .judge = judge_failback},
}};

}  // namespace

std::span<const LintRule> path_rules() {
  return kPathRules;
}

}  // namespace ernstfall
