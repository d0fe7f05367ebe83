// pod_needs: finds host names in a pod's settings, and the Services that have them.
#include "harness/execution/path/pod_needs.h"

#include <array>
#include <set>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/pod_owners.h"
#include "harness/input/kubernetes/selectors.h"

namespace ernstfall {
namespace {

// LDAP, MySQL, NATS, PostgreSQL, Redis, MinIO and MongoDB.
constexpr std::array<std::int64_t, 7> kBackendPorts{389, 3306, 4222, 5432, 6379, 9000, 27017};

bool names_a_host(const std::string& setting) {
  return std::ranges::any_of(std::array{"host", "addr", "server", "endpoint"},
                             [key = lower_case(setting)](const char* word) {
                               return key.find(word) != std::string::npos;
                             });
}

struct NamedHosts {
  std::set<std::string> hosts;
  bool has_url = false;

  // A bare word, such as `postgres` in DB_USER, counts only where a host is expected.
  void take(const std::string& text, bool expects_host) {
    constexpr std::string_view kLetters = "abcdefghijklmnopqrstuvwxyz0123456789.-_";
    for (std::size_t end = 0, at = 0;
         (at = text.find_first_of(kLetters, end)) != std::string::npos;) {
      end = std::min(text.find_first_not_of(kLetters, at), text.size());
      std::string word = text.substr(at, end - at);
      if (word.ends_with('.')) word.pop_back();
      const std::string_view before(text.data(), at);
      const bool in_url = before.ends_with("://") || before.ends_with('@');
      const bool has_port =
          text[end] == ':' && std::isdigit(static_cast<unsigned char>(text[end + 1])) != 0;
      if (!in_url && (before.ends_with('/') || text.compare(end, 3, "://") == 0)) continue;
      if (expects_host || in_url || has_port || word.find('.') != std::string::npos)
        hosts.insert(word);
      has_url = has_url || (before.ends_with("://") && word != "localhost" && !is_ip_address(word));
    }
  }

  void take_setting(const std::string& name, const std::string& value) {
    for (const std::string& line : split(lower_case(value), '\n')) {
      if (trim(line).starts_with('#')) continue;
      const std::string key = lower_case(name) + line.substr(0, line.find_first_of(":="));
      take(line, names_a_host(key));
    }
  }

