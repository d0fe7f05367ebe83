// price: adds up the steps of a scenario, each on the dearest node that it may hit.
#include "harness/execution/suite/price.h"

#include <algorithm>
#include <bit>

#include "harness/execution/faults/fault.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

// To confirm and undo the fault, and for DRBD to connect again.
constexpr Nanos kAroundFault = std::chrono::minutes(1);
// Reading the nodes, settling and reading back come on top of what a scenario's file says.
constexpr Nanos kAroundRun = std::chrono::minutes(3);
// A resync may be slower than its line, but not much: then the stated rate is wrong.
constexpr double kLineOverMeasured = 1.5;

double line_bits_per_s(const Cluster& cluster, const EarlierRuns& earlier) {
  const double stated = cluster.drbd ? cluster.drbd->line_bits_per_s : 0;
  const double measured = earlier.resync_bits_per_s;
  if (stated <= 0 || measured <= 0) return std::max(stated, measured);
  return std::min(stated, kLineOverMeasured * measured);
}

// How often a step is taken at least: only the nodes know how many daemons they have.
int times_taken(const FaultStep& step) {
  if (step.sweep) return step.tries;
  return step.is_series() ? static_cast<int>(split(step.on, ',').size()) : step.repeat;
}

// A soak may draw any of its picks; each is priced once.
std::vector<FaultStep> steps_to_price(const Scenario& scenario) {
  std::vector<FaultStep> steps = scenario.faults;
  for (FaultStep& step : steps) step.repeat = times_taken(step);
  if (!scenario.soak) return steps;
  for (const SoakPick& pick : scenario.soak->picks)
    for (const FaultType* type : all_faults())
      if (pick.fault == type->name || pattern_fits(pick.fault, type->name, type->params,
                                                   type->destructive || type->only_by_name))
        steps.push_back({std::string(type->name), pick.on, pick.params});
  return steps;
}

struct UserLoadCost {
  Nanos time{};  // beyond the fault's hold
  std::uint64_t bytes = 0;
};

UserLoadCost user_load_cost(const Scenario& scenario) {
  UserLoadCost cost;
  if (const auto& ramp = scenario.capacity) {
    const auto steps =
        2 * static_cast<unsigned>(std::bit_width(static_cast<unsigned>(ramp->clients_max)));
    // Only the last step of each ramp can run into its timeout.
    cost = {steps * 2 * ramp->step + 2 * kCapacityAnswerMax, steps * kCapacityStepMaxBytes};
  }
  if (const auto& load = scenario.household) {
    const Nanos hold = scenario.faults.empty() ? scenario.baseline : scenario.faults.front().hold;
    const auto videos = static_cast<std::uint64_t>(load->videos);
    const auto rounds = static_cast<std::uint64_t>(hold / kHouseholdPause) + videos;
    cost.time = load->videos * load->second_copy_max;
    for (const FileKind kind : load->kinds())
      cost.bytes += load->bytes_of(kind) * (kind == FileKind::video ? videos : rounds);
  }
  return cost;
}

class Pricing {
 public:
  Pricing(const Scenario& scenario, const Cluster& cluster, Price& price)
      : scenario_(scenario), cluster_(cluster), price_(price) {}

  void add(const FaultStep& step, const FaultType& type) {
    const FaultReach reach = reach_of(step);
    const auto targets = resolve_targets(step.on, cluster_).value_or(std::vector<std::string>());
    const auto has_copy = [this](const std::string& node) {
      return cluster_.runs_drbd(node) || contains(price_.crash_costs, &CrashCost::node, node);
    };
    const Nanos hold = longest_hold(step, scenario_, cluster_);
    price_.faults_last += hold * step.repeat;
    add_side_effects(step, type, reach);
    const bool may_fail_writes =
        type.traits.has(FaultTrait::volume_full) && step.params.contains("pool");
    if (!(reach.takes_copies || reach.disturbs_links || may_fail_writes) ||
        std::ranges::none_of(targets, has_copy))
      return;
    if (!rehearses(step)) add_defective_versions();
    // A rehearsal takes the copy away only for a moment, however long it lasts.
    Nanos apart = (rehearses(step) ? Nanos() : hold) + cluster_.scaled(kAroundFault);
    // What users wrote meanwhile takes as long again at most: the line carries it every day.
    apart *= 2;
    if (loses_memory(type.node_fate)) apart += cluster_.scaled(scenario_.node_back_max);
    apart_ += apart * step.repeat;
    if (type.node_fate == NodeFate::off && !step.end_when_recovered &&
        std::ranges::all_of(targets, has_copy))
      price_.one_copy_min = std::max(price_.one_copy_min, step.hold);
    for (const CrashCost& cost : price_.crash_costs)
      if ((reach.crashes || reach.detaches) && contains(targets, cost.node) &&
          reach.hits(cost.resource, cluster_.drbd ? cluster_.drbd->resource : ""))
        add_resync(cost, step.repeat);
  }

