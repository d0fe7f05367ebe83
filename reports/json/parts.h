// parts: what several JSON documents share. A type with a to_json() converts by itself, even in a vector.
#pragma once

#include <optional>

#include "harness/core/json.h"
#include "reports/analysis/archive/measures.h"
#include "reports/analysis/archive/runs.h"
#include "reports/analysis/assess/year.h"
#include "reports/render.h"

namespace ernstfall {

using ReportJson = nlohmann::ordered_json;

// JSON has no infinity: it is written as null, like a value that is unknown.
template <typename T>
ReportJson or_null(const std::optional<T>& value) {
  return value ? ReportJson(*value) : ReportJson();
}
ReportJson or_null(const std::string& text);  // null if empty
ReportJson only_if(bool known, ReportJson value);

template <typename Items, typename Convert>
ReportJson json_list(const Items& items, Convert convert) {
  ReportJson list = ReportJson::array();
  for (const auto& item : items) list.push_back(convert(item));
  return list;
}

void to_json(ReportJson& json, const Bounds& bounds);
void to_json(ReportJson& json, const SampleSummary& summary);
void to_json(ReportJson& json, const OutageValue& outage);
void to_json(ReportJson& json, const Impact& step);
void to_json(ReportJson& json, const RunSummary& run);
void to_json(ReportJson& json, const LeftOutRun& run);
void to_json(ReportJson& json, const SettingChange& change);
void to_json(ReportJson& json, const KindResult& kind);
void to_json(ReportJson& json, const CapacityResult& ramp);
void to_json(ReportJson& json, const TrialResult& trial);
void add_steps_json(const RunReport& report,
                    ReportJson& root);  // "steps", and "series" if it is one
ReportJson differences_json(const std::vector<EnvironmentDifference>& differences);
ReportJson year_json(const Year& year);

}  // namespace ernstfall
