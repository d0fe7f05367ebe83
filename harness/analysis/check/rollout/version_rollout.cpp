// version_rollout: the commands that replace the service by a version that has been tried.
#include <cmath>

#include "harness/analysis/check/rollout/next_pod.h"
#include "harness/analysis/check/rollout/rollout.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/kubernetes/new_pod.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// The node that serves may be slower or busier than the standby was in the trial.
constexpr double kSlowerThanTrial = 2;
// For the controller, the scheduler, the sandbox, the endpoints and the ingress.
constexpr double kUsualPodChangeMs = 4000;
constexpr double kLongestPodChangeMs = 15'000;
constexpr double kPerInitContainerMs = 2000;
constexpr double kLongestRestartMs = 15'000;  // of a unit or a container, besides its start
constexpr std::int64_t kDefaultGraceSeconds = 30;

void set_downtime(Rollout& rollout, const NewVersion& version, double expected_ms,
                  double at_most_ms) {
  const auto whole_seconds = [](double ms) { return 1000 * std::ceil(ms / 1000); };
  rollout.expected_ms = whole_seconds(expected_ms);
  if (version.before_start.empty()) rollout.at_most_ms = whole_seconds(at_most_ms);
  rollout.summary = {
      version.before_start.empty() ? Msg::roll_downtime : Msg::roll_downtime_plus,
      {DurationValue{*rollout.expected_ms}, DurationValue{whole_seconds(at_most_ms)}}};
}

Text after_start_note(const NewVersion& version) {
  return version.after_start.empty() ? Text() : Msg::roll_after_start;
}

// Each probe may have just missed the start. A sidecar's probes count, as the pod waits for all.
double longest_probe_wait_ms(const Json& pod) {
  Nanos longest{};
  for (const Json* container : all_containers(pod))
    longest = std::max(longest, 2 * until_ready(*container, {}));
  return duration_value(longest).ms;
}

// The digest that runs, because its tag may have moved since.
std::string image_that_runs(const Json& pod, const Json& container) {
  const std::string name = text_of(container, "image");
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const Json& status : json_at(pod, {"status", list}))
      if (text_of(status, "name") == text_of(container, "name") &&
          text_of(status, "imageID").starts_with(repository_of(name) + "@"))
        return text_of(status, "imageID");
  return name;
}

class PodRollout {
 public:
  explicit PodRollout(const NextPod& next) : next_(next) {}

  Rollout plan(double trial_ms) {
    announce(trial_ms);
    stage(Msg::roll_title);
    for (const NextImage& image : next_.images()) download(image);
    change();
    rollout_.way_back.push_back(way_back());
    return rollout_;
  }

 private:
  Procedure& stage(const Text& title, const Text& note = {}) {
    return rollout_.stages.emplace_back(Procedure{title, {}, note});
  }
  Procedure& last() { return rollout_.stages.back(); }
  void note(const Text& more) { last().note = sentences(last().note, more); }
  void kubectl(Procedure& to, const Argv& words) const {
    add_open_step(to, control_, with_more({"kubectl", "-n", owner_.pods.name_space}, words));
  }

  // A pod that serves users may take its whole grace period, which the idle one of the trial did not.
  void announce(double trial_ms) {
    const double init_ms =
        kPerInitContainerMs *
        static_cast<double>(json_at(next_.pod, {"spec", "initContainers"}).size());
    const auto grace_s = json_integer_at(next_.now.pod, {"spec", "terminationGracePeriodSeconds"});
    const double at_most_ms = (kSlowerThanTrial * trial_ms) + kLongestPodChangeMs + init_ms +
                              (1000 * static_cast<double>(grace_s.value_or(kDefaultGraceSeconds))) +
                              longest_probe_wait_ms(next_.pod);
    set_downtime(rollout_, version_, trial_ms + kUsualPodChangeMs + init_ms, at_most_ms);
    timeout_ = fmt::format("--timeout={:.0f}s", 60 + (at_most_ms / 1000));
    if (workloads_in(next_.manifest) > 1)
      rollout_.summary = sentences(rollout_.summary, Msg::roll_other_workloads);
  }

  // The standby gets it too: otherwise a failover would depend on the registry.
  void download(const NextImage& image) {
    if (image.is_imported && image.name == version_.image) note({Msg::roll_imported, {image.name}});
    for (const std::string& node : with_more({next_.node()}, path_.standbys)) {
      const bool asks_registry =
          image.policy == "Always" || (image.is_stale && image.reference == image.name);
      if (path_.kubernetes.contains(node) &&
          (asks_registry || !lists_image(next_.node_object(node), image.reference)))
        download_on(node, image.reference, asks_registry);
    }
  }

