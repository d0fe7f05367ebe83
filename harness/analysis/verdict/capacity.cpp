// capacity: reads the steps of a ramp, and holds the nodes' counters against what they have.
#include "harness/analysis/verdict/capacity.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

struct CountedResource {
  const char* name;
  const char* field;
  Msg words;
  double runs_out_at;
};
// The mean of a step includes its start and its end, so it stays below 100 %.
constexpr std::array<CountedResource, 4> kCountedResources{
    {{"processor", "processor_percent", Msg::cap_processor, 0.85},
     {"memory", "memory_percent", Msg::cap_memory, 0.95},
     {"link", "link_percent", Msg::cap_link, 0.8},
     {"disk", "disk_percent", Msg::cap_disk, 0.9}}};
constexpr std::string_view kLineResource = "line";
constexpr double kLineRunsOutAt = 0.8;

double count_at(const nlohmann::json& fields, const char* key) {
  return static_cast<double>(json_integer_at(fields, {key}).value_or(0));
}

// A full line never counts 100 %, so shares of different resources only compare by their own bounds.
double share_of_bound(const ResourceUse& use) {
  const CountedResource* counted = find_by(kCountedResources, &CountedResource::name, use.resource);
  return use.share / (counted == nullptr ? kLineRunsOutAt : counted->runs_out_at);
}

std::vector<ResourceUse> uses_in(const nlohmann::json& step, const Cluster& cluster) {
  std::vector<ResourceUse> uses;
  const double line_rate = cluster.drbd ? cluster.drbd->line_bits_per_s : 0;
  for (const nlohmann::json& counted : json_at(step, {"nodes"})) {
    const std::string name = json_text_at(counted, {"node"});
    for (const CountedResource& resource : kCountedResources)
      if (const double percent = count_at(counted, resource.field);
          counted.contains(resource.field))
        uses.push_back({name,
                        resource.name,
                        percent / 100,
                        {resource.words, {name, NumberValue{percent, 0}}},
                        percent / 100 >= resource.runs_out_at});
    const Node* node = cluster.find_node(name);
    const double carried =
        std::max(count_at(counted, "in_bits_per_s"), count_at(counted, "out_bits_per_s"));
    if (node != nullptr && node->has_role("drbd-secondary") && line_rate > 0 && carried > 0)
      uses.push_back({name,
                      kLineResource,
                      carried / line_rate,
                      {Msg::cap_line, {name, inner(megabits_text(carried))}},
                      carried >= kLineRunsOutAt * line_rate});
  }
  std::ranges::stable_sort(uses, {}, [](const ResourceUse& use) {
    return std::pair(!use.ran_out, use.ran_out ? -share_of_bound(use) : -use.share);
  });
  return uses;
}

void take_ramp_step(CapacityResult& result, const nlohmann::json& fields, const Cluster& cluster) {
  result.server = json_text_at(fields, {"server"});
  result.why = json_text_at(fields, {"why"});
  if (fields.contains("end")) result.end = json_text_at(fields, {"end"});
  CapacityStep& step = result.steps.emplace_back();
  step.clients = static_cast<std::uint64_t>(count_at(fields, "clients"));
  if (!fields.contains("why") && count_at(fields, "took_ns") > 0)
    step.bits_per_s = 8e9 * count_at(fields, "bytes") / count_at(fields, "took_ns");
  step.uses = uses_in(fields, cluster);
}

CheckResult judge_both_ramps(const CheckContext& context) {
  if (!context.scenario.capacity) return unknown_because(Msg::hh_not_tried);
  CheckResult result{.verdict = Verdict::pass};
  for (const CapacityResult& ramp : judge_capacity(context))
    result.add({{}, ramp.verdict(), labelled(ramp.title(), with_note(ramp.amount(), ramp.why))});
  return result;
}

}  // namespace

Text megabits_text(double bits_per_s) {
  return FigureValue{fmt::format("{:.{}f} Mbit/s", bits_per_s / 1e6, bits_per_s < 1e8 ? 1 : 0)};
}

std::optional<double> CapacityResult::bits_per_s() const {
  std::optional<double> best;
  for (const CapacityStep& step : steps) best = std::max(best, step.bits_per_s);
  return best;
}

std::vector<ResourceUse> CapacityResult::ran_out() const {
  std::vector<ResourceUse> found;
  if (end == kinds::kRampFellBehind || end == kinds::kRampFailed)
    std::ranges::copy_if(steps.back().uses, std::back_inserter(found), &ResourceUse::ran_out);
  return found;
}

bool CapacityResult::is_limited_by_line() const {
  const std::vector<ResourceUse> found = ran_out();
  return found.size() == 1 && found.front().resource == kLineResource;
}

Verdict CapacityResult::verdict() const {
  if (end == kinds::kRampUnknown) return Verdict::unknown;
  return bits_per_s() ? Verdict::pass : Verdict::fail;
}

Text CapacityResult::title() const {
  const Text way = uploads ? Msg::year_uploads : Msg::year_downloads;
  return server.empty() ? way : Text(Msg::proof_fault, {inner(way), server});
}

Text CapacityResult::amount() const {
  const auto best = bits_per_s();
  if (!best) return Msg::unknown;
  const auto bytes = static_cast<double>(file_bytes);
  const Text words(Msg::cap_amount,
                   {inner(megabits_text(*best)), NumberValue{*best / 8 * 60 / bytes, 0},
                    short_number(bytes / 1e6)});
  return end == kinds::kRampKeptUp || end == kinds::kRampUnknown
             ? Text(Msg::at_least, {inner(words)})
             : words;
}

Text CapacityResult::reason() const {
  if (end == kinds::kRampUnknown) return with_note(Msg::cap_not_finished, why);
  const CountValue clients{steps.back().clients};
  if (end == kinds::kRampKeptUp) return {Msg::cap_kept_up, {clients}};
  std::vector<Text> names;
  for (const ResourceUse& use : ran_out()) names.push_back(use.words);
  Text cause(Msg::cap_ran_out, {names});
  if (names.empty())
    cause = steps.back().uses.empty() ? Msg::cap_no_counters : Msg::cap_nothing_ran_out;
  return sentences(end == kinds::kRampFailed ? Text(Msg::cap_failed, {clients, why})
                                             : Text(Msg::cap_fell_behind, {clients}),
                   cause);
}

std::vector<CapacityResult> judge_capacity(const CheckContext& context) {
  std::vector<CapacityResult> ramps;
  if (!context.scenario.capacity) return ramps;
  for (const bool uploads : {false, true})
    ramps.push_back({.uploads = uploads,
                     .file_bytes = context.scenario.capacity->size_bytes,
                     .end = std::string(kinds::kRampUnknown)});
  for (const Event& event : context.history.events) {
    if (event.kind != kinds::kCapacityStep) continue;
    const Json fields = event.fields();
    take_ramp_step(json_at(fields, {"uploads"}) == true ? ramps.back() : ramps.front(), fields,
                   context.cluster);
  }
  return ramps;
}

constinit const CheckType kCapacity{
    .name = "capacity",
    .summary = "the load was raised to its end, and the service carried at least one client",
    .applies = [](const Cluster&,
                  const Scenario& scenario) { return scenario.capacity.has_value(); },
    .judge = judge_both_ramps,
};

}  // namespace ernstfall
