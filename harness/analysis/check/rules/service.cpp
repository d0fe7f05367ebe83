// service: whether users are served now, and go on to be.
#include "harness/analysis/check/rule.h"
#include "harness/foundation/core/addresses.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

std::string curl(const ServiceConfig& service) {
  return "curl -v " + shell_quote_word(service.url);
}

void judge_restart_policies(const LintFacts& facts, Look& look) {
  for (const HostFacts& host : facts.hosts) {
    if (!facts.cluster.runs_drbd(host.node)) continue;
    look.at(host.node);
    const auto* containers = look.need(host.containers);
    if (containers == nullptr) continue;
    for (const NodeContainer& one : *containers)
      if (std::ranges::any_of(facts.cluster.each_resource(), [&one](const Cluster& view) {
            return view.drbd && !view.drbd->mount.empty() && one.starts_without(view.drbd->mount);
          }))
        look.found(one.name + ": restart=" + one.restart_policy,
                   shell_quote(Argv{one.engine, "update", "--restart=no", one.name}));
  }
}

// As the probes and the ledger ask for them; curl wants to know the password itself.
std::string curl_files(const ServiceConfig& service) {
  return fmt::format("curl -i -u {} -X PROPFIND -H 'Depth: 0' {}", shell_quote_word(service.user),
                     shell_quote_word(webdav_url(service, "")));
}

void judge_durable_uploads(const LintFacts& facts, Look& look) {
  if (!facts.service || facts.service->product != kOpenCloudProduct || !facts.cluster.drbd) return;
  for (const HostFacts& host : facts.hosts) {
    if (!facts.cluster.runs_drbd(host.node)) continue;
    look.at(host.node);
    const auto* mounts = look.need(host.mounts);
    if (mounts == nullptr || host.has_flush_proxy()) continue;
    for (const MountFacts& mount : *mounts)
      if (mount.place == facts.cluster.drbd->mount && !mount.has("dirsync") && !mount.has("sync"))
        look.found(mount.place);
  }
}

const LintRule kServiceRules[] = {
    {.id = "service.answers",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_service,
     .why = Msg::lint_service_why,
     .source = "https://www.rfc-editor.org/rfc/rfc9110#name-server-error-5xx",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           constexpr int kNotFound = 404;
           constexpr int kServerError = 500;
           const ServiceConfig& config = service.config;
           if (config.has_client() &&
               (service.page || service.page.error().code != Errc::unreachable))
             return void(look.need(service.page));
           if (config.has_client())
             return look.about({}).found(
                 service.page.error().what,
                 shell_quote(client_command(config)) + " get ernstfall-check/key");
           if (!service.page)
             return look.about({}).found(config.url + ": " + service.page.error().what,
                                         curl(config));
           const int page = *look.need(service.page);
           if (page >= kServerError)
             return look.about({}).found(fmt::format("{}: {}", config.url, page), curl(config));
           // A proxy may answer every page with an apology and 200, and some have no first page.
           const int* health = look.need(service.health);
           if (health == nullptr) return;
           const std::string answers =
               fmt::format("{}: {}, {}: {}", config.url, page, config.health.path, *health);
           if (page == kNotFound && *health >= kNotFound)
             look.about({}).found(answers, curl(config));
           else if (!service.unhealthy.empty())
             look.about({}).found(
                 answers + ", " + service.unhealthy,
                 "curl -v " + shell_quote_word(service_request(config, config.health.path).url));
         }},
    {.id = "service.off-volume",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_off_volume,
     .why = Msg::lint_off_volume_why,
     .source = "proc(5): mountinfo",
     .judge =
         [](const HostFacts& host, Look& look) {
           if (const auto* mounts = look.need(host.off_volume))
             for (const std::string& mount : *mounts) look.found(mount);
         }},
    {.id = "service.login",
     .severity = LintSeverity::error,
     .blocks_upgrade = true,
     .title = Msg::lint_login,
     .why = Msg::lint_login_why,
     .source = "https://www.rfc-editor.org/rfc/rfc4918#section-9.1",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           constexpr int kMultiStatus = 207;
           constexpr int kNotFound = 404;
           const int* status = look.need(service.login);
           if (status == nullptr || *status == kMultiStatus) return;
           const std::string answer = fmt::format("PROPFIND: {}", *status);
           look.found(*status == kNotFound
                          ? Text(Msg::lint_login_folder, {answer, webdav_url(service.config, "")})
                          : Text(answer),
                      curl_files(service.config));
         }},
    {.id = "service.maintenance",
     .severity = LintSeverity::warning,
     .blocks_upgrade = true,
     .title = Msg::lint_maintenance,
     .why = Msg::lint_maintenance_why,
     .source = "status.php: maintenance",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           const bool* maintenance = look.need(service.maintenance);
           if (maintenance != nullptr && *maintenance) look.found("maintenance: true");
         }},
    {.id = "service.durable-uploads",
     .severity = LintSeverity::notice,
     .title = Msg::lint_durable,
     .why = Msg::lint_durable_why,
     .source = "docs/explanation/findings.md",
     .remedy = "durable-uploads",
     .judge = judge_durable_uploads},
    {.id = "service.restart-policy",
     .severity = LintSeverity::warning,
     .forbids = Forbids::unattended_restart,
     .title = Msg::lint_restart_policy,
     .why = Msg::lint_restart_policy_why,
     .source = "docs/how-to/containers.md",
     .judge = judge_restart_policies},
    {.id = "service.certificate",
     .severity = LintSeverity::error,
     .title = Msg::lint_certificate,
     .why = Msg::lint_certificate_why,
     .source = "https://letsencrypt.org/docs/integration-guide/#when-to-renew",
     .judge =
         [](const ServiceFacts& service, Look& look) {
           const int* days = look.need(service.certificate_days);
           if (days != nullptr && *days < kRenewalDays)
             look.about({}).found(
                 {Msg::lint_days_left, {service.config.url, std::to_string(*days)}},
                 curl(service.config));
         }},
    {.id = "service.plain-text",
     .severity = LintSeverity::warning,
     .title = Msg::lint_http,
     .why = Msg::lint_http_why,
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

}  // namespace

std::span<const LintRule> service_rules() {
  return kServiceRules;
}

}  // namespace ernstfall
