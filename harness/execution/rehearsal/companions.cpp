// companions: every address is local in the private network, so a name only needs a line in /etc/hosts.
#include "harness/execution/rehearsal/companions.h"

#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/trial/image.h"
#include "harness/execution/rehearsal/way/test_pod.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/new_pod.h"

namespace ernstfall {
namespace {

// A trial numbers the service's own containers from 1.
constexpr std::size_t kFirstCompanionNumber = 1000;

void add_names_of(const Json& service, const Json& pod, Companion& companion) {
  const std::string name_space = "." + object_namespace(service);
  for (const std::string& name :
       {object_name(service), object_name(pod) + "." + object_name(service)})
    for (const std::string& domain :
         Argv{"", name_space, name_space + ".svc", name_space + ".svc.cluster.local"})
      companion.host_names.push_back(name + domain);
  for (const Json& port : json_at(service, {"spec", "ports"}))
    if (const std::int64_t own = target_port(pod, port); own > 0)
      add_once(companion.ports,
               fmt::format("{}:{}", json_integer_at(port, {"port"}).value_or(0), own));
}

Result<Json> inspect_container(const NodeCall& primary, const std::string& engine,
                               const std::string& name) {
  return inspected(primary(embedded::pod_sh, {"inspect", engine, "container", name}));
}

Companion companion_of_engine(const std::string& name, const Json& container) {
  Companion companion{name, "127.0.0.1", {name}};
  for (const Json& network : json_at(container, {"NetworkSettings", "Networks"})) {
    if (is_ip_address(text_of(network, "IPAddress")))
      companion.address = text_of(network, "IPAddress");
    for (const char* list : {"Aliases", "DNSNames"})
      for (const std::string& alias : texts_of(network, list))
        add_once(companion.host_names, alias);
  }
  for (const auto& port : json_at(container, {"Config", "ExposedPorts"}).items())
    companion.ports.push_back(fmt::format("{0}:{0}", split(port.key(), '/').front()));
  return companion;
}

}  // namespace

Result<ServiceContainers> with_target_first(const NodeCall& primary, ServiceContainers containers,
                                            const std::string& wanted) {
  if (containers.names.size() == 1) return containers;
  std::vector<std::string*> fitting;
  for (std::string& name : containers.names) {
    ERNSTFALL_TRY(const Json one, inspect_container(primary, containers.engine, name));
    const bool is_public = !json_at(one, {"HostConfig", "PortBindings"}).empty();
    const bool has_image =
        repository_of(json_text_at(one, {"Config", "Image"})) == repository_of(wanted);
    if (contains(containers.names, wanted) ? name == wanted : wanted.empty() || has_image)
      fitting.insert(is_public ? fitting.begin() : fitting.end(), &name);
  }
  if (fitting.empty())
    return fail_with(Errc::unsupported, {Msg::try_which_container, {join(containers.names, ", ")}});
  std::swap(*fitting.front(), containers.names.front());
  return containers;
}

std::vector<Companion> companion_pods(const UserPath& path) {
  std::vector<Companion> all;
  if (!path.lists) return all;
  const ApiLists api(*path.lists);
  for (const Hop& hop : path.hops) {
    if (hop.kind != HopKind::dependency || !hop.moves_with_volume()) continue;
    const std::vector<Json> pods = way::running_pods(api, hop);
    if (pods.empty()) continue;
    Companion one{.name = hop.name,
                  .address = json_text_at(pods.front(), {"status", "podIP"}),
                  .is_needed = hop.is_certain,
                  .pods = PodSelection{hop.workload.pods.name_space, hop.labels}};
    for (const Json& service : api.items("services"))
      if (is_behind_service(pods.front(), service)) add_names_of(service, pods.front(), one);
    // Another application on the volume must not take the service's port, which they would share.
    bool shares_port = false;
    if (const Hop* service = path.find(HopKind::pod))
      for (const Json& pod : way::running_pods(api, *service))
        for (const std::int64_t port : served_ports(api, pod))
          shares_port = shares_port || contains(served_ports(api, pods.front()), port);
    if (!shares_port) all.push_back(std::move(one));
  }
  return all;
}

Result<std::vector<Companion>> read_companions(const NodeCall& primary, const UserPath& path,
                                               const Cluster& cluster, const std::string& mark) {
  std::vector<Companion> found = companion_pods(path);
  const auto own =
      cluster.service.value_or(ServiceConfig()).containers.value_or(ServiceContainers());
  for (std::size_t i = 1; i < own.names.size(); ++i) {
    ERNSTFALL_TRY(const Json container, inspect_container(primary, own.engine, own.names[i]));
    found.push_back(companion_of_engine(own.names[i], container));
  }
  std::vector<Companion> all;
  std::size_t number = kFirstCompanionNumber;
  for (Companion& one : found) {
    Cluster view = cluster;
    ServiceConfig& as_service = view.service.emplace();
    as_service.pods = one.pods;
    if (!one.pods) as_service.containers = {own.engine, {one.name}};
    auto containers = read_pod(primary, path.primary, view, mark, number);
    if (!containers && one.is_needed)
      return fail_with(containers.error().code, labelled(one.name, message_of(containers.error())));
    if (!containers) continue;
    number += containers->size();
    one.containers = std::move(*containers);
    all.push_back(std::move(one));
  }
  return all;
}

Result<Nanos> start_companions(const NodeCall& copy, const std::vector<Companion>& companions,
                               const std::string& mount, Nanos longest) {
  if (companions.empty()) return Nanos();
  for (const Companion& one : companions)
    ERNSTFALL_CHECK(copy(
        embedded::companions_sh,
        {"name_companion", mount, one.address, join(one.host_names, " "), join(one.ports, " ")}));
  for (const Companion& one : companions)
    for (const ConfinedContainer& container : one.containers)
      ERNSTFALL_CHECK(
          copy(embedded::companions_sh,
               container.after({"add_companion", one.name, join(one.ports, " "), mount})));
  return as_duration(copy(embedded::companions_sh,
                          {"start_companions", std::to_string(longest / std::chrono::seconds(1))}));
}

}  // namespace ernstfall