  // Only the kubelet knows both the node's registry settings and the pod's pull secrets.
  void download_on(const std::string& node, const std::string& image, bool asks_registry) {
    const std::string name = "download-image";
    const Json& spec = json_at(next_.pod, {"spec"});
    Json wanted{{"nodeName", path_.in_api(node)}};
    if (spec.contains("imagePullSecrets")) wanted["imagePullSecrets"] = spec["imagePullSecrets"];
    if (const std::string account = json_text_at(next_.now.pod, {"spec", "serviceAccountName"});
        !account.empty() && account != "default")
      wanted["serviceAccountName"] = account;
    if (has_admission_rules()) {
      const Json& container = spec["containers"][next_.container];
      wanted["securityContext"] = json_at(spec, {"securityContext"});
      wanted["containers"] = {{{"name", name},
                               {"securityContext", json_at(container, {"securityContext"})},
                               {"resources", json_at(container, {"resources"})}}};
    }
    if (last().steps.empty()) {
      note(Msg::roll_downloads);
      kubectl(last(), {"delete", "pod", name, "--ignore-not-found"});
    }
    kubectl(last(),
            {"run", name, "--image=" + image, "--restart=Never",
             asks_registry ? "--image-pull-policy=Always" : "--image-pull-policy=IfNotPresent",
             "--override-type=strategic", "--overrides", dump_json(Json{{"spec", wanted}}),
             "--command", "--", "true"});
    kubectl(last(), {"wait", "pod", name, "--timeout=10m",
                     "--for=jsonpath={.status.containerStatuses[0].state.terminated}"});
    kubectl(last(), {"delete", "pod", name});
  }

  bool has_admission_rules() const {
    const std::string& name_space = owner_.pods.name_space;
    return contains(next_.api.items("quotas"), object_namespace, name_space) ||
           json_at(next_.api.item("namespaces", "", name_space),
                   {"metadata", "labels", "pod-security.kubernetes.io/enforce"}) == "restricted";
  }

  // Nodes that are cordoned already are not among these, and so stay as they are.
  void set_cordon(Procedure& to, const char* verb) const {
    Argv nodes = next_.stray_nodes();
    for (const Hop& hop : path_.hops)
      for (const std::string& node : hop.schedulable)
        if (hop.on_volume) add_once(nodes, node);
    for (std::string& node : nodes) node = path_.in_api(node);
    if (!nodes.empty()) add_open_step(to, control_, with_more({"kubectl", verb}, nodes));
  }

  std::string helm_release() const {
    return json_text_at(next_.live_workload(),
                        {"metadata", "annotations", "meta.helm.sh/release-name"});
  }
  std::string reference() const {
    const std::vector<NextImage> images = next_.images();
    const NextImage* image = find_by(images, &NextImage::name, version_.image);
    return image != nullptr ? image->reference : version_.image;
  }
  Argv set_image(bool goes_back) const {
    Argv words{"set", "image", owner_.name};
    for (const Json* container : all_containers(next_.pod))
      for (const Json* before : all_containers(goes_back ? next_.now.pod : next_.pod))
        if (text_of(*container, "image") == version_.image &&
            text_of(*before, "name") == text_of(*container, "name"))
          words.push_back(text_of(*container, "name") + "=" +
                          (goes_back ? image_that_runs(next_.now.pod, *before) : reference()));
    return words;
  }

  void change() {
    const bool by_file = !next_.manifest.is_null();
    const bool is_managed = !owner_.managed_by.empty();
    // A paused Deployment takes every change, its strategy too, before it replaces its pod.
    const bool pauses = next_.is_deployment() && !is_managed && by_file &&
                        (next_.overlaps() || !version_.image.empty());
    const bool is_paused = json_at(next_.live_workload(), {"spec", "paused"}) == true;
    if (by_file && !is_managed && helm_release().empty()) {
      note({Msg::roll_copy_manifest, {version_.manifest_file, control_}});
      kubectl(last(), {"apply", "--dry-run=server", "-f", manifest_name()});
    }
    set_cordon(last(), "cordon");
    if (pauses && !is_paused) kubectl(last(), {"rollout", "pause", owner_.name});
    if (!version_.before_start.empty()) prepare();
    if (is_managed) {
      stage(Msg::roll_commit,
            {Msg::roll_commit_how,
             {owner_.managed_by, by_file ? version_.manifest_file : reference()}});
      if (next_.overlaps()) note(Msg::roll_commit_recreate);
    } else {
      change_by_hand();
    }
    if (pauses || is_paused) kubectl(last(), {"rollout", "resume", owner_.name});
    if (!version_.before_start.empty()) start_again(last());
    finish(last());
    note(after_start_note(version_));
  }

  std::string manifest_name() const { return split(version_.manifest_file, '/').back(); }

