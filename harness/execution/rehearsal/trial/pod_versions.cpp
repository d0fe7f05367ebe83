// pod_versions: the new version is the service's pod with another image, or as a manifest describes it.
#include "embedded/rehearsal.h"
#include "harness/execution/rehearsal/trial/container.h"
#include "harness/execution/rehearsal/trial/engine_pod.h"
#include "harness/execution/rehearsal/trial/kubelet_probes.h"
#include "harness/execution/rehearsal/trial/manifest.h"
#include "harness/execution/rehearsal/trial/pod_fields.h"
#include "harness/execution/rehearsal/trial/pod_settings.h"
#include "harness/execution/rehearsal/trial/pod_volumes.h"
#include "harness/execution/rehearsal/trial/versions.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::trial {
namespace {

using nlohmann::json;

constexpr int kUsualGraceSeconds = 30;

std::string name_in(const json& container) {
  return json_text_at(container, {"name"});
}
std::string image_in(const json& container) {
  return json_text_at(container, {"image"});
}

// On the standby the same tag may stand for another image. An imported one has no digest in any registry.
std::string running_image(const json& pod, const json& container) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const json& status : json_at(pod, {"status", list}))
      if (std::string id = json_text_at(status, {"imageID"});
          name_in(status) == name_in(container) &&
          id.starts_with(repository_of(image_in(container)) + "@"))
        return id;
  return image_in(container);
}

Pull pull_policy(const json& container) {
  const std::string policy = pull_policy_of(container);
  return policy == "Never" ? Pull::never : policy == "Always" ? Pull::always : Pull::if_missing;
}

class PodVersions final : public Versions {
 public:
  explicit PodVersions(const Site& site)
      : site_(site),
        outside_kubernetes_(site.cluster.service.value_or(ServiceConfig()).containers) {
    if (!site.request.manifest_json.empty()) manifest_ = json::parse(site.request.manifest_json);
  }

  Status look_ahead() override {
    ERNSTFALL_CHECK(read_forms());
    if (outside_kubernetes_) return {};
    for (const json* container : all_containers(new_.object))
      if (const auto pull = pull_of_new(*container))
        ERNSTFALL_CHECK(look_for_image(site_.copy, image_in(*container), *pull));
    return check_references();
  }

  Argv not_tried() const override {
    Argv fields = untried_fields(new_.object, old_.object);
    for (const std::string& name : volumes_left_empty(new_.object))
      fields.push_back("volumes." + name);
    return fields;
  }

  Result<Text> fetch() override {
    ERNSTFALL_CHECK(read_forms());
    const std::string address = json_text_at(old_.object, {"status", "podIP"});
    if (!address.empty())
      ERNSTFALL_CHECK(site_.copy(embedded::trial_versions_sh, {"note_pod_address", address}));
    for (Form* form : {&old_, &new_})
      for (const json* container : all_containers(form->object)) {
        if (form->images.contains(image_in(*container))) continue;
        ERNSTFALL_TRY(form->images[image_in(*container)], image_for(*form, *container));
      }
    const std::string& pinned = new_.image().pinned;
    if (manifest_.is_null() && pinned == old_.image().pinned)
      return fail_with(Errc::refused, {Msg::try_same_image, {pinned}});
    const std::size_t workloads = workloads_in(manifest_);
    return with_note(pinned, workloads > 1
                                 ? Text(Msg::try_other_workloads, {CountValue{workloads - 1}})
                                 : Text());
  }

  Status choose(Version version) override {
    const auto former_group = fs_group_of(chosen_->object);
    select(version == Version::next ? new_ : old_);
    lasting_.clear();
    ERNSTFALL_TRY(volumes_, make_volumes(site_, pod_, ++round_, former_group));
    return {};
  }

  Result<Nanos> run_before_start(const std::string& command) override {
    json spec = chosen_->container();
    spec["command"] = {"/bin/sh", "-ec", with_plain_dollars(command)};
    spec.erase("args");
    ERNSTFALL_CHECK(add(spec, false));
    return run_to_end();
  }

