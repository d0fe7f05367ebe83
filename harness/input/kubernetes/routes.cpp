// routes: from an Ingress, a Gateway's HTTPRoute or Traefik's IngressRoute to a Service and its pods.
#include "harness/input/kubernetes/routes.h"

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace routes {
namespace {

// Whatever its scheme and port, and with one slash at the end. No URL parser takes "*" for a host.
std::string host_and_path(const std::string& url) {
  const std::size_t host = url.find("//") + 2;
  const std::size_t path = std::min(url.find('/', host), url.size());
  const std::string parsed = host_of_url(url);
  std::string text =
      lower_case(parsed.empty() ? url.substr(host, path - host) : parsed) + url.substr(path);
  return text.ends_with('/') ? text : text + "/";
}

// Of Host(`a`, `b`) in a rule of Traefik's: a and b.
std::vector<std::string> arguments_of(const std::string& rule, const std::string& matcher) {
  std::vector<std::string> all;
  for (std::size_t at = 0; (at = rule.find(matcher + "(", at)) != std::string::npos; ++at) {
    if (at > 0 && rule[at - 1] == '!') continue;
    std::string call = rule.substr(at, rule.find(')', at) - at);
    std::ranges::replace(call, '"', '`');
    const std::vector<std::string> parts = split(call, '`');
    for (std::size_t i = 1; i < parts.size(); i += 2) all.push_back(parts[i]);
  }
  return all;
}

// A reference without a namespace means that of the object that holds it.
std::string namespace_meant(const Json& reference, const Json& holder) {
  const std::string named = json_text_at(reference, {"namespace"});
  return named.empty() ? object_namespace(holder) : named;
}

struct Entrance {
  bool has_tls = false;
  std::vector<std::string> hosts = {};
  std::vector<std::string> prefixes = {};  // none: every path
};

struct Routes {
  const ApiLists& api;
  std::string any_host;
  std::vector<Route> all = {};

  // Of an HTTPRoute's Gateway, or from the annotation that older Ingresses have.
  std::string class_of(const Json& holder) const {
    const std::vector<Json> parents = objects_of(json_at(holder, {"spec"}), "parentRefs");
    if (parents.empty())
      return json_text_at(holder, {"metadata", "annotations", "kubernetes.io/ingress.class"});
    return json_text_at(
        api.item("gateways", namespace_meant(parents[0], holder), text_of(parents[0], "name")),
        {"spec", "gatewayClassName"});
  }

  void add(Entrance entrance, const Json& service, const Json& holder) {
    Route route;
    const std::string& name_space = route.pods.name_space = namespace_meant(service, holder);
    route.pods.selector = label_selector(json_at(
        api.item("services", name_space, json_text_at(service, {"name"})), {"spec", "selector"}));
    if (route.pods.selector.empty()) return;
    route.service = json_text_at(service, {"name"});
    route.ingress_class = json_text_at(holder, {"spec", "ingressClassName"});
    if (route.ingress_class.empty()) route.ingress_class = class_of(holder);
    for (const Json& pod : api.items("pods"))
      if (selects(route.pods, pod))
        api.add_storage(json_at(pod, {"spec"}), name_space, route.storage);
    if (entrance.prefixes.empty()) entrance.prefixes = {"/"};
    std::erase(entrance.hosts, "");
    if (entrance.hosts.empty() && !any_host.empty()) entrance.hosts = {"*"};
    route.names_host = contains(entrance.hosts, any_host);
    for (std::string& host : entrance.hosts)
      if (matches_glob(host, any_host)) host = any_host;
    for (const std::string& host : entrance.hosts)
      for (const std::string& prefix : entrance.prefixes) {
        // Some controllers take a regular expression.
        route.url = (entrance.has_tls ? "https://" : "http://") +
                    host_and_path("http://" + host + prefix.substr(0, prefix.find_first_of("(*")));
        all.push_back(route);
      }
  }

  void add_ingress(const Json& ingress) {
    for (const Json& rule : json_at(ingress, {"spec", "rules"}))
      for (const Json& path : json_at(rule, {"http", "paths"}))
        add({!json_at(ingress, {"spec", "tls"}).empty(),
             {json_text_at(rule, {"host"})},
             {json_text_at(path, {"path"})}},
            json_at(path, {"backend", "service"}), ingress);
  }

  Entrance gateways_of(const Json& route) const {
    Entrance entrance;
    for (const Json& parent : json_at(route, {"spec", "parentRefs"})) {
      const std::string section = json_text_at(parent, {"sectionName"});
      const Json gateway =
          api.item("gateways", namespace_meant(parent, route), json_text_at(parent, {"name"}));
      for (const Json& listener : json_at(gateway, {"spec", "listeners"})) {
        if (!section.empty() && section != json_text_at(listener, {"name"})) continue;
        entrance.has_tls = entrance.has_tls || json_text_at(listener, {"protocol"}) == "HTTPS";
        add_once(entrance.hosts, json_text_at(listener, {"hostname"}));
      }
    }
    return entrance;
  }

  void add_http_route(const Json& route) {
    Entrance entrance = gateways_of(route);
    if (const Json& own = json_at(route, {"spec", "hostnames"}); !own.empty())
      entrance.hosts = pluck(own, [](const Json& host) { return json_text_at(host, {}); });
    for (const Json& rule : json_at(route, {"spec", "rules"})) {
      entrance.prefixes = pluck(json_at(rule, {"matches"}), [](const Json& match) {
        return json_text_at(match, {"path", "value"});
      });
      for (const Json& service : json_at(rule, {"backendRefs"})) add(entrance, service, route);
    }
  }

  void add_traefik_route(const Json& route) {
    const bool has_tls = json_at(route, {"spec"}).contains("tls") ||
                         contains(json_at(route, {"spec", "entryPoints"}), Json("websecure"));
    for (const Json& rule : json_at(route, {"spec", "routes"})) {
      const std::string match = json_text_at(rule, {"match"});
      Entrance entrance{has_tls, arguments_of(match, "Host"), arguments_of(match, "PathPrefix")};
      std::ranges::move(arguments_of(match, "Path"), std::back_inserter(entrance.prefixes));
      for (const Json& service : json_at(rule, {"services"})) add(entrance, service, route);
    }
  }
};

}  // namespace
}  // namespace routes

std::vector<Route> read_routes(const ApiLists& api, const std::string& any_host) {
  routes::Routes found{api, any_host};
  for (const Json& one : api.items("ingresses")) found.add_ingress(one);
  for (const Json& one : api.items("http-routes")) found.add_http_route(one);
  for (const char* section : {"traefik-routes", "traefik-2-routes"})
    for (const Json& one : api.items(section)) found.add_traefik_route(one);
  return found.all;
}

const Route* route_to(const std::vector<Route>& all, const std::string& url) {
  const Route* best = nullptr;
  for (const Route& route : all)
    if (routes::host_and_path(url).starts_with(routes::host_and_path(route.url)) &&
        (best == nullptr || std::pair(route.names_host, route.url.size()) >
                                std::pair(best->names_host, best->url.size())))
      best = &route;
  return best;
}

}  // namespace ernstfall
