// path: whether the pods on the user's path would outlast a failover, and the failback.
#include "harness/analysis/check/rollout/next_pod.h"
#include "harness/analysis/check/rule.h"
#include "harness/execution/path/forecast.h"
#include "harness/execution/path/runbook_effects.h"

namespace ernstfall {
namespace {

std::optional<UserPath> path_to_judge(const K8sFacts& api, Look& look) {
  return look.facts.cluster.serves_from_pods() ? look.need(api.path) : std::nullopt;
}

void judge_lone_pods(const K8sFacts& api, Look& look) {
  if (const auto path = path_to_judge(api, look))
    for (const PathFinding& one : lone_pods(*path, look.facts.cluster))
      look.about(one.hop->name + " " + one.hop->nodes.front()).found_on({}, one.what);
}

void judge_standby(const K8sFacts& api, Look& look) {
  if (const auto path = path_to_judge(api, look))
    for (const PathFinding& one : blocked_pods(*path)) look.found_on({}, one.what);
}

bool may_stray(const Hop& hop) {
  return hop.on_volume && !hop.schedulable.empty();
}

void judge_stray_pods(const K8sFacts& api, Look& look) {
  for (const Hop& hop : path_to_judge(api, look).value_or(UserPath()).hops)
    if (may_stray(hop))
      look.found_on({}, {Msg::path_stray_what, {inner(hop.title()), join(hop.schedulable, ", ")}});
  if (look.facts.target.manifest_json.empty()) return;
  if (const auto next = look.need(next_pod_of(look.facts)); next && !may_stray(next->hop()))
    if (const Argv nodes = next->stray_nodes(); !nodes.empty())
      look.found_on({}, {Msg::roll_manifest_strays, {join(nodes, ", ")}});
}

void judge_pods_off_primary(const K8sFacts& api, Look& look) {
  const auto path = path_to_judge(api, look);
  if (!path || look.facts.drbd.empty()) return;
  if (look.facts.primary().empty()) return look.unknown("DRBD does not name one Primary");
  for (const Hop& hop : path->hops)
    for (const std::string& node : hop.nodes)
      if (hop.moves_with_volume() && node != path->primary)
        look.found_on({}, {Msg::path_off_what, {inner(hop.title()), node, path->primary}});
}

void judge_failback(const K8sFacts& api, Look& look) {
  const auto path = path_to_judge(api, look);
  if (!path || !look.facts.cluster.runbook) return;
  const Argv unknown = unknown_commands(parse_commands(look.facts.cluster.runbook->restore));
  if (!unknown.empty() && std::ranges::any_of(path->hops, may_stray))
    return look.unknown(Text(Msg::unknown_command, {unknown.front()}).english());
  if (const auto defect = failback_defect(*path, look.facts.cluster, *look.facts.cluster.runbook))
    look.found_on({}, defect->what,
                  "ernstfall run kill-prod-attended --dry-run --cluster " +
                      shell_quote_word(look.facts.cluster.source.string()));
}

constexpr std::string_view kPathManual = "docs/how-to/k3s.md";

}  // namespace

const std::vector<LintRule> kPathRules{
    {.id = "path.off-primary",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::path_off,
     .source = kPathManual,
     .judge = judge_pods_off_primary},
    {.id = "path.one-node",
     .severity = LintSeverity::warning,
     .title = Msg::path_lone,
     .source = kPathManual,
     .judge = judge_lone_pods},
    {.id = "path.standby",
     .severity = LintSeverity::warning,
     .title = Msg::path_blocked,
     .source = kPathManual,
     .judge = judge_standby},
    {.id = "path.stray-pod",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true, .new_version = true, .has_way_around = true},
     .title = Msg::path_stray,
     .source = kPathManual,
     .judge = judge_stray_pods},
    {.id = "path.failback",
     .severity = LintSeverity::warning,
     .title = Msg::path_failback,
     .source = kPathManual,
     .judge = judge_failback},
};

}  // namespace ernstfall
