// obstacles: the checks of the API server, the scheduler and the kubelet, as far as the API's lists show them.
#include "harness/execution/path/obstacles.h"

#include "harness/execution/path/pod_needs.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/selectors.h"

namespace ernstfall {
namespace {

// A kubelet lists only its largest images.
constexpr std::size_t kListedImagesMax = 50;
constexpr const char* kRequiredAffinity = "requiredDuringSchedulingIgnoredDuringExecution";

// Init containers run one at a time before the others, except for sidecars.
std::map<std::string, double> requests_of(const Json& pod) {
  std::map<std::string, double> sum{{"pods", 1}};
  for (const std::string list : {"containers", "initContainers"})
    for (const Json& container : json_at(pod, {"spec", list.c_str()})) {
      const bool stays = list == "containers" || text_of(container, "restartPolicy") == "Always";
      for (const auto& [what, amount] : json_at(container, {"resources", "requests"}).items())
        sum[what] = stays ? sum[what] + kubernetes_quantity(amount)
                          : std::max(sum[what], kubernetes_quantity(amount));
    }
  return sum;
}

Argv host_ports_of(const Json& pod) {
  Argv ports;
  for (const Json* container : all_containers(pod))
    for (const Json& port : json_at(*container, {"ports"}))
      if (const auto number = json_integer_at(port, {"hostPort"}))
        ports.push_back(fmt::format("{}/{}", *number, text_of(port, "protocol")));
  return ports;
}

bool breaks_pod_security(const Json& pod, const std::string& level) {
  if (level != "baseline" && level != "restricted") return false;
  const Json& spec = json_at(pod, {"spec"});
  return flag_of(spec, "hostNetwork") || !host_ports_of(pod).empty() ||
         std::ranges::any_of(objects_of(spec, "volumes"),
                             [](const Json& one) { return one.contains("hostPath"); }) ||
         std::ranges::any_of(all_containers(pod), [&level](const Json* container) {
           const Json& context = json_at(*container, {"securityContext"});
           return flag_of(context, "privileged") ||
                  (level == "restricted" &&
                   json_at(context, {"allowPrivilegeEscalation"}) != false);
         });
}

class ObstacleSearch {
 public:
  ObstacleSearch(const ApiLists& api, const OwnedPod& pod, const Json& new_pod, const Json& node,
                 const std::vector<const OwnedPod*>& together)
      : api_(api),
        owner_(pod.owner),
        pod_(new_pod),
        node_(node),
        together_(together),
        present_node_(json_text_at(pod.pod, {"spec", "nodeName"})) {
    for (const Json& other : api.items("pods"))
      if (json_text_at(other, {"spec", "nodeName"}) == object_name(node) && !has_ended(other) &&
          qualified_name(other) != qualified_name(pod.pod))
        residents_.push_back(&other);
  }

  std::vector<Obstacle> all() {
    stage_ = Obstacle::Stage::creation;
    check_admission();
    stage_ = Obstacle::Stage::scheduling;
    check_node();
    check_selectors();
    check_volumes();
    check_room();
    check_neighbours();
    stage_ = Obstacle::Stage::start;
    check_settings();
    check_images();
    return found_;
  }

 private:
  void add(const Text& what) {
    if (!contains(found_, &Obstacle::what, what)) found_.push_back({stage_, what});
  }
  // Kubernetes itself puts an object into each of these lists, so one without any was not read.
  bool was_listed(const char* section, const std::string& name_space) const {
    return contains(api_.items(section), object_namespace, name_space);
  }
  void require(const char* kind, const char* section, const std::string& name_space,
               const std::string& name) {
    if (!name.empty() && was_listed(section, name_space) &&
        api_.item(section, name_space, name).is_null())
      add({Msg::obstacle_missing, {kind, name}});
  }