  void sum_up() {
    const std::optional<Nanos>& earlier = price_.earlier.one_copy;
    if (scenario_.soak) price_.faults_last = scenario_.soak->lasts;
    if (scenario_.soak && apart_.count() > 0) return;
    if (price_.resync_max) price_.one_copy_max = apart_ + *price_.resync_max;
    if (earlier && apart_.count() > 0)
      price_.one_copy_max = std::max(price_.one_copy_max.value_or(apart_ + 2 * *earlier), *earlier);
  }

 private:
  void add_resync(const CrashCost& cost, int times) {
    const double line = line_bits_per_s(cluster_, price_.earlier);
    add_once(price_.resources, cost.resource);
    price_.resync_bytes += cost.resync.bytes * static_cast<std::uint64_t>(times);
    price_.line_bytes += cost.resync.line_bytes() * static_cast<std::uint64_t>(times);
    price_.resync_min += cost.resync.shortest(line) * times;
    const std::optional<Nanos> longest = cost.resync.longest(line);
    price_.resync_max = longest && price_.resync_max
                            ? std::optional(*price_.resync_max + *longest * times)
                            : std::nullopt;
  }

  void add_defective_versions() {
    for (const CrashCost& cost : price_.crash_costs)
      if (!cost.defective_versions.empty())
        add_once(price_.side_effects,
                 fmt::format("{} has {}, whose known defects can lose acknowledged writes after a "
                             "crash or a cut link; see `ernstfall check`",
                             cost.node, cost.defective_versions));
  }

  void add_side_effects(const FaultStep& step, const FaultType& type, const FaultReach& reach) {
    const auto also = [&](std::string_view effect) {
      add_once(price_.side_effects, fmt::format("{} on {}: {}", step.fault, step.on, effect));
    };
    if (reach.crashes && type.traits.has(FaultTrait::peer_silent) && !cluster_.is_in_docker() &&
        (cluster_.disposable || cluster_.guards.lose_unflushed_writes)) {
      price_.loses_unflushed_writes = true;
      also(
          "what real users wrote there and was not flushed yet is lost, and sync clients then "
          "delete their own copies");
    }
    if (loses_memory(type.node_fate)) also("every other service and job there ends as well");
    if (type.traits.has(FaultTrait::volume_full))
      also("the writes of real users and other programs fail, too");
    if (price_.earlier.product == kOpenCloudProduct && fills_service_volume(step, cluster_))
      also(cluster_.allows_repair()
               ? "OpenCloud keeps refusing uploads afterwards, so expect the run to repair it"
               : "OpenCloud keeps refusing uploads afterwards, and the cluster file has no "
                 "`runbook.repair`: expect to restart it yourself");
    if (type.traits.has(FaultTrait::pods_deleted) && !type.traits.has(FaultTrait::process_dies))
      also("other pods there are evicted, too, and lose their emptyDir volumes");
  }

  const Scenario& scenario_;
  const Cluster& cluster_;
  Price& price_;
  Nanos apart_{};  // the longest time without a second copy, before resyncs of activity logs
};

// Its `hold` is only a limit.
bool ends_when_done(const FaultStep& step) {
  return step.end_when_recovered || rehearses(step);
}

Estimate estimate_of(const Scenario& scenario, const Price& price) {
  const EarlierRuns& earlier = price.earlier;
  Estimate estimate{.runs = 1, .outage = std::max(earlier.outage, earlier.open_outage)};
  estimate.outage_is_open = earlier.open_outage > earlier.outage;
  if (!estimate.outage && !price.is_rehearsal && price.faults_last.count() > 0)
    estimate.runs_without_outage = 1;
  if (earlier.took) {
    // The file may ask for more today than it did then.
    estimate.time = std::max(*earlier.took, shortest_run(scenario));
    return estimate;
  }
  const bool has_limits =
      std::ranges::any_of(scenario.faults, ends_when_done) || price.resync_max > Nanos();
  estimate.time =
      time_by_file(scenario) + user_load_cost(scenario).time + price.resync_max.value_or(Nanos());
  if (has_limits)
    estimate.time =
        std::max(estimate.time, scenario.baseline + price.one_copy_max.value_or(Nanos()));
  estimate.time_from = has_limits ? TimeFrom::limits : TimeFrom::file;
  estimate.runs_without_time = 1;
  estimate.lacks_resync = !price.resync_max;
  return estimate;
}

}  // namespace

