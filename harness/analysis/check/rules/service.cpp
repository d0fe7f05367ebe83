// service: whether users are served now, and go on to be.
#include "harness/analysis/check/rule.h"
#include "harness/execution/facts/containers.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/drbd/version.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

std::string curl(const ServiceConfig& service) {
  return "curl -v " + shell_quote_word(service.url);
}

void judge_restart_policies(const NodeFacts& host, Look& look) {
  if (!look.facts.cluster.runs_drbd(host.node)) return;
  for (const NodeContainer& one : look.each(containers_of(host)))
    if (std::ranges::any_of(volume_mounts(look.facts.cluster), [&one](const std::string& mount) {
          return !mount.empty() && one.starts_without(mount);
        }))
      look.found(one.name + ": restart=" + one.restart_policy,
                 shell_quote(Argv{one.engine, "update", "--restart=no", one.name}));
}

// As the probes and the ledger ask for them; curl wants to know the password itself.
std::string curl_files(const ServiceConfig& service) {
  return fmt::format("curl -i -u {} -X PROPFIND -H 'Depth: 0' {}", shell_quote_word(service.user),
                     shell_quote_word(webdav_url(service, "")));
}

bool volume_is_full(const ClusterFacts& facts) {
  const NodeFacts* const primary = facts.find(facts.primary());
  if (primary == nullptr) return false;
  const auto spaces = free_space_of(*primary, "space");
  const Argv mounts = volume_mounts(facts.cluster);
  return spaces && std::ranges::any_of(*spaces, [&mounts](const auto& space) {
           const auto& [place, free_kib, used_percent] = space;
           return used_percent >= 100 && contains(mounts, place);
         });
}

void judge_login_provider(const ServiceFacts& service, Look& look) {
  const auto provider = look.need(service.provider);
  if (!provider || provider->state == LoginProvider::State::works) return;
  const std::string seen = provider->issuer + ": " + provider->trouble;
  const LoginEvidence evidence{*provider, look.facts.provider_sights};
  if (!logins_state(evidence).are_harmed())
    return look.unknown(evidence.sights.empty() ? seen : seen + "; a node gets its answer");
  look.about(provider->issuer).found(seen, "curl -v " + shell_quote_word(provider->asked.url));
}

void judge_way_to_provider(const ClusterFacts& facts, Look& look) {
  if (!facts.service || facts.provider_inside.empty() || !look.knows(facts.service->provider))
    return;
  const LoginEvidence logins = facts.logins().value();
  const bool fails = !logins.flaw_inside().empty();
  for (const InsideSight& one : logins.inside) {
    look.at(one.node);
    look.judged();
    if (!one.flaw)
      look.unknown(one.flaw.error().what);
    else if (fails)
      look.found(fmt::format("{}: OpenCloud {}", logins.provider.issuer, *one.flaw));
  }
}

// From 8.1 on, OpenCloud has NATS 2.15; see opencloud_damage.sh. These options rule that damage out.
void judge_start_after_cut(const NodeFacts& host, Look& look) {
  constexpr VersionNumbers kFirstThatFails{8, 1, 0};
  constexpr std::array kSafeOptions{"nodioread_nolock", "nodelalloc", "data=journal"};
  const auto& service = look.facts.service;
  const Cluster& cluster = look.facts.cluster;
  if (!service || service->product != kOpenCloudProduct || !cluster.runs_drbd(host.node)) return;
  const auto version = version_numbers(service->version);
  if (!version) return;
  for (const Mount& mount : look.each(mounts_of(host)))
    if (*version >= kFirstThatFails && mount.place == cluster.drbd->mount && mount.type == "ext4" &&
        std::ranges::none_of(kSafeOptions, [&mount](const char* one) { return mount.has(one); }))
      look.found(mount.place, "mount -o remount,dioread_lock " + shell_quote_word(mount.place));
}

void judge_durable_uploads(const NodeFacts& host, Look& look) {
  const auto& service = look.facts.service;
  const Cluster& cluster = look.facts.cluster;
  if (!service || service->product != kOpenCloudProduct || !cluster.runs_drbd(host.node)) return;
  for (const Mount& mount : look.each(mounts_of(host)))
    if (mount.place == cluster.drbd->mount && !mount.has("dirsync") && !mount.has("sync") &&
        look.unless_unknown(ha_unit_state(host, kFlushProxy)) == "")
      look.found(mount.place);
}

// What fails only here, or with this machine's link, is no finding about the service.
bool is_hidden(const ServiceFacts& service, Look& look) {
  const UsersState users = look.facts.users();
  const bool hidden =
      service.sight().is_in_doubt() && users.is_hidden() && users.reason != UsersReason::cannot_ask;
  if (hidden) look.unknown(users.why.english());
  return hidden;
}

