// recognise: a program is known by the end of its image's name.
#include "harness/execution/path/recognise.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// Without tag and digest.
std::string main_image_of(const Json& pod) {
  const Json& containers = json_at(pod, {"spec", "containers"});
  const std::string image =
      full_image_name(containers.empty() ? "" : text_of(containers.front(), "image"));
  return image.substr(0, image.find_first_of(":@", image.rfind('/')));
}

bool runs_one_of(const Json& pod, const Argv& programs) {
  return std::ranges::any_of(
      programs, [image = main_image_of(pod)](const auto& name) { return image.ends_with(name); });
}

// Empty if its files are the node's own, or made for each pod.
std::string storage_driver_of(const Json& source) {
  for (const char* plain : {"hostPath", "local", "emptyDir", "configMap", "secret", "projected",
                            "downwardAPI", "image"})
    if (source.contains(plain)) return {};
  if (source.contains("csi")) return json_text_at(source, {"csi", "driver"});
  for (const auto& [key, value] : source.items())
    if (value.is_object() && !contains(Argv{"capacity", "claimRef", "nodeAffinity"}, key))
      return key;
  return {};
}

bool is_address_of_node(const ApiLists& api, const std::string& address) {
  for (const Json& node : api.items("nodes"))
    for (const Json& one : json_at(node, {"status", "addresses"}))
      if (text_of(one, "address") == address) return true;
  return false;
}

}  // namespace

bool is_controller_for(const ApiLists& api, const OwnedPod& one, const Route* route) {
  if (!runs_one_of(one.pod, {"traefik", "ingress", "ingress-controller", "ingress-nginx/controller",
                             "/envoy", "kong"}))
    return false;
  if (route == nullptr) return true;
  // A class can have any name, but its controller's begins with the program's: "traefik.io/...".
  const std::string controller =
      json_text_at(api.item("ingress-classes", "", route->ingress_class), {"spec", "controller"});
  const std::string maker = replace_all(controller, "k8s.io/", "");
  const std::string names = one.owner.name + main_image_of(one.pod);
  return names.find(route->ingress_class) != std::string::npos ||
         (!maker.empty() && names.find(split(maker, '.').front()) != std::string::npos);
}

bool is_tunnel(const Json& pod) {
  return runs_one_of(
      pod, {"/cloudflared", "/newt", "/frpc", "/rathole", "/ngrok", "/inlets-pro", "/tailscale"});
}

std::vector<Text> unrecognised_in(const ApiLists& api, const OwnedPod& one) {
  std::vector<Text> parts;
  if (!starts_with_any(one.owner.name, {"deployment/", "statefulset/", "daemonset/", "pod/"}))
    parts.push_back({Msg::unknown_controller, {one.owner.name}});
  if (const std::string scheduler = json_text_at(one.pod, {"spec", "schedulerName"});
      !scheduler.empty() && scheduler != "default-scheduler")
    parts.push_back({Msg::unknown_controller, {scheduler}});
  for (const Json& volume : json_at(one.pod, {"spec", "volumes"})) {
    const Json& bound = api.bound_volume(volume, object_namespace(one.pod));
    const std::string driver =
        storage_driver_of(bound.is_null() ? volume : json_at(bound, {"spec"}));
    if (!driver.empty()) add_once(parts, Text(Msg::unknown_storage, {driver}));
  }
  return parts;
}

Text unknown_way_to(const ApiLists& api, const OwnedPod& one) {
  bool is_at_node = json_at(one.pod, {"spec", "hostNetwork"}) == true;
  for (const Json* container : all_containers(one.pod))
    for (const Json& port : json_at(*container, {"ports"}))
      is_at_node = is_at_node || port.contains("hostPort");
  for (const Json& service : api.items("services")) {
    if (!is_behind_service(one.pod, service)) continue;
    for (const Json& given : json_at(service, {"status", "loadBalancer", "ingress"}))
      if (!is_address_of_node(api, text_of(given, "ip")))
        return {Msg::unknown_balancer, {object_name(service)}};
    is_at_node = is_at_node || starts_with_any(json_text_at(service, {"spec", "type"}),
                                               {"NodePort", "LoadBalancer"});
  }
  return is_at_node ? Text() : Text(Msg::unknown_way, {one.owner.name});
}

}  // namespace ernstfall