  void check_admission() {
    if (owner_.name.starts_with("pod/")) add(Msg::obstacle_no_controller);
    require("ServiceAccount", "service-accounts", namespace_, text_of(spec_, "serviceAccountName"));
    require("PriorityClass", "priority-classes", "", text_of(spec_, "priorityClassName"));
    const std::string level =
        json_text_at(api_.item("namespaces", "", namespace_),
                     {"metadata", "labels", "pod-security.kubernetes.io/enforce"});
    if (breaks_pod_security(pod_, level)) add({Msg::obstacle_security, {level}});
    for (const Json& quota : api_.items("quotas"))
      for (const auto& [what, hard] : json_at(quota, {"status", "hard"}).items())
        if (object_namespace(quota) == namespace_ &&
            (what.ends_with("pods") || what.ends_with("cpu") || what.ends_with("memory")) &&
            kubernetes_quantity(json_at(quota, {"status", "used", what.c_str()})) >
                kubernetes_quantity(hard))
          add({Msg::obstacle_quota, {object_name(quota), what}});
  }

  void check_node() {
    if (!is_ready(node_)) return add(Msg::obstacle_not_ready);
    if (json_at(node_, {"spec", "unschedulable"}) == true) add(Msg::obstacle_cordoned);
    for (const Json& taint : json_at(node_, {"spec", "taints"}))
      if (const std::string key = text_of(taint, "key");
          key != "node.kubernetes.io/unschedulable" &&
          text_of(taint, "effect") != "PreferNoSchedule" && !tolerates(pod_, taint))
        add({Msg::obstacle_taint, {key}});
  }

  void check_selectors() {
    if (const std::string pinned = text_of(spec_, "nodeName");
        !pinned.empty() && pinned != object_name(node_))
      add({Msg::obstacle_selector, {"nodeName " + pinned}});
    for (const auto& [key, value] : json_at(spec_, {"nodeSelector"}).items())
      if (json_at(node_, {"metadata", "labels", key.c_str()}) != value)
        add({Msg::obstacle_selector,
             {fmt::format("nodeSelector {}={}", key, json_text_at(value, {}))}});
    const Json& required = json_at(spec_, {"affinity", "nodeAffinity", kRequiredAffinity});
    if (!matches_node(required, node_)) add({Msg::obstacle_selector, {"nodeAffinity"}});
  }

  void check_volumes() {
    for (const Json& volume : json_at(spec_, {"volumes"})) {
      const Json& bound = api_.bound_volume(volume, namespace_);
      const Json& required = json_at(bound, {"spec", "nodeAffinity", "required"});
      if (!matches_node(required, node_))
        add({Msg::obstacle_volume, {object_name(bound), present_node_}});
      const std::string claim = json_text_at(volume, {"persistentVolumeClaim", "claimName"});
      if (json_at(api_.item("claims", namespace_, claim), {"metadata"})
              .contains("deletionTimestamp"))
        add({Msg::obstacle_claim_deleted, {claim}});
    }
  }

  // Pods of a lower priority would have to make room.
  void check_room() {
    std::map<std::string, double> wanted;
    const auto count = [&wanted](const Json& pod) {
      for (const auto& [what, amount] : requests_of(pod)) wanted[what] += amount;
    };
    for (const OwnedPod* moving : together_) count(moving->pod);
    for (const Json* other : residents_)
      if (json_integer_at(*other, {"spec", "priority"}).value_or(0) >=
          json_integer_at(spec_, {"priority"}).value_or(0))
        count(*other);
    const Json& room = json_at(node_, {"status", "allocatable"});
    for (const auto& [what, amount] : requests_of(pod_))
      if (room.is_object() && amount > 0 &&
          wanted[what] > kubernetes_quantity(json_at(room, {what.c_str()})))
        add({Msg::obstacle_room, {what}});
  }

