// rollout: whether the plain command that brings a new version into Kubernetes would cause an outage.
#include "harness/analysis/check/rollout/next_pod.h"
#include "harness/analysis/check/rule.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// With less than this left, the kubelet deletes unused images, and soon evicts pods.
constexpr double kKubeletKeepsFree = 0.15;
// The runtime keeps the download and the unpacked files.
constexpr double kDiskPerImageByte = 4;

std::optional<NextPod> pod_to_judge(Look& look, bool needs_version) {
  const UpgradeTarget& target = look.facts.target;
  if (!target.names_version() && (needs_version || (!target.is_planned && !target.service)))
    return std::nullopt;
  return look.need(next_pod_of(look.facts));
}

void judge_overlap(const ClusterFacts& /*facts*/, Look& look) {
  const auto next = pod_to_judge(look, false);
  if (!next || !next->overlaps()) return;
  const Workload& owner = next->now.owner;
  if (!next->manifest.is_null()) return look.found({Msg::roll_manifest_rolls, {owner.name}});
  look.found(owner.name + ": RollingUpdate",
             shell_quote({"kubectl", "patch", owner.name, "-n", owner.pods.name_space, "-p",
                          R"({"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}})"}));
}

void judge_image_way(const ClusterFacts& /*facts*/, Look& look) {
  const auto next = pod_to_judge(look, true);
  if (!next) return;
  look.at(next->node());
  // A trial knows a digest only if it got the image from a registry, as the serving node would.
  const UpgradeTarget& target = look.facts.target;
  const bool can_be_pulled = !target.was_tried || !target.tried_image.empty();
  for (const NextImage& image : next->images())
    if (image.is_missing && (image.policy == "Never" || !can_be_pulled))
      look.found(
          {image.policy == "Never" ? Msg::roll_image_never : Msg::roll_image_missing, {image.name}},
          "crictl pull " + shell_quote_word(image.name));
    else if (image.is_stale)
      look.found({Msg::roll_image_stale, {image.name}});
    else if (image.is_imported && image.policy == "Always")
      look.found({Msg::roll_image_always, {image.name}});
}

void judge_reverts(const ClusterFacts& /*facts*/, Look& look) {
  if (const auto next = pod_to_judge(look, true); next && !next->now.owner.managed_by.empty())
    look.found(next->now.owner.name + ": " + next->now.owner.managed_by);
}

// The new image is taken to be as large as the one that runs.
void judge_room_for_image(const NextPod& next, Look& look) {
  const NodeFacts* host = look.facts.find(next.node());
  if (host == nullptr || std::ranges::none_of(next.images(), &NextImage::is_missing)) return;
  double image_bytes = 0;
  for (const Json& listed : json_at(next.node_object(next.node()), {"status", "images"}))
    for (const Json* container : all_containers(next.now.pod))
      if (contains(texts_of(listed, "names"), full_image_name,
                   full_image_name(text_of(*container, "image"))))
        image_bytes = std::max(image_bytes, number_of(listed, "sizeBytes").value_or(0));
  const std::string kind = look.unless_unknown<std::string>(host->word("kubernetes")).value_or("");
  const std::string folder = kind == "k3s" || kind == "rke2"
                                 ? "/var/lib/rancher/" + kind + "/agent/containerd"
                                 : "/var/lib/containerd";
  FreeSpace disk;
  for (const FreeSpace& one : look.each(free_space_of(*host, "space")))
    if ((one.place == "/" || is_at_or_below(folder, one.place)) &&
        one.place.size() > disk.place.size())
      disk = one;
  const double free_bytes = 1024 * static_cast<double>(disk.free);
  const double free_share = 1 - (static_cast<double>(disk.used_percent) / 100);
  if (!disk.place.empty() && (free_bytes - (kDiskPerImageByte * image_bytes)) * free_share <=
                                 kKubeletKeepsFree * free_bytes)
    look.about(disk.place).found({Msg::roll_no_room, {disk.place}}, "crictl images");
}

// A manifest can turn the upgrade into something else than the replacement of one pod.
void judge_next_workload(const NextPod& next, Look& look) {
  const Json& object = next.next_workload();
  const Workload& owner = next.now.owner;
  const std::string name = lower_case(text_of(object, "kind")) + "/" + object_name(object);
  const std::string name_space = object_namespace(object);
  if (name != owner.name || (!name_space.empty() && name_space != owner.pods.name_space))
    look.found({Msg::roll_other_workload,
                {name_space.empty() ? name : name_space + "/" + name,
                 owner.pods.name_space + "/" + owner.name}});
  const auto replicas = json_integer_at(object, {"spec", "replicas"}).value_or(owner.replicas);
  if (replicas != owner.replicas && (replicas == 0 || next.hop().on_volume))
    look.found(fmt::format("replicas: {}", replicas));
  for (const Json& service : next.api.items("services")) {
    const auto is_replaced = [&service](const Json& other) {
      return text_of(other, "kind") == "Service" && object_name(other) == object_name(service);
    };
    if (is_behind_service(next.now.pod, service) && !is_behind_service(next.pod, service) &&
        std::ranges::none_of(next.manifest, is_replaced))
      look.found({Msg::roll_leaves_service, {object_name(service)}});
  }
}

void judge_new_pod(const ClusterFacts& /*facts*/, Look& look) {
  const auto next = pod_to_judge(look, true);
  if (!next) return;
  look.judged();
  const Json& strategy = json_at(next->next_workload(), {"spec", "updateStrategy"});
  if (next->live_workload().is_null() || text_of(strategy, "type") == "OnDelete" ||
      json_integer_at(strategy, {"rollingUpdate", "partition"}) > 0)
    look.unknown("how " + next->now.owner.name + " gets a new pod is not known");
  if (!next->manifest.is_null()) judge_next_workload(*next, look);
  look.at(next->node());
  for (const Obstacle& obstacle : next->obstacles(next->node())) look.found(obstacle.what);
  judge_room_for_image(*next, look);
}

constexpr std::string_view kUpgradeManual = "docs/how-to/upgrade.md";

}  // namespace

const std::vector<LintRule> kRolloutRules{
    {.id = "upgrade.overlap",
     .severity = LintSeverity::error,
     .hinders = {.new_version = true, .has_way_around = true},
     .title = Msg::lint_upgrade_overlap,
     .source = "https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#strategy",
     .judge = judge_overlap},
    {.id = "upgrade.image",
     .severity = LintSeverity::warning,
     .hinders = {.new_version = true, .has_way_around = true},
     .title = Msg::lint_upgrade_image,
     .source = "https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy",
     .judge = judge_image_way},
    {.id = "upgrade.reverted",
     .severity = LintSeverity::warning,
     .hinders = {.new_version = true, .has_way_around = true},
     .title = Msg::lint_upgrade_reverted,
     .source = kUpgradeManual,
     .judge = judge_reverts},
    {.id = "upgrade.new-pod",
     .severity = LintSeverity::error,
     .hinders = {.new_version = true},
     .title = Msg::lint_upgrade_pod,
     .source = kUpgradeManual,
     .judge = judge_new_pod},
};

}  // namespace ernstfall
