// ha: whether what should move the service by itself, such as the steps of `plan`, is able to.
#include "harness/analysis/check/rule.h"
#include "harness/analysis/remedy/steps.h"

namespace ernstfall {
namespace {

constexpr std::string_view kFenceConstraint = "drbd-fence-by-handler";

void judge_stopped(const NodeFacts& host, Look& look) {
  const Pairs units = look.each(pairs_of(host, "ha-units"));
  for (const auto& [unit, state] : std::map(units.begin(), units.end()))
    if (state != "active" && unit != "sbd.service")
      look.found(labelled(unit, state), "systemctl status " + shell_quote_word(unit));
}

// "0 1 Qdevice" among the members. One that does not vote is "0 0 Qdevice (votes 1)", or missing.
bool has_third_vote(const std::vector<std::string>& lines) {
  // With the algorithm lms a lost witness's vote is still listed, until the moment it is needed.
  for (const std::string& line : lines)
    if (line.starts_with("State:") && !line.ends_with("Connected")) return false;
  return std::ranges::any_of(lines, [](const std::string& line) {
    const std::vector<std::string> words = words_of(line);
    return words.size() > 2 && words[2] == "Qdevice" && parse_number<int>(words[1]) > 0;
  });
}

void judge_watchdog(const NodeFacts& host, Look& look) {
  const std::string sbd = look.each(ha_unit_state(host, "sbd.service"));
  if (sbd.empty() || look.each(ha_unit_state(host, "pacemaker.service")).empty()) return;
  if (sbd != "active")
    return look.found(labelled("sbd.service", sbd), "systemctl status sbd.service");
  // Where the kernel does not show its watchdogs, a running SBD is taken to have one.
  const auto states = look.need(host.lines("watchdogs"));
  if (states && !contains(*states, "unread") && !contains(*states, "active"))
    look.found(Msg::lint_ha_watchdog_what, "sbd query-watchdog");
}

std::string release_command(const std::string& hold) {
  if (starts_with_any(hold, {"cli-", kFenceConstraint}))
    return shell_quote({"cibadmin", "--delete", "--xpath", "//rsc_location[@id='" + hold + "']"});
  if (hold.ends_with(".disabled")) return "drbd-reactorctl enable";
  if (hold.starts_with("drbd-services@")) return "drbd-reactorctl evict --unmask";
  return "crm_mon -1";
}

// While the copies differ, the constraint is what keeps the older one from being promoted.
void judge_fence_constraint(const NodeFacts& host, Look& look) {
  const DrbdFacts* drbd = find_by(look.facts.drbd, &DrbdFacts::node, host.node);
  for (const std::string& id : look.each(host.lines("ha-holds")))
    if (drbd != nullptr && id.starts_with(kFenceConstraint) &&
        id.find("-" + drbd->resource + "-") != std::string::npos && look.knows(drbd->running()) &&
        drbd->state->fully_redundant())
      look.found(id, release_command(id));
}

void judge_authentication(const NodeFacts& host, Look& look) {
  const Argv lines = look.each(host.lines("corosync"));
  const auto count = [&lines](std::string_view key) {
    return std::ranges::count_if(lines, [key](const auto& line) { return line.starts_with(key); });
  };
  // The package's own configuration has one node, on the loopback address.
  if (count("ring0_addr") < 2) return;
  const bool has_hash =
      count("crypto_hash") > 0 ? count("crypto_hash none") == 0 : count("secauth on") > 0;
  const char* edit = "editor /etc/corosync/corosync.conf";
  if (!has_hash) look.found("crypto_hash: none", edit);
  if (count("tls off") > 0) look.found("tls: off", edit);
}

void judge_ingress_certificate(const NodeFacts& host, Look& look) {
  for (const auto& [name, days] : look.each(expiries_of(host, "ingress-certificate"))) {
    if (!days)
      look.unknown("the certificate of the second ingress has no date");
    else if (*days < kRenewalDays)
      look.about(name).found(
          {Msg::lint_days_left, {name, std::to_string(*days)}},
          "grep crt /etc/haproxy/second-ingress.cfg  # renew that file, then: systemctl "
          "restart second-ingress");
  }
}

void judge_flush_proxy(const ClusterFacts& facts, Look& look) {
  const bool is_used = std::ranges::any_of(facts.nodes, [](const NodeFacts& host) {
    const Fact<std::string> state = ha_unit_state(host, kFlushProxy);
    return state && !state->empty();
  });
  for (const NodeFacts& host : facts.nodes) {
    if (!facts.cluster.runs_drbd(host.node)) continue;
    const Fact<std::string> state = ha_unit_state(host, kFlushProxy);
    look.at(host.node).knows(state);
    const bool has_copy = facts.cluster.find_node(host.node)->has_copy();
    if (is_used && has_copy && state.or_none() == "")
      look.found(labelled("flush-proxy.service", "disabled"),
                 "systemctl status flush-proxy.service");
  }
  if (!is_used || !facts.service) return;
  look.at({});
  const ServiceFacts& service = *facts.service;
  if (!service.health) return look.unknown(service.health.error().what);
  if (service.passed_flush_proxy) return;
  // An ingress that cannot reach the service answers by itself.
  if (*service.health / 100 != 2)
    look.unknown(fmt::format("{}: {}", service.config.health.path, *service.health));
  else
    look.found({Msg::lint_flush_proxy_what, {service.config.url}},
               "nft list table ip flush_proxy  # on the Primary");
}

void judge_daemon(const NodeFacts& host, const std::string& daemon, Look& look) {
  const auto status = look.need(host.word(daemon));
  if (status && *status != "ok") look.about(daemon).found(*status, "journalctl -u " + daemon);
}

// The lines of the steps of `plan` are "STEP SCRIPT version|changed|broken|unknown DETAIL".
Result<bool> is_current_part(const Argv& words) {
  if (words[3].starts_with(kOwnVersion)) return true;
  static const Result<Remedies> kShipped = load_remedies();
  if (!kShipped) return tl::unexpected(kShipped.error());
  const Remedy* remedy = find_by(kShipped->all, &Remedy::name, words[0]);
  if (remedy == nullptr) return false;
  const RemedyPart* part = find_by(remedy->parts, &RemedyPart::script, words[1]);
  return part != nullptr && part->version() == words[3];
}

void judge_old_steps(const NodeFacts& host, Look& look) {
  const Argv old = look.each(host.lines("old-steps"));
  std::set<std::string> steps(old.begin(), old.end());
  for (const std::string& line : look.each(host.lines("steps")))
    if (const Argv words = words_of(line);
        words.size() > 3 && words[2] == "version" && look.need(is_current_part(words)) == false)
      steps.insert(words[0]);
  for (const std::string& step : steps) look.found(step);
}

// A line that is not understood counts as unknown.
void judge_steps(const NodeFacts& host, std::string_view flaw, Look& look) {
  auto lines = look.need(host.lines("steps"));
  if (!lines) return;
  if (host.sections.contains("verified-steps"))
    std::ranges::move(look.each(host.lines("verified-steps")), std::back_inserter(*lines));
  for (const std::string& line : *lines) {
    const Argv words = words_of(line);
    const std::string detail =
        words.size() > 3 ? join(Argv(words.begin() + 3, words.end()), " ") : "";
    if (detail.empty())
      look.unknown(line);
    else if (words[2] == flaw)
      look.found(labelled(words[0], detail));
    else if (!contains(Argv{"version", "changed", "broken"}, words[2]))
      look.unknown(words[0] + ": " + detail);
  }
}

}  // namespace

const std::vector<LintRule> kHaRules{
    {.id = "ha.stopped",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_ha_stopped,
     .source = "systemctl(1): is-enabled, is-active",
     .judge = judge_stopped},
    {.id = "ha.third-vote",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_third_vote,
     .source = "corosync-qdevice(8)",
     .judge =
         [](const NodeFacts& host, Look& look) {
           if (look.need(host.lines("votes").map(has_third_vote)) == false)
             look.found(Msg::lint_third_vote_what,
                        "systemctl start corosync-qdevice && corosync-qdevice-tool -s");
         }},
    {.id = "ha.watchdog",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ha_watchdog,
     .source = "sbd(8): SBD_WATCHDOG_DEV",
     .judge = judge_watchdog},
    {.id = "ha.fence-constraint",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_fence_constraint,
     .source = "drbd.conf(5): fence-peer, after-resync-target",
     .judge = judge_fence_constraint},
    {.id = "ha.promoter",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .title = Msg::lint_promoter_held,
     .source = "crm_resource(8): --clear; drbd-reactorctl(1): evict",
     .judge =
         [](const NodeFacts& host, Look& look) {
           for (const std::string& hold : look.each(host.lines("ha-holds")))
             if (!hold.starts_with(kFenceConstraint)) look.found(hold, release_command(hold));
         }},
    {.id = "ha.unauthenticated",
     .severity = LintSeverity::warning,
     .title = Msg::lint_open_votes,
     .source = "corosync.conf(5): crypto_hash; corosync-qdevice(8): tls",
     .judge = judge_authentication},
    {.id = "ha.second-ingress",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_second_ingress,
     .source = "docs/how-to/plan.md",
     .judge =
         [](const NodeFacts& host, Look& look) {
           const std::string status = look.each(host.word("second-ingress"));
           if (status == "000" || status.starts_with('5'))
             look.found("HTTP " + status, "journalctl -u second-ingress");
         }},
    {.id = "ha.ingress-certificate",
     .severity = LintSeverity::warning,
     .title = Msg::lint_ingress_certificate,
     .source = "https://letsencrypt.org/docs/integration-guide/#when-to-renew",
     .judge = judge_ingress_certificate},
    {.id = "ha.route",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_route,
     .source = "docs/how-to/provider.md",
     .judge = [](const NodeFacts& host, Look& look) { judge_daemon(host, "route-keeper", look); }},
    {.id = "ha.node-dns",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_node_dns,
     .source = "docs/how-to/k3s.md",
     .judge = [](const NodeFacts& host, Look& look) { judge_daemon(host, "node-dns", look); }},
    {.id = "ha.flush-proxy",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_flush_proxy,
     .source = "docs/how-to/durable-uploads.md",
     .judge = judge_flush_proxy},
    {.id = "ha.old-steps",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_old_steps,
     .source = "docs/how-to/plan.md",
     .judge = judge_old_steps},
    {.id = "ha.changed-steps",
     .severity = LintSeverity::warning,
     .title = Msg::lint_changed_steps,
     .source = "docs/how-to/plan.md",
     .judge = [](const NodeFacts& host, Look& look) { judge_steps(host, "changed", look); }},
    {.id = "ha.step-conditions",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_step_conditions,
     .source = "docs/how-to/plan.md",
     .judge = [](const NodeFacts& host, Look& look) { judge_steps(host, "broken", look); }},
};

}  // namespace ernstfall