  // The output of `helm template` has hooks and new random secrets, so only Helm may apply it.
  void change_by_hand() {
    if (next_.manifest.is_null())
      note(Msg::roll_keep_source);
    else if (helm_release().empty())
      kubectl(last(), {"apply", "-f", manifest_name()});
    else
      stage(Msg::roll_helm, {Msg::roll_helm_how, {helm_release(), version_.manifest_file}});
    if (next_.overlaps())
      kubectl(last(), {"patch", owner_.name, "-p",
                       R"({"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}})"});
    if (!version_.image.empty()) kubectl(last(), set_image(false));
  }

  void prepare() {
    add_open_steps(last(), stop_workloads(alone_, control_));
    stage(Msg::roll_prepare, Msg::roll_prepare_how);
  }
  void start_again(Procedure& to) const { add_open_steps(to, start_workloads(alone_, control_)); }

  void finish(Procedure& to) const {
    kubectl(to, {"rollout", "status", owner_.name, timeout_});
    set_cordon(to, "uncordon");
  }

  // It names the old version, so that it is right wherever the commands above have stopped.
  Procedure way_back() const {
    Procedure back{Msg::roll_back, {}, Msg::roll_back_data};
    const std::string revision = json_text_at(
        next_.live_workload(), {"metadata", "annotations", "deployment.kubernetes.io/revision"});
    if (!owner_.managed_by.empty()) {
      back.note = sentences(back.note, Msg::roll_back_commit);
      finish(back);
      return back;
    }
    set_cordon(back, "cordon");
    if (next_.manifest.is_null()) {
      kubectl(back, set_image(true));
    } else {
      back.note = sentences(back.note, Msg::roll_back_objects);
      if (next_.is_deployment())
        kubectl(back, {"patch", owner_.name, "-p", R"({"spec":{"paused":false}})"});
      kubectl(back, with_more({"rollout", "undo", owner_.name},
                              revision.empty() ? Argv() : Argv{"--to-revision=" + revision}));
    }
    // A StatefulSet never replaces a pod that is not ready.
    if (!next_.is_deployment())
      kubectl(back, {"delete", "pod", object_name(next_.now.pod), "--ignore-not-found"});
    if (!version_.before_start.empty()) start_again(back);
    finish(back);
    return back;
  }

  Cluster with_only_the_service() const {
    Cluster cluster = next_.facts.cluster;
    cluster.workloads = {owner_};
    return cluster;
  }

  const NextPod& next_;
  const NewVersion& version_ = next_.facts.target;
  const UserPath& path_ = *next_.api.path;
  const Workload& owner_ = next_.now.owner;
  const std::string& control_ = next_.api.node;
  const Cluster alone_ = with_only_the_service();
  std::string timeout_;
  Rollout rollout_;
};

// Both nodes get the change, or a failover would start the old version on migrated data.
Rollout host_rollout(const ClusterFacts& facts, double trial_ms) {
  const UpgradeTarget& version = facts.target;
  const UserPath path = path_of(facts.cluster, facts.primary());
  const Argv nodes = with_more({path.primary}, path.standbys);
  const ServiceConfig& service = facts.cluster.service.value();
  Rollout rollout;
  set_downtime(rollout, version, trial_ms, (kSlowerThanTrial * trial_ms) + kLongestRestartMs);
  Procedure first{Msg::roll_title};
  Procedure then{Msg::roll_switch};
  if (service.containers) {
    const std::string image =
        contains(version.tried_image, '@') ? version.tried_image : version.image;
    for (const std::string& node : nodes)
      add_open_step(first, node, {service.containers->engine, "pull", image});
    then.note = {Msg::roll_container_how, {image, path.primary, join(path.standbys, ", ")}};
  } else {
    const std::string unit = version.target.empty() ? service.units.at(0) : version.target;
    first.note = {Msg::roll_unit_how, {unit, join(nodes, ", ")}};
    if (const std::string program = words_of(std::string(trim(version.command))).at(0);
        program.starts_with('/') && is_alphanumeric(program, "/._-+") &&
        version.before_start.empty())
      add_open_step(then, path.primary, {"test", "-x", program});
    add_open_step(then, path.primary, {"systemctl", "restart", unit});
  }
  if (!version.before_start.empty()) then.note = sentences(Msg::roll_stop_and_prepare, then.note);
  then.note = sentences(then.note, after_start_note(version));
  rollout.stages = {first, then};
  rollout.way_back = {{Msg::roll_back, {}, sentences(Msg::roll_back_data, Msg::roll_back_host)}};
  return rollout;
}

}  // namespace

void add_open_step(Procedure& procedure, const std::string& node, const Argv& run) {
  add_open_steps(procedure, {{{}, node, run}});
}

void add_open_steps(Procedure& procedure, const std::vector<OperatorStep>& steps) {
  for (const OperatorStep& step : steps) procedure.steps.emplace_back(step).public_words = step.run;
}

Rollout version_rollout(const ClusterFacts& facts, double trial_ms) {
  if (!facts.cluster.service || !facts.target.names_version()) return {};
  if (!facts.cluster.serves_from_pods()) return host_rollout(facts, trial_ms);
  const Result<NextPod> next = next_pod_of(facts);
  return next && !next->live_workload().is_null() ? PodRollout(*next).plan(trial_ms) : Rollout();
}

}  // namespace ernstfall
