// service_key: `service` and `workloads` of a cluster file.
#include "harness/foundation/core/installed.h"
#include "harness/input/cluster/cluster_keys.h"
#include "harness/input/config/json_value.h"

namespace ernstfall {
namespace {

using yaml::Keys;
using yaml::required;

void health_keys(Keys& keys, HealthRequest& health) {
  keys.text("path", health.path, yaml::like("^/", "; expected a path, as /health"),
            "page to request");
  if (keys.reading() && !keys.given("json")) health.json = "{}";
  const auto parse = [&health](const std::string& text) -> Status {
    if (!OrderedJson::parse(text, nullptr, false).is_object())
      return fail(Errc::usage, "\"{}\" is not a JSON object; expected one as in {{key: value}}",
                  elide(text, 80));
    health.json = text;
    return {};
  };
  if (keys.given("json") && keys.yaml("json").IsMap())
    health.json = json_of_yaml(keys.yaml("json"), "json", keys.problems()).value_or("{}");
  else
    keys.value("json", health.json, {{"type", {"object", "string"}}, {"pattern", "^ *\\{"}}, parse,
               {"members that the answer must have: `{installed: true}`", "none"});
  keys.text("contains", health.contains, yaml::free_text(), "text that must be in the answer");
}

yaml::Format labels_format() {
  return yaml::like(
      "^[A-Za-z0-9][-A-Za-z0-9_./]*=[-A-Za-z0-9_.]+(,[A-Za-z0-9][-A-Za-z0-9_./"
      "]*=[-A-Za-z0-9_.]+)*$",
      "; expected labels, as app=cloud");
}

void pod_keys(Keys& keys, PodSelection& pods) {
  keys.text("namespace", pods.name_space, yaml::plain_name(), "the pods' namespace");
  keys.text("selector", pods.selector, labels_format(),
            required("their labels, such as `app=cloud` or `app=cloud,tier=web`"));
}

void container_keys(Keys& keys, ServiceContainers& containers) {
  bool is_podman = containers.engine == "podman";
  keys.choice("engine", is_podman, {"docker", "podman"}, "`docker` or `podman`, run by root");
  containers.engine = is_podman ? "podman" : "docker";
  keys.distinct_words("names", containers.names,
                      yaml::like("^[A-Za-z0-9][-A-Za-z0-9_.]*$",
                                 "; expected a container's name, as cloud-opencloud-1"),
                      required("those that use the volume"));
  keys.refuse_empty("names", "names: expected at least one container");
}

void workload_keys(Keys& keys, Workload& workload) {
  keys.text("name", workload.name,
            yaml::like("^(deployment|statefulset|cronjob)/[a-z0-9][-a-z0-9.]*$",
                       "; expected deployment/NAME, statefulset/NAME or cronjob/NAME"),
            required("`deployment/NAME`, `statefulset/NAME` or `cronjob/NAME`"));
  keys.text("namespace", workload.pods.name_space, yaml::plain_name(), "its namespace");
  yaml::About labels("the labels of its pods", "required, except for a CronJob");
  labels.is_required = keys.reading() && !workload.is_cron_job();
  keys.text("selector", workload.pods.selector, labels_format(), labels);
  keys.integer("replicas", workload.replicas, 1, 1000, "how many pods it is started with again");
  keys.text(
      "managed_by", workload.managed_by,
      yaml::like("^[a-z0-9]+/[-a-z0-9.]+/[a-z0-9][-a-z0-9.]*$", "; expected KIND/NAMESPACE/NAME"),
      {"`KIND/NAMESPACE/NAME` of what would undo a change, such as `application/argocd/home`",
       "nothing"});
}

}  // namespace

void access_keys(Keys& keys, WebAccess& access, const char* user_help, const char* password_help) {
  keys.text("resolve", access.resolve_address, address_format(),
            {"connect to this address instead", "DNS"});
  keys.path("ca", access.ca_file, {"CA certificate file", "the system's"});
  keys.text("user", access.user, yaml::free_text(), user_help);
  secret_key(keys, "password", access.password, password_help);
  if (access.user.empty()) keys.refuse("password", "a password without \"user\" is never sent");
}

void workloads_key(Keys& keys, std::vector<Workload>& workloads) {
  if (keys.writing() && workloads.empty()) return;
  keys.list("workloads", workloads, "a workload", workload_keys,
            {"the owners of the service's pods and of all other pods on the volume, the service's "
             "first; `init` finds them, and `plan` stops and moves them",
             "whatever has the labels of `service.pods`"});
}

void service_keys(Keys& keys, ServiceConfig& service, const Cluster& cluster) {
  keys.place(service.place);
  yaml::About url("`https://...` or `http://...`, without user and password",
                  "required, unless there is a `client`");
  url.is_required = keys.reading() && !keys.given("client");
  if (!keys.writing() || !service.has_client()) keys.text("url", service.url, url_format(), url);
  if (!keys.writing() || service.has_client())
    keys.command("client", service.client,
                 {"for a service without WebDAV: `[postgresql, CONNECTION]`, `[folder, PATH]`, or "
                  "a program of your own with its arguments",
                  "none"});
  keys.refuse_empty("client", "client: expected a program and its arguments");
  keys.schema(
      OrderedJson::parse(R"({"oneOf": [{"required": ["url"]}, {"required": ["client"]}]})"));
  if (service.has_client())
    for (const char* key : {"url", "resolve", "ca", "files", "direct", "health"})
      keys.refuse(key, fmt::format("{}: only for a web service, and not beside \"client\"", key));
  if (std::ranges::any_of(service.client, [](const std::string& word) {
        return matches_glob("*password=*", word) || matches_glob("*://*:*@*", word);
      }))
    keys.refuse("client",
                "client: arguments show in the process list; use \"user\" and \"password\"");
  access_keys(keys, service, "account for probes and the ledger",
              "the user's password; for OpenCloud, an app token");
  keys.text(
      "files", service.files_path,
      yaml::like("^/[-A-Za-z0-9._~!$&'()*+,;=:@%/]*$", "; expected a path, as /dav/spaces/ID"),
      {"percent-encoded WebDAV path for test files: `/dav/spaces/ID` is an OpenCloud space",
       "`/remote.php/dav/files/USER`"});
  if (!keys.writing() || !service.has_client())
    keys.texts("direct", service.direct_urls, node_format(cluster), url_format(),
               "node -> URL of the same service without the ingress");
  keys.words("units", service.units,
             yaml::like("[.]service$", "; expected a service, as apache2.service"),
             "the service's systemd units, such as `[apache2.service]`; if set, `assess` counts "
             "only faults on these as service failures");
  keys.mapping("pods", service.pods, pod_keys,
               {"the service's Kubernetes pods, of which one runs at a time", "none"});
  keys.mapping("containers", service.containers, container_keys,
               {"the service's containers, if Docker or Podman runs it", "none"});
  if (service.pods || !service.units.empty())
    keys.refuse("containers", R"(containers: not beside "pods" or "units")");
  keys.text("volume", service.volume, yaml::like("^/", "; expected a path, as /srv/cloud"),
            {"without `drbd`: where the nodes mount its data; `{volume}` in scenarios", "none"});
  if (cluster.drbd) keys.refuse("volume", R"(volume: with "drbd", its "mount" is the volume)");
  if (!keys.writing() || !service.has_client())
    keys.mapping("health", service.health, health_keys,
                 {"the service's health check: `\"{health}\"` in scenarios",
                  "`/status.php` with `{installed: true}`"});
  keys.duration("timeout", service.timeout, std::chrono::milliseconds(1),
                {"how long users wait for an answer: no probe of the service gives up sooner",
                 "each probe's `timeout`"});
  if (service.pods && !service.units.empty())
    keys.refuse("pods", "pods: the service runs in pods or as \"units\", not both");
}

Argv client_command(const ServiceConfig& service) {
  Argv argv = service.client;
  if (argv.empty() || argv.front().find('/') != std::string::npos) return argv;
  const std::filesystem::path shipped = data_folder() / "probes/clients" / argv.front();
  if (std::error_code ec; std::filesystem::is_regular_file(shipped, ec)) argv.front() = shipped;
  return argv;
}

}  // namespace ernstfall