Nanos shortest_run(const Scenario& scenario) {
  Nanos faults = scenario.soak ? scenario.soak->lasts : Nanos{};
  for (const FaultStep& step : scenario.faults) {
    const Nanos begin = step.at.value_or(faults);
    const FaultType* type = find_fault(step.fault);
    // A level is held, even by a fault that can also end by itself.
    const bool ends_alone =
        !scenario.threshold && type != nullptr && type->traits.has(FaultTrait::ends_by_itself);
    const Nanos hold = ends_alone || ends_when_done(step) ? Nanos{} : step.hold;
    const Nanos pause = step.is_series() ? scenario.stable : step.pause;
    const int times = times_taken(step);
    faults = std::max(faults,
                      begin + (step.sweep ? step.sweep->min : hold) * times + pause * (times - 1));
  }
  const Nanos reaction = scenario.attended ? scenario.attended->reaction : Nanos{};
  return scenario.baseline + std::max(faults, reaction) + scenario.stable;
}

Nanos time_by_file(const Scenario& scenario) {
  Nanos time = shortest_run(scenario) + kAroundRun;
  for (const FaultStep& step : scenario.faults)
    if (ends_when_done(step)) time += step.hold * times_taken(step);
  return time;
}

Nanos longest_hold(const FaultStep& step, const Scenario& scenario, const Cluster& cluster) {
  Nanos hold = step.hold;
  if (const auto& attended = scenario.attended)
    hold = std::max(hold, attended->reaction + cluster.scaled(kServedAfterRunbookMax));
  return hold + user_load_cost(scenario).time;
}

Price price_of(const Scenario& scenario, const Cluster& cluster,
               const std::vector<CrashCost>& crash_costs, const EarlierRuns& earlier) {
  Price price;
  price.earlier = earlier;
  price.crash_costs = crash_costs;
  price.is_rehearsal = is_rehearsal(scenario);
  Pricing pricing(scenario, cluster, price);
  for (const FaultStep& step : steps_to_price(scenario))
    if (const FaultType* type = find_fault(step.fault)) pricing.add(step, *type);
  pricing.sum_up();
  if (scenario.has_user_load()) {
    const UserLoadCost cost = user_load_cost(scenario);
    price.user_load_bytes = cost.bytes;
    price.faults_last = std::max(price.faults_last, cost.time);
    price.side_effects.push_back(fmt::format("up to {} of test files, which slow down real users",
                                             format_bytes(cost.bytes)));
  }
  if (scenario.attended && !scenario.attended->restore.empty())
    price.side_effects.emplace_back("the failback cuts users off a second time");
  else if (cluster.runbook && cluster.runbook->restore_after_takeover && !price.is_rehearsal &&
           scenario.touches_anything())
    price.side_effects.emplace_back(
        scenario.is_series() && scenario.faults.front().sweep && !scenario.expect.undisturbed
            ? "each time the service fails over, a failback cuts users off again"
            : "if the service fails over, the failback cuts users off a second time");
  price.estimate = estimate_of(scenario, price);
  return price;
}

bool fills_service_volume(const FaultStep& step, const Cluster& cluster) {
  const FaultType* const type = find_fault(step.fault);
  const auto mount = step.params.find("mount");
  if (type == nullptr || !type->traits.has(FaultTrait::volume_full) || mount == step.params.end())
    return false;
  const std::string volume =
      cluster.drbd ? cluster.drbd->mount : cluster.service.value_or(ServiceConfig()).volume;
  return volume.empty() || volume == mount->second.text;
}

std::vector<CrashCost> default_crash_costs(const Cluster& cluster) {
  if (!cluster.drbd) return {};
  const auto primary = std::ranges::find_if(
      cluster.nodes, [](const Node& node) { return node.has_role("drbd-primary"); });
  DrbdNodeState one_volume;
  one_volume.volumes[0] = {};
  return {{primary != cluster.nodes.end() ? primary->name : cluster.drbd->nodes.front(),
           cluster.drbd->resource, crash_resync(cluster.drbd->resource, one_volume, {})}};
}

}  // namespace ernstfall