  Result<Nanos> start() override {
    Result<Nanos> took = start_containers();
    if (took || took.error().code != Errc::corrupt || chosen_ != &new_) return took;
    const Text doubt = why_a_failure_proves_nothing();
    if (doubt.empty()) return took;
    return fail_with(Errc::unsupported, clauses(message_of(took.error()), doubt));
  }

  Result<Text> judge_supervision(const Argv& said) override {
    if (!said.empty()) started_.said = said;
    for (const auto& [number, spec] : lasting_)
      ERNSTFALL_CHECK(judge_probes(spec, number, started_));
    return start_allowance(chosen_->container());
  }

 private:
  Result<Nanos> start_containers() {
    Nanos before{};
    for (const json& spec : json_at(pod_.object, {"spec", "initContainers"})) {
      const bool is_sidecar = json_at(spec, {"restartPolicy"}) == "Always";
      ERNSTFALL_CHECK(add(spec, is_sidecar));
      const Argv await = await_startup_call(spec, containers_);
      if (is_sidecar && await.empty()) continue;
      const auto time =
          is_sidecar ? as_duration(site_.copy(embedded::trial_versions_sh, await)) : run_to_end();
      if (!time)
        return fail_with(time.error().code, labelled(name_in(spec), message_of(time.error())));
      before += *time;
    }
    for (const json& spec : json_at(pod_.object, {"spec", "containers"}))
      ERNSTFALL_CHECK(add(spec, true));
    ERNSTFALL_TRY(started_.said, site_.start());
    ERNSTFALL_TRY(started_.serving, as_duration(started_.said));
    return before + until_ready(chosen_->container(), started_.serving);
  }

  // Empty if the new version has got on the copy what a real rollout would give it.
  Text why_a_failure_proves_nothing() const {
    for (const std::string& name : volumes_left_empty(new_.object))
      if (!contains(volumes_left_empty(old_.object), name))
        return {Msg::try_foreign_volume, {name}};
    const bool is_from_helm = std::ranges::any_of(manifest_, [](const json& object) {
      return json_at(object, {"metadata", "labels", "app.kubernetes.io/managed-by"}) == "Helm";
    });
    if (!is_from_helm || changed_secrets_.empty()) return {};
    return {Msg::try_helm_secrets, {join(changed_secrets_, ", ")}};
  }

  struct Form {
    json object;
    std::size_t target = 0;
    std::map<std::string, Image> images;  // by their names in the specification

    const json& container() const { return object["spec"]["containers"][target]; }
    const Image& image() const { return images.at(image_in(container())); }
  };

  Status read_forms() {
    ERNSTFALL_TRY(old_.object, running_pod());
    new_.object = old_.object;
    if (!manifest_.is_null()) {
      ERNSTFALL_TRY(new_.object, pod_in_manifest(manifest_, old_.object));
    }
    ERNSTFALL_TRY(new_.target, upgraded_container(new_.object, site_.request));
    old_.target = upgraded_container(old_.object, site_.request).value_or(0);
    if (!site_.request.image.empty()) replace_image(new_.object, new_.target, site_.request.image);
    return {};
  }

  void select(const Form& form) {
    chosen_ = &form;
    pod_ = {form.object,
            [this](const std::string& kind, const std::string& name) { return find(kind, name); }};
  }

  // Builds the new pod without the standby, and with an image that demands nothing.
  Status check_references() {
    select(new_);
    Site without_standby = site_;
    without_standby.copy = [](std::string_view, const Argv&) { return Argv(); };
    ERNSTFALL_TRY(const Settings volumes, make_volumes(without_standby, pod_, 0, std::nullopt));
    const Image any{"any", "", {{"User", "1"}}, {}};
    for (const json* spec : all_containers(new_.object))
      ERNSTFALL_CHECK(
          build_container({pod_, *spec, any, volumes, site_.running.front()}, site_.mark, 0));
    return {};
  }

  Result<json> get(Argv words) const {
    words.insert(words.begin(), {"get_objects", site_.cluster.service->pods->name_space});
    return as_json(site_.control(embedded::trial_containers_sh, words));
  }

