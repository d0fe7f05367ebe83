// searches: which fault measures which resource, and what its levels mean there.
#include "harness/analysis/limits/searches.h"

#include "harness/execution/faults/shortages.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

struct SearchedBy {
  Resource resource;
  ShortageFault fault;
  double (*value)(double level, const Limit& row) = [](double level, const Limit&) {
    return level;
  };
};

constexpr std::array kSearchedBy{
    SearchedBy{Resource::data_volume, kSpaceShortage},
    SearchedBy{Resource::root_disk, kSpaceShortage},
    SearchedBy{Resource::memory, kMemoryShortage,
               [](double percent, const Limit& row) { return row.total * (1 - percent / 100); }},
    SearchedBy{Resource::processor, kProcessorShortage},
    SearchedBy{Resource::line, kBandwidthShortage},
    SearchedBy{Resource::standby_disk, kDiskSpeedShortage,
               [](double ns, const Limit&) { return ns / 1e6; }}};

bool varies(const Scenario& scenario, Resource resource) {
  const SearchedBy* by = find_by(kSearchedBy, &SearchedBy::resource, resource);
  return scenario.threshold && by != nullptr && by->fault.name == scenario.varied_step().fault &&
         by->fault.level == scenario.threshold->vary;
}

void take_search(Limit& row, const PastSearch& search) {
  const auto& [result, scenario, is_from_twin] = search;
  const bool never_broke = result.ended_as(SearchEnd::never_broke);
  const auto held = parse_param(scenario.threshold.value().from.kind, result.held);
  if (!held || spares_kubelet(scenario, row)) {
    if (never_broke) return;
    row.broke_early = true;
    row.notes.push_back({Msg::lim_broke_early, {result.suite_id}});
    return;
  }
  const double value =
      find_by(kSearchedBy, &SearchedBy::resource, row.resource)->value(held->number, row);
  if (const auto& load = scenario.household)
    row.kinds.push_back({load->up_to, load->bytes_of(load->up_to), value, never_broke});
  if (is_from_twin) add_once(row.notes, Text(Msg::lim_on_twin));
  if (row.limit && ((never_broke && !row.is_bound) || row.worse_sign() * (value - *row.limit) >= 0))
    return;
  row.limit = value;
  row.origin = LimitOrigin::search;
  row.is_bound = never_broke;
  row.is_from_twin = is_from_twin;
  row.search = result.suite_id;
  row.effect = never_broke ? Text(Msg::lim_never_broke)
                           : Text(Msg::lim_search_failed, {UtcValue{result.started_utc}});
  if (result.ended_as(SearchEnd::noisy)) add_once(row.notes, Text(Msg::lim_noisy));
}

}  // namespace

bool is_search_for(const Scenario& scenario, const Limit& row) {
  if (!varies(scenario, row.resource)) return false;
  const FaultStep& step = scenario.varied_step();
  const auto mount = step.params.find("mount");
  // The data volume is the same on whichever node has it mounted today.
  return (step.on == row.node || row.resource == Resource::data_volume) &&
         (mount == step.params.end() || mount->second.text == row.place);
}

bool is_search_for(const PastSearch& search, const Limit& row) {
  // A twin's nodes and mount point may have other names.
  if (search.is_from_twin)
    return carries_over_from_twin(row.resource) && varies(search.scenario, row.resource);
  return is_search_for(search.scenario, row);
}

bool spares_kubelet(const Scenario& search, const Limit& row) {
  const Params& params = search.varied_step().params;
  const auto spare = params.find(kSpareKubeletParam);
  return row.kubelet_acts_at > 0 && spare != params.end() && spare->second.number != 0;
}

FileKind largest_kind(const Scenario& search) {
  return search.household ? search.household->up_to : FileKind::small;
}

bool carries_over_from_twin(Resource resource) {
  return resource == Resource::data_volume || resource == Resource::line;
}

void add_searches(std::vector<Limit>& limits, const std::vector<PastSearch>& past) {
  struct Series {
    const PastSearch* newest = nullptr;
    const PastSearch* finished = nullptr;
  };
  for (Limit& row : limits) {
    std::map<std::pair<FileKind, std::string>, Series> by_kind;
    for (const PastSearch& search : past) {
      if (!is_search_for(search, row)) continue;
      // Without its folder, only the name tells a search for photos from one for videos.
      Series& series = by_kind[{largest_kind(search.scenario),
                                search.scenario.household ? "" : search.result.scenario}];
      series.newest = &search;
      if (!search.result.is_finished()) continue;
      series.finished = &search;
      if (search.scenario.household) by_kind.erase({FileKind::small, search.result.scenario});
    }
    for (const auto& [kind, series] : by_kind) {
      if (series.finished != nullptr) take_search(row, *series.finished);
      if (series.newest != series.finished)
        row.notes.push_back({Msg::lim_unfinished, {series.newest->result.suite_id}});
    }
  }
}

}  // namespace ernstfall