void judge_answers(const ServiceFacts& service, Look& look) {
  if (!service.sight().needs_login() && is_hidden(service, look)) return;
  constexpr int kNotFound = 404;
  constexpr int kServerError = 500;
  const ServiceConfig& config = service.config;
  if (!service.page && config.has_client() && service.page.error().code == Errc::unreachable)
    return look.about({}).found(service.page.error().what,
                                shell_quote(client_command(config)) + " get ernstfall-check/key");
  if (!service.page && !config.has_client() && service.page.error().code != Errc::busy)
    return look.about({}).found(config.url + ": " + service.page.error().what, curl(config));
  const auto page = look.need(service.page);
  if (!page || config.has_client()) return;
  if (*page >= kServerError)
    return look.about({}).found(fmt::format("{}: {}", config.url, *page), curl(config));
  // A proxy may answer every page with an apology and 200, and some have no first page.
  const auto health = look.need(service.health);
  if (!health) return;
  const std::string answers =
      fmt::format("{}: {}, {}: {}", config.url, *page, config.health.path, *health);
  if (*page == kNotFound && *health >= kNotFound)
    look.about({}).found(answers, curl(config));
  else if (!service.unhealthy.empty())
    look.about({}).found(
        answers + ", " + service.unhealthy,
        "curl -v " + shell_quote_word(service_request(config, config.health.path).url));
}

}  // namespace

const std::vector<LintRule> kServiceRules{
    {.id = "service.answers",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_service,
     .source = "https://www.rfc-editor.org/rfc/rfc9110#name-server-error-5xx",
     .judge = judge_answers},
    {.id = "service.off-volume",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_off_volume,
     .source = "proc(5): mountinfo",
     .judge = EachLine{"off-volume"}},
    {.id = "service.login",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_login,
     .source = "https://www.rfc-editor.org/rfc/rfc4918#section-9.1",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           constexpr int kMultiStatus = 207;
           constexpr int kNotFound = 404;
           const auto status = look.need(service.login);
           if (!status || *status == kMultiStatus || is_hidden(service, look)) return;
           const std::string answer = fmt::format("PROPFIND: {}", *status);
           const bool may_be_space = *status == kUnauthorized &&
                                     service.product == kOpenCloudProduct &&
                                     volume_is_full(look.facts);
           look.found(*status == kNotFound
                          ? Text(Msg::lint_login_folder, {answer, webdav_url(service.config, "")})
                      : may_be_space ? Text(Msg::lint_login_no_space, {answer})
                                     : Text(answer),
                      curl_files(service.config));
         }},
    {.id = "service.login-provider",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_provider,
     .source = "https://openid.net/specs/openid-connect-discovery-1_0.html",
     .judge = judge_login_provider},
    {.id = "service.way-to-provider",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_way_to_provider,
     .source = "https://github.com/opencloud-eu/opencloud: services/proxy",
     .judge = judge_way_to_provider},
    {.id = "service.stuck-uploads",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_stuck,
     .source = "docs/how-to/troubleshooting.md",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           // Before 8.1, even a list takes the server's events unless that variable is set.
           for (const std::string& folder : look.each(service.stuck_folders))
             look.found(folder + ": HTTP 425",
                        "OC_ASYNC_UPLOADS=false opencloud storage-users uploads sessions "
                        "--processing");
         }},
    {.id = "service.maintenance",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_maintenance,
     .source = "status.php: maintenance",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           if (look.need(service.maintenance) == true) look.found("maintenance: true");
         }},
    {.id = "service.start-after-cut",
     .severity = LintSeverity::warning,
     .title = Msg::lint_start_after_cut,
     .source = "docs/explanation/findings.md",
     .judge = judge_start_after_cut},
    {.id = "service.durable-uploads",
     .severity = LintSeverity::notice,
     .title = Msg::lint_durable,
     .source = "docs/explanation/findings.md",
     .remedy = "durable-uploads",
     .judge = judge_durable_uploads},
    {.id = "service.restart-policy",
     .severity = LintSeverity::warning,
     .hinders = {.reboot = true},
     .forbids = Forbids::unattended_restart,
     .title = Msg::lint_restart_policy,
     .source = "docs/how-to/containers.md",
     .judge = judge_restart_policies},
    {.id = "service.certificate",
     .severity = LintSeverity::error,
     .title = Msg::lint_certificate,
     .source = "https://letsencrypt.org/docs/integration-guide/#when-to-renew",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           const auto days = look.need(service.certificate_days);
           if (days && *days < kRenewalDays)
             look.about({}).found(
                 {Msg::lint_days_left, {service.config.url, std::to_string(*days)}},
                 curl(service.config));
         }},
    {.id = "service.plain-text",
     .severity = LintSeverity::warning,
     .title = Msg::lint_http,
     .source = "https://www.rfc-editor.org/rfc/rfc7617#section-4",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           const std::string& url = service.config.url;
           const std::string& address = service.config.resolve_address;
           look.judged();
           if (url.starts_with("http://") &&
               !is_private_address(address.empty() ? host_of_url(url) : address))
             look.found(url);
         }},
};

}  // namespace ernstfall