  bool names(const Json& service, const std::string& from_namespace) const {
    const std::string name = object_name(service);
    const std::string in_full = "." + name + "." + object_namespace(service);
    const bool is_near = object_namespace(service) == from_namespace;
    return std::ranges::any_of(hosts, [&](const std::string& host) {
      const std::string dotted = "." + host.substr(0, host.find(".svc"));
      return dotted.ends_with(in_full) ||
             (is_near && (host == name || host.ends_with("-0." + name)));
    });
  }
};

NamedHosts hosts_named_by(const ApiLists& api, const Json& pod) {
  NamedHosts named;
  for (const Json* container : all_containers(pod)) {
    for (const Json& variable : json_at(*container, {"env"}))
      named.take_setting(text_of(variable, "name"), text_of(variable, "value"));
    for (const char* list : {"command", "args"})
      named.take(join(texts_of(*container, list), " "), true);
    for (const char* probe : {"startupProbe", "readinessProbe", "livenessProbe"})
      named.take(join(texts_of(json_at(*container, {probe, "exec"}), "command"), " "), true);
  }
  for (const std::string& name : objects_used(pod, "configMap", true)) {
    const Json& data = json_at(api.item("config-maps", object_namespace(pod), name), {"data"});
    for (const auto& [key, value] : data.items()) named.take_setting(key, json_text_at(value, {}));
  }
  return named;
}

// From URLs, and from pairs such as DB_HOST and DB_PORT.
std::vector<Endpoint> endpoints_in_variables(const Json& pod) {
  std::map<std::string, std::string> variables;
  for (const Json* container : all_containers(pod))
    for (const Json& one : json_at(*container, {"env"}))
      variables[text_of(one, "name")] = text_of(one, "value");
  std::vector<Endpoint> found;
  for (const auto& [name, value] : variables) {
    // A password that looks like an address must not reach a report.
    if (!names_a_host(name) && value.find("://") == std::string::npos) continue;
    Endpoint one = endpoint_of(value);
    if (const auto port = variables.find(replace_all(name, "HOST", "PORT"));
        port != variables.end())
      parse_number(port->second, one.port);
    if (one.port > 0 && contains(one.host, '.') && is_alphanumeric(one.host, ".-") &&
        !starts_with_any(one.host, {"127.", "0."}))
      found.push_back(one);
  }
  return found;
}

bool is_backend_beside(const Json& service, const Json& pod) {
  return object_namespace(service) == object_namespace(pod) &&
         !objects_used(pod, "secret", true).empty() &&
         std::ranges::any_of(objects_of(json_at(service, {"spec"}), "ports"), [](const Json& port) {
           return contains(kBackendPorts, json_integer_at(port, {"port"}).value_or(0));
         });
}

bool reviews_new_pods(const Json& rule) {
  const auto covers = [&rule](const char* list, const char* word) {
    const Argv words = texts_of(rule, list);
    return contains(words, word) || contains(words, "*") || contains(words, "*/*");
  };
  return covers("apiGroups", "") && covers("resources", "pods") && covers("operations", "CREATE");
}

}  // namespace

Endpoint endpoint_of(const std::string& url) {
  const std::map<std::string, std::int64_t> usual_ports{
      {"http", 80},       {"https", 443},       {"ldap", 389},   {"ldaps", 636},
      {"postgres", 5432}, {"postgresql", 5432}, {"mysql", 3306}, {"redis", 6379}};
  const std::size_t slashes = url.find("://");
  const std::string rest = slashes == std::string::npos ? url : url.substr(slashes + 3);
  const std::string place = split(split(rest, '@').back(), '/').front();
  Endpoint one{host_of_url("tcp://" + split(place, ',').front())};
  if (const auto usual = usual_ports.find(url.substr(0, slashes)); usual != usual_ports.end())
    one.port = usual->second;
  parse_number(split(place, ':').back(), one.port);
  return one;
}

Argv objects_used(const Json& pod, const std::string& kind, bool with_optional) {
  Argv names;
  const auto take = [&](const Json& holder, const std::string& key) {
    const Json& reference = json_at(holder, {key.c_str()});
    if (reference.is_object() && (with_optional || !flag_of(reference, "optional")))
      add_once(names, text_of(reference, reference.contains("secretName") ? "secretName" : "name"));
  };
  for (const Json& volume : json_at(pod, {"spec", "volumes"})) {
    if (!with_optional && !is_mounted_in(json_at(pod, {"spec"}), volume)) continue;
    take(volume, kind);
    for (const Json& source : json_at(volume, {"projected", "sources"})) take(source, kind);
  }
  for (const Json* container : all_containers(pod)) {
    for (const Json& source : json_at(*container, {"envFrom"})) take(source, kind + "Ref");
    for (const Json& variable : json_at(*container, {"env"}))
      take(json_at(variable, {"valueFrom"}), kind + "KeyRef");
  }
  return names;
}

PodNeeds needs_of_pod(const ApiLists& api, const std::vector<Route>& routes, const Json& pod) {
  const NamedHosts named = hosts_named_by(api, pod);
  PodNeeds needs{{}, named.has_url, endpoints_in_variables(pod)};
  // Other services may share the pod's own host name, under other paths.
  std::set<std::string> public_hosts = named.hosts;
  for (const Route& route : routes)
    if (selects(route.pods, pod) && public_hosts.erase(host_of_url(route.url)) > 0)
      needs.looks_up_names = true;
  for (const Json& service : api.items("services")) {
    std::erase_if(needs.outside, [&](const Endpoint& one) {
      return NamedHosts{{one.host}}.names(service, object_namespace(pod)) ||
             json_at(service, {"spec", "clusterIP"}) == one.host;
    });
    if (is_behind_service(pod, service)) continue;
    const bool by_name = named.names(service, object_namespace(pod)) ||
                         std::ranges::any_of(routes, [&](const Route& route) {
                           return route.service == object_name(service) &&
                                  route.pods.name_space == object_namespace(service) &&
                                  public_hosts.contains(host_of_url(route.url));
                         });
    const bool is_certain =
        by_name || named.hosts.contains(json_text_at(service, {"spec", "clusterIP"}));
    needs.looks_up_names = needs.looks_up_names || by_name;
    if (is_certain || is_backend_beside(service, pod))
      needs.services.push_back({&service, is_certain});
  }
  return needs;
}

std::vector<Json> webhooks_for(const ApiLists& api, const Json& pod) {
  Json name_space = api.item("namespaces", "", object_namespace(pod));
  if (name_space.is_null())
    name_space["metadata"]["labels"]["kubernetes.io/metadata.name"] = object_namespace(pod);
  std::vector<Json> services;
  for (const char* section : {"validating-webhooks", "mutating-webhooks"})
    for (const Json& configuration : api.items(section))
      for (const Json& hook : json_at(configuration, {"webhooks"})) {
        const Json& service = json_at(hook, {"clientConfig", "service"});
        if (service.is_object() && text_of(hook, "failurePolicy") != "Ignore" &&
            std::ranges::any_of(objects_of(hook, "rules"), reviews_new_pods) &&
            matches_labels(json_at(hook, {"namespaceSelector"}), name_space) &&
            matches_labels(json_at(hook, {"objectSelector"}), pod))
          services.push_back(service);
      }
  return services;
}

}  // namespace ernstfall