  void check_neighbours() {
    for (const Json* other : residents_)
      for (const std::string& port : host_ports_of(*other))
        if (contains(host_ports_of(pod_), port))
          add({Msg::obstacle_port, {port, object_name(*other)}});
    for (const std::string kind : {"podAffinity", "podAntiAffinity"})
      for (const Json& term : json_at(spec_, {"affinity", kind.c_str(), kRequiredAffinity})) {
        if (text_of(term, "topologyKey") != "kubernetes.io/hostname" ||
            term.contains("namespaceSelector"))
          continue;
        const Argv namespaces =
            term.contains("namespaces") ? texts_of(term, "namespaces") : Argv{namespace_};
        const auto is_meant = [&](const Json* other) {
          return contains(namespaces, object_namespace(*other)) &&
                 matches_labels(json_at(term, {"labelSelector"}), *other);
        };
        const bool is_there = std::ranges::any_of(residents_, is_meant);
        const bool comes_along = std::ranges::any_of(
            together_, [&](const OwnedPod* one) { return is_meant(&one->pod); });
        if (kind == "podAffinity" ? !is_there && !comes_along : is_there)
          add({Msg::obstacle_selector, {kind}});
      }
  }

  void check_settings() {
    for (const std::string& name : objects_used(pod_, "configMap", false))
      require("ConfigMap", "config-maps", namespace_, name);
    const auto secrets = api_.lines("secret-names");
    if (!secrets || !was_listed("service-accounts", namespace_)) return;
    for (const std::string& name : objects_used(pod_, "secret", false))
      if (!contains(*secrets, "secret/" + name)) add({Msg::obstacle_missing, {"Secret", name}});
  }

  void check_images() {
    const Json& listed = json_at(node_, {"status", "images"});
    for (const Json* container : all_containers(pod_)) {
      const std::string image = text_of(*container, "image");
      const std::string policy = text_of(*container, "imagePullPolicy");
      stage_ = policy == "Never" ? Obstacle::Stage::start : Obstacle::Stage::pull;
      if (!listed.empty() && listed.size() != kListedImagesMax && !lists_image(node_, image))
        add({policy == "Never" ? Msg::obstacle_image : Msg::obstacle_pull, {image}});
      else if (policy == "Always")
        add({Msg::obstacle_always, {image}});
      else
        compare_digests(image);
    }
  }

  void compare_digests(const std::string& image) {
    stage_ = Obstacle::Stage::pull;
    const Argv here = digests_on(api_.item("nodes", "", present_node_), image);
    const Argv there = digests_on(node_, image);
    if (!here.empty() && !there.empty() && std::ranges::find_first_of(here, there) == here.end())
      add({Msg::obstacle_other_image, {image}});
  }

  const ApiLists& api_;
  const Workload& owner_;
  const Json& pod_;
  const Json& node_;
  const std::vector<const OwnedPod*>& together_;
  const std::string present_node_;
  const Json& spec_ = json_at(pod_, {"spec"});
  const std::string namespace_ = object_namespace(pod_);
  std::vector<const Json*> residents_;
  Obstacle::Stage stage_ = Obstacle::Stage::creation;
  std::vector<Obstacle> found_;
};

}  // namespace

Argv digests_on(const Json& node, const std::string& image) {
  for (const Json& listed : json_at(node, {"status", "images"})) {
    Argv names = pluck(texts_of(listed, "names"), full_image_name);
    if (!contains(names, full_image_name(image))) continue;
    std::erase_if(names, [](const std::string& name) { return !contains(name, '@'); });
    return pluck(names, [](const std::string& name) { return split(name, '@').back(); });
  }
  return {};
}

bool lists_image(const Json& node, const std::string& image) {
  return std::ranges::any_of(json_at(node, {"status", "images"}), [&image](const Json& listed) {
    return contains(texts_of(listed, "names"), full_image_name, full_image_name(image));
  });
}

std::vector<Obstacle> obstacles_on(const ApiLists& api, const OwnedPod& pod, const Json& new_pod,
                                   const Json& node, const std::vector<const OwnedPod*>& together) {
  return ObstacleSearch(api, pod, new_pod, node, together).all();
}

}  // namespace ernstfall
