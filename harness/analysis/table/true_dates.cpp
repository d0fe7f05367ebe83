// true_dates: each night names the one before it, which gives their order without a clock.
#include "harness/analysis/table/true_dates.h"

#include <algorithm>
#include <map>
#include <set>

namespace ernstfall {
namespace {

using NightsById = std::map<std::string, NightReport*>;

// These stay wrong after their date has come: a night that followed them seems older.
std::set<const NightReport*> overtaken_nights(const std::vector<NightReport>& nights,
                                              const NightsById& by_id) {
  std::set<const NightReport*> overtaken;
  for (const NightReport& night : nights) {
    auto before = by_id.find(night.night_before);
    while (before != by_id.end() && before->second->started_utc > night.started_utc &&
           overtaken.insert(before->second).second)
      before = by_id.find(before->second->night_before);
  }
  return overtaken;
}

}  // namespace

RunTable with_true_dates(RunTable table, const std::string& now_utc) {
  NightsById by_id;
  for (NightReport& night : table.nights) by_id[night.night_id] = &night;
  const std::set<const NightReport*> overtaken = overtaken_nights(table.nights, by_id);
  std::map<std::string, std::string> of_run;
  for (NightReport& night : table.nights) {
    const bool was_ahead = night.started_utc > now_utc || overtaken.contains(&night);
    if (was_ahead && by_id.contains(night.night_before)) {
      night.started_utc = by_id.at(night.night_before)->started_utc;
      for (const NightRun& one : night.runs) of_run[one.run.run_id] = night.started_utc;
    }
    for (auto& [name, heard_utc] : night.heard_utc)
      heard_utc = std::min(heard_utc, night.started_utc);
  }
  for (RunSummary& run : table.runs)
    if (of_run.contains(run.run_id)) run.started_utc = of_run.at(run.run_id);
  const auto is_in_future = [&now_utc](const auto& one) { return one.started_utc > now_utc; };
  std::erase_if(table.nights, is_in_future);
  std::erase_if(table.runs, is_in_future);
  std::ranges::stable_sort(table.nights, {}, &NightReport::started_utc);
  std::ranges::stable_sort(table.runs, {}, &RunSummary::started_utc);
  return table;
}

}  // namespace ernstfall
