// routes: Ingress, Service, pod, claim, volume.
#include "harness/init/routes.h"

#include "harness/core/lists.h"
#include "harness/kubernetes/objects.h"

namespace ernstfall {
namespace routes {
namespace {

using Json = nlohmann::json;

Json list_of(const Answers& answers, const char* section) {
  return Json::parse(answers.text(section).value_or(""), nullptr, false);
}

// Null if there is none.
Json item_named(const Json& list, const std::string& name_space, const std::string& name) {
  for (const Json& item : json_at(list, {"items"}))
    if (json_text_at(item, {"metadata", "name"}) == name &&
        json_text_at(item, {"metadata", "namespace"}) == name_space)
      return item;
  return {};
}

// Empty unless the Service selects pods.
std::string selector_of(const Json& service) {
  std::vector<std::string> labels;
  for (const auto& [key, value] : json_at(service, {"spec", "selector"}).items())
    if (value.is_string()) labels.push_back(key + "=" + value.get<std::string>());
  return join(labels, ",");
}

struct Storage {
  Json pods;
  Json claims;
  Json volumes;

  void follow(Route& route) const {
    for (const Json& pod : json_at(pods, {"items"}))
      if (selects(route.pods, pod))
        for (const Json& volume : json_at(pod, {"spec", "volumes"})) {
          const std::string claim = json_text_at(volume, {"persistentVolumeClaim", "claimName"});
          const std::string bound = json_text_at(item_named(claims, route.pods.name_space, claim),
                                                 {"spec", "volumeName"});
          const Json persistent = item_named(volumes, "", bound);
          take(claim.empty() ? volume : json_at(persistent, {"spec"}), route);
        }
  }

  static void take(const Json& source, Route& route) {
    for (const char* kind : {"hostPath", "local"})
      if (const std::string path = json_text_at(source, {kind, "path"}); !path.empty())
        add_once(route.folders, path);
    if (const std::string handle = json_text_at(source, {"csi", "volumeHandle"}); !handle.empty())
      add_once(route.csi_volumes, handle);
  }
};

// Whatever its scheme and port, and with one slash at the end.
std::string host_and_path(const std::string& url) {
  const std::size_t path = url.find('/', url.find("//") + 2);
  std::string text = lower_case(host_of_url(url)) + (path == url.npos ? "" : url.substr(path));
  return text.ends_with('/') ? text : text + "/";
}

}  // namespace
}  // namespace routes

std::vector<Route> read_routes(const Answers& answers) {
  using routes::Json, routes::list_of;
  const Json services = list_of(answers, "services");
  const Json ingresses = list_of(answers, "ingresses");
  std::vector<Route> all;
  for (const Json& ingress : json_at(ingresses, {"items"})) {
    const std::string scheme = json_at(ingress, {"spec", "tls"}).empty() ? "http://" : "https://";
    const std::string name_space = json_text_at(ingress, {"metadata", "namespace"});
    for (const Json& rule : json_at(ingress, {"spec", "rules"}))
      for (const Json& path : json_at(rule, {"http", "paths"})) {
        const std::string host = json_text_at(rule, {"host"});
        const std::string selector = routes::selector_of(routes::item_named(
            services, name_space, json_text_at(path, {"backend", "service", "name"})));
        std::string prefix = json_text_at(path, {"path"});
        // Some controllers take a regular expression.
        prefix = prefix.substr(0, prefix.find_first_of("(*"));
        if (!host.empty() && !selector.empty())
          all.push_back(
              {scheme + routes::host_and_path("//" + host + prefix), {name_space, selector}});
      }
  }
  const routes::Storage storage{list_of(answers, "pods"), list_of(answers, "claims"),
                                list_of(answers, "persistent-volumes")};
  for (Route& route : all) storage.follow(route);
  return all;
}

const Route* route_to(const std::vector<Route>& all, const std::string& url) {
  const Route* best = nullptr;
  for (const Route& route : all)
    if (routes::host_and_path(url).starts_with(routes::host_and_path(route.url)) &&
        (best == nullptr || route.url.size() > best->url.size()))
      best = &route;
  return best;
}

}  // namespace ernstfall
