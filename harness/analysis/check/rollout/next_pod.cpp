// next_pod: from the running pod, the target, and what each node lists.
#include "harness/analysis/check/rollout/next_pod.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/new_pod.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

const Hop* hop_of_owner(const UserPath& path, const Workload& owner) {
  for (const Hop& hop : path.hops)
    if (is_same_workload(hop.workload, owner)) return &hop;
  return nullptr;
}

Status take_new_version(NextPod& next, const NewVersion& version) {
  next.pod = next.now.pod;
  if (!version.manifest_json.empty()) {
    next.manifest = Json::parse(version.manifest_json, nullptr, false);
    ERNSTFALL_TRY(next.pod, pod_in_manifest(next.manifest, next.now.pod));
  }
  ERNSTFALL_TRY(next.container, upgraded_container(next.pod, version));
  if (!version.image.empty()) replace_image(next.pod, next.container, version.image);
  next.pod["spec"]["nodeName"] =
      json_at(next.next_workload(), {"spec", "template", "spec", "nodeName"});
  return {};
}

}  // namespace

const Hop& NextPod::hop() const {
  return *hop_of_owner(*api.path, now.owner);
}

std::string NextPod::node() const {
  return node_of_pod(facts.cluster, api, now.pod);
}

const Json& NextPod::node_object(const std::string& name) const {
  return api.item("nodes", "", api.path->in_api(name));
}

const Json& NextPod::live_workload() const {
  const Argv parts = split(now.owner.name, '/');
  return api.item(is_deployment() ? "deployments" : "statefulsets", now.owner.pods.name_space,
                  now.can_be_stopped ? parts.back() : "");
}

const Json& NextPod::next_workload() const {
  return manifest.is_null() ? live_workload() : workload_in(manifest, now.pod);
}

// Even without a surge, a RollingUpdate does not wait until the old pod has ended.
bool NextPod::overlaps() const {
  if (!is_deployment() || json_at(next_workload(), {"spec", "strategy", "type"}) == "Recreate")
    return false;
  const auto has_one_writer = [this](const Json& volume) {
    const std::string claim = json_text_at(volume, {"persistentVolumeClaim", "claimName"});
    const Argv modes = texts_of(
        json_at(api.item("claims", now.owner.pods.name_space, claim), {"spec"}), "accessModes");
    return !claim.empty() && !contains(modes, "ReadWriteMany") && !contains(modes, "ReadOnlyMany");
  };
  return hop().on_volume ||
         std::ranges::any_of(json_at(now.pod, {"spec", "volumes"}), has_one_writer);
}

// Images are judged apart, and a manifest brings its own Secrets and ConfigMaps.
std::vector<Obstacle> NextPod::obstacles(const std::string& name) const {
  OwnedPod moving = now;
  moving.pod = pod;
  std::vector<Obstacle> found = obstacles_on(api, now, pod, node_object(name), {&moving});
  std::erase_if(found, [this](const Obstacle& one) {
    const auto is_that = [&one](const Json& object) {
      return one.what ==
             Text(Msg::obstacle_missing, {text_of(object, "kind"), object_name(object)});
    };
    return one.stage == Obstacle::Stage::pull || one.what.id == Msg::obstacle_image ||
           std::ranges::any_of(manifest, is_that);
  });
  return found;
}

Argv NextPod::stray_nodes() const {
  Argv nodes;
  for (const auto& [name, member] : api.path->kubernetes)
    if (hop().on_volume && name != node() &&
        !contains(obstacles(name), &Obstacle::stage, Obstacle::Stage::scheduling))
      nodes.push_back(name);
  return nodes;
}

std::vector<NextImage> NextPod::images() const {
  const auto image_of = [](const Json* one) { return text_of(*one, "image"); };
  const Json& serving = node_object(node());
  const std::string upgraded = text_of(json_at(pod, {"spec", "containers"})[container], "image");
  std::vector<NextImage> all;
  for (const Json* one : all_containers(pod)) {
    NextImage image{image_of(one), image_of(one), pull_policy_of(*one)};
    const bool runs = contains(all_containers(now.pod), image_of, image.name);
    const std::string tried = image.name == upgraded ? facts.target.tried_image : "";
    const Argv digests = digests_on(serving, image.name);
    image.is_missing = !runs && !lists_image(serving, image.name);
    image.is_imported = lists_image(serving, image.name) && digests.empty();
    image.is_stale =
        !tried.empty() && !digests.empty() && !contains(digests, split(tried, '@').back());
    // No registry has an imported image, so only its tag finds it.
    if (!tried.empty() && manifest.is_null() &&
        (!lists_image(serving, image.name) || image.is_stale || lists_image(serving, tried)))
      image.reference = tried;
    const bool is_settled =
        runs && image.policy != "Always" && !image.is_stale && image.name != facts.target.image;
    if (!is_settled && !contains(all, &NextImage::name, image.name)) all.push_back(image);
  }
  return all;
}

Result<NextPod> next_pod_of(const ClusterFacts& facts) {
  if (!facts.cluster.serves_from_pods()) return fail(Errc::unsupported, "no pod runs the service");
  const K8sFacts* api = facts.k8s_that_answers();
  if (api == nullptr) return fail(Errc::io, "no node has a key for the API of Kubernetes");
  if (!api->path) return fail(Errc::io, "{}", api->path.error().what);
  for (const OwnedPod& one : read_pod_owners(*api)) {
    if (!serves_users(facts.cluster, one.pod) || !gone_by(one.pod).empty() ||
        hop_of_owner(*api->path, one.owner) == nullptr ||
        json_at(one.pod, {"spec", "containers"}).empty())
      continue;
    NextPod next{facts, *api, one};
    if (const Status taken = take_new_version(next, facts.target); !taken)
      return fail(Errc::io, "{}", taken.error().what);
    return next;
  }
  return fail(Errc::io, "no pod answers users");
}

}  // namespace ernstfall
