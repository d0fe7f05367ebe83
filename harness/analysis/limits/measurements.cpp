// measurements: a search for each row and kind of file, and a ramp on the Primary and on the standby.
#include "harness/analysis/limits/measurements.h"

#include "harness/analysis/limits/ranges.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

std::string command_line(Argv words, const Argv& options) {
  words.insert(words.begin(), "ernstfall");
  words.insert(words.end(), options.begin(), options.end());
  return shell_quote(words);
}

// The largest files first: if they never break, smaller ones need no search.
std::vector<Scenario> searches_for(const Limit& row, const std::vector<Scenario>& scenarios) {
  std::vector<Scenario> own;
  std::vector<Scenario> borrowed;
  for (const Scenario& scenario : scenarios) {
    if (is_search_for(scenario, row)) own.push_back(scenario);
    if (!scenario.threshold ||
        (row.resource != Resource::memory && row.resource != Resource::processor))
      continue;
    Scenario moved = scenario;
    moved.varied_step().on = row.node;
    moved.name = fmt::format("threshold-{}-of-{}", type_of(row.resource).name, row.node);
    moved.title = fmt::format("the limit of the {} of {}", row.name().english(), row.node);
    moved.cause = moved.effect = {};
    if (is_search_for(moved, row)) borrowed.push_back(std::move(moved));
  }
  if (own.empty() && !borrowed.empty())
    return {*std::ranges::max_element(borrowed, {}, largest_kind)};
  std::ranges::stable_sort(own, std::greater(), largest_kind);
  return own;
}

// A file that was made smaller to fit the volume counts until a clearly larger one would fit.
bool had_other_household(const PastSearch& search, const Scenario& scenario,
                         const LimitsReport& today) {
  constexpr double kClearlyLarger = 1.25;
  const auto& then = search.scenario.household;
  const auto& wanted = scenario.household;
  const auto fitted = fit_search(scenario, today);
  if (!then || !wanted || !fitted) return false;
  const auto bytes = [kind = wanted->up_to](const Household& load) {
    return static_cast<double>(load.bytes_of(kind));
  };
  return then->second_copy_max != wanted->second_copy_max || bytes(*then) > bytes(*wanted) ||
         kClearlyLarger * bytes(*then) < bytes(fitted->household.value());
}

std::optional<Measurement> if_missing(const Scenario& scenario, const Limit& row,
                                      const LimitsReport& today,
                                      const std::vector<PastSearch>& past) {
  Measurement wanted{scenario, carries_over_from_twin(row.resource)};
  // A setting is a limit already, but the size of a volume or of memory does not say which files still work.
  bool is_known = row.limit && row.origin != LimitOrigin::search &&
                  row.resource != Resource::data_volume &&
                  (row.resource != Resource::memory || row.origin != LimitOrigin::size);
  for (const PastSearch& search : past) {
    if (!is_search_for(search, row) || largest_kind(search.scenario) < largest_kind(scenario) ||
        had_other_household(search, scenario, today))
      continue;
    const bool is_same = largest_kind(search.scenario) == largest_kind(scenario);
    is_known = is_known || (is_same ? search.result.is_finished()
                                    : search.result.ended_as(SearchEnd::never_broke));
    if (is_same && !search.is_from_twin)
      wanted.resumes = search.result.ended_as(SearchEnd::open) ? search.result.folder : "";
  }
  return is_known && wanted.resumes.empty() ? std::nullopt : std::optional(wanted);
}

// The usual runbook is only known to fit a lab.
bool needs_operator(const Cluster& cluster) {
  return has_runbook(cluster) ||
         (cluster.disposable && !cluster.runbook.value_or(Runbook()).restore_after_takeover);
}

void add_ramps(std::vector<Measurement>& all, const LimitsReport& report, const Cluster& cluster,
               const std::vector<Scenario>& scenarios) {
  for (const bool after_fault : {false, true})
    for (const Scenario& scenario : scenarios) {
      if (!scenario.capacity || scenario.touches_anything() != after_fault ||
          (after_fault && scenario.is_attended() != needs_operator(cluster)))
        continue;
      bool is_tried = false;
      bool is_known = true;
      for (const PastCapacity& past : report.capacity) {
        if (past.is_after_fault != after_fault) continue;
        is_tried = true;
        is_known = is_known && past.carries_over();
      }
      if (!is_tried || !is_known) all.push_back({scenario, !is_tried});
    }
}

}  // namespace

std::vector<Measurement> missing_measurements(LimitsReport& report, const Cluster& cluster,
                                              const std::vector<PastSearch>& past,
                                              const std::vector<Scenario>& scenarios,
                                              const Argv& options) {
  const bool suits_run = !contains(options, "--scenarios");  // `run` has no such option
  std::vector<Measurement> all;
  for (Limit& row : report.limits) {
    if (cluster.find_node(row.node)->is_protected) continue;
    for (const Scenario& scenario : searches_for(row, scenarios)) {
      const std::optional<Measurement> one = if_missing(scenario, row, report, past);
      if (!one) continue;
      all.push_back(*one);
      if (!one->resumes.empty())
        row.command = command_line({"run", "--resume", one->resumes}, {});
      else if (row.command.empty())
        row.command =
            command_line(suits_run && contains(scenarios, &Scenario::name, scenario.name)
                             ? Argv{"run", scenario.name}
                             : Argv{"limits", "--measure", "--in-place", "--only", scenario.name},
                         options);
    }
  }
  std::stable_partition(all.begin(), all.end(), std::mem_fn(&Measurement::suits_twin));
  add_ramps(all, report, cluster, scenarios);
  if (contains(all, &Measurement::suits_twin, true))
    report.twin_command = command_line({"limits", "--measure"}, options);
  if (contains(all, &Measurement::suits_twin, false))
    report.in_place_command =
        command_line({"limits", "--measure", "--in-place", "--dry-run"}, options);
  return all;
}

}  // namespace ernstfall
