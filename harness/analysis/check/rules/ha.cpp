// ha: whether what should move the service by itself, such as the steps of `plan`, is able to.
#include <algorithm>

#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace ha_rules {
namespace {

constexpr std::string_view kFenceConstraint = "drbd-fence-by-handler";

void judge_stopped(const HostFacts& host, Look& look) {
  const auto* units = look.need(host.ha_units);
  if (units == nullptr) return;
  for (const auto& [unit, state] : *units)
    if (state != "active" && unit != "sbd.service")
      look.found(labelled(unit, state), "systemctl status " + shell_quote_word(unit));
}

void judge_third_vote(const HostFacts& host, Look& look) {
  const bool* has_vote = look.need(host.has_third_vote);
  if (has_vote != nullptr && !*has_vote)
    look.found(Msg::lint_third_vote_what,
               "systemctl start corosync-qdevice && corosync-qdevice-tool -s");
}

void judge_watchdog(const HostFacts& host, Look& look) {
  const auto* units = look.need(host.ha_units);
  if (units == nullptr || !units->contains("sbd.service") || !units->contains("pacemaker.service"))
    return;
  if (units->at("sbd.service") != "active")
    return look.found(labelled("sbd.service", units->at("sbd.service")),
                      "systemctl status sbd.service");
  // Where the kernel does not show its watchdogs, a running SBD is taken to have one.
  const auto* states = look.need(host.watchdogs);
  if (states != nullptr && !contains(*states, "unread") && !contains(*states, "active"))
    look.found(Msg::lint_ha_watchdog_what, "sbd query-watchdog");
}

// While the copies differ, the constraint is what keeps the older one from being promoted.
void judge_fence_constraint(const LintFacts& facts, Look& look) {
  for (const HostFacts& host : facts.hosts) {
    look.at(host.node);
    const auto* holds = look.need(host.ha_holds);
    const DrbdFacts* drbd = find_by(facts.drbd, &DrbdFacts::node, host.node);
    if (holds == nullptr || drbd == nullptr) continue;
    for (const std::string& id : *holds) {
      if (!id.starts_with(kFenceConstraint) ||
          id.find("-" + drbd->resource + "-") == std::string::npos)
        continue;
      const DrbdNodeState* state = look.need(drbd->state);
      if (state != nullptr && state->fully_redundant())
        look.found(id, shell_quote({"cibadmin", "--delete", "--xpath",
                                    "//rsc_location[@id='" + id + "']"}));
    }
  }
}

std::string release_command(const std::string& hold) {
  if (hold.starts_with("cli-"))
    return shell_quote({"cibadmin", "--delete", "--xpath", "//rsc_location[@id='" + hold + "']"});
  if (hold.ends_with(".disabled")) return "drbd-reactorctl enable";
  if (hold.starts_with("drbd-services@")) return "drbd-reactorctl evict --unmask";
  return "crm_mon -1";
}

void judge_promoter(const HostFacts& host, Look& look) {
  const auto* holds = look.need(host.ha_holds);
  if (holds == nullptr) return;
  for (const std::string& hold : *holds)
    if (!hold.starts_with(kFenceConstraint)) look.found(hold, release_command(hold));
}

void judge_authentication(const HostFacts& host, Look& look) {
  const auto* lines = look.need(host.corosync);
  if (lines == nullptr) return;
  const auto count = [lines](std::string_view key) {
    return std::ranges::count_if(*lines,
                                 [key](const std::string& line) { return line.starts_with(key); });
  };
  // The package's own configuration has one node, on the loopback address.
  if (count("ring0_addr") < 2) return;
  const bool has_hash =
      count("crypto_hash") > 0 ? count("crypto_hash none") == 0 : count("secauth on") > 0;
  const char* edit = "editor /etc/corosync/corosync.conf";
  if (!has_hash) look.found("crypto_hash: none", edit);
  if (count("tls off") > 0) look.found("tls: off", edit);
}

void judge_ingress_certificate(const HostFacts& host, Look& look) {
  const auto* certificates = look.need(host.ingress_certificate);
  if (certificates == nullptr) return;
  for (const ExpiryFacts& one : *certificates) {
    if (!one.days)
      look.unknown("the certificate of the second ingress has no date");
    else if (*one.days < kRenewalDays)
      look.about(one.name).found(
          {Msg::lint_days_left, {one.name, std::to_string(*one.days)}},
          "grep crt /etc/haproxy/second-ingress.cfg  # renew that file, then: systemctl "
          "restart second-ingress");
  }
}

void judge_flush_proxy(const LintFacts& facts, Look& look) {
  const bool is_used = std::ranges::any_of(facts.hosts, &HostFacts::has_flush_proxy);
  for (const HostFacts& host : facts.hosts) {
    if (!facts.cluster.runs_drbd(host.node)) continue;
    look.at(host.node);
    const bool is_known =
        look.need(host.ha_units) != nullptr || host.ha_units.error().code == Errc::unsupported;
    const bool has_copy = facts.cluster.find_node(host.node)->has_copy();
    if (is_used && is_known && has_copy && !host.has_flush_proxy())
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

void judge_status(const Result<std::string>& fact, const std::string& daemon, Look& look) {
  const std::string* status = look.need(fact);
  if (status != nullptr && *status != "ok")
    look.about(daemon).found(*status, "journalctl -u " + daemon);
}

void judge_old_steps(const HostFacts& host, Look& look) {
  std::set<std::string> steps;
  if (const auto* old = look.need(host.old_steps)) steps.insert(old->begin(), old->end());
  if (const auto* findings = look.need(host.steps))
    for (const StepFinding& one : *findings)
      if (one.kind == StepFinding::Kind::outdated) steps.insert(one.step);
  for (const std::string& step : steps) look.found(step);
}

void judge_steps(const HostFacts& host, StepFinding::Kind kind, Look& look) {
  const auto* findings = look.need(host.steps);
  if (findings == nullptr) return;
  for (const StepFinding& one : *findings) {
    if (one.kind == kind) look.found(labelled(one.step, one.detail));
    if (one.kind == StepFinding::Kind::unknown) look.unknown(one.detail);
  }
}

const LintRule kRules[] = {
    {.id = "ha.stopped",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_ha_stopped,
     .why = Msg::lint_ha_stopped_why,
     .source = "systemctl(1): is-enabled, is-active",
     .judge = judge_stopped},
    {.id = "ha.third-vote",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_third_vote,
     .why = Msg::lint_third_vote_why,
     .source = "corosync-qdevice(8)",
     .judge = judge_third_vote},
    {.id = "ha.watchdog",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_ha_watchdog,
     .why = Msg::lint_ha_watchdog_why,
     .source = "sbd(8): SBD_WATCHDOG_DEV",
     .judge = judge_watchdog},
    {.id = "ha.fence-constraint",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_fence_constraint,
     .why = Msg::lint_fence_constraint_why,
     .source = "drbd.conf(5): fence-peer, after-resync-target",
     .judge = judge_fence_constraint},
    {.id = "ha.promoter",
     .severity = LintSeverity::warning,
     .title = Msg::lint_promoter_held,
     .why = Msg::lint_promoter_held_why,
     .source = "crm_resource(8): --clear; drbd-reactorctl(1): evict",
     .judge = judge_promoter},
    {.id = "ha.unauthenticated",
     .severity = LintSeverity::warning,
     .title = Msg::lint_open_votes,
     .why = Msg::lint_open_votes_why,
     .source = "corosync.conf(5): crypto_hash; corosync-qdevice(8): tls",
     .judge = judge_authentication},
    {.id = "ha.second-ingress",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_second_ingress,
     .why = Msg::lint_second_ingress_why,
     .source = "docs/how-to/plan.md",
     .judge =
         [](const HostFacts& host, Look& look) {
           const std::string* status = look.need(host.second_ingress);
           if (status != nullptr && (*status == "000" || status->starts_with('5')))
             look.found("HTTP " + *status, "journalctl -u second-ingress");
         }},
    {.id = "ha.ingress-certificate",
     .severity = LintSeverity::warning,
     .title = Msg::lint_ingress_certificate,
     .why = Msg::lint_ingress_certificate_why,
     .source = "https://letsencrypt.org/docs/integration-guide/#when-to-renew",
     .judge = judge_ingress_certificate},
    {.id = "ha.route",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_route,
     .why = Msg::lint_route_why,
     .source = "docs/how-to/provider.md",
     .judge = [](const HostFacts& host,
                 Look& look) { judge_status(host.route_keeper, "route-keeper", look); }},
    {.id = "ha.node-dns",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_node_dns,
     .why = Msg::lint_node_dns_why,
     .source = "docs/how-to/k3s.md",
     .judge = [](const HostFacts& host,
                 Look& look) { judge_status(host.node_dns, "node-dns", look); }},
    {.id = "ha.flush-proxy",
     .severity = LintSeverity::error,
     .title = Msg::lint_flush_proxy,
     .why = Msg::lint_flush_proxy_why,
     .source = "docs/how-to/durable-uploads.md",
     .judge = judge_flush_proxy},
    {.id = "ha.old-steps",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_old_steps,
     .why = Msg::lint_old_steps_why,
     .source = "docs/how-to/plan.md",
     .judge = judge_old_steps},
    {.id = "ha.changed-steps",
     .severity = LintSeverity::warning,
     .title = Msg::lint_changed_steps,
     .why = Msg::lint_changed_steps_why,
     .source = "docs/how-to/plan.md",
     .judge = [](const HostFacts& host,
                 Look& look) { judge_steps(host, StepFinding::Kind::changed, look); }},
    {.id = "ha.step-conditions",
     .severity = LintSeverity::error,
     .title = Msg::lint_step_conditions,
     .why = Msg::lint_step_conditions_why,
     .source = "docs/how-to/plan.md",
     .judge = [](const HostFacts& host,
                 Look& look) { judge_steps(host, StepFinding::Kind::broken, look); }},
};

}  // namespace
}  // namespace ha_rules

std::span<const LintRule> ha_lint_rules() {
  return ha_rules::kRules;
}

}  // namespace ernstfall
