// emergency: each node's loss, the failover from today's Primary, and the way back.
#include "reports/pages/emergency.h"

#include "harness/input/cluster/roles.h"
#include "reports/pages/situation.h"
#include "reports/pages/user_path.h"

namespace ernstfall {
namespace {

// Only a run in the same direction counts, after which another node really served.
Text last_proof(const Cluster& cluster, const std::vector<RunSummary>& runs,
                const std::string& primary, std::optional<double> RunSummary::*took_ms) {
  for (auto run = runs.rbegin(); run != runs.rend(); ++run)
    if (const auto& took = (*run).*took_ms; took && run->takeover_ms && had_primary(*run, primary))
      return sentences(
          {Msg::sos_proven, {UtcValue{run->started_utc}, DurationValue{*took}}},
          has_same_runbook(run->settings->values, cluster) ? Text() : Msg::sos_changed);
  return Msg::sos_unproven;
}

Text last_rehearsal(const std::vector<RunSummary>& runs, const std::string& primary) {
  for (auto run = runs.rbegin(); run != runs.rend(); ++run)
    if (const auto& rehearsal = run->rehearsal; rehearsal && had_primary(*run, primary)) {
      const auto& could = rehearsal->could_take_over;
      const Msg word = !could   ? Msg::sos_could_unknown
                       : *could ? Msg::sos_could
                                : Msg::sos_could_not;
      return {Msg::sos_rehearsed, {UtcValue{run->started_utc}, inner(word)}};
    }
  return {};
}

}  // namespace

Document emergency_page(const Cluster& cluster, const LintReport& check,
                        const std::vector<RunSummary>& runs, const std::string& now_utc) {
  const std::string& primary = check.situation.primary;
  const std::string home = preferred_primary(cluster);
  const std::string standby =
      primary == home ? node_with_role(with_primary(cluster, home), "drbd-secondary") : home;
  Document page;
  page.title = {Msg::sos_title, {cluster.name}};
  page.about = {{{}, UtcValue{now_utc}}, {Msg::sos_primary, primary}};
  for (const Node& node : cluster.nodes) page.about.emplace_back(node.name, node.address);
  page.footer = Msg::sos_footer;
  page.sections.push_back({{}, {loss_table(check)}});
  if (standby.empty()) return page;
  const std::string command = shell_quote({"ernstfall", "check", "--cluster", cluster.source});
  const std::vector<Cell> before{
      Text(Msg::sos_check, {command}),
      Text(Msg::sos_users, {primary}),
      Text(Msg::sos_in_place, {primary}),
      Text(Msg::sos_off, {primary}),
      Text(Msg::sos_current, {standby}),
      Text(Msg::sos_force, {primary, standby, cluster.drbd ? cluster.drbd->resource : "RESOURCE"})};
  page.sections.push_back({Msg::sos_first, {Items{{}, before, true}}});
  const auto add = [&](const Procedure& procedure, Direction direction, const Text& proof) {
    const Procedure kept =
        leaving_suspended(procedure, check.situation.suspensions, cluster, direction);
    page.sections.emplace_back(procedure_section(kept, Secrets::masked))
        .parts.emplace_back(Paragraph{proof});
  };
  Procedure failover = failover_procedure(cluster, {primary}, standby);
  if (!failover.steps.empty() && cluster.runbook && cluster.runbook->restore_after_takeover)
    failover.note = Msg::sos_automatic;
  add(failover, Direction::other,
      sentences(last_proof(cluster, runs, primary, &RunSummary::takeover_ms),
                last_rehearsal(runs, primary)));
  add(failback_procedure(cluster, primary == home ? standby : primary), Direction::failback,
      last_proof(cluster, runs, home, &RunSummary::way_back_ms));
  return page;
}

}  // namespace ernstfall