  Result<json> running_pod() const {
    if (outside_kubernetes_) return read_container_as_pod(site_.primary, *outside_kubernetes_);
    const std::string& selector = site_.cluster.service->pods->selector;
    ERNSTFALL_TRY(const json pods,
                  get({"pods", "-l", selector, "--field-selector", "status.phase=Running"}));
    const json& items = json_at(pods, {"items"});
    if (items.size() != 1 || json_at(items.front(), {"spec", "containers"}).empty())
      return fail_with(Errc::unsupported,
                       {Msg::try_not_one_pod, {CountValue{items.size()}, selector}});
    return items.front();
  }

  Result<json> find(const std::string& kind, const std::string& name) {
    ERNSTFALL_TRY(json found, get({"--", kind, name}));
    const Settings in_cluster = data_of(found);
    // A claim that exists keeps its volume, which a manifest does not name.
    if (chosen_ == &new_ && (found.is_null() || !kind.starts_with("PersistentVolume")))
      for (const json& object : manifest_)
        if (json_at(object, {"kind"}) == kind && json_at(object, {"metadata", "name"}) == name)
          found = object;
    if (kind != "Secret") return found;
    for (const auto& [key, value] : data_of(found)) {
      if (in_cluster.contains(key) && in_cluster.at(key) != value) add_once(changed_secrets_, name);
      for (const std::string& line : split(value, '\n')) site_.keep_secret(std::string(trim(line)));
    }
    return found;
  }

  // None: it is an image of the running pod. The owner who names that one means a tag that has moved.
  std::optional<Pull> pull_of_new(const json& container) const {
    const std::string name = image_in(container);
    const Pull pull = pull_policy(container);
    const bool runs = std::ranges::any_of(
        all_containers(old_.object), [&name](const json* one) { return image_in(*one) == name; });
    if (!runs || pull == Pull::always) return pull;
    if (name != site_.request.image) return std::nullopt;
    return pull == Pull::never ? pull : Pull::always;
  }

  // An image that the new version does not pull is that of the old one, which is fetched first.
  Result<Image> image_for(const Form& form, const json& container) const {
    const bool is_old = &form == &old_;
    const std::string name = is_old ? running_image(form.object, container) : image_in(container);
    const std::optional<Pull> pull = is_old ? Pull::if_missing : pull_of_new(container);
    if (!pull) return old_.images.at(name);
    return outside_kubernetes_ ? fetch_engine_image(site_.copy, outside_kubernetes_->engine, name)
                               : fetch_image(site_.copy, name, *pull);
  }

  // Only a container that `lasts` is probed.
  Status add(const json& spec, bool lasts) {
    const Image& image = chosen_->images.at(image_in(spec));
    ERNSTFALL_TRY(const ConfinedContainer built,
                  build_container({pod_, spec, image, volumes_, site_.running.front()}, site_.mark,
                                  ++containers_));
    std::ranges::for_each(built.secrets, site_.keep_secret);
    if (lasts) lasting_[containers_] = spec;
    const std::string signal = json_text_at(image.defaults, {"StopSignal"});
    const auto grace_s = json_integer_at(pod_.object, {"spec", "terminationGracePeriodSeconds"});
    ERNSTFALL_CHECK(site_.copy(
        embedded::trial_containers_sh,
        built.after({"add_container", signal.empty() ? "SIGTERM" : signal,
                     std::to_string(grace_s.value_or(kUsualGraceSeconds)),
                     spec == chosen_->container() ? "target" : "other",
                     lasts ? probe_commands(spec, containers_) : "", site_.cluster.drbd->mount})));
    return {};
  }

  Result<Nanos> run_to_end() const {
    return as_duration(
        site_.copy(embedded::trial_versions_sh, {"run_last_unit", site_.seconds_max()}));
  }

  const Site& site_;
  std::optional<ServiceContainers> outside_kubernetes_;
  json manifest_;
  Form old_;
  Form new_;
  const Form* chosen_ = &old_;
  Pod pod_;
  Settings volumes_;
  Argv changed_secrets_;  // that the new pod reads, and to which the manifest gives other values
  std::map<std::size_t, json> lasting_;  // the chosen version's containers, by number
  ProbedStart started_;
  int round_ = 0;
  std::size_t containers_ = 0;
};

}  // namespace

std::unique_ptr<Versions> pod_versions(const Site& site) {
  return std::make_unique<PodVersions>(site);
}

}  // namespace ernstfall::trial
