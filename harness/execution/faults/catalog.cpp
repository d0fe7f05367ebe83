// catalog: the list of all faults, and the guards that hold for each of them.
#include "harness/execution/faults/catalog.h"

#include <algorithm>

#include "harness/execution/faults/docker/refusals.h"
#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

namespace {

Status check_allowed(const FaultType& type, const ParamSpec& spec, const ParamValue& value) {
  const ParamSpec::Allowed& allowed = spec.allowed;
  const std::vector<std::string> words = words_of(std::string(allowed.words));
  if (!words.empty() && !contains(words, value.text))
    return fail(Errc::usage, "{}: {} is \"{}\"; expected {} or {}", type.name, spec.name,
                value.text, join(std::span(words).first(words.size() - 1), ", "), words.back());
  if (allowed.min.empty()) return {};
  ERNSTFALL_TRY(const ParamValue min, parse_param(spec.kind, allowed.min));
  ERNSTFALL_TRY(const ParamValue max, parse_param(spec.kind, allowed.max));
  if (value.number >= min.number && value.number <= max.number) return {};
  return fail(Errc::usage, "{}: {} is {}; expected {} to {}", type.name, spec.name, value.text,
              min.text, max.text);
}

Result<Params> checked_params(const FaultType& type, const FaultStep& step) {
  Params params;
  for (const ParamSpec& spec : type.params) {
    const auto value = param_of(type, step, spec.name);
    if (!value && spec.default_text.empty() && !spec.required) continue;
    ERNSTFALL_CHECK(value);
    ERNSTFALL_CHECK(check_allowed(type, spec, *value));
    params.emplace(spec.name, *value);
  }
  return params;
}

}  // namespace

std::span<const FaultType* const> all_faults() {
  using namespace faults;
  static const std::vector kTables{device_faults(),   file_system_faults(), drbd_faults(),
                                   k8s_faults(),      pod_faults(),         filter_faults(),
                                   shape_faults(),    node_faults(),        unit_faults(),
                                   resource_faults(), service_faults()};
  // Sorted by name: what a soak draws for a seed must not depend on the order of the tables.
  static const auto kAll = [] {
    std::vector<const FaultType*> all;
    for (const auto& table : kTables)
      for (const FaultType& type : table) all.push_back(&type);
    std::sort(all.begin(), all.end(), [](auto* a, auto* b) { return a->name < b->name; });
    return all;
  }();
  return kAll;
}

std::string make_token() {
  return fmt::format("{:08x}", random_bits());
}

const FaultType* find_fault(std::string_view name) {
  return find_by(all_faults(), &FaultType::name, name);
}

std::vector<std::string> faults_with(const FaultTraits& any) {
  std::vector<std::string> names;
  for (const FaultType* type : all_faults())
    if (type->traits.has_any(any)) names.emplace_back(type->name);
  return names;
}

bool rehearses(const FaultStep& step) {
  const FaultType* type = find_fault(step.fault);
  return type != nullptr && type->traits.has(FaultTrait::rehearsal);
}

bool is_upgrade_trial(const Scenario& scenario) {
  return is_rehearsal(scenario) && contains(scenario.tags, kUpgradeTrialTag);
}

bool is_rehearsal(const Scenario& scenario) {
  return !scenario.faults.empty() && std::ranges::all_of(scenario.faults, rehearses);
}

Result<FaultPlan> plan_fault(const FaultTarget& target, const FaultStep& step) {
  const FaultType* type = find_fault(step.fault);
  if (type == nullptr) return fail(Errc::usage, "there is no fault \"{}\"", step.fault);
  const Node& node = target.node;
  if (node.is_protected)
    return fail_at(Errc::refused, node.name,
                   "the cluster file protects this node from every fault");
  if (type->destructive && (target.cluster == nullptr || !target.cluster->may_be_destroyed())) {
    const std::string cluster = target.cluster == nullptr ? "unknown" : target.cluster->name;
    return fail_at(
        Errc::refused, node.name,
        "{} may destroy data, and cluster {} is not marked `disposable: true`; if you are "
        "sure: --i-know-what-i-do={}",
        type->name, cluster, cluster);
  }
  ERNSTFALL_TRY(const Params params, checked_params(*type, step));
  const FaultRequest request{target, *type, step, params};
  if (node.is_in_docker()) ERNSTFALL_CHECK(faults::check_fits_docker(request));
  ERNSTFALL_TRY(FaultPlan plan, type->plan(request));
  if (type->needs_own_kernel)
    plan.preconditions.insert(plan.preconditions.begin(), own_kernel(target));
  for (const char* name : {"mount", "device", "pool"})
    if (const auto given = step.params.find(name); given != step.params.end())
      plan.claims.push_back({given->second.text, {name, given->second.text}});
  plan.fault = std::string(type->name);
  plan.node = node.name;
  plan.node_fate = type->node_fate;
  plan.traits = type->traits;
  if (plan.restarts_after) {
    plan.traits.remove(FaultTrait::power_cut);
    plan.traits.add(FaultTrait::timed_crash);
  }
  return plan;
}

Result<ParamValue> param_of(const FaultType& type, const FaultStep& step, std::string_view name) {
  return param_or_default(type.params, step.params, name);
}

}  // namespace ernstfall
