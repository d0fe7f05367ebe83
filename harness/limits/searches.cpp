// searches: which fault measures which resource, and what its levels mean there.
#include "harness/limits/searches.h"

#include "harness/faults/shortages.h"
#include "harness/suite/search.h"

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

const FaultStep& varied_step(const Scenario& search) {
  return search.faults.at(static_cast<std::size_t>(search.threshold.value().fault) - 1);
}

// nullptr: the scenario is no search for this row.
const SearchedBy* measures(const Scenario& scenario, const Limit& row) {
  if (!scenario.threshold) return nullptr;
  const FaultStep& step = varied_step(scenario);
  const auto mount = step.params.find("mount");
  if (step.on != row.node || (mount != step.params.end() && mount->second.text != row.place))
    return nullptr;
  for (const SearchedBy& by : kSearchedBy)
    if (by.resource == row.resource && by.fault.name == step.fault &&
        by.fault.level == scenario.threshold->vary)
      return &by;
  return nullptr;
}

bool ended_as(const PastThreshold& search, SearchEnd end) {
  return search.end == search_end_name(end);
}

void take_search(Limit& row, const PastSearch& search) {
  const auto& [result, scenario] = search;
  const Params& params = varied_step(scenario).params;
  const auto spare = params.find(kSpareKubeletParam);
  // Such levels count from the kubelet's limit, so a failure lies before it, at no known value.
  const bool is_relative =
      row.origin == LimitOrigin::kubelet && spare != params.end() && spare->second.number != 0;
  const bool never_broke = ended_as(result, SearchEnd::never_broke);
  if (never_broke && row.limit) return;
  const auto held = parse_param(scenario.threshold.value().from.kind, result.held);
  if (!held || is_relative) {
    row.limit.reset();
    row.origin = LimitOrigin::unknown;
    row.effect = {};
    row.notes.push_back({Msg::lim_broke_early, {result.suite_id}});
    return;
  }
  const double value = measures(scenario, row)->value(held->number, row);
  if (row.limit && row.worse_sign() * (value - *row.limit) >= 0) return;
  row.limit = value;
  row.origin = LimitOrigin::search;
  row.is_bound = never_broke;
  row.search = result.suite_id;
  row.effect = never_broke ? Text(Msg::lim_never_broke)
                           : Text(Msg::lim_search_failed, {UtcValue{result.started_utc}});
  if (ended_as(result, SearchEnd::noisy)) row.notes.emplace_back(Msg::lim_noisy);
}

}  // namespace

void add_searches(std::vector<Limit>& limits, const std::vector<PastSearch>& past,
                  const std::vector<Scenario>& scenarios, const Argv& options) {
  for (Limit& row : limits) {
    const PastSearch* newest = nullptr;
    const PastSearch* finished = nullptr;
    for (const PastSearch& search : past) {
      if (measures(search.scenario, row) == nullptr) continue;
      newest = &search;
      if (search.result.is_finished()) finished = &search;
    }
    if (finished != nullptr) take_search(row, *finished);
    for (const Scenario& scenario : scenarios)
      if (!row.limit && measures(scenario, row) != nullptr)
        row.command = shell_quote({"ernstfall", "run", scenario.name}) + " " + shell_quote(options);
    if (newest == nullptr || newest == finished) continue;
    row.notes.push_back({Msg::lim_unfinished, {newest->result.suite_id}});
    if (ended_as(newest->result, SearchEnd::open) && !newest->result.folder.empty())
      row.command = shell_quote({"ernstfall", "run", "--resume", newest->result.folder});
  }
}

}  // namespace ernstfall
